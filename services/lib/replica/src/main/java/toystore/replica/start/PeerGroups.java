package toystore.replica.start;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Asks the other replicas of one role (order or catalog) to which group they belong. The requests
 * are asynchronous, so a silent replica does not delay the answers of the other replicas.
 */
public final class PeerGroups {
  /**
   * The time limit for one request. It is long because all processes of a store compete for the CPU
   * at its first start.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Topology.Node self;
  private final Role role;
  private final NodeCaller caller;
  private Deadline freshUntil = Deadline.in(Duration.ZERO);
  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final Map<String, MemberGroup> answers = new ConcurrentHashMap<>();

  public PeerGroups(Topology.Node self, Role role, NodeCaller caller) {
    this.role = role;
    this.self = self;
    this.caller = caller;
  }

  /**
   * Sends a new request to each replica that has no request pending, and returns the latest answers
   * without waiting. If the previous call was longer ago than the request timeout, first discards
   * the old answers as stale.
   */
  public Map<String, MemberGroup> poll(StoreConfig config) {
    Duration timeout = caller.patience().stretch(TIMEOUT);
    if (freshUntil.passed()) {
      answers.clear();
    }
    freshUntil = Deadline.in(timeout);
    for (Topology.Node other : config.nodes(role)) {
      if (!other.name().equals(self.name()) && asked.add(other.name())) {
        var _ =
            caller
                .askLater(config.url(other), NodeCalls.GROUP.with(NOTHING), timeout)
                .whenComplete((group, _) -> {
                  answers.compute(other.name(), (_, _) -> ifFrom(config, other, group));
                  asked.remove(other.name());
                });
      }
    }
    return Map.copyOf(answers);
  }

  private static @Nullable MemberGroup ifFrom(
      StoreConfig config, Topology.Node other, @Nullable MemberGroup group) {
    try {
      return group == null ? null : group.requireFrom(config, other);
    } catch (IOException _) {
      return null;
    }
  }
}
