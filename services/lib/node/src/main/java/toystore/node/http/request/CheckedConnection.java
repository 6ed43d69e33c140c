package toystore.node.http.request;

import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import toystore.node.overload.ClientConnections;
import toystore.node.overload.ConnectionState;
import toystore.node.overload.EndableWait;
import toystore.node.overload.SlowClientTimeout;

/** A connection whose requests are checked before Helidon parses and answers them. */
final class CheckedConnection implements ServerConnection, InterruptableTask<Void>, EndableWait {
  private static final System.Logger LOG = System.getLogger(CheckedConnection.class.getName());

  /** The maximum time for which a connection stays open after its last response. */
  private static final long MAX_END_MS = 1_000;

  private final SocketAddress client;
  private final ClientConnections clients;
  private final SlowClientTimeout wait;
  private final RequestSource requests;
  private final ServerConnection helidon;

  CheckedConnection(
      ConnectionContext context,
      ServerConnectionSelector helidon,
      ClientConnections clients,
      KnownHosts hosts) {
    this.client = context.remotePeer().address();
    this.clients = clients;
    this.wait = new SlowClientTimeout(context);
    ResponseWriter responses = new ResponseWriter(context.dataWriter(), wait);
    this.requests = new RequestSource(context, responses, wait, hosts);
    this.helidon = helidon.connection(new CheckedConnectionContext(context, requests, responses));
  }

  @Override
  public void handle(Limit limit) throws InterruptedException {
    if (!clients.tryOpen(client)) {
      throw new CloseConnectionException("the client has too many connections");
    }
    try {
      helidon.handle(limit);
    } finally {
      ConnectionState.current().leave();
      clients.closed(client);
      end();
    }
  }

  /** Discards what the client is still sending, and closes the connection. */
  private void end() {
    CompletableFuture<Void> timeout = new CompletableFuture<>();
    timeout.completeOnTimeout(null, MAX_END_MS, TimeUnit.MILLISECONDS).thenRun(wait::end);
    try {
      requests.discardRest();
    } catch (CloseConnectionException | UncheckedIOException e) {
      LOG.log(Level.DEBUG, "the connection ended while its last request was being discarded", e);
    } finally {
      wait.closeConnection();
      timeout.cancel(false);
    }
  }

  @Override
  public boolean canInterrupt() {
    return helidon instanceof InterruptableTask<?> task && task.canInterrupt();
  }

  @Override
  public Void call() {
    throw new UnsupportedOperationException("Helidon calls handle(Limit) instead");
  }

  /**
   * Returns how long the connection has been waiting for its client. A wait in the middle of a
   * request is included, as well as a wait between two requests.
   */
  @Override
  public Duration idleTime() {
    return wait.duration();
  }

  /** Ends the connection after the current request, or at once if the client is too slow. */
  @Override
  public void close(boolean interrupt) {
    helidon.close(interrupt);
    wait.endIfTooLong();
  }

  @Override
  public void endWait() {
    wait.end();
  }
}
