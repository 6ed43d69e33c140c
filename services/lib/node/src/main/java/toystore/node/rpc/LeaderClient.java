package toystore.node.rpc;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.Daemons;
import toystore.internal.call.CallRequest;
import toystore.internal.call.RefusedCallException;
import toystore.internal.http.ApiException;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Finds the leader of a replicated group, sends calls to the leader, and retries each call until a
 * deadline. All calls are idempotent. If the response to a call is lost, the client therefore sends
 * the call again, to the same leader or to a new one.
 *
 * <p>If the leader's process has ended, a connection to it is refused or reset. A node that no
 * longer leads responds with status 421 and the name of the new leader, if it knows this name. A
 * leader that hangs does not respond. After {@link #SILENCE_BEFORE_PROBE} without a response, the
 * client starts a <em>probe</em>: it requests the status of the other nodes to find out whether
 * another node leads.
 */
public final class LeaderClient {
  private static final Duration SILENCE_BEFORE_PROBE = Duration.ofMillis(250);

  /**
   * If the leader has answered a call within this time, {@link #stillReachesLeader} does not need
   * to request its status.
   */
  private static final Duration FRESH_ANSWER = Duration.ofMillis(500);

  /**
   * The minimum time between two probes. Only one probe runs at a time, and all waiting calls use
   * its result.
   */
  private static final Duration PROBE_PAUSE = Duration.ofMillis(40);

  /** The interval at which a waiting call checks whether a probe has found another leader. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(25);

  /**
   * The result of a successful probe: the node that has reported that it leads, and the time at
   * which the probe began.
   */
  private record Sighting(GroupTarget leader, long askedNanos) {}

  private static final long FIRST_PAUSE_MS = 5;
  private static final long MAX_PAUSE_MS = 40;

  private final NodeCaller caller;
  private final Supplier<StoreConfig> settings;
  private final Function<StoreConfig, List<Topology.Node>> nodes;
  private final LeaderObserver observer;
  private final AtomicBoolean probing = new AtomicBoolean();
  private volatile @Nullable Sighting sighting;
  private volatile long answeredNanos = System.nanoTime() - FRESH_ANSWER.toNanos();
  private volatile GroupTargets group;
  private volatile @Nullable GroupTarget leader;

  /**
   * Whether the last {@link #findLeader} found no leader. If so, a call starts a probe after only
   * {@link #CHECK_INTERVAL} without a response.
   */
  private volatile boolean searchFailed;

  // The names that were last passed to the observer's leaderChanged and leaderReached,
  // respectively. They are not cleared while the leader is unknown, so the same leader is not
  // reported again.
  private @Nullable String lastLeader;
  private @Nullable String lastReached;

  /**
   * Creates a client for the leader of a group whose nodes stay the same.
   *
   * @param nodes the nodes of the group, with the most likely leader first
   */
  public LeaderClient(
      NodeCaller caller, StoreConfig config, List<Topology.Node> nodes, LeaderObserver observer) {
    this(caller, () -> config, same -> nodes, observer);
  }

  /**
   * Creates a client for the leader of a group whose nodes can change.
   *
   * @param settings returns the current settings. It must return the same object for as long as the
   *     settings are unchanged
   * @param role the role of the nodes in the group
   */
  public LeaderClient(
      NodeCaller caller, Supplier<StoreConfig> settings, Role role, LeaderObserver observer) {
    this(caller, settings, config -> config.nodes(role), observer);
  }

  /**
   * Creates the client with which a node calls the leader of another group. Each message gets a
   * {@link CallStamp}, so that a delayed attempt cannot take effect after a retry of the same call
   * has been answered.
   */
  public static LeaderClient of(
      NodeCaller caller, Supplier<StoreConfig> settings, Role role, LeaderObserver observer) {
    return new LeaderClient(new StampingCaller(caller), settings, role, observer);
  }

  private LeaderClient(
      NodeCaller caller,
      Supplier<StoreConfig> settings,
      Function<StoreConfig, List<Topology.Node>> nodes,
      LeaderObserver observer) {
    this.caller = caller;
    this.settings = settings;
    this.nodes = nodes;
    this.observer = observer;
    StoreConfig config = settings.get();
    this.group = GroupTargets.of(config, nodes.apply(config), null);
  }

  // Compares references, which is cheap: this method is called often, and changed settings are
  // always a new object.
  @SuppressWarnings("ReferenceEquality")
  private GroupTargets group() {
    GroupTargets known = group;
    StoreConfig config = settings.get();
    if (known.config() == config) {
      return known;
    }
    GroupTargets changed = GroupTargets.of(config, nodes.apply(config), known);
    group = changed;
    return changed;
  }

  /**
   * Returns a deadline for a background call, which no client waits for. The timeout is {@code
   * usual}, and grows up to {@code longest} while the machine is slow.
   */
  public Deadline patientDeadline(Duration usual, Duration longest) {
    return Deadline.in(Collections.min(List.of(caller.patience().stretch(usual), longest)));
  }

  /** The name of the last known leader, or null if no leader is known. */
  public @Nullable String leader() {
    GroupTarget known = leader;
    return known == null ? null : known.name();
  }

  /**
   * Makes a call to the leader, and returns its answer.
   *
   * @throws RefusedCallException if the leader replies with an error
   * @throws ApiException with status 503 if the deadline passes. The call may or may not have been
   *     executed
   */
  public <A> A ask(CallRequest<?, A> request, Deadline deadline) throws IOException {
    return request.answerIn(exchange(request, deadline));
  }

  /**
   * Makes a call like {@link #ask}, but converts an error from the leader to the {@link
   * ApiException} that the store's HTTP client should receive.
   */
  public <A> A askForClient(CallRequest<?, A> request, Deadline deadline) throws IOException {
    return request.answerForClient(exchange(request, deadline));
  }

  /**
   * Sends a call to the leader, or to one node after another while no leader is known, until a node
   * replies with a status other than 421 and 503.
   */
  public NodeReply exchange(CallRequest<?, ?> request, Deadline deadline) {
    String path = request.address();
    byte[] body = request.body();
    long begunNanos = System.nanoTime();
    Throwable last = null;
    long pause = FIRST_PAUSE_MS;
    int next = 0;
    GroupTarget known = leader;
    GroupTarget target = known != null ? known : group().all().getFirst();
    while (!deadline.passed()) {
      try {
        NodeReply reply = attempt(target, path, body, deadline);
        if (reply.status() == 421) {
          last = new IOException(target.name() + " does not lead");
          forget(target);
          GroupTarget hinted = reply.leader() == null ? null : group().byName().get(reply.leader());
          if (hinted != null && !hinted.equals(target)) {
            target = hinted;
            // The name of the leader in a response can be wrong. Without a pause, two nodes that
            // name each other as the leader would cause a busy loop.
            pause = sleep(pause, deadline);
            continue;
          }
        } else if (reply.status() == 503) {
          last = new IOException(target.name() + " is not available");
        } else {
          reached(target, begunNanos);
          if (reply.ok()) {
            answeredNanos = System.nanoTime();
          }
          return reply;
        }
      } catch (IOException e) {
        last = e;
        forget(target);
      }
      known = leader;
      List<GroupTarget> targets = group().all();
      if (known == null && target.equals(targets.get(next % targets.size()))) {
        // Skips the node that has just failed, unless the group has no other node.
        next++;
      }
      target = known != null ? known : targets.get(next++ % targets.size());
      pause = sleep(pause, deadline);
    }
    throw new ApiException(
        503, "no leader among " + names() + " answered within the deadline", last);
  }

  private String names() {
    return group().all().stream().map(GroupTarget::name).collect(Collectors.joining(", "));
  }

  private static long sleep(long pause, Deadline deadline) {
    try {
      Thread.sleep(Math.min(pause, deadline.left().toMillis()));
    } catch (InterruptedException e) {
      throw stopping();
    }
    return Math.min(MAX_PAUSE_MS, pause * 2);
  }

  private NodeReply attempt(
      GroupTarget target, String path, byte @Nullable [] body, Deadline deadline)
      throws IOException {
    long sentNanos = System.nanoTime();
    SilentNodePolicy silence =
        new SilentNodePolicy(CHECK_INTERVAL, () -> keepWaiting(target, sentNanos));
    try {
      return caller.send(target.url() + path, body, deadline.left(), silence);
    } catch (IOException e) {
      throw new IOException(target.name() + " did not answer: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      throw stopping();
    }
  }

  /**
   * Returns whether a call should keep waiting for a node that has not responded. Returns false if
   * a probe that began after the call was sent has found another leader. Starts a probe if one is
   * due.
   */
  private boolean keepWaiting(GroupTarget silent, long sentNanos) {
    Sighting seen = sighting;
    if (seen != null && seen.askedNanos() - sentNanos > 0 && !seen.leader().equals(silent)) {
      return false;
    }
    boolean due = searchFailed || System.nanoTime() - sentNanos >= SILENCE_BEFORE_PROBE.toNanos();
    if (due && probing.compareAndSet(false, true)) {
      // Probe on a new platform thread. If the caller's thread ran the probe, it could be stuck
      // waiting for a silent follower when the leader's response arrives. A virtual thread would
      // queue behind the requests of buyers under peak load.
      try {
        Thread.ofPlatform().daemon().name("leader-probe").start(() -> probeOthers(silent));
      } catch (OutOfMemoryError _) {
        probing.set(false);
      }
    }
    return true;
  }

  private void probeOthers(GroupTarget silent) {
    try {
      var _ = search(silent);
      // Pause longer while the machine is slow. Every call is then slow enough to start a probe,
      // and frequent probes would add to the load.
      Thread.sleep(PROBE_PAUSE.plusNanos(caller.patience().extraNanos() / 4));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      probing.set(false);
    }
  }

  /**
   * Runs a probe (see {@link LeaderProbe#find}), and remembers the leader that it finds. Returns
   * that leader, or null.
   */
  private @Nullable GroupTarget search(@Nullable GroupTarget except) throws InterruptedException {
    long askedNanos = System.nanoTime();
    GroupTarget found = new LeaderProbe(caller, group().all()).find(except);
    if (found != null) {
      leader = found;
      sighting = new Sighting(found, askedNanos);
    }
    return found;
  }

  private static ApiException stopping() {
    Thread.currentThread().interrupt();
    return ApiException.unavailable("the node is stopping");
  }

  private void found(GroupTarget target) {
    leader = target;
    synchronized (observer) {
      if (!target.name().equals(lastLeader)) {
        lastLeader = target.name();
        observer.leaderChanged(target.name());
      }
    }
  }

  private void reached(GroupTarget target, long begunNanos) {
    found(target);
    synchronized (observer) {
      if (!target.name().equals(lastReached)) {
        lastReached = target.name();
        observer.leaderReached(target.name(), Duration.ofNanos(System.nanoTime() - begunNanos));
      }
    }
  }

  /**
   * Requests the status of all nodes once, and remembers the leader.
   *
   * @return whether a node reports that it leads and is ready
   */
  public boolean findLeader() throws InterruptedException {
    GroupTarget target = search(null);
    searchFailed = target == null;
    if (target != null) {
      found(target);
    }
    return target != null;
  }

  /**
   * Returns whether this node can still reach a leader. This method requests the status of the
   * known leader, and waits up to {@code patience} for the answer. So a leader that is merely slow
   * still counts as reachable, whereas {@link #findLeader} would miss it because of its short
   * timeout. If the leader's process has ended, the request fails at once, and this method searches
   * for a new leader.
   */
  public boolean stillReachesLeader(Duration patience) throws InterruptedException {
    if (System.nanoTime() - answeredNanos < FRESH_ANSWER.toNanos()) {
      return true;
    }
    long askedNanos = System.nanoTime();
    GroupTarget known = leader;
    return (known != null && LeaderProbe.confirms(caller, known, patience))
        || answeredNanos - askedNanos > 0
        || findLeader();
  }

  /**
   * Returns whether a leader is known and has answered a call within the given time. Returns false
   * if the last {@link #findLeader} found no leader.
   */
  public boolean hasAnsweredWithin(Duration time) {
    return !searchFailed && leader != null && System.nanoTime() - answeredNanos < time.toNanos();
  }

  /**
   * Returns whether a node reports that it leads and is ready, like {@link #findLeader}. Asks the
   * known leader first, and asks all nodes only if that node does not confirm that it leads.
   */
  public boolean leaderAnswers() throws InterruptedException {
    GroupTarget known = leader;
    if (searchFailed
        || known == null
        || new LeaderProbe(caller, List.of(known)).find(null) == null) {
      return findLeader();
    }
    return true;
  }

  /** Runs {@link #findLeader} in the background. */
  public void findLeaderLater() {
    Daemons.virtual("leader-search", this::findLeader).start();
  }

  private void forget(GroupTarget target) {
    if (target.equals(leader)) {
      leader = null;
    }
  }
}
