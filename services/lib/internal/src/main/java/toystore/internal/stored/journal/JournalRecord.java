package toystore.internal.stored.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.Json;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.LoggedOrder;

/**
 * One record of the journal, which the order replicas keep beside the orders. A record never
 * changes. Its effect on the stock can be computed without reading any other record. {@link
 * StoredRecord} is its encoding.
 *
 * @param number 0, 1, 2, … without gaps
 * @param orders the number of orders before this record, which determines the record's position
 *     among the orders in the feed
 * @param hash the running hash of the journal, in lower-case hex
 */
public record JournalRecord(long number, Stamp stamp, long orders, JournalEntry entry, String hash)
    implements CborValue {
  /**
   * The index and the times of the entry of the order log that created a record.
   *
   * @param timeMs the log time of the order log, which deadlines use
   * @param wallMs the time on the leader's wall clock, which is meant for people to read
   */
  public record Stamp(long logIndex, long timeMs, long wallMs) {}

  @Override
  public void write(CborWriter out) {
    StoredRecord.of(this).write(out);
  }

  /** Reads what {@link #write} wrote. */
  public static JournalRecord read(CborReader in) throws IOException {
    return in.record(StoredRecord.class).record();
  }

  /**
   * Returns whether an encoded record contains an {@link OrderCancelled}. This is much faster than
   * decoding the record with {@link #read}.
   */
  public static boolean isCancellation(byte[] encoded) throws IOException {
    return StoredRecord.isCancellation(encoded);
  }

  /** Encodes this record as JSON, for one line of a backup's journal file. */
  public byte[] toJson() {
    return Json.toJson(StoredRecord.of(this));
  }

  /** Reads what {@link #toJson} wrote. */
  public static JournalRecord fromJson(String line) throws IOException {
    return Json.fromJson(line.getBytes(UTF_8), StoredRecord.class).record();
  }

  /**
   * Returns this record with its running hash computed from {@code before}, the hash of the
   * previous record.
   */
  public JournalRecord after(RunningHash hasher, String before) {
    ByteBuffer bytes = ByteBuffer.wrap(CborWriter.bytes(withHash("")));
    return withHash(RunningHash.hex(hasher.next(HexFormat.of().parseHex(before), bytes)));
  }

  private JournalRecord withHash(String newHash) {
    return new JournalRecord(number, stamp, orders, entry, newHash);
  }

  /** Returns the change of stock that this record causes. */
  public StockMove move() {
    return entry.move(orders);
  }

  /**
   * Returns the total number of orders once this record is applied. Each line that the record sells
   * becomes one order.
   */
  public long ordersAfter() {
    StockMove move = move();
    return move.way().sold() > 0 ? orders + move.lines().size() : orders;
  }

  /**
   * Builds the order with this number, which must be one of the orders that this record places.
   *
   * @param before the running hash of the previous order
   */
  public LoggedOrder order(RunningHash hasher, long orderNumber, String before) {
    int index = (int) (orderNumber - orders);
    StockMove move = move();
    CheckoutRow.Line line = move.lines().get(index);
    UUID hold = CheckoutIds.line(requireNonNull(move.holdId()), index);
    Function<String, LoggedOrder> withHash =
        own ->
            new LoggedOrder(
                orderNumber,
                entry.orderId(hold),
                CheckoutIds.inOrder(hold),
                line.name(),
                line.quantity(),
                line.unitPriceCents(),
                line.productVersion(),
                stamp.wallMs(),
                stamp.logIndex(),
                own);
    return withHash.apply(withHash.apply("").hashAfter(hasher, before));
  }

  /** Returns the size of this record for a {@link ByteBudget}. */
  public int bytes() {
    return entry.bytes();
  }

  /**
   * A page of consecutive records. Only an empty page marks the end of the journal; a short page
   * does not.
   */
  public record Page(List<JournalRecord> records) implements CborRecord {}
}
