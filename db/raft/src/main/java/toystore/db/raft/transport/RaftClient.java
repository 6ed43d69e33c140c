package toystore.db.raft.transport;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.log.tls.EncryptedSockets;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.transport.RaftConnection.Frame;
import toystore.db.raft.transport.RaftConnection.Kind;

/**
 * Sends requests to other members. A leader sends its entries and heartbeats to each follower over
 * a dedicated connection ({@link #connect}). Every other call sends one request, waits for the
 * response, and keeps the connection open for the next call.
 */
public final class RaftClient implements Closeable {
  private static final System.Logger LOG = System.getLogger(RaftClient.class.getName());

  private final LogGroup group;
  private final int timeoutMs;
  private final Patience patience;
  private final Supplier<MemberHistory> members;
  private final @Nullable SSLContext tls;
  private final Map<Member, Deque<RaftConnection>> idle = new ConcurrentHashMap<>();

  /**
   * The members that presented an invalid certificate, and to which no connection has succeeded
   * since. The warning is logged only once for each of them.
   */
  private final Set<Member> refused = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  /**
   * Creates a client without connections.
   *
   * @param timeoutMs how long a call normally waits for its response
   * @param patience supplies extra time that is added to the timeout while machines are slow
   * @param members supplies this member's member lists, which it sends when it opens a connection
   * @param tls the certificates of this member, or null for connections without encryption
   */
  public RaftClient(
      LogGroup group,
      int timeoutMs,
      Patience patience,
      Supplier<MemberHistory> members,
      @Nullable SSLContext tls) {
    this.group = group;
    this.timeoutMs = timeoutMs;
    this.patience = patience;
    this.members = members;
    this.tls = tls;
  }

  /**
   * Returns how long a call that begins now waits for its response, including the extra time for
   * slow machines.
   */
  public int timeoutMs() {
    return timeoutMs + (int) TimeUnit.NANOSECONDS.toMillis(patience.extraNanos());
  }

  /** Whether a response is overdue after this time. */
  public boolean isOverdue(long waitedNanos) {
    return patience.isOverdue(waitedNanos, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
  }

  /**
   * Opens a connection. The host name is resolved each time, because the address of a host may
   * change.
   */
  public RaftConnection connect(Member member) throws IOException {
    if (closed) {
      throw new IOException("this member is closed");
    }
    Greeting greeting =
        new Greeting(group.id(), members.get().summary(), group.self().name(), member.name());
    try {
      RaftConnection connection =
          RaftConnection.open(
              new InetSocketAddress(member.host(), member.port()), timeoutMs(), greeting, tls);
      refused.remove(member);
      return connection;
    } catch (SSLException e) {
      String reason = EncryptedSockets.refusal(e);
      // This member keeps retrying the connection, so log only the first failure.
      if (reason != null && refused.add(member)) {
        LOG.log(Level.WARNING, "the certificate of {0} is not valid: {1}", member.name(), reason);
      }
      throw e;
    }
  }

  public RequestVoteResponse requestVote(Member voter, RequestVote request) throws IOException {
    return RaftMessageCodec.decodeRequestVoteResponse(
        call(voter, Kind.REQUEST_VOTE, RaftMessageCodec.encode(request)));
  }

  /** Requests a vote on a new thread. Any failure completes the future exceptionally. */
  public CompletableFuture<RequestVoteResponse> requestVoteAsync(
      Member voter, RequestVote request) {
    CompletableFuture<RequestVoteResponse> response = new CompletableFuture<>();
    Runnable call =
        () -> {
          try {
            response.complete(requestVote(voter, request));
          } catch (IOException | RuntimeException e) {
            response.completeExceptionally(e);
          }
        };
    try {
      Thread.ofPlatform().daemon().name("raft-call").start(call);
    } catch (OutOfMemoryError e) {
      response.completeExceptionally(new IOException("cannot start a thread for a request", e));
    }
    return response;
  }

  public void timeoutNow(Member follower, TimeoutNow request) throws IOException {
    var _ = call(follower, Kind.TIMEOUT_NOW, RaftMessageCodec.encode(request));
  }

  /** Whether a follower accepts leadership now. */
  public boolean mayLead(Member follower) throws IOException {
    return RaftMessageCodec.decodeFlag(call(follower, Kind.MAY_LEAD, new byte[0]));
  }

  public CommitIndexResponse commitIndex(Member leader) throws IOException {
    return RaftMessageCodec.decodeCommitIndexResponse(call(leader, Kind.COMMIT_INDEX, new byte[0]));
  }

  /**
   * Asks another member for the member list that was in effect at a committed entry. Returns null
   * if the other member cannot be sure of that list.
   */
  public @Nullable MemberHistory membersAsOf(Member member, LogPosition committed)
      throws IOException {
    return RaftMessageCodec.decodeMembers(
        call(member, Kind.MEMBERS, RaftMessageCodec.encode(committed)));
  }

  private byte[] call(Member member, Kind kind, byte[] request) throws IOException {
    RaftConnection kept = idleConnections(member).poll();
    if (kept != null) {
      try {
        return exchange(member, kept, kind, request);
      } catch (SocketTimeoutException e) {
        throw e;
      } catch (IOException e) {
        LOG.log(Level.DEBUG, member + " has restarted since the last call", e);
      }
    }
    return exchange(member, connect(member), kind, request);
  }

  private Deque<RaftConnection> idleConnections(Member member) {
    return idle.computeIfAbsent(member, key -> new ConcurrentLinkedDeque<>());
  }

  private byte[] exchange(Member member, RaftConnection connection, Kind kind, byte[] request)
      throws IOException {
    boolean keep = false;
    try {
      connection.receiveTimeout(timeoutMs());
      connection.send(kind, request);
      Frame response = connection.receive();
      if (response.kind() != kind) {
        throw new IOException(member.name() + " responded to " + kind + " with " + response.kind());
      }
      keep = !closed;
      return response.body();
    } finally {
      if (keep) {
        idleConnections(member).push(connection);
      } else {
        connection.close();
      }
    }
  }

  /** Closes the idle connections. Later calls fail. */
  @Override
  public void close() {
    closed = true;
    idle.values().forEach(connections -> connections.forEach(RaftConnection::close));
  }
}
