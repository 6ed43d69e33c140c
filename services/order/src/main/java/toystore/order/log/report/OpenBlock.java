package toystore.order.log.report;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.StorageException;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.text.ProductName;
import toystore.order.journal.JournalTables;

/**
 * Builds the {@link IndexBlock} for one block of orders or journal records. The rows must be added
 * in sequence. Not thread-safe.
 */
final class OpenBlock {
  private final long number;
  private final SumBlock takings = new SumBlock();
  private final ByLabel ofShop = new ByLabel(_ -> null, takings);
  private final List<Long> debts = new ArrayList<>();
  private int[] entries = new int[64];
  private int size;
  private long next;

  /**
   * Creates an empty builder. {@code firstRow} is the first row of a block or, if the block begins
   * with archived orders, the first row after them.
   */
  OpenBlock(long firstRow) {
    this.number = firstRow / TableSums.BLOCK_ROWS;
    this.next = firstRow;
  }

  long number() {
    return number;
  }

  /** Returns the number of the row that must be added next. */
  long next() {
    return next;
  }

  int remainingRows() {
    return (int) ((number + 1) * TableSums.BLOCK_ROWS - next);
  }

  void addOrder(long timeMs, String name, long unitPriceCents, long quantity) {
    ofShop.count(timeMs, name, unitPriceCents, quantity, 0);
    note(IndexKey.PRODUCT, ProductName.canonical(name));
    next++;
  }

  /**
   * Adds the next journal record. The earlier records must be visible on the connection, because
   * indexing a refund may read the record that placed the refunded order.
   */
  void add(Connection connection, JournalRecord record) {
    new ByLabel(order -> labelOf(connection, order), takings).count(record);
    switch (record.entry()) {
      case CheckoutEntry change -> {
        for (PoolShare share : change.checkout().shares()) {
          note(change.way().sold() > 0 ? IndexKey.SOLD_FROM_POOL : IndexKey.POOL, share.name());
        }
      }
      case OrderCancelled made -> {
        note(IndexKey.MONEY_BACK, "");
        note(IndexKey.PRODUCT, ProductName.canonical(made.from().order().name()));
        made.shares().forEach(share -> note(IndexKey.POOL, share.name()));
      }
      case PaidOut _ -> note(IndexKey.MONEY_BACK, "");
      case PoolCalledOff step -> note(IndexKey.POOL, step.pool());
      default -> {}
    }
    IndexBlock.debtOf(record).ifPresent(debts::add);
    next++;
  }

  private static @Nullable String labelOf(Connection connection, OrdersSince.Sale order) {
    try {
      return JournalTables.placing(connection, order.number())
          .map(placing -> PaidBy.of(((CheckoutEntry) placing.entry()).checkout()))
          .orElse(null);
    } catch (SQLException e) {
      throw new StorageException("cannot read the checkout of order " + order.number(), e);
    }
  }

  private void note(IndexKey key, String name) {
    if (size == entries.length) {
      entries = Arrays.copyOf(entries, 2 * size);
    }
    entries[size++] = key.of(name) | (int) (next & IndexKey.ROW_MASK);
  }

  /** Returns the index of the rows that have been added so far. */
  IndexBlock block() {
    return new IndexBlock(next, Arrays.copyOf(entries, size), List.copyOf(debts), takings.encode());
  }
}
