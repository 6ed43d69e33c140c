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

/** What keeps the nodes of a data directory from starting, before any of them can log a reason. */
public final class StartObstacles {
  /** A disk on which writes fail can still report a few free blocks. */
  private static final long FULL_BYTES = 1 << 20;

  private final Path data;
  private final Path failureFile;

  /** This file is empty, because a restore refuses a directory with content. */
  private final Path newStorePermit;

  public StartObstacles(Path data) {
    this.data = data;
    this.failureFile = new RunFiles(data).directory().resolve("start-failure");
    this.newStorePermit = data.resolve("new-store");
  }

  /** Says so if the directory has no store, as the mount point of a missing disk has none. */
  public Optional<String> missingStore() throws IOException {
    return Files.notExists(RecordedSettings.file(data)) && MembershipMarkers.names(data).isEmpty()
        ? Optional.of(data + " contains no store; if it should, check that its disk is mounted")
        : Optional.empty();
  }

  /** Whether a replica has ever run in this directory, even if {@code cluster.json} is lost. */
  public boolean hasMembers() {
    return Files.exists(MembershipMarkers.directory(data));
  }

  /** Lets the service create a store in this directory. The next start of nodes uses this up. */
  public void permitNewStore() throws IOException {
    DurableFiles.replaceShared(newStorePermit, new byte[0]);
  }

  /** Refuses a directory in which the service would create a store that nobody has asked for. */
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
   * Refuses to begin a new store where one has vanished, because it would sell the same stock
   * again. Only warns if the directory exists, as it does after {@code down --wipe}.
   *
   * @param running the nodes that were started with this directory, and still run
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
    // On several hosts, the replicas fetch their data from the others.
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

  /** Refuses a directory in which a replica has the logs of two histories. */
  public void requireOneHistory(StoreConfig config) {
    Optional<String> mixed = new Rescues(config, data).mixedHistories();
    if (mixed.isPresent()) {
      throw new ToyctlException(ExitCode.FAILED, "data directory " + data, mixed.get(), null);
    }
  }

  /** Refuses to begin a catalog on only one host of a store that has several. */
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

  /** Keeps the reason why the supervisor could not start nodes, until nodes are started. */
  public void recordFailure(Exception failure) {
    try {
      Files.writeString(failureFile, FailureText.reasonWithPath(failure));
    } catch (IOException _) {
      // The supervisor also prints the reason, and find() examines the disk itself.
    }
  }

  /** Deletes the recorded failure and the permit for a new store. */
  public void clear() throws IOException {
    Files.deleteIfExists(failureFile);
    Files.deleteIfExists(newStorePermit);
  }

  /** A sentence about the first obstacle, or empty if none is known. */
  public Optional<String> find() {
    try {
      return missingStore().or(this::diskProblem).or(this::recordedFailure);
    } catch (IOException e) {
      return Optional.of(FailureText.reasonWithPath(e));
    }
  }

  /**
   * Creates a file, because a disk that refuses writes after an error can look like a sound one.
   */
  private Optional<String> diskProblem() {
    try {
      if (Files.getFileStore(data).getUsableSpace() < FULL_BYTES) {
        return Optional.of("the disk of " + data + " is full");
      }
      Files.delete(Files.createTempFile(data, "toyctl-status", ".tmp"));
      return Optional.empty();
    } catch (AccessDeniedException _) {
      // The store belongs to another user.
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
