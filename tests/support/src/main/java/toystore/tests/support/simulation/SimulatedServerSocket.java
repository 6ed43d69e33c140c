package toystore.tests.support.simulation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A listening socket in a {@link Simulation}. */
public final class SimulatedServerSocket extends ServerSocket {
  final SimulatedProcess process = Simulation.current().runningProcess();
  private final SimulatedConnections network = Simulation.current().network();
  private final Deque<SimulatedSocket> backlog = new ArrayDeque<>();
  private @Nullable Thread accepting;
  private int port;
  private boolean closed;

  public SimulatedServerSocket() throws IOException {}

  @Override
  public void setReuseAddress(boolean on) {}

  @Override
  public void bind(@Nullable SocketAddress address, int unused) throws IOException {
    port = ((InetSocketAddress) Objects.requireNonNull(address)).getPort();
    if (network.listener(port) != null) {
      throw new java.net.BindException("Address already in use");
    }
    network.listen(port, this);
  }

  void connected(SimulatedSocket socket) {
    backlog.add(socket);
    LockSupport.unpark(accepting);
  }

  @Override
  public Socket accept() throws IOException {
    accepting = Thread.currentThread();
    while (true) {
      if (closed) {
        throw new SocketException("Socket closed");
      }
      SimulatedSocket next = backlog.poll();
      if (next != null) {
        return next;
      }
      LockSupport.park();
    }
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    network.stopListening(port, this);
    backlog.forEach(SimulatedSocket::close);
    LockSupport.unpark(accepting);
  }
}
