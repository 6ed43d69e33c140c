package toystore.frontend.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.client.Deadline;
import toystore.config.BatchSettings;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiProblem;

class ForwarderTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Attempt<String> REFUSED =
      new Attempt.Refused<>(new ApiProblem(503, "this had no effect"));

  private final AtomicInteger attempts = new AtomicInteger();

  @FunctionalInterface
  private interface Leader {
    Attempt<String> answer(int earlierAttempts, Deadline deadline) throws Exception;
  }

  private String decide(Duration limit, Leader leader) throws InterruptedException {
    attempts.set(0);
    try (Forwarder<String, String> forwarder =
        new Forwarder<>(
            "test",
            new BatchSettings(1, 1),
            1,
            Duration.ofMillis(5),
            batch ->
                List.of(leader.answer(attempts.getAndIncrement(), batch.getFirst().deadline())))) {
      return forwarder.decide("request", false, Deadline.in(limit));
    }
  }

  /** The error of a request that has had at least two attempts before its deadline. */
  private ApiException errorAtTheDeadline(Leader leader) {
    return await()
        .pollDelay(Duration.ZERO)
        .until(
            () ->
                catchThrowableOfType(
                    ApiException.class, () -> decide(Duration.ofMillis(100), leader)),
            _ -> attempts.get() > 1);
  }

  @Test
  @DisplayName("A refusal of the first attempt is final")
  void firstRefusalIsFinal() {
    assertThatThrownBy(() -> decide(LONG, (_, _) -> REFUSED)).hasMessage("this had no effect");
    assertThat(attempts).hasValue(1);
  }

  @Test
  @DisplayName("After an attempt without an answer, refusals never say that nothing has happened")
  void laterRefusalIsNotFinal() {
    Leader leader =
        (before, _) -> {
          if (before == 0) {
            throw new IOException("a reason");
          }
          return REFUSED;
        };

    assertThat(errorAtTheDeadline(leader).problem())
        .isEqualTo(
            new ApiProblem(
                503, "the outcome is not known yet (a reason); repeating the request is safe"));
  }

  @Test
  @DisplayName("The attempt that the deadline ends does not replace the leader's reason")
  void errorHasTheLeadersReason() {
    Leader leader =
        (before, deadline) -> {
          if (before == 0) {
            return new Attempt.Undecided<>("a reason");
          }
          while (!deadline.passed()) {
            deadline.pause(LONG);
          }
          throw new IOException("no leader answered");
        };

    assertThat(errorAtTheDeadline(leader)).hasMessageContaining("(a reason)");
  }
}
