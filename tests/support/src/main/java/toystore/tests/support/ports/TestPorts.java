package toystore.tests.support.ports;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Provides ports that only the tests of this JVM use. A test can therefore stop a server and start
 * it again on the same port. The ports are below the ephemeral range, from which operating systems
 * take ports for outgoing connections.
 *
 * <p>Each test JVM reserves one region (a range of ports). To show other JVMs that the region is
 * taken, the JVM listens on the region's first port until the JVM exits.
 */
public final class TestPorts {
  private static final int FIRST_REGION = 13_000;
  private static final int REGIONS = 7;
  private static final int REGION_SIZE = 2_700;

  /**
   * The number of consecutive ports that a store needs, beginning at its port base (its lowest
   * port).
   */
  private static final int STORE_SIZE = 240;

  /**
   * The number of stores for which a region has ports. It is enough for several threads with two
   * stores each, even if another program occupies some of the ports.
   */
  private static final int STORES = 10;

  private static final ServerSocket RESERVATION = reserveRegion();
  private static final PortBlocks STORE_BASES =
      new PortBlocks(RESERVATION.getLocalPort() + 1, STORE_SIZE, STORES, 2);
  private static final PortBlocks SINGLE_PORTS =
      new PortBlocks(
          RESERVATION.getLocalPort() + 1 + STORES * STORE_SIZE,
          1,
          REGION_SIZE - 1 - STORES * STORE_SIZE,
          100);

  private TestPorts() {}

  private static ServerSocket reserveRegion() {
    for (int region = 0; region < REGIONS; region++) {
      try {
        return new ServerSocket(
            FIRST_REGION + region * REGION_SIZE, 1, InetAddress.getLoopbackAddress());
      } catch (IOException _) {
        // Another JVM has reserved this region, so this JVM tries the next one.
      }
    }
    throw new IllegalStateException("other processes have reserved all port regions");
  }

  /** Returns a port base for a store. All ports that the store can need are free. */
  public static int storeBase() {
    return STORE_BASES.next();
  }

  /** Returns a free port for one server. */
  public static int next() {
    return SINGLE_PORTS.next();
  }
}
