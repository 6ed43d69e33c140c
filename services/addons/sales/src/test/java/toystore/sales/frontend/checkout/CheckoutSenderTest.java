package toystore.sales.frontend.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.frontend.FrontendFixtures.error;
import static toystore.frontend.FrontendFixtures.message;
import static toystore.frontend.FrontendFixtures.orderLeader;
import static toystore.frontend.FrontendFixtures.patient;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.http.ApiException;
import toystore.internal.id.Uuids;
import toystore.internal.message.NodeReply;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;

class CheckoutSenderTest {
  private static final UUID CHECKOUT = Uuids.fresh();
  private static final CheckoutRequest RELEASE = new CheckoutRequest.Release(CHECKOUT);
  private static final CheckoutRequest BASKET =
      new CheckoutRequest.Create(
          Uuids.fresh(),
          List.of(new Basket.Line("Tux", 1)),
          null,
          null,
          60,
          null,
          false,
          false,
          null);
  private static final CheckoutAnswer FINAL = new CheckoutAnswer.Ended(Checkout.State.CONFIRMED);

  private final List<List<CheckoutRequest>> received = new CopyOnWriteArrayList<>();
  private final Queue<CompletableFuture<NodeReply>> replies = new ConcurrentLinkedQueue<>();

  /** Its leader first gives the prepared replies, and then final answers. */
  @AutoClose
  private final CheckoutSender sender =
      new CheckoutSender(
          orderLeader(
              CheckoutRequest.Batch.class,
              (path, batch) -> {
                if (!path.equals("/season-requests")) {
                  return error(404, "there is no handler", null);
                }
                CompletableFuture<NodeReply> prepared = replies.poll();
                received.add(batch.requests());
                return prepared != null
                    ? prepared
                    : message(
                        new CheckoutAnswer.Batch(
                            Collections.nCopies(batch.requests().size(), FINAL)));
              }),
          patient());

  private static CompletableFuture<NodeReply> answer(CheckoutAnswer answer) {
    return message(new CheckoutAnswer.Batch(List.of(answer)));
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 404, 501})
  @DisplayName("A request that a node refuses at the first attempt gets status 503 at once")
  void firstRefusalIsFinal(int status) {
    replies.add(error(status, "not now", null));

    assertThatThrownBy(() -> sender.decide(RELEASE))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(503));
    assertThat(received).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 404, 501})
  @DisplayName("A node's refusal does not end a request whose earlier attempt is undecided")
  void laterRefusalIsNotFinal(int status) throws InterruptedException {
    replies.add(error(500, "internal error", null));
    replies.add(error(status, "not now", null));
    replies.add(answer(new CheckoutAnswer.Undecided("the leader has changed")));
    replies.add(error(status, "not now", null));

    assertThat(sender.decide(RELEASE)).isEqualTo(FINAL);
    assertThat(received).hasSize(5).containsOnly(List.of(RELEASE));
  }

  @Test
  @DisplayName("A confirm of an expired checkout goes on as an attempt to take its units again")
  void lapsedCheckoutIsRetaken() throws InterruptedException {
    CheckoutRequest confirm = new CheckoutRequest.Confirm(CHECKOUT, true);
    replies.add(answer(new CheckoutAnswer.Lapsed()));
    replies.add(answer(new CheckoutAnswer.NoRoom()));

    assertThat(sender.decide(confirm)).isEqualTo(FINAL);
    List<CheckoutRequest> retake = List.of(new CheckoutRequest.Retake(CHECKOUT));
    assertThat(received).containsExactly(List.of(confirm), retake, retake);
  }

  /** Returns when the request waits for its answer. */
  private static FutureTask<CheckoutAnswer> start(CheckoutSender sender, CheckoutRequest request) {
    FutureTask<CheckoutAnswer> answer = new FutureTask<>(() -> sender.decide(request));
    Thread buyer = Thread.ofVirtual().start(answer);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> buyer.getState() == Thread.State.WAITING);
    return answer;
  }

  @Test
  @DisplayName(
      "A confirm is answered before a crowd of confirms of large checkouts that came first")
  void confirmPassesLargeCheckouts() throws Exception {
    CheckoutRequest small = new CheckoutRequest.Confirm(CHECKOUT, false);
    CompletableFuture<Boolean> allWait = new CompletableFuture<>();
    CompletableFuture<Boolean> smallAnswered = new CompletableFuture<>();
    // After the first call, this leader hangs at each large checkout until the small one is done.
    Function<CheckoutRequest.Batch, CompletableFuture<NodeReply>> leader =
        batch -> {
          received.add(batch.requests());
          int room = batch.requests().indexOf(small);
          List<CheckoutAnswer> answers =
              new ArrayList<>(
                  Collections.nCopies(batch.requests().size(), new CheckoutAnswer.NoRoom()));
          answers.set(Math.max(0, room), FINAL);
          return (received.size() == 1 || room >= 0 ? allWait : smallAnswered)
              .thenCompose(_ -> message(new CheckoutAnswer.Batch(answers)));
        };
    try (var crowded =
        new CheckoutSender(orderLeader(CheckoutRequest.Batch.class, leader), patient())) {
      List<FutureTask<CheckoutAnswer>> crowd = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        crowd.add(start(crowded, new CheckoutRequest.Confirm(Uuids.fresh(), false)));
        await().pollInterval(Duration.ofMillis(1)).until(() -> received.size() == 1);
      }
      FutureTask<CheckoutAnswer> payment = start(crowded, small);
      allWait.complete(true);

      assertThat(payment.get(30, TimeUnit.SECONDS)).isEqualTo(FINAL);

      smallAnswered.complete(true);
      for (FutureTask<CheckoutAnswer> answer : crowd) {
        assertThat(answer.get(1, TimeUnit.MINUTES)).isEqualTo(FINAL);
      }
      assertThat(received.stream().flatMap(List::stream))
          .as("a large checkout is sent alone after four attempts")
          .hasSizeLessThanOrEqualTo(1 + 5 * crowd.size());
    }
  }

  @Test
  @DisplayName("A small basket passes the large ones that wait before it")
  void smallBasketGoesFirst() throws Exception {
    CompletableFuture<NodeReply> held = new CompletableFuture<>();
    replies.add(held);
    List<Basket.Line> lines = Collections.nCopies(2_000, new Basket.Line("x".repeat(60), 1));
    for (int i = 0; i < 4; i++) {
      var _ =
          start(
              sender,
              new CheckoutRequest.Create(Uuids.fresh(), lines, null, null, 60, null, false));
      await().pollInterval(Duration.ofMillis(1)).until(() -> received.size() == 1);
    }
    CheckoutRequest small =
        new CheckoutRequest.Create(CHECKOUT, lines.subList(0, 1), null, null, 60, null, false);
    FutureTask<CheckoutAnswer> answer = start(sender, small);

    held.complete(answer(FINAL).join());

    assertThat(answer.get(1, TimeUnit.MINUTES)).isEqualTo(FINAL);
    assertThat(received.get(1).equals(List.of(small))).as("the second call has it").isTrue();
  }

  @Test
  @DisplayName("A confirm passes waiting baskets, and no call carries more than the byte budget")
  void basketsWaitInTheirOwnLane() throws Exception {
    CompletableFuture<NodeReply> held = new CompletableFuture<>();
    replies.add(held);
    List<Basket.Line> lines = Collections.nCopies(500, new Basket.Line("x".repeat(60), 1));
    CheckoutRequest large =
        new CheckoutRequest.Create(CHECKOUT, lines, null, null, 60, null, false);
    List<FutureTask<CheckoutAnswer>> answers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      answers.add(start(sender, large));
      await().pollInterval(Duration.ofMillis(1)).until(() -> received.size() == 1);
    }

    assertThat(sender.decide(new CheckoutRequest.Confirm(CHECKOUT, false))).isEqualTo(FINAL);
    held.complete(answer(FINAL).join());

    for (FutureTask<CheckoutAnswer> answer : answers) {
      assertThat(answer.get(1, TimeUnit.MINUTES)).isEqualTo(FINAL);
    }
    assertThat(3 * large.bytes()).isGreaterThan(ByteBudget.BYTES);
    assertThat(received).allSatisfy(call -> assertThat(call).hasSizeLessThan(3));
  }

  @Test
  @DisplayName("A release does not wait for a batch of baskets")
  void releasePassesBaskets() throws Exception {
    CompletableFuture<NodeReply> slow = new CompletableFuture<>();
    replies.add(slow);
    FutureTask<CheckoutAnswer> buying = start(sender, BASKET);
    await().until(() -> received.size() == 1);

    assertThat(sender.decide(RELEASE)).isEqualTo(FINAL);

    assertThat(buying).isNotDone();
    slow.complete(answer(FINAL).get());
    assertThat(buying.get()).isEqualTo(FINAL);
  }
}
