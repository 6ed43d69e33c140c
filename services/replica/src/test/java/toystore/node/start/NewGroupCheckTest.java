package toystore.node.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.db.log.MemberRejoin;

@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
class NewGroupCheckTest {
  private static final List<Member> MEMBERS = List.of(member(1), member(2), member(3));
  private static final Duration LONG = Duration.ofMinutes(10);

  /** What a member answers. */
  enum Condition {
    DOWN,
    NO_FILES,
    NEVER_VOTED,
    HAS_VOTED,
    /** The member announces that it has no files, and votes before it answers. */
    VOTES_BEFORE_ANSWER
  }

  /** The members of a group in one process. */
  private static final class Group {
    final Map<String, Condition> conditions = new ConcurrentHashMap<>();
    final Map<String, Set<String>> received = new ConcurrentHashMap<>();
    final AtomicInteger requests = new AtomicInteger();
    final List<Member> members;

    Group() {
      this(MEMBERS);
    }

    Group(List<Member> members) {
      this.members = members;
      for (Member member : members) {
        conditions.put(member.name(), Condition.DOWN);
        received.put(member.name(), ConcurrentHashMap.newKeySet());
      }
    }

    CompletableFuture<Boolean> start(Member self, Duration patience) {
      conditions.put(self.name(), Condition.NO_FILES);
      Endpoint endpoint = new Endpoint(this, self.name());
      NewGroupCheck check =
          new NewGroupCheck(
              new LogGroup(new UUID(0, 1), self, members), endpoint, endpoint, patience);
      CompletableFuture<Boolean> result = new CompletableFuture<>();
      Thread.ofVirtual()
          .start(
              () -> {
                try {
                  boolean isNew = check.isNew();
                  // The member has no listener while it creates its files.
                  conditions.put(self.name(), Condition.DOWN);
                  result.complete(isNew);
                } catch (InterruptedException e) {
                  result.completeExceptionally(e);
                }
              });
      return result;
    }
  }

  /** The connections of one member. */
  private record Endpoint(Group group, String self)
      implements MemberRejoin.Peers, NewGroupCheck.Announcements {
    private Condition condition(String member) throws IOException {
      group.requests.incrementAndGet();
      Condition condition = group.conditions.get(member);
      if (condition == null || condition == Condition.DOWN) {
        throw new IOException(member + " is down");
      }
      return condition;
    }

    @Override
    public boolean announceTo(String member) throws IOException {
      if (group.conditions.replace(member, Condition.VOTES_BEFORE_ANSWER, Condition.HAS_VOTED)) {
        group.received.getOrDefault(self, Set.of()).add(member);
      }
      if (condition(member) != Condition.NO_FILES) {
        return false;
      }
      group.received.getOrDefault(member, Set.of()).add(self);
      return true;
    }

    @Override
    public MemberRejoin.PeerStatus status(String member) throws IOException {
      return condition(member) == Condition.HAS_VOTED
          ? new MemberRejoin.PeerStatus(1, -1)
          : new MemberRejoin.PeerStatus(0, -1);
    }

    @Override
    public List<String> members(String member) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Set<String> received() {
      return Set.copyOf(group.received.getOrDefault(self, Set.of()));
    }

    @Override
    public MemberRejoin.NoOpEntry commitNoOp() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static Member member(int id) {
    return new Member("order-" + id, id, "localhost", id);
  }

  @ParameterizedTest(name = "{0} and {1} → new: {2}")
  @DisplayName("The answers of the other members decide whether the group is new")
  @CsvSource({
    "NO_FILES, NO_FILES, true",
    "NO_FILES, NEVER_VOTED, true",
    "NEVER_VOTED, NEVER_VOTED, true",
    "NO_FILES, VOTES_BEFORE_ANSWER, true",
    "VOTES_BEFORE_ANSWER, HAS_VOTED, false",
    "HAS_VOTED, HAS_VOTED, false",
    "HAS_VOTED, NO_FILES, false",
    "NO_FILES, HAS_VOTED, false",
    "NEVER_VOTED, HAS_VOTED, false",
    "DOWN, HAS_VOTED, false",
    "HAS_VOTED, DOWN, false"
  })
  void answersDecide(Condition second, Condition third, boolean isNew) {
    Group group = new Group();
    group.conditions.put("order-2", second);
    group.conditions.put("order-3", third);

    assertThat(group.start(member(1), LONG)).succeedsWithin(20, TimeUnit.SECONDS).isEqualTo(isNew);
  }

  @Test
  @DisplayName("A majority of new members begins without a host that stays down")
  void majorityBeginsWithoutADownHost() {
    Group group = new Group();
    Duration patience = Duration.ofMillis(200);

    List<CompletableFuture<Boolean>> starts =
        List.of(group.start(member(1), patience), group.start(member(3), patience));

    assertThat(starts)
        .allSatisfy(
            start -> assertThat(start).succeedsWithin(20, TimeUnit.SECONDS).isEqualTo(true));
  }

  @Test
  @DisplayName("No group begins without two members, because neither could join without the other")
  void groupOfFiveWaitsForFour() throws InterruptedException {
    List<Member> five = IntStream.rangeClosed(1, 5).mapToObj(NewGroupCheckTest::member).toList();
    Group group = new Group(five);

    List<CompletableFuture<Boolean>> starts = new ArrayList<>();
    five.subList(0, 3).forEach(member -> starts.add(group.start(member, Duration.ZERO)));
    while (group.requests.get() < 40) {
      Thread.sleep(1);
    }
    assertThat(starts).noneMatch(CompletableFuture::isDone);

    starts.add(group.start(five.get(3), Duration.ZERO));
    assertThat(starts)
        .allSatisfy(
            start -> assertThat(start).succeedsWithin(20, TimeUnit.SECONDS).isEqualTo(true));
  }

  @Test
  @DisplayName("A member that reaches no other member decides nothing, however long it waits")
  void memberAloneDecidesNothing() throws InterruptedException {
    Group group = new Group();

    CompletableFuture<Boolean> start = group.start(member(1), Duration.ZERO);
    while (group.requests.get() < 20) {
      Thread.sleep(1);
    }
    assertThat(start).isNotDone();

    group.conditions.put("order-2", Condition.HAS_VOTED);
    assertThat(start).succeedsWithin(20, TimeUnit.SECONDS).isEqualTo(false);
  }

  @Test
  @DisplayName("A new group begins at once, in whatever order its members start")
  void newGroupBeginsInAnyOrder() throws InterruptedException {
    long seed = System.nanoTime();
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int run = 0; run < 20; run++) {
      Group group = new Group();
      List<Member> order = new ArrayList<>(MEMBERS);
      Collections.shuffle(order, random);
      List<CompletableFuture<Boolean>> starts = new ArrayList<>();
      for (Member member : order) {
        starts.add(group.start(member, LONG));
        int seen = group.requests.get() + random.nextInt(4);
        while (group.requests.get() < seen && !starts.getLast().isDone()) {
          Thread.sleep(1);
        }
      }
      assertThat(starts)
          .as("run %d", run)
          .allSatisfy(
              start -> assertThat(start).succeedsWithin(20, TimeUnit.SECONDS).isEqualTo(true));
    }
  }
}
