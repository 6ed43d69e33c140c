package toystore.toyctl.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Where the service keeps its backups.
 *
 * @param mountPoint must be mounted, or else the backups would go to the local disk below it
 */
record BackupShare(Path directory, Path mountPoint) {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  BackupShare(Path directory) {
    this(directory, Path.of("/"));
  }

  /**
   * Returns this share with its present mount point, unless it knows a closer one that is not
   * mounted now. This method does not touch the share, which may hang.
   */
  BackupShare asMounted() throws IOException {
    if (!Files.exists(MOUNTS)) {
      return this;
    }
    Stream<Path> mounted =
        new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
            .lines()
            .map(line -> Path.of(line.split(" ", -1)[1].translateEscapes()))
            .filter(directory::startsWith);
    return new BackupShare(
        directory,
        Stream.concat(Stream.of(mountPoint), mounted)
            .max(Comparator.comparingInt(Path::getNameCount))
            .orElseThrow());
  }
}
