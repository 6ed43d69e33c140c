package toystore.order.log.report;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.protocol.api.SalesQuery;

/**
 * The index of one block of consecutive orders or journal records, and its stored form. It lets a
 * query find the relevant rows of the block without reading all of them.
 *
 * @param end one more than the number of the last row that this index covers
 * @param entries one int for each pair of a search key and a row. The upper bits are the hash from
 *     {@link IndexKey#of}, and the lower bits are the row's position in the block
 * @param debts the changes that the block's records make to the set of orders for which staff still
 *     owe a refund; see {@link #debtOf}
 * @param takings an encoded {@link SumBlock} with the money that the block's rows took in and paid
 *     back, added up by way of payment, such as cash or card; see {@link ByLabel}
 */
@SuppressWarnings("ArrayRecordComponent") // instances are never compared
record IndexBlock(long end, int[] entries, List<Long> debts, byte[] takings) {
  /**
   * Returns how a record changes the set of orders that are owed a refund. For a cancellation whose
   * refund staff have yet to pay, the result is the order's number. For a payout, which ends the
   * debt, it is the bitwise complement of the order's number. For other records, it is empty.
   */
  static OptionalLong debtOf(JournalRecord record) {
    return switch (record.entry()) {
      case OrderCancelled made when made.isOwed() ->
          OptionalLong.of(made.cancellation().orderNumber());
      case PaidOut paid -> OptionalLong.of(~paid.order());
      default -> OptionalLong.empty();
    };
  }

  byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(
            (2 + entries.length) * Integer.BYTES + debts.size() * Long.BYTES + takings.length);
    Arrays.stream(entries).forEach(out.putInt(entries.length)::putInt);
    debts.forEach(out.putInt(debts.size())::putLong);
    return out.put(takings).array();
  }

  /**
   * Decodes the stored index of the block with this number. A stored index always covers its block
   * to the end.
   */
  static IndexBlock decode(long number, byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    int[] entries = new int[in.getInt()];
    in.asIntBuffer().get(entries);
    int debts = in.position(in.position() + entries.length * Integer.BYTES).getInt();
    return new IndexBlock(
        (number + 1) * TableSums.BLOCK_ROWS,
        entries,
        Stream.generate(in::getLong).limit(debts).toList(),
        Arrays.copyOfRange(encoded, in.position(), encoded.length));
  }

  /**
   * Returns the positions of the rows that are indexed under one of these hashes. The array must be
   * sorted.
   */
  BitSet rowsWith(int[] hashes) {
    BitSet rows = new BitSet();
    for (int entry : entries) {
      if (Arrays.binarySearch(hashes, entry & ~IndexKey.ROW_MASK) >= 0) {
        rows.set(entry & IndexKey.ROW_MASK);
      }
    }
    return rows;
  }

  /** Returns whether any row of this block moved money on one of the days that the query covers. */
  boolean touches(SalesQuery days) {
    Set<LocalDate> own = new HashSet<>();
    SumBlock.decode(
        takings,
        (timeMs, _, _, _, _) ->
            own.add(LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), days.zone())));
    return own.stream().anyMatch(days::covers);
  }
}
