package toystore.deploy.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the service keeps its backups.
 *
 * @param place the directory, or the address of a bucket
 * @param mountPoint must be mounted, or else the backups would go to the local disk below it
 * @param credentials the file with the access to the bucket, or null for a directory
 */
record BackupShare(String place, Path mountPoint, @Nullable Path credentials) {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  BackupShare(Path directory) {
    this(directory.toString(), Path.of("/"), null);
  }

  /**
   * Returns this share with its present mount point, unless it knows a closer one that is not
   * mounted now. This method does not touch the share, which may hang.
   */
  BackupShare asMounted() throws IOException {
    if (credentials != null || !Files.exists(MOUNTS)) {
      return this;
    }
    Stream<Path> mounted =
        new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
            .lines()
            .map(line -> Path.of(line.split(" ", -1)[1].translateEscapes()))
            .filter(Path.of(place)::startsWith);
    return new BackupShare(
        place,
        Stream.concat(Stream.of(mountPoint), mounted)
            .max(Comparator.comparingInt(Path::getNameCount))
            .orElseThrow(),
        null);
  }
}
