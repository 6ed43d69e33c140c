package toystore.node.rpc;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.spi.ServerConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.PeerIdentity;
import toystore.db.log.tls.PeerRole;
import toystore.internal.message.MessageFrames;
import toystore.node.access.AccessControl;
import toystore.node.heap.ConsumedBuffers;
import toystore.node.overload.EndableWait;
import toystore.node.overload.MemoryBudget;
import toystore.node.overload.SlowClientTimeout;

/**
 * An incoming connection, whose first byte shows whether it carries HTTP or the binary messages of
 * another node ({@link MessageFrames}). Helidon handles HTTP, and this class answers messages.
 */
final class IncomingConnection implements ServerConnection, InterruptableTask<Void>, EndableWait {
  private static final byte[] PREAMBLE = MessageFrames.preamble();

  private final ConnectionContext context;
  private final ServerConnection http;
  private final CallServer messages;
  private final ConsumedBuffers consumed = new ConsumedBuffers();
  private final PlatformThreads threads;
  private final SlowClientTimeout sending;

  /** Whether the first byte has shown that the connection carries HTTP. */
  private boolean carriesHttp;

  private volatile boolean carriesMessages;

  /** The role of the node that sends messages; null if the connection is not encrypted. */
  private @Nullable PeerRole sender;

  /** The thread that waits for the first byte or the next request; null if no thread waits. */
  private @Nullable Thread waiting;

  private long waitingSinceNanos = System.nanoTime();
  private boolean closing;

  /**
   * Creates a connection.
   *
   * @param http handles the connection if it carries HTTP
   * @param threads the threads that answer messages; HTTP does not use them
   */
  IncomingConnection(
      ConnectionContext context,
      ServerConnection http,
      CallServer messages,
      PlatformThreads threads) {
    this.context = context;
    this.http = http;
    this.messages = messages;
    this.threads = threads;
    this.sending = new SlowClientTimeout(context);
  }

  @Override
  public void handle(Limit limit) throws InterruptedException {
    if (!beginWaiting()) {
      return;
    }
    if (isHttp(firstByte())) {
      http.handle(limit);
    } else {
      // Check the sender first, so that a connection from anyone but a node cannot occupy one of
      // the few platform threads.
      sender = requireNode();
      carriesMessages = true;
      threads.run(this::serve);
    }
  }

  /** Determines the protocol. Synchronized, because {@link #close} reads the result. */
  private synchronized boolean isHttp(byte first) {
    carriesHttp = first != PREAMBLE[0];
    if (carriesHttp) {
      endWaiting();
      if (closing) {
        throw new CloseConnectionException("the connection was closed before its first request");
      }
    }
    return carriesHttp;
  }

  private byte firstByte() {
    try {
      return context.dataReader().lookup();
    } catch (DataReader.InsufficientDataAvailableException e) {
      throw new CloseConnectionException("the connection was closed before its first byte", e);
    }
  }

  /** Answers one message after another until either side ends the connection. */
  private void serve() {
    DataReader in = context.dataReader();
    try {
      if (!Arrays.equals(in.readBytes(PREAMBLE.length), PREAMBLE)) {
        throw new CloseConnectionException("the connection carries neither HTTP nor messages");
      }
      while (beginWaiting()) {
        int length = MessageFrames.length(in.readBytes(MessageFrames.LENGTH));
        if (length <= MemoryBudget.SHORT_BYTES) {
          answer(read(in, length));
        } else {
          answerLong(in, length);
        }
      }
    } catch (DataReader.InsufficientDataAvailableException e) {
      throw new CloseConnectionException("the other node closed the connection", e);
    } catch (IOException e) {
      throw new CloseConnectionException("invalid message", e);
    }
  }

  /**
   * Returns the role of the node on the other side, or null if the connection is not encrypted.
   * Closes an encrypted connection if the other side is not a node, or if a recovery has excluded
   * that node from the store.
   */
  private @Nullable PeerRole requireNode() {
    if (!context.isSecure()) {
      return null;
    }
    PeerIdentity peer = AccessControl.identity(context.remotePeer());
    if (peer == null || !peer.role().isNode()) {
      throw new CloseConnectionException("only nodes may send messages");
    }
    if (messages.refuses(peer.name())) {
      throw new CloseConnectionException("the store was recovered without " + peer.name());
    }
    return peer.role();
  }

  private void answerLong(DataReader in, int length) throws IOException {
    if (!MemoryBudget.MESSAGES.tryReserve(length)) {
      throw new CloseConnectionException("no memory for a message of " + length + " bytes");
    }
    try {
      answer(read(in, length));
    } finally {
      MemoryBudget.MESSAGES.release(length);
    }
  }

  private byte[] read(DataReader in, int length) {
    byte[] frame = in.readBytes(length);
    consumed.unlink(in);
    return frame;
  }

  private void answer(byte[] frame) throws IOException {
    endWaiting();
    byte[] answer =
        MessageFrames.response(
            messages.answer(MessageFrames.decodeRequest(ByteBuffer.wrap(frame)), sender));
    sending.during(() -> context.dataWriter().writeNow(BufferData.create(answer)));
  }

  /**
   * Marks this thread as waiting, so that {@link #close} can interrupt it.
   *
   * @return false if the connection is closing; the thread must then not wait
   */
  private synchronized boolean beginWaiting() {
    waiting = closing ? null : Thread.currentThread();
    waitingSinceNanos = System.nanoTime();
    return !closing;
  }

  private synchronized void endWaiting() {
    waiting = null;
    if (closing) {
      // Clear the interrupt, because close() may have interrupted this thread just after it had
      // received a message. The thread next reads the answer from the H2 file, and an interrupted
      // thread would close that file.
      var _ = Thread.interrupted();
    }
  }

  @Override
  public synchronized boolean canInterrupt() {
    return carriesHttp
        ? http instanceof InterruptableTask<?> task && task.canInterrupt()
        : waiting != null;
  }

  @Override
  public Void call() {
    throw new UnsupportedOperationException("Helidon calls handle(Limit) instead");
  }

  @Override
  public synchronized Duration idleTime() {
    if (carriesHttp) {
      return http.idleTime();
    }
    return waiting == null
        ? sending.duration()
        : Duration.ofNanos(System.nanoTime() - waitingSinceNanos);
  }

  /** Ends the connection. A message that is being answered still gets its response. */
  @Override
  public synchronized void close(boolean interrupt) {
    closing = true;
    if (carriesHttp) {
      http.close(interrupt);
    } else if (waiting != null) {
      waiting.interrupt();
    } else {
      sending.endIfTooLong();
    }
  }

  @Override
  public boolean carriesMessages() {
    return carriesMessages;
  }

  @Override
  public synchronized void endWait() {
    if (carriesHttp) {
      if (http instanceof EndableWait wait) {
        wait.endWait();
      }
    } else if (waiting != null) {
      close(true);
    } else {
      sending.end();
    }
  }
}
