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
 * Decides what the moments prove that a running store does not continue
 * (docs/internals/design/backups.md).
 *
 * <p>It reads each moment only once, so it serves one comparison. Not thread-safe.
 */
public final class LossProof {
  private final BackupDirectory directory;
  private final BackupNotes notes;
  private final StoreConfig config;
  private final NodeClient client;
  private final Duration timeout;
  private final Map<Moment, DroppedSales.Evidence> read = new HashMap<>();

  /**
   * @param notes those of the store's data directory on this host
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

  /** Keeps a moment if the store lacks a row of it that a majority of the replicas once had. */
  public List<Moment> confirmed(List<Moment> ends) throws IOException, InterruptedException {
    List<Moment> confirmed = new ArrayList<>();
    for (Moment end : ends) {
      if (BackupMarks.confirmedIndex(directory, end) == Long.MAX_VALUE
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
              || (found.sameStore() && provesAcrossRestore(end, stop.restores())))) {
        WentBack loss = new WentBack(lost.firstReused(List.of(end)), false);
        stop.report(new WentBack.Report(state.history(), loss));
        return;
      }
    }
  }

  /**
   * Whether a moment proves a loss although a restore lies between it and the store. That needs two
   * things: the store itself has written the moment, and the operator has yet to learn of the loss.
   *
   * @param rescues the store's restores, recoveries, heals and accepted losses
   */
  private boolean provesAcrossRestore(Moment end, List<Restore> rescues)
      throws IOException, InterruptedException {
    long endMs = end.state().timeMs();
    List<Restore> later = rescues.stream().filter(rescue -> rescue.timeMs() >= endMs).toList();
    if (later.isEmpty()) {
      // A trial runs in a data directory of its own.
      return BackupMarks.hasOrigin(directory, end.backup(), notes.data());
    }
    // Any rescue after the moment may have listed the loss. This host knows only its own restore.
    // The original of a trial goes on after the restore, so its moments are later.
    BackupNotes.Restored own = notes.restored();
    return own != null
        && endMs < own.timeMs()
        && later.size() == 1
        && later.getFirst().timeMs() >= own.timeMs()
        && new OrderMajority(config.nodes(Role.ORDER), client).has(own.head());
  }

  private DroppedSales.Evidence evidence(Moment end) throws IOException, InterruptedException {
    DroppedSales.Evidence found = read.get(end);
    if (found == null) {
      KeptRows kept =
          new LeftBehind(directory, notes::stillComparing).keptRows(config, client, timeout);
      found = DroppedSales.evidence(directory, end, kept, notes.knownRows());
      read.put(end, found);
    }
    return found;
  }
}
