package toystore.deploy.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The target in which the store's systemd service keeps its backups.
 *
 * @param address the directory, or the address of a bucket
 * @param mountPoint the mount point of the directory's file system. It must be mounted, or the
 *     backups would be written to the local disk underneath it
 * @param credentials the file with the credentials for the bucket, or null for a directory
 */
record ServiceBackupTarget(String address, Path mountPoint, @Nullable Path credentials) {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  ServiceBackupTarget(Path directory) {
    this(directory.toString(), Path.of("/"), null);
  }

  /**
   * Returns this target with the mount point under which its directory currently lies. If the
   * existing mount point is deeper, it is kept, because its file system may just not be mounted at
   * present.
   *
   * <p>This method reads only the mount table. It does not access the directory, because an access
   * to a network file system can hang.
   */
  ServiceBackupTarget asMounted() throws IOException {
    if (credentials != null || !Files.exists(MOUNTS)) {
      return this;
    }
    Stream<Path> mounted =
        new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
            .lines()
            .map(line -> Path.of(line.split(" ", -1)[1].translateEscapes()))
            .filter(Path.of(address)::startsWith);
    return new ServiceBackupTarget(
        address,
        Stream.concat(Stream.of(mountPoint), mounted)
            .max(Comparator.comparingInt(Path::getNameCount))
            .orElseThrow(),
        null);
  }
}
