package toystore.runtime.call;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;

/**
 * A connection to another node for any number of exchanges, one after the other. An exchange is a
 * request and its answer.
 */
public abstract class PersistentConnection implements Closeable {
  /** The peer closed the connection without sending a byte of the answer. */
  public static final class StaleException extends IOException {
    private static final long serialVersionUID = 1L;

    StaleException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * The caller stopped waiting before the first byte of the answer arrived. The connection is still
   * intact, so {@link PersistentConnection#receive} can read the answer later.
   */
  public static final class UnansweredException extends SocketTimeoutException {
    private static final long serialVersionUID = 1L;

    UnansweredException(SocketTimeoutException timeout) {
      super(timeout.getMessage());
    }
  }

  /** The plain TCP socket underneath TLS. Closing it also aborts a blocked write. */
  private final Socket socket;

  private final InputStream in;
  private final OutputStream out;

  /**
   * The deadline of the exchange in progress. If no exchange is in progress, the time at which the
   * connection was last used. Both times are on the clock of {@link System#nanoTime}.
   */
  public volatile long markNanos;

  /** Whether another request can be sent on this connection. */
  public boolean reusable = true;

  /**
   * Opens a connection to a node.
   *
   * @param connectMs the time limit for looking up the host and for connecting, in milliseconds
   * @param handshakeMs the time limit for each message of the TLS handshake
   */
  protected PersistentConnection(NodeAddress address, int connectMs, int handshakeMs)
      throws IOException {
    this.socket = address.connect(connectMs);
    try {
      Socket stream = address.encrypt(socket, handshakeMs);
      this.in = stream.getInputStream();
      this.out = stream.getOutputStream();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Sends a request and reads the answer.
   *
   * @param silence decides how long this method waits while the peer sends nothing
   * @throws StaleException if the peer closed the connection without sending a byte of the answer
   * @throws IOException if no valid answer arrived in time
   */
  public NodeReply exchange(byte[] request, Deadline deadline, SilentNodePolicy silence)
      throws IOException {
    write(request);
    return receive(deadline, silence);
  }

  /**
   * Reads the answer to the last request. May be called again after an {@link UnansweredException}.
   */
  public abstract NodeReply receive(Deadline deadline, SilentNodePolicy silence) throws IOException;

  /** Sends the bytes of a request. */
  protected void write(byte[] request) throws StaleException {
    reusable = false;
    try {
      out.write(request);
    } catch (IOException e) {
      throw new StaleException("the connection was closed", e);
    }
  }

  /**
   * Waits until at least one byte of the answer has arrived, and reads all bytes that have arrived.
   *
   * @param first whether this is the first read of the answer
   * @throws StaleException if the peer closed the connection without sending a byte of the answer
   * @throws IOException if the deadline passed, if {@code silence} ended the wait, or if the peer
   *     closed the connection in the middle of the answer
   */
  protected int read(
      byte[] into, int offset, Deadline deadline, SilentNodePolicy silence, boolean first)
      throws IOException {
    while (true) {
      long left = Math.min(silence.interval().toMillis(), deadline.left().toMillis() + 1);
      socket.setSoTimeout((int) Math.min(Integer.MAX_VALUE, Math.max(1, left)));
      try {
        int read = in.read(into, offset, into.length - offset);
        if (read < 0) {
          throw first
              ? new StaleException("the peer closed the connection before it answered", null)
              : new EOFException("the answer is truncated");
        }
        return read;
      } catch (SocketTimeoutException e) {
        if (deadline.passed() || !silence.keepWaiting().getAsBoolean()) {
          throw first ? new UnansweredException(e) : e;
        }
      } catch (SocketException | SSLException e) {
        throw first ? new StaleException("the peer reset the connection before it answered", e) : e;
      }
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      System.getLogger(PersistentConnection.class.getName())
          .log(System.Logger.Level.DEBUG, "cannot close a connection", e);
    }
  }
}
