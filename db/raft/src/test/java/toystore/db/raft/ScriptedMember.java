package toystore.db.raft;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.transport.InstallState;
import toystore.db.raft.transport.RaftClient;
import toystore.db.raft.transport.RaftConnection;
import toystore.db.raft.transport.RaftConnection.Frame;
import toystore.db.raft.transport.RaftConnection.Kind;
import toystore.db.raft.transport.RaftMessageCodec;

/**
 * A follower that grants every vote and reacts to entries as a test specifies. It uses real
 * sockets.
 */
public final class ScriptedMember implements AutoCloseable {
  /** Chooses the reaction to each request. */
  @FunctionalInterface
  public interface Script {
    Reaction on(AppendEntries request);
  }

  public enum Reaction {
    /** Appends the entries and responds, as a correct follower does. */
    APPEND,
    /** Reads nothing more from this connection, but keeps it open. */
    HANG,
    /** Appends the entries and responds after 3 s, like a follower with a slow disk. */
    APPEND_SLOWLY,
    /** Appends the entries, but sends no response. */
    APPEND_WITHOUT_RESPONSE,

    /** Appends the entries, but acknowledges all possible entries. */
    ACKNOWLEDGE_TOO_MUCH,

    /** Rejects the request, and responds with an index one lower than in the last rejection. */
    REJECT_LOWER_INDEX,
    CLOSE_CONNECTION
  }

  private final LogGroup group;
  private final ServerSocket listener;
  private final List<Socket> open = new CopyOnWriteArrayList<>();
  private final List<LogEntry> log = new CopyOnWriteArrayList<>();
  private final AtomicInteger voteRequests = new AtomicInteger();
  private final AtomicInteger timeoutsNow = new AtomicInteger();
  private final AtomicLong announcedLogStart = new AtomicLong(-1);
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private volatile boolean grants = true;
  private int rejections;
  private volatile Script script = request -> Reaction.APPEND;

  /**
   * Starts to listen.
   *
   * @param group the group from the point of view of this member
   */
  public ScriptedMember(LogGroup group) throws IOException {
    this.group = group;
    listener = new ServerSocket(group.self().port(), 16, InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** From now on every vote request is rejected. */
  public void grantNoVotes() {
    grants = false;
  }

  /** Deletes the log of this member, and closes all its connections. */
  public void loseLog() {
    log.clear();
    for (Socket socket : open) {
      close(socket);
    }
  }

  public void setScript(Script next) {
    script = next;
  }

  /** The entries that this member has appended. */
  public List<LogEntry> log() {
    return log;
  }

  /** The number of vote requests that this member has received. */
  int voteRequests() {
    return voteRequests.get();
  }

  /** How often a leader has asked this member to start an election. This member starts none. */
  int timeoutsNow() {
    return timeoutsNow.get();
  }

  /**
   * The first index of the leader's log according to the last {@link InstallState} request, or -1
   * if there was none.
   */
  public long announcedLogStart() {
    return announcedLogStart.get();
  }

  /** The unexpected exceptions that have occurred. */
  public List<String> failures() {
    return failures;
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket socket = listener.accept();
        open.add(socket);
        Thread.ofPlatform().daemon().start(() -> serve(socket));
      } catch (IOException e) {
        if (!listener.isClosed()) {
          failures.add(e.toString());
        }
      }
    }
  }

  private void serve(Socket socket) {
    try (socket;
        RaftConnection peer = RaftConnection.accept(socket, group)) {
      while (true) {
        Frame request = peer.receive();
        byte[] response = respond(request, peer);
        if (response != null) {
          peer.send(request.kind(), response);
        }
      }
    } catch (IOException e) {
      // The leader has closed the connection, or the script wants to close it.
    } catch (RuntimeException e) {
      failures.add(e.toString());
    }
  }

  private byte @Nullable [] respond(Frame request, RaftConnection over) throws IOException {
    return switch (request.kind()) {
      case REQUEST_VOTE -> vote(RaftMessageCodec.decodeRequestVote(request.body()));
      case APPEND_ENTRIES -> append(RaftMessageCodec.decodeAppendEntries(request.body()), over);
      case INSTALL_STATE -> handleNotice(RaftMessageCodec.decodeInstallState(request.body()));
      case TIMEOUT_NOW -> {
        timeoutsNow.incrementAndGet();
        yield new byte[0];
      }
      case COMMIT_INDEX, BUSY, MAY_LEAD, MEMBERS ->
          throw new IOException("no script expects this request");
    };
  }

  private byte[] vote(RequestVote request) {
    voteRequests.incrementAndGet();
    long term = request.preVote() ? request.term() - 1 : request.term();
    return RaftMessageCodec.encode(
        new RequestVoteResponse(term, grants, new LogPosition(0, log.size() - 1L)));
  }

  private byte @Nullable [] append(AppendEntries request, RaftConnection over) throws IOException {
    Reaction reaction = script.on(request);
    while (reaction == Reaction.HANG && !listener.isClosed()) {
      LockSupport.parkNanos(10_000_000);
    }
    return append(request, over, reaction);
  }

  private synchronized byte @Nullable [] append(
      AppendEntries request, RaftConnection over, Reaction reaction) throws IOException {
    if (reaction == Reaction.HANG || reaction == Reaction.CLOSE_CONNECTION) {
      throw new IOException("the script closes the connection");
    }
    if (reaction == Reaction.APPEND_SLOWLY) {
      stayBusy(over);
    }
    if (reaction == Reaction.REJECT_LOWER_INDEX) {
      rejections++;
      return response(request, false, Math.max(0, log.size() - rejections) - 1L);
    }
    // Raft §5.3: the log must contain the entry before the first entry of the request.
    if (request.prevLog().index() >= log.size()) {
      return response(request, false, log.size() - 1L);
    }
    for (LogEntry entry : request.entries()) {
      if (entry.index() < log.size()) {
        log.set((int) entry.index(), entry);
      } else {
        log.add(entry);
      }
    }
    return switch (reaction) {
      case APPEND_WITHOUT_RESPONSE -> null;
      case ACKNOWLEDGE_TOO_MUCH -> response(request, true, Long.MAX_VALUE);
      default -> response(request, true, request.prevLog().index() + request.entries().size());
    };
  }

  private static void stayBusy(RaftConnection over) throws IOException {
    long end = System.nanoTime() + 3_000_000_000L;
    while (System.nanoTime() - end < 0) {
      over.send(Kind.BUSY, new byte[0]);
      LockSupport.parkNanos(50_000_000);
    }
  }

  private static byte[] response(AppendEntries request, boolean success, long index) {
    return RaftMessageCodec.encode(new AppendEntriesResponse(request.term(), success, index));
  }

  private byte[] handleNotice(InstallState notice) {
    announcedLogStart.set(notice.firstIndex());
    return RaftMessageCodec.encode(
        new AppendEntriesResponse(notice.term(), false, log.size() - 1L));
  }

  @Override
  public void close() {
    close(listener);
    open.forEach(ScriptedMember::close);
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A client that sends requests in the name of another member. */
  public static RaftClient clientOf(UUID group, Member sender, List<Member> members) {
    return new RaftClient(
        new LogGroup(group, sender, members),
        20_000,
        Patience.none(),
        () -> MemberHistory.of(members),
        null);
  }
}
