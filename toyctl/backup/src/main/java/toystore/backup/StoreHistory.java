package toystore.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.order.LoggedOrder;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Finds the backups that belong to the history of a running store, by comparing their orders and
 * journal records with those of an order replica. The store <i>continues</i> a backup if its orders
 * and its journal begin with those of the backup.
 *
 * @param timeout the time limit for one request
 */
record StoreHistory(NodeClient client, Duration timeout) {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Returns whether the orders of a backup are the first orders of the store. It is enough to
   * compare the backup's last order, because its running hash depends on all earlier orders.
   *
   * <p>It also returns false if the store has archived orders that come after the backup's last
   * order. Neither the backup nor the store has those orders, so the two together have a gap.
   *
   * @param replica an order replica
   * @throws IOException if the replica does not answer
   */
  boolean beginsWith(OrderHead backup, Node replica) throws IOException, InterruptedException {
    ArchivedOrders archived = client.archived(replica, timeout);
    if (backup.orders() <= archived.count()) {
      return backup.orders() == archived.count() && backup.orderHash().equals(archived.hash());
    }
    List<LoggedOrder> last = client.log(replica, backup.orders() - 2, 1, timeout);
    return !last.isEmpty() && last.getFirst().hash().equals(backup.orderHash());
  }

  /**
   * Returns the restore points that the store continues, according to the first replica that
   * answers. If there are none, returns all restore points, so that the caller can report what is
   * wrong with the newest one.
   */
  List<RestorePoint> own(List<RestorePoint> backups, List<Node> replicas)
      throws InterruptedException {
    List<RestorePoint> own = select(backups, RestorePoint::head, replicas, this::continues);
    return own.isEmpty() ? backups : own;
  }

  /**
   * Returns the backups whose orders are the first orders of the store; see {@link #beginsWith}.
   */
  List<BackupFiles> withFirstOrders(List<BackupFiles> backups, List<Node> replicas)
      throws InterruptedException {
    return select(backups, backup -> backup.manifest().head(), replicas, this::beginsWith);
  }

  /**
   * Returns the backups that are earlier states of the store. If a backup ends among the orders
   * that the store has archived, its last order cannot be compared, so only its journal is
   * compared.
   */
  List<BackupFiles> ancestors(List<BackupFiles> backups, List<Node> replicas)
      throws InterruptedException {
    return select(backups, backup -> backup.manifest().head(), replicas, this::isAncestor);
  }

  boolean isAncestor(OrderHead backup, Node replica) throws IOException, InterruptedException {
    return journalBeginsWith(backup, replica)
        && (beginsWith(backup, replica)
            || (backup.records() > 0
                && backup.orders() < client.archived(replica, timeout).count()));
  }

  /**
   * Returns the replicas that report a leader, or all replicas if none does. A replica without a
   * leader may have missed a restore, and may still have the old history.
   */
  List<Node> ofStore(List<Node> replicas) throws InterruptedException {
    Map<Node, ProbeResult> probes = client.probeAll(replicas, PROBE_TIMEOUT);
    List<Node> led =
        replicas.stream()
            .filter(replica ->
                probes.get(replica) instanceof ProbeResult.Answered answer
                    && answer.status().leader() != null)
            .toList();
    return led.isEmpty() ? replicas : led;
  }

  private interface Match {
    boolean test(OrderHead backup, Node replica) throws IOException, InterruptedException;
  }

  private <T> List<T> select(
      List<T> backups, Function<T, OrderHead> head, List<Node> replicas, Match match)
      throws InterruptedException {
    for (Node replica : replicas.size() > 1 ? ofStore(replicas) : replicas) {
      try {
        List<T> found = new ArrayList<>();
        for (T backup : backups) {
          if (match.test(head.apply(backup), replica)) {
            found.add(backup);
          }
        }
        return Collections.unmodifiableList(found);
      } catch (IOException _) {
        // Another replica may answer.
      }
    }
    return List.of();
  }

  /** Returns whether the journal of a backup is the beginning of the store's journal. */
  private boolean journalBeginsWith(OrderHead backup, Node replica)
      throws IOException, InterruptedException {
    return backup.records() == 0
        || client.journal(replica, backup.records() - 1, timeout).stream()
            .limit(1)
            .anyMatch(last -> last.hash().equals(backup.recordHash()));
  }

  /** Returns whether the store's orders and its journal both begin with those of a backup. */
  boolean continues(OrderHead backup, Node replica) throws IOException, InterruptedException {
    return beginsWith(backup, replica) && journalBeginsWith(backup, replica);
  }
}
