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
 * Finds the rows of a table by a random id. The rows must have the positions 0, 1, 2 and so on, and
 * their ids must never change. See docs/internals/design/storage.md#indexes-and-sums.
 *
 * <p>The index keeps a short hash of each id in memory. A search uses the hash to find the few rows
 * that may have the id, and then reads these rows. The index also stores the hashes in the H2 file,
 * in append-only blocks, so that a starting node need not read all rows.
 *
 * <p>Only the database's writer thread adds ids, and any thread may search.
 *
 * @param <R> the type of a row
 */
public final class IdIndex<R> {
  /** The indexed table. */
  public interface Rows<R> {
    /**
     * Returns up to {@code limit} rows at or after {@code position}, in ascending order. The result
     * may have fewer rows even if more rows follow. Only an empty result marks the end of the
     * table.
     */
    List<R> from(Connection connection, long position, int limit) throws SQLException;

    @Nullable R at(Connection connection, long position) throws SQLException;

    long positionOf(R row);

    UUID idOf(R row);
  }

  static final int BLOCK_IDS = 2_048;

  /**
   * The size of a block's header. The header contains a checksum of the rest of the block, the
   * block's number, and the seed of the hashes.
   */
  private static final int HEADER_BYTES = Integer.BYTES + 2 * Long.BYTES;

  private static final int BLOCK_BYTES = HEADER_BYTES + BLOCK_IDS * Integer.BYTES;
  private static final int BLOCKS_PER_STEP = 32;
  private static final System.Logger LOG = System.getLogger(IdIndex.class.getName());

  private final String table;
  private final Rows<R> rows;
  private final HashChains chains = new HashChains();
  private final int[] lastBlock = new int[BLOCK_IDS];

  /**
   * The seed of the hash function. It is random for each H2 file, so that no client can choose ids
   * whose hashes collide.
   */
  private final long seed;

  /**
   * The number of indexed rows that H2 has committed. If a row with a lower position than this
   * number is missing from the table, the file is damaged.
   */
  private volatile long committed;

  private IdIndex(String table, Rows<R> rows, long seed) {
    this.table = table;
    this.rows = rows;
    this.seed = seed;
  }

  /**
   * Loads the stored blocks of hashes, and indexes the rows that these blocks do not cover yet.
   * Usually these rows do not even fill one block. But in a file from a release without this index,
   * all rows must be indexed. If that work is interrupted, the next call continues after the blocks
   * that were committed.
   *
   * @param table the table that stores the blocks, with the columns {@code number BIGINT PRIMARY
   *     KEY, block VARBINARY}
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
   * Adds rows to the index, and skips rows that are indexed already. Call this method in the
   * transaction that inserts the rows, and call {@link #committed} after the commit.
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

  /**
   * Records that H2 has committed all added rows. If a later search cannot read one of these rows,
   * it reports the file as damaged.
   */
  public void committed() {
    committed = size();
  }

  /**
   * Returns false if no indexed row has this id, and true if a row may have it. Runs no query, and
   * returns false for nearly all new ids.
   */
  public boolean mayContain(UUID id) {
    return !chains.positions(hash(id), 0, 1).isEmpty();
  }

  /**
   * Returns the first {@code limit} committed rows that have this id and are at or after the
   * position {@code from}, in ascending order.
   */
  public List<R> find(Connection connection, UUID id, long from, int limit) throws SQLException {
    long committedRows = committed;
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
        if (row == null && position >= committedRows) {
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

  /**
   * Returns whether this row is the first result of a search for its id. This check rarely needs a
   * query.
   */
  public boolean isFirstMatch(Connection connection, R row) throws SQLException {
    UUID id = rows.idOf(row);
    List<Long> wanted = List.of(rows.positionOf(row));
    return chains.positions(hash(id), 0, 1).equals(wanted)
        || find(connection, id, 0, 1).stream().map(rows::positionOf).toList().equals(wanted);
  }

  /**
   * Returns the hash of an id. This function must never change, because the stored blocks contain
   * its results.
   */
  int hash(UUID id) {
    long mixed = mix(mix(id.getMostSignificantBits() ^ seed) + id.getLeastSignificantBits());
    return (int) mixed & HashChains.HASH_MASK;
  }

  /** Scrambles the bits of a value with the finalizer of SplitMix64. */
  static long mix(long value) {
    long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }

  private static int checksum(ByteBuffer block) {
    return Checksum.of(block.slice(Integer.BYTES, BLOCK_BYTES - Integer.BYTES));
  }

  /**
   * Returns an exception that reports a damaged index. It wraps the {@link DamagedFileException} in
   * an {@link SQLException}, because {@link Database} detects the damage in that form and reports
   * it as fatal. The next start then rebuilds the file.
   */
  private static SQLException damaged(String table, String what) {
    return new SQLException(
        new DamagedFileException("the index " + table + " " + what + ": the file is damaged"));
  }
}
