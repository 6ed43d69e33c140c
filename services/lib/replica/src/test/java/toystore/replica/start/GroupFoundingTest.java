package toystore.replica.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.Founding;

@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
class GroupFoundingTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  private final Map<String, MemberGroup> shown = new ConcurrentHashMap<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private int size = 3;

  @AfterEach
  void endWaits() {
    threads.forEach(Thread::interrupt);
  }

  private void show(int id, Founding record, UUID supported) {
    shown.put("order-" + id, new MemberGroup("order-" + id, "store", List.of(), record, supported));
  }

  /** The result is empty if the member must rejoin. */
  private CompletableFuture<Optional<Founding>> start(int id, Founding own, Duration patience) {
    List<Member> members =
        IntStream.rangeClosed(1, size).mapToObj(n -> new Member("order-" + n, n, "h", n)).toList();
    GroupFounding.Peers peers =
        new GroupFounding.Peers() {
          @Override
          public Map<String, MemberGroup> exchange(Founding record, UUID supported) {
            rounds.incrementAndGet();
            show(id, record, supported);
            Map<String, MemberGroup> others = new HashMap<>(shown);
            others.remove("order-" + id);
            return others;
          }

          @Override
          public void close() {}
        };
    LogGroup group = new LogGroup(new UUID(0, 1), members.get(id - 1), members);
    CompletableFuture<Optional<Founding>> result = new CompletableFuture<>();
    threads.add(
        Thread.ofVirtual()
            .start(() -> {
              try {
                Founding agreed = new GroupFounding(group, peers, patience).await(own);
                if (agreed != null) {
                  show(id, agreed, agreed.id());
                }
                result.complete(Optional.ofNullable(agreed));
              } catch (InterruptedException e) {
                result.completeExceptionally(e);
              }
            }));
    return result;
  }

  private void passRounds(int count) {
    int end = rounds.get() + count;
    await().until(() -> rounds.get() >= end);
  }

  private static String moment(String word) {
    return word.equals("new") ? "" : word;
  }

  /** A member is down, has begun a group without the others, or waits with a moment. */
  private void play(int id, String condition) {
    String[] words = condition.split(" ", -1);
    if (words[0].equals("begun")) {
      UUID group = new UUID(7, words[1].hashCode());
      show(id, new Founding(moment(words[1]), group, List.of(group)), group);
    } else if (!words[0].equals("down")) {
      var _ = start(id, Founding.proposed(moment(words[0])), Duration.ZERO);
    }
  }

  @ParameterizedTest(name = "{0}, beside {1} and {2}: {3}")
  @DisplayName("The answers of the other members decide whether a member begins, rejoins or waits")
  @CsvSource({
    "new, new, new, begins",
    "new, new, down, begins",
    "new, down, down, waits",
    "new, begun new, begun new, rejoins",
    "new, begun A, down, rejoins",
    "new, new, begun new, rejoins",
    "new, new, A, waits",
    "A, A, A, begins",
    "A, A, down, begins",
    "A, A, B, begins",
    "A, A, new, begins",
    "A, A, begun new, begins",
    "A, A, begun A, begins",
    "A, begun A, begun A, rejoins",
    "A, begun A, down, waits",
    "A, begun B, begun B, waits",
    "A, begun new, begun new, waits",
    "A, B, C, waits",
    "A, new, new, waits"
  })
  void answersDecide(String own, String second, String first, String expected) {
    Founding record = Founding.proposed(moment(own));
    show(3, record, record.id());
    play(1, first);
    await().until(() -> first.equals("down") || shown.containsKey("order-1"));
    play(2, second);
    await().until(() -> second.equals("down") || shown.containsKey("order-2"));

    var result = start(3, record, first.equals("down") ? Duration.ZERO : LONG);

    if (expected.equals("waits")) {
      passRounds(15);
      assertThat(result).isNotDone();
    } else {
      assertThat(result.join().map(Founding::id))
          .isEqualTo(expected.equals("begins") ? Optional.of(record.id()) : Optional.empty());
    }
  }

  @Test
  @DisplayName("Each restore to the same restore point begins another group")
  void sameMomentGivesAnotherId() {
    var first =
        List.of(start(2, Founding.proposed("A"), LONG), start(3, Founding.proposed("A"), LONG));
    Founding old = start(1, Founding.proposed("A"), LONG).join().orElseThrow();
    first.forEach(CompletableFuture::join);

    shown.keySet().retainAll(List.of("order-3"));
    var again = start(2, Founding.proposed("A"), LONG);
    Founding next = start(1, Founding.proposed("A"), LONG).join().orElseThrow();

    assertThat(again.join()).contains(next);
    assertThat(next.id()).isNotEqualTo(old.id());
  }

  @Test
  @DisplayName("A founder whose first start was interrupted begins while the third member is down")
  void interruptedFounderBegins() {
    Founding own = Founding.proposed("A");
    Founding agreed = new Founding("A", new UUID(3, 3), List.of(new UUID(3, 3), own.id()));
    show(3, agreed, agreed.id());

    assertThat(start(1, own, LONG).join()).contains(agreed);
  }

  @Test
  @DisplayName("A member that supports a higher one counts for no other founding")
  void supportCountsOnce() {
    show(1, Founding.proposed("A"), new UUID(3, 3));
    var result = start(2, Founding.proposed("A"), Duration.ZERO);

    passRounds(10);

    assertThat(result).isNotDone();
  }

  @Test
  @DisplayName("A member that another group lists counts for no further founding")
  void listedMemberCountsOnce() {
    Founding own = Founding.proposed("A");
    Founding listed = Founding.proposed("A");
    UUID group = new UUID(2, 2);
    show(1, listed, own.id());
    show(2, new Founding("A", group, List.of(group, listed.id())), group);
    var result = start(3, own, Duration.ZERO);
    passRounds(10);

    show(1, new Founding("A", group, List.of(group, listed.id())), group);

    assertThat(result.join()).isEmpty();
  }

  @Test
  @DisplayName("No group begins without two members, because neither could join without the other")
  void groupOfFiveWaitsForFour() {
    size = 5;
    List<CompletableFuture<Optional<Founding>>> starts = new ArrayList<>();
    IntStream.of(3, 4, 5)
        .forEach(id -> starts.add(start(id, Founding.proposed(""), Duration.ZERO)));
    passRounds(30);
    assertThat(starts).noneMatch(CompletableFuture::isDone);

    starts.add(start(2, Founding.proposed(""), Duration.ZERO));

    assertThat(starts.stream().map(start -> start.join().orElseThrow()).distinct()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "A"})
  @DisplayName("All members get the same id at once, in whatever order they start")
  void beginsInAnyOrder(String moment) throws InterruptedException {
    long seed = Long.getLong("seed", 102);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int run = 0; run < 8; run++) {
      shown.clear();
      List<Integer> order = new ArrayList<>(List.of(1, 2, 3));
      Collections.shuffle(order, random);
      List<CompletableFuture<Optional<Founding>>> starts = new ArrayList<>();
      for (int id : order) {
        starts.add(start(id, Founding.proposed(moment), LONG));
        int seen = rounds.get() + random.nextInt(4);
        while (rounds.get() < seen && !starts.getLast().isDone()) {
          Thread.sleep(1);
        }
      }

      assertThat(starts.stream().map(start -> start.join().orElseThrow()).distinct())
          .as("run %d", run)
          .singleElement()
          .satisfies(agreed -> assertThat(agreed.founders()).hasSize(3));
    }
  }
}
