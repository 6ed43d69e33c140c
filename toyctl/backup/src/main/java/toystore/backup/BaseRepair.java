package toystore.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.catalog.Stock;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Repairs a damaged full backup in a temporary copy, so that its increments can still be restored.
 * The orders and journal records come from its intact files and from other backups.
 *
 * <p>The backup's first increment provides the rest. It states the counts and hashes with which the
 * orders and records of the full backup must end, and it contains all products and the settings.
 */
final class BaseRepair implements PieceFile.Sink {
  private final List<Stock> products = new ArrayList<>();
  private PieceFile.@Nullable Header first;

  private BaseRepair() {}

  /**
   * Returns a substitute for a backup whose manifest cannot be read. The substitute's manifest is
   * derived from the backup's first increment, and treats all files of the full backup as damaged.
   * Returns null if the first increment cannot be read.
   *
   * @param other another backup in the same directory, which provides the name of the store
   */
  static @Nullable BackupFiles withoutManifest(
      BackupDirectory directory, Path backup, BackupFiles other) {
    BaseRepair piece = new BaseRepair();
    try {
      var _ =
          new Pieces(directory, BackupFiles.assuming(backup, other.manifest()))
              .read(1, null, piece);
    } catch (IOException _) {
      return null;
    }
    Moment.State state = requireNonNull(piece.first).before();
    OrderHead head = state.head();
    String unknown = BackupFiles.MANIFEST;
    return BackupFiles.assuming(
        backup,
        new BackupManifest(
            BackupManifest.FORMAT,
            Instant.ofEpochSecond(state.timeMs() / 1000).toString(),
            other.manifest().store(),
            new BackupManifest.Orders(head.orders(), head.orderHash(), head.index(), List.of()),
            new BackupManifest.Products(unknown, 0, 0, ""),
            new BackupManifest.Changes(unknown, state.changes(), ""),
            new BackupManifest.Journal(unknown, head.records(), head.recordHash(), "", null),
            null,
            new BackupManifest.Taken(state.timeMs(), state.lastChange(), null)));
  }

  /**
   * Returns a repaired temporary copy of {@code base} if that backup is damaged. Returns {@code
   * base} itself if it is intact, has no readable first increment, or cannot be repaired.
   */
  static BackupFiles intact(BackupDirectory directory, BackupFiles base)
      throws IOException, InterruptedException {
    BaseRepair piece = new BaseRepair();
    try {
      var _ = new Pieces(directory, base).read(1, null, piece);
    } catch (PieceFile.UnreadableException _) {
      return base;
    }
    PieceFile.Header first = requireNonNull(piece.first);
    try {
      BackupIntegrity.requireUnchanged(base);
      if (first.whole() && !first.before().equals(Moment.of(base).state())) {
        throw new IOException(BackupFiles.MANIFEST + " does not fit the first piece");
      }
      return base;
    } catch (IOException damage) {
      for (Moment donor : donors(directory, base)) {
        BackupFiles repaired = piece.tryWith(directory, base, donor, first);
        if (repaired != null) {
          directory
              .warnings()
              .accept(
                  BackupIntegrity.damaged(base, damage)
                      + "; its rows were taken from "
                      + donor.name());
          return repaired;
        }
      }
      return base;
    }
  }

  /**
   * Returns the restore points from which a repair can take orders and records, in the sequence in
   * which to try them. The damaged backup itself comes first, because its intact files may be
   * enough. The backups that are closest to it in size come next, because they most likely have the
   * missing rows.
   */
  private static List<Moment> donors(BackupDirectory directory, BackupFiles base)
      throws IOException {
    List<Moment> donors = new ArrayList<>(List.of(Moment.of(base)));
    for (BackupFiles other : directory.all(_ -> {})) {
      if (!other.directory().equals(base.directory())) {
        donors.add(new Pieces(directory, other).newest());
      }
    }
    donors.sort(Comparator.comparingLong(one -> Math.abs(one.rows() - Moment.of(base).rows())));
    return donors;
  }

  private @Nullable BackupFiles tryWith(
      BackupDirectory directory, BackupFiles base, Moment donor, PieceFile.Header first)
      throws InterruptedException {
    try {
      BackupFiles other = PieceJoin.join(directory, directory.fetch(donor.backup()), donor);
      List<BackupFiles> both = List.of(base, other);
      RowSources rows = new RowSources(_ -> {}).ordersOf(both).recordsOf(both);
      BackupFiles repaired =
          new PartialBackup(
                  rows, hasChanges(base, first) ? base : other, products, first.settings())
              .write(directory, BackupDirectory.name(base) + "+0", first.before());
      return Moment.of(repaired).state().equals(first.before()) ? repaired : null;
    } catch (IOException | ToyctlException _) {
      return null;
    }
  }

  private static boolean hasChanges(BackupFiles base, PieceFile.Header first) {
    try (ChangesFile _ = base.changes()) {
      return base.manifest().changes().count() == first.before().changes();
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void header(PieceFile.Header header) {
    first = header;
  }

  @Override
  public void product(Stock product) {
    products.add(product);
  }
}
