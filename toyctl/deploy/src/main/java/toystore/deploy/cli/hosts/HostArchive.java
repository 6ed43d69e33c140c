package toystore.deploy.cli.hosts;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import toystore.db.log.files.DurableFiles;

/** Writes a tar file that puts files at their absolute paths when it is unpacked in {@code /}. */
public final class HostArchive implements Closeable {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Set<PosixFilePermission> OPEN = PosixFilePermissions.fromString("rwxr-xr-x");
  private static final Set<PosixFilePermission> READABLE =
      PosixFilePermissions.fromString("rw-r--r--");

  private final Path target;

  /** The directory of the distribution. */
  private final Path home;

  /** Only this user can enter the directory. */
  private final Path work;

  /** Links to the files of the archive, below their paths. */
  private final Path root;

  private final Set<String> names = new TreeSet<>();

  public HostArchive(Path target, Path home) throws IOException {
    this.home = home.toAbsolutePath().normalize();
    this.target = target.toAbsolutePath();
    this.work = Files.createTempDirectory(this.target.resolveSibling("."), ".toyctl-pack");
    this.root = work.resolve("root");
  }

  /** Adds a file of this host, with its permissions. */
  public void add(Path file) throws IOException {
    Path link = place(file);
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, file.toRealPath());
  }

  /**
   * Adds a file that the user of a service must be able to read, whatever the umasks of both hosts
   * are. Its directories in the distribution get entries, so that this user can enter them.
   */
  public void addForEverybody(Path file) throws IOException {
    Set<PosixFilePermission> present = Files.getPosixFilePermissions(file);
    var needed = present.contains(PosixFilePermission.OWNER_EXECUTE) ? OPEN : READABLE;
    if (present.containsAll(needed)) {
      add(file);
    } else {
      Path copy = place(file);
      Files.copy(
          file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
      Files.setPosixFilePermissions(copy, needed);
    }
    for (Path directory = file.toAbsolutePath().normalize().getParent();
        directory != null && directory.startsWith(home);
        directory = directory.getParent()) {
      // With the dot at the end, tar follows a link of this name instead of replacing it.
      if (names.add("." + directory + "/.")) {
        Files.setPosixFilePermissions(root.resolve("." + directory), OPEN);
      }
    }
  }

  /** Adds a path, and returns where the caller must write its content. */
  public Path place(Path path) throws IOException {
    String name = "." + path.toAbsolutePath().normalize();
    names.add(name);
    Path place = root.resolve(name);
    Files.createDirectories(place.resolveSibling("."));
    return place;
  }

  /**
   * Writes the archive, which only this user can read. It has no entries for the directories of
   * keys and data, or outside the distribution, so unpacking it changes none of these that exists.
   */
  public void write() throws IOException, InterruptedException {
    Path list = Files.writeString(work.resolve("names"), String.join("\0", names) + "\0");
    Path packed = Files.createTempFile(work, "archive", ".tar");
    Path errors = work.resolve("errors");
    Process tar =
        new ProcessBuilder(
                "tar", "-chf", "-", "--owner=0", "--group=0", "--no-recursion", "--null", "-T", "-")
            .directory(root.toFile())
            .redirectInput(list.toFile())
            .redirectOutput(packed.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      if (!tar.waitFor(TIMEOUT) || tar.exitValue() != 0) {
        throw new IOException("tar has not completed " + target + ": " + Files.readString(errors));
      }
    } finally {
      tar.destroyForcibly();
    }
    Files.move(packed, target, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() throws IOException {
    DurableFiles.deleteTree(work);
  }
}
