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
 * @param mountPoint the path at which the backup disk is mounted. The backup jobs run only while a
 *     file system is mounted there, because they would otherwise write to the local disk. It is "/"
 *     for a bucket, and for a directory whose mount point has not been looked up yet
 * @param credentials the file with the credentials for the bucket, or null for a directory
 */
record ServiceBackupTarget(String address, Path mountPoint, @Nullable Path credentials) {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  ServiceBackupTarget(Path directory) {
    this(directory.toString(), Path.of("/"), null);
  }

  /**
   * Returns a copy of this target whose {@code mountPoint} is updated from the system's mount
   * table. A bucket is returned unchanged.
   *
   * <p>The method looks up the mount point of the file system that currently contains the backup
   * directory. If the {@code mountPoint} already stored in this record is a longer path, the copy
   * keeps the stored value, because the backup disk may only be unmounted temporarily. For example,
   * a stored {@code /mnt/backup} is not replaced by {@code /}.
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
