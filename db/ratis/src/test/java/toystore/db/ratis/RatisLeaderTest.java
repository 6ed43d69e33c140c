package toystore.db.ratis;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.db.ratis.RatisInternals.call;
import static toystore.db.ratis.RatisInternals.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.conformance.TestLedger;

/** Checks in a group of two that the corrections of a leader take effect in this Ratis. */
@Timeout(180)
class RatisLeaderTest {
  @TempDir Path directory;
  @AutoClose private TestGroup group;
  private RaftServer.Division leader;

  @BeforeEach
  void start() throws IOException {
    group = TestGroup.of(new RatisLogEngine(), directory, 2).steady().adaptingTimeouts().startAll();
    RaftServer server = (RaftServer) field(group.awaitLeader(2).log(), "server");
    leader = server.getDivision(RaftGroupId.valueOf(group.id()));
    group.submit(1);
  }

  @Test
  @DisplayName("After a connection is replaced, the answers to heartbeats pass a barrier")
  void connectionIsReplaced() throws IOException {
    RaftPeerId follower = RaftPeerId.valueOf(group.name(1));
    PeerProxyMap<?> proxies = RatisTransport.of(leader).services().getProxies();
    Object before = proxies.getProxy(follower);

    RatisTransport.of(leader).connections().reconnect(follower);

    assertThat(proxies.getProxy(follower)).isNotSameAs(before);
    TestGroup.await()
        .ignoreExceptions()
        .until(() -> TestGroup.get(HeartbeatRound.readIndex(leader)) > 0);
    group.awaitBarrier(1);
  }

  @Test
  @DisplayName("Ratis uses the longer timeouts of a crowded machine")
  void timeoutsAreStretched() {
    int usualMs = leader.properties().maxRpcTimeoutMs();
    group.setCrowded(true);
    TestGroup.await().until(() -> leader.properties().maxRpcTimeoutMs() > usualMs);

    AtomicBoolean first = (AtomicBoolean) field(leader, "firstElectionSinceStartup");
    first.set(true);
    PatientTimeouts.afterVote(leader, Long.MAX_VALUE);
    assertThat(first).isFalse();
  }

  @Test
  @DisplayName("Any number of commands for an earlier term leaves room for other commands")
  void refusedCommandsTakeNoRoom() {
    ReplicatedLog log = group.member(2).log();
    long term = log.status().term();

    for (int i = 0; i < 2_000; i++) {
      assertThat(log.submit(TestLedger.command(2, 0), term - 1))
          .failsWithin(TestGroup.TIMEOUT)
          .withThrowableThat()
          .withCauseInstanceOf(NotLeaderException.class);
    }

    assertThat(log.submit(TestLedger.command(3, 0), term)).succeedsWithin(TestGroup.TIMEOUT);
  }

  @Test
  @DisplayName("The members start again after the longest command that the leader accepts")
  void longestCommandCanBeRead() {
    ReplicatedLog log = group.member(2).log();
    // With its term, index and client, this command is three or four bytes below Ratis's limit.
    int bytes = (2 << 20) - 36;
    while (log.submit(TestLedger.command(2, bytes)).handle((_, e) -> e != null).join()) {
      assertThat(log.leads()).isTrue();
      bytes -= 4;
    }

    group.stopAll();
    group.startAll().submit(3);

    group.awaitAllHave(List.of(1L, 2L, 3L));
  }

  @Test
  @DisplayName("The limit of the cache evicts segments, and Ratis's files can be read without it")
  void segmentsAreEvictedAndReadable() {
    EntryCacheLimit.stopEviction(leader.getRaftLog());
    Object cache = requireNonNull(call(leader.getRaftLog(), "getRaftLogCache"));

    group.submitMany(2, 30, 100_000);

    assertThat((Long) call(cache, "getCachedSegmentNum")).isLessThan(25);
    long last = leader.getRaftLog().getLastCommittedIndex();
    long term = leader.getInfo().getCurrentTerm();
    group.stopAll();
    var files =
        (CheckedLogFiles.Intact) group.engine().open(group.asMember(2), group.raftDirectory(2));
    assertThat(files.lastIndex()).isGreaterThanOrEqualTo(last);
    assertThat(files.currentTerm()).isEqualTo(term);
  }
}
