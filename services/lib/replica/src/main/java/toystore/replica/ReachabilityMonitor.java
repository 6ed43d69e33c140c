package toystore.replica;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.call.RefusedCallException;
import toystore.node.Node;
import toystore.node.rpc.LeaderClient;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;

/**
 * Checks periodically whether this member reaches the services that it needs as the leader, and
 * reports the result to the Raft engine. If the network separates a leader from these services but
 * not from the other members, the engine can then transfer leadership to another member.
 */
public final class ReachabilityMonitor implements AutoCloseable, LeadershipListener {
  private static final System.Logger LOG = System.getLogger(ReachabilityMonitor.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofMillis(250);

  /**
   * The number of consecutive checks that must fail before a leader reports that it cannot reach a
   * service. A leader checks once per interval. A follower whose last check succeeded waits this
   * many intervals before its next check, but reports its first failure at once. If a failure
   * affects all members, the followers therefore usually report it before the leader does.
   */
  static final int CHECKS_BEFORE_REPORT = 3;

  /** Finds out whether a service answers. */
  @FunctionalInterface
  public interface Probe {
    boolean answers() throws InterruptedException;
  }

  /** A service that this member needs as the leader. */
  public record Service(String name, Probe probe) {}

  private final Consumer<Boolean> report;
  private final List<Service> needed;
  private final Duration interval;
  private final PeriodicTask timer = PeriodicTask.interruptible("reachability");
  private final Runnable findOtherLeader;
  private volatile boolean leads;
  private String missingBefore = "";
  private int failures;

  /**
   * Starts to check the front ends and the other replicated group: the catalog for an order
   * replica, and the order replicas for a catalog replica.
   */
  public static ReachabilityMonitor start(
      Node node, Replica<?> replica, NodeCaller caller, String otherName, LeaderClient other) {
    ReachabilityMonitor monitor =
        new ReachabilityMonitor(
            replica.log()::setAbleToServe,
            List.of(
                unlessAlone(
                    node,
                    () ->
                        new Service(
                            otherName,
                            () -> other.hasAnsweredWithin(INTERVAL) || other.leaderAnswers())),
                unlessAlone(
                    node,
                    () -> anyNode("the front ends", caller, node.config().urls(Role.FRONTEND)))),
            INTERVAL,
            other::findLeaderLater);
    replica.onLeadership(monitor);
    return monitor;
  }

  /**
   * Wraps a service so that it is not probed, and is regarded as reachable, while this node is the
   * only member of its group. No other member could take over leadership anyway.
   */
  private static Service unlessAlone(Node node, Supplier<Service> present) {
    return new Service(
        present.get().name(),
        () ->
            node.config().nodes(node.self().role()).size() == 1 || present.get().probe().answers());
  }

  ReachabilityMonitor(
      Consumer<Boolean> report, List<Service> needed, Duration interval, Runnable findOtherLeader) {
    this.findOtherLeader = findOtherLeader;
    this.report = report;
    this.needed = List.copyOf(needed);
    this.interval = interval;
    // Pause before the first check too, so that the check does not slow down the start of the node.
    timer.start(Thread.ofVirtual(), pause(), this::pause, this::check);
  }

  /**
   * Returns a service that is regarded as reachable if at least one of its nodes answers, even with
   * an error.
   */
  static Service anyNode(String name, NodeCaller caller, List<String> urls) {
    return new Service(
        name,
        () -> {
          for (String url : urls) {
            if (answers(caller, url)) {
              return true;
            }
          }
          return false;
        });
  }

  private static boolean answers(NodeCaller caller, String url) throws InterruptedException {
    Duration timeout = caller.patience().stretch(TIMEOUT);
    try {
      var _ = caller.ask(url, NodeCalls.STATUS.with(NOTHING), timeout);
      return true;
    } catch (RefusedCallException _) {
      return true;
    } catch (IOException e) {
      LOG.log(Level.DEBUG, url + " does not answer", e);
      return false;
    }
  }

  /**
   * Notes that this member leads, and starts a search for the leader of the other group. If this
   * group's previous leader was lost because its host failed, the other group's leader may have
   * been on the same host.
   */
  @Override
  public void leadershipStarted(long term) {
    leads = true;
    findOtherLeader.run();
  }

  @Override
  public void leadershipEnded() {
    leads = false;
  }

  private Duration pause() {
    return leads || failures > 0 ? interval : interval.multipliedBy(CHECKS_BEFORE_REPORT);
  }

  private void check() throws InterruptedException {
    String missing = findMissing();
    failures = missing.isEmpty() ? 0 : Math.min(failures + 1, CHECKS_BEFORE_REPORT);
    boolean reportsFailure = !leads || failures == CHECKS_BEFORE_REPORT || !missingBefore.isEmpty();
    if (missing.isEmpty() || reportsFailure) {
      if (!missing.equals(missingBefore)) {
        LOG.log(
            Level.INFO,
            missing.isEmpty()
                ? "this node reaches all services that a leader needs"
                : "this node cannot serve clients as the leader: no answer from " + missing);
      }
      missingBefore = missing;
      report.accept(missing.isEmpty());
    }
  }

  /**
   * Probes all needed services. Returns the names of those that do not answer, or an empty string
   * if all answer.
   */
  private String findMissing() throws InterruptedException {
    StringBuilder missing = new StringBuilder();
    for (Service service : needed) {
      if (!service.probe().answers()) {
        missing.append(missing.isEmpty() ? "" : " and ").append(service.name());
      }
    }
    return missing.toString();
  }

  @Override
  public void close() {
    timer.close();
  }
}
