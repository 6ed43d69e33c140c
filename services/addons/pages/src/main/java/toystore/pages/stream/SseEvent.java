package toystore.pages.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.List;
import toystore.internal.codec.Json;
import toystore.protocol.api.Restore;

/** Encodes server-sent events (WHATWG HTML §9.2). */
final class SseEvent {
  /** Asks the client to wait one second before it opens a lost stream again. */
  static final byte[] RETRY = "retry: 1000\n\n".getBytes(UTF_8);

  /**
   * Like {@link #RETRY}, but asks for three seconds, because the front end may be overloaded with
   * clients.
   */
  static final byte[] RETRY_LATER = "retry: 3000\n\n".getBytes(UTF_8);

  /** A comment line, which clients ignore. It shows that the connection is alive. */
  static final byte[] KEEP_ALIVE = ": nothing new\n\n".getBytes(UTF_8);

  /**
   * A keep-alive for web pages. It is an empty event, because scripts in a browser cannot see a
   * comment line.
   */
  static final byte[] ALIVE = "event: alive\ndata: {}\n\n".getBytes(UTF_8);

  private static final byte[] NONE = new byte[0];

  private SseEvent() {}

  /** Encodes an event without an id. JSON contains no line breaks, so it fits into one line. */
  static byte[] of(String name, Object data) {
    byte[] head = ("event: " + name + "\ndata: ").getBytes(UTF_8);
    return join(List.of(head, Json.toJson(data), "\n\n".getBytes(UTF_8)));
  }

  /**
   * Encodes the first event of an order stream. Its id is the order number after which the stream
   * begins, so the client can resume from there even if it has received no order.
   */
  static byte[] start(long after, List<Restore> restores) {
    String restored = restores.isEmpty() ? "" : ",\"restored_ms\":" + restores.getLast().timeMs();
    return ("id: " + after + "\nevent: start\ndata: {\"after\":" + after + restored + "}\n\n")
        .getBytes(UTF_8);
  }

  static byte[] join(List<byte[]> parts) {
    if (parts.size() < 2) {
      return parts.isEmpty() ? NONE : parts.getFirst();
    }
    ByteArrayOutputStream all =
        new ByteArrayOutputStream(parts.stream().mapToInt(part -> part.length).sum());
    parts.forEach(all::writeBytes);
    return all.toByteArray();
  }
}
