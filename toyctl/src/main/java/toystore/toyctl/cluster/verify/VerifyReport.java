package toystore.toyctl.cluster.verify;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.settings.Topology;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/**
 * The result of a verification: whether the replicas contain the same rows, and whether the stock
 * matches the orders.
 *
 * @param index the index of the Raft log at which the order replicas were compared
 * @param catalogs the results for the catalog nodes, or no results if there is only one catalog
 *     node and its rows are intact
 * @param stock the results for the products
 * @param pools the results for the pools. For a pool, {@code ordered} is the number of units that
 *     orders have taken from the pool
 */
public record VerifyReport(
    Result result,
    @Nullable Long index,
    List<Replica> replicas,
    List<Catalog> catalogs,
    List<Product> stock,
    List<Product> pools) {
  /**
   * If the catalog has more products than this, the text lists only the products whose stock does
   * not match the orders.
   */
  private static final int MAX_LISTED = 100;

  /** The result for all nodes together, or for one node. */
  public enum Result {
    EQUAL(ExitCode.OK),
    /** Rows or stock that should be equal are different. */
    DIVERGED(ExitCode.VERIFICATION_FAILED),
    /** At least one node could not be read, so the comparison is incomplete. */
    INCOMPLETE(ExitCode.STATE_UNKNOWN);

    private final int exitCode;

    Result(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The result for one order replica. */
  public record Replica(String node, @Nullable Long orders, @Nullable String hash, Result result) {}

  /**
   * The result for one catalog node.
   *
   * @param index the index of the catalog's Raft log at which the catalog nodes were compared
   * @param hash the hash of the products and open holds of the catalog node
   */
  public record Catalog(String node, @Nullable Long index, @Nullable String hash, Result result) {
    static Catalog incomplete(Topology.Node node) {
      return new Catalog(node.name(), null, null, Result.INCOMPLETE);
    }
  }

  /**
   * The result for one product or pool.
   *
   * @param ordered the total quantity in the orders, or null if the orders could not be read
   * @param exact whether the stock matches the orders (promise P3 in
   *     docs/internals/correctness.md), or null if the orders could not be read
   * @param returned the ordered units that cancellations have put back into stock
   * @param shortfall the units that buyers have in excess of the recorded stock, which can happen
   *     after the catalog was restored from an older backup. They are included in {@code stocked}
   */
  public record Product(
      String name,
      long stocked,
      long onHand,
      long held,
      long sold,
      @Nullable Long ordered,
      @Nullable Boolean exact,
      long reserved,
      @Nullable Long returned,
      long shortfall) {}

  static VerifyReport of(
      @Nullable Long index,
      List<Replica> replicas,
      List<Catalog> catalogs,
      List<Product> stock,
      List<Product> pools,
      boolean complete) {
    List<Result> results =
        Stream.concat(
                replicas.stream().map(Replica::result), catalogs.stream().map(Catalog::result))
            .toList();
    boolean diverged =
        results.contains(Result.DIVERGED)
            || Stream.concat(stock.stream(), pools.stream())
                .anyMatch(product -> Boolean.FALSE.equals(product.exact));
    boolean all = complete && !results.contains(Result.INCOMPLETE);
    return new VerifyReport(
        diverged ? Result.DIVERGED : all ? Result.EQUAL : Result.INCOMPLETE,
        index,
        List.copyOf(replicas),
        List.copyOf(catalogs),
        List.copyOf(stock),
        List.copyOf(pools));
  }

  /** The report as text: the tables and the result. */
  public String text() {
    TextTable replicaTable = new TextTable("REPLICA", "ORDERS", "HASH", "RESULT");
    for (Replica replica : replicas) {
      replicaTable.row(replica.node, replica.orders, shortened(replica.hash), replica.result);
    }
    TextTable catalogTable = new TextTable("CATALOG", "INDEX", "HASH", "RESULT");
    for (Catalog catalog : catalogs) {
      catalogTable.row(catalog.node, catalog.index, shortened(catalog.hash), catalog.result);
    }

    return replicaTable.render()
        + "\n\n"
        + (catalogs.isEmpty() ? "" : catalogTable.render() + "\n\n")
        + section("product", stock)
        + (pools.isEmpty() ? "" : "\n\n" + section("pool", pools))
        + "\n\n"
        + result
        + (index == null ? "" : " at index " + index + " of the Raft log");
  }

  /**
   * Returns a table of products or pools. The columns RESERVED, RETURNED and SHORTFALL appear only
   * if some row has a value above zero in one of them.
   */
  private static String stockTable(String kind, List<Product> listed) {
    boolean sales =
        listed.stream()
            .anyMatch(p -> p.reserved + requireNonNullElse(p.returned, 0L) + p.shortfall > 0);
    String[] headers = {
      kind.toUpperCase(Locale.ROOT),
      "STOCKED",
      "ON HAND",
      "HELD",
      "SOLD",
      "ORDERED",
      "EXACT",
      "RESERVED",
      "RETURNED",
      "SHORTFALL"
    };
    int columns = headers.length - (sales ? 0 : 3);
    TextTable table = new TextTable(Arrays.copyOf(headers, columns));
    for (Product p : listed) {
      @Nullable Object[] cells = {
        p.name,
        p.stocked,
        p.onHand,
        p.held,
        p.sold,
        p.ordered,
        p.exact == null ? null : p.exact ? "yes" : "NO",
        p.reserved,
        p.returned,
        p.shortfall
      };
      table.row(Arrays.asList(cells).subList(0, columns).toArray());
    }
    return table.render();
  }

  /**
   * Returns the products or the pools as text. A long list is shortened to the entries whose stock
   * does not match the orders. The JSON output always contains all entries.
   */
  private static String section(String kind, List<Product> all) {
    if (all.size() <= MAX_LISTED) {
      return stockTable(kind, all);
    }
    List<Product> wrong = all.stream().filter(one -> Boolean.FALSE.equals(one.exact)).toList();
    if (wrong.size() == all.size()) {
      return stockTable(kind, all);
    }
    boolean compared = all.stream().noneMatch(one -> one.exact == null);
    return stockTable(kind, wrong)
        + "\n… "
        + (all.size() - wrong.size())
        + " "
        + kind
        + "s whose stock "
        + (compared ? "matches the orders" : "was not compared");
  }

  private static @Nullable String shortened(@Nullable String hash) {
    return hash == null || hash.length() <= 16 ? hash : hash.substring(0, 16) + "…";
  }
}
