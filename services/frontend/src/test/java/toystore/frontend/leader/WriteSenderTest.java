package toystore.frontend.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static toystore.frontend.FrontendFixtures.error;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.tls.PeerRole;
import toystore.frontend.FrontendFixtures;
import toystore.internal.call.Call;
import toystore.internal.id.OrderProof;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.node.rpc.DeadlineItem;

/** A batch in which some writes have proofs. The answer to a request is the request. */
class WriteSenderTest {
  private static final OrderProof WRONG = new OrderProof(2, "wrong");
  private static final ProvenWrite<String> PLAIN = new ProvenWrite<>("plain", null);
  private static final ProvenWrite<String> RIGHT =
      new ProvenWrite<>("right", new OrderProof(1, "right"));

  private static final NodeReply UNREADABLE = error(400, "not a valid Batch message", null).join();

  private static final String OLDER_NODE =
      "this request needs all replicas upgraded: one runs an older version";

  private final List<List<String>> executed = new ArrayList<>();

  private NodeReply check(List<String> requests, @Nullable List<OrderProof> proofs) {
    if (proofs != null && proofs.contains(WRONG)) {
      return error(409, "another order", "2").join();
    }
    executed.add(requests);
    return FrontendFixtures.message(requests).join();
  }

  private static List<Attempt<String>> decided(List<String> requests) {
    return requests.stream().<Attempt<String>>map(Attempt.Decided::new).toList();
  }

  private static List<Attempt<String>> send(
      List<ProvenWrite<String>> batch,
      BiFunction<List<String>, @Nullable List<OrderProof>, NodeReply> leader)
      throws IOException {
    var call = Call.message("/writes", String.class, String[].class, PeerRole.FRONTEND).with("");
    var sender =
        new WriteSender<String, String>() {
          @Override
          protected List<String> call(
              List<String> requests, @Nullable List<OrderProof> proofs, Deadline deadline)
              throws IOException {
            return List.of(call.answerIn(leader.apply(requests, proofs)));
          }
        };
    Deadline deadline = Deadline.in(Duration.ofMinutes(1));
    return sender.send(batch.stream().map(write -> new DeadlineItem<>(write, deadline)).toList());
  }

  @Test
  @DisplayName("A batch with right proofs needs one call")
  void oneCall() throws IOException {
    assertThat(send(List.of(RIGHT, PLAIN), this::check))
        .isEqualTo(decided(List.of("right", "plain")));
    assertThat(executed).containsExactly(List.of("right", "plain"));
  }

  @Test
  @DisplayName("A wrong proof rejects its own write, and no other one of the batch")
  void wrongProofStopsNoOther() throws IOException {
    var attempts = send(List.of(RIGHT, new ProvenWrite<>("wrong", WRONG), PLAIN), this::check);

    assertThat(List.of(attempts.getFirst(), attempts.getLast()))
        .isEqualTo(decided(List.of("right", "plain")));
    assertThat(((Attempt.Rejected<String>) attempts.get(1)).error().status()).isEqualTo(409);
    assertThat(executed).containsExactlyInAnyOrder(List.of("right"), List.of("plain"));
  }

  @Test
  @DisplayName("An older leader gets no write without its proof, and still gets the others")
  void olderLeaderIgnoresNoProof() throws IOException {
    var attempts =
        send(
            List.of(RIGHT, PLAIN),
            (requests, proofs) -> proofs == null ? check(requests, null) : UNREADABLE);

    assertThat(attempts)
        .containsExactly(new Attempt.Refused<>(OLDER_NODE), new Attempt.Decided<>("plain"));
    assertThat(executed).containsExactly(List.of("plain"));
  }

  @Test
  @DisplayName("A request that the leader cannot read gets 503, and stops no other one")
  void unknownFieldStopsNoOther() throws IOException {
    var attempts =
        send(
            List.of(PLAIN, new ProvenWrite<>("new", null), PLAIN, PLAIN),
            (requests, _) -> requests.contains("new") ? UNREADABLE : check(requests, null));

    assertThat(attempts.get(1)).isEqualTo(new Attempt.Refused<>(OLDER_NODE));
    assertThat(attempts).filteredOn(new Attempt.Decided<>("plain")::equals).hasSize(3);
    assertThat(executed).containsExactly(List.of("plain"), List.of("plain", "plain"));
  }

  @Test
  @DisplayName("Any other failure leaves the whole batch undecided")
  void failureDecidesNothing() {
    assertThatIOException()
        .isThrownBy(() -> send(List.of(RIGHT), (_, _) -> error(500, "broken", null).join()));
  }
}
