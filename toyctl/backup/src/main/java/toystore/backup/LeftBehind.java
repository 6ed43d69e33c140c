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
 * Finds the backups that have rows which the store lacks, unless an operator has already got the
 * list of these rows (docs/internals/design/backups.md).
 *
 * <p>A known loss is an empty file in the backup, named after its last piece. So all hosts see it,
 * it outlasts the data directory, and a history that runs again counts again.
 *
 * @param progress runs often while rows are compared with a running store
 */
public record LeftBehind(BackupDirectory directory, Runnable progress) {
  public LeftBehind(BackupDirectory directory) {
    this(directory, () -> {});
  }

  /** The last moment of each backup of a store with this name, unless its loss is known. */
  List<Moment> ends(String store) throws IOException {
    List<Moment> ends = new ArrayList<>();
    for (BackupFiles backup : directory.all()) {
      if (backup.manifest().store().equals(store)) {
        Moment end = new Pieces(directory, backup).newest();
        if (!isAccepted(end)) {
          ends.add(end);
        }
      }
    }
    return ends;
  }

  boolean isAccepted(Moment end) throws IOException {
    return directory.target().list(marks(end)).contains(Long.toString(end.piece()));
  }

  private static Path marks(Moment end) {
    return end.backup().directory().resolve("dropped");
  }

  /** Records that an operator has got the list of what the store lacks of these moments. */
  public void accept(List<Moment> ends) throws IOException, InterruptedException {
    for (Moment end : ends) {
      Path mark = marks(end).resolve(Long.toString(end.piece()));
      var _ = directory.target().add(end.backup().directory(), mark, _ -> {});
    }
  }

  /** The moments of the store as it last ran from which a restore of these files drops rows. */
  public List<Moment> byRestoring(BackupFiles files) throws IOException {
    return BackupHistory.notContainedIn(files, ends(files.manifest().store()));
  }

  /** The moments that a running store does not continue. */
  public List<Moment> byStore(StoreConfig config, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    // These are read first, so that the store has applied all their rows.
    List<Moment> ends = ends(config.cluster());
    MomentReader store = new MomentReader(config, client, timeout);
    var _ = store.head();
    List<Moment> lost = new ArrayList<>();
    for (Moment end : ends) {
      if (!new StoreHistory(client, timeout)
              .isAncestor(end.head(), store.orderReplicas().getFirst())
          && !store.majority().has(end.head())) {
        lost.add(end);
      }
    }
    return lost;
  }

  /** What a running store lacks of these moments, apart from the rows with the known hashes. */
  public DroppedSales sales(
      List<Moment> ends, Set<String> known, StoreConfig config, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    return DroppedSales.of(directory, ends, keptRows(config, client, timeout), known);
  }

  KeptRows keptRows(StoreConfig config, NodeClient client, Duration timeout)
      throws IOException, InterruptedException {
    MomentReader store = new MomentReader(config, client, timeout);
    OrderHead head = store.head();
    Node leader = store.orderReplicas().getFirst();
    RowSources rows = new RowSources(_ -> {}).replicas(client, List.of(leader), 0, 0, timeout);
    return new KeptRows(head, client.archived(leader, timeout).count(), rows, progress);
  }
}
