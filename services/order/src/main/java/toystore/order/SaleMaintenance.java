package toystore.order;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import toystore.client.Deadline;
import toystore.db.log.ReplicatedLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderProposer;
import toystore.order.sale.Journal;
import toystore.order.sale.JournalTables;
import toystore.protocol.api.ApiException;
import toystore.protocol.sale.ByteBudget;

/**
 * The periodic work of the order leader for checkouts. One thread logs the time and expires
 * reservations. Another one tells the catalog, so that a missing catalog stops no expiry.
 */
final class SaleMaintenance implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(SaleMaintenance.class.getName());
  private static final long PERIOD_MS = 100;

  /**
   * With this and the period, a stop of all replicas loses less than a second of the log's time.
   */
  private static final long LOG_TIME_MS = 800;

  /** Purchases wait while an entry is applied, so one entry ends no more reservations than this. */
  private static final int MAX_EXPIRED = 500;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ReplicatedLog replicated;
  private final OrderLog log;
  private final Journal.View journal;
  private final OrderProposer proposer;

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(2, Thread.ofPlatform().daemon().name("checkouts").factory());

  /**
   * The earliest deadline in each entry of expiries, by the number of records that the catalog must
   * have followed for the units to be back.
   */
  private final ConcurrentSkipListMap<Long, Long> returning = new ConcurrentSkipListMap<>();

  @FunctionalInterface
  private interface Task {
    void run() throws Exception;
  }

  SaleMaintenance(
      ReplicatedLog replicated,
      OrderLog log,
      OrderProposer proposer,
      BasketClient catalog,
      SaleUpgrade upgrade) {
    this.replicated = replicated;
    this.log = log;
    this.journal = log.journal();
    this.proposer = proposer;

    whileLeading(this::expire);
    whileLeading(
        () -> {
          if (journal.count() == 0) {
            upgrade.tryToBegin();
          }
          if (journal.endsWithRestore()) {
            var _ = proposer.sell(List.of(), List.of(), TIMEOUT);
          }
          if (journal.count() > 0) {
            catalog.update(Deadline.in(TIMEOUT));
            returning.headMap(catalog.followed(), true).clear();
          }
        });
  }

  private void whileLeading(Task task) {
    timer.scheduleWithFixedDelay(
        () -> {
          try {
            if (replicated.leads()) {
              task.run();
            } else {
              returning.clear();
            }
          } catch (Exception e) {
            // A missing leader has its own messages, and the metric shows the delay.
            boolean unexpected = e instanceof RuntimeException && !(e instanceof ApiException);
            LOG.log(
                unexpected ? Level.WARNING : Level.DEBUG,
                "work for checkouts will be tried again",
                e);
          }
        },
        PERIOD_MS,
        PERIOD_MS,
        TimeUnit.MILLISECONDS);
  }

  private void expire() throws Exception {
    if (journal.openCount() > 0 && proposer.timeMs() - proposer.reachedTimeMs() >= LOG_TIME_MS) {
      var _ = proposer.fence(TIMEOUT);
    }
    if (journal.openCount() > 0) {
      // Deadlines are found in H2, whatever storage.flush-interval is. The shortest is a second
      // away.
      var _ = Deadline.in(TIMEOUT).await(log.journalWritten(1_000));
    }
    long nowMs = proposer.timeMs();
    JournalTables.Open last = JournalTables.Open.FIRST;
    while (journal.openCount() > 0 && !timer.isShutdown()) {
      ByteBudget budget = new ByteBudget();
      List<JournalTables.Open> due =
          journal.due(last, nowMs, MAX_EXPIRED).stream()
              .takeWhile(open -> budget.admits(open.bytes()))
              .toList();
      if (due.isEmpty()) {
        break;
      }
      returning.put(Long.MAX_VALUE, due.getFirst().deadlineMs());
      var _ =
          proposer.sell(List.of(), due.stream().map(JournalTables.Open::number).toList(), TIMEOUT);
      returning.putIfAbsent(journal.count(), due.getFirst().deadlineMs());
      last = due.getLast();
    }
    returning.remove(Long.MAX_VALUE);
  }

  /** How long ago the oldest deadline has passed whose units are not back, in seconds. */
  double lateSeconds() {
    Map.Entry<Long, Long> oldest = returning.firstEntry();
    return oldest == null ? 0 : Math.max(0, proposer.timeMs() - oldest.getValue()) / 1e3;
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
