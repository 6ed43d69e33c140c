package toystore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.internal.text.FailureText;

/**
 * The time zone with which a store was created or restored. The store keeps this zone whenever its
 * settings name none, also on a host in another zone. A store from before release 2.1.0 has no such
 * record.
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
   * Returns the settings with the recorded zone, unless they have a zone already.
   *
   * @throws ConfigException if the record is needed and damaged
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
