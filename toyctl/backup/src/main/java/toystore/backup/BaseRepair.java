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
final class BaseRepair implements IncrementFile.Sink {
  private final List<Stock> products = new ArrayList<>();
  private IncrementFile.@Nullable Header first;

  private BaseRepair() {}

  /**
   * Returns a substitute for a backup whose manifest cannot be read. The substitute's manifest is
   * derived from the backup's first increment. The other files of the full backup count as damaged,
   * so a repair must take the orders and journal records from other backups. Returns null if the
   * first increment cannot be read.
   *
   * @param other another backup in the same directory, which provides the name of the store
   */
  static @Nullable BackupFiles withoutManifest(
      BackupDirectory directory, Path backup, BackupFiles other) {
    BaseRepair firstIncrement = new BaseRepair();
    try {
      var _ =
          new Increments(directory, BackupFiles.withManifest(backup, other.manifest()))
              .read(1, null, firstIncrement);
    } catch (IOException _) {
      return null;
    }
    RestorePoint.State state = requireNonNull(firstIncrement.first).before();
    OrderHead head = state.head();
    String unknown = BackupFiles.MANIFEST;
    return BackupFiles.withManifest(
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
    BaseRepair firstIncrement = new BaseRepair();
    try {
      var _ = new Increments(directory, base).read(1, null, firstIncrement);
    } catch (IncrementFile.UnreadableException _) {
      return base;
    }
    IncrementFile.Header first = requireNonNull(firstIncrement.first);
    try {
      BackupIntegrity.requireUnchanged(base);
      if (first.whole() && !first.before().equals(RestorePoint.of(base).state())) {
        throw new IOException(BackupFiles.MANIFEST + " does not fit the first increment");
      }
      return base;
    } catch (IOException damage) {
      for (RestorePoint donor : donors(directory, base)) {
        BackupFiles repaired = firstIncrement.tryWith(directory, base, donor, first);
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
  private static List<RestorePoint> donors(BackupDirectory directory, BackupFiles base)
      throws IOException {
    List<RestorePoint> donors = new ArrayList<>(List.of(RestorePoint.of(base)));
    for (BackupFiles other : directory.all(_ -> {})) {
      if (!other.directory().equals(base.directory())) {
        donors.add(new Increments(directory, other).newest());
      }
    }
    donors.sort(
        Comparator.comparingLong(one -> Math.abs(one.rows() - RestorePoint.of(base).rows())));
    return donors;
  }

  private @Nullable BackupFiles tryWith(
      BackupDirectory directory, BackupFiles base, RestorePoint donor, IncrementFile.Header first)
      throws InterruptedException {
    try {
      BackupFiles other = IncrementJoin.join(directory, directory.fetch(donor.backup()), donor);
      List<BackupFiles> both = List.of(base, other);
      RowSources rows = new RowSources(_ -> {}).ordersOf(both).recordsOf(both);
      BackupFiles repaired =
          new PartialBackup(
                  rows, hasChanges(base, first) ? base : other, products, first.settings())
              .write(directory, BackupDirectory.name(base) + "+0", first.before());
      return RestorePoint.of(repaired).state().equals(first.before()) ? repaired : null;
    } catch (IOException | ToyctlException _) {
      return null;
    }
  }

  private static boolean hasChanges(BackupFiles base, IncrementFile.Header first) {
    try (ChangesFile _ = base.changes()) {
      return base.manifest().changes().count() == first.before().changes();
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void header(IncrementFile.Header header) {
    first = header;
  }

  @Override
  public void product(Stock product) {
    products.add(product);
  }
}
