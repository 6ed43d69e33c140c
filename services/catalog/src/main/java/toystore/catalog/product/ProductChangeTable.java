package toystore.catalog.product;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.protocol.api.Coded;
import toystore.replica.RecordTable;

/**
 * The SQL for the products' change history. The table {@code product_changes} has all changes,
 * numbered in sequence. The table {@code requested_changes} lists the numbers of the
 * <em>requested</em> changes, which are all changes except automatic restocks.
 */
public final class ProductChangeTable {
  private static final RecordTable<ProductChangeRow> TABLE =
      new RecordTable<>("product_changes", ProductChangeRow.class)
          .withColumns(Map.of("user", "user_name", "limit", "customer_limit"));

  /** A row of {@code requested_changes}. */
  private record Requested(long number) {}

  private static final RecordTable<Requested> REQUESTED =
      new RecordTable<>("requested_changes", Requested.class);

  private ProductChangeTable() {}

  /**
   * Writes rows. The table might already contain some of them, from an interrupted state transfer
   * from another replica.
   */
  public static void write(Connection transaction, List<ProductChangeRow> rows)
      throws SQLException {
    TABLE.merge(transaction, rows);
    REQUESTED.merge(
        transaction,
        rows.stream()
            .filter(row -> !row.changeId().equals(ProductChanges.AUTOMATIC))
            .map(row -> new Requested(row.recorded().number()))
            .toList());
  }

  /**
   * Deletes the changes that Raft log entries after an index have made. An interrupted state
   * transfer from another replica can leave such rows.
   *
   * @return the number of the last remaining change, or -1
   */
  public static long deleteAfter(Connection transaction, long logIndex) throws SQLException {
    long last =
        Database.queryNumber(
            transaction,
            "SELECT COALESCE((SELECT number FROM product_changes WHERE log_index <= "
                + logIndex
                + " ORDER BY number DESC LIMIT 1), -1)");
    Sql.update(transaction, "DELETE FROM product_changes WHERE number > ?", last);
    Sql.update(transaction, "DELETE FROM requested_changes WHERE number > ?", last);
    return last;
  }

  /**
   * The first rows whose number is higher than {@code after}, sorted by number.
   *
   * @param maxLogIndex changes by entries after this index are left out
   */
  public static List<ProductChangeRow> after(
      Connection connection, long after, long maxLogIndex, int limit) throws SQLException {
    return TABLE.select(
        connection,
        "WHERE number > ? AND log_index <= ? ORDER BY number LIMIT ?",
        after,
        maxLogIndex,
        limit);
  }

  /**
   * Returns the lowest change number among the latest requests, or 0 if there is no requested
   * change.
   *
   * @param requests how many of the latest requests are considered
   */
  public static long firstOfLatestRequests(Connection connection, int requests)
      throws SQLException {
    return Database.queryNumber(
        connection,
        "SELECT COALESCE(MIN(earliest), 0) FROM (SELECT MIN(r.number) AS earliest"
            + " FROM requested_changes r LEFT JOIN product_changes c ON c.number = r.number"
            + " GROUP BY change_id ORDER BY earliest DESC LIMIT "
            + requests
            + ")");
  }

  /** The changes of one request, in their order. */
  public static List<ProductChangeRow> ofRequest(Connection connection, UUID id)
      throws SQLException {
    return TABLE.select(connection, "WHERE change_id = ? ORDER BY change_id, number", id);
  }

  /**
   * Returns the first {@code limit} requested changes whose numbers are higher than {@code after},
   * sorted by number.
   */
  public static List<ProductChangeRow> requestedAfter(Connection connection, long after, int limit)
      throws SQLException {
    return TABLE.select(
        connection,
        "WHERE number IN (SELECT number FROM requested_changes WHERE number > ?"
            + " ORDER BY number LIMIT ?) ORDER BY number",
        after,
        limit);
  }

  /**
   * Returns the distinct names of the products that have a requested change with this value in this
   * column of {@code product_changes}.
   */
  public static List<String> names(Connection connection, String column, Coded value)
      throws SQLException {
    return Sql.list(
        connection,
        "SELECT DISTINCT name FROM requested_changes r"
            + " LEFT JOIN product_changes c ON c.number = r.number WHERE "
            + column
            + " = ?",
        row -> row.getString(1),
        value.code());
  }
}
