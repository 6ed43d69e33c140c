package toystore.toyctl.cluster.datadir;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.runtime.notes.Rescues;
import toystore.settings.RecordedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Finds problems that keep the nodes of a data directory from starting, such as a full or unmounted
 * disk. These problems occur before any node can write a reason to its log file.
 */
public final class StartObstacles {
  /**
   * A disk with fewer free bytes than this is reported as full. The limit is above zero because a
   * disk on which writes fail can still report a few free blocks.
   */
  private static final long FULL_BYTES = 1 << 20;

  private final Path data;
  private final Path failureFile;

  /**
   * The marker file that {@link #permitNewStore} creates. The file is empty so that it does not
   * block a restore, which refuses a data directory that contains any non-empty file.
   */
  private final Path newStorePermit;

  public StartObstacles(Path data) {
    this.data = data;
    this.failureFile = new RunFiles(data).directory().resolve("start-failure");
    this.newStorePermit = data.resolve("new-store");
  }

  /**
   * Returns a warning if the data directory contains no store, and otherwise empty. One possible
   * cause is that the directory is the mount point of a disk that is not mounted.
   */
  public Optional<String> missingStore() throws IOException {
    return Files.notExists(RecordedSettings.file(data)) && MembershipMarkers.names(data).isEmpty()
        ? Optional.of(data + " contains no store; if it should, check that its disk is mounted")
        : Optional.empty();
  }

  /**
   * Returns whether a replica has ever run in this directory. This also works if {@code
   * cluster.json} is lost.
   */
  public boolean hasMembers() {
    return Files.exists(MembershipMarkers.directory(data));
  }

  /**
   * Allows the store's systemd service to create a new store in this directory. The permit is valid
   * once: the next start of nodes deletes it.
   */
  public void permitNewStore() throws IOException {
    DurableFiles.replaceShared(newStorePermit, new byte[0]);
  }

  /**
   * Throws an exception if the directory contains no store and {@link #permitNewStore} was not
   * called. Without this check, the systemd service would create a new store that nobody has asked
   * for.
   */
  public void requireStore() throws IOException {
    Optional<String> missing = missingStore();
    if (missing.isPresent() && !Files.exists(newStorePermit)) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "nothing was started",
          missing.get() + "; 'toyctl backup restore' or 'toyctl up' creates a store",
          "findmnt --target " + ShellWord.quoted(data));
    }
  }

  /**
   * Refuses to create a new store in a directory whose earlier store has vanished, because the new
   * store would sell the same stock again. The signs of an earlier store are nodes that still run,
   * or backups next to the directory.
   *
   * <p>If there are backups and the directory itself still exists, as it does after {@code toyctl
   * down --wipe}, this method only warns.
   *
   * @param running the nodes that were started with this directory and still run
   */
  public void checkNewStore(StoreConfig config, List<String> running, Consumer<String> warnings) {
    if (Files.isDirectory(MembershipMarkers.directory(data))) {
      return;
    }
    if (!running.isEmpty()) {
      throw new ToyctlException(
          ExitCode.IN_USE,
          "nothing was started",
          data + " has lost its store, but these nodes still run: " + String.join(", ", running),
          "toyctl status");
    }
    File backups = new File(data.toAbsolutePath().normalize() + "-backups");
    File[] found = backups.listFiles(backup -> new File(backup, BackupFiles.MANIFEST).exists());
    // In a store on several hosts, an empty directory is no risk: its replicas fetch their data
    // from the other hosts.
    boolean oneHost = config.nodes().stream().map(Topology.Node::host).distinct().count() == 1;
    if (found == null || found.length == 0 || !oneHost) {
      return;
    }
    String risk = backups + " has backups of a store, and a new one knows none of its sales";
    if (Files.exists(data)) {
      warnings.accept(data + " contains no store, but " + risk);
    } else {
      throw new ToyctlException(
          ExitCode.FAILED,
          "nothing was started",
          ("%s does not exist, but %s. If you have moved the directory, name it with --data."
                  + " For a new store, run 'mkdir %s' first")
              .formatted(data, risk, ShellWord.quoted(data)),
          "toyctl backup restore");
    }
  }

  /**
   * Throws an exception if a replica in this directory has Raft logs of different histories, for
   * example because one data directory was copied over another.
   */
  public void requireOneHistory(StoreConfig config) {
    Optional<String> mixed = new Rescues(config, data).mixedHistories();
    if (mixed.isPresent()) {
      throw new ToyctlException(ExitCode.FAILED, "data directory " + data, mixed.get(), null);
    }
  }

  /**
   * Refuses to create a new catalog if the store has several hosts but all catalog replicas are on
   * a single host. This layout makes a restore unsafe. If an operator restored the other hosts from
   * a backup but missed the catalog's host, the store would sell from the catalog's old stock,
   * which would not match the restored orders.
   */
  public void checkNewCatalog(StoreConfig config, List<Topology.Node> starting) throws IOException {
    List<String> catalogs = config.nodes(Role.CATALOG).stream().map(Topology.Node::name).toList();
    if (config.topology().hasCatalogOnOneOfSeveralHosts()
        && starting.stream().anyMatch(node -> node.role() == Role.CATALOG)
        && catalogs.stream()
            .map(name -> data.resolve(name).toFile().list())
            .allMatch(files -> files == null || files.length == 0)
        && Collections.disjoint(catalogs, MembershipMarkers.names(data))) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "nothing was started",
          Topology.NEEDS_CATALOGS
              + ". If the store exists, and its catalog has lost its files, run 'toyctl backup restore --catalog'",
          "toyctl config init --help");
    }
  }

  /**
   * Saves the reason why the supervisor could not start nodes, so that {@link #find} can report it.
   * The next successful start of nodes deletes the reason.
   */
  public void recordFailure(Exception failure) {
    try {
      Files.writeString(failureFile, FailureText.reasonWithPath(failure));
    } catch (IOException _) {
      // The file is not essential: the supervisor also prints the reason, and find() detects a full
      // or failing disk without the file.
    }
  }

  /** Deletes the recorded failure and the permit for a new store. */
  public void clear() throws IOException {
    Files.deleteIfExists(failureFile);
    Files.deleteIfExists(newStorePermit);
  }

  /** Returns a sentence that describes the first problem found, or empty if none is found. */
  public Optional<String> find() {
    try {
      return missingStore().or(this::diskProblem).or(this::recordedFailure);
    } catch (IOException e) {
      return Optional.of(FailureText.reasonWithPath(e));
    }
  }

  /**
   * Returns a sentence if the disk is full or cannot be written, and otherwise empty. The check
   * creates a test file, because a disk that refuses writes after an error can otherwise look
   * healthy.
   */
  private Optional<String> diskProblem() {
    try {
      if (Files.getFileStore(data).getUsableSpace() < FULL_BYTES) {
        return Optional.of("the disk of " + data + " is full");
      }
      Files.delete(Files.createTempFile(data, "toyctl-status", ".tmp"));
      return Optional.empty();
    } catch (AccessDeniedException _) {
      // This is no disk problem: the data directory belongs to another user.
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("the disk of " + data + " cannot be written: " + FailureText.reason(e));
    }
  }

  private Optional<String> recordedFailure() {
    try {
      return Optional.of(BoundedInput.NOTE.text(failureFile).trim())
          .filter(reason -> !reason.isEmpty())
          .map(reason -> "the supervisor could not start nodes: " + reason);
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
