package toystore.toyctl.cluster;

import java.time.Duration;
import java.util.List;
import toystore.client.ToyStore;
import toystore.client.internal.ApiJson;
import toystore.client.internal.StoreResult;
import toystore.internal.http.ApiPaths;
import toystore.internal.text.Spelling;
import toystore.internal.time.Deadline;
import toystore.productfile.NameAppearance;
import toystore.protocol.api.Order;
import toystore.protocol.api.Product;
import toystore.toyctl.cluster.StoreErrors.Topic;

/**
 * Reads products and orders for a command, and creates a helpful error if the product or order does
 * not exist.
 */
public final class Lookups {
  private Lookups() {}

  /** Reads an order that must exist. */
  public static Order fullOrder(ToyStore store, long number) throws InterruptedException {
    return store.order(number).orElseThrow(() -> missing("order", number));
  }

  /** Reads a product that must exist. */
  public static Product fullProduct(ToyStore store, String name) throws InterruptedException {
    return store.product(name).orElseThrow(() -> missing("product", shown(name)));
  }

  private static ToyctlException missing(String kind, Object which) {
    return new ToyctlException(
        ExitCode.FAILED, kind + " " + which, kind + " not found", "toyctl " + kind + " list");
  }

  /**
   * Reads an order without waiting for the order replicas to elect a leader. While they have no
   * leader, the order's number of cancelled units is null. {@link #fullOrder} waits for a leader
   * instead.
   */
  public static Order orderAtOnce(StoreCalls store, long number, Duration limit)
      throws InterruptedException {
    String path = ApiPaths.ORDERS + "/" + number + "?view=full";
    return store.get(
        Topic.ORDER,
        "order " + number,
        path,
        answer -> ApiJson.read(answer.data(), Order.class),
        limit);
  }

  /** Returns the names of the listed products, which are those that the store offers to buyers. */
  public static List<String> listedNames(ToyStore store) throws InterruptedException {
    return store.products().stream()
        .filter(product -> !Boolean.FALSE.equals(product.listed()))
        .map(Product::name)
        .toList();
  }

  /**
   * Describes that a product does not exist, and suggests a product with a similar name.
   *
   * @param before the part of the suggested command before the name of the product
   * @param after the part of the suggested command after the name of the product
   */
  public static ToyctlException unknownProduct(
      StoreCalls store,
      String name,
      String before,
      String after,
      StoreResult.Failed<?> refused,
      Deadline deadline)
      throws InterruptedException {
    List<String> names = store.readOrNull(deadline.timeLimit(), Lookups::listedNames);
    String similar = names == null ? null : Spelling.nearest(name, names);
    return new ToyctlException(
        ExitCode.FAILED,
        "product " + shown(name),
        refused.message() + (similar == null ? "" : "; did you mean " + shown(similar) + "?"),
        similar == null ? "toyctl product list" : before + ShellWord.operand(similar) + after);
  }

  /**
   * Formats a product name for a message. Control characters and stray invisible characters are
   * replaced with Unicode escapes.
   */
  public static String shown(String name) {
    return TextTable.printable(
        NameAppearance.hasStrayCharacter(name) ? NameAppearance.spelled(name) : name);
  }
}
