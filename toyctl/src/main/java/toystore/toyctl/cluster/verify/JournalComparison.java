package toystore.toyctl.cluster.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.RowCursor;

/**
 * Compares the journals of the replicas with the leader's journal record by record, and checks the
 * running hash that chains the records. The checkouts, the cancellations and the feed need no
 * comparison of their own, because they are derived from the journal and the orders.
 */
final class JournalComparison {
  private final Function<Node, RowCursor<JournalRecord>> open;
  private final RowProgress progress;
  private final Node leader;
  private final JournalChain chain = new JournalChain();
  private final Map<String, VerifyReport.Result> results = new HashMap<>();
  private final Map<String, RowCursor<JournalRecord>> cursors = new HashMap<>();
  private final List<String> findings = new ArrayList<>();

  /**
   * Creates a comparison that begins at the first record.
   *
   * @param records the number of journal records that every compared replica is known to have
   */
  JournalComparison(
      NodeClient client, Duration timeout, Node leader, long records, RowProgress progress) {
    this.open = node -> client.records(node, 0, records, timeout);
    this.progress = progress;
    this.leader = leader;
  }

  List<String> findings() {
    return List.copyOf(findings);
  }

  /**
   * Merges the result for a replica's journal into the result for its orders. Returns the worse of
   * the two results.
   */
  VerifyReport.Replica verdict(VerifyReport.Replica orders) {
    VerifyReport.Result result = results.get(orders.node());
    return result == null || orders.result() == VerifyReport.Result.DIVERGED
        ? orders
        : new VerifyReport.Replica(orders.node(), orders.orders(), orders.hash(), result);
  }

  /**
   * Continues the comparison until the first {@code count} records have been read.
   *
   * @return for each product and pool, the units that all records read so far have reserved,
   *     ordered and returned; null if the leader's journal is damaged or could not be read
   */
  @Nullable Map<String, JournalChain.Units> upTo(long count, Collection<Node> replicas)
      throws InterruptedException {
    while (chain.next() < count && !results.containsKey(leader.name())) {
      JournalRecord expected = next(leader);
      for (Node replica : replicas) {
        if (!replica.name().equals(leader.name()) && !results.containsKey(replica.name())) {
          compare(replica, next(replica), expected);
        }
      }
      try {
        if (expected != null) {
          chain.add(expected);
          progress.add(1);
        }
      } catch (IOException e) {
        end(leader, VerifyReport.Result.DIVERGED, ErrorText.reason(e));
      }
    }
    return results.containsKey(leader.name()) ? null : chain.units();
  }

  private void compare(
      Node replica, @Nullable JournalRecord found, @Nullable JournalRecord expected) {
    if (expected != null && !expected.equals(found)) {
      end(
          replica,
          VerifyReport.Result.DIVERGED,
          "record "
              + chain.next()
              + " of the journal is the first that differs from "
              + leader.name());
    }
  }

  private @Nullable JournalRecord next(Node replica) throws InterruptedException {
    try {
      JournalRecord record =
          cursors.computeIfAbsent(replica.name(), _ -> open.apply(replica)).next();
      if (record == null) {
        end(
            replica,
            VerifyReport.Result.DIVERGED,
            "record " + chain.next() + " of the journal is missing");
      }
      return record;
    } catch (IOException e) {
      end(
          replica,
          VerifyReport.Result.INCOMPLETE,
          "the journal could not be read completely: " + ErrorText.reason(e));
      return null;
    }
  }

  private void end(Node replica, VerifyReport.Result result, String finding) {
    if (results.putIfAbsent(replica.name(), result) == null) {
      findings.add(replica.name() + ": " + finding);
    }
  }
}
