package toystore.deploy.cli.hosts;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes a tar file that puts files at their absolute paths when it is unpacked in {@code /}. Only
 * the user who runs toyctl can read the tar file.
 *
 * <p>The tar file has no entries for the directories that contain private keys or data, or for any
 * directory outside the distribution. So unpacking it does not change the owner or permissions of
 * such a directory if it already exists.
 */
public final class HostArchive implements Closeable {
  private final Path target;

  /** The directory of the distribution. */
  private final Path home;

  private final Path unfinished;
  private final TarArchiveOutputStream tar;
  private final Set<Path> directories = new HashSet<>();

  public HostArchive(Path target, Path home) throws IOException {
    this.home = home.toAbsolutePath().normalize();
    this.target = target.toAbsolutePath();
    this.unfinished = Files.createTempFile(this.target.resolveSibling("."), ".toyctl-pack", "");
    this.tar =
        new TarArchiveOutputStream(
            new BufferedOutputStream(Files.newOutputStream(unfinished)), "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
  }

  /** Adds a file of this host, with its permissions. */
  public void add(Path file) throws IOException {
    copy(file, mode(file));
  }

  /**
   * Adds a file with the given content, without writing it to that path on this host. After
   * unpacking, only its owner can read it.
   */
  public void addSecret(Path path, byte[] content) throws IOException {
    begin(name(path), 0600, FileTime.from(Instant.now()), content.length);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  /**
   * Adds a file that everybody can read after unpacking, regardless of the umasks of both hosts.
   * This is for files that the user of the systemd service needs. The file's parent directories
   * within the distribution get entries too, so that this user can enter them.
   */
  public void addForEverybody(Path file) throws IOException {
    for (Path directory = file.toAbsolutePath().normalize().getParent();
        directory != null && directory.startsWith(home) && directories.add(directory);
        directory = directory.getParent()) {
      // Because the name ends in "/./", tar follows an existing symbolic link to the directory
      // instead of replacing the link.
      begin(name(directory) + "/./", 0755, Files.getLastModifiedTime(directory), 0);
      tar.closeArchiveEntry();
    }
    copy(file, (mode(file) & 0100) == 0 ? 0644 : 0755);
  }

  private void copy(Path file, int mode) throws IOException {
    begin(name(file), mode, Files.getLastModifiedTime(file), Files.size(file));
    Files.copy(file, tar);
    tar.closeArchiveEntry();
  }

  private static String name(Path path) {
    return "." + path.toAbsolutePath().normalize();
  }

  private static int mode(Path file) throws IOException {
    return (int) Files.getAttribute(file, "unix:mode") & 0777;
  }

  private void begin(String name, int mode, FileTime modified, long size) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setMode(mode);
    entry.setLastModifiedTime(modified);
    entry.setSize(size);
    tar.putArchiveEntry(entry);
  }

  /**
   * Completes the tar file, and renames it atomically from its temporary name to its final name.
   */
  public void finish() throws IOException {
    tar.close();
    Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(unfinished);
    tar.close();
  }
}
