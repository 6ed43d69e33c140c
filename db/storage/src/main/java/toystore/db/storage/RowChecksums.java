package toystore.db.storage;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.jdbc.JdbcResultSet;
import org.h2.mvstore.db.MVTable;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Detects rows of an H2 file that differ from what the node wrote; see
 * docs/internals/design/storage.md#checksums-of-rows.
 *
 * <p>The rows of each table are divided into <i>blocks</i> of 512 consecutive row keys (H2's {@code
 * _ROWID_}). The table {@code row_checksums} has one checksum for each block, which is the XOR of
 * the hashes of its rows. A transaction updates the checksums together with the rows.
 *
 * <p>A write never recomputes a checksum from the stored rows. It only XORs the hashes of the old
 * row and of the new row into the checksum. If the old row was damaged, its hash does not cancel
 * the hash that the checksum contains for it. So the damage remains detectable even after the node
 * has overwritten or deleted that row.
 */
public final class RowChecksums {
  private static final System.Logger LOG = System.getLogger(RowChecksums.class.getName());

  /** Identifies one block of a table. The number of a block is the row key divided by 512. */
  public record TableBlock(String table, long block) {
    /**
     * The starting point for a check of all tables, which sorts before every block of every table.
     */
    public static final TableBlock FIRST = new TableBlock("", FIRST_BLOCK);
  }

  static final int BLOCK_BITS = 9;
  public static final int BLOCK_ROWS = 1 << BLOCK_BITS;

  private static final long FIRST_BLOCK = Long.MIN_VALUE >> BLOCK_BITS;
  private static final long LAST_BLOCK = Long.MAX_VALUE >> BLOCK_BITS;

  /**
   * The block number of a table's marker row in {@code row_checksums}. The marker row shows that
   * checksums are maintained for the table, even if the table is empty.
   */
  private static final long MARKER_BLOCK = Long.MIN_VALUE;

  /**
   * How many of the newest blocks of each table a starting node checks. The limit keeps the start
   * short.
   */
  private static final int BLOCKS_AT_START = 16;

  /**
   * The SQL comment that a schema script sets on a table to exempt it from checksums, because its
   * rows are checked in another way.
   */
  private static final String EXEMPT = "has its own check";

  private static final Set<String> OWN_TABLES = Set.of("ROW_CHECKSUMS", "SCHEMA_VERSION");

  private final Database database;
  private final NavigableSet<String> tables = new ConcurrentSkipListSet<>();

  private RowChecksums(Database database) {
    this.database = database;
  }

  /**
   * Starts to maintain the checksums of a database. Call this method before any other use of the
   * file, because earlier writes would not update the checksums. If a table has no checksums yet,
   * they are computed from its current rows.
   */
  public static RowChecksums open(Database database) {
    RowChecksums checksums = new RowChecksums(database);
    database.watchTablesWith(checksums::watchTables);
    return checksums;
  }

  private boolean watchTables(Connection transaction) throws SQLException {
    Sql.update(
        transaction,
        "CREATE TABLE IF NOT EXISTS row_checksums(table_name VARCHAR, block BIGINT,"
            + " checksum BIGINT NOT NULL, PRIMARY KEY(table_name, block))");
    SessionLocal session = (SessionLocal) transaction.unwrap(JdbcConnection.class).getSession();
    for (var found : session.getDatabase().getMainSchema().getAllTablesAndViews(session)) {
      String name = found.getName();
      if (found instanceof MVTable table
          && !tables.contains(name)
          && !OWN_TABLES.contains(name)
          && !EXEMPT.equals(table.getComment())) {
        RowChanges changes = new RowChanges(table);
        if (stored(transaction, name, MARKER_BLOCK, 1).isEmpty()) {
          if (database.wasChangedElsewhere()) {
            LOG.log(
                Level.WARNING,
                "another program has written the file, and the table {0} has no checksums: its"
                    + " rows are taken as they are",
                name.toLowerCase(Locale.ROOT));
          }
          Sql.update(transaction, "INSERT INTO row_checksums VALUES (?, ?, 0)", name, MARKER_BLOCK);
          changes.write(transaction, computed(transaction, name, FIRST_BLOCK, LAST_BLOCK));
        }
        table.addConstraint(changes);
        database.writer().watch(changes);
        tables.add(name);
      }
    }
    return true;
  }

  /**
   * Returns whether the rows of a table differ from their checksums. Returns false for a table
   * without checksums. Nothing may write the file during this call.
   */
  public static boolean differs(Connection connection, String table) throws SQLException {
    return TableCopies.names(connection, "SHOW TABLES").contains("ROW_CHECKSUMS")
        && !stored(connection, table, MARKER_BLOCK, 1).isEmpty()
        && compare(connection, table, FIRST_BLOCK, Integer.MAX_VALUE).isEmpty();
  }

  /**
   * Checks the newest rows of each table, or all rows if another program has changed the file.
   *
   * @throws DamagedFileException if a row is missing, was added or was changed
   */
  public void checkAtStart() {
    for (String table : tables) {
      TableBlock next =
          database.wasChangedElsewhere()
              ? new TableBlock(table, FIRST_BLOCK)
              : newest(table, BLOCKS_AT_START);
      while (next != null && next.table().equals(table)) {
        next = check(next, 2 * BLOCKS_AT_START);
      }
    }
  }

  /**
   * Returns the block at which a check must begin in order to cover the newest {@code blocks}
   * blocks of a table.
   */
  public TableBlock newest(String table, int blocks) {
    String sql =
        "SELECT block FROM row_checksums WHERE table_name = ?"
            + " ORDER BY table_name DESC, block DESC LIMIT 1 OFFSET ?";
    Sql.Reader<Long> after = rows -> rows.next() ? rows.getLong(1) + 1 : FIRST_BLOCK;
    long first = database.read(connection -> Sql.query(connection, sql, after, table, blocks));
    return new TableBlock(table, first);
  }

  /**
   * Returns a random block at which the background check can begin. With a random beginning, a node
   * that restarts often still checks all blocks eventually.
   */
  public TableBlock randomBlock() {
    String sql = "SELECT table_name, block FROM row_checksums ORDER BY RAND() LIMIT 1";
    Sql.Reader<TableBlock> blockReader =
        rows -> rows.next() ? new TableBlock(rows.getString(1), rows.getLong(2)) : TableBlock.FIRST;
    return database.read(connection -> Sql.query(connection, sql, blockReader));
  }

  /**
   * Compares up to {@code blocks} blocks of one table with their checksums, beginning at {@code
   * from}.
   *
   * @return the block at which the next call should continue, or null after the last table
   * @throws DamagedFileException if a row is missing, was added or was changed
   */
  public @Nullable TableBlock check(TableBlock from, int blocks) {
    String table = tables.ceiling(from.table());
    if (table == null) {
      return null;
    }
    long first =
        table.equals(from.table())
            ? Math.clamp(from.block(), FIRST_BLOCK, LAST_BLOCK)
            : FIRST_BLOCK;
    DatabaseWork<OptionalLong> comparison = connection -> compare(connection, table, first, blocks);
    OptionalLong equalUpTo = database.readSnapshot(comparison);
    if (equalUpTo.isEmpty()) {
      // Repeat the comparison before reporting damage, because a false alarm would halt a healthy
      // node. The repetition runs on the writer thread, so no commit can change the rows or their
      // checksums meanwhile.
      equalUpTo = database.write(comparison).join();
    }
    String name = table.toLowerCase(Locale.ROOT);
    long last =
        equalUpTo.orElseThrow(() ->
            new DamagedFileException(
                "the rows of the table "
                    + name
                    + " do not match their checksum: the file is damaged"));
    if (last < LAST_BLOCK) {
      return new TableBlock(table, last + 1);
    }
    String next = tables.higher(table);
    return next == null ? null : new TableBlock(next, FIRST_BLOCK);
  }

  /**
   * Compares up to {@code blocks} blocks with their checksums, beginning at the block {@code
   * first}. Returns the number of the last compared block, or an empty result if a block differs.
   */
  private static OptionalLong compare(Connection connection, String table, long first, int blocks)
      throws SQLException {
    NavigableMap<Long, Long> stored = stored(connection, table, first, blocks);
    long last = stored.size() < blocks ? LAST_BLOCK : Math.min(stored.lastKey(), LAST_BLOCK);
    return stored.equals(computed(connection, table, first, last))
        ? OptionalLong.of(last)
        : OptionalLong.empty();
  }

  private static NavigableMap<Long, Long> stored(
      Connection connection, String table, long first, int blocks) throws SQLException {
    String sql =
        "SELECT block, checksum FROM row_checksums WHERE table_name = ? AND block >= ?"
            + " ORDER BY table_name, block LIMIT ?";
    NavigableMap<Long, Long> checksums = new TreeMap<>();
    Sql.list(
            connection, sql, row -> Map.entry(row.getLong(1), row.getLong(2)), table, first, blocks)
        .forEach(block -> checksums.put(block.getKey(), block.getValue()));
    return checksums;
  }

  private static Map<Long, Long> computed(
      Connection connection, String table, long first, long last) throws SQLException {
    Sql.Reader<Map<Long, Long>> all =
        rows -> {
          Map<Long, Long> checksums = new HashMap<>();
          JdbcResultSet values = rows.unwrap(JdbcResultSet.class);
          Value[] row = new Value[rows.getMetaData().getColumnCount() - 1];
          while (rows.next()) {
            Arrays.setAll(row, column -> values.getInternal(column + 2));
            RowChanges.flip(checksums, rows.getLong(1), row);
          }
          return checksums;
        };
    String sql = "SELECT _ROWID_, * FROM " + table + " WHERE _ROWID_ BETWEEN ? AND ?";
    return Sql.queryLazily(
        connection, sql, all, first << BLOCK_BITS, (last << BLOCK_BITS) + BLOCK_ROWS - 1);
  }
}
