package toystore.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.RehearsalCheck;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * Checks whether a rehearsal (a simulated sale that warms up the JVMs) would disturb the real
 * store. It asks the replicas on this host, because the rehearsal runs in their processes. It also
 * asks all front ends, because the requests of real buyers arrive there. Not thread-safe.
 */
final class RehearsalWatch {
  static final Duration INTERVAL = Duration.ofMillis(100);

  /**
   * The threshold at which the machine counts as too slow for a rehearsal. On an overloaded
   * machine, {@link Patience} adds extra time to timeouts, and this extra time is compared with the
   * threshold. It reaches the threshold at eight runnable threads per core, or after several long
   * delays of threads or responses. A rehearsal alone causes neither.
   */
  static final Duration SLOW = Duration.ofMillis(1_200);

  /**
   * How long another node may take to answer a check. It allows for the handshake that the first
   * request needs.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * The number of checks that must find no {@link Objection} before a rehearsal begins. The checks
   * that find an objection are counted separately. If their count reaches this number first, the
   * rehearsal is postponed.
   */
  private static final int CHECKS_FOR_CALM = 10;

  /**
   * The inputs of a check that come from this front end itself, without a call to another node.
   *
   * @param answer computes this front end's own answer to a check
   * @param ready returns whether the front end can serve purchases
   * @param patience tracks how overloaded this machine is
   */
  record Own(
      Node node,
      Function<RehearsalCheck, RehearsalCheck.Answer> answer,
      BooleanSupplier ready,
      Patience patience) {}

  private final StoreConfig config;
  private final NodeCaller caller;
  private final Own own;
  private final RehearsalCheck check;
  private final List<Node> others = new ArrayList<>();
  private final Set<Node> answered = new HashSet<>();
  private final Set<Node> waiting = new HashSet<>();

  RehearsalWatch(StoreConfig config, NodeCaller caller, Own own, int portBase) {
    this.config = config;
    this.caller = caller;
    this.own = own;
    this.check = new RehearsalCheck(portBase);
    config.nodes().stream()
        .filter(node -> !node.equals(own.node()))
        .filter(node -> node.role() == Role.FRONTEND || isOnThisHost(node))
        .forEach(others::add);
  }

  private boolean isOnThisHost(Node node) {
    return node.host().equals(own.node().host());
  }

  /** Returns the number of other front ends that have yet to rehearse. */
  int waitingFrontEnds() {
    return waiting.size();
  }

  /**
   * Checks the store repeatedly for one to two seconds. Returns null if most checks, including the
   * last check, found no objection. Otherwise returns the last objection.
   */
  @Nullable Objection lookForCalm() throws InterruptedException {
    for (int clear = 0, objections = 0; clear < CHECKS_FOR_CALM; ) {
      Objection objection = next();
      if (objection == null) {
        clear++;
      } else if (++objections == CHECKS_FOR_CALM || objection.kind() == Objection.Kind.FINAL) {
        return objection;
      }
    }
    return null;
  }

  /**
   * Sleeps for {@link #INTERVAL}, and then checks the store. If the thread wakes up late, the delay
   * is recorded as a sign that the machine is overloaded.
   */
  @Nullable Objection next() throws InterruptedException {
    long due = System.nanoTime() + INTERVAL.toNanos();
    Thread.sleep(INTERVAL);
    own.patience().observeDelay(System.nanoTime() - due);
    return now();
  }

  /**
   * Checks the store once. Returns an objection, or null if a rehearsal may run. The other nodes
   * are asked only if this front end has no objection itself.
   */
  @Nullable Objection now() throws InterruptedException {
    if (!own.ready().getAsBoolean()) {
      return new Objection(Objection.Kind.SLOW, "the store is not ready");
    }
    Objection objection = judge(own.node(), own.answer().apply(check));
    if (objection != null) {
      return objection;
    }
    return own.patience().extraNanos() >= SLOW.toNanos() ? Objection.SLOW_MACHINE : askOthers();
  }

  private @Nullable Objection askOthers() throws InterruptedException {
    Map<Node, CompletableFuture<RehearsalCheck.Answer>> replies = new LinkedHashMap<>();
    for (Node node : others) {
      long asked = System.nanoTime();
      CompletableFuture<RehearsalCheck.Answer> reply =
          caller.askLater(config.url(node), NodeCalls.CHECK_REHEARSAL.with(check), TIMEOUT);
      // Use the response time as a measure of this machine's load, but only for a node on this
      // host. The answer from another host may be slow because of the network.
      if (isOnThisHost(node) && answered.contains(node)) {
        reply.thenRun(() -> own.patience().observeDelay(System.nanoTime() - asked));
      }
      replies.put(node, reply);
    }
    Objection gravest = null;
    for (Map.Entry<Node, CompletableFuture<RehearsalCheck.Answer>> each : replies.entrySet()) {
      Objection objection = await(each.getKey(), each.getValue());
      if (objection != null
          && (gravest == null || objection.kind().compareTo(gravest.kind()) > 0)) {
        gravest = objection;
      }
    }
    return gravest;
  }

  private @Nullable Objection await(Node node, CompletableFuture<RehearsalCheck.Answer> call)
      throws InterruptedException {
    try {
      RehearsalCheck.Answer answer = call.get();
      answered.add(node);
      return judge(node, answer);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof RefusedCallException)
          && node.role() == Role.FRONTEND
          && !answered.contains(node)) {
        // The other front end has never answered a check, so assume that it is stopped. It then
        // serves no buyers, and must not prevent the rehearsal.
        others.remove(node);
        return null;
      }
    }
    return new Objection(Objection.Kind.SLOW, node.name() + " does not answer");
  }

  private @Nullable Objection judge(Node node, RehearsalCheck.Answer answer) {
    var _ = answer.waits() ? waiting.add(node) : waiting.remove(node);
    if (answer.lacksHeap() && isOnThisHost(node)) {
      return new Objection(Objection.Kind.FINAL, node.name() + " uses more than half of its heap");
    }
    if (answer.rehearses()) {
      return Objection.occupied(node.name() + " is in another rehearsal");
    }
    return answer.serves() ? Objection.occupied(node.name() + " has real requests") : null;
  }
}
