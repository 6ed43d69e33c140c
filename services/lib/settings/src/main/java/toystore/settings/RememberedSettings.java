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
 * The settings file with which nodes were last started in a data directory. Its path has a file of
 * its own, because earlier releases refuse a {@code cluster.json} with unknown keys.
 */
public final class RememberedSettings {
  private RememberedSettings() {}

  /** The file in a data directory that contains the path. */
  public static Path pointer(Path data) {
    return data.resolve("settings-file");
  }

  /** A second pointer. Without its settings, a store would start with the defaults. */
  public static Path sparePointer(Path data) {
    return data.resolve("settings-file.copy");
  }

  /** The settings file of the store, or null if the store has none. The file may be missing. */
  public static @Nullable Path file(Path data) {
    Path first = target(pointer(data));
    Path spare = first != null && Files.isRegularFile(first) ? null : target(sparePointer(data));
    return spare == null ? first : spare;
  }

  private static @Nullable Path target(Path pointer) {
    try {
      String line = new String(BoundedInput.NOTE.bytes(pointer), UTF_8);
      // Damage must give a path that does not exist, rather than an invalid one.
      return pointer.resolveSibling(
          line.replaceFirst("\n\\z", "").replaceAll("[\\x00\\x{FFFD}]", "?"));
    } catch (NoSuchFileException _) {
      return null;
    } catch (IOException | InvalidPathException e) {
      throw new ConfigException(pointer + ": " + FailureText.reason(e), e);
    }
  }

  /** Records the settings file. Writes nothing if it is recorded, since the disk may be full. */
  public static void remember(Path data, Path file) throws IOException {
    write(data, pointerTo(file, data));
  }

  /** A file in the data directory is found again if the directory is moved. */
  private static Path pointerTo(Path file, Path data) {
    Path absolute = file.toAbsolutePath();
    Path home = data.toAbsolutePath();
    return absolute.startsWith(home) ? home.relativize(absolute) : absolute;
  }

  /** Writes a pointer again if it is damaged or missing, and the other one is intact. */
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

  /** The file in a data directory to which a restore copies the settings of the backup. */
  public static Path restored(Path data) {
    return data.resolve("restored-settings.yaml");
  }

  /** Copies a settings file into a new data directory, which can be moved afterwards. */
  public static void rememberCopy(Path data, Path file) throws IOException {
    Files.write(restored(data), BoundedInput.NOTE.bytes(file));
    write(data, data.relativize(restored(data)));
  }

  /**
   * Reads the settings of this process, with the remembered file unless another one is given. The
   * recorded settings override the remembered file: commands change the members and the engine of a
   * store, but not its settings file.
   *
   * @param given the file of the option {@code --config}, or null
   * @throws ConfigException if the file is missing or a setting is invalid
   */
  public static StoreConfig load(
      Path data, @Nullable Path given, @Nullable RecordedSettings recorded) {
    Path file = given == null ? file(data) : null;
    StoreConfig config = file == null ? StoreConfig.load(given, recorded) : load(file, recorded);
    return RecordedZone.complete(config, data);
  }

  /** Reads the settings of this process with a remembered file. */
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
