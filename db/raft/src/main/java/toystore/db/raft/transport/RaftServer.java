package toystore.db.raft.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.db.log.tls.EncryptedSockets;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.transport.RaftConnection.Frame;
import toystore.db.raft.transport.RaftConnection.Kind;

/**
 * Accepts the connections of other members, and serves each connection on a separate thread.
 *
 * <p>The first message on a connection is a {@link Greeting}, which identifies the sender. The
 * server limits the number of connections that have not sent their greeting yet. When the limit is
 * exceeded, the server closes the oldest of these connections, because a real member sends its
 * greeting at once. The server also limits the number of connections from each member.
 */
public final class RaftServer implements Closeable {
  private static final System.Logger LOG = System.getLogger(RaftServer.class.getName());
  private static final int BACKLOG = 64;
  private static final int MAX_WITHOUT_GREETING = 32;
  private static final int MAX_REFUSED = 100;

  /**
   * The maximum number of connections from one member. Each connection occupies a thread, and a
   * member needs only a few connections.
   */
  private static final int MAX_OF_ONE_MEMBER = 128;

  private final LogGroup group;
  private final RpcHandler handler;
  private final @Nullable SSLContext tls;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

  /** The connections that have not sent their greeting, the oldest first. */
  private final Set<Socket> withoutGreeting = Collections.synchronizedSet(new LinkedHashSet<>());

  /** The name of the member that opened each connection. */
  private final Map<Socket, String> senders = new ConcurrentHashMap<>();

  /**
   * The names or hosts of the senders whose last connection was refused. A refusal is logged only
   * once for each of them.
   */
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  private CompletableFuture<Boolean> acceptEnded = CompletableFuture.completedFuture(true);
  private @Nullable ServerSocket listener;
  private volatile boolean closed;

  /**
   * Creates a server that does not listen yet.
   *
   * @param tls the certificates of this member, or null for connections without encryption
   */
  public RaftServer(LogGroup group, RpcHandler handler, @Nullable SSLContext tls) {
    this.group = group;
    this.handler = handler;
    this.tls = tls;
  }

  /** Starts to listen at this member's address. */
  public synchronized void start() throws IOException {
    ServerSocket socket = new ServerSocket();
    listener = socket;
    socket.setReuseAddress(true);
    Member self = group.self();
    socket.bind(new InetSocketAddress(InetAddress.getByName(self.host()), self.port()), BACKLOG);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    acceptEnded = ended;
    Thread.ofPlatform()
        .daemon()
        .name("raft-accept")
        .start(() -> {
          acceptAll(socket);
          ended.complete(true);
        });
  }

  private void acceptAll(ServerSocket socket) {
    while (!closed) {
      try {
        startServing(socket.accept());
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        // The process may have run out of file descriptors, or of memory for a new thread. Such a
        // shortage is temporary, so keep accepting connections.
        if (!closed) {
          LOG.log(Level.WARNING, "a connection could not be accepted", e);
          pauseBeforeRetry();
        }
      }
    }
  }

  private void startServing(Socket socket) throws IOException {
    boolean started = false;
    connections.add(socket);
    try {
      addWithoutGreeting(socket);
      RaftConnection.enableKeepAlive(socket);
      Thread thread =
          Thread.ofPlatform().daemon().name("raft-serve").unstarted(() -> serve(socket));
      // Check the flag only after adding the socket to the set of connections. If close() ran
      // before the socket was added, it has not closed the socket, so this method must close it.
      if (!closed) {
        thread.start();
        started = true;
      }
    } finally {
      if (!started) {
        remove(socket);
        socket.close();
      }
    }
  }

  private void addWithoutGreeting(Socket socket) throws IOException {
    Socket oldest = null;
    synchronized (withoutGreeting) {
      withoutGreeting.add(socket);
      if (withoutGreeting.size() > MAX_WITHOUT_GREETING) {
        oldest = withoutGreeting.iterator().next();
        withoutGreeting.remove(oldest);
      }
    }
    if (oldest != null) {
      oldest.close();
    }
  }

  private void remove(Socket socket) {
    withoutGreeting.remove(socket);
    connections.remove(socket);
    senders.remove(socket);
  }

  /**
   * Sleeps briefly after a failed accept. Without the pause, this thread would spin on a whole
   * processor while no file descriptor is available.
   */
  private static void pauseBeforeRetry() {
    try {
      Thread.sleep(10);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void serve(Socket socket) {
    try (socket;
        RaftConnection peer = accept(socket)) {
      while (!closed) {
        respond(peer, peer.receive());
      }
    } catch (IOException e) {
      // This exception need not mean a fault. Each follower keeps a connection open to its leader
      // only to notice when the leader's process ends (LeaderFailureDetector). That connection
      // never sends a greeting, so it always ends here.
      LOG.log(Level.DEBUG, "a connection of another member has ended", e);
    } catch (UncheckedIOException e) {
      // The handler has already reported its failure. Close the connection, because later frames
      // depend on the frame that failed.
      LOG.log(Level.WARNING, "a request of another member could not be carried out", e);
    } finally {
      remove(socket);
    }
  }

  private RaftConnection accept(Socket socket) throws IOException {
    try {
      LogGroup known = new LogGroup(group.id(), group.self(), handler.knownMembers());
      RaftConnection peer = RaftConnection.accept(socket, known, handler.members(), tls);
      Greeting greeting = peer.greeting();
      Member sender = greeting == null ? null : greeting.senderInList();
      if (sender != null) {
        handler.introduce(sender);
      }
      senders.put(socket, peer.sender());
      withoutGreeting.remove(socket);
      if (Collections.frequency(senders.values(), peer.sender()) > MAX_OF_ONE_MEMBER) {
        throw new IOException(peer.sender() + " has too many connections");
      }
      refused.remove(peer.sender());
      return peer;
    } catch (Greeting.RefusedException e) {
      logRefusal(e.sender(), e.getMessage());
      throw e;
    } catch (SSLException e) {
      String reason = EncryptedSockets.refusal(e);
      if (reason != null) {
        String host = socket.getInetAddress().getHostAddress();
        logRefusal(host, "the certificate of " + host + " is not valid: " + reason);
      }
      throw e;
    }
  }

  /**
   * Logs a refused connection. A refused sender keeps retrying, so only its first refusal is
   * logged.
   */
  private void logRefusal(String sender, @Nullable String reason) {
    if (refused.size() < MAX_REFUSED && refused.add(sender)) {
      LOG.log(Level.WARNING, "a connection was refused: {0}", reason);
    }
  }

  private void respond(RaftConnection peer, Frame request) throws IOException {
    byte[] body = request.body();
    switch (request.kind()) {
      case APPEND_ENTRIES -> {
        AppendEntries append = RaftMessageCodec.decodeAppendEntries(body);
        peer.requireSender(append.leader());
        peer.send(
            Kind.APPEND_ENTRIES,
            RaftMessageCodec.encode(handler.handleAppendEntries(append, () -> reportBusy(peer))));
        handler.appendEntriesResponseSent(() -> reportBusy(peer));
      }
      case INSTALL_STATE -> {
        InstallState install = RaftMessageCodec.decodeInstallState(body);
        peer.requireSender(install.leader());
        peer.send(Kind.INSTALL_STATE, RaftMessageCodec.encode(handler.handleInstallState(install)));
      }
      case REQUEST_VOTE -> {
        RequestVote vote = RaftMessageCodec.decodeRequestVote(body);
        peer.requireSender(vote.candidate());
        peer.send(Kind.REQUEST_VOTE, RaftMessageCodec.encode(handler.handleRequestVote(vote)));
      }
      case TIMEOUT_NOW -> {
        TimeoutNow timeoutNow = RaftMessageCodec.decodeTimeoutNow(body);
        peer.requireSender(timeoutNow.leader());
        handler.handleTimeoutNow(timeoutNow);
        peer.send(Kind.TIMEOUT_NOW, new byte[0]);
      }
      case COMMIT_INDEX ->
          peer.send(
              Kind.COMMIT_INDEX,
              RaftMessageCodec.encode(handler.handleCommitIndexRequest(peer.sender())));
      case MEMBERS -> {
        MemberHistory members = handler.membersAsOf(RaftMessageCodec.decodePosition(body));
        peer.send(Kind.MEMBERS, RaftMessageCodec.encode(members));
      }
      case MAY_LEAD -> peer.send(Kind.MAY_LEAD, RaftMessageCodec.encode(handler.mayLead()));
      case BUSY -> throw new IOException("not a request: " + request.kind());
    }
  }

  private static void reportBusy(RaftConnection leader) {
    try {
      leader.send(Kind.BUSY, new byte[0]);
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "the leader has closed its connection", e);
    }
  }

  /** Closes the listener and all connections. Afterwards the port is free. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    List<Closeable> sockets = new ArrayList<>(connections);
    if (listener != null) {
      sockets.add(listener);
    }
    IOException failure = null;
    for (Closeable socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        failure = e;
      }
    }
    awaitFreePort();
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Waits up to one second for the accepting thread to end. The port stays in use until that thread
   * has noticed that the listener is closed.
   */
  private void awaitFreePort() {
    try {
      var _ = acceptEnded.get(1, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.log(Level.WARNING, "the port of the Raft log may still be in use", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
