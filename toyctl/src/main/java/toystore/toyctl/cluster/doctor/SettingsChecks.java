package toystore.toyctl.cluster.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import toystore.runtime.cluster.NodeSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/** Finds settings that are valid one by one, but work against each other. */
public final class SettingsChecks {
  /**
   * The time that these checks allow for an election, as a multiple of the election timeout. An
   * election takes longer only if the vote is split repeatedly.
   */
  private static final int ELECTION = 3;

  private SettingsChecks() {}

  /** Returns one sentence for each conflict between settings. */
  public static List<String> conflicts(StoreConfig config) {
    List<String> conflicts = new ArrayList<>();
    Duration deadline = config.http().requestDeadline();
    Duration election = config.raft().electionTimeoutMax().multipliedBy(ELECTION);
    if (deadline.compareTo(election) < 0) {
      conflicts.add(
          "http.request-deadline is shorter than an election (three times"
              + " raft.election-timeout-max), so purchases fail when a leader fails");
    }
    if (deadline.compareTo(config.cache().lease()) <= 0) {
      conflicts.add(
          "http.request-deadline is not longer than cache.lease, so purchases fail when a front end"
              + " hangs");
    }
    if (config.catalog().doubtAfter().compareTo(deadline) < 0) {
      conflicts.add(
          "catalog.doubt-after is shorter than http.request-deadline, so the catalog asks for the"
              + " outcome of purchases that are still in progress");
    }
    if (config.raft().stepDownAfter().compareTo(config.raft().electionTimeoutMax()) < 0) {
      conflicts.add(
          "raft.step-down-after is shorter than raft.election-timeout-max, so a leader without a"
              + " majority competes with the next leader");
    }
    if (!config.security().proxySockets().isEmpty() && !config.security().hasProxySockets()) {
      conflicts.add(
          "security.proxy-sockets has no effect without security.certificates, because every visitor"
              + " of the proxy would be an operator");
    }
    for (Role role : List.of(Role.ORDER, Role.CATALOG)) {
      addSharedHost(config.nodes(role), conflicts);
    }
    return conflicts;
  }

  /**
   * Adds a conflict if a group has several hosts and one host has a majority of its replicas. A
   * group on several hosts should survive the failure of any one host.
   */
  private static void addSharedHost(List<Node> group, List<String> conflicts) {
    Map<String, Integer> members = new HashMap<>();
    group.forEach(node -> members.merge(node.host(), 1, Integer::sum));
    members.forEach((host, count) -> {
      if (members.size() > 1 && 2 * count > group.size()) {
        conflicts.add(
            "a majority of "
                + String.join(", ", group.stream().map(Node::name).sorted().toList())
                + " is on the host "
                + host
                + ", so the store stops when this host fails");
      }
    });
  }

  /**
   * Returns one sentence for each setting whose value on running nodes differs from its value in
   * {@code config}.
   */
  public static List<String> differences(StoreConfig config, Map<Node, NodeSettings> answers) {
    record Difference(String key, String used, String wanted) {}
    Map<Difference, List<String>> nodes = new LinkedHashMap<>();
    for (Map.Entry<String, String> wanted : config.sharedValues().entrySet()) {
      answers.forEach((node, settings) -> {
        String used = settings.values().get(wanted.getKey());
        if (used != null && !used.equals(wanted.getValue())) {
          Difference difference = new Difference(wanted.getKey(), used, wanted.getValue());
          nodes.computeIfAbsent(difference, _ -> new ArrayList<>()).add(node.name());
        }
      });
    }
    List<String> sentences = new ArrayList<>();
    nodes.forEach((one, names) ->
        sentences.add(
            "%s is '%s' on %s, but '%s' in the settings of this host"
                .formatted(one.key(), one.used(), String.join(", ", names), one.wanted())));
    return sentences;
  }
}
