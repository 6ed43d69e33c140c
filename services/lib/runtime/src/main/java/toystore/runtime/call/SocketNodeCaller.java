package toystore.runtime.call;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;

/**
 * Calls other nodes over blocking sockets. The thread that waits for a response also reads the
 * response from the socket.
 *
 * <p>Nodes call each other for every purchase. The cost of a call depends mostly on the number of
 * threads that take part in the call and on the amount of code that they run. These are median
 * times of one exchange (a request and its response, 150 bytes) with a Helidon server on the same
 * machine with two cores:
 *
 * <ul>
 *   <li>HTTP client of the JDK: 281 µs (400 µs of CPU time)
 *   <li>HTTP client of Helidon: 148 µs (120 µs of CPU time)
 *   <li>HTTP on blocking sockets: 45 µs (23 µs of CPU time)
 * </ul>
 *
 * <p>The differences between these clients are larger on a JVM that has not warmed up. Messages
 * ({@link MessageFrames}) need even less code than HTTP on both sides.
 */
public final class SocketNodeCaller implements NodeCaller, AutoCloseable {
  private static final long GUARD_INTERVAL_MS = 200;

  /** The pause between two runs of {@link #closeOverdue} while no exchange is in progress. */
  private static final long GUARD_REST_MS = 1_000;

  /** The connections to one node. */
  private static final class Callee {
    final String authority;
    final ConnectionPool forMessages;
    final ConnectionPool forHttp;

    Callee(String base, @Nullable SSLContext context) {
      NodeAddress address = NodeAddress.of(base).with(context);
      this.authority = base.substring(base.lastIndexOf('/') + 1);
      this.forMessages = new ConnectionPool(address, true);
      this.forHttp = new ConnectionPool(address, false);
    }

    void closeOldest() {
      forMessages.closeOldest();
      forHttp.closeOldest();
    }

    void closeAll() {
      forMessages.closeAll();
      forHttp.closeAll();
    }
  }

  private final Duration connectTimeout;
  private final @Nullable SSLContext context;
  private final Patience patience;
  private final Map<String, Callee> callees = new ConcurrentHashMap<>();
  private final Set<PersistentConnection> busy = ConcurrentHashMap.newKeySet();
  private final PeriodicTask guard = PeriodicTask.interruptible("call-guard");
  private volatile boolean closed;

  /**
   * Creates a caller with its own connections.
   *
   * @param connectTimeout the maximum time that a call waits for a new connection, for example if
   *     the host of the other node is down
   */
  public SocketNodeCaller(Duration connectTimeout) {
    this(connectTimeout, null);
  }

  /**
   * Creates a caller that presents the certificate of the given TLS context. If the context is
   * null, the caller uses the JVM's default context.
   */
  public SocketNodeCaller(Duration connectTimeout, @Nullable SSLContext context) {
    this(connectTimeout, context, Patience.ofThisMachine());
  }

  private SocketNodeCaller(
      Duration connectTimeout, @Nullable SSLContext context, Patience patience) {
    this.patience = patience;
    this.connectTimeout = connectTimeout;
    this.context = context;
    guard.start(Thread.ofPlatform(), guardPause(), this::guardPause, this::closeOverdue);
  }

  /**
   * Creates another caller with its own connections. Both callers share one {@link Patience}, the
   * object that extends timeouts while this machine is overloaded.
   */
  public SocketNodeCaller withOwnConnections() {
    return new SocketNodeCaller(connectTimeout, context, patience);
  }

  private Duration guardPause() {
    return Duration.ofMillis(busy.isEmpty() ? GUARD_REST_MS : GUARD_INTERVAL_MS);
  }

  /**
   * Closes connections whose exchange has passed its deadline, and connections that have been idle
   * for too long. A read has a time limit, but a write has none. If the other node is paused and
   * its buffers are full, a write blocks until this method closes the connection.
   */
  private void closeOverdue() {
    long now = System.nanoTime();
    for (PersistentConnection connection : busy) {
      // markNanos is the deadline of the connection's exchange. Wait a little beyond it before
      // closing, because a blocked read times out by itself at the deadline, and its connection can
      // then still be reused.
      if (now - connection.markNanos > TimeUnit.MILLISECONDS.toNanos(GUARD_INTERVAL_MS)) {
        connection.close();
      }
    }
    callees.values().forEach(Callee::closeOldest);
  }

  @Override
  public Patience patience() {
    return patience;
  }

  @Override
  public CompletableFuture<NodeReply> call(String url, byte @Nullable [] body, Duration timeout) {
    CompletableFuture<NodeReply> reply = new CompletableFuture<>();
    // Use a platform thread only for an HTTP request (its body is null) that comes from a platform
    // thread. Binary messages are too frequent to start a platform thread for each message.
    boolean platform = body == null && CallThreads.callerIsPlatform();
    CallThreads.start(
        "call",
        platform,
        () -> {
          try {
            SilentNodePolicy silence =
                new SilentNodePolicy(Duration.ofMillis(GUARD_INTERVAL_MS), () -> !reply.isDone());
            reply.complete(send(url, body, timeout, silence));
          } catch (IOException | RuntimeException | Error e) {
            reply.completeExceptionally(e);
          }
        });
    return reply;
  }

  @Override
  public NodeReply send(
      String url, byte @Nullable [] body, Duration timeout, SilentNodePolicy silence)
      throws IOException {
    Deadline deadline = Deadline.in(timeout);
    int pathStart = NodeAddress.endOfAuthority(url);
    Callee callee =
        callees.computeIfAbsent(url.substring(0, pathStart), base -> new Callee(base, context));
    String path = url.substring(pathStart);
    byte[] request =
        body == null
            ? HttpConnection.get(callee.authority, path)
            : MessageFrames.request(path, body);
    ConnectionPool pool = body == null ? callee.forHttp : callee.forMessages;
    while (!deadline.passed()) {
      PersistentConnection kept = pool.take();
      PersistentConnection connection = kept != null ? kept : open(pool, deadline, silence);
      try {
        return exchange(connection, request, deadline, silence, pool);
      } catch (PersistentConnection.StaleException e) {
        // If the connection came from the pool, the other node has probably closed it while it was
        // idle, or has been restarted. In that case, retry on another connection.
        if (kept == null) {
          throw e;
        }
      }
    }
    throw new SocketTimeoutException("no time is left for a call to " + url);
  }

  private NodeReply exchange(
      PersistentConnection connection,
      byte[] request,
      Deadline deadline,
      SilentNodePolicy silence,
      ConnectionPool pool)
      throws IOException {
    connection.markNanos = deadline.nanoTime();
    busy.add(connection);
    boolean late = false;
    try {
      NodeReply reply = connection.exchange(request, deadline, silence);
      pool.answered();
      return reply;
    } catch (PersistentConnection.UnansweredException e) {
      late = true;
      throw e;
    } finally {
      busy.remove(connection);
      if (late) {
        pool.putBackLate(connection);
      } else {
        pool.putBack(connection);
      }
    }
  }

  /**
   * Waits until the pool can provide a connection, and returns that connection. The pool connects
   * on another thread. So the calling thread does not block in the connect, and can give up early
   * if the policy {@code silence} says so.
   */
  private PersistentConnection open(
      ConnectionPool pool, Deadline deadline, SilentNodePolicy silence) throws IOException {
    while (!closed) {
      await(pool.grow((int) patience.stretch(connectTimeout).toMillis()), deadline, silence);
      PersistentConnection connection = pool.take();
      if (connection != null) {
        return connection;
      }
    }
    throw new IOException("the connections to other nodes are closed");
  }

  private static void await(
      CompletableFuture<?> opened, Deadline deadline, SilentNodePolicy silence) throws IOException {
    while (!deadline.passed()) {
      try {
        opened.get(deadline.atMost(silence.interval()).toNanos(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException _) {
        if (!silence.keepWaiting().getAsBoolean()) {
          break;
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while connecting");
      }
    }
    throw new SocketTimeoutException("the node does not accept a connection");
  }

  @Override
  public void close() {
    closed = true;
    guard.close();
    busy.forEach(PersistentConnection::close);
    callees.values().forEach(Callee::closeAll);
  }
}
