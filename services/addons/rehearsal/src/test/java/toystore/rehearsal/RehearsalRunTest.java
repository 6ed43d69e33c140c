package toystore.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.message.RehearsalState;
import toystore.internal.message.RehearsalState.Phase;

class RehearsalRunTest {
  private static final Objection BUYERS = Objection.occupied("frontend has real requests");

  private static final class FakeSale implements RehearsalRun.Sale {
    long requests = 7;
    @Nullable String failure;

    @Override
    public long requests() {
      return requests;
    }

    @Override
    public @Nullable String failure() {
      return failure;
    }

    @Override
    public void close() {}
  }

  private long now = -5;
  private final FakeSale sale = new FakeSale();
  private final RehearsalRun run =
      new RehearsalRun("frontend", Duration.ofSeconds(30), Duration.ofSeconds(60), () -> now);

  /** Ten checks take a second. */
  private RehearsalState checks(int count, @Nullable Objection objection) {
    now += RehearsalWatch.INTERVAL.toNanos();
    RehearsalState state = run.after(objection, sale);
    return count == 1 || !state.phase().hasThrowawayStore() ? state : checks(count - 1, objection);
  }

  private long buyers() {
    return IntStream.range(0, 1_000).filter(run::allows).count();
  }

  @Test
  @DisplayName("Real requests stop all buyers at once, and the pause does not count as rehearsed")
  void pausesAndResumes() {
    checks(100, null);
    assertThat(buyers()).isEqualTo(RehearsalPace.BUYERS);

    assertThat(checks(1, BUYERS).sentence())
        .isEqualTo("frontend pauses its rehearsal, because frontend has real requests");
    assertThat(buyers()).isZero();
    checks(100, BUYERS);

    assertThat(checks(200, null).phase()).isEqualTo(Phase.RUNNING);
    assertThat(buyers()).isEqualTo(RehearsalPace.BUYERS);
    assertThat(checks(1, null).sentence())
        .isEqualTo("frontend has rehearsed a sale: 7 requests in 30 s");
  }

  @Test
  @DisplayName("The crowd begins small, and each sign of a slow machine halves it")
  void slowMachineShrinksTheCrowd() {
    assertThat(buyers()).isZero();
    checks(3, null);
    assertThat(buyers()).isEqualTo(3);
    checks(100, null);

    checks(2, Objection.SLOW_MACHINE);
    assertThat(buyers()).isZero();
    checks(1, null);
    assertThat(buyers()).isEqualTo(RehearsalPace.BUYERS / 4 + 1);
  }

  @Test
  @DisplayName("The buyers stop by themselves if the next check is late")
  void lateCheckStopsTheBuyers() {
    checks(100, null);
    now += RehearsalPace.PERMIT.toNanos();
    assertThat(buyers()).isZero();

    now += Duration.ofSeconds(25).toNanos();
    assertThat(checks(1, null).seconds()).isEqualTo(10);
  }

  @Test
  @DisplayName("A long pause ends the rehearsal")
  void longPauseEnds() {
    checks(10, null);
    assertThat(checks(149, BUYERS).phase()).isEqualTo(Phase.PAUSED);
    assertThat(checks(1, BUYERS).sentence())
        .isEqualTo(
            "frontend has given up its rehearsal after 7 requests in 1 s, because frontend has real requests");
  }

  private RehearsalState beside(int clearChecks) {
    while (true) {
      RehearsalState state = checks(10 - clearChecks, BUYERS);
      state = state.phase().hasThrowawayStore() ? checks(clearChecks, null) : state;
      if (!state.phase().hasThrowawayStore()) {
        return state;
      }
    }
  }

  @Test
  @DisplayName("A page that polls every second only delays the rehearsal")
  void pollingPageDelays() {
    assertThat(beside(7)).isEqualTo(new RehearsalState("frontend", Phase.FINISHED, null, 7, 30));
  }

  @Test
  @DisplayName("A rehearsal that has mostly paused does not count as finished")
  void mostlyPaused() {
    assertThat(beside(1).phase()).isEqualTo(Phase.GIVEN_UP);
    assertThat(Duration.ofNanos(now + 5)).isEqualTo(Duration.ofSeconds(60));
  }

  @Test
  @DisplayName("A final objection and a failure of the throwaway store end it at once")
  void endsAtOnce() {
    assertThat(checks(1, new Objection(Objection.Kind.FINAL, "no heap")).phase())
        .isEqualTo(Phase.GIVEN_UP);
    sale.failure = "no disk";
    assertThat(checks(1, null).reason()).isEqualTo("no disk");
  }

  @Test
  @DisplayName("The number of requests is bounded, and a rehearsal without any has failed")
  void requestsAreBounded() {
    sale.requests = RehearsalRun.MOST_REQUESTS;
    assertThat(checks(1, null).phase()).isEqualTo(Phase.FINISHED);
    sale.requests = 0;
    assertThat(checks(600, null).reason()).contains("not started in time");
  }

  @Test
  @DisplayName("Front ends share the time until 5 s before the opening")
  void frontEndsShareTheTime() {
    assertThat(Rehearsal.available(Duration.ofSeconds(125), 2)).hasSeconds(40);
    assertThat(Rehearsal.available(Duration.ofSeconds(60), 0)).hasSeconds(55);
    assertThat(Rehearsal.available(Duration.ofSeconds(35), 2)).hasSeconds(20);
    assertThat(Rehearsal.available(Duration.ofSeconds(15), 2)).hasSeconds(10);
    assertThat(Rehearsal.available(Duration.ofMinutes(10), 2)).hasSeconds(115);
    assertThat(Rehearsal.available(Duration.ZERO, 2)).hasSeconds(115);
  }
}
