package toystore.order.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.Database;
import toystore.db.storage.IdIndex;
import toystore.db.storage.ObsoleteIndex;
import toystore.replica.RecordTable;

/**
 * The H2 table of the journal's named lists. A named list contains numbers of journal records, and
 * its name is a UUID. For example, each idempotency key, each customer and each checkout reference
 * has a list of its records, and each order has a list of its cancellations. All lists share one
 * table, whose rows are sorted by record number.
 */
final class JournalLists {
  /**
   * A row of the table, which says that the list {@code name} contains the record {@code number}.
   *
   * @param row H2's internal row id, which starts at 1
   */
  private record Listed(long row, UUID name, long number) {}

  private static final RecordTable<Listed> TABLE =
      new RecordTable<>("journal_lists", Listed.class).withColumns(Map.of("row", "_ROWID_"));

  private static final class Rows implements IdIndex.Rows<Listed> {
    @Override
    public List<Listed> from(Connection connection, long position, int limit) throws SQLException {
      return TABLE.select(
          connection, "WHERE _ROWID_ > ? ORDER BY _ROWID_ LIMIT ?", position, limit);
    }

    @Override
    public @Nullable Listed at(Connection connection, long position) throws SQLException {
      return TABLE.find(connection, "WHERE _ROWID_ = ?", position + 1);
    }

    @Override
    public long positionOf(Listed listed) {
      return listed.row() - 1;
    }

    @Override
    public UUID idOf(Listed listed) {
      return listed.name();
    }
  }

  private final Rows rows = new Rows();
  private final IdIndex<Listed> index;

  JournalLists(Database database) {
    this.index = IdIndex.open(database, "journal_name_hashes", rows);
    ObsoleteIndex.dropAll(database, "JOURNAL_LISTS");
  }

  void write(Connection transaction, List<JournalRows> added) throws SQLException {
    List<Listed> listed = new ArrayList<>();
    long first = index.size() + 1;
    for (JournalRows next : added) {
      for (UUID name : next.lists()) {
        listed.add(new Listed(first + listed.size(), name, next.record().number()));
      }
    }
    TABLE.insert(transaction, listed);
    index.add(transaction, listed);
  }

  void committed() {
    index.committed();
  }

  /**
   * Returns false if the table certainly has no list with this name. This needs no query, and
   * returns false for nearly all names that are not in the table.
   */
  boolean mayContain(UUID name) {
    return index.mayContain(name);
  }

  /**
   * Returns the first {@code limit} record numbers in a list that are greater than {@code after}.
   */
  List<Long> list(Connection connection, UUID name, long after, int limit) throws SQLException {
    long from = after < 0 ? 0 : positionAfter(connection, after);
    List<Listed> found = index.find(connection, name, from, limit);
    // A transaction may have committed after positionAfter returned. It can have appended rows
    // whose record numbers are not greater than "after", so skip these rows.
    while (!found.isEmpty() && found.getFirst().number() <= after) {
      found = index.find(connection, name, rows.positionOf(found.getFirst()) + 1, limit);
    }
    return found.stream().map(Listed::number).toList();
  }

  /**
   * Returns the position of the first row whose record number is greater than {@code number}. If
   * there is no such row, returns a position after all rows.
   */
  private long positionAfter(Connection connection, long number) throws SQLException {
    long low = 0;
    long high = index.size();
    while (low < high) {
      long middle = (low + high) >>> 1;
      Listed listed = rows.at(connection, middle);
      if (listed != null && listed.number() <= number) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
