package toystore.db.raft.transport;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.framing.LengthPrefix;
import toystore.db.log.tls.EncryptedSockets;
import toystore.db.raft.core.MemberHistory;

/**
 * One connection between two members. The member that opens it sends a {@link Greeting}. Then both
 * sides send frames. A frame consists of the length of the message (four bytes), its kind (one
 * byte) and the message ({@link RaftMessageCodec}).
 *
 * <p>A connection is encrypted if the members have certificates. Each side then checks that the
 * certificate of the other side contains the name in the greeting.
 *
 * <p>A leader can send without blocking also under TLS, because at most 64 KiB are in flight and
 * the send buffer has 256 KiB ({@code EncryptedConnectionTest}).
 */
public final class RaftConnection implements Closeable {
  /** The kind of a message. A response has the kind of its request. */
  public enum Kind {
    APPEND_ENTRIES(1),
    REQUEST_VOTE(2),
    TIMEOUT_NOW(3),
    INSTALL_STATE(4),
    COMMIT_INDEX(5),

    /** Says that the sender is alive and still works on the request. The response follows. */
    BUSY(6),

    /** Asks a follower whether it accepts leadership. */
    MAY_LEAD(7),

    /** Asks for the members of the group as of an index. */
    MEMBERS(8);

    /** Each call of values() would copy the array. */
    private static final Kind[] ALL = values();

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    static @Nullable Kind of(int code) {
      for (Kind kind : ALL) {
        if (kind.code == code) {
          return kind;
        }
      }
      return null;
    }
  }

  public record Frame(Kind kind, byte[] body) {}

  private static final int HEADER_BYTES = LengthPrefix.BYTES + 1;
  private static final LengthPrefix MESSAGE_LENGTH = new LengthPrefix(0, 16 << 20);

  /** How long to wait for each message with which two members begin an encrypted connection. */
  private static final int HANDSHAKE_MS = 10_000;

  /**
   * More than the maximum number of bytes in flight when the sending thread must not block. TLS
   * adds 22 bytes to each record of up to 16 KiB, so this is also enough for an encrypted
   * connection.
   */
  private static final int SEND_BUFFER_BYTES = 256 << 10;

  /** The connection below the encryption. Closing it also ends a write that is blocked. */
  private final Socket socket;

  private final DataInputStream in;
  private final OutputStream out;

  /** Used by the receiving thread only. */
  private final byte[] receivedHeader = new byte[HEADER_BYTES];

  private @Nullable Greeting greeting;

  /**
   * @param socket the connection
   * @param encrypted the encrypted connection over {@code socket}, or {@code socket} itself
   */
  private RaftConnection(Socket socket, Socket encrypted) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(encrypted.getInputStream(), 16 << 10));
    this.out = encrypted.getOutputStream();
  }

  /**
   * Connects to a member and sends the greeting.
   *
   * @param timeoutMs limit for establishing the connection
   * @param tls the certificates of this member, or null for a connection without encryption
   */
  static RaftConnection open(
      InetSocketAddress address, int timeoutMs, Greeting greeting, @Nullable SSLContext tls)
      throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.setSendBufferSize(SEND_BUFFER_BYTES);
      socket.setTcpNoDelay(true);
      socket.connect(address, timeoutMs);
      RaftConnection connection =
          new RaftConnection(
              socket,
              tls == null
                  ? socket
                  : EncryptedSockets.toNode(tls, socket, greeting.receiver(), timeoutMs));
      connection.out.write(greeting.encode());
      return connection;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Waits for the greeting on an accepted connection.
   *
   * @param group the group with all members whose names the receiver knows
   * @param members the lists of members that the receiver knows
   * @param tls the certificates of this member, or null for a connection without encryption
   * @throws Greeting.RefusedException if the receiver refuses the sender of the greeting
   * @throws IOException if no greeting arrives in time
   */
  static RaftConnection accept(
      Socket socket, LogGroup group, MemberHistory members, @Nullable SSLContext tls)
      throws IOException {
    socket.setTcpNoDelay(true);
    SSLSocket encrypted = tls == null ? null : EncryptedSockets.accepted(tls, socket, HANDSHAKE_MS);
    RaftConnection connection = new RaftConnection(socket, encrypted == null ? socket : encrypted);
    Greeting greeting = Greeting.receive(connection, group, members);
    if (encrypted != null) {
      greeting.requireOwner(EncryptedSockets.peer(encrypted));
    }
    connection.greeting = greeting;
    connection.receiveTimeout(0);
    return connection;
  }

  /** Like the other method, for members without certificates that have never changed. */
  public static RaftConnection accept(Socket socket, LogGroup group) throws IOException {
    return accept(socket, group, MemberHistory.of(group.members()), null);
  }

  /**
   * The greeting of the other side, or null on the side of the member that opened the connection.
   */
  @Nullable Greeting greeting() {
    return greeting;
  }

  /** The name in the greeting. Empty on the side of the member that opened this connection. */
  String sender() {
    return greeting == null ? "" : greeting.sender();
  }

  /** The address of the host on the other side. */
  String remoteHost() {
    return socket.getInetAddress().getHostAddress();
  }

  /**
   * Checks the name in a message against the greeting.
   *
   * @throws IOException if the other side has sent the message in the name of another member
   */
  void requireSender(String name) throws IOException {
    if (!sender().equals(name)) {
      throw new IOException(sender() + " has sent a message in the name of another member");
    }
  }

  /**
   * Enables TCP keep-alive, so that the connection ends within a minute after the peer's host has
   * disappeared. Without keep-alive, the connection would stay open forever.
   */
  public static void enableKeepAlive(Socket socket) throws IOException {
    socket.setKeepAlive(true);
    setIfSupported(socket, ExtendedSocketOptions.TCP_KEEPIDLE, 20);
    setIfSupported(socket, ExtendedSocketOptions.TCP_KEEPINTERVAL, 5);
    setIfSupported(socket, ExtendedSocketOptions.TCP_KEEPCOUNT, 6);
  }

  private static void setIfSupported(Socket socket, SocketOption<Integer> option, int value)
      throws IOException {
    if (socket.supportedOptions().contains(option)) {
      socket.setOption(option, value);
    }
  }

  /** Sets how long {@link #receive} waits for a frame, in milliseconds; 0 for no limit. */
  void receiveTimeout(int timeoutMs) throws IOException {
    socket.setSoTimeout(timeoutMs);
  }

  /**
   * Reads exactly this many bytes, which are not a frame.
   *
   * @param deadline the time by which all bytes must have arrived, as a value of {@link
   *     System#nanoTime}
   * @throws IOException if the connection ends before, or the deadline passes
   */
  byte[] read(int length, long deadline) throws IOException {
    byte[] bytes = new byte[length];
    int count = 0;
    while (count < length) {
      long leftMs = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
      if (leftMs <= 0) {
        throw new SocketTimeoutException("the other side sends too slowly");
      }
      receiveTimeout((int) leftMs);
      int more = in.read(bytes, count, length - count);
      if (more < 0) {
        throw new EOFException("the connection was closed");
      }
      count += more;
    }
    return bytes;
  }

  /**
   * Sends a frame without delay. Any thread may call this method. It blocks while the buffers of
   * the connection are full.
   */
  public void send(Kind kind, byte[] message) throws IOException {
    byte[] frame =
        MESSAGE_LENGTH.allocate(message.length, 1).put((byte) kind.code).put(message).array();
    synchronized (out) {
      out.write(frame);
    }
  }

  /**
   * Waits for the next frame. Only one thread may call this method.
   *
   * @throws SocketTimeoutException if no frame begins in time; the connection stays usable
   * @throws IOException if the connection has ended or is unusable
   */
  public Frame receive() throws IOException {
    int first = in.read();
    if (first < 0) {
      throw new EOFException("the connection was closed");
    }
    try {
      receivedHeader[0] = (byte) first;
      in.readFully(receivedHeader, 1, HEADER_BYTES - 1);
      int length = MESSAGE_LENGTH.decode(receivedHeader);
      Kind kind = Kind.of(Byte.toUnsignedInt(receivedHeader[HEADER_BYTES - 1]));
      if (kind == null) {
        throw new IOException("not a frame: unknown kind " + receivedHeader[HEADER_BYTES - 1]);
      }
      // This call allocates memory as the bytes arrive, and not for the whole length at once.
      byte[] body = in.readNBytes(length);
      if (body.length < length) {
        throw new EOFException("a frame was cut off");
      }
      return new Frame(kind, body);
    } catch (SocketTimeoutException e) {
      throw new IOException("a frame was cut off", e);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      System.getLogger(RaftConnection.class.getName())
          .log(System.Logger.Level.DEBUG, "a connection did not close cleanly", e);
    }
  }
}
