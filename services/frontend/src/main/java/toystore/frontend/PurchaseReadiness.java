package toystore.frontend;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.message.NodeStatus;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;

/**
 * Checks periodically whether purchases are possible. Purchases are possible when the leader of the
 * catalog and the leader of the order replicas answer.
 */
final class PurchaseReadiness implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(PurchaseReadiness.class.getName());
  private static final Duration INTERVAL_UNTIL_READY = Duration.ofMillis(50);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /**
   * The shortest time between two probes of the order leader. Checks run every 500 ms, so only
   * every second check probes that leader. The limit reduces the traffic of an idle front end,
   * which sends that leader nothing but these probes.
   *
   * <p>Probes of the catalog need no such limit. A probe is skipped if the catalog has just
   * answered another call, and the product cache makes such calls regularly to renew its lease.
   */
  private static final Duration ORDERS_INTERVAL = Duration.ofMillis(750);

  /**
   * How long a probe waits for a leader's answer. With a shorter timeout, a slow leader or a slow
   * front end could be mistaken for a failed leader.
   */
  private static final Duration PATIENCE = Duration.ofMillis(1_500);

  private static final Duration PATIENCE_IN_RUSH = Duration.ofSeconds(3);

  private final LeaderClient catalog;
  private final LeaderClient orders;
  private final BooleanSupplier busy;
  private final PeriodicTask timer = PeriodicTask.named("readiness");
  private volatile boolean ready;
  private volatile boolean wasReady;
  private Deadline nextQuestion = Deadline.in(Duration.ZERO);

  PurchaseReadiness(LeaderClient catalog, LeaderClient orders, BooleanSupplier busy) {
    this.busy = busy;
    this.catalog = catalog;
    this.orders = orders;
    timer.start(
        Thread.ofPlatform(),
        Duration.ZERO,
        () -> ready ? INTERVAL : INTERVAL_UNTIL_READY,
        this::check);
  }

  private boolean leadersAnswer() throws InterruptedException {
    Duration patience = busy.getAsBoolean() ? PATIENCE_IN_RUSH : PATIENCE;
    return ready
        ? catalog.stillReachesLeader(patience) && stillReachesOrders(patience)
        : catalog.findLeader() && orders.findLeader();
  }

  private void check() {
    boolean found = timer.call(this::leadersAnswer, false);
    if (found != ready) {
      // Change the status before logging the change, because toyctl requests the status as soon as
      // the node's log file grows.
      ready = found;
      wasReady = true;
      LOG.log(
          Level.INFO,
          found
              ? "ready: the catalog leader and the order leader answer"
              : "not ready: the catalog leader or the order leader does not answer");
    }
  }

  private boolean stillReachesOrders(Duration patience) throws InterruptedException {
    if (!nextQuestion.passed()) {
      return true;
    }
    nextQuestion = Deadline.in(ORDERS_INTERVAL);
    return orders.stillReachesLeader(patience);
  }

  boolean ready() {
    return ready;
  }

  /** Returns the value of the field {@code state} in the front end's status. */
  String state() {
    return ready() ? "ready" : wasReady ? NodeStatus.WAITING : "starting";
  }

  @Override
  public void close() {
    timer.close();
  }
}
