package toystore.protocol.journal;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.StockMove;

/**
 * Checks consecutive records of the journal against their running hash, and adds up their units.
 */
public final class SaleChain {
  /**
   * The units of one product.
   *
   * @param ordered in the orders that the records have placed
   * @param returned put on hand again by cancellations
   */
  public record Units(long reserved, long ordered, long returned) {
    public static final Units NONE = new Units(0, 0, 0);

    private Units plus(Units other) {
      return new Units(
          reserved + other.reserved, ordered + other.ordered, returned + other.returned);
    }
  }

  private final RunningHash hasher = new RunningHash();
  private final Map<String, Units> units = new HashMap<>();
  private long next;
  private String hash;

  /** Begins before the first record. */
  public SaleChain() {
    this(0, RunningHash.START);
  }

  /** Begins before the record with this number, whose predecessor has this hash. */
  public SaleChain(long next, String hash) {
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
    StockMove.Way way = move.way();
    for (CheckoutRow.Line line : move.lines()) {
      long quantity = line.quantity();
      units.merge(
          line.name(),
          new Units(
              way.reserved() * quantity,
              way.sold() > 0 ? quantity : 0,
              way.sold() < 0 ? quantity : 0),
          Units::plus);
    }
    hash = record.hash();
    next++;
  }

  public long next() {
    return next;
  }

  public String hash() {
    return hash;
  }

  /** The units in the records so far, by product. */
  public Map<String, Units> units() {
    return Map.copyOf(units);
  }
}
