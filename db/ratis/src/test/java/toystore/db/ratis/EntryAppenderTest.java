package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.support.conformance.TestGroup.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.polling.RepeatedAfterPause;
import toystore.tests.support.suites.LongSuite;

/** How a leader of Ratis recovers from failures while it sends entries to a follower. */
@Timeout(180)
@LongSuite.Faults
class EntryAppenderTest {
  /** The places at which Ratis runs the code of a test. */
  private static final String SEND = GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST;

  private static final String RECEIVE = "RaftServerImpl.appendEntries";
  private static final String WRITTEN = RECEIVE + ".logComplete";

  /** How much longer a slow follower needs for each request. */
  private static final Duration DELAY = Duration.ofMillis(30);

  /**
   * The follower rejects the first request, because it lacks the entries before it. During this
   * delay, it answers a heartbeat, which lets Ratis send further requests that will be rejected.
   */
  private static final Duration FIRST_DELAY = Duration.ofMillis(700);

  private static final int REQUESTS = 100;

  @TempDir Path directory;

  @AfterEach
  void removeActions() {
    CodeInjectionForTesting.remove(SEND);
    CodeInjectionForTesting.remove(RECEIVE);
    CodeInjectionForTesting.remove(WRITTEN);
  }

  @Test
  @DisplayName("The leader counts the answers of a follower after its appender has failed")
  void failedAppenderIsHarmless() {
    try (TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).startAll()) {
      group.awaitLeader(3);
      group.stop(1);
      AtomicBoolean failed = new AtomicBoolean();
      beforeRequestTo(
          group,
          2,
          SEND,
          request -> {
            if (!failed.getAndSet(true)) {
              throw new IllegalStateException("planted by the test");
            }
          });
      await().untilTrue(failed);

      group.submitMany(1, 1, 0);

      group.assertNoneFailed();
    }
  }

  @RepeatedAfterPause
  @DisplayName("The leader does not keep repeating entries for a slow follower that has restarted")
  void entriesAreRarelyRepeated() {
    try (TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).startAll()) {
      group.awaitLeader(3);
      group.stop(1);
      group.submitMany(0, 50, 0);
      Queue<Long> firstIndexes = new ConcurrentLinkedQueue<>();
      beforeRequestTo(
          group,
          1,
          RECEIVE,
          request -> {
            if (request.getEntriesCount() > 0) {
              LockSupport.parkNanos((firstIndexes.isEmpty() ? FIRST_DELAY : DELAY).toNanos());
              firstIndexes.add(request.getEntries(0).getIndex());
            }
          });

      group.start(1);
      for (long id = 1_000; firstIndexes.size() < REQUESTS; id++) {
        group.submitMany(id, 1, 0);
      }

      List<Long> sent = List.copyOf(firstIndexes);
      long stepsBack =
          IntStream.range(1, REQUESTS).filter(i -> sent.get(i) <= sent.get(i - 1)).count();
      assertThat(stepsBack).as("steps back in %s", sent).isLessThan(8);
    }
  }

  @Test
  @DisplayName("The leader sends few heartbeats while a slow follower writes entries")
  void heartbeatsAreRare() {
    try (TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).startAll()) {
      group.awaitLeader(3);
      AtomicInteger appends = new AtomicInteger();
      AtomicInteger heartbeats = new AtomicInteger();
      beforeRequestTo(
          group,
          1,
          RECEIVE,
          request -> {
            if (request.getEntriesCount() == 0) {
              heartbeats.incrementAndGet();
            } else {
              appends.incrementAndGet();
              LockSupport.parkNanos(DELAY.toNanos());
            }
          });

      for (long id = 0; appends.get() < REQUESTS; id++) {
        group.submitMany(id, 1, 0);
      }

      assertThat(heartbeats).hasValueLessThan(3 * REQUESTS);
    }
  }

  @Test
  @DisplayName("An entry commits without a further one, although the answer to it was lost")
  void lostAnswerIsHarmless() {
    try (TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).steady().startAll()) {
      group.awaitLeader(3);
      group.stop(1);
      group.submit(1);
      AtomicReference<Thread> receiver = new AtomicReference<>();
      AtomicBoolean lost = new AtomicBoolean();
      beforeRequestTo(
          group,
          2,
          RECEIVE,
          request -> {
            if (request.getEntriesCount() > 0) {
              receiver.compareAndSet(null, Thread.currentThread());
            }
          });
      CodeInjectionForTesting.put(
          WRITTEN,
          (_, _, _) -> {
            if (Thread.currentThread().equals(receiver.get()) && !lost.getAndSet(true)) {
              // The leader has forgotten the request when its connection breaks.
              await().pollDelay(RatisProperties.REQUEST_TIMEOUT.multipliedBy(2)).until(() -> true);
              throw new IllegalStateException("planted by the test");
            }
            return true;
          });

      var _ = group.submitOnce(2);

      assertThat(lost).isTrue();
    }
  }

  /** Runs the action at this place, for each request to this member of the group. */
  private static void beforeRequestTo(
      TestGroup group, int member, String place, Consumer<AppendEntriesRequestProto> action) {
    CodeInjectionForTesting.put(
        place,
        (_, _, arguments) -> {
          // Other tests have groups in the same JVM.
          if (arguments[arguments.length - 1] instanceof AppendEntriesRequestProto request
              && isFor(request, group, member)) {
            action.accept(request);
          }
          return true;
        });
  }

  private static boolean isFor(AppendEntriesRequestProto request, TestGroup group, int member) {
    var header = request.getServerRequest();
    return header.getRaftGroupId().getId().equals(RaftGroupId.valueOf(group.id()).toByteString())
        && header.getReplyId().toStringUtf8().equals(group.name(member));
  }
}
