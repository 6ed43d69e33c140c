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
 * Asks the other replicas of one role for their groups. A silent member delays no answer of another
 * one.
 */
public final class PeerGroups {
  /** At the first start of a store, all its processes compete for the processors. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Topology.Node self;
  private final Role role;
  private final NodeCaller caller;
  private Deadline fresh = Deadline.in(Duration.ZERO);
  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final Map<String, MemberGroup> answers = new ConcurrentHashMap<>();

  public PeerGroups(Topology.Node self, Role role, NodeCaller caller) {
    this.role = role;
    this.self = self;
    this.caller = caller;
  }

  /** Asks again, and returns the latest answers at once. Forgets those from before a long pause. */
  public Map<String, MemberGroup> poll(StoreConfig config) {
    Duration timeout = caller.patience().stretch(TIMEOUT);
    if (fresh.passed()) {
      answers.clear();
    }
    fresh = Deadline.in(timeout);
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
