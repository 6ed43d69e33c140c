package toystore.lab.grade.nodes;

import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.lab.grade.judge.AnswerField;

/**
 * The content of the YAML file that describes a store to {@code toyctl grade}. {@link
 * StoreFileReader} has validated it.
 *
 * @param url the URL of the front end, which is on the loopback interface
 * @param products the products to test with. If the list is empty, the grader tries ten default
 *     product names, and uses those that exist in the store
 * @param fields the JSON Pointer of each field that the store's answers have in a nonstandard
 *     location
 * @param purchase the template for the body of a purchase request, in which the values {@code
 *     {name}} and {@code {quantity}} are placeholders
 * @param otherForms the names of the file's sections that describe deviations from the standard
 *     API. The possible names are {@code routes}, {@code fields} and {@code purchase}
 * @param nodes the nodes, in the order in which they are started
 */
public record StoreFile(
    Path path,
    URI url,
    List<String> products,
    Routes routes,
    Map<AnswerField, String> fields,
    Map<String, String> purchase,
    List<String> otherForms,
    @Nullable String build,
    List<Node> nodes) {
  /**
   * The URL paths of a product query, a purchase and an order query. The first contains the
   * placeholder {@code {name}}, and the last {@code {number}}.
   */
  public record Routes(String product, String buy, String order) {}

  /**
   * One node of the store.
   *
   * @param id the id of an order replica, or null for any other node
   * @param runAgain the command that restarts the node after a kill
   * @param dir the working directory, as a relative path inside the folder of the YAML file
   * @param orders the file in which a replica stores its orders, as a relative path inside the
   *     folder of the YAML file
   */
  public record Node(
      String name,
      boolean isCatalog,
      @Nullable Integer id,
      String run,
      String runAgain,
      Path dir,
      Map<String, String> env,
      int port,
      @Nullable Path orders,
      @Nullable String ordersCommand) {
    public boolean showsOrders() {
      return orders != null || ordersCommand != null;
    }
  }

  public Path folder() {
    return path.toAbsolutePath().resolveSibling(".");
  }

  public int port() {
    return url.getPort() < 0 ? 80 : url.getPort();
  }

  /** Returns the order replicas, from the lowest id to the highest. */
  public List<Node> replicas() {
    return nodes.stream()
        .filter(node -> node.id() != null)
        .sorted(Comparator.comparing(Node::id))
        .toList();
  }
}
