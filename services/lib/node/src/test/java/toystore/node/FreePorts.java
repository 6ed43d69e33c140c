package toystore.node;

import toystore.settings.StoreConfig;
import toystore.tests.support.ports.TestPorts;

/** Settings with free ports for a test. */
public final class FreePorts {
  private FreePorts() {}

  /** The default settings, with a port base at which all ports are free. */
  public static StoreConfig config() {
    return StoreConfig.load(null).withPortBase(TestPorts.storeBase());
  }
}
