package toystore.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Restore;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Decides whether the backups prove that a running store has lost sales, and stops its sales if
 * they do (docs/internals/design/backups.md). Its input is the restore points that have orders or
 * journal records which the store lacks.
 *
 * <p>Not every such restore point proves a loss. Its last rows may never have been committed. Or it
 * may belong to a trial: a restored copy that runs beside the original store.
 *
 * <p>This class caches what it reads of each restore point, so use a new instance for each
 * comparison. Not thread-safe.
 */
public final class LossProof {
  private final BackupDirectory directory;
  private final BackupNotes notes;
  private final StoreConfig config;
  private final NodeClient client;
  private final Duration timeout;
  private final Map<RestorePoint, DroppedSales.Evidence> read = new HashMap<>();

  /**
   * @param notes the notes in the store's data directory on this host
   */
  public LossProof(
      BackupDirectory directory,
      BackupNotes notes,
      StoreConfig config,
      NodeClient client,
      Duration timeout) {
    this.directory = directory;
    this.notes = notes;
    this.config = config;
    this.client = client;
    this.timeout = timeout;
  }

  /**
   * Returns those of the restore points that have a committed row which the store lacks. A row is
   * an order or a journal record, and it counts as committed if a majority of the replicas is known
   * to have had it.
   */
  public List<RestorePoint> confirmed(List<RestorePoint> ends)
      throws IOException, InterruptedException {
    List<RestorePoint> confirmed = new ArrayList<>();
    for (RestorePoint end : ends) {
      if (BackupMarks.confirmedIndex(directory, end) == Long.MAX_VALUE
          || !evidence(end).lost().isEmpty()) {
        confirmed.add(end);
      }
    }
    return confirmed;
  }

  /**
   * Stops the store's sales if one of the restore points proves that the store has lost an order, a
   * refund, a payout or a call-off.
   */
  public void stopIfProven(List<RestorePoint> ends) throws IOException, InterruptedException {
    SalesStop stop = new SalesStop(config, client, timeout);
    WentBack.State state = stop.state();
    for (RestorePoint end : state.stopped() ? List.<RestorePoint>of() : ends) {
      DroppedSales.Evidence found = evidence(end);
      DroppedSales lost = found.lost();
      if (lost.concernsMoney()
          && lost.doubts().isEmpty()
          && BackupSettings.sharesAddress(directory.fetch(end.backup()), config)
          && (found.histories().contains(state.history())
              || (found.sameStore() && provesAcrossRestore(end, stop.restores())))) {
        WentBack loss = new WentBack(lost.firstReused(List.of(end)), false);
        stop.report(new WentBack.Report(state.history(), loss));
        return;
      }
    }
  }

  /**
   * Returns whether a restore point from another history than the store's current one proves a
   * loss. The histories differ if the store, or the copy from which the restore point comes, was
   * restored. Two conditions must hold: the restore point comes from this store and not from a
   * trial, and the operator has not yet been told of the loss.
   *
   * @param rescues the events in the store's journal at which an operator was told that data may be
   *     lost: restores, recoveries, heals and accepted losses
   */
  private boolean provesAcrossRestore(RestorePoint end, List<Restore> rescues)
      throws IOException, InterruptedException {
    long endMs = end.state().timeMs();
    List<Restore> later = rescues.stream().filter(rescue -> rescue.timeMs() >= endMs).toList();
    if (later.isEmpty()) {
      // The store has had no restore or other rescue since the restore point was made. So it only
      // remains to rule out a trial. A trial runs in another data directory, so check that the
      // backup was made from this data directory on this host.
      return BackupMarks.hasOrigin(directory, end.backup(), notes.data());
    }
    // The store has had at least one rescue since the restore point was made. That rescue may
    // already have listed the missing sales for the operator, and listed sales prove no new loss.
    // This host knows only one such list: that of the restore which created its data directory.
    // evidence() has left out the sales on that list. So the remaining sales prove a loss only if
    // that restore is the only rescue since the restore point.
    //
    // The restore point must also be older than that restore. Otherwise this store could be a
    // trial, and the restore point could contain sales that the original store has made since. The
    // trial has not lost those sales.
    BackupNotes.Restored own = notes.restored();
    return own != null
        && endMs < own.timeMs()
        && later.size() == 1
        && later.getFirst().timeMs() >= own.timeMs()
        && new OrderMajority(config.nodes(Role.ORDER), client).has(own.head());
  }

  private DroppedSales.Evidence evidence(RestorePoint end)
      throws IOException, InterruptedException {
    DroppedSales.Evidence found = read.get(end);
    if (found == null) {
      KeptRows kept =
          new LossFinder(directory, notes::stillComparing).keptRows(config, client, timeout);
      found = DroppedSales.evidence(directory, end, kept, notes.knownRows());
      read.put(end, found);
    }
    return found;
  }
}
