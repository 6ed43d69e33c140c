package toystore.catalog.state;

import static toystore.catalog.state.CheckedRow.checksumOf;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHoldTable;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductChangeTable;
import toystore.catalog.product.ProductRow;
import toystore.db.storage.Migrations;
import toystore.db.storage.Sql;
import toystore.internal.id.Uuids;
import toystore.replica.RecordTable;

/**
 * The SQL for the catalog's tables of products and open holds, and for the table {@code log_time},
 * whose single row has the time of the Raft log and other global values.
 */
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
              "V10__safe_defaults.sql",
              "V11__row_checksums.sql"));

  private record CheckedProduct(ProductRow row, @Nullable Integer checksum)
      implements CheckedRow<ProductRow> {}

  private record CheckedHold(HoldRow row, @Nullable Integer checksum)
      implements CheckedRow<HoldRow> {}

  private record CheckedTime(CatalogRowChange.Time row, @Nullable Integer checksum)
      implements CheckedRow<CatalogRowChange.Time> {}

  private static final RecordTable<CheckedProduct> PRODUCTS =
      new RecordTable<>("products", CheckedProduct.class);
  private static final RecordTable<CheckedHold> OPEN_HOLDS =
      new RecordTable<>("open_holds", CheckedHold.class);
  private static final RecordTable<CheckedTime> TIME =
      new RecordTable<>("log_time", CheckedTime.class);

  private CatalogTables() {}

  /**
   * Writes the last state of each changed row. A product that changed several times since the last
   * transaction is written once. A hold that was both opened and ended in that time is written only
   * to the table of ended holds.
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
    writeProducts(transaction, products.values());
    writeHolds(transaction, opened, endedEarlier);
    EndedHoldTable.write(transaction, ended);
    ProductChangeTable.write(transaction, recorded);
    if (time != null) {
      writeTime(transaction, time);
    }
  }

  private static void writeProducts(Connection transaction, Collection<ProductRow> rows)
      throws SQLException {
    PRODUCTS.merge(
        transaction, rows.stream().map(row -> new CheckedProduct(row, checksumOf(row))).toList());
  }

  /**
   * Adds checksums to the product rows that an older release wrote, and returns the number of these
   * rows.
   */
  static int addChecksums(Connection transaction) throws SQLException {
    List<ProductRow> old = CheckedRow.select(PRODUCTS, transaction, "WHERE checksum IS NULL");
    writeProducts(transaction, old);
    return old.size();
  }

  private static void clear(Connection transaction) throws SQLException {
    Sql.update(transaction, "DELETE FROM products");
    Sql.update(transaction, "DELETE FROM open_holds");
  }

  private static void writeHolds(
      Connection transaction, Map<UUID, HoldRow> opened, List<UUID> endedEarlier)
      throws SQLException {
    OPEN_HOLDS.insert(
        transaction,
        opened.values().stream().map(row -> new CheckedHold(row, checksumOf(row))).toList());
    Sql.updateEach(transaction, "DELETE FROM open_holds WHERE hold_id = ?", endedEarlier);
  }

  private static void writeTime(Connection transaction, CatalogRowChange.Time time)
      throws SQLException {
    String merge = "MERGE INTO log_time KEY(id) VALUES (0, ?, ?, ?, ?, ?, ?)";
    Sql.update(
        transaction,
        merge,
        time.nowMs(),
        time.prunedBeforeMs(),
        time.ordersBelow(),
        time.followed(),
        time.leaseMs(),
        checksumOf(time));
    UUID oldest = Uuids.smallestAt(time.prunedBeforeMs());
    Sql.update(transaction, "DELETE FROM ended_holds WHERE hold_id < ?", oldest);
  }

  /** All products in listing order. */
  static List<ProductRow> products(Connection connection) throws SQLException {
    List<ProductRow> rows = CheckedRow.select(PRODUCTS, connection, "ORDER BY position");
    // A duplicate name reveals damage: if the index of names is damaged, a MERGE in H2 adds a
    // second row instead of replacing the first.
    if (rows.stream().map(ProductRow::name).distinct().count() < rows.size()) {
      throw CheckedRow.damage("a product has two rows");
    }
    return rows;
  }

  static Map<UUID, HoldRow> openHolds(Connection connection) throws SQLException {
    Map<UUID, HoldRow> holds = new LinkedHashMap<>();
    CheckedRow.select(OPEN_HOLDS, connection, "ORDER BY held_at_ms, hold_id")
        .forEach(hold -> holds.put(hold.holdId(), hold));
    return holds;
  }

  static CatalogRowChange.Time time(Connection connection) throws SQLException {
    return CheckedRow.select(TIME, connection, "").stream()
        .findFirst()
        .orElse(new CatalogRowChange.Time(0, 0, 0, null, null));
  }
}
