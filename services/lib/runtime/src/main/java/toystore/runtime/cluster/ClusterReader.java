package toystore.runtime.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * Asks all nodes of a store for their status in parallel. At most one request to each node is in
 * flight. Concurrent callers share that request, and the request continues even after they have
 * stopped waiting. The reader remembers the last answer of each node, so it can still report how
 * much data a failed node had before its failure. Thread-safe.
 */
public final class ClusterReader {
  /** How long {@link #glance} waits for a node that has answered the previous request. */
  private static final Duration SHORT_WAIT = Duration.ofMillis(120);

  /** How long {@link #glance} waits for a node that has not answered the previous request. */
  private static final Duration SHORT_WAIT_FOR_SILENT_NODE = Duration.ofMillis(20);

  /**
   * The time limit of a status request while the store is busy. Under heavy load, even a healthy
   * node can take seconds to answer.
   */
  private static final Duration LIMIT_WHEN_BUSY = Duration.ofSeconds(3);

  /**
   * A status request to one node.
   *
   * @param answer the future outcome of the request. It completes within the time limit of the
   *     request, and never exceptionally
   * @param patience the deadline until which {@link ClusterReader#glance} waits for the answer
   * @param previous the outcome of the previous request to this node, or null if this is the first
   *     request
   */
  private record Request(
      CompletableFuture<NodeAnswer> answer, Deadline patience, @Nullable NodeAnswer previous) {
    /**
     * Returns the answer if it arrives before the deadline {@code patience}, and otherwise the
     * outcome of the previous request. The first request to a node has no previous outcome, so this
     * method then waits until the request has completed.
     */
    NodeAnswer awaitBriefly() throws InterruptedException {
      try {
        if (previous != null) {
          try {
            return answer.get(patience.left().toNanos(), TimeUnit.NANOSECONDS);
          } catch (TimeoutException _) {
            return previous.status() == null ? previous : previous.asLate();
          }
        }
        return answer.get();
      } catch (ExecutionException e) {
        throw new IllegalStateException("a failure is an answer too", e);
      }
    }
  }

  private final Supplier<StoreConfig> settings;
  private final StatusClient client;
  private final String observer;
  private final Duration usualLimit;
  private final BooleanSupplier busy;
  private final Patience patience;
  private final Map<Node, Request> requests = new ConcurrentHashMap<>();
  private final Map<String, LastAnswer> lastAnswers = new ConcurrentHashMap<>();
  private volatile @Nullable ClusterState latest;

  /**
   * Creates a reader.
   *
   * @param settings returns the current settings, whose list of nodes can change
   * @param observer the name of the node or program that asks
   * @param limit the time without an answer after which a node is reported as unreachable
   * @param busy returns whether the store is under heavy load. The reader then uses a longer time
   *     limit before it reports a node as unreachable
   * @param patience extends the time limit on a slow machine
   */
  public ClusterReader(
      Supplier<StoreConfig> settings,
      StatusClient client,
      String observer,
      Duration limit,
      BooleanSupplier busy,
      Patience patience) {
    this.patience = patience;
    this.settings = settings;
    this.client = client;
    this.observer = observer;
    this.usualLimit = limit;
    this.busy = busy;
  }

  /**
   * Returns the state of the store quickly, for a live display that a slow node must not delay. A
   * node that has not answered after a short wait is marked as late, and appears with its previous
   * answer.
   */
  public ClusterState glance() throws InterruptedException {
    StoreConfig config = settings.get();
    requests.keySet().retainAll(config.nodes());
    List<NodeAnswer> answers = new ArrayList<>();
    for (Request request : config.nodes().stream().map(this::request).toList()) {
      NodeAnswer answer = request.awaitBriefly();
      answers.add(answer);
      LastAnswer last = LastAnswer.of(answer);
      if (last != null) {
        lastAnswers.put(answer.node().name(), last);
      }
    }
    ClusterState state =
        ClusterState.of(config, observer, System.currentTimeMillis(), answers, lastAnswers);
    latest = state;
    return state;
  }

  /**
   * Returns the state of the store like {@link #glance}, but waits up to the full time limit for
   * nodes that are late. Skips this extra wait while the store is busy.
   */
  public ClusterState read() throws InterruptedException {
    ClusterState state = glance();
    if (busy.getAsBoolean() || state.nodes().stream().noneMatch(ClusterState.Member::late)) {
      return state;
    }
    List.copyOf(requests.values()).forEach(request -> request.answer().join());
    // Ask all nodes again, because they may have elected a leader during the wait.
    return glance();
  }

  /** Returns the most recently read state, or null if no state has been read yet. */
  public @Nullable ClusterState latest() {
    return latest;
  }

  /** Returns whether the node was late or unreachable in the most recently read state. */
  public boolean isSilent(Node node) {
    ClusterState state = latest;
    return state != null
        && state.nodes().stream()
            .anyMatch(member ->
                member.node().equals(node.name()) && (member.late() || member.status() == null));
  }

  private Request request(Node node) {
    return requests.compute(
        node,
        (_, last) ->
            last == null || last.answer().isDone()
                ? send(node, last == null ? null : last.answer().join())
                : last);
  }

  private Request send(Node node, @Nullable NodeAnswer previous) {
    Duration limit = patience.stretch(busy.getAsBoolean() ? LIMIT_WHEN_BUSY : usualLimit);
    CompletableFuture<NodeAnswer> answer =
        new CompletableFuture<NodeAnswer>()
            .completeOnTimeout(
                silence(node, "no answer within " + limit.toMillis() + " ms", limit),
                limit.toNanos(),
                TimeUnit.NANOSECONDS);
    Thread.ofVirtual().name("ask-" + node.name()).start(() -> answer.complete(ask(node, limit)));
    boolean wasSilent = previous != null && previous.result() instanceof ProbeResult.Silent;
    return new Request(
        answer, Deadline.in(wasSilent ? SHORT_WAIT_FOR_SILENT_NODE : SHORT_WAIT), previous);
  }

  private NodeAnswer ask(Node node, Duration limit) {
    try {
      return client.ask(node, limit);
    } catch (InterruptedException | RuntimeException e) {
      return silence(node, FailureText.reason(e), limit);
    }
  }

  private NodeAnswer silence(Node node, String why, Duration limit) {
    return new NodeAnswer(node, new ProbeResult.Silent(why), limit.toMillis(), null);
  }
}
