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
 * @param settings returns the present settings, whose nodes can change
 */
public record PeerReader(NodeCaller caller, Supplier<StoreConfig> settings) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Returns the answer of a member.
   *
   * @throws IOException if the member refuses the call or does not answer in time, if the settings
   *     do not name it, or if the thread is interrupted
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
      // The member may be new. This node learns its address soon.
      throw new IOException("the address of " + member + " is not known", e);
    }
  }
}
