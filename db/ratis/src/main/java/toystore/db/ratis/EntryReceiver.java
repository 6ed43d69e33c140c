package toystore.db.ratis;

import static org.apache.ratis.util.AutoCloseableLock.acquire;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Passes the requests of other members from the transport to this member, and corrects mistakes of
 * Ratis 3.3.1.
 *
 * <p>Ratis checks the term of a request under its lock, but appends the entries after it has
 * released the lock. In between, the follower could vote for a candidate that lacks the entries,
 * and would still acknowledge them (RATIS-2644). It could also commit entries for a new leader that
 * the late append then replaces. This class therefore delivers entries under an exclusive lock:
 * each request that can change the term waits until they are in the log, but not until they are on
 * the disk.
 *
 * <p>A follower of Ratis first adopts the configurations in a request, and then removes the entries
 * that conflict with the request. In the second step, it forgets all configurations from the
 * conflict onwards, also the new ones. Until its next start, it would use outdated members and
 * priorities. This class therefore delivers a request with a configuration twice. The second
 * delivery finds no conflict, so the follower keeps the configuration.
 *
 * <p>A follower that receives entries again forgets all configurations after them, although they
 * stay in its log. This class delivers such a request as a heartbeat.
 *
 * <p>The notice that a new member must fetch the state has the present members. Ratis would adopt
 * them, and shut down at the next election timeout because they lack this member. This class
 * removes them from the notice.
 */
final class EntryReceiver implements InvocationHandler {
  private final RaftServer server;

  /** Entries and notices take the write lock. Other requests need not wait for each other. */
  private final ReadWriteLock delivery = new ReentrantReadWriteLock();

  private EntryReceiver(RaftServer server) {
    this.server = server;
  }

  /** Returns a server for the transport that passes all calls on to the given server. */
  static RaftServer inFrontOf(RaftServer server) {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            new EntryReceiver(server));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("appendEntriesAsync")) {
      AppendEntriesRequestProto request =
          committingOnlyChecked((AppendEntriesRequestProto) arguments[0]);

      RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
      RaftServer.Division division = server.getDivision(group);
      String leader = request.getServerRequest().getRequestorId().toStringUtf8();
      RatisTransport.of(division)
          .gaps()
          .fromLeader(leader, request.getLeaderTerm(), System.nanoTime());
      boolean heartbeat = request.getEntriesCount() == 0;
      CompletableFuture<AppendEntriesReplyProto> reply;
      try (var _ = acquire(heartbeat ? delivery.readLock() : delivery.writeLock())) {
        reply =
            heartbeat
                ? server.appendEntriesAsync(request)
                : receiveEntries(division.getRaftLog(), request);
      }
      RatisStateMachine.entriesUsed(division, request.getEntriesList());
      return reply;
    }
    if (method.getName().equals("installSnapshot")) {
      try (var _ = acquire(delivery.writeLock())) {
        return receiveNotice(withoutEarlierMembers((InstallSnapshotRequestProto) arguments[0]));
      }
    }
    boolean takeover = method.getName().equals("startLeaderElection");
    if (takeover && !((RatisTransport) server.getFactory()).serves()) {
      // After a quick restart, the leader still knows the priority of the process before.
      throw new IOException(server.getId() + " does not serve clients");
    }
    if (takeover
        || (method.getName().equals("requestVote")
            && !((RequestVoteRequestProto) arguments[0]).getPreVote())) {
      try (var _ = acquire(delivery.readLock())) {
        return RatisInternals.forward(server, method, arguments);
      }
    }
    return RatisInternals.forward(server, method, arguments);
  }

  /**
   * Ratis takes a request without a previous entry for one after entry 0. It would commit that
   * entry unchecked, and then refuse for ever to replace it.
   */
  private static AppendEntriesRequestProto committingOnlyChecked(
      AppendEntriesRequestProto request) {
    return request.hasPreviousLog()
        ? request
        : request.toBuilder()
            .setLeaderCommit(Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1L))
            .build();
  }

  /**
   * When Ratis adopts an installed state, it drops the writes that wait for the disk, although
   * their entries stay in its log (RATIS-2902). So a notice is refused while writes wait, and the
   * leader repeats it. Ratis accepts no further entries during an install.
   *
   * <p>If Ratis cannot write the members of a notice, it keeps them only in memory, and skips the
   * write when the notice is repeated. The state machine stores them, or halts the member.
   */
  private InstallSnapshotReplyProto receiveNotice(InstallSnapshotRequestProto notice)
      throws IOException {
    RaftServer.Division division =
        server.getDivision(ProtoUtils.toRaftGroupId(notice.getServerRequest().getRaftGroupId()));
    if (RatisWrites.areQueued(division.getRaftLog())) {
      throw new IOException("earlier entries are still being written");
    }
    try {
      return server.installSnapshot(notice);
    } catch (IOException e) {
      LogEntryProto members = notice.getLastRaftConfigurationLogEntryProto();
      if (members.hasConfigurationEntry()
          && division.getRaftConf().equals(LogProtoUtils.toRaftConfiguration(members))) {
        division
            .getStateMachine()
            .event()
            .notifyConfigurationChanged(
                members.getTerm(), members.getIndex(), members.getConfigurationEntry());
      }
      throw e;
    }
  }

  private InstallSnapshotRequestProto withoutEarlierMembers(InstallSnapshotRequestProto notice) {
    RaftConfigurationProto members =
        notice.getLastRaftConfigurationLogEntryProto().getConfigurationEntry();
    boolean isListed =
        Stream.concat(members.getPeersList().stream(), members.getOldPeersList().stream())
            .anyMatch(peer -> peer.getId().equals(server.getId().toByteString()));
    return isListed ? notice : notice.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
  }

  private CompletableFuture<AppendEntriesReplyProto> receiveEntries(
      RaftLog log, AppendEntriesRequestProto request) throws IOException {
    TermIndex last = TermIndex.valueOf(request.getEntriesList().getLast());
    // Ratis rejects committed entries before they do harm.
    if (request.getEntries(0).getIndex() <= log.getLastCommittedIndex() || !log.contains(last)) {
      return append(request);
    }
    // While a truncation is queued, the flush index still counts the entries that it will remove.
    if (RatisWrites.areQueued(log) || log.getFlushIndex() < last.getIndex()) {
      // Ratis would acknowledge them at once. After this failure, the leader tries again.
      throw new IOException("the entries up to " + last + " are still being written");
    }
    return server
        .appendEntriesAsync(
            request.toBuilder().clearEntries().setPreviousLog(last.toProto()).build())
        .thenApply(heartbeat -> {
          AppendEntriesReplyProto.Builder reply = heartbeat.toBuilder().setIsHearbeat(false);
          if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
            reply.setMatchIndex(last.getIndex()).setNextIndex(last.getIndex() + 1);
          }
          return reply.build();
        });
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
      throws IOException {
    if (request.getEntriesList().stream().noneMatch(LogEntryProto::hasConfigurationEntry)) {
      return server.appendEntriesAsync(request);
    }
    // The follower would reject the second delivery if the first one had committed its entries.
    // Therefore both lack the commit index, which the follower learns from the next request.
    AppendEntriesRequestProto uncommitted =
        request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    CompletableFuture<AppendEntriesReplyProto> first = server.appendEntriesAsync(uncommitted);
    // Only the first delivery writes the entries, so the reply must wait for both.
    return first.thenCombine(server.appendEntriesAsync(uncommitted), (reply, _) -> reply);
  }
}
