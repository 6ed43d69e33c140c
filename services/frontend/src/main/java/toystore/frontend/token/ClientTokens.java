package toystore.frontend.token;

import com.github.benmanes.caffeine.cache.Ticker;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.CertificateFiles;
import toystore.node.Node;
import toystore.node.RehearsalCopy;
import toystore.node.access.TokenRegistry;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.call.SocketNodeCaller;
import toystore.settings.Role;
import toystore.settings.SecuritySettings;

/**
 * The access tokens that a front end accepts from clients.
 *
 * @param registry null if the store does not encrypt its connections, in which case it uses no
 *     tokens
 */
public record ClientTokens(@Nullable TokenRegistry registry) {
  public static ClientTokens read(Node node) {
    SecuritySettings security = node.config().security();
    if (!security.encrypted()) {
      return new ClientTokens(null);
    }
    // A rehearsal (a simulated sale that warms up the JVM) runs a temporary copy of the front end.
    // That copy reads tokens from its own directory, so it never gets the real tokens.
    Path directory =
        RehearsalCopy.ownsCurrentThread() ? node.directory() : security.certificateDirectory();
    return new ClientTokens(new TokenRegistry(fileIn(directory), Ticker.systemTicker()));
  }

  public static TokenFile fileIn(Path directory) {
    return new TokenFile(new CertificateFiles(directory).tokens());
  }

  /**
   * Makes the routes accept the tokens, and starts polling the order leader so that the tokens stay
   * up to date.
   */
  public void guard(NodeRoutes routes, Node node, SocketNodeCaller caller) {
    if (registry != null) {
      routes.accept(registry);
      // The poller needs its own connections, because under heavy load the buyers' requests occupy
      // all shared connections.
      SocketNodeCaller own = node.onStop("token caller", caller.withOwnConnections());
      LeaderClient orders = LeaderClient.of(own, node::config, Role.ORDER, LeaderObserver.NONE);
      node.onStop("tokens", new TokenPoller(node.name(), registry, orders));
    }
  }
}
