package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Finds the backups that have orders or journal records which the store lacks
 * (docs/internals/design/backups.md). It leaves out accepted losses. A loss is accepted once an
 * operator has received the list of the lost sales.
 *
 * <p>An accepted loss is recorded as an empty file {@code dropped/N} in the backup, where N is the
 * number of the backup's last increment. So all hosts see the acceptance, and it survives the loss
 * of the data directory. If an old host comes back and adds more increments to that backup, N is
 * not the last number any more, and the loss is reported again.
 *
 * @param progress called often while rows are compared with a running store
 */
public record LossFinder(BackupDirectory directory, Runnable progress) {
  public LossFinder(BackupDirectory directory) {
    this(directory, () -> {});
  }

  /**
   * Returns the last restore point of each backup whose store has this name, except the restore
   * points whose loss is accepted.
   */
  List<RestorePoint> ends(String store) throws IOException {
    List<RestorePoint> ends = new ArrayList<>();
    for (BackupFiles backup : directory.all()) {
      if (backup.manifest().store().equals(store)) {
        RestorePoint end = new Increments(directory, backup).newest();
        if (!isAccepted(end)) {
          ends.add(end);
        }
      }
    }
    return ends;
  }

  boolean isAccepted(RestorePoint end) throws IOException {
    return directory.target().list(marks(end)).contains(Long.toString(end.increment()));
  }

  private static Path marks(RestorePoint end) {
    return end.backup().directory().resolve("dropped");
  }

  /**
   * Marks the loss of these restore points as accepted: an operator has received the list of their
   * sales that the store lacks.
   */
  public void accept(List<RestorePoint> ends) throws IOException, InterruptedException {
    for (RestorePoint end : ends) {
      Path mark = marks(end).resolve(Long.toString(end.increment()));
      var _ = directory.target().add(end.backup().directory(), mark, _ -> {});
    }
  }

  /**
   * Returns the last restore point of each backup that has data which a restore of {@code files}
   * would lose. Accepted losses are left out.
   */
  public List<RestorePoint> byRestoring(BackupFiles files) throws IOException {
    return BackupHistory.notContainedIn(files, ends(files.manifest().store()));
  }

  /**
   * Returns the last restore point of each backup that has orders or records which the running
   * store lacks. Accepted losses are left out.
   */
  public List<RestorePoint> byStore(StoreConfig config, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    // Read the restore points before asking the store. Otherwise a restore point could have rows
    // that are merely newer than the store's answer.
    List<RestorePoint> ends = ends(config.cluster());
    RestorePointReader store = new RestorePointReader(config, client, timeout);
    var _ = store.head();
    List<RestorePoint> lost = new ArrayList<>();
    for (RestorePoint end : ends) {
      if (!new StoreHistory(client, timeout)
              .isAncestor(end.head(), store.orderReplicas().getFirst())
          && !store.majority().has(end.head())) {
        lost.add(end);
      }
    }
    return lost;
  }

  /**
   * Returns the changes in these restore points that the running store lacks, except the rows whose
   * running hashes are in {@code known}.
   */
  public DroppedSales sales(
      List<RestorePoint> ends,
      Set<String> known,
      StoreConfig config,
      NodeClient client,
      Duration timeout)
      throws IOException, InterruptedException {
    return DroppedSales.of(directory, ends, keptRows(config, client, timeout), known);
  }

  KeptRows keptRows(StoreConfig config, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    RestorePointReader store = new RestorePointReader(config, client, timeout);
    OrderHead head = store.head();
    Node leader = store.orderReplicas().getFirst();
    RowSources rows = new RowSources(_ -> {}).replicas(client, List.of(leader), 0, 0, timeout);
    return new KeptRows(head, client.archived(leader, timeout).count(), rows, progress);
  }
}
