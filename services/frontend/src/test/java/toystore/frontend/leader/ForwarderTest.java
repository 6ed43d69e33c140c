package toystore.frontend.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.time.Deadline;
import toystore.settings.BatchSettings;

class ForwarderTest {
  private static final UUID KEY = new UUID(0, 1);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Attempt<String> REFUSED =
      new Attempt.Refused<>("a node runs an older version");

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
      return forwarder.decide("request", null, Deadline.in(limit));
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
  @DisplayName("A repetition waits through all retries of its first attempt, and other keys do not")
  void repetitionDoesNotPassARetry() throws Exception {
    Set<String> sent = ConcurrentHashMap.newKeySet();
    AtomicBoolean decides = new AtomicBoolean();
    try (var clients = Executors.newVirtualThreadPerTaskExecutor();
        var forwarder =
            withTwoLanes(request -> {
              sent.add(request);
              return request.equals("first") && !decides.get()
                  ? new Attempt.Undecided<>("busy")
                  : new Attempt.Decided<>(request);
            })) {
      var first = clients.submit(() -> forwarder.decide("first", KEY, Deadline.in(LONG)));
      await().until(() -> sent.contains("first"));
      var patient = clients.submit(() -> forwarder.decide("patient", KEY, Deadline.in(LONG)));
      try {
        assertRepetitionWaits(forwarder);
        assertThat(sent).containsOnly("first", "other");
      } finally {
        decides.set(true);
      }
      assertThat(List.of(first.get(), patient.get())).containsExactly("first", "patient");
    }
  }

  @Test
  @DisplayName("A repetition takes no other lane while a batch has its abandoned first attempt")
  void repetitionDoesNotPassOnAnotherLane() throws Exception {
    CompletableFuture<Attempt<String>> answer = new CompletableFuture<>();
    try (var forwarder =
        withTwoLanes(request ->
            attempts.getAndIncrement() == 0 ? answer.join() : new Attempt.Decided<>(request))) {
      try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
        var first = clients.submit(() -> forwarder.decide("first", KEY, Deadline.in(LONG)));
        await().until(() -> attempts.get() == 1);
        first.cancel(true);
      }

      assertRepetitionWaits(forwarder);
      answer.complete(new Attempt.Decided<>("first"));
      assertThat(forwarder.decide("again", KEY, Deadline.in(LONG))).isEqualTo("again");
    }
  }

  private static Forwarder<String, String> withTwoLanes(Function<String, Attempt<String>> leader) {
    return new Forwarder<>(
        "test",
        new BatchSettings(1, 9),
        2,
        Duration.ofMillis(5),
        batch -> List.of(leader.apply(batch.getFirst().item())));
  }

  private static void assertRepetitionWaits(Forwarder<String, String> forwarder)
      throws InterruptedException {
    assertThatThrownBy(() -> forwarder.decide("hasty", KEY, Deadline.in(Duration.ofMillis(100))))
        .hasMessageStartingWith("the outcome is not known yet (an earlier request with this key");
    assertThat(forwarder.decide("other", new UUID(0, 2), Deadline.in(LONG))).isEqualTo("other");
  }

  @Test
  @DisplayName("A refusal of the first attempt ends the request, and promises nothing about it")
  void firstRefusalIsFinal() {
    assertThatThrownBy(() -> decide(LONG, (_, _) -> REFUSED))
        .hasMessageStartingWith("the outcome is not known yet (a node runs an older version)");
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
