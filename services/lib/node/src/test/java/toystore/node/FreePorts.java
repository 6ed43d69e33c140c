package toystore.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.settings.StoreConfig;
import toystore.tests.support.ports.TestPorts;

/** Settings with free ports for a test. */
public final class FreePorts {
  private FreePorts() {}

  /** The default settings, with a port base at which all ports are free. */
  public static StoreConfig config() {
    return StoreConfig.load(null).withPortBase(TestPorts.storeBase());
  }

  /** Like {@link #config()}, with the settings of this text. */
  public static StoreConfig config(String yaml) {
    try {
      Path file = Files.writeString(Files.createTempFile("settings", ".yaml"), yaml);
      StoreConfig config = StoreConfig.load(file);
      Files.delete(file);
      return config.withPortBase(TestPorts.storeBase());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
