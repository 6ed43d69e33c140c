package toystore.settings;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.settings.ReplicationSettings.Engine;

/**
 * The marker file {@code engine-change} in a data directory. It exists while {@code toyctl engine
 * convert} converts the Raft logs of a store to another engine, and contains the name of that
 * engine. If the command is interrupted, the file remains. Some Raft logs then belong to the old
 * engine and some to the new one, so no node starts until the command has been completed.
 */
public final class EngineChange {
  private EngineChange() {}

  /** Returns the path of the marker file in a data directory. */
  public static Path file(Path data) {
    return data.resolve("engine-change");
  }

  /**
   * Returns the engine to which the store is being converted, or null if no conversion is in
   * progress.
   *
   * @throws ConfigException if the file does not contain the name of an engine
   * @throws IOException if the file cannot be read
   */
  public static @Nullable Engine read(Path data) throws IOException {
    try {
      return engine(BoundedInput.NOTE.text(file(data)).strip());
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /**
   * Returns the engine with this name, spelled as in a settings file.
   *
   * @throws ConfigException if there is no such engine
   */
  public static Engine engine(String name) {
    for (Engine engine : Engine.values()) {
      if (name(engine).equals(name)) {
        return engine;
      }
    }
    throw new ConfigException("'" + name + "' is not an engine");
  }

  /** Returns the name of an engine, spelled as in a settings file. */
  public static String name(Engine engine) {
    return engine.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the command that completes the conversion to this engine. */
  public static String command(Engine engine) {
    return "toyctl engine convert --to " + name(engine);
  }
}
