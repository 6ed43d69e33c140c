package toystore.pages.stream;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.ClusterState;

/**
 * The source of the cluster stream: the state of all nodes, and the recent changes of that state.
 */
final class ClusterSource implements StateSource {
  /** The number of recent changes that are kept and sent to a new client. */
  private static final int KEPT = 100;

  /**
   * The longest time between two {@code cluster} events. After this time, the state is sent again
   * even if only clock values such as the uptime have changed.
   */
  private static final long MAX_AGE_MS = Duration.ofSeconds(5).toMillis();

  /**
   * The payload of the event {@code changes}. If {@code all} is true, the list replaces the changes
   * that the client has received before. Otherwise it adds to them.
   */
  private record Changes(boolean all, List<ClusterChange> changes) {}

  /**
   * The payload of the event {@code history}: recent purchase counters, with which a web page fills
   * its charts.
   */
  private record History(List<PurchaseSamples.Sample> samples) {}

  private final Callable<ClusterState> reader;
  private final ClusterChanges comparison = new ClusterChanges();
  private final Deque<ClusterChange> recent = new ArrayDeque<>();
  private final PurchaseSamples samples = new PurchaseSamples();
  private @Nullable List<Object> sentFacts;
  private long sentMs;
  private boolean calm;

  ClusterSource(Callable<ClusterState> reader) {
    this.reader = reader;
  }

  @Override
  public Update read() throws Exception {
    ClusterState state = reader.call();
    samples.add(state);
    List<ClusterChange> changes = comparison.next(state);
    for (ClusterChange change : changes) {
      if (recent.size() == KEPT) {
        recent.removeFirst();
      }
      recent.addLast(change);
    }
    List<Object> facts = facts(state);
    calm = facts.equals(sentFacts);
    boolean stateDue = !calm || Math.abs(state.timeMs() - sentMs) >= MAX_AGE_MS;
    if (stateDue) {
      sentFacts = facts;
      sentMs = state.timeMs();
    }
    List<ClusterChange> all = List.copyOf(recent);
    List<PurchaseSamples.Sample> past = samples.latest();
    return new Update(
        () ->
            SseEvent.join(
                List.of(
                    SseEvent.of("history", new History(past)),
                    SseEvent.of("cluster", state),
                    SseEvent.of("changes", new Changes(true, all)))),
        () -> encodeChanges(stateDue ? state : null, changes));
  }

  /**
   * Returns whether the last read found the same state as the read before it, apart from clock
   * values such as the uptime.
   */
  boolean isCalm() {
    return calm;
  }

  private static byte[] encodeChanges(@Nullable ClusterState state, List<ClusterChange> changes) {
    List<byte[]> events = new ArrayList<>();
    if (state != null) {
      events.add(SseEvent.of("cluster", state));
    }
    if (!changes.isEmpty()) {
      events.add(SseEvent.of("changes", new Changes(false, changes)));
    }
    return SseEvent.join(events);
  }

  /**
   * Returns the values by which two states are compared. Values that change merely because time
   * passes, such as the uptime, are left out.
   */
  private static List<Object> facts(ClusterState state) {
    List<Object> facts = new ArrayList<>(List.of(state.verdict(), state.health(), state.groups()));
    for (ClusterState.Member node : state.nodes()) {
      facts.add(node.state());
      facts.add(node.late());
      facts.add(String.valueOf(node.lag()));
      NodeStatus status = node.status();
      if (status != null) {
        NodeDetails.Cache cache = status.details().cache();
        facts.add(status.pid());
        facts.add(String.valueOf(status.leader()));
        facts.add(String.valueOf(status.term()));
        facts.add(String.valueOf(status.commitIndex()));
        facts.add(String.valueOf(status.appliedIndex()));
        facts.add(String.valueOf(status.missed()));
        facts.add(cache == null ? "" : cache.leaseValid() + " " + cache.invalidations());
      }
    }
    return facts;
  }
}
