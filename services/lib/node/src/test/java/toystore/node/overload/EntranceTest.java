package toystore.node.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;

class EntranceTest {
  private static final int PLACES = 8;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final AtomicLong nanos = new AtomicLong();
  private final Entrance entrance =
      new Entrance(Set.of("/orders"), PLACES, Duration.ofSeconds(5), nanos::get);

  private List<CompletableFuture<Boolean>> ask(int buyers) {
    return Stream.generate(entrance::requestSlot).limit(buyers).toList();
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  @Test
  @DisplayName("Sales beyond the places wait, and get the places in the order of their arrival")
  void placesGoInOrder() {
    List<CompletableFuture<Boolean>> places = ask(PLACES + 3);

    entrance.leave();
    entrance.leave();

    assertThat(places.subList(0, PLACES + 2)).allMatch(place -> place.getNow(false));
    assertThat(places.getLast()).isNotDone();
    assertThat(entrance.waiting()).isEqualTo(1);
  }

  @Test
  @DisplayName(
      "A slow second refuses nobody before a wait has been in vain, as a new JVM gets faster")
  void slowBeginningRefusesNobody() {
    var _ = ask(PLACES + 1);
    pass(Duration.ofSeconds(1));

    assertThat(ask(5_000)).noneMatch(CompletableFuture::isDone);
  }

  @Test
  @DisplayName("A line that has become empty forgets that a wait was in vain")
  void emptyLineForgets() {
    waitInVain(ask(PLACES + 1).getLast());
    var _ = ask(1);
    pass(Duration.ofSeconds(1));

    assertThat(ask(5_000)).noneMatch(CompletableFuture::isDone);
  }

  private void waitInVain(CompletableFuture<Boolean> place) {
    assertThat(entrance.withdraw(place)).isFalse();
  }

  @Test
  @DisplayName("After a wait in vain, a sale that would wait too long is refused at once")
  void refusesEarly() {
    waitInVain(ask(PLACES + 41).get(PLACES));
    for (int i = 0; i < 10; i++) {
      entrance.leave();
    }
    pass(Duration.ofSeconds(1));

    List<CompletableFuture<Boolean>> late = ask(25);

    // Ten places in a second are 50 within the patience, and 30 sales wait already.
    assertThat(late.subList(0, 20)).noneMatch(CompletableFuture::isDone);
    assertThat(late.subList(20, 25)).allMatch(place -> !place.getNow(true));
    assertThat(entrance.refusals()).isEqualTo(1 + 5);
  }

  @Test
  @DisplayName("A second without any sale does not refuse a short line")
  void outlastsAnElection() {
    waitInVain(ask(PLACES + 2).get(PLACES));
    pass(Duration.ofSeconds(1));

    assertThat(ask(PLACES - 1)).noneMatch(CompletableFuture::isDone);
    assertThat(entrance.requestSlot()).isCompletedWithValue(false);
  }

  @Test
  @DisplayName("The entrance is busy during a rush and for a moment after it")
  void showsRush() {
    var _ = ask(1);
    assertThat(entrance.isBusy()).isFalse();

    ask(PLACES - 1).forEach(_ -> entrance.leave());
    assertThat(entrance.isBusy()).isTrue();

    pass(Duration.ofSeconds(3));
    assertThat(entrance.isBusy()).isFalse();
  }

  @Test
  @DisplayName("A sale whose wait ends is refused with a random Retry-After, and keeps no place")
  void endedWaitIsRefused() throws InterruptedException {
    Entrance narrow = new Entrance(Set.of("/orders"), 1, Duration.ZERO, nanos::get);
    ConnectionState first = new ConnectionState(narrow, () -> false);
    ConnectionState second = new ConnectionState(narrow, () -> false);
    first.begin("/orders");
    first.received(50, true);
    second.begin("/orders");
    second.received(50, true);

    assertThat(
            Stream.generate(() ->
                    catchThrowableOfType(OverloadedException.class, () -> second.deadline(TIMEOUT))
                        .retryAfterSeconds())
                .limit(500)
                .distinct())
        .containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    second.leave();
    first.leave();
    first.leave();
    assertThat(narrow.requestSlot()).isCompletedWithValue(true);
    assertThat(narrow.requestSlot()).isNotDone();
  }

  @Test
  @DisplayName("The wait for a place counts toward the deadline of the request")
  void waitCounts() throws Exception {
    Entrance narrow = new Entrance(Set.of("/orders"), 1, Duration.ofMinutes(1), nanos::get);
    var _ = narrow.requestSlot();
    ConnectionState visit = new ConnectionState(narrow, () -> false);
    visit.begin("/orders");
    FutureTask<Deadline> deadline =
        new FutureTask<>(() -> {
          visit.received(50, true);
          return visit.deadline(TIMEOUT);
        });
    Thread.ofVirtual().start(deadline);
    await().until(() -> narrow.waiting() == 1);

    pass(Duration.ofSeconds(4));
    narrow.leave();

    assertThat(deadline.get().left()).isLessThanOrEqualTo(Duration.ofSeconds(6));
  }

  @Test
  @DisplayName("A client that ignores Retry-After gets each further refusal a second later")
  void greedyClientWaits() {
    ConnectionState visit = new ConnectionState(entrance, () -> false);
    List<Long> seconds = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      Duration pause = visit.refuse();
      seconds.add(pause.toSeconds());
      pass(pause.plusMillis(1));
    }
    pass(Duration.ofSeconds(1));

    assertThat(seconds).containsExactly(0L, 0L, 1L, 1L, 1L);
    assertThat(visit.refuse()).as("after it has waited").isZero();
  }

  @Test
  @DisplayName("The wait of a handshake for its turn does not count against the client")
  void ownWaitIsNoIdleTime() throws Exception {
    ConnectionState visit = new ConnectionState(entrance, () -> false);
    pass(Duration.ofSeconds(9));
    var _ = visit.await(CompletableFuture.completedFuture(true));
    pass(Duration.ofSeconds(1));

    assertThat(visit.clientsPart(TIMEOUT.toNanos())).isEqualTo(Duration.ofSeconds(1).toNanos());
  }
}
