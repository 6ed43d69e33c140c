package toystore.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PlatformThreadResolverTest {
  private static final InetAddressResolver.LookupPolicy ANY =
      InetAddressResolver.LookupPolicy.of(
          InetAddressResolver.LookupPolicy.IPV4 | InetAddressResolver.LookupPolicy.IPV6);

  /** A resolver that works only on platform threads. */
  private static final class SystemResolver implements InetAddressResolver {
    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
        throws UnknownHostException {
      assertThat(Thread.currentThread().isVirtual()).isFalse();
      if (host.equals("unknown")) {
        throw new UnknownHostException(host);
      }
      return Stream.of(InetAddress.getLoopbackAddress());
    }

    @Override
    public String lookupByAddress(byte[] address) {
      throw new AssertionError("the name server was asked for the name of an address");
    }
  }

  private final InetAddressResolver resolver =
      new PlatformThreadResolver.Resolver(new SystemResolver());

  private static <T> T onVirtualThread(FutureTask<T> task) throws Exception {
    Thread.ofVirtual().start(task);
    return task.get();
  }

  @Test
  @DisplayName("A virtual thread lets a platform thread look up names")
  void virtualThreadsDoNotLookUp() throws Exception {
    assertThat(onVirtualThread(new FutureTask<>(() -> resolver.lookupByName("known", ANY))))
        .containsExactly(InetAddress.getLoopbackAddress());
    assertThatThrownBy(
            () -> onVirtualThread(new FutureTask<>(() -> resolver.lookupByName("unknown", ANY))))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(UnknownHostException.class);
  }

  @Test
  @DisplayName("The JDK finds the resolver")
  void jdkFindsTheResolver() {
    assertThat(ServiceLoader.load(InetAddressResolverProvider.class))
        .hasAtLeastOneElementOfType(PlatformThreadResolver.class);
  }

  @Test
  @DisplayName("No library can ask a name server for the name of a client")
  void addressesAreNotLookedUp() {
    byte[] client = {127, 0, 0, 1};
    assertThatThrownBy(() -> resolver.lookupByAddress(client))
        .isInstanceOf(UnknownHostException.class);
  }
}
