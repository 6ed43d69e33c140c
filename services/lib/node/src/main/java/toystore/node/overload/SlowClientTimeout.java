package toystore.node.overload;

import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a connection has been waiting for its client to send or to receive bytes, and
 * ends waits that are too long. Helidon 4.5 itself limits only the wait between two requests. A
 * client that stopped during a request or a response would therefore keep its connection and the
 * reserved memory forever.
 *
 * <p>Another thread ends a wait by interrupting the waiting thread, and the interrupt closes the
 * connection. That other thread must not close the connection directly. Helidon sends a last TLS
 * message when it closes an encrypted connection, so the other thread would block on the slow
 * client too.
 */
public final class SlowClientTimeout {
  private static final System.Logger LOG = System.getLogger(SlowClientTimeout.class.getName());

  private final ConnectionContext connection;

  /** The thread that waits for the client, or null. */
  private @Nullable Thread waiting;

  private long sinceNanos;
  private boolean ended;

  public SlowClientTimeout(ConnectionContext connection) {
    this.connection = connection;
  }

  /** Runs an operation that might have to wait for the client. */
  public void during(Runnable operation) {
    during(System.nanoTime(), operation);
  }

  /**
   * Runs an operation that might have to wait for the client, and measures the wait from an earlier
   * time. In this way several operations share one time limit.
   *
   * @param beginNanos the time from which the wait is measured, as {@link System#nanoTime} returned
   *     it
   * @throws CloseConnectionException if another thread has ended the wait
   */
  public void during(long beginNanos, Runnable operation) {
    begin(beginNanos);
    try {
      operation.run();
    } finally {
      finish();
    }
    requireTime();
  }

  private synchronized void begin(long beginNanos) {
    requireTime();
    sinceNanos = beginNanos;
    waiting = Thread.currentThread();
  }

  private synchronized void finish() {
    waiting = null;
    if (ended) {
      // Clear the interrupt. This thread may use a file channel next, which closes itself when an
      // interrupted thread uses it.
      var _ = Thread.interrupted();
    }
  }

  private synchronized void requireTime() {
    if (ended) {
      throw new CloseConnectionException("the client was too slow");
    }
  }

  /** Returns the duration of the current wait, or zero if the connection does not wait. */
  public synchronized Duration duration() {
    return waiting == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - sinceNanos);
  }

  /** Ends the current wait if it is longer than the listener allows. */
  public synchronized void endIfTooLong() {
    if (duration().compareTo(connection.listenerContext().config().idleConnectionTimeout()) > 0) {
      end();
    }
  }

  /**
   * Closes the connection; call this on the thread that serves it. Helidon would close the
   * connection too, but without a time limit for sending the last TLS message to the client. Here,
   * {@link #end} can interrupt that send.
   */
  public void closeConnection() {
    synchronized (this) {
      sinceNanos = System.nanoTime();
      waiting = Thread.currentThread();
      if (ended) {
        // With the interrupt set, the connection closes without sending a last TLS message.
        waiting.interrupt();
      }
    }
    try {
      connection.serverSocket().close();
    } catch (UncheckedIOException e) {
      LOG.log(Level.DEBUG, "the connection has already ended", e);
    } finally {
      finish();
    }
  }

  /**
   * Interrupts the current wait, if any, and makes all later calls of {@code during} fail. Never
   * waits for the client.
   */
  public synchronized void end() {
    ended = true;
    if (waiting != null) {
      waiting.interrupt();
    }
  }
}
