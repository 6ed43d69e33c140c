package toystore.backup.targets;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The directory or bucket that stores backups. All other code reads and writes local files below
 * {@link #root}. It asks the target to fetch a file before reading it, and to publish a backup
 * after writing it.
 *
 * <p>A failed connection is reported as a {@link toystore.toyctl.cluster.ToyctlException} instead
 * of an {@code IOException}, so that no caller mistakes it for a damaged file.
 */
public interface BackupTarget extends AutoCloseable {
  /**
   * The suffix that is appended to the name of a backup while the backup is being written or
   * deleted.
   */
  String INCOMPLETE = ".incomplete";

  static boolean isIncomplete(String name) {
    return name.matches("[0-9]{8}-[0-9]{6}-[0-9]{3}" + Pattern.quote(INCOMPLETE));
  }

  /**
   * Returns whether the user means a bucket with this text. Mistyped addresses such as {@code
   * s3//name} count too, so that they cause an error instead of creating a local directory.
   */
  static boolean isBucket(String text) {
    return text.matches("(?is)s3:.*|s3//.*|[a-z0-9]+://.*");
  }

  Path root();

  /** Returns the absolute path of the directory, or the address of the bucket. */
  String address();

  /**
   * Returns the sorted names of the entries in a folder, or an empty list if the folder does not
   * exist.
   */
  List<String> list(Path folder) throws IOException;

  /** Writes the content of a file. */
  @FunctionalInterface
  interface Content {
    void writeTo(OutputStream out) throws IOException, InterruptedException;
  }

  /**
   * Adds a file to a backup, durably and atomically.
   *
   * @return false if the file already exists, in which case it stays unchanged
   */
  boolean add(Path backup, Path file, Content content) throws IOException, InterruptedException;

  /**
   * Fails unless the target allows adding a file without overwriting an existing one, and deleting
   * files.
   */
  void requireWritable() throws IOException;

  /**
   * Makes a file available at its local path, if the target has it. A bucket downloads the file.
   */
  default void fetch(Path file) {}

  /** Makes the manifests of all backups available at their local paths. */
  default void fetchManifests() throws IOException {}

  /**
   * Returns the names of the backups with a file that could not be fetched, because it is in cold
   * storage.
   */
  default Set<String> coldBackups() {
    return Set.of();
  }

  /**
   * Stores a backup that has been written completely at its local path. A bucket uploads it.
   *
   * @param known a map from the name of a file to an intact file with the same content that the
   *     target already has. The target can copy that file instead of uploading it again
   */
  default void publish(Path backup, Map<String, Path> known) throws IOException {}

  /**
   * Removes a backup from the target, before the caller deletes its local files. A bucket deletes
   * the backup's objects.
   */
  default void withdraw(Path backup) {}

  @Override
  default void close() {}
}
