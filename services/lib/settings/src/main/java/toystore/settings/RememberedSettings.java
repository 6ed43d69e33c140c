package toystore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.text.FailureText;

/**
 * Remembers the path of the settings file with which nodes were last started in a data directory.
 * The path is stored in a separate <em>pointer file</em> instead of {@code cluster.json}, because
 * earlier releases reject a {@code cluster.json} with unknown fields.
 */
public final class RememberedSettings {
  private RememberedSettings() {}

  /** Returns the path of the pointer file in a data directory. */
  public static Path pointer(Path data) {
    return data.resolve("settings-file");
  }

  /**
   * Returns the path of a spare copy of the pointer file. The copy exists because a store that lost
   * its only pointer file would start with the default settings.
   */
  public static Path sparePointer(Path data) {
    return data.resolve("settings-file.copy");
  }

  /**
   * Returns the path of the remembered settings file, or null if no file is remembered. The file at
   * that path may not exist.
   */
  public static @Nullable Path file(Path data) {
    Path first = target(pointer(data));
    Path spare = first != null && Files.isRegularFile(first) ? null : target(sparePointer(data));
    return spare == null ? first : spare;
  }

  private static @Nullable Path target(Path pointer) {
    try {
      String line = new String(BoundedInput.NOTE.bytes(pointer), UTF_8);
      // A damaged pointer file can contain NUL or undecodable bytes. Replace them, so that the
      // result is a valid path that does not exist, and not an InvalidPathException.
      return pointer.resolveSibling(
          line.replaceFirst("\n\\z", "").replaceAll("[\\x00\\x{FFFD}]", "?"));
    } catch (NoSuchFileException _) {
      return null;
    } catch (IOException | InvalidPathException e) {
      throw new ConfigException(pointer + ": " + FailureText.reason(e), e);
    }
  }

  /**
   * Records the path of the settings file. Writes nothing if the same path is already recorded,
   * because the disk may be full.
   */
  public static void remember(Path data, Path file) throws IOException {
    write(data, pointerTo(file, data));
  }

  /**
   * Returns the path to store in the pointer file. The path of a settings file inside the data
   * directory is stored as a relative path, so that it stays valid if the directory is moved.
   */
  private static Path pointerTo(Path file, Path data) {
    Path absolute = file.toAbsolutePath();
    Path home = data.toAbsolutePath();
    return absolute.startsWith(home) ? home.relativize(absolute) : absolute;
  }

  /** Rewrites a damaged or missing pointer file from the other copy, if that copy is intact. */
  public static void repair(Path data) throws IOException {
    Path file = file(data);
    if (file != null && Files.isRegularFile(file)) {
      write(data, pointerTo(file, data));
    }
  }

  private static void write(Path data, Path file) throws IOException {
    byte[] line = (file + "\n").getBytes(UTF_8);
    for (Path pointer : List.of(sparePointer(data), pointer(data))) {
      if (!Files.exists(pointer) || !Arrays.equals(line, BoundedInput.NOTE.bytes(pointer))) {
        DurableFiles.replaceShared(pointer, line);
      }
    }
  }

  /** Returns the file in a data directory to which a restore copies the settings of the backup. */
  public static Path restored(Path data) {
    return data.resolve("restored-settings.yaml");
  }

  /**
   * Copies a settings file into a new data directory, and remembers the copy. The remembered path
   * is relative, so the directory can be moved afterwards.
   */
  public static void rememberCopy(Path data, Path file) throws IOException {
    Files.write(restored(data), BoundedInput.NOTE.bytes(file));
    write(data, data.relativize(restored(data)));
  }

  /**
   * Reads the settings of this process from the given settings file, or from the remembered file if
   * no file is given. The values in {@code recorded} override the remembered file, because the
   * commands that change the members or the engine of a store do not update its settings file.
   *
   * @param given the file of the option {@code --config}, or null
   * @param recorded the settings that {@code cluster.json} in the data directory records, or null
   * @throws ConfigException if the file is missing or a setting is invalid
   */
  public static StoreConfig load(
      Path data, @Nullable Path given, @Nullable RecordedSettings recorded) {
    Path file = given == null ? file(data) : null;
    StoreConfig config = file == null ? StoreConfig.load(given, recorded) : load(file, recorded);
    return RecordedZone.complete(config, data);
  }

  /**
   * Reads the settings of this process from {@code file}, which is the remembered settings file.
   * The values in {@code recorded}, environment variables and system properties override it.
   */
  public static StoreConfig load(Path file, @Nullable RecordedSettings recorded) {
    try {
      SettingsReader reader = SettingsReader.shipped().overriddenBy(file);
      return (recorded == null ? reader : reader.overriddenBy(recorded))
          .overriddenBy(System.getenv())
          .overriddenBy(System.getProperties())
          .config();
    } catch (ConfigException e) {
      throw new ConfigException(
          e.getMessage() + "; the store uses " + file + " until a start with another --config", e);
    }
  }
}
