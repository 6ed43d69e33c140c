package toystore.tests.system.interleavings;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A socket in memory. With real sockets, the kernel would decide when a reader continues, and a
 * seed would not repeat an interleaving. These sockets wait on monitors, which Fray controls.
 */
final class MemorySocket extends SocketImpl {
  /** The socket that was last bound to each port. */
  private static final Map<Integer, MemorySocket> LISTENERS = new ConcurrentHashMap<>();

  /** Fray does not control the lock that the JDK holds while it looks for this address. */
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final MemoryPipe incoming;
  private final MemoryPipe outgoing;
  private final Queue<MemorySocket> backlog = new ArrayDeque<>();
  private boolean listening;
  private int accepted;

  private MemorySocket(MemoryPipe incoming, MemoryPipe outgoing) {
    this.incoming = incoming;
    this.outgoing = outgoing;
  }

  /** Makes all later sockets of this process sockets in memory. */
  @SuppressWarnings("deprecation") // the alternative is a change of the classes under test
  static void install() throws IOException {
    Socket.setSocketImplFactory(() -> new MemorySocket(new MemoryPipe(), new MemoryPipe()));
    ServerSocket.setSocketFactory(() -> new MemorySocket(new MemoryPipe(), new MemoryPipe()));
  }

  private static MemorySocket listener(int port) throws ConnectException {
    MemorySocket listener = LISTENERS.get(port);
    if (listener == null) {
      throw new ConnectException("no socket listens at port " + port);
    }
    return listener;
  }

  /** Waits for the next connection to a port. */
  static Socket accept(int port) throws IOException {
    return listener(port).takeConnection();
  }

  @Override
  protected void accept(SocketImpl socket) {
    throw new UnsupportedOperationException("JdkStandIns replaces ServerSocket.accept");
  }

  private synchronized Socket takeConnection() throws IOException {
    try {
      while (listening && backlog.isEmpty()) {
        wait();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("a listener was interrupted", e);
    }
    if (!listening) {
      throw new SocketException("the socket is closed");
    }
    Socket socket = new Accepted(backlog.remove(), ++accepted);
    socket.connect(new InetSocketAddress(HOST, 0));
    return socket;
  }

  /** The server keeps sockets in hash tables, so their hash codes decide the order of its steps. */
  private static final class Accepted extends Socket {
    private final int number;

    private Accepted(MemorySocket socket, int number) throws SocketException {
      super(socket);
      this.number = number;
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  private synchronized void addConnection(MemorySocket socket) throws ConnectException {
    if (!listening) {
      throw new ConnectException("the socket at port " + localport + " is closed");
    }
    backlog.add(socket);
    notifyAll();
  }

  /** Connects to a listener. Port 0 means that this socket was accepted and has its pipes. */
  @Override
  protected void connect(InetAddress host, int remotePort) throws IOException {
    address = host;
    port = remotePort;
    if (remotePort != 0) {
      MemorySocket otherEnd = new MemorySocket(/* incoming= */ outgoing, /* outgoing= */ incoming);
      listener(remotePort).addConnection(otherEnd);
    }
  }

  @Override
  protected void connect(String host, int remotePort) throws IOException {
    connect(HOST, remotePort);
  }

  @Override
  protected void connect(SocketAddress remote, int timeout) throws IOException {
    connect(HOST, ((InetSocketAddress) remote).getPort());
  }

  @Override
  protected void bind(InetAddress host, int ownPort) {
    localport = ownPort;
  }

  @Override
  protected synchronized void listen(int size) {
    listening = true;
    LISTENERS.put(localport, this);
  }

  @Override
  protected InputStream getInputStream() {
    return incoming;
  }

  @Override
  protected OutputStream getOutputStream() {
    return outgoing.writingEnd();
  }

  @Override
  protected synchronized void close() {
    listening = false;
    backlog.forEach(MemorySocket::close);
    notifyAll();
    incoming.close();
    outgoing.close();
  }

  @Override
  protected void create(boolean stream) {}

  @Override
  protected int available() {
    return 0;
  }

  @Override
  protected void sendUrgentData(int data) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setOption(int option, Object value) {}

  @Override
  public Object getOption(int option) {
    throw new UnsupportedOperationException();
  }
}
