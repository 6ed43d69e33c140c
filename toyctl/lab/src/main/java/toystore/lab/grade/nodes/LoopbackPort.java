package toystore.lab.grade.nodes;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A port on the loopback interface, at which a graded store may listen with IPv4 or IPv6. */
public record LoopbackPort(List<InetAddress> addresses, int number) {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(2);

  public static LoopbackPort ofFrontEnd(StoreFile file) {
    return of(file.port(), file.url().getHost());
  }

  static LoopbackPort of(int number, String... hosts) {
    return new LoopbackPort(
        Stream.of(hosts)
            .flatMap(
                host -> host.equals("localhost") ? Stream.of("127.0.0.1", "::1") : Stream.of(host))
            .map(InetAddress::ofLiteral)
            .distinct()
            .toList(),
        number);
  }

  /**
   * Connects to the first address that accepts a connection. Blocking calls on the returned socket
   * end when the thread is interrupted.
   */
  public Socket connect(Duration limit) throws IOException {
    IOException first = null;
    for (InetAddress address : addresses) {
      Socket socket = SocketChannel.open().socket();
      try {
        socket.connect(new InetSocketAddress(address, number), (int) limit.toMillis());
        // Reject a socket that is connected to itself. That can happen if nothing listens on the
        // port and the kernel picks the same port as the socket's local port.
        if (socket.getLocalPort() != number) {
          return socket;
        }
      } catch (IOException e) {
        first = first == null ? e : first;
      } catch (UnsupportedAddressTypeException _) {
        // The host does not support IPv6.
      }
      socket.close();
    }
    throw first == null ? new ConnectException("Connection refused") : first;
  }

  boolean accepts() {
    try (Socket _ = connect(PROBE_LIMIT)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns whether a program that does not set SO_REUSEADDR would fail to bind this port. */
  boolean isInTimeWait() {
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(false);
      socket.bind(new InetSocketAddress(addresses.getFirst(), number));
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("in use");
    }
  }
}
