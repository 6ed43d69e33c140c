package toystore.db.ratis;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.db.ratis.RatisInternals.call;
import static toystore.db.ratis.RatisInternals.field;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.support.conformance.TestGroup;

/** Plays the leader for one follower of Ratis. */
@Timeout(180)
class RatisFollowerTest {
  @TempDir Path directory;

  @AutoClose private TestGroup group;
  private RaftServer follower;
  private RaftServer.Division division;

  @BeforeEach
  void start() throws IOException {
    group = TestGroup.withElectionTimeout(new RatisLogEngine(), directory, 3, Duration.ofHours(1));
    follower = EntryReceiver.inFrontOf((RaftServer) field(group.start(1).log(), "server"));
    division = follower.getDivision(RaftGroupId.valueOf(group.id()));
  }

  @Test
  @DisplayName("A follower keeps its newest configuration if it receives an older entry again")
  void repeatedEntryKeepsLaterConfiguration() throws IOException {
    for (int index = 0; index < 3; index++) {
      append(1, index);
    }

    AppendEntriesReplyProto reply = append(1, 1);

    assertThat(division.getRaftConf().getLogEntryIndex()).isEqualTo(2);
    assertThat(reply.getMatchIndex()).isEqualTo(1);
    assertThat(reply.getNextIndex()).isEqualTo(2);
    assertThat(reply.getIsHearbeat()).isFalse();

    append(2, 1);
    assertThat(division.getRaftConf().getLogEntryIndex()).as("after a conflict").isEqualTo(1);
  }

  @Test
  @DisplayName("A vote, a new segment and a truncation are durable before the follower answers")
  void namesAreDurableBeforeTheAnswer() throws Exception {
    RequestVoteRequestProto vote =
        RequestVoteRequestProto.newBuilder().setServerRequest(header()).setCandidateTerm(1).build();

    assertThat(syncedDuring(() -> follower.requestVote(vote))).endsWith("current");
    assertThat(syncedDuring(() -> append(1, 0))).endsWith("current", "log_inprogress_0");
    assertThat(syncedDuring(() -> append(1, 1))).containsExactly("log_inprogress_0");
    assertThat(syncedDuring(() -> append(2, 1)))
        .containsSubsequence("log_0-0", "current", "log_inprogress_1");
    assertThat(group.member(1).events().syncs()).as("timed syncs").isPositive();
  }

  @Test
  @DisplayName("A follower gives up a silent leader without waiting for the timer of Ratis")
  void silentLeaderIsGivenUp() throws IOException {
    append(1, 0);
    assertThat(division.getInfo().getLeaderId()).isNotNull();
    ((SilentLeaderTimer) field(group.member(1).log(), "timer")).close();

    try (var timer =
        new SilentLeaderTimer(division, Duration.ofMillis(50), Duration.ofMillis(100))) {
      timer.start();
      await().until(() -> division.getInfo().getLeaderId() == null);
    }
  }

  @Test
  @DisplayName("Ratis begins no election while the timer wants to decide")
  void timerHoldsBackRatis() throws IOException {
    append(1, 0);
    Optional<?> state = (Optional<?>) call(field(division, "role"), "getFollowerState");
    Object role = requireNonNull(state).orElseThrow();
    Callable<Boolean> isDue =
        () -> Boolean.TRUE.equals(call(role, "roleChangeChecking", TimeDuration.ZERO));
    await().until(isDue);

    try (var timer = new SilentLeaderTimer(division, Duration.ofMillis(50), Duration.ofHours(1))) {
      timer.start();
      await().until(isDue, due -> !due);
    }
  }

  @Test
  @DisplayName("Ratis writes a vote only with the monitor for which the check of the disk waits")
  void voteNeedsTheMonitor() throws Exception {
    RequestVoteRequestProto vote =
        RequestVoteRequestProto.newBuilder().setServerRequest(header()).setCandidateTerm(1).build();
    FutureTask<?> voting = new FutureTask<>(() -> follower.requestVote(vote));
    Object monitor = division;
    synchronized (monitor) {
      Thread voter = Thread.ofPlatform().start(voting);
      await().until(() -> voter.getState() == Thread.State.BLOCKED);
      assertThat(Vote.read(current().resolve(Vote.FILE)).term()).isZero();
    }
    var _ = voting.get();
    assertThat(Vote.read(current().resolve(Vote.FILE)).term()).isOne();
  }

  @Test
  @DisplayName("A vote that cannot be written halts the member, and the earlier vote stays")
  void failedVoteKeepsTheEarlierOne() throws IOException {
    append(1, 0);
    Path file = current().resolve(Vote.FILE);
    Vote before = Vote.read(file);
    Files.createDirectories(current().resolve(Vote.FILE + ".tmp/occupied"));
    Files.createDirectories(current().resolve(Vote.FILE + ".new/occupied"));
    RequestVoteRequestProto vote =
        RequestVoteRequestProto.newBuilder().setServerRequest(header()).setCandidateTerm(2).build();

    assertThatThrownBy(() -> follower.requestVote(vote)).isNotNull();

    assertThat(Vote.read(file)).isEqualTo(before);
    assertThat(group.member(1).events().fatal()).isNotEmpty();
    group.member(1).events().fatal().clear();
  }

  @Test
  @DisplayName("Members that cannot be written halt the member")
  void failedWriteOfMembersHalts() throws IOException {
    Files.createDirectories(current().resolve("raft-meta.conf.tmp/occupied"));
    append(1, 0);
    append(1, 1);
    // The halt can close the log before the member has answered.
    var _ =
        follower.appendEntriesAsync(
            AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(1)
                .setPreviousLog(TermIndex.valueOf(1, 1).toProto())
                .setLeaderCommit(1)
                .build());

    var events = group.member(1).events();
    await().untilAsserted(() -> assertThat(events.fatal()).isNotEmpty());
    group.stop(1);
    events.fatal().clear();
  }

  @ParameterizedTest
  @CsvSource({
    "raft-meta.conf, ''",
    "raft-meta.conf, torn",
    "raft-meta.bootstrap, ''",
    "raft-meta.bootstrap, torn"
  })
  @DisplayName("A member starts although a full disk has spoiled a file with the members")
  void spoiledMembersAreReadFromTheLog(String file, String content) throws IOException {
    append(1, 0);
    append(1, 1);
    group.stop(1);
    Files.writeString(current().resolve(file), content);

    RaftServer again = (RaftServer) field(group.start(1).log(), "server");

    assertThat(again.getDivision(RaftGroupId.valueOf(group.id())).getRaftConf())
        .isEqualTo(division.getRaftConf());
  }

  @Test
  @DisplayName("The members of a notice are stored although the write of Ratis has failed")
  void membersOfNoticeAreStored() throws IOException {
    Files.createDirectories(current().resolve("raft-meta.conf.tmp/occupied"));
    RaftConfigurationProto.Builder all = RaftConfigurationProto.newBuilder();
    group.members().forEach(m -> all.addPeers(RatisMembership.peer(m).getRaftPeerProto()));
    LogEntryProto members =
        LogEntryProto.newBuilder().setTerm(1).setIndex(5).setConfigurationEntry(all).build();

    assertThatThrownBy(() -> follower.installSnapshot(notice(members)))
        .isInstanceOf(IOException.class);

    assertThat(current().resolve("raft-meta.conf")).hasBinaryContent(members.toByteArray());
  }

  private InstallSnapshotRequestProto notice(LogEntryProto members) {
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(header())
        .setLeaderTerm(1)
        .setNotification(
            InstallSnapshotRequestProto.NotificationProto.newBuilder()
                .setFirstAvailableTermIndex(TermIndex.valueOf(1, 5).toProto()))
        .setLastRaftConfigurationLogEntryProto(members)
        .build();
  }

  @Test
  @DisplayName(
      "A new member does not adopt the members before it, with which Ratis would shut down")
  void newMemberIgnoresEarlierMembers() throws IOException {
    RaftConfigurationProto.Builder others = RaftConfigurationProto.newBuilder();
    group.members().stream()
        .skip(1)
        .forEach(m -> others.addPeers(RatisMembership.peer(m).getRaftPeerProto()));

    follower.installSnapshot(
        notice(
            LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(5)
                .setConfigurationEntry(others)
                .build()));

    assertThat(division.getRaftConf().getPeer(follower.getId())).isNotNull();
  }

  @Test
  @DisplayName(
      "A heartbeat that names no entry does not commit the first entry of an earlier leader")
  void heartbeatCommitsNoUncheckedEntry() throws IOException {
    append(1, 0);
    TestGroup.get(
        follower.appendEntriesAsync(
            AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(2)
                .setLeaderCommit(5)
                .build()));

    assertThat(division.getRaftLog().getLastCommittedIndex()).isNegative();
    append(2, 0);
  }

  @Test
  @DisplayName("A member that serves no clients refuses to take over")
  void takeoverIsRefused() {
    group.member(1).events().setServes(false);
    var request = StartLeaderElectionRequestProto.newBuilder().setServerRequest(header()).build();

    assertThatThrownBy(() -> follower.startLeaderElection(request))
        .hasMessageContaining("does not serve clients");
  }

  @Test
  @DisplayName("A follower that has accepted an entry votes for no candidate that lacks it")
  void voteWaitsForAcceptedEntry() throws Exception {
    append(1, 0);
    RequestVoteRequestProto vote =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header(2))
            .setCandidateTerm(2)
            .setCandidateLastEntry(TermIndex.valueOf(1, 0).toProto())
            .build();

    var reply = duringAppend(request(1, 1), () -> follower.requestVote(vote));

    assertThat(reply.getServerReply().getSuccess()).isFalse();
  }

  @Test
  @DisplayName("A late append of an earlier leader replaces no entry that a new one has committed")
  void heartbeatWaitsForAcceptedEntry() throws Exception {
    append(1, 0);
    append(1, 1);
    AppendEntriesRequestProto heartbeat =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header(2))
            .setLeaderTerm(3)
            .setPreviousLog(TermIndex.valueOf(1, 1).toProto())
            .setLeaderCommit(1)
            .build();

    var reply = duringAppend(request(2, 1), () -> follower.appendEntriesAsync(heartbeat).get());

    assertThat(reply.getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.INCONSISTENCY);
    assertThat(division.getRaftLog().getLastCommittedIndex()).isNegative();
  }

  /** Makes a call after Ratis has checked the term of a request, and before it appends. */
  private <T> T duringAppend(AppendEntriesRequestProto request, Callable<T> call) throws Exception {
    var append = new FutureTask<>(() -> follower.appendEntriesAsync(request).get());
    Thread appender = Thread.ofPlatform().daemon().unstarted(append);
    var checked = new CompletableFuture<Boolean>();
    var resumed = new CompletableFuture<Boolean>();
    Field lock = RaftLogBase.class.getDeclaredField("lock");
    lock.setAccessible(true);
    lock.set(
        division.getRaftLog(),
        new ReentrantReadWriteLock(true) {
          @Override
          public WriteLock writeLock() {
            if (Thread.currentThread().equals(appender)) {
              checked.complete(true);
              var _ = TestGroup.get(resumed);
            }
            return super.writeLock();
          }
        });
    appender.start();
    var _ = TestGroup.get(checked);
    FutureTask<T> result = new FutureTask<>(call);
    Thread caller = Thread.ofPlatform().daemon().start(result);
    await().until(() -> result.isDone() || waitsFor(caller, appender));
    resumed.complete(true);
    assertThat(append.get().getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
    return result.get();
  }

  private static boolean waitsFor(Thread waiter, Thread owner) {
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(waiter.threadId());
    return info != null && info.getLockOwnerId() == owner.threadId();
  }

  @Test
  @DisplayName("The late write of a former candidate does not replace a vote in a later term")
  void storedTermNeverGoesBack() throws IOException {
    follower.requestVote(
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header())
            .setCandidateTerm(2)
            .build());

    division.getRaftLog().persistMetadata(RaftStorageMetadata.valueOf(1, follower.getId()));

    assertThat(Vote.read(current().resolve(Vote.FILE))).isEqualTo(new Vote(2, group.name(3)));
  }

  @Test
  @DisplayName("An entry that replaces another one counts as written only after its own sync")
  void replacingEntryWaitsForItsSync() throws Exception {
    append(1, 0);
    append(1, 1);
    RaftLog log = division.getRaftLog();

    CompletableFuture<Long> syncedWhenWritten =
        whileWriterStandsAfter(
            2,
            () ->
                // The first future is that of the truncation.
                log.append(List.of(request(2, 1).getEntries(0), request(2, 2).getEntries(0)))
                    .get(1)
                    .thenApply(_ -> log.getFlushIndex()));

    assertThat(TestGroup.get(syncedWhenWritten)).isGreaterThanOrEqualTo(1);
  }

  @Test
  @DisplayName("A repeated entry is not acknowledged while the disk has the one that it replaces")
  void repeatedEntryWaitsForTheTruncation() throws Exception {
    append(1, 0);

    var first =
        whileWriterStandsAfter(
            1,
            () -> {
              var reply = follower.appendEntriesAsync(request(2, 1));
              assertThatThrownBy(() -> follower.appendEntriesAsync(request(2, 1)))
                  .hasMessageContaining("still being written");
              return reply;
            });

    assertThat(TestGroup.get(first).getMatchIndex()).isOne();
    assertThat(append(2, 1).getMatchIndex()).isOne();
  }

  @Test
  @DisplayName("A follower installs no state while entries wait for the disk")
  void noticeWaitsForQueuedEntries() throws Exception {
    append(1, 0);
    InstallSnapshotRequestProto notice = notice(request(1, 5).getEntries(0));

    var queued =
        whileWriterStandsAfter(
            1,
            () -> {
              var reply = follower.appendEntriesAsync(request(1, 2));
              assertThatThrownBy(() -> follower.installSnapshot(notice))
                  .hasMessageContaining("still being written");
              return reply;
            });

    assertThat(TestGroup.get(queued).getMatchIndex()).isEqualTo(2);
    assertThat(follower.installSnapshot(notice).getResult())
        .isEqualTo(InstallSnapshotResult.IN_PROGRESS);
  }

  /** Lets the thread that writes the log sync an entry of term 1, and stops it for some steps. */
  private <T> T whileWriterStandsAfter(long index, Callable<T> steps) throws Exception {
    RaftLog log = division.getRaftLog();
    Object monitor = field(field(log, "fileLogWorker"), "writeTasks");
    synchronized (monitor) {
      var _ = follower.appendEntriesAsync(request(1, index));
      await().until(() -> log.getFlushIndex() == index);
      return steps.call();
    }
  }

  private Path current() {
    return division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
  }

  /** The names of the files and directories of the log that are synced during an action. */
  private List<String> syncedDuring(Callable<?> action) throws Exception {
    Path events = Files.createTempFile(directory, "syncs", ".jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      action.call();
      recording.stop();
      recording.dump(events);
    }
    return RecordingFile.readAllEvents(events).stream()
        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(event -> Path.of(String.valueOf(event.getString("path"))))
        .filter(path -> path.startsWith(group.raftDirectory(1)))
        .map(path -> String.valueOf(path.getFileName()))
        .toList();
  }

  private AppendEntriesReplyProto append(long term, long index) throws IOException {
    var reply = TestGroup.get(follower.appendEntriesAsync(request(term, index)));
    assertThat(reply.getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
    return reply;
  }

  /** A request with a configuration, which follows an entry of term 1. */
  private AppendEntriesRequestProto request(long term, long index) {
    RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
    group.members().forEach(m -> members.addPeers(RatisMembership.peer(m).getRaftPeerProto()));
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header())
            .setLeaderTerm(term)
            .setLeaderCommit(-1)
            .addEntries(
                LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setConfigurationEntry(members));
    if (index > 0) {
      request.setPreviousLog(TermIndex.valueOf(1, index - 1).toProto());
    }
    return request.build();
  }

  private RaftRpcRequestProto header() {
    return header(3);
  }

  private RaftRpcRequestProto header(int sender) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(RaftPeerId.valueOf(group.name(sender)).toByteString())
        .setReplyId(follower.getId().toByteString())
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(group.id())))
        .build();
  }
}
