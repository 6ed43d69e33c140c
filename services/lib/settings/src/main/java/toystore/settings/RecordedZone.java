package toystore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.text.FailureText;

/**
 * The file in the data directory that records the time zone with which a store was created or
 * restored. The store uses this zone whenever its settings specify no zone, even on a host in
 * another zone. A store that was created before release 2.1.0 has no such file.
 */
public final class RecordedZone {
  private RecordedZone() {}

  public static Path file(Path data) {
    return data.resolve("zone");
  }

  /** Records the zone of a new or restored store, if its settings have one. */
  public static void record(Path data, StoreConfig config) throws IOException {
    if (!config.zone().isEmpty()) {
      DurableFiles.replaceShared(file(data), (config.zone() + "\n").getBytes(UTF_8));
    }
  }

  /**
   * Returns the settings with the recorded zone filled in, unless they specify a zone already.
   *
   * @throws ConfigException if the settings specify no zone and the file is damaged
   */
  static StoreConfig complete(StoreConfig config, Path data) {
    if (!config.zone().isEmpty()) {
      return config;
    }
    try {
      String name = new String(BoundedInput.NOTE.bytes(file(data)), UTF_8).strip();
      if (!StoreConfig.isZone(name)) {
        throw new ConfigException(
            file(data) + " names no time zone; write one such as Europe/Berlin into this file");
      }
      return config.withZone(name);
    } catch (NoSuchFileException _) {
      return config;
    } catch (IOException e) {
      throw new ConfigException(file(data) + ": " + FailureText.reason(e), e);
    }
  }
}
