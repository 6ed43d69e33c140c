package toystore.tests.system.interleavings;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/** One direction of a connection in memory. A write never blocks, and a read never times out. */
final class MemoryPipe extends InputStream {
  private final Queue<ByteBuffer> written = new ArrayDeque<>();
  private boolean closed;

  /** The end into which the other side writes. */
  OutputStream writingEnd() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        add(new byte[] {(byte) value});
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        add(Arrays.copyOfRange(bytes, offset, offset + length));
      }
    };
  }

  private synchronized void add(byte[] bytes) throws SocketException {
    if (closed) {
      throw new SocketException("the connection is closed");
    }
    written.add(ByteBuffer.wrap(bytes));
    notifyAll();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
    try {
      while (written.isEmpty() && !closed) {
        wait();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("a reader was interrupted", e);
    }
    ByteBuffer first = written.peek();
    if (first == null) {
      return -1;
    }
    int count = Math.min(length, first.remaining());
    first.get(bytes, offset, count);
    if (!first.hasRemaining()) {
      written.remove();
    }
    return count;
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
