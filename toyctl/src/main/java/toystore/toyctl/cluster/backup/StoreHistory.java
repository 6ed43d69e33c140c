package toystore.toyctl.cluster.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.config.Topology.Node;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.message.ArchivedOrders;
import toystore.protocol.message.LoggedOrder;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Compares the orders of a running store with those of a backup.
 *
 * @param timeout the time limit for one request
 */
record StoreHistory(NodeClient client, Duration timeout) {
  /**
   * Whether the orders of a backup are the first orders of the store. One order is enough for this
   * comparison, because its running hash depends on all earlier orders.
   *
   * @param replica an order replica
   * @return false also if the backup lacks archived orders, because the store cannot complete it
   * @throws IOException if the replica does not answer
   */
  boolean beginsWith(BackupManifest.Orders backup, Node replica)
      throws IOException, InterruptedException {
    ArchivedOrders archived = client.archived(replica, timeout);
    if (backup.count() <= archived.count()) {
      return backup.count() == archived.count() && backup.hash().equals(archived.hash());
    }
    List<LoggedOrder> last = client.log(replica, backup.count() - 2, 1, timeout).orders();
    return !last.isEmpty() && last.getFirst().hash().equals(backup.hash());
  }

  /**
   * The backups that the store continues, as far as the first replica that answers knows. If there
   * are none, returns all, so that the caller can say what is wrong with the newest one.
   */
  List<BackupFiles> own(List<BackupFiles> backups, List<Node> replicas)
      throws InterruptedException {
    List<BackupFiles> own =
        select(
            backups,
            replicas,
            (backup, replica) ->
                beginsWith(backup.orders(), replica)
                    && journalBeginsWith(backup.journal(), replica));
    return own.isEmpty() ? backups : own;
  }

  /** The backups that {@link #beginsWith} accepts. */
  List<BackupFiles> withFirstOrders(List<BackupFiles> backups, List<Node> replicas)
      throws InterruptedException {
    return select(backups, replicas, (backup, replica) -> beginsWith(backup.orders(), replica));
  }

  /** The backups of this store. The journal alone decides for those that end in archived orders. */
  List<BackupFiles> ancestors(List<BackupFiles> backups, List<Node> replicas)
      throws InterruptedException {
    return select(
        backups,
        replicas,
        (backup, replica) ->
            journalBeginsWith(backup.journal(), replica)
                && (beginsWith(backup.orders(), replica)
                    || (backup.journal() != null
                        && backup.orders().count() < client.archived(replica, timeout).count())));
  }

  private interface Match {
    boolean test(BackupManifest backup, Node replica) throws IOException, InterruptedException;
  }

  private static List<BackupFiles> select(
      List<BackupFiles> backups, List<Node> replicas, Match match) throws InterruptedException {
    for (Node replica : replicas) {
      try {
        List<BackupFiles> found = new ArrayList<>();
        for (BackupFiles backup : backups) {
          if (match.test(backup.manifest(), replica)) {
            found.add(backup);
          }
        }
        return found;
      } catch (IOException _) {
        // Another replica may answer.
      }
    }
    return List.of();
  }

  /** Whether the journal of a backup is the beginning of the store's journal. */
  boolean journalBeginsWith(BackupManifest.@Nullable Journal backup, Node replica)
      throws IOException, InterruptedException {
    return backup == null
        || client.journal(replica, backup.count() - 1, timeout).stream()
            .limit(1)
            .anyMatch(last -> last.hash().equals(backup.hash()));
  }
}
