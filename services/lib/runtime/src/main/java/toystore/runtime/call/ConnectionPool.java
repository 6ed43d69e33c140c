package toystore.runtime.call;

import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;

/**
 * The idle connections to one node for one protocol: HTTP, or the store's binary messages. A call
 * takes the most recently used connection. Extra connections from a busy period therefore stay
 * idle, and the pool closes them after a while.
 *
 * <p>A TLS handshake costs far more than a call. If each call that timed out closed its connection,
 * the next call would need a new handshake. A slow node would then get ever more work, and would
 * never answer in time again. The pool prevents this in three ways:
 *
 * <ul>
 *   <li>It opens only one connection at a time.
 *   <li>It keeps a connection even if the handshake or the answer completes after the caller has
 *       given up.
 *   <li>It pauses between new connections while several answers are overdue.
 * </ul>
 */
final class ConnectionPool {
  /**
   * The maximum idle time of a connection, shorter than the two minutes after which the other node
   * closes an idle connection.
   */
  private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /**
   * The time limit for each step of a TLS handshake, and for receiving a late answer. An answer is
   * late if its caller has stopped waiting for it. The pool doubles this limit after a timeout (see
   * {@link #doublings}).
   */
  private static final Duration BASE_TIME_LIMIT = Duration.ofSeconds(5);

  private static final int MAX_DOUBLINGS = 2;

  /**
   * The number of late answers that the pool must still be waiting for before it begins to pause
   * between new connections.
   */
  private static final int MAX_LATE = 3;

  /**
   * The pause between opening two connections while {@link #MAX_LATE} or more late answers are
   * outstanding. The pause must be short: after a network partition has ended, the old connections
   * may remain unresponsive, and calls then need new connections.
   */
  private static final Duration LATE_PAUSE = Duration.ofSeconds(4);

  private final AtomicInteger late = new AtomicInteger();
  private Deadline nextOpeningAllowed = Deadline.in(Duration.ZERO);
  private CompletableFuture<?> opening = CompletableFuture.completedFuture(null);
  private volatile CompletableFuture<Void> returned = CompletableFuture.completedFuture(null);
  private volatile boolean closed;

  /**
   * The number of times that {@link #BASE_TIME_LIMIT} is currently doubled. Each timeout of a
   * handshake or a late answer doubles the limit again, up to {@link #MAX_DOUBLINGS} times. An
   * overloaded node can only clear its backlog if its callers wait longer.
   */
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

  /**
   * Starts to open a new connection, unless the pool is already opening a connection or is pausing
   * between new connections. The returned future completes when that attempt or pause ends, or when
   * any connection is put back into the pool. Another caller may take that connection first, so the
   * pool can be empty again by then.
   */
  synchronized CompletableFuture<?> grow(int connectMs) {
    if (opening.isDone()) {
      if (late.get() >= MAX_LATE && !nextOpeningAllowed.passed()) {
        opening =
            new CompletableFuture<@Nullable Void>()
                .completeOnTimeout(null, nextOpeningAllowed.left().toNanos(), TimeUnit.NANOSECONDS);
      } else {
        nextOpeningAllowed = Deadline.in(LATE_PAUSE);
        opening =
            // Connect on a platform thread. A time-critical caller may need this connection, and a
            // virtual thread would queue behind the requests of buyers.
            inBackground(
                "connect", true, timeLimit -> putBack(open(connectMs, (int) timeLimit.toMillis())));
      }
    }
    if (returned.isDone()) {
      returned = new CompletableFuture<>();
    }
    return idle.isEmpty()
        ? CompletableFuture.anyOf(opening, returned)
        : CompletableFuture.completedFuture(null);
  }

  private PersistentConnection open(int connectMs, int handshakeMs) throws IOException {
    return messages
        ? new MessageConnection(address, connectMs, handshakeMs)
        : new HttpConnection(address, connectMs, handshakeMs);
  }

  /**
   * Records that the node has answered a call in time. This resets the time limit for handshakes
   * and late answers to {@link #BASE_TIME_LIMIT}.
   */
  void answered() {
    doublings = 0;
  }

  /**
   * Takes over a connection whose caller has stopped waiting for the answer. Reads and discards the
   * answer in the background, and then puts the connection back into the pool.
   */
  void putBackLate(PersistentConnection connection) {
    late.incrementAndGet();
    inBackground(
            "late-answer",
            CallThreads.callerIsPlatform(),
            timeLimit -> connection.receive(Deadline.in(timeLimit), SilentNodePolicy.NONE))
        .whenComplete((_, _) -> {
          late.decrementAndGet();
          putBack(connection);
        });
  }

  @FunctionalInterface
  private interface Wait {
    void run(Duration timeLimit) throws IOException;
  }

  private CompletableFuture<Void> inBackground(String name, boolean platform, Wait wait) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Duration timeLimit = BASE_TIME_LIMIT.multipliedBy(1L << doublings);
    Deadline limit = Deadline.in(timeLimit);
    CallThreads.start(
        name,
        platform,
        () -> {
          try {
            wait.run(timeLimit);
            done.complete(null);
          } catch (IOException | RuntimeException | Error e) {
            doublings = limit.passed() ? Math.min(doublings + 1, MAX_DOUBLINGS) : 0;
            done.completeExceptionally(e);
          }
        });
    return done;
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
    returned.complete(null);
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
