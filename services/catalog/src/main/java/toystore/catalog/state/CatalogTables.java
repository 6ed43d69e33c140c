package toystore.catalog.state;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHoldTable;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductChangeTable;
import toystore.catalog.product.ProductRow;
import toystore.db.storage.Migrations;
import toystore.db.storage.Sql;
import toystore.protocol.api.Uuids;
import toystore.replica.RecordTable;

/** The SQL of the catalog's products, open holds and times. */
public final class CatalogTables {
  public static final Migrations MIGRATIONS =
      new Migrations(
          CatalogTables.class,
          List.of(
              "V1__catalog.sql",
              "V2__group.sql",
              "V3__order_of_hold.sql",
              "V4__orders_accounted.sql",
              "V5__product_changes.sql",
              "V6__checkouts.sql",
              "V7__requested_changes.sql",
              "V8__pools.sql",
              "V9__seasons.sql",
              "V10__safe_defaults.sql"));

  private static final RecordTable<ProductRow> PRODUCTS =
      new RecordTable<>("products", ProductRow.class);
  private static final RecordTable<HoldRow> OPEN_HOLDS =
      new RecordTable<>("open_holds", HoldRow.class);
  private static final RecordTable<CatalogRowChange.Time> TIME =
      new RecordTable<>("log_time", CatalogRowChange.Time.class);

  private CatalogTables() {}

  /**
   * Writes the last state of each changed row. A product that changed several times since the last
   * transaction is written once, and a hold that was opened and ended is written only as ended.
   */
  static void write(Connection transaction, List<CatalogRowChange> changes) throws SQLException {
    Map<String, ProductRow> products = new LinkedHashMap<>();
    Map<UUID, HoldRow> opened = new LinkedHashMap<>();
    List<EndedHold> ended = new ArrayList<>();
    List<UUID> endedEarlier = new ArrayList<>();
    List<ProductChangeRow> recorded = new ArrayList<>();
    CatalogRowChange.Time time = null;
    for (CatalogRowChange change : changes) {
      switch (change) {
        case CatalogRowChange.ProductChanged changed ->
            products.put(changed.product().name(), changed.product());
        case CatalogRowChange.Opened open -> opened.put(open.hold().holdId(), open.hold());
        case CatalogRowChange.Ended end -> {
          ended.add(end.hold());
          if (opened.remove(end.hold().holdId()) == null) {
            endedEarlier.add(end.hold().holdId());
          }
        }
        case CatalogRowChange.ChangeRecorded edit -> recorded.add(edit.row());
        case CatalogRowChange.Time latest -> time = latest;
        case CatalogRowChange.Replaced all -> {
          clear(transaction);
          products.clear();
          all.products().forEach(product -> products.put(product.name(), product));
          opened.clear();
          all.openHolds().forEach(hold -> opened.put(hold.holdId(), hold));
        }
      }
    }
    PRODUCTS.merge(transaction, products.values());
    writeHolds(transaction, opened, endedEarlier);
    EndedHoldTable.write(transaction, ended);
    ProductChangeTable.write(transaction, recorded);
    if (time != null) {
      writeTime(transaction, time);
    }
  }

  private static void clear(Connection transaction) throws SQLException {
    Sql.update(transaction, "DELETE FROM products");
    Sql.update(transaction, "DELETE FROM open_holds");
  }

  private static void writeHolds(
      Connection transaction, Map<UUID, HoldRow> opened, List<UUID> endedEarlier)
      throws SQLException {
    OPEN_HOLDS.insert(transaction, List.copyOf(opened.values()));
    Sql.updateEach(transaction, "DELETE FROM open_holds WHERE hold_id = ?", endedEarlier);
  }

  private static void writeTime(Connection transaction, CatalogRowChange.Time time)
      throws SQLException {
    String merge = "MERGE INTO log_time KEY(id) VALUES (0, ?, ?, ?, ?, ?)";
    Sql.update(
        transaction,
        merge,
        time.nowMs(),
        time.prunedBeforeMs(),
        time.ordersBelow(),
        time.followed(),
        time.leaseMs());
    UUID oldest = Uuids.smallestAt(time.prunedBeforeMs());
    Sql.update(transaction, "DELETE FROM ended_holds WHERE hold_id < ?", oldest);
  }

  /** All products in listing order. */
  static List<ProductRow> products(Connection connection) throws SQLException {
    return PRODUCTS.select(connection, "ORDER BY position");
  }

  static Map<UUID, HoldRow> openHolds(Connection connection) throws SQLException {
    Map<UUID, HoldRow> holds = new LinkedHashMap<>();
    OPEN_HOLDS
        .select(connection, "ORDER BY held_at_ms, hold_id")
        .forEach(hold -> holds.put(hold.holdId(), hold));
    return holds;
  }

  static CatalogRowChange.Time time(Connection connection) throws SQLException {
    return Objects.requireNonNullElse(
        TIME.find(connection, ""), new CatalogRowChange.Time(0, 0, 0, null, null));
  }
}
