package toystore.replica;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStorageException;
import toystore.db.log.ReplicatedState;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.StorageException;
import toystore.replica.StartDecision.RefusedException;

/**
 * Examines the files that a member still has after damage or loss. The result determines which
 * remedy the message of a refused start recommends: a heal or a restore. This class moves none of
 * the files.
 *
 * @param <S> the type of the state to which the log applies its entries
 */
record ReplicaRemains<S extends ReplicatedState>(
    MemberStorage<S> storage, Supplier<Remedies> remedies) {
  /**
   * The advice that the message of a refused start can give to the operator.
   *
   * @param heal the command line that heals this member
   * @param restore a whole sentence that tells the operator to use a backup
   */
  record Remedies(String heal, String restore) {}

  StorageException withRemedy(RefusedException refusal) {
    return new StorageException(refusal.getMessage() + ". " + remedy());
  }

  private String remedy() {
    String heal = "'" + remedies.get().heal() + "'";
    if (!storage.group().hasOneMember()) {
      return "It can rejoin while all other members run: " + heal;
    }
    try {
      return decideHeal(inspectData(_ -> {})) instanceof StartDecision.Refuse
          ? remedies.get().restore()
          : "Continue with the data that are left, which may lack the last changes: " + heal;
    } catch (StorageException | LogStorageException e) {
      return "Its remaining files cannot be checked now: "
          + e.getMessage()
          + (e.getCause() == null ? "" : ": " + e.getCause().getMessage());
    }
  }

  /**
   * Returns the condition of the H2 file of a group's only member, or fails if that member cannot
   * be healed. Moves no file.
   *
   * @param check is called with the state in the H2 file, if the file can be opened
   */
  DataFileState requireHealable(Consumer<S> check) {
    DataFileState dataState = inspectData(check);
    if (decideHeal(dataState) instanceof StartDecision.Refuse refusal) {
      throw new StorageException(refusal.message() + ". " + remedies.get().restore());
    }
    return dataState;
  }

  private DataFileState inspectData(Consumer<S> check) {
    if (!storage.data().exists()) {
      return new DataFileState.Absent();
    }
    try {
      DataFile.Opened<S> opened = storage.data().open();
      try (Database _ = opened.database()) {
        check.accept(opened.state());
        return storage.openState(opened);
      }
    } catch (DamagedFileException e) {
      return new DataFileState.Damaged(String.valueOf(e.getMessage()));
    }
  }

  static LogPosition applied(DataFileState dataState) {
    return dataState instanceof DataFileState.Open open ? open.applied() : LogPosition.NONE;
  }

  private StartDecision decideHeal(DataFileState dataState) {
    StartDecision normal = storage.policy().decide(storage.openLog(), dataState, true);
    if (!(normal instanceof StartDecision.Refuse)) {
      return normal;
    }
    Path trial = storage.raft().resolveSibling(storage.raft().getFileName() + ".trial");
    try (Closeable _ = () -> DurableFiles.deleteTree(trial)) {
      DurableFiles.deleteTree(trial);
      return storage.policy().decideWithRemains(salvage(trial, applied(dataState)), dataState);
    } catch (IOException e) {
      throw new StorageException("cannot write " + trial, e);
    }
  }

  /**
   * Returns the Raft log if it is intact. Otherwise copies a run of its intact entries to the
   * directory {@code trial}, and returns the copy. If possible, that run includes the entry at
   * {@code index}.
   */
  CheckedLogFiles.Intact intactEntries(Path trial, long index) throws IOException {
    return storage.openLog() instanceof CheckedLogFiles.Intact log
        ? log
        : salvage(trial, new LogPosition(0, index - 1));
  }

  /**
   * Lets the engine repair the Raft log as a trial, without touching the real files. An engine
   * renames the directory that it repairs, so this method gives it a new directory with symbolic
   * links to the real files.
   */
  private CheckedLogFiles.Intact salvage(Path trial, LogPosition applied) throws IOException {
    Path links = Files.createDirectories(trial.resolve("log"));
    for (Path entry : StoredFiles.list(storage.raft())) {
      Files.createSymbolicLink(links.resolve(entry.getFileName()), entry.toAbsolutePath());
    }
    return storage.engine().replaceDamaged(storage.group(), links, applied);
  }
}
