package toystore.replica;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import toystore.internal.call.CallRequest;
import toystore.runtime.call.NodeCaller;
import toystore.settings.ConfigException;
import toystore.settings.StoreConfig;

/**
 * Reads the data of other members of the group over HTTP.
 *
 * @param settings returns the current settings; the list of nodes in them can change while this
 *     node runs
 */
public record PeerReader(NodeCaller caller, Supplier<StoreConfig> settings) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Sends a request to a member, and returns its answer.
   *
   * @throws IOException if the member refuses the call, does not answer in time or is not in the
   *     settings, or if the thread is interrupted
   */
  public <A> A ask(String member, CallRequest<?, A> request) throws IOException {
    return ask(member, request, TIMEOUT);
  }

  <A> A ask(String member, CallRequest<?, A> request, Duration timeout) throws IOException {
    try {
      return caller.ask(url(member), request, timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + member, e);
    }
  }

  private String url(String member) throws IOException {
    StoreConfig config = settings.get();
    try {
      return config.url(config.node(member));
    } catch (ConfigException e) {
      // The member may have just been added. This node will soon learn its address, so report an
      // ordinary failure that the caller can retry.
      throw new IOException("the address of " + member + " is not known", e);
    }
  }
}
