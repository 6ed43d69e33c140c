package toystore.sales.order.checkout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;
import toystore.order.journal.Journal;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LeaderTasks;
import toystore.order.log.leader.OrderProposer;

/**
 * The periodic work of the order leader for checkouts. One thread writes the current time to the
 * order log, and expires overdue reservations. A second thread sends the stock changes to the
 * catalog, so that an unreachable catalog does not delay the expiry.
 */
public final class CheckoutMaintenance {

  /**
   * The interval at which the leader writes the current time to the order log while any checkout is
   * reserved. If all replicas stop, the log time later resumes from the last time that was written.
   * That last write is less than a second before the stop, because this interval plus the period of
   * the leader's background tasks is less than a second.
   */
  private static final long LOG_TIME_MS = 800;

  /**
   * The maximum number of reservations that one log entry expires. It is limited because purchases
   * wait while an entry is applied.
   */
  private static final int MAX_EXPIRED = 500;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final LeaderTasks tasks;
  private final OrderLog log;
  private final Journal.View journal;
  private final CheckoutFeature checkouts;
  private final OrderProposer proposer;

  /**
   * The batches of expired reservations whose units have not returned to the catalog yet. The map
   * key is the number of journal records that the catalog must apply to get the batch's units back.
   * The value is the earliest deadline in the batch.
   */
  private final ConcurrentSkipListMap<Long, Long> returning = new ConcurrentSkipListMap<>();

  public CheckoutMaintenance(LeaderTasks tasks, OrderLog log, OrderProposer proposer) {
    this.tasks = tasks;
    this.log = log;
    this.journal = log.journal();
    this.checkouts = log.feature(CheckoutFeature.class);
    this.proposer = proposer;
  }

  public void start(BasketClient catalog) {
    tasks.repeat(this::expire, returning::clear);
    tasks.repeat(() -> update(catalog), returning::clear);
  }

  private boolean update(BasketClient catalog) throws Exception {
    if (journal.endsWithRestore()) {
      proposer.beginJournal(TIMEOUT);
    }

    catalog.update(Deadline.in(TIMEOUT));
    returning.headMap(catalog.appliedRecords(), true).clear();
    return false;
  }

  private boolean expire() throws Exception {
    if (checkouts.openCount() > 0 && proposer.timeMs() - proposer.reachedTimeMs() >= LOG_TIME_MS) {
      var _ = proposer.fence(TIMEOUT);
    }
    if (checkouts.openCount() > 0) {
      // Overdue reservations are looked up in H2, so wait until H2 has committed all records older
      // than one second, whatever storage.flush-interval is. Newer reservations cannot be overdue,
      // because the shortest one lasts a second.
      var _ = Deadline.in(TIMEOUT).await(log.journalWritten(1_000));
    }
    long nowMs = proposer.timeMs();
    CheckoutTables.Open last = CheckoutTables.Open.FIRST;
    while (checkouts.openCount() > 0 && !tasks.isClosed()) {
      ByteBudget budget = new ByteBudget();
      List<CheckoutTables.Open> due =
          checkouts.forClients().due(last, nowMs, MAX_EXPIRED).stream()
              .takeWhile(open -> budget.tryAdd(open.bytes()))
              .toList();
      if (due.isEmpty()) {
        break;
      }
      returning.put(Long.MAX_VALUE, due.getFirst().deadlineMs());
      var _ =
          proposer.sell(List.of(), due.stream().map(CheckoutTables.Open::number).toList(), TIMEOUT);
      returning.putIfAbsent(journal.count(), due.getFirst().deadlineMs());
      last = due.getLast();
    }
    returning.remove(Long.MAX_VALUE);
    return checkouts.openCount() > 0;
  }

  /**
   * Returns the seconds since the deadline of the oldest expired reservation whose units have not
   * returned to the catalog yet, or 0 if there is none.
   */
  double lateSeconds() {
    Map.Entry<Long, Long> oldest = returning.firstEntry();
    return oldest == null ? 0 : Math.max(0, proposer.timeMs() - oldest.getValue()) / 1e3;
  }
}
