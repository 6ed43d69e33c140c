package toystore.internal.message;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import toystore.db.log.framing.LengthPrefix;

/**
 * The protocol of messages between nodes. A node opens a connection to the HTTP port of another
 * node, and sends {@link #preamble} to show that the connection is not for HTTP. After the
 * preamble, requests and responses alternate on the connection. Each request or response is a
 * frame: a length of four bytes, followed by that number of bytes.
 *
 * <pre>
 * request   length of path (1 byte), path (ASCII), body
 * response  HTTP status (2 bytes), length of leader (1 byte), leader (UTF-8), body
 * </pre>
 *
 * <p>Nodes use this protocol instead of HTTP for speed, because each purchase needs three round
 * trips between nodes. For a round trip of 150 bytes, each node runs a tenth of the code that HTTP
 * would need. Because the JVM compiles less code, a node also reaches its full speed sooner after a
 * start.
 *
 * <p>These frames are 13 % faster than HTTP on the same blocking sockets.
 */
public final class MessageFrames {
  /**
   * The first bytes of a connection for messages. An HTTP request never begins with a zero byte.
   */
  private static final String PREAMBLE = "\0toystore messages 1\n";

  /**
   * The largest length of a frame, in bytes. The largest batch of purchases with the longest names
   * fits in one frame.
   */
  public static final int MAX_BYTES = 1 << 20;

  /** The size of the length field before each frame, in bytes. */
  public static final int LENGTH = LengthPrefix.BYTES;

  private static final LengthPrefix PREFIX = new LengthPrefix(1, MAX_BYTES);

  private MessageFrames() {}

  /**
   * A decoded request.
   *
   * @param path selects the handler in the receiving node
   */
  public record Request(String path, byte[] body) {}

  /** Returns the bytes that a node sends first on a connection for messages. */
  public static byte[] preamble() {
    return PREAMBLE.getBytes(US_ASCII);
  }

  /**
   * Decodes the length of a frame from the length field before the frame.
   *
   * @throws IOException if no frame can have this length, for example because the peer uses another
   *     protocol
   */
  public static int length(byte[] before) throws IOException {
    return PREFIX.decode(before);
  }

  /** Encodes a request, including the length field. */
  public static byte[] request(String path, byte[] body) throws IOException {
    byte[] name = path.getBytes(US_ASCII);
    return begin(1 + name.length + body.length).put((byte) name.length).put(name).put(body).array();
  }

  /** Encodes a response, including the length field. */
  public static byte[] response(NodeReply reply) throws IOException {
    byte[] leader = reply.leader() == null ? new byte[0] : reply.leader().getBytes(UTF_8);
    return begin(3 + leader.length + reply.body().length)
        .putShort((short) reply.status())
        .put((byte) leader.length)
        .put(leader)
        .put(reply.body())
        .array();
  }

  /**
   * Encodes the responses to a batch of reads, one after the other, as the body of one response.
   */
  public static byte[] responses(List<NodeReply> replies) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      for (NodeReply reply : replies) {
        out.write(response(reply));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  /** Decodes what {@link #responses} has encoded. */
  public static List<NodeReply> decodeResponses(byte[] body) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(body);
    List<NodeReply> replies = new ArrayList<>();
    try {
      while (in.hasRemaining()) {
        replies.add(decodeResponse(ByteBuffer.wrap(bytes(in, length(bytes(in, LENGTH))))));
      }
    } catch (BufferUnderflowException e) {
      throw new IOException("the responses are truncated", e);
    }
    return replies;
  }

  private static ByteBuffer begin(int length) throws IOException {
    return PREFIX.allocate(length, 0);
  }

  /** Decodes a request from the bytes after the length field. */
  public static Request decodeRequest(ByteBuffer in) throws IOException {
    try {
      String path = new String(bytes(in, in.get() & 0xff), US_ASCII);
      return new Request(path, bytes(in, in.remaining()));
    } catch (BufferUnderflowException e) {
      throw new IOException("the request is truncated", e);
    }
  }

  /** Decodes a response from the bytes after the length field. */
  public static NodeReply decodeResponse(ByteBuffer in) throws IOException {
    try {
      int status = in.getShort();
      byte[] leader = bytes(in, in.get() & 0xff);
      byte[] body = bytes(in, in.remaining());
      return new NodeReply(status, body, leader.length == 0 ? null : new String(leader, UTF_8));
    } catch (BufferUnderflowException e) {
      throw new IOException("the response is truncated", e);
    }
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
