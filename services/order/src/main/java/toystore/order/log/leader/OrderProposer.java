package toystore.order.log.leader;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import toystore.db.log.LogStatus;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.journal.TicketSecret;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.QueueRound;
import toystore.internal.stored.ticket.TicketStep;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.time.Deadline;
import toystore.node.metrics.BatchSizes;
import toystore.node.metrics.Meters;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.replica.LeaderReadCheck;

/** Proposes commands to the replicated order log while this replica leads. */
public final class OrderProposer {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final OrderLog log;
  private final ReplicatedLog replicated;
  private final DistributionSummary batchSizes;

  /** Each completes with the outcome of a submitted command other than a fence. */
  private final Set<CompletableFuture<Boolean>> undecided = ConcurrentHashMap.newKeySet();

  private volatile Runnable afterChange = () -> {};

  public OrderProposer(OrderLog log, ReplicatedLog replicated, MeterRegistry metrics) {
    this.log = log;
    this.replicated = replicated;
    this.batchSizes = BatchSizes.of(metrics, "log");
  }

  /** Sets what runs when a command other than a fence has an outcome. It must not block. */
  public void afterEachChange(Runnable listener) {
    afterChange = listener;
  }

  /** Counts the orders of all features. */
  public static Counter placedCounter(MeterRegistry metrics) {
    return Meters.counter(
        metrics, "toystore.orders.placed", "Orders that this replica has placed as leader.");
  }

  /** The estimated current time of the log, in milliseconds since 1970. */
  public long timeMs() {
    return log.clock().estimateMs();
  }

  /**
   * A time that the log has reached, in milliseconds since 1970. No later entry has an earlier
   * time.
   */
  public long reachedTimeMs() {
    return log.logTimeMs();
  }

  /**
   * Proposes a batch of entries as one command.
   *
   * @return one outcome for each entry, in order
   */
  public CompletableFuture<List<OrderLogCommand.Outcome>> place(List<OrderLogCommand.Entry> batch) {
    batchSizes.record(batch.size());
    return submit(new OrderLogCommand.Place(timeMs(), System.currentTimeMillis(), batch))
        .thenApply(applied -> outcomes(applied, batch.size()));
  }

  /** Whether the log would void each further purchase with this id. */
  public boolean isOutdated(UUID orderId) {
    return log.isOutdated(orderId);
  }

  @SuppressWarnings("unchecked")
  private static List<OrderLogCommand.Outcome> outcomes(
      ReplicatedLog.Applied applied, int expected) {
    List<OrderLogCommand.Outcome> outcomes = (List<OrderLogCommand.Outcome>) applied.result();
    if (outcomes.size() != expected) {
      throw new IllegalStateException(
          "the log returned " + outcomes.size() + " outcomes for " + expected + " purchases");
    }
    return outcomes;
  }

  /** Proposes an {@link OrderLogCommand.Sell}, and returns one answer for each step. */
  @SuppressWarnings("unchecked")
  public List<CheckoutAnswer> sell(List<CheckoutStep> steps, List<Long> due, Duration timeout)
      throws Exception {
    catchUpTime(timeout);
    return (List<CheckoutAnswer>)
        submit(new OrderLogCommand.Sell(timeMs(), System.currentTimeMillis(), steps, due), timeout)
            .result();
  }

  /** Proposes an {@link OrderLogCommand.Serve}. */
  public QueueRound.Outcome serve(QueueRound round, Duration timeout) throws Exception {
    catchUpTime(timeout);
    var command = new OrderLogCommand.Serve(timeMs(), System.currentTimeMillis(), round);
    return (QueueRound.Outcome) ((List<?>) submit(command, timeout).result()).getFirst();
  }

  /** Proposes an {@link OrderLogCommand.ChangeTickets}, and returns one outcome for each step. */
  public List<?> changeTickets(List<TicketStep> steps, Duration timeout) throws Exception {
    var command = new OrderLogCommand.ChangeTickets(timeMs(), System.currentTimeMillis(), steps);
    return (List<?>) submit(command, timeout).result();
  }

  /** Proposes an {@link OrderLogCommand.SetSecret}. */
  public void setSecret(TicketSecret secret) throws Exception {
    var _ =
        submit(
            new OrderLogCommand.SetSecret(timeMs(), System.currentTimeMillis(), secret), TIMEOUT);
  }

  /** Proposes a command whose result says whether it has had an effect. */
  public boolean attempt(OrderLogCommand.ToJournal command, Duration timeout) throws Exception {
    return List.of(true).equals(submit(command, timeout).result());
  }

  /** After idle hours, the time catches up in steps, which must not shorten a new reservation. */
  private void catchUpTime(Duration timeout) throws Exception {
    while (log.clock().isFarBehind()) {
      var _ = fence(timeout);
    }
  }

  /** Begins the journal, or notes the time of a restore. */
  public void beginJournal(Duration timeout) throws Exception {
    var _ = sell(List.of(), List.of(), timeout);
  }

  /** Logs that all replicas know a {@link FeatureLevel}. */
  void raiseLevel(int level, Duration timeout) throws Exception {
    var _ =
        submit(
            new OrderLogCommand.RaiseLevel(timeMs(), System.currentTimeMillis(), level), timeout);
  }

  /** Proposes an {@link OrderLogCommand.NoteLoss}. */
  public void noteLoss(WentBack.Report report) throws Exception {
    var _ =
        submit(new OrderLogCommand.NoteLoss(timeMs(), System.currentTimeMillis(), report), TIMEOUT);
  }

  /** Whether the store has gone back, so that the leader must propose no sale or refund. */
  public boolean stopsSales() {
    return log.journal().stopsSales();
  }

  /** Changes the access tokens with one entry. */
  public void changeTokens(List<TokenChange> changes) throws Exception {
    var _ =
        submit(
            new OrderLogCommand.ChangeTokens(timeMs(), System.currentTimeMillis(), changes),
            TIMEOUT);
  }

  /** Lets the order log decide doubtful holds (step 7 of a purchase). */
  public Hold.Report resolve(List<Hold.InDoubt> holds) throws Exception {
    return (Hold.Report) submit(new OrderLogCommand.Resolve(timeMs(), holds), TIMEOUT).result();
  }

  /**
   * Proposes a fence: an entry that changes nothing. All replicas must have the same orders at the
   * index of the fence. The result of the fence is the number of these orders.
   */
  public ReplicatedLog.Applied fence() throws Exception {
    return fence(TIMEOUT);
  }

  public ReplicatedLog.Applied fence(Duration timeout) throws Exception {
    return submit(new OrderLogCommand.Fence(timeMs()), timeout);
  }

  /**
   * Waits until every entry that any leader has proposed so far is applied or lost for good. A
   * leader decides the entries of earlier terms when it takes over. So it need only wait for its
   * own, and confirm that it still leads, as for a read.
   */
  public void awaitEarlierEntries(Duration timeout) throws Exception {
    Deadline deadline = Deadline.in(timeout);
    for (CompletableFuture<Boolean> entry : List.copyOf(undecided)) {
      var _ = deadline.await(entry);
    }
    LeaderReadCheck.confirm(replicated, deadline.timeLimit());
  }

  /** The term in which this replica leads now, or -1. */
  public long term() {
    LogStatus status = replicated.status();
    return status.leads() ? status.term() : -1;
  }

  /**
   * Like {@link #awaitEarlierEntries}, for answers that rest on what this replica has read before.
   *
   * @param term the result of {@link #term} before those reads
   * @throws NotLeaderException if another replica may have led since then
   */
  public void confirmReads(long term, Duration timeout) throws Exception {
    awaitEarlierEntries(timeout);
    if (term < 0 || term() != term) {
      throw new NotLeaderException(null);
    }
  }

  /**
   * Drops archived orders; see {@link OrderLogCommand.Archive}.
   *
   * @return the number of all dropped orders
   */
  public long archive(long first, long end, String hash) throws Exception {
    return (Long) submit(new OrderLogCommand.Archive(timeMs(), first, end, hash), TIMEOUT).result();
  }

  /** Deletes the tombstones that are older than the given time. */
  void prune(long beforeMs) throws Exception {
    var _ = submit(new OrderLogCommand.Prune(timeMs(), beforeMs), TIMEOUT);
  }

  @SuppressWarnings("CollectionUndefinedEquality") // a future is equal only to itself
  private CompletableFuture<ReplicatedLog.Applied> submit(OrderLogCommand command) {
    byte[] entry = command.encode();
    if (command instanceof OrderLogCommand.Fence) {
      return replicated.submit(entry);
    }
    CompletableFuture<Boolean> decided = new CompletableFuture<>();
    undecided.add(decided);
    CompletableFuture<ReplicatedLog.Applied> applied;
    try {
      applied = replicated.submit(entry);
    } catch (RuntimeException e) {
      applied = CompletableFuture.failedFuture(e);
    }
    return applied.whenComplete((_, _) -> {
      undecided.remove(decided);
      decided.complete(true);
      afterChange.run();
    });
  }

  private ReplicatedLog.Applied submit(OrderLogCommand command, Duration timeout) throws Exception {
    try {
      return submit(command).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
