package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.journal.JournalRecord;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalWriter;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Checkout;
import toystore.sales.order.payment.Refunds;

/**
 * Applies the log entries for checkouts and cancellations in one order replica, and stores their
 * state. As in the {@link Journal}, only the records that H2 has not committed yet are kept in
 * memory, and each read checks memory before H2. So the number of reserved checkouts is limited
 * only by the disk.
 *
 * <p>A record that changes the stock contains the whole checkout, so that the catalog needs no
 * other record to apply it. The record of an extension contains only the new deadline.
 */
public final class CheckoutFeature implements OrderFeature {
  private final Map<Long, JournalRecord> latest = new ConcurrentHashMap<>();
  private final AtomicLong open;
  private final Refunds refunds;
  private final View forLog;
  private final View forClients;

  public CheckoutFeature(Journal journal, Refunds refunds) {
    this.refunds = refunds;
    this.forLog = new View(journal.forLog());
    this.forClients = new View(journal.forClients());
    this.open = new AtomicLong(journal.forLog().read(CheckoutTables::countOpen));
  }

  View forClients() {
    return forClients;
  }

  /**
   * Returns the reader of checkouts for the thread that applies the order log, and for code that
   * runs inside {@link OrderLog#betweenEntries}.
   */
  public CheckoutBook bookForLog() {
    return forLog;
  }

  /** Returns the reader of checkouts for all threads that may not use {@link #bookForLog}. */
  public CheckoutBook book() {
    return forClients;
  }

  /** Returns the number of reserved checkouts. */
  public long openCount() {
    return open.get();
  }

  @Override
  public List<CheckoutAnswer> apply(OrderLogCommand.ToJournal command, JournalWriter writer) {
    if (!(command instanceof OrderLogCommand.Sell sell)) {
      return List.of();
    }

    CheckoutRules rules = new CheckoutRules(forLog, writer);
    rules.expire(sell.due());
    return sell.steps().stream().map(rules::decide).toList();
  }

  /**
   * Expires the next batch of reserved checkouts after a restore, so that none of them can ever be
   * confirmed. A confirm would be unsafe, because the shop may have refunded the checkout's payment
   * after the backup was made.
   */
  @Override
  public void continueRestore(JournalWriter writer) {
    ByteBudget budget = new ByteBudget();
    new CheckoutRules(forLog, writer)
        .abandon(
            forClients.open(-1, 1_000).stream()
                .takeWhile(row -> budget.tryAdd(row.bytes()))
                .map(CheckoutTables.Open::number)
                .toList());
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    new CheckoutIndex(forLog).index(record, values, lists);
  }

  @Override
  public void add(JournalRecord record) {
    latest.put(CheckoutIndex.firstNumber(record), record);
    open.addAndGet(record.move().way().reserved());
  }

  @Override
  public void write(Connection transaction, List<JournalRecord> records) throws SQLException {
    CheckoutTables.write(transaction, records);
  }

  @Override
  public void committed(JournalRecord record) {
    latest.remove(CheckoutIndex.firstNumber(record), record);
  }

  /**
   * Reads checkouts from memory and H2. The methods {@code open} and {@code due} see only the
   * records that H2 has committed.
   */
  final class View implements CheckoutBook {
    private final Journal.View journal;

    private View(Journal.View journal) {
      this.journal = journal;
    }

    @Override
    public Journal.View journal() {
      return journal;
    }

    @Override
    public Refunds refunds() {
      return refunds;
    }

    @Override
    public @Nullable JournalRecord lastChange(long number) {
      JournalRecord found = latest.get(number);
      return found != null
          ? found
          : journal.read(c -> CheckoutTables.latest(c, number)).orElse(null);
    }

    @Override
    public List<CheckoutRow> reserved(List<Long> numbers) {
      Map<Long, JournalRecord> found = new HashMap<>();
      List<Long> written =
          numbers.stream()
              .filter(number -> found.computeIfAbsent(number, latest::get) == null)
              .toList();
      journal
          .read(c -> CheckoutTables.ofOpen(c, written))
          .forEach(record -> found.put(CheckoutIndex.firstNumber(record), record));
      return numbers.stream()
          .filter(found::containsKey)
          .map(number -> CheckoutBook.checkoutIn(whole(requireNonNull(found.get(number)))))
          .filter(checkout -> checkout.state() == Checkout.State.RESERVED)
          .toList();
    }

    /** Returns the reserved checkouts in H2 whose number is above {@code after}, oldest first. */
    List<CheckoutTables.Open> open(long after, int limit) {
      return journal.read(c -> CheckoutTables.open(c, after, limit));
    }

    /**
     * Returns the reserved checkouts in H2 whose deadline has passed, sorted by deadline. The list
     * begins after the row {@code after}.
     */
    List<CheckoutTables.Open> due(CheckoutTables.Open after, long nowMs, int limit) {
      return journal.read(c -> CheckoutTables.due(c, after, nowMs, limit));
    }
  }
}
