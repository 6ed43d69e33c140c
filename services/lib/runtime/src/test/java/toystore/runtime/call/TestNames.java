package toystore.runtime.call;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Name look-ups of the test JVM: the name server does not answer for the host {@link #SLOW}, and
 * names in the domain {@code invalid} are unknown without a question to it.
 */
public final class TestNames extends InetAddressResolverProvider {
  static final String SLOW = "slow.example";

  /** The number of look-ups of {@link #SLOW} that have begun. */
  static final AtomicInteger SLOW_LOOK_UPS = new AtomicInteger();

  @Override
  public String name() {
    return "test names";
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    InetAddressResolver system = configuration.builtinResolver();
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        if (host.equals(SLOW)) {
          SLOW_LOOK_UPS.incrementAndGet();
          awaitForever();
        }
        if (host.endsWith(".invalid")) {
          throw new UnknownHostException(host);
        }
        return system.lookupByName(host, policy);
      }

      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
      }
    };
  }

  private static void awaitForever() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
