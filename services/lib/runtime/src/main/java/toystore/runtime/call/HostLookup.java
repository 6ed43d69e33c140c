package toystore.runtime.call;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the address of one host with a time limit. The JDK has no time limit for a look-up,
 * which can take many seconds if a name server does not answer.
 */
public final class HostLookup {
  private final String host;
  private @Nullable CompletableFuture<InetAddress> running;

  /**
   * Creates a look-up for the given host.
   *
   * @param host an IP address, with or without the brackets of a URL, or a host name
   */
  public HostLookup(String host) {
    this.host = host;
  }

  /** Returns the host name, or the IP address without brackets. */
  public String name() {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  /**
   * Returns the address of the host. Callers that wait at the same time share one look-up.
   *
   * @throws SocketTimeoutException if the look-up takes longer than the limit
   * @throws UnknownHostException if the host has no address
   */
  public InetAddress address(long limitMs) throws IOException {
    if (host.chars().allMatch(c -> c == '.' || Character.digit(c, 10) >= 0) || host.contains(":")) {
      return InetAddress.getByName(host);
    }
    try {
      return lookUp().get(Math.max(1, limitMs), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      UnknownHostException unknown = new UnknownHostException(host);
      unknown.initCause(e.getCause());
      throw unknown;
    } catch (TimeoutException e) {
      SocketTimeoutException late =
          new SocketTimeoutException("the look-up of the host " + host + " takes too long");
      late.initCause(e);
      throw late;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted during the look-up of the host " + host, e);
    }
  }

  private synchronized CompletableFuture<InetAddress> lookUp() {
    CompletableFuture<InetAddress> current = running;
    if (current == null || current.isDone()) {
      CompletableFuture<InetAddress> started = new CompletableFuture<>();
      // A look-up blocks its carrier thread, so look-ups on virtual threads would hold up all
      // virtual threads of the process.
      Thread.ofPlatform()
          .daemon()
          .name("look-up-" + host)
          .start(() -> {
            try {
              started.complete(InetAddress.getByName(host));
            } catch (UnknownHostException | RuntimeException e) {
              started.completeExceptionally(e);
            }
          });
      running = started;
      current = started;
    }
    return current;
  }
}
