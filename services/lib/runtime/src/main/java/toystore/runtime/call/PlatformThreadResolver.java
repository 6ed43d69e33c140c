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
 * Looks up names on platform threads. A look-up blocks its carrier thread, so a few look-ups on
 * virtual threads would hold up all virtual threads of the process while a name server does not
 * answer. The JDK finds this class by its name in {@code META-INF/services}.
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
      // Helidon asks for the name of each client before its TLS handshake, which a dead name server
      // would stall. The store needs no such name; the JDK then uses the text of the address.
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
