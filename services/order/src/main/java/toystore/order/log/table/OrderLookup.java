package toystore.order.log.table;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.IdIndex;
import toystore.internal.http.ApiException;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.order.log.archive.ArchiveTables;
import toystore.order.log.archive.ArchivedRange;

/**
 * Reads orders for any number of threads while the replica applies Raft log entries. Each read
 * first searches the orders that are only in memory, and then H2. If a row moves from memory to H2
 * between the two searches, the read finds the row twice, which is harmless. If the read searched
 * H2 first, it could miss the row.
 */
public final class OrderLookup {
  private final Database database;
  private final UnwrittenOrders unwritten;
  private final IdIndex<PlacedOrder> orderIds;
  private final LongSupplier orders;
  private final LongSupplier archived;

  /**
   * Creates a lookup.
   *
   * @param orderIds the index of the orders in H2 by order id. An order must be in this index
   *     before it is removed from {@code unwritten}
   * @param orders returns how many orders have been applied
   * @param archived returns how many orders have been archived. This number must grow before H2
   *     drops the rows
   */
  public OrderLookup(
      Database database,
      UnwrittenOrders unwritten,
      IdIndex<PlacedOrder> orderIds,
      LongSupplier orders,
      LongSupplier archived) {
    this.database = database;
    this.unwritten = unwritten;
    this.orderIds = orderIds;
    this.orders = orders;
    this.archived = archived;
  }

  /**
   * Returns the order with this number, or null if it does not exist or was archived and dropped.
   */
  public @Nullable LoggedOrder byNumber(long number) {
    LoggedOrder row = unwritten.byNumber(number);
    return row != null || number >= orders.getAsLong()
        ? row
        : database.read(c -> Optional.ofNullable(OrderTables.byNumber(c, number))).orElse(null);
  }

  /**
   * Returns the order with this number, or null if it does not exist.
   *
   * @throws ApiException with status 410 if the order is archived
   */
  public @Nullable LoggedOrder kept(long number) {
    LoggedOrder row = byNumber(number);
    requireKept(number);
    return row;
  }

  /**
   * Returns the order with this number, or null if it does not exist. If the order was archived and
   * dropped, returns the small row that replaces it.
   */
  public @Nullable PlacedOrder keptOrArchived(long number) {
    LoggedOrder row = byNumber(number);
    return row != null || number >= archived.getAsLong()
        ? row
        : database.read(c -> Optional.ofNullable(ArchiveTables.byNumber(c, number))).orElse(null);
  }

  /**
   * Like {@link #byNumber}, but reads on the connection that is reserved for applying the Raft log.
   * The thread that installs fetched orders must use this method. That thread is interrupted when
   * the leader changes, and an interrupt during a wait for a pooled connection would cause an
   * error.
   */
  public @Nullable LoggedOrder byNumberForLog(long number) {
    LoggedOrder row = unwritten.byNumber(number);
    return row != null
        ? row
        : database
            .readForLog(c -> Optional.ofNullable(OrderTables.byNumber(c, number)))
            .orElse(null);
  }

  private Optional<PlacedOrder> inFile(Connection connection, UUID orderId) throws SQLException {
    return orderIds.find(connection, orderId, 0, 1).stream().findFirst();
  }

  /**
   * Returns the order with this id, or null. Only the thread that applies the Raft log may call
   * this method, because it uses the connection that is reserved for that thread.
   */
  public @Nullable PlacedOrder byOrderIdForLog(UUID orderId) {
    LoggedOrder row = unwritten.byOrderId(orderId);
    return row != null || !orderIds.mayContain(orderId)
        ? row
        : database.readForLog(c -> inFile(c, orderId)).orElse(null);
  }

  /**
   * Returns those of the given holds to which an order refers. Only the thread that applies the
   * Raft log may call this method. There is no index by hold id, so each call reads all orders.
   */
  public Set<UUID> withOrderForLog(Set<UUID> holds) {
    if (holds.isEmpty()) {
      return holds;
    }
    Set<UUID> usedHolds = unwritten.withOrder(holds);
    usedHolds.addAll(
        database.readForLog(connection -> OrderTables.holdsWithOrder(connection, holds)));
    if (archived.getAsLong() > 0) {
      usedHolds.addAll(database.readForLog(c -> ArchiveTables.holdsWithOrder(c, holds)));
    }
    return usedHolds;
  }

  /**
   * Returns up to {@code limit} consecutive orders after the order {@code number}, in ascending
   * order. If the first of these orders are archived, the result may begin later. Call {@link
   * #requireKept} afterwards to detect that.
   */
  public List<LoggedOrder> after(long number, int limit) {
    if (number >= orders.getAsLong() - 1) {
      // No newer order exists, so skip the query. A catalog replica asks for the newer orders when
      // it starts, and waits for the answer. H2's first query after a start is slow, and would
      // delay that replica.
      return List.of();
    }
    List<LoggedOrder> newest = unwritten.after(number);
    return merged(database.read(c -> OrderTables.after(c, number, limit)), newest, number, limit);
  }

  /**
   * Throws if an order is archived. Call this method after reading the order, because another
   * thread can drop the order at any time.
   *
   * @throws ApiException with status 410 if the order is archived
   */
  public void requireKept(long number) {
    long firstKept = archived.getAsLong();
    if (number < firstKept) {
      throw ApiException.archived(number, firstKept);
    }
  }

  /**
   * Builds the {@link ArchivedRange} that replaces the next {@code count} orders after {@code
   * before}. Only the thread that applies the Raft log may call this method. It checks the orders
   * against their running hash, because damage could not be detected once their full rows are
   * dropped.
   *
   * @param count the number of orders, all of which must exist
   * @throws DamagedFileException if an order is missing or does not match its running hash
   */
  public ArchivedRange rangeForLog(LogPrefix before, int count) {
    long number = before.orders() - 1;
    List<LoggedOrder> newest = unwritten.after(number);
    return database.readForLog(connection -> {
      List<LoggedOrder> rows =
          merged(OrderTables.after(connection, number, count), newest, number, count);
      try {
        if (rows.size() < count) {
          throw new IOException("an order before " + (before.orders() + count) + " is missing");
        }
        return ArchivedRange.of(before.orders(), before.hash(), rows);
      } catch (IOException e) {
        // Wrap the error in an SQLException, so that the database marks the file as damaged and the
        // next start rebuilds it. Do not pass e as a cause: the database would classify an
        // IOException as a disk failure instead.
        throw new SQLException(new DamagedFileException(String.valueOf(e.getMessage())));
      }
    });
  }

  private static List<LoggedOrder> merged(
      List<LoggedOrder> written, List<LoggedOrder> newest, long number, int limit) {
    List<LoggedOrder> rows = new ArrayList<>(written);
    long last = rows.isEmpty() ? number : rows.getLast().number();
    for (LoggedOrder row : newest) {
      if (row.number() > last && rows.size() < limit) {
        rows.add(row);
      }
    }
    return rows;
  }

  /**
   * Returns the existing orders that have one of these order ids, as a map from order id to order.
   */
  public Map<UUID, PlacedOrder> existing(List<UUID> wanted) {
    Map<UUID, PlacedOrder> found = new HashMap<>();
    List<UUID> perhapsInFile = new ArrayList<>();
    for (UUID orderId : wanted) {
      LoggedOrder row = unwritten.byOrderId(orderId);
      if (row != null) {
        found.put(orderId, row);
      } else if (orderIds.mayContain(orderId)) {
        perhapsInFile.add(orderId);
      }
    }
    return perhapsInFile.isEmpty() ? found : addFromFile(found, perhapsInFile);
  }

  private Map<UUID, PlacedOrder> addFromFile(Map<UUID, PlacedOrder> found, List<UUID> wanted) {
    return database.read(connection -> {
      for (UUID orderId : wanted) {
        inFile(connection, orderId).ifPresent(order -> found.put(orderId, order));
      }
      return found;
    });
  }
}
