package toystore.db.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import toystore.db.log.files.BoundedInput;

/**
 * Reads the files that a member needs, and distinguishes a damaged file from a file that is only
 * unreadable at present.
 *
 * <p>A read can fail although the file is intact, for example because the process has too many open
 * files or lacks a permission. All methods then throw a {@link LogStorageException}, so that the
 * member does not start and no caller treats the file as damaged or missing. A failed read counts
 * as damage only if the disk reports an I/O error (EIO).
 */
public final class StoredFiles {
  /**
   * The English message of the error EIO. If the operating system translates the message, this
   * class does not recognize the error, and does not count it as damage.
   */
  private static final String DISK_ERROR = "Input/output error";

  private StoredFiles() {}

  /**
   * Returns whether a file or directory exists, and throws if this cannot be determined. {@link
   * Files#exists} would return false in that case.
   */
  public static boolean exists(Path path) {
    try {
      var _ = Files.readAttributes(path, BasicFileAttributes.class);
      return true;
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  /**
   * Reads a whole file, which must exist.
   *
   * @throws IOException if the disk has lost a part of the file
   */
  public static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw damageShownBy(e, file);
    }
  }

  /**
   * Reads a small UTF-8 file, with the same handling of errors as {@link #read}. Refuses a file
   * that exceeds the size limit of {@link BoundedInput#NOTE}.
   */
  public static String text(Path file) throws IOException {
    try {
      return new String(BoundedInput.NOTE.bytes(file), UTF_8);
    } catch (IOException e) {
      throw damageShownBy(e, file);
    }
  }

  /**
   * Classifies a failed read. If the failure shows that the disk has lost a part of the file,
   * returns an exception that describes this damage.
   *
   * @throws LogStorageException for any other failure, because the file may be undamaged
   */
  public static IOException damageShownBy(IOException failure, Path file) {
    if (DISK_ERROR.equals(failure.getMessage())) {
      return new IOException("the disk cannot read all of " + file, failure);
    }
    throw unreadable(file, failure);
  }

  /** The files in a directory, or no files if the directory does not exist. */
  public static List<Path> list(Path directory) {
    if (!exists(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    } catch (IOException | UncheckedIOException e) {
      throw unreadable(directory, e);
    }
  }

  private static LogStorageException unreadable(Path path, Exception cause) {
    return new LogStorageException(
        path + " cannot be read now, but may be undamaged. The file was not changed", cause);
  }
}
