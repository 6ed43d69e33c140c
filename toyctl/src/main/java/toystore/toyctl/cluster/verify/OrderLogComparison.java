package toystore.toyctl.cluster.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.order.LoggedOrder;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.nodes.RowCursor;

/**
 * Compares the orders that each replica stores, row by row, with the orders of the leader. The
 * comparison never keeps all orders of a replica in memory. All replicas could contain the same
 * error, so {@link OrderLogCheck} also checks the rows of the leader.
 *
 * <p>The comparison ends at a <em>fence</em> ({@link OrderFence}), an entry of the Raft log that
 * marks the same point on all replicas. Archived orders have no rows, so for them the comparison
 * uses the summary that each replica keeps.
 */
final class OrderLogComparison {
  private final NodeClient client;
  private final long orders;
  private final Duration pageTimeout;
  private final boolean onlyReplica;
  private final RowProgress progress;

  private final OrderLogCheck rowCheck = new OrderLogCheck();
  private final List<String> findings = new ArrayList<>();

  /**
   * Creates a comparison of all orders before the fence.
   *
   * @param orders the number of orders before the fence
   * @param pageTimeout the time limit for reading one page
   * @param onlyReplica whether the store has only one order replica. There is then no other replica
   *     to compare with, so the comparison recomputes the running hash of each row to detect damage
   */
  OrderLogComparison(
      NodeClient client,
      long orders,
      Duration pageTimeout,
      boolean onlyReplica,
      RowProgress progress) {
    this.progress = progress;
    this.onlyReplica = onlyReplica;
    this.client = client;
    this.orders = orders;
    this.pageTimeout = pageTimeout;
  }

  /** A replica whose orders are being compared. */
  private static final class ReplicaLog {
    final Node node;
    final NodeStatus status;
    final RowCursor<LoggedOrder> cursor;
    VerifyReport.Result result = VerifyReport.Result.EQUAL;

    /**
     * The running hash that the report shows for this replica. Normally this is the hash in the
     * last compared row. If no row has been compared yet, or if the comparison has ended early, it
     * is the hash that the replica reported in its status.
     */
    @Nullable String hash;

    ReplicaLog(Node node, NodeStatus status, RowCursor<LoggedOrder> cursor) {
      this.node = node;
      this.status = status;
      this.cursor = cursor;
      this.hash = status.hash();
    }

    boolean isEqualSoFar() {
      return result == VerifyReport.Result.EQUAL;
    }

    void end(VerifyReport.Result other) {
      result = other;
      hash = status.hash();
    }
  }

  /** Descriptions of errors and differences. */
  List<String> findings() {
    return List.copyOf(findings);
  }

  /** Returns the ordered quantity of each product, computed from the orders of the leader. */
  Map<String, Long> ordered() {
    return rowCheck.ordered();
  }

  /**
   * Compares the replicas that have applied the fence.
   *
   * @param replicas the replicas that have applied the fence, with their statuses, the leader first
   */
  List<VerifyReport.Replica> compare(Map<Node, NodeStatus> replicas) throws InterruptedException {
    ArchivedOrders archived = archived(replicas.keySet().iterator().next());
    if (archived == null) {
      return List.of();
    }
    rowCheck.addArchived(archived);
    progress.add(archived.count());
    List<ReplicaLog> logs = new ArrayList<>();
    replicas.forEach((node, status) ->
        logs.add(
            new ReplicaLog(
                node, status, client.orders(node, archived.count(), orders, pageTimeout))));
    try (rowCheck) {
      List<ReplicaLog> followers = logs.subList(1, logs.size());
      for (ReplicaLog follower : followers) {
        compareArchived(follower, archived);
      }
      compareRows(logs.getFirst(), followers, archived);
      reportFirstError(logs.getFirst());
    } catch (IOException e) {
      logs.stream()
          .filter(ReplicaLog::isEqualSoFar)
          .forEach(log -> log.end(VerifyReport.Result.INCOMPLETE));
      findings.add(
          "the ids of the orders could not be checked in the temporary directory "
              + System.getProperty("java.io.tmpdir")
              + ": "
              + ErrorText.reason(e));
    }
    return logs.stream().map(this::verdict).toList();
  }

  /**
   * Reads the replica's summary of its archived orders. Returns null and adds a finding if the
   * summary cannot be read, or if the replica has meanwhile archived orders beyond the fence.
   */
  private @Nullable ArchivedOrders archived(Node node) throws InterruptedException {
    try {
      ArchivedOrders archived = client.archived(node, pageTimeout);
      if (archived.count() <= orders) {
        return archived;
      }
      findings.add(node.name() + " has archived orders during the comparison");
    } catch (IOException e) {
      findings.add(
          "the log of " + node.name() + " could not be read completely: " + ErrorText.reason(e));
    }
    return null;
  }

  private void compareArchived(ReplicaLog follower, ArchivedOrders expected)
      throws InterruptedException {
    ArchivedOrders found = archived(follower.node);
    if (found == null) {
      follower.end(VerifyReport.Result.INCOMPLETE);
    } else if (found.count() != expected.count()) {
      follower.end(VerifyReport.Result.INCOMPLETE);
      findings.add(
          follower.node.name()
              + " has "
              + found.count()
              + " archived orders, but the leader had "
              + expected.count()
              + "; verify again when no archiving runs");
    } else if (!found.equals(expected)) {
      diverged(
          follower,
          "the archived orders of " + follower.node.name() + " differ from those of the leader");
    }
  }

  private VerifyReport.Replica verdict(ReplicaLog log) {
    return new VerifyReport.Replica(
        log.node.name(),
        log.isEqualSoFar() ? Long.valueOf(orders) : log.status.orders(),
        log.hash,
        log.result);
  }

  private void compareRows(ReplicaLog leader, List<ReplicaLog> followers, ArchivedOrders archived)
      throws IOException, InterruptedException {
    RunningHash hasher = new RunningHash();
    String before = archived.hash();
    for (long number = archived.count(); number < orders; number++) {
      LoggedOrder expected = next(leader);
      progress.add(1);
      if (leader.result == VerifyReport.Result.INCOMPLETE) {
        // The leader's orders could not be read further, so the followers cannot be compared
        // further either.
        followers.stream()
            .filter(ReplicaLog::isEqualSoFar)
            .forEach(log -> log.end(VerifyReport.Result.INCOMPLETE));
        return;
      }
      if (expected != null) {
        rowCheck.check(expected, number, leader.node.name());
        leader.hash = expected.hash();
        if (onlyReplica
            && leader.isEqualSoFar()
            && !expected.hashAfter(hasher, before).equals(expected.hash())) {
          diverged(
              leader,
              "order "
                  + number
                  + " does not match its running hash. Rebuild the damaged file: 'toyctl down && toyctl heal "
                  + leader.node.name()
                  + "'");
        }
        before = expected.hash();
      } else {
        diverged(leader, "order " + number + " is missing on the leader, " + leader.node.name());
      }
      for (ReplicaLog follower : followers) {
        if (follower.isEqualSoFar()) {
          compare(follower, next(follower), leader.node, expected, number);
        }
      }
      if (expected == null) {
        return;
      }
    }
  }

  private @Nullable LoggedOrder next(ReplicaLog log) throws InterruptedException {
    try {
      return log.cursor.next();
    } catch (IOException e) {
      log.end(VerifyReport.Result.INCOMPLETE);
      findings.add(
          "the log of "
              + log.node.name()
              + " could not be read completely: "
              + ErrorText.reason(e));
      return null;
    }
  }

  private void diverged(ReplicaLog log, String finding) {
    log.end(VerifyReport.Result.DIVERGED);
    findings.add(finding);
  }

  private void reportFirstError(ReplicaLog leader) throws IOException {
    String error = rowCheck.firstError();
    if (error != null) {
      findings.addFirst(error);
      // Do not overwrite the result INCOMPLETE. That result keeps the caller from comparing the
      // stock with orders that were read only in part.
      if (leader.isEqualSoFar()) {
        leader.end(VerifyReport.Result.DIVERGED);
      }
    }
  }

  private void compare(
      ReplicaLog follower,
      @Nullable LoggedOrder found,
      Node leader,
      @Nullable LoggedOrder expected,
      long number) {
    if (!follower.isEqualSoFar()) {
      return;
    }
    if (found != null && found.equals(expected)) {
      follower.hash = found.hash();
      return;
    }
    if (found == null && expected == null) {
      return;
    }
    diverged(
        follower,
        "order "
            + number
            + " is the first that differs: "
            + leader.name()
            + " has "
            + (expected == null ? "none" : expected)
            + ", "
            + follower.node.name()
            + " has "
            + (found == null ? "none" : found));
  }
}
