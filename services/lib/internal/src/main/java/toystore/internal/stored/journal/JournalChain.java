package toystore.internal.stored.journal;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.checkout.StockMove;

/**
 * Checks consecutive records of the journal against their running hash, and adds up the units that
 * they reserve, order and return.
 */
public final class JournalChain {
  /**
   * The totals of one product or pool.
   *
   * @param reserved the units that checkouts currently reserve
   * @param ordered the units in the orders that the records have placed
   * @param returned the units that cancellations have put on hand again
   * @param pool whether these are the totals of a pool. Every sale from a pool has a journal
   *     record, so a pool's totals are complete. A product's totals lack its plain purchases, which
   *     have no record
   */
  public record Units(long reserved, long ordered, long returned, boolean pool) {
    public static final Units NONE = new Units(0, 0, 0, false);

    public Units plus(Units other) {
      return new Units(
          reserved + other.reserved,
          ordered + other.ordered,
          returned + other.returned,
          other.pool);
    }
  }

  private final RunningHash hasher = new RunningHash();
  private final Map<String, Units> units = new HashMap<>();
  private long next;
  private String hash;

  /** Creates a chain that begins at the first record of the journal. */
  public JournalChain() {
    this(0, RunningHash.START);
  }

  /**
   * Creates a chain that begins at the record {@code next}, whose predecessor has this running
   * hash.
   */
  public JournalChain(long next, String hash) {
    this.next = next;
    this.hash = hash;
  }

  /**
   * Adds the next record.
   *
   * @throws IOException if it has another number, or does not match its running hash
   */
  public void add(JournalRecord record) throws IOException {
    if (record.number() != next || !record.after(hasher, hash).hash().equals(record.hash())) {
      throw new IOException(
          "record " + next + " of the journal is missing or does not match its running hash");
    }
    StockMove move = record.move();
    move.lines().forEach(line -> count(move, line.name(), line.quantity(), false));
    move.shares().forEach(share -> count(move, share.name(), share.units(), true));
    hash = record.hash();
    next++;
  }

  /**
   * Adds the units of one product or pool in a move to its totals.
   *
   * <p>An exchange is a cancellation followed by a new order, and some units may pass from the old
   * tickets to the new ones. These units must count as sold (ordered less returned) even between
   * the two records. So the cancellation does not count them as returned. Instead, the new order
   * counts them as both ordered and returned.
   */
  private void count(StockMove move, String name, int quantity, boolean pool) {
    int sold = move.way().sold();
    long moved = move.moved(name, quantity);
    long returned = sold < 0 ? moved : sold > 0 ? quantity - moved : 0;
    units.merge(
        name,
        new Units(move.way().reserved() * moved, sold > 0 ? quantity : 0, returned, pool),
        Units::plus);
  }

  public long next() {
    return next;
  }

  public String hash() {
    return hash;
  }

  /** Returns the totals of the records so far, by the name of the product or pool. */
  public Map<String, Units> units() {
    return Map.copyOf(units);
  }
}
