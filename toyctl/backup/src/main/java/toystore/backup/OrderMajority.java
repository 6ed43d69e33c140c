package toystore.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import toystore.internal.message.OrderHead;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Checks that a majority of the order replicas has the orders and journal records of a restore
 * point. Asking the leader alone is not enough: if its H2 file was modified, it can get other
 * results from the Raft log than its followers. Not thread-safe.
 */
final class OrderMajority {
  /** How long to wait for the followers to apply the entries that their leader has applied. */
  private static final Duration MAX_LAG = Duration.ofSeconds(5);

  private static final Duration ANSWER_TIME = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(20);

  private final List<Node> replicas;
  private final NodeClient client;
  private final StoreHistory history;

  /**
   * The replicas that did not answer their last request. They are asked only if the other replicas
   * reach no majority within {@link #ANSWER_TIME}, so that a host that is down does not delay every
   * restore point.
   */
  private final Set<Node> silent = new HashSet<>();

  OrderMajority(List<Node> replicas, NodeClient client) {
    this.replicas = replicas;
    this.client = client;
    this.history = new StoreHistory(client, ANSWER_TIME);
  }

  /**
   * Returns whether a majority has the orders and records up to {@code head}. Does not wait for
   * replicas to catch up.
   *
   * @throws IOException if the result depends on replicas that do not answer
   */
  boolean has(OrderHead head) throws IOException, InterruptedException {
    int holders = 0;
    int unknown = 0;
    for (Node replica : replicas) {
      try {
        holders += history.isAncestor(head, replica) ? 1 : 0;
      } catch (IOException _) {
        unknown++;
      }
    }
    if (!isMajority(holders) && isMajority(holders + unknown)) {
      throw new IOException("too few order replicas answer; see 'toyctl status'");
    }
    return isMajority(holders);
  }

  /**
   * Waits until a majority has the orders and records that the leader had at the Raft log index of
   * {@code head}.
   *
   * @return true if a majority has them. False if this stays undecided, because too few replicas
   *     answer or have applied that index
   * @throws IOException if a majority has applied that index, but has other orders or records
   */
  boolean confirms(OrderHead head) throws IOException, InterruptedException {
    if (replicas.size() == 1) {
      return true;
    }
    Set<Node> agreeing = new HashSet<>();
    Set<Node> contradicting = new HashSet<>();
    // A majority usually agrees before this deadline. Until then, skip the expensive requests:
    // those for the applied index, and those to replicas that did not answer.
    Deadline usual = Deadline.in(ANSWER_TIME);
    for (Deadline limit = Deadline.in(MAX_LAG); !limit.passed(); limit.pause(POLL)) {
      for (Node replica : replicas) {
        if (agreeing.contains(replica) || (silent.contains(replica) && !usual.passed())) {
          continue;
        }
        try {
          // Read the applied index before comparing the orders and records. Otherwise a lagging
          // replica could catch up between the two requests, and would seem to contradict the
          // leader.
          boolean applied = usual.passed() && appliedIndex(replica) >= head.index();
          if (history.isAncestor(head, replica)) {
            agreeing.add(replica);
          } else if (applied) {
            contradicting.add(replica);
          }
          silent.remove(replica);
        } catch (IOException _) {
          silent.add(replica);
        }
        if (isMajority(agreeing.size())) {
          return true;
        }
      }
      if (isMajority(contradicting.size())) {
        throw new IOException(
            "most order replicas contradict the rows that were read, so these were not copied; see 'toyctl status'");
      }
    }
    return false;
  }

  private long appliedIndex(Node replica) throws IOException, InterruptedException {
    if (client.probe(replica, ANSWER_TIME) instanceof ProbeResult.Answered answer
        && answer.status().appliedIndex() != null) {
      return answer.status().appliedIndex();
    }
    throw new IOException(replica.name() + " does not answer");
  }

  private boolean isMajority(int count) {
    return 2 * count > replicas.size();
  }
}
