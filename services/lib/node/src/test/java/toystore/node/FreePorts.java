package toystore.node;

import toystore.config.StoreConfig;
import toystore.tests.ports.TestPorts;

/** Settings with free ports for a test. */
public final class FreePorts {
  private FreePorts() {}

  /** The default settings, with a port base at which all ports are free. */
  public static StoreConfig config() {
    return StoreConfig.load(null).withPortBase(TestPorts.storeBase());
  }
}
