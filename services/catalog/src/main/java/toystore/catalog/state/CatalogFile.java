package toystore.catalog.state;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.hold.EndedHoldTable;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductChangeTable;
import toystore.db.log.LogPosition;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.LogPositionTable;
import toystore.protocol.api.Coded;

/**
 * Accesses the catalog's data that is too large for memory, and so is only in the H2 file: the
 * products' change history and the holds that have ended. This class reads the data for clients and
 * for other catalogs. It also writes the rows that this catalog fetches from another catalog when
 * it has fallen behind.
 */
public final class CatalogFile {
  private final Database database;

  CatalogFile(Database database) {
    this.database = database;
  }

  /**
   * Returns the first {@code limit} product changes whose numbers are higher than {@code number},
   * sorted by number.
   *
   * @param maxLogIndex changes by Raft log entries after this index are left out
   */
  public List<ProductChangeRow> changesAfter(long number, long maxLogIndex, int limit) {
    return database.read(
        connection -> ProductChangeTable.after(connection, number, maxLogIndex, limit));
  }

  /**
   * Returns the names of the products for which a request has set this value in this column of the
   * change history; see {@link ProductChangeTable#names}.
   */
  public Set<String> changedNames(String column, Coded value) {
    return Set.copyOf(database.read(c -> ProductChangeTable.names(c, column, value)));
  }

  /**
   * Returns the next page of state for another catalog that has fallen behind. That catalog already
   * has the ended holds up to {@code key}. The last page also contains all products and open holds.
   */
  public CatalogPage missedAfter(EndedHoldKey key, int limit) {
    // A snapshot of the H2 file has the state at exactly one log position. The other catalog gets
    // later entries through the Raft log.
    return database.readSnapshot(connection -> {
      LogPosition position = LogPositionTable.readApplied(connection);
      List<EndedHold> ended = EndedHoldTable.after(connection, key, position.index(), limit);
      try {
        return CatalogPage.at(
            position,
            CatalogTables.time(connection),
            ended.size() < limit
                ? new CatalogRowChange.Replaced(
                    CatalogTables.products(connection),
                    List.copyOf(CatalogTables.openHolds(connection).values()))
                : null,
            ended);
      } catch (DamagedFileException e) {
        // An SQLException makes the node halt, as it does when H2 itself finds damage.
        throw new SQLException(e);
      }
    });
  }

  void addEnded(List<EndedHold> ended) {
    database
        .write(transaction -> {
          EndedHoldTable.write(transaction, ended);
          return ended.size();
        })
        .join();
  }

  /**
   * Fetches the product changes whose numbers are higher than {@code after} from another catalog,
   * and writes them to H2, page by page. The state machine ignores these rows until {@link
   * ProductEdits#adoptUpTo} is called.
   *
   * @return the number of the last change that Raft log entries up to {@code maxLogIndex} have made
   */
  long fetchChanges(OtherCatalogs others, String leader, long after, long maxLogIndex)
      throws IOException {
    long last = after;
    while (true) {
      List<ProductChangeRow> page = others.changes(leader, last, maxLogIndex);
      if (page.isEmpty()) {
        return last;
      }
      database
          .write(transaction -> {
            ProductChangeTable.write(transaction, page);
            return page.size();
          })
          .join();
      last = page.getLast().recorded().number();
    }
  }
}
