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

/**
 * Proposes commands to the Raft log of the order replicas while this replica is the leader.
 *
 * <p>Each command carries a <i>log time</i>. That is the time on the Raft log's own clock, which
 * never goes back and is independent of wall clocks. A <i>fence</i> is a command that only advances
 * the log time.
 */
public final class OrderProposer {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final OrderLog log;
  private final ReplicatedLog replicated;
  private final DistributionSummary batchSizes;

  /**
   * One future for each submitted command, other than a fence, that has no outcome yet. The future
   * completes when the command has been applied or has failed.
   */
  private final Set<CompletableFuture<Boolean>> undecided = ConcurrentHashMap.newKeySet();

  private volatile Runnable afterChange = () -> {};

  public OrderProposer(OrderLog log, ReplicatedLog replicated, MeterRegistry metrics) {
    this.log = log;
    this.replicated = replicated;
    this.batchSizes = BatchSizes.of(metrics, "log");
  }

  /**
   * Sets the listener that runs whenever a command other than a fence has been applied or has
   * failed. The listener must not block.
   */
  public void afterEachChange(Runnable listener) {
    afterChange = listener;
  }

  /** Returns the metric that counts placed orders. Purchases and checkouts share this counter. */
  public static Counter placedCounter(MeterRegistry metrics) {
    return Meters.counter(
        metrics, "toystore.orders.placed", "Orders that this replica has placed as leader.");
  }

  /** Returns an estimate of the current log time, in milliseconds since 1970. */
  public long timeMs() {
    return log.clock().estimateMs();
  }

  /**
   * Returns the log time of the entries that were applied so far, in milliseconds since 1970. No
   * later entry is applied at an earlier log time.
   */
  public long reachedTimeMs() {
    return log.logTimeMs();
  }

  /**
   * Proposes a batch of purchases as one command.
   *
   * @return one outcome for each purchase, in order
   */
  public CompletableFuture<List<OrderLogCommand.Outcome>> place(List<OrderLogCommand.Entry> batch) {
    batchSizes.record(batch.size());
    return submit(new OrderLogCommand.Place(timeMs(), System.currentTimeMillis(), batch))
        .thenApply(applied -> outcomes(applied, batch.size()));
  }

  /**
   * Returns whether new orders may no longer use this order id, so that proposing a purchase with
   * it is useless. At first, a store derives order ids from the idempotency key alone. Later it may
   * switch to deriving them from the key and the client's name. After that switch, all ids of the
   * first kind are outdated.
   */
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

  /**
   * Proposes a command whose result is a single Boolean, and returns that Boolean: whether the
   * command had an effect.
   */
  public boolean attempt(OrderLogCommand.ToJournal command, Duration timeout) throws Exception {
    return List.of(true).equals(submit(command, timeout).result());
  }

  /**
   * Proposes fences until the log time is up to date. One entry can advance the log time by at most
   * an hour, so the log time lags after the store has been idle for hours. If the log time caught
   * up only after a new reservation was made, that reservation would expire too early.
   */
  private void catchUpTime(Duration timeout) throws Exception {
    while (log.clock().isFarBehind()) {
      var _ = fence(timeout);
    }
  }

  /**
   * Proposes an empty command, which adds a {@code Begun} record to a journal that is empty or has
   * just been restored. After a restore, that record supplies the time of the restore.
   */
  public void beginJournal(Duration timeout) throws Exception {
    var _ = sell(List.of(), List.of(), timeout);
  }

  /**
   * Proposes to raise the store's {@link FeatureLevel}. All replicas must support the new level.
   */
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

  /**
   * Returns whether sales are stopped because the store was rolled back. The leader must then
   * propose no sale or refund.
   */
  public boolean stopsSales() {
    return log.journal().stopsSales();
  }

  /** Proposes changes of the access tokens as one Raft log entry. */
  public void changeTokens(List<TokenChange> changes) throws Exception {
    var _ =
        submit(
            new OrderLogCommand.ChangeTokens(timeMs(), System.currentTimeMillis(), changes),
            TIMEOUT);
  }

  /**
   * Proposes a command that decides the holds whose outcome the catalog has not learned. The result
   * says which of these holds an order uses, and which are released. This is step 7 in
   * docs/internals/design/purchase.md.
   */
  public Hold.Report resolve(List<Hold.InDoubt> holds) throws Exception {
    return (Hold.Report) submit(new OrderLogCommand.Resolve(timeMs(), holds), TIMEOUT).result();
  }

  /**
   * Proposes a fence, which gives an index at which replicas can be compared. All replicas must
   * have the same orders at that index. The result of the fence is the number of these orders.
   */
  public ReplicatedLog.Applied fence() throws Exception {
    return fence(TIMEOUT);
  }

  public ReplicatedLog.Applied fence(Duration timeout) throws Exception {
    return submit(new OrderLogCommand.Fence(timeMs()), timeout);
  }

  /**
   * Waits until every entry that any leader has proposed so far is either applied or can never be
   * applied.
   *
   * <p>When a replica becomes the leader, it commits or discards all entries of earlier terms. So
   * this method only needs to wait for this leader's own entries, and then to confirm with the
   * group that this replica is still the leader.
   */
  public void awaitEarlierEntries(Duration timeout) throws Exception {
    Deadline deadline = Deadline.in(timeout);
    for (CompletableFuture<Boolean> entry : List.copyOf(undecided)) {
      var _ = deadline.await(entry);
    }
    LeaderReadCheck.confirm(replicated, deadline.timeLimit());
  }

  /** Returns the current term if this replica is the leader, and otherwise -1. */
  public long term() {
    LogStatus status = replicated.status();
    return status.leads() ? status.term() : -1;
  }

  /**
   * Like {@link #awaitEarlierEntries}, and also checks that this replica has been the leader
   * throughout. Call this before giving an answer that is based on earlier reads of the local
   * state.
   *
   * @param term the value that {@link #term} returned before those reads
   * @throws NotLeaderException if another replica may have been the leader since then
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
   * @return the total number of orders that the store has dropped
   */
  public long archive(long first, long end, String hash) throws Exception {
    return (Long) submit(new OrderLogCommand.Archive(timeMs(), first, end, hash), TIMEOUT).result();
  }

  /**
   * Proposes to delete the tombstones from before the given log time. A tombstone marks a hold that
   * no order may ever use.
   */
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
