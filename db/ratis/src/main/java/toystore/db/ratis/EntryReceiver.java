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
 * Passes the requests of other members from the transport to this member's Ratis server, and
 * corrects these faults of Ratis 3.3.1.
 *
 * <p><b>Entries are appended too late.</b> Ratis checks the term of a request under its lock, but
 * appends the entries after it has released the lock. In between, the follower could vote for a
 * candidate that lacks the entries, and would still acknowledge them (RATIS-2644). The follower
 * could also commit entries of a new leader, which the delayed append would then overwrite. This
 * class therefore delivers entries under an exclusive lock. Each request that can change the term
 * waits until the entries are in the Raft log, but not until they are on the disk.
 *
 * <p><b>A conflict discards new configurations.</b> A configuration is a log entry that lists the
 * members and their priorities. A follower first adopts the configurations in a request, and then
 * removes those entries of its log that conflict with the request. In the second step, it forgets
 * all configurations from the conflict onwards, including the new ones. Until its next start, it
 * would use outdated members and priorities. This class therefore delivers a request twice if it
 * contains a configuration. The second delivery finds no conflict, so the follower keeps the
 * configuration.
 *
 * <p><b>Duplicate entries discard later configurations.</b> If a follower receives entries that it
 * already has, it forgets all configurations after these entries, although the configurations stay
 * in its log. This class therefore delivers such a request as a heartbeat.
 *
 * <p><b>A new member shuts down.</b> The leader sends an InstallSnapshot request, here called a
 * notice, to tell a member that it must fetch the leader's state. The notice lists the current
 * members, and a member that is being added is not among them yet. That member would adopt the
 * list, and shut down at its next election timeout. This class therefore removes the list from a
 * notice to such a member.
 */
final class EntryReceiver implements InvocationHandler {
  private final RaftServer server;

  /**
   * Orders the delivery of requests. Requests with entries and InstallSnapshot notices take the
   * write lock. Other requests that can change the term take the read lock, because they need not
   * wait for each other.
   */
  private final ReadWriteLock delivery = new ReentrantReadWriteLock();

  private EntryReceiver(RaftServer server) {
    this.server = server;
  }

  /**
   * Returns a proxy that the transport calls instead of the given server. The proxy applies the
   * corrections, and passes all calls on to that server.
   */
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
          withLimitedCommitIndex((AppendEntriesRequestProto) arguments[0]);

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
        return receiveNotice(
            withoutMembersUnlessListed((InstallSnapshotRequestProto) arguments[0]));
      }
    }
    boolean takeover = method.getName().equals("startLeaderElection");
    if (takeover && !((RatisTransport) server.getFactory()).serves()) {
      // Refuse to take over leadership while this member does not serve clients. The leader
      // normally skips such a member, because its election priority is 0. But after a quick
      // restart, the member still has the priority that its previous process set, so the leader may
      // choose it.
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
   * Lowers the commit index of a request whose field {@code previousLog} (Raft's prevLogIndex and
   * prevLogTerm) is absent, so that the follower can commit only the entries in that request.
   *
   * <p>Without that field, the entries of a request begin at index 0, the first index of a log. But
   * Ratis computes how far the follower may commit as if they began at index 1. The follower would
   * therefore commit one entry too many: an entry of its own log that it has not compared with the
   * leader's log. It would then refuse forever to replace that entry.
   */
  private static AppendEntriesRequestProto withLimitedCommitIndex(
      AppendEntriesRequestProto request) {
    return request.hasPreviousLog()
        ? request
        : request.toBuilder()
            .setLeaderCommit(Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1L))
            .build();
  }

  /**
   * Delivers the leader's notice that this member must fetch and install the leader's state.
   *
   * <p>After the state has been installed, Ratis drops its queued disk writes, but still regards
   * their entries as part of its log (RATIS-2902). This method therefore refuses a notice while
   * writes are queued, and the leader repeats the notice. No new writes can be queued after a
   * notice is accepted, because Ratis accepts no entries during an install.
   *
   * <p>A notice can contain the list of members. If Ratis fails to write that list to the disk, it
   * keeps the list only in memory, and does not retry the write when the notice is repeated. This
   * method then passes the list to the state machine, which stores it or halts the member.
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

  private InstallSnapshotRequestProto withoutMembersUnlessListed(
      InstallSnapshotRequestProto notice) {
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
    // The rest of this method handles duplicate entries, which would make Ratis forget later
    // configurations (see the class comment). Two kinds of requests do not trigger that fault: a
    // request with entries that the log lacks, and a request whose first entry is already
    // committed. Ratis rejects the second kind before it changes anything.
    if (request.getEntries(0).getIndex() <= log.getLastCommittedIndex() || !log.contains(last)) {
      return append(request);
    }
    // The log already contains all entries of the request, but they may not be on the disk yet.
    // Check both the write queue and the flush index (the last index that Ratis has synced). The
    // flush index alone is not enough: while a truncation is queued, it still refers to the old
    // entries that the truncation will remove.
    if (RatisWrites.areQueued(log) || log.getFlushIndex() < last.getIndex()) {
      // Fail the request, because Ratis would acknowledge the entries at once, before they are
      // durable. The leader then sends them again.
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
    // The request contains a configuration, so deliver it twice (see the class comment). Remove the
    // commit index from both deliveries. Otherwise the first delivery could commit the entries, and
    // Ratis would then reject the second delivery. The follower learns the commit index from the
    // next request.
    AppendEntriesRequestProto uncommitted =
        request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    CompletableFuture<AppendEntriesReplyProto> first = server.appendEntriesAsync(uncommitted);
    // Wait for both deliveries before replying. The second delivery can finish before the entries
    // are durable, because only the first delivery writes them.
    return first.thenCombine(server.appendEntriesAsync(uncommitted), (reply, _) -> reply);
  }
}
