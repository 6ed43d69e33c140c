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
 * Finds out whether a rehearsal would disturb the store. It asks the replicas of this host, whose
 * processes it uses, and all front ends, where the requests of all buyers arrive. Not thread-safe.
 */
final class RehearsalWatch {
  static final Duration INTERVAL = Duration.ofMillis(100);

  /**
   * A machine is too slow if nodes extend their timeouts by this much. That takes eight threads for
   * each core, or several long delays, which a rehearsal alone does not cause.
   */
  static final Duration SLOW = Duration.ofMillis(1_200);

  /** A first answer needs a handshake. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** A store is calm if so many checks find no objection before as many find one. */
  private static final int CHECKS_FOR_CALM = 10;

  /**
   * What the front end knows without asking.
   *
   * @param ready whether people can buy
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

  /** The number of other front ends that have yet to rehearse. */
  int waitingFrontEnds() {
    return waiting.size();
  }

  /** Watches for a second or two. Returns null if the store was mostly free, and is so now. */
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

  /** Checks after a short sleep, whose lateness tells of the machine. */
  @Nullable Objection next() throws InterruptedException {
    long due = System.nanoTime() + INTERVAL.toNanos();
    Thread.sleep(INTERVAL);
    own.patience().observeDelay(System.nanoTime() - due);
    return now();
  }

  /** Returns null if a rehearsal may run. A busy front end spares the others its questions. */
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
      // The answer of another host may be late because of the network.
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
        // A stopped front end serves nobody, and must not keep the others from rehearsing.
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
