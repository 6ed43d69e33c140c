package toystore.lab.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import toystore.internal.http.ApiPaths;
import toystore.runtime.call.NodeAddress;

/**
 * Clients that subscribe to the front ends' streams of server-sent events during a benchmark, as
 * open browser pages do. They read and discard all events.
 */
public final class BenchStreams implements AutoCloseable {
  private static final int CONNECT_MS = 5_000;
  private static final String ACCEPTED = "HTTP/1.1 200";

  private final List<Socket> sockets = new ArrayList<>();
  private final AtomicInteger open = new AtomicInteger();
  private final LongAdder bytes = new LongAdder();

  private BenchStreams() {}

  /**
   * Opens streams, and reads them on virtual threads.
   *
   * @param frontEnds the URLs of the front ends, over which the streams are distributed
   * @throws IOException if a front end refuses a stream
   */
  public static BenchStreams open(List<String> frontEnds, int count) throws IOException {
    BenchStreams streams = new BenchStreams();
    try {
      for (int i = 0; i < count; i++) {
        streams.add(URI.create(frontEnds.get(i % frontEnds.size())));
      }
      return streams;
    } catch (IOException e) {
      streams.close();
      throw e;
    }
  }

  private void add(URI frontEnd) throws IOException {
    NodeAddress address = NodeAddress.of(frontEnd.toString());
    Socket socket = address.encrypt(address.connect(CONNECT_MS), CONNECT_MS);
    sockets.add(socket);
    socket
        .getOutputStream()
        .write(
            ("GET "
                    + ApiPaths.STREAMS
                    + " HTTP/1.1\r\nHost: "
                    + frontEnd.getAuthority()
                    + "\r\n\r\n")
                .getBytes(US_ASCII));
    String begin = new String(socket.getInputStream().readNBytes(ACCEPTED.length()), US_ASCII);
    if (!begin.equals(ACCEPTED)) {
      throw new IOException("the front end refused stream " + sockets.size() + ": " + begin);
    }
    open.incrementAndGet();
    Thread.ofVirtual().name("stream-" + sockets.size()).start(() -> read(socket));
  }

  private void read(Socket socket) {
    byte[] buffer = new byte[8 << 10];
    try {
      InputStream in = socket.getInputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        bytes.add(read);
      }
    } catch (IOException e) {
      System.getLogger(BenchStreams.class.getName())
          .log(System.Logger.Level.DEBUG, "a stream has ended", e);
    } finally {
      open.decrementAndGet();
    }
  }

  /** Returns the number of streams that are still open. */
  public int stillOpen() {
    return open.get();
  }

  /** Returns the number of bytes that all streams have received. */
  public long receivedBytes() {
    return bytes.sum();
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
