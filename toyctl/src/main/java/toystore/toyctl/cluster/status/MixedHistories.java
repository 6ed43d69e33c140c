package toystore.toyctl.cluster.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import toystore.protocol.message.ReplicaHistory;

/** Finds order replicas that were restored from different moments, and can never become equal. */
final class MixedHistories {
  private static final int ID_DIGITS = 8;

  private MixedHistories() {}

  /** One sentence, or none if the replicas can have the same history. */
  static List<String> among(Map<String, ReplicaHistory> replicas) {
    Collection<ReplicaHistory> all = replicas.values();
    if (all.stream().noneMatch(one -> all.stream().anyMatch(one::contradicts))) {
      return List.of();
    }
    List<String> parts = new ArrayList<>();
    replicas.forEach((name, history) -> parts.add(name + origin(history)));
    return List.of(
        "the order replicas were restored from different moments, and can never become equal: "
            + String.join("; ", parts)
            + ". Stop the store, move its data away on all hosts, and restore the same moment on each."
            + " If it has sold since, stop only the replica that differs, move its directory away, and run 'toyctl heal NODE'");
  }

  private static String origin(ReplicaHistory history) {
    if (history.restores().isEmpty()) {
      return " was never restored";
    }
    ReplicaHistory.Start last = history.restores().getLast();
    return " has the history "
        + last.id().substring(0, ID_DIGITS)
        + ", restored with "
        + last.orders()
        + " orders";
  }
}
