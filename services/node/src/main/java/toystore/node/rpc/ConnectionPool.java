package toystore.node.rpc;

import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.client.http.HttpConnection;
import toystore.client.http.NodeAddress;
import toystore.client.http.PersistentConnection;
import toystore.client.http.SilentNodePolicy;

/**
 * The idle connections to one node for one protocol (messages or HTTP). The next call takes the
 * connection that was used last. Connections that were needed only during a busy time therefore
 * become old, and the pool closes them.
 *
 * <p>A TLS handshake costs far more than a call. If each call that gives up caused another one, a
 * slow node would get ever more work, and never answer in time again. So the pool opens one
 * connection at a time, and keeps connections that arrive or answer late.
 */
final class ConnectionPool {
  /**
   * The maximum idle time of a connection, shorter than the two minutes after which the other node
   * closes an idle connection.
   */
  private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** How long a handshake may pause, and how long the pool waits for an answer that is late. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final int MAX_LATE = 8;
  private static final int MAX_DOUBLINGS = 4;

  private final Semaphore late = new Semaphore(MAX_LATE);
  private CompletableFuture<Void> opening = CompletableFuture.completedFuture(null);
  private volatile boolean closed;

  /** A node with a long queue of handshakes can only work it off if its callers wait longer. */
  private volatile int doublings;

  private final NodeAddress address;
  private final boolean messages;
  private final Deque<PersistentConnection> idle = new ConcurrentLinkedDeque<>();

  /**
   * Creates an empty pool.
   *
   * @param messages whether the connections carry messages; otherwise they carry HTTP
   */
  ConnectionPool(NodeAddress address, boolean messages) {
    this.address = address;
    this.messages = messages;
  }

  /** Adds a connection, or joins the attempt that is under way. Any caller may take it. */
  synchronized CompletableFuture<Void> grow(int connectMs) {
    if (opening.isDone()) {
      CompletableFuture<Void> attempt = new CompletableFuture<>();
      Thread.ofVirtual().name("connect").start(() -> open(connectMs, attempt));
      opening = attempt;
    }
    return opening;
  }

  private void open(int connectMs, CompletableFuture<Void> attempt) {
    int handshakeMs = (int) PATIENCE.toMillis() << doublings;
    long begunNanos = System.nanoTime();
    try {
      putBack(
          messages
              ? new MessageConnection(address, connectMs, handshakeMs)
              : new HttpConnection(address, connectMs, handshakeMs));
      doublings = 0;
      attempt.complete(null);
    } catch (IOException | RuntimeException | Error e) {
      if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos) >= handshakeMs) {
        doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
      }
      attempt.completeExceptionally(e);
    }
  }

  /** Returns a connection to the pool when the answer has arrived for which nobody waits. */
  void putBackLate(PersistentConnection connection) {
    if (late.tryAcquire()) {
      Thread.ofVirtual().name("late-answer").start(() -> dropAnswer(connection));
    } else {
      connection.close();
    }
  }

  private void dropAnswer(PersistentConnection connection) {
    try {
      var _ = connection.receive(Deadline.in(PATIENCE), SilentNodePolicy.NONE);
    } catch (IOException _) {
      // The connection is not reusable, so it is closed below.
    } finally {
      late.release();
      putBack(connection);
    }
  }

  /**
   * Takes the most recently used connection out of the pool. Returns null if no connection is idle.
   */
  @Nullable PersistentConnection take() {
    while (true) {
      PersistentConnection connection = idle.poll();
      if (connection == null || !isOld(connection)) {
        return connection;
      }
      connection.close();
    }
  }

  /** Returns a connection to the pool after its use, or closes it if it is not reusable. */
  void putBack(PersistentConnection connection) {
    if (!connection.reusable) {
      connection.close();
      return;
    }
    connection.markNanos = System.nanoTime();
    idle.push(connection);
    if (closed) {
      closeAll();
    }
  }

  /** Closes the connection that has been idle longest if its idle time exceeds the maximum. */
  void closeOldest() {
    PersistentConnection oldest = idle.peekLast();
    if (oldest != null && isOld(oldest) && idle.removeLastOccurrence(oldest)) {
      oldest.close();
    }
  }

  void closeAll() {
    closed = true;
    idle.forEach(PersistentConnection::close);
  }

  private static boolean isOld(PersistentConnection connection) {
    return System.nanoTime() - connection.markNanos > MAX_IDLE_NANOS;
  }
}
