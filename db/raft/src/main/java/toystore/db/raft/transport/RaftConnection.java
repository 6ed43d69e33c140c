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
 * other side's certificate contains the name that the greeting gives for that side.
 *
 * <p>Some of a leader's threads must not block when they send. They send only while at most 64 KiB
 * are unacknowledged, and the socket's send buffer has 256 KiB. So they do not block even with the
 * overhead of TLS, as {@code EncryptedConnectionTest} checks.
 */
public final class RaftConnection implements Closeable {
  /** The kind of a message. A response has the kind of its request. */
  public enum Kind {
    APPEND_ENTRIES(1),
    REQUEST_VOTE(2),
    TIMEOUT_NOW(3),
    INSTALL_STATE(4),
    COMMIT_INDEX(5),

    /**
     * Tells the leader that the follower is alive and still working on a request. The real response
     * follows later.
     */
    BUSY(6),

    /** Asks a follower whether it accepts leadership. */
    MAY_LEAD(7),

    /** Asks for the member list that was in effect at a given log position. */
    MEMBERS(8);

    /** All kinds. They are cached because each call of {@code values()} copies the array. */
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

  /** How long to wait for each message of the TLS handshake, in milliseconds. */
  private static final int HANDSHAKE_MS = 10_000;

  /**
   * The size of the socket's send buffer. A thread that must not block sends only while at most 64
   * KiB are unacknowledged, so the buffer must be larger than that. TLS adds only 22 bytes to each
   * record of up to 16 KiB, so this size is also enough for an encrypted connection.
   */
  private static final int SEND_BUFFER_BYTES = 256 << 10;

  /**
   * The plain TCP socket, underneath TLS if the connection is encrypted. Closing this socket also
   * aborts a blocked write.
   */
  private final Socket socket;

  private final DataInputStream in;
  private final OutputStream out;

  /** The buffer for the header of a received frame. Only the receiving thread uses it. */
  private final byte[] receivedHeader = new byte[HEADER_BYTES];

  private @Nullable Greeting greeting;

  /**
   * Wraps a connected socket.
   *
   * @param socket the plain TCP socket
   * @param encrypted the TLS socket on top of {@code socket}, or {@code socket} itself if the
   *     connection is not encrypted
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
   * Waits for the greeting on an accepted socket, checks it, and returns the connection.
   *
   * @param group this member's group, with all members from which this member accepts messages
   * @param members this member's member lists
   * @param tls the certificates of this member, or null for a connection without encryption
   * @throws Greeting.RefusedException if this member refuses the sender of the greeting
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

  /**
   * Like {@link #accept(Socket, LogGroup, MemberHistory, SSLContext)}, but without encryption, and
   * for a group that still has its original members.
   */
  public static RaftConnection accept(Socket socket, LogGroup group) throws IOException {
    return accept(socket, group, MemberHistory.of(group.members()), null);
  }

  /**
   * Returns the greeting that the other side has sent, or null if this side opened the connection.
   */
  @Nullable Greeting greeting() {
    return greeting;
  }

  /**
   * Returns the name of the member that sent the greeting, or an empty string if this side opened
   * the connection.
   */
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
   * Reads exactly this many raw bytes, without a frame header. The greeting is read this way.
   *
   * @param deadline the time by which all bytes must have arrived, as a value of {@link
   *     System#nanoTime}
   * @throws IOException if the connection ends or the deadline passes before all bytes have arrived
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
