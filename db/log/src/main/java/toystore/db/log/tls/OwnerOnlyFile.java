package toystore.db.log.tls;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.Objects;
import toystore.db.log.files.DurableFiles;

/** Writes files that only their owner can read. */
public final class OwnerOnlyFile {
  private static final System.Logger LOG = System.getLogger(OwnerOnlyFile.class.getName());

  private OwnerOnlyFile() {}

  /** The user who can read a new file. */
  public enum Reader {
    /** The user of this process. */
    THIS_USER,

    /**
     * The owner of the file's directory. Nodes run as this user, and must be able to read their
     * certificates even if root has renewed them.
     */
    DIRECTORY_OWNER
  }

  /**
   * Replaces the content of a file. A process that reads the file at the same time, or after a
   * power loss, gets either the old or the new content. When this method returns, a power loss
   * cannot bring back the old content, for example a revoked access token.
   */
  public static void replace(Path file, byte[] content, Reader reader) throws IOException {
    Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    // Java creates a temporary file with permissions for its owner only.
    Path temporary = Files.createTempFile(directory, ".new-", ".tmp");
    try {
      if (reader == Reader.DIRECTORY_OWNER) {
        giveTo(Files.getOwner(directory), temporary);
      }
      DurableFiles.replace(file, content, temporary);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static void giveTo(UserPrincipal owner, Path file) throws IOException {
    // Do not follow symbolic links, because this process may run as root. The directory's owner
    // could replace the file with a link to one of root's files, and this method would then make
    // that user the owner of root's file.
    FileOwnerAttributeView view =
        Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    if (view.getOwner().equals(owner)) {
      return;
    }
    try {
      view.setOwner(owner);
    } catch (FileSystemException e) {
      // Only root can change the owner of a file. If this process runs as another user, that user
      // remains the owner.
      LOG.log(Level.DEBUG, "the new file stays with the user of this process", e);
    }
  }
}
