package toystore.tests.support.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One end of a connection in a {@link Simulation}. */
public final class SimulatedSocket extends Socket {
  /**
   * The number of sent but unread bytes above which a write blocks. It models the sender's and the
   * receiver's socket buffers together.
   */
  private static final int MAX_BYTES_IN_FLIGHT = 300_000;

  /**
   * The marker for the end of the stream in {@link #received}. It cannot be confused with data,
   * because a write never sends an empty array.
   */
  private static final byte[] END = {};

  private final Simulation simulation = Simulation.current();
  private final SimulatedProcess process;
  private final int number;

  /**
   * The chunks that the peer has sent and that this socket has not read completely, oldest first.
   * The first {@code arrived} chunks are readable, and the remaining chunks are still in transit.
   */
  private final Deque<byte[]> received = new ArrayDeque<>();

  private int arrived;
  private int bytesInFlight;
  private int consumed;
  private final List<Thread> waiting = new ArrayList<>(1);
  private @Nullable SimulatedSocket peer;
  private int timeoutMs;
  private boolean closed;
  private boolean reset;

  public SimulatedSocket(Proxy unused) throws SocketException {
    this(Simulation.current().runningProcess());
  }

  private SimulatedSocket(SimulatedProcess process) throws SocketException {
    super((java.net.SocketImpl) null);
    this.process = process;
    this.number = (int) simulation.nextNumber();
    process.sockets.add(this);
  }

  /**
   * Returns a hash code that is the same in every run with the same seed. The iteration order of a
   * hash set of sockets depends on this value, and must be repeatable.
   */
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  private void await(long nanos) {
    Thread thread = Thread.currentThread();
    waiting.add(thread);
    if (nanos == Long.MAX_VALUE) {
      LockSupport.park();
    } else {
      simulation.parkNanos(nanos);
    }
    waiting.remove(thread);
  }

  private void wakeAll() {
    waiting.forEach(LockSupport::unpark);
  }

  private void requireOpen() throws SocketException {
    if (closed) {
      throw new SocketException("Socket closed");
    }
  }

  // Connecting

  @Override
  public void connect(@Nullable SocketAddress address, int limitMs) throws IOException {
    int port = ((InetSocketAddress) Objects.requireNonNull(address)).getPort();
    int machine = port - SimulatedConnections.FIRST_PORT;
    SimulatedConnections network = simulation.network();
    long end = simulation.now() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    pause(2 * network.latency());
    while (!network.delivers(process.machine, machine)
        || !network.delivers(machine, process.machine)) {
      if (simulation.now() >= end) {
        throw new SocketTimeoutException("Connect timed out");
      }
      pause(Math.min(SimulatedConnections.RETRY_NANOS, end - simulation.now()));
    }
    SimulatedServerSocket listener = network.listener(port);
    if (listener == null) {
      simulation.trace("refusal", port);
      throw new ConnectException("Connection refused");
    }
    SimulatedSocket other = new SimulatedSocket(listener.process);
    other.peer = this;
    peer = other;
    listener.connected(other);
  }

  private void pause(long nanos) throws SocketException {
    long end = simulation.now() + nanos;
    requireOpen();
    while (simulation.now() < end) {
      await(end - simulation.now());
      requireOpen();
    }
  }

  // Sending

  private void send(byte[] bytes) throws IOException {
    SimulatedSocket to = Objects.requireNonNull(peer);
    requireOpen();
    while (to.bytesInFlight > MAX_BYTES_IN_FLIGHT && !reset && !closed) {
      await(Long.MAX_VALUE);
    }
    requireOpen();
    if (reset) {
      throw new SocketException("Broken pipe");
    }
    to.bytesInFlight += bytes.length;
    to.received.add(bytes);
    deliverLater(to);
  }

  private void deliverLater(SimulatedSocket to) {
    var _ = simulation.after(simulation.network().latency(), null, () -> deliver(to));
  }

  /**
   * Delivers the oldest chunk that is in transit to the peer. Retries later if the network cannot
   * reach the peer, and resets the connection if the peer has closed its socket.
   */
  private void deliver(SimulatedSocket to) {
    if (!simulation.network().delivers(process.machine, to.process.machine)) {
      var _ = simulation.after(SimulatedConnections.RETRY_NANOS, null, () -> deliver(to));
    } else if (to.closed) {
      reset = true;
      wakeAll();
    } else {
      to.arrived++;
      to.wakeAll();
    }
  }

  // Receiving

  private int receive(byte[] into, int offset, int length) throws IOException {
    long end = simulation.now() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    requireOpen();
    while (arrived == 0) {
      if (reset) {
        throw new SocketException("Connection reset");
      }
      long left = timeoutMs == 0 ? Long.MAX_VALUE : end - simulation.now();
      if (left <= 0) {
        throw new SocketTimeoutException("Read timed out");
      }
      await(left);
      requireOpen();
    }
    byte[] first = received.element();
    if (first.length == 0) {
      return -1;
    }
    int count = Math.min(length, first.length - consumed);
    System.arraycopy(first, consumed, into, offset, count);
    consumed += count;
    if (consumed == first.length) {
      consumed = 0;
      arrived--;
      received.remove();
      bytesInFlight -= first.length;
      Objects.requireNonNull(peer).wakeAll();
    }
    return count;
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        return receive(into, offset, length);
      }
    };
  }

  @Override
  public OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        send(new byte[] {(byte) one});
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0) {
          send(Arrays.copyOfRange(bytes, offset, offset + length));
        }
      }
    };
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      process.sockets.remove(this);
      wakeAll();
      SimulatedSocket to = peer;
      if (to != null) {
        to.received.add(END);
        deliverLater(to);
      }
    }
  }

  // Options

  @Override
  public void setSoTimeout(int newTimeoutMs) {
    timeoutMs = newTimeoutMs;
  }

  @Override
  public void setTcpNoDelay(boolean on) {}

  @Override
  public void setKeepAlive(boolean on) {}

  @Override
  public void setSendBufferSize(int bytes) {}

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return Set.of();
  }

  @Override
  public InetAddress getInetAddress() {
    return InetAddress.getLoopbackAddress();
  }
}
