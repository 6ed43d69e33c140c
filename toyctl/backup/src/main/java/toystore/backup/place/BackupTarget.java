package toystore.backup.place;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A place that keeps backups. All other code reads and writes local files below {@link #root}, and
 * tells the target what it needs and what is complete. A failure of the connection is a {@link
 * toystore.toyctl.cluster.ToyctlException}, so that nobody takes it for a damaged file.
 */
public interface BackupTarget extends AutoCloseable {
  /** Follows the name of a backup that is being written or deleted. */
  String INCOMPLETE = ".incomplete";

  static boolean isIncomplete(String name) {
    return name.matches("[0-9]{8}-[0-9]{6}-[0-9]{3}" + Pattern.quote(INCOMPLETE));
  }

  /** Whether a text is meant as an address, even if it is mistyped. It must create no directory. */
  static boolean isBucket(String place) {
    return place.matches("(?is)s3:.*|s3//.*|[a-z0-9]+://.*");
  }

  Path root();

  /** The absolute path, or the address of the bucket. */
  String address();

  /** The names in a folder, sorted. A missing folder has none. */
  List<String> list(Path folder) throws IOException;

  /** Writes the content of a file. */
  @FunctionalInterface
  interface Content {
    void writeTo(OutputStream out) throws IOException, InterruptedException;
  }

  /**
   * Adds a file to a backup, durably and in one step.
   *
   * @return false if the file exists, which then stays as it is
   */
  boolean add(Path backup, Path file, Content content) throws IOException, InterruptedException;

  /** Fails unless files can be added without overwriting, and deleted. */
  void requireWritable() throws IOException;

  /** Makes a file readable at its path, if it exists. */
  default void fetch(Path file) {}

  /** Makes the manifests of all backups readable. */
  default void fetchManifests() throws IOException {}

  /**
   * The names of the backups of which a file could not be fetched, because it is in cold storage.
   */
  default Set<String> coldBackups() {
    return Set.of();
  }

  /**
   * Takes over a backup that was completed at its path.
   *
   * @param known for the name of a file, an intact one of the same content that the target has
   */
  default void publish(Path backup, Map<String, Path> known) throws IOException {}

  /** Gives up a backup that is about to be deleted at its path. */
  default void withdraw(Path backup) {}

  @Override
  default void close() {}
}
