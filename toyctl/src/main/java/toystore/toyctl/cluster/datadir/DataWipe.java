package toystore.toyctl.cluster.datadir;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import toystore.db.log.files.DurableFiles;
import toystore.internal.message.RehearsalCue;
import toystore.internal.stored.ticket.DroppedTicket;
import toystore.internal.stored.token.EndedTokens;
import toystore.runtime.logs.RotatedLog;
import toystore.runtime.notes.BackupState;
import toystore.settings.EngineChange;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.RecordedZone;
import toystore.settings.RecoveryFiles;
import toystore.settings.RememberedSettings;
import toystore.settings.StoreConfig;

/** Deletes the files that a store has created in its data directory, and no others. */
public final class DataWipe {
  /**
   * Matches the names of the files that a node creates in its directory. These are:
   *
   * <ul>
   *   <li>the H2 file, and the list of its unsynced writes;
   *   <li>copies of the parts of the H2 file that crash recovery has overwritten;
   *   <li>the markers which say that the H2 file is damaged or is being opened;
   *   <li>the Raft log;
   *   <li>incomplete and quarantined copies of all these files;
   *   <li>the files {@code owner} and {@code founding.json};
   *   <li>the directory of a rehearsal (a warm-up with simulated purchases), which a crash can
   *       leave behind.
   * </ul>
   */
  private static final Pattern MADE_BY_NODES =
      Pattern.compile(
          "(orders|catalog)\\.((mv|trace)\\.db|unsynced|overwritten|damaged|opening).*|raft(\\.converted|\\.previous|\\.trial)?(\\.new|\\.quarantine-.*)?|founding\\.json(\\.new)?|owner(\\.old\\d*)?|"
              + RehearsalCue.DIRECTORY);

  /**
   * The name of the file that lists the sales which a restore has dropped, because they were made
   * after its restore point.
   */
  public static final String DROPPED_SALES = "dropped-by-restore.csv";

  private static final Pattern MADE_BY_BACKUPS =
      Pattern.compile(
          "following-\\p{XDigit}{8}\\.json.*|last-restore\\.json|dropped-by-restore\\.(csv|json)|missing-sales(\\.json|\\.known|\\.pending|-.*\\.csv)");

  private static final Pattern MADE_BY_MONITORING =
      Pattern.compile("prometheus|prometheus\\.yml|targets\\.json.*|grafana|provisioning");

  /**
   * Matches the directories in a node's directory {@code raft}. The name of each directory is the
   * id of a group.
   */
  private static final Pattern GROUP = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4,12}){4}");

  private DataWipe() {}

  /**
   * Deletes the data, log files and run files of all nodes, and then {@code cluster.json}. The
   * caller must hold the lock of the data directory, so that no other process starts nodes at the
   * same time.
   */
  public static void contents(Path data, StoreConfig config) throws IOException {
    RunFiles runs = new RunFiles(data);
    Path logs = NodeLog.directory(data);
    Path members = MembershipMarkers.directory(data);
    // Also wipe each replica that has a marker file in members/, even if config does not list it.
    // An early version of toyctl did not record the nodes in the data directory. So if it started
    // the store with a settings file, config can lack the nodes from that file.
    Set<String> nodes = new LinkedHashSet<>(MembershipMarkers.names(data));
    config.nodes().forEach(node -> nodes.add(node.name()));
    config.topology().changes().removed().forEach(node -> nodes.add(node.name()));
    for (String node : nodes) {
      node(data, node);
    }
    new RotatedLog(NodeLog.path(data, RunFiles.SUPERVISOR)).delete();
    Files.deleteIfExists(runs.supervisorPath());
    new StartObstacles(data).clear();
    Files.deleteIfExists(runs.firstProductsPath());
    for (String program : MonitoringData.PROGRAMS) {
      new RotatedLog(NodeLog.path(data, program)).delete();
      runs.deleteMonitoringProgram(program);
    }
    Path monitoring = MonitoringData.directory(data);
    deleteEntries(monitoring, MADE_BY_MONITORING);
    deleteIfEmpty(monitoring);
    deleteIfEmpty(members);
    deleteIfEmpty(logs);
    RestoreDirectory.deleteAbandoned(data);
    Files.deleteIfExists(EngineChange.file(data));
    Files.deleteIfExists(data.resolve(EndedTokens.FILE));
    Files.deleteIfExists(data.resolve(DroppedTicket.FILE));
    new RecoveryFiles(data).delete();
    Files.deleteIfExists(BackupState.createFile(data));
    Files.deleteIfExists(BackupState.checkFile(data));
    Files.deleteIfExists(NodeChanges.file(data));
    Files.deleteIfExists(RememberedSettings.pointer(data));
    Files.deleteIfExists(RememberedSettings.sparePointer(data));
    Files.deleteIfExists(RememberedSettings.restored(data));
    Files.deleteIfExists(RecordedZone.file(data));
    RestoreDirectory.deleteAbandoned(RestoreDirectory.wholeStore(data));
    // Delete cluster.json after the data. If the deletion is interrupted, this file still shows to
    // which store the remaining files belong.
    Files.deleteIfExists(RecordedSettings.file(data));
    // Delete the files of the backup commands after cluster.json. One of them is the status file of
    // the continuous backup, which a running continuous backup writes again as long as cluster.json
    // exists.
    deleteEntries(data, MADE_BY_BACKUPS);
    // Delete the lock file last: as soon as it is gone, another process can take the lock.
    Files.deleteIfExists(runs.lockPath());
    deleteIfEmpty(runs.directory());
  }

  /** Deletes the data, log files and run file of one node. The node must not be running. */
  public static void node(Path data, String node) throws IOException {
    deleteEntries(data.resolve(node), MADE_BY_NODES);
    deleteIfEmpty(data.resolve(node));
    RestoreDirectory.deleteAbandoned(data.resolve(node));
    Path log = NodeLog.path(data, node);
    new RotatedLog(log).delete();
    Files.deleteIfExists(NodeLog.reservePath(log));
    Files.deleteIfExists(NodeLog.crashPath(data, node));
    Files.deleteIfExists(MembershipMarkers.directory(data).resolve(node));
    new RunFiles(data).delete(node);
  }

  /**
   * Deletes the entries of a directory whose names match the pattern. Also works if the directory
   * is a symbolic link to a directory on another disk.
   */
  private static void deleteEntries(Path directory, Pattern names) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        if (names.matcher(String.valueOf(entry.getFileName())).matches()) {
          if (Files.isSymbolicLink(entry)) {
            // A user has moved the Raft log to another directory and linked to it. That directory
            // might also contain unrelated files, so delete only the directories of Raft groups
            // there.
            deleteEntries(entry, GROUP);
          }
          DurableFiles.deleteTree(entry);
        }
      }
    }
  }

  /**
   * Deletes a directory if it is empty. If the path is a symbolic link to a directory, the link is
   * kept, so that a new store in this data directory uses the same location.
   */
  private static void deleteIfEmpty(Path directory) throws IOException {
    try {
      if (!Files.isSymbolicLink(directory)) {
        Files.deleteIfExists(directory);
      }
    } catch (FileSystemException _) {
      // The directory contains files that do not belong to the store, or it is a mount point.
    }
  }
}
