package toystore.order.log.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.Database;
import toystore.db.storage.IdIndex;
import toystore.db.storage.ObsoleteIndex;
import toystore.internal.stored.order.PlacedOrder;
import toystore.order.log.archive.ArchiveTables;

/**
 * Supplies the rows for the {@link IdIndex} that finds an order by its order id. The rows are all
 * orders, archived or not, and a row's position is its order number.
 */
public final class OrderIds implements IdIndex.Rows<PlacedOrder> {
  private OrderIds() {}

  /**
   * Opens the index of order ids. Also drops H2's own indexes on the tables of orders. The oldest
   * schema scripts create those indexes, but this index replaces them.
   */
  public static IdIndex<PlacedOrder> open(Database database) {
    IdIndex<PlacedOrder> index = IdIndex.open(database, "order_id_hashes", new OrderIds());
    ObsoleteIndex.dropAll(database, "ORDERS");
    ObsoleteIndex.dropAll(database, "ARCHIVED_ORDERS");
    return index;
  }

  /** Creates the tables of archived orders, unless they exist. */
  public static void createArchive(Database database) {
    var _ = database.write(OrderTables::createArchive).join();
    ObsoleteIndex.dropAll(database, "ARCHIVED_ORDERS");
    database.watchNewTables();
  }

  @Override
  public List<PlacedOrder> from(Connection connection, long number, int limit) throws SQLException {
    return List.copyOf(
        number < OrderTables.archived(connection).orders()
            ? ArchiveTables.orders(connection, number, limit)
            : OrderTables.after(connection, number - 1, limit));
  }

  /**
   * Returns the order with this number, archived or not, or null. Queries the archived orders last,
   * so that it also finds an order that is archived between the two queries.
   */
  @Override
  public @Nullable PlacedOrder at(Connection connection, long number) throws SQLException {
    PlacedOrder row = OrderTables.byNumber(connection, number);
    return row != null || number >= OrderTables.archived(connection).orders()
        ? row
        : ArchiveTables.byNumber(connection, number);
  }

  @Override
  public long positionOf(PlacedOrder order) {
    return order.number();
  }

  @Override
  public UUID idOf(PlacedOrder order) {
    return order.orderId();
  }
}
