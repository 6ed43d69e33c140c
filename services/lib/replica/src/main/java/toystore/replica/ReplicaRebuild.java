package toystore.replica;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.ReplicatedState;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.Database;
import toystore.db.storage.OpeningRecord;
import toystore.db.storage.Quarantine;
import toystore.db.storage.StorageException;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.settings.NodeChanges;
import toystore.settings.RecoveryFiles;

/**
 * Builds a new H2 file for the only member of a group, from a backup and from the intact parts of
 * the member's own files. The new file is built beside the old file and replaces it atomically, so
 * an interrupted rebuild can be started again.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
public final class ReplicaRebuild<S extends ReplicatedState> {
  /** The additional recovery steps of a service whose state can be rebuilt from a backup. */
  public interface FromBackup<S> extends ReplicaRecovery.Reconciliation<S> {
    /** Returns whether an intact state already contains all rows of the backup. */
    boolean contains(S state, BackupManifest backup);

    /**
     * Fills an empty state from the backup, the old H2 file and the Raft log. Fails unless these
     * sources belong to the same history.
     *
     * @param old the member's existing H2 file, or null if that file is missing or cannot be opened
     */
    Outcome rebuild(S empty, Path backup, @Nullable Database old, LogRemains log)
        throws IOException;
  }

  /** Provides the intact entries of a Raft log that may be damaged. */
  @FunctionalInterface
  public interface LogRemains {
    /**
     * Returns a run of consecutive intact entries. If possible, the run includes the entry at
     * {@code index}.
     */
    CheckedLogFiles.Intact from(long index) throws IOException;
  }

  /**
   * The result of a rebuild.
   *
   * @param logContinues whether the existing Raft log continues the new state without a gap; if
   *     not, the log is quarantined
   */
  public record Outcome(boolean logContinues, List<String> warnings) {}

  private final ReplicaRemains<S> remains;
  private final Path raft;
  private final DataFile<S> data;
  private final FromBackup<S> rows;
  private final Path backup;

  ReplicaRebuild(
      ReplicaRemains<S> remains, Path raft, DataFile<S> data, FromBackup<S> rows, Path backup) {
    this.remains = remains;
    this.raft = raft;
    this.data = data;
    this.rows = rows;
    this.backup = backup;
  }

  /**
   * Checks that no rebuild is needed: fails unless the H2 file is intact and contains all rows of
   * the backup. Moves no file.
   */
  void requireNoRebuildNeeded() throws IOException {
    BackupManifest manifest = BackupFiles.open(backup).manifest();
    DataFileState found =
        remains.requireHealable(state -> {
          if (!rows.contains(state, manifest)) {
            throw new StorageException("its H2 file lacks rows of the backup");
          }
          try {
            rows.check(state, true);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    if (!(found instanceof DataFileState.Open)) {
      throw new StorageException("its H2 file is damaged or missing");
    }
  }

  void run(RecoveryFiles files) throws IOException {
    Path work = raft.resolveSibling("rebuild");
    // A damaged length field in the old H2 file can make H2 run out of memory, which ends the
    // process. The OpeningRecord leaves evidence of such a crash on the disk. The next attempt
    // finds that evidence, and rebuilds without reading the old file.
    OpeningRecord reading = new OpeningRecord(work.resolve("old"));
    boolean unreadable = reading.showsDamage();
    DurableFiles.deleteTree(work);
    try (Closeable _ = () -> DurableFiles.deleteTree(work)) {
      DataFile<S> rebuilt = data.in(Files.createDirectories(work));
      DataFile.Opened<S> empty = rebuilt.open();
      Outcome outcome;
      reading.begin();
      try (Closeable _ = reading::end;
          Database _ = empty.database();
          Database old = unreadable ? null : data.openRemains()) {
        outcome =
            rows.rebuild(empty.state(), backup, old, index -> remains.intactEntries(work, index));
        var _ = empty.state().persist().join();
      }

      // Before the new H2 file replaces the old file, store the warnings and write plan.json, which
      // marks the recovery as unfinished. No node starts while plan.json exists. That file stays
      // until toyctl has recounted the stock and has shown the warnings to the operator.
      files.writePlan(NodeChanges.NONE);
      files.warn(outcome.warnings());
      if (!outcome.logContinues() && Files.exists(raft)) {
        var _ = Quarantine.setAside(raft);
      }
      data.replaceBy(rebuilt);
    }
  }
}
