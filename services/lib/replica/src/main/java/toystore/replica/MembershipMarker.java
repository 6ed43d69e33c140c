package toystore.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.StorageException;

/**
 * The membership marker: the file {@code members/NODE} beside the directories of the nodes. The
 * marker records that the node has been a member of its group and may have voted. The marker
 * remains if the node's directory is lost. Without a marker, a member that has lost its directory
 * would look like a new member.
 */
record MembershipMarker(Path file) {
  static MembershipMarker of(Path nodeDirectory) {
    Path directory = nodeDirectory.toAbsolutePath();
    return new MembershipMarker(
        directory.resolveSibling("members").resolve(directory.getFileName()));
  }

  private static final String JOINING = " has no files, and joins its group\n";

  boolean exists() {
    return StoredFiles.exists(file);
  }

  /**
   * Returns whether an earlier start found that the node may have lost its files, and the node has
   * not rejoined its group since. Such a node has no vote and no Raft log, and each start may try
   * the rejoin again.
   */
  boolean isJoining() {
    try {
      return exists() && StoredFiles.text(file).endsWith(JOINING);
    } catch (IOException e) {
      throw new StorageException("cannot read the membership marker " + file, e);
    }
  }

  /** Records durably that the node must rejoin its group before it may vote. */
  void createForJoining() {
    write(JOINING);
  }

  /**
   * Creates the marker and syncs it to disk. After this call the node may vote.
   *
   * <p>Writes an existing marker again, because the process that created it may have failed to sync
   * it.
   */
  void create() {
    write(" has been a member of its group\n");
  }

  private void write(String fact) {
    try {
      Path directory = Objects.requireNonNull(file.getParent());
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
        DurableFiles.syncDirectory(Objects.requireNonNull(directory.getParent()));
      }
      String text = file.getFileName() + fact;
      DurableFiles.replace(file, text.getBytes(UTF_8));
    } catch (IOException e) {
      throw new StorageException("cannot create the membership marker " + file, e);
    }
  }
}
