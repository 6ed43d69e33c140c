package toystore.runtime.call;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs DNS look-ups on platform threads. A look-up on a virtual thread blocks the carrier thread.
 * If a name server does not answer, a few such look-ups would stall all virtual threads of the
 * process. The JDK finds this class by its name in {@code META-INF/services}.
 */
public final class PlatformThreadResolver extends InetAddressResolverProvider {
  @Override
  public String name() {
    return "platform threads";
  }

  @Override
  public InetAddressResolver get(Configuration configuration) {
    return new Resolver(configuration.builtinResolver());
  }

  record Resolver(InetAddressResolver system) implements InetAddressResolver {
    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
        throws UnknownHostException {
      return onPlatformThread(host, () -> system.lookupByName(host, policy));
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
      // Refuse all reverse look-ups. Helidon requests the host name of each client before the TLS
      // handshake, so a dead name server would stall the handshake. The store does not need these
      // names. After this exception, the JDK uses the IP address as the name.
      throw new UnknownHostException("names of addresses are not looked up");
    }

    private static <T> T onPlatformThread(String subject, LookUp<T> lookUp)
        throws UnknownHostException {
      if (!Thread.currentThread().isVirtual()) {
        return lookUp.call();
      }
      FutureTask<T> task = new FutureTask<>(lookUp::call);
      Thread.ofPlatform().daemon().name("look-up-" + subject).start(task);
      try {
        return task.get();
      } catch (ExecutionException e) {
        throw unknown(subject, e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw unknown(subject, e);
      }
    }

    private static UnknownHostException unknown(String subject, @Nullable Throwable cause) {
      UnknownHostException unknown = new UnknownHostException(subject);
      unknown.initCause(cause);
      return unknown;
    }
  }

  @FunctionalInterface
  private interface LookUp<T> {
    T call() throws UnknownHostException;
  }
}
