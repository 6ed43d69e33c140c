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
 * Asks the order replicas whether they have the same rows as a moment. A leader whose file was
 * changed can apply the log differently, so its word alone is not enough. Not thread-safe.
 */
final class OrderMajority {
  /** How long the followers get to apply what their leader has applied. */
  private static final Duration MAX_LAG = Duration.ofSeconds(5);

  private static final Duration ANSWER_TIME = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(20);

  private final List<Node> replicas;
  private final NodeClient client;
  private final StoreHistory history;

  /** These replicas are asked late, so that a lost host does not delay each moment. */
  private final Set<Node> silent = new HashSet<>();

  OrderMajority(List<Node> replicas, NodeClient client) {
    this.replicas = replicas;
    this.client = client;
    this.history = new StoreHistory(client, ANSWER_TIME);
  }

  /**
   * Whether a majority has these rows now.
   *
   * @throws IOException if the answer depends on replicas that do not answer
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
   * Waits until a majority has the rows that the leader had at an index of the log.
   *
   * @return false if too few replicas answer, or have come that far, to decide this
   * @throws IOException if a majority has applied that entry, and has other rows
   */
  boolean confirms(OrderHead head) throws IOException, InterruptedException {
    if (replicas.size() == 1) {
      return true;
    }
    Set<Node> agreeing = new HashSet<>();
    Set<Node> contradicting = new HashSet<>();
    // A majority usually agrees within this time, which spares the costly requests.
    Deadline usual = Deadline.in(ANSWER_TIME);
    for (Deadline limit = Deadline.in(MAX_LAG); !limit.passed(); limit.pause(POLL)) {
      for (Node replica : replicas) {
        if (agreeing.contains(replica) || (silent.contains(replica) && !usual.passed())) {
          continue;
        }
        try {
          // The index is read before the rows, so that a lagging replica never seems to contradict.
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
