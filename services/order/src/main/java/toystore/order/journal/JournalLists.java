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
 * The written lists of the journal: the records of each key, customer and reference, and the
 * cancellations of each order. The rows are in the order of their records.
 */
final class JournalLists {
  /**
   * A record in a list.
   *
   * @param row H2's own key of the row, which counts from 1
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

  /** Needs no query, and is false for nearly all new names. */
  boolean mayContain(UUID name) {
    return index.mayContain(name);
  }

  /** The first numbers after a number in a list. */
  List<Long> list(Connection connection, UUID name, long after, int limit) throws SQLException {
    long from = after < 0 ? 0 : positionAfter(connection, after);
    List<Listed> found = index.find(connection, name, from, limit);
    // A transaction that commits after the search for the position can put earlier numbers there.
    while (!found.isEmpty() && found.getFirst().number() <= after) {
      found = index.find(connection, name, rows.positionOf(found.getFirst()) + 1, limit);
    }
    return found.stream().map(Listed::number).toList();
  }

  /** The position of the first row of a later record, or else a position after all rows. */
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
