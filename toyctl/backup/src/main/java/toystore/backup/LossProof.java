package toystore.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Restore;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Decides what the moments prove that a running store does not continue
 * (docs/internals/design/backups.md).
 *
 * @param notes those of the store's data directory on this host
 */
public record LossProof(
    BackupDirectory directory,
    BackupNotes notes,
    StoreConfig config,
    NodeClient client,
    Duration timeout) {
  /** Leaves out the moments of which the store lacks only rows that may never have been its own. */
  public List<Moment> confirmed(List<Moment> ends) throws IOException, InterruptedException {
    List<Moment> confirmed = new ArrayList<>();
    for (Moment end : ends) {
      if (new BackupMarks(directory, end.backup()).confirmedIndex(end.piece()) == Long.MAX_VALUE
          || !evidence(end).lost().isEmpty()) {
        confirmed.add(end);
      }
    }
    return confirmed;
  }

  /** Stops the store if a moment proves that it lacks an order, refund, payout or call-off. */
  public void stopIfProven(List<Moment> ends) throws IOException, InterruptedException {
    SalesStop stop = new SalesStop(config, client, timeout);
    WentBack.State state = stop.state();
    for (Moment end : state.stopped() ? List.<Moment>of() : ends) {
      DroppedSales.Evidence found = evidence(end);
      DroppedSales lost = found.lost();
      if (lost.concernsMoney()
          && lost.doubts().isEmpty()
          && BackupSettings.sharesAddress(directory.fetch(end.backup()), config)
          && (found.histories().contains(state.history())
              || (found.sameStore() && isUncovered(end, stop.restores())))) {
        WentBack loss = new WentBack(lost.firstReused(List.of(end)), false);
        stop.report(new WentBack.Report(state.history(), loss));
        return;
      }
    }
  }

  /**
   * Whether no rescue can have covered a moment from the other side of a restore, and it is not the
   * moment of a trial or of a trial's original.
   *
   * @param rescues the store's restores, recoveries, heals and accepted losses
   */
  private boolean isUncovered(Moment end, List<Restore> rescues)
      throws IOException, InterruptedException {
    long endMs = end.state().timeMs();
    if (rescues.stream().noneMatch(rescue -> rescue.timeMs() >= endMs)) {
      // A trial runs in a data directory of its own.
      return new BackupMarks(directory, end.backup()).hasOrigin(notes.data());
    }
    // Only the host of the last rescue knows what that has listed, and only if it was a restore.
    // The original of a trial goes on after the restore, so its moments are later.
    BackupNotes.Restored own = notes.restored();
    return own != null
        && endMs < own.timeMs()
        && rescues.stream().filter(rescue -> rescue.timeMs() >= own.timeMs()).count() == 1
        && new OrderMajority(config.nodes(Role.ORDER), client).has(own.head());
  }

  private DroppedSales.Evidence evidence(Moment end) throws IOException, InterruptedException {
    KeptRows kept =
        new LeftBehind(directory, notes::stillComparing).keptRows(config, client, timeout);
    return DroppedSales.evidence(directory, end, kept, notes.knownRows());
  }
}
