package toystore.db.storage;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;

/**
 * Finds rows by a random id, in a table whose rows have the positions 0, 1, 2 and so on, and never
 * change their ids. See docs/internals/design/storage.md#indexes-and-sums.
 *
 * <p>Memory has a short hash of each id, which leads to the few rows that may have the id. The file
 * has the same hashes in blocks that are only appended, so that a start need not read the rows.
 *
 * <p>Only the writer thread adds ids, and any thread may search.
 *
 * @param <R> the type of a row
 */
public final class IdIndex<R> {
  /** The indexed table. */
  public interface Rows<R> {
    /** The first rows from a position on, ascending. Fewer than the limit need not be the last. */
    List<R> from(Connection connection, long position, int limit) throws SQLException;

    @Nullable R at(Connection connection, long position) throws SQLException;

    long positionOf(R row);

    UUID idOf(R row);
  }

  static final int BLOCK_IDS = 2_048;

  /** A block begins with a checksum of the rest, its number, and the seed of its hashes. */
  private static final int HEADER_BYTES = Integer.BYTES + 2 * Long.BYTES;

  private static final int BLOCK_BYTES = HEADER_BYTES + BLOCK_IDS * Integer.BYTES;
  private static final int BLOCKS_PER_STEP = 32;
  private static final System.Logger LOG = System.getLogger(IdIndex.class.getName());

  private final String table;
  private final Rows<R> rows;
  private final HashChains chains = new HashChains();
  private final int[] lastBlock = new int[BLOCK_IDS];

  /** Random for each file, so that no client can choose ids with the same hash. */
  private final long seed;

  /** H2 has committed the rows before this position. */
  private volatile long committed;

  private IdIndex(String table, Rows<R> rows, long seed) {
    this.table = table;
    this.rows = rows;
    this.seed = seed;
  }

  /**
   * Loads the blocks, and indexes the rows after them. These are fewer than a block, unless the
   * file is from before this index. An interrupted call keeps the blocks that it has committed.
   *
   * @param table has the columns {@code number BIGINT PRIMARY KEY, block VARBINARY}
   * @throws DamagedFileException if a block is damaged or a row is missing
   */
  public static <R> IdIndex<R> open(Database database, String table, Rows<R> rows) {
    List<ByteBuffer> first = database.readForLog(connection -> blocks(connection, table, 0));
    long seed =
        first.isEmpty()
            ? new SecureRandom().nextLong()
            : first.getFirst().getLong(HEADER_BYTES - Long.BYTES);
    IdIndex<R> index = new IdIndex<>(table, rows, seed);
    index.load(database, first);
    index.addRemainingRows(database);
    return index;
  }

  private static List<ByteBuffer> blocks(Connection connection, String table, long from)
      throws SQLException {
    String sql = "SELECT block FROM " + table + " WHERE number >= ? ORDER BY number LIMIT ?";
    List<ByteBuffer> blocks =
        Sql.list(connection, sql, row -> ByteBuffer.wrap(row.getBytes(1)), from, BLOCKS_PER_STEP);
    long number = from;
    for (ByteBuffer block : blocks) {
      if (block.capacity() != BLOCK_BYTES
          || block.getInt() != checksum(block)
          || block.getLong() != number) {
        throw damaged(table, "has no intact block " + number);
      }
      block.position(HEADER_BYTES);
      number++;
    }
    return blocks;
  }

  private void load(Database database, List<ByteBuffer> first) {
    List<ByteBuffer> next = first;
    while (!next.isEmpty()) {
      next.forEach(block -> chains.addAll(block.asIntBuffer()));
      next = database.readForLog(connection -> blocks(connection, table, size() / BLOCK_IDS));
    }
    committed();
  }

  private void addRemainingRows(Database database) {
    while (database.write(this::addNextRows).join()) {
      if (size() / HashChains.TABLE_POSITIONS > committed / HashChains.TABLE_POSITIONS) {
        LOG.log(Level.INFO, "building the index " + table + ": " + size() + " rows so far");
      }
      committed();
    }
    committed();
  }

  private boolean addNextRows(Connection transaction) throws SQLException {
    for (int i = 0; i < BLOCKS_PER_STEP; i++) {
      List<R> next = rows.from(transaction, size(), BLOCK_IDS);
      if (next.isEmpty()) {
        return false;
      }
      add(transaction, next);
    }
    return true;
  }

  /** The number of indexed rows. */
  public long size() {
    return chains.size();
  }

  /**
   * Indexes rows in the transaction that inserts them, and skips those that are indexed already.
   * Call {@link #committed} after the commit.
   */
  public void add(Connection transaction, List<? extends R> added) throws SQLException {
    for (R row : added) {
      long next = size();
      if (rows.positionOf(row) > next) {
        throw damaged(table, "finds no row " + next);
      }
      if (rows.positionOf(row) == next) {
        int offset = (int) (next % BLOCK_IDS);
        lastBlock[offset] = hash(rows.idOf(row));
        chains.addAll(IntBuffer.wrap(lastBlock, offset, 1));
        if (offset == BLOCK_IDS - 1) {
          writeLastBlock(transaction, next / BLOCK_IDS);
        }
      }
    }
  }

  private void writeLastBlock(Connection transaction, long number) throws SQLException {
    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).putInt(0).putLong(number).putLong(seed);
    block.asIntBuffer().put(lastBlock);
    block.putInt(0, checksum(block));
    Sql.update(transaction, "INSERT INTO " + table + " VALUES (?, ?)", number, block.array());
  }

  /** Notes that H2 has committed all added rows. From now on, a missing one counts as damage. */
  public void committed() {
    committed = size();
  }

  /**
   * Whether {@link #find} could find a row. Needs no query, and is false for nearly all new ids.
   */
  public boolean mayContain(UUID id) {
    return !chains.positions(hash(id), 0, 1).isEmpty();
  }

  /** The first committed rows with an id from a position on, at most {@code limit}, ascending. */
  public List<R> find(Connection connection, UUID id, long from, int limit) throws SQLException {
    long certain = committed;
    int hash = hash(id);
    List<R> found = new ArrayList<>();
    long next = from;
    while (found.size() < limit) {
      List<Long> positions = chains.positions(hash, next, limit - found.size());
      if (positions.isEmpty()) {
        break;
      }
      for (long position : positions) {
        R row = rows.at(connection, position);
        if (row == null && position >= certain) {
          return found;
        }
        if (row == null || hash(rows.idOf(row)) != hash) {
          throw damaged(table, "leads to row " + position + ", which is missing or was changed");
        }
        if (rows.idOf(row).equals(id)) {
          found.add(row);
        }
      }
      next = positions.getLast() + 1;
    }
    return found;
  }

  /** Whether a search for the id of a row finds this row first. Rarely needs a query. */
  public boolean leadsTo(Connection connection, R row) throws SQLException {
    UUID id = rows.idOf(row);
    List<Long> wanted = List.of(rows.positionOf(row));
    return chains.positions(hash(id), 0, 1).equals(wanted)
        || find(connection, id, 0, 1).stream().map(rows::positionOf).toList().equals(wanted);
  }

  /** The stored blocks depend on this function, so it must never change. */
  int hash(UUID id) {
    long mixed = mix(mix(id.getMostSignificantBits() ^ seed) + id.getLeastSignificantBits());
    return (int) mixed & HashChains.HASH_MASK;
  }

  /** The finalizer of SplitMix64. */
  static long mix(long value) {
    long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }

  private static int checksum(ByteBuffer block) {
    return Checksum.of(block.slice(Integer.BYTES, BLOCK_BYTES - Integer.BYTES));
  }

  /** In this form the database records the damage, so the next start rebuilds the file. */
  private static SQLException damaged(String table, String what) {
    return new SQLException(
        new DamagedFileException("the index " + table + " " + what + ": the file is damaged"));
  }
}
