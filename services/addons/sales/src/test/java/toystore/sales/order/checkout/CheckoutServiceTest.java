package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.NotLeaderException;
import toystore.internal.id.Uuids;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.leader.HoldIds;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/** The leader's steps between a catalog that the test plays and a real order log. */
class CheckoutServiceTest {
  private static final BasketHold.Answer GRANTED =
      new BasketHold.Granted(List.of(new BasketHold.Quote(100, 1, 2)), null);
  private static final CheckoutAnswer SOLD_OUT =
      new CheckoutAnswer.OutOfStock(List.of(new Refusal.Line("Tux", 1, 0)));

  @AutoClose private final InstantLog log;
  private final OrderProposer proposer;
  private final BasketClient catalog;
  private final CheckoutService service;
  private final List<BasketHold.Batch> calls = new ArrayList<>();
  private Supplier<BasketHold.Answer> answer = () -> GRANTED;
  private Runnable beforeHoldId = () -> {};
  private long followed;

  private final class Ids implements HoldIds {
    @Override
    public void learnCatalogTime(Deadline deadline) {}

    @Override
    public UUID newHoldId() {
      beforeHoldId.run();
      return Uuids.fresh();
    }

    @Override
    public void observeCatalogTime(long logTimeMs) {}
  }

  private static final class NoQueues implements Queues {
    @Override
    public List<PoolUse> uses(String product) {
      return List.of();
    }

    @Override
    public boolean appliesTo(CheckoutAttempt attempt) {
      return false;
    }

    @Override
    public void decide(List<CheckoutAttempt> attempts, Deadline deadline) {
      throw new AssertionError("no request concerns a queue");
    }

    @Override
    public void markStale() {}
  }

  CheckoutServiceTest(@TempDir Path directory) throws Exception {
    log = new InstantLog(directory);
    StoreConfig config = StoreConfig.load(null);
    var client =
        new LeaderClient(
            (_, body, _) -> call(requireNonNull(body)),
            () -> config,
            Role.CATALOG,
            LeaderObserver.NONE);
    catalog = new BasketClient(client, new Ids(), log.state().journal());
    proposer = log.proposer();
    service = new CheckoutService(log.state(), proposer, catalog, new NoQueues(), 1);
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.BASE));
  }

  private CompletableFuture<NodeReply> call(byte[] body) {
    try {
      BasketHold.Batch batch = MessageCodec.fromCbor(body, BasketHold.Batch.class);
      calls.add(batch);
      followed = batch.moves().from() > followed ? followed : batch.moves().end();
      var answers =
          new BasketHold.Answers(
              1, followed, batch.holds().stream().map(_ -> answer.get()).toList());
      return CompletableFuture.completedFuture(
          new NodeReply(200, MessageCodec.toCbor(answers), null));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private List<CheckoutAnswer> decide(CheckoutRequest... requests) throws Exception {
    return service.decide(List.of(requests), Deadline.in(Duration.ofMinutes(1)));
  }

  private CheckoutRow done(CheckoutRequest request) throws Exception {
    return ((CheckoutAnswer.Done) decide(request).getFirst()).checkout();
  }

  private static CheckoutRequest create(String key, int seconds) {
    return new CheckoutRequest.Create(
        CheckoutIds.of(key), List.of(new Basket.Line("Tux", 1)), "ann", null, seconds, null, false);
  }

  private List<BasketHold> holds() {
    return calls.stream().flatMap(call -> call.holds().stream()).toList();
  }

  @Test
  @DisplayName("A batch needs one call with holds and one entry, and a key gets only one hold")
  void holdsEachKeyOnce() throws Exception {
    assertThat(decide(create("a", 600), create("a", 600), create("b", 600)))
        .hasExactlyElementsOfTypes(
            CheckoutAnswer.Done.class, CheckoutAnswer.Undecided.class, CheckoutAnswer.Done.class);
    assertThat(calls).filteredOn(call -> !call.holds().isEmpty()).hasSize(1);
    assertThat(log.commands()).hasSize(2);

    assertThat(((CheckoutAnswer.Done) decide(create("a", 600)).getFirst()).replayed()).isTrue();
    assertThat(holds()).hasSize(2);
  }

  @Test
  @DisplayName("A refusal of the catalog is final only if this replica still leads")
  void refusalNeedsTheLeader() throws Exception {
    answer = () -> new BasketHold.Denied(SOLD_OUT);
    assertThat(decide(create("a", 600))).containsExactly(SOLD_OUT);

    log.setLeads(false);
    assertThatThrownBy(() -> decide(create("a", 600))).isInstanceOf(NotLeaderException.class);
    assertThat(catalog.appliedRecords()).as("the leader has given up its holds").isNegative();

    log.setLeads(true);
    answer = () -> GRANTED;
    assertThat(done(create("a", 600)).state()).isEqualTo(Checkout.State.RESERVED);
  }

  @Test
  @DisplayName("Refusals and repetitions of every kind add nothing to the log")
  void refusesWithoutAnEntry() throws Exception {
    CheckoutRow released = done(new CheckoutRequest.Release(done(create("a", 600)).id()));
    CheckoutRow paid = done(new CheckoutRequest.Confirm(done(create("b", 600)).id(), false));
    int entries = log.commands().size();
    answer = () -> new BasketHold.Denied(SOLD_OUT);

    assertThat(decide(create("c", 600))).containsExactly(SOLD_OUT);
    assertThat(
            decide(
                create("d", 600),
                create("a", 60),
                new CheckoutRequest.Confirm(released.id(), true),
                new CheckoutRequest.Release(paid.id()),
                new CheckoutRequest.Extend(Uuids.fresh(), paid.id(), 60),
                new CheckoutRequest.Cancel(
                    Uuids.fresh(), paid.firstOrder(), 2, true, null, null, null, null)))
        .containsExactly(
            SOLD_OUT,
            CheckoutRules.OTHER_BODY,
            new CheckoutAnswer.Ended(Checkout.State.RELEASED),
            new CheckoutAnswer.Ended(Checkout.State.CONFIRMED),
            new CheckoutAnswer.Ended(Checkout.State.CONFIRMED),
            new CheckoutAnswer.TooMany(1));
    assertThat(decide(new CheckoutRequest.Confirm(Uuids.fresh(), false)))
        .singleElement()
        .isInstanceOf(CheckoutAnswer.Failed.class);
    assertThat(done(create("b", 600))).isEqualTo(paid);
    assertThat(done(new CheckoutRequest.Confirm(paid.id(), false))).isEqualTo(paid);

    assertThat(log.commands()).hasSize(entries);
  }

  @Test
  @DisplayName("The refusal of an overdue checkout is logged, and its repetition is not")
  void refusalThatClosesIsLogged() throws Exception {
    var late = new CheckoutRequest.Confirm(done(create("a", 0)).id(), false);
    int entries = log.commands().size();

    for (int time = 0; time < 2; time++) {
      assertThat(decide(late)).containsExactly(new CheckoutAnswer.Ended(Checkout.State.EXPIRED));
      assertThat(log.commands()).hasSize(entries + 1);
    }
    assertThat(decide(new CheckoutRequest.Confirm(late.checkout(), true)))
        .containsExactly(new CheckoutAnswer.Ended(Checkout.State.EXPIRED));
  }

  @Test
  @DisplayName("A leader that was deposed and elected again gives no refusal from before that")
  void refusalNeedsOneTerm() {
    answer =
        () -> {
          log.setLeads(false);
          log.setLeads(true);
          return new BasketHold.Denied(
              new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("Tux", 1, 0))));
        };

    assertThatThrownBy(() -> decide(create("a", 600))).isInstanceOf(NotLeaderException.class);
  }

  @Test
  @DisplayName("A refusal waits for an uncommitted entry with its key, and gives way to it")
  void uncommittedAttemptWins() throws Exception {
    var held = freshHold();
    List<CheckoutStep> earlier = List.of(new CheckoutStep(create("a", 600), held, null));
    log.delayCommits();
    assertThatThrownBy(() -> proposer.sell(earlier, List.of(), Duration.ZERO))
        .isInstanceOf(TimeoutException.class);
    int entries = log.commands().size();
    answer = () -> new BasketHold.Denied(SOLD_OUT);
    log.atBarrier(() -> assertThat(log.state().journal().byKey(CheckoutIds.of("a"))).isNotNull());

    assertThatThrownBy(
            () -> service.decide(List.of(create("a", 600)), Deadline.in(Duration.ofMillis(100))))
        .isInstanceOfAny(TimeoutException.class, IOException.class);
    FutureTask<CheckoutRow> again = new FutureTask<>(() -> done(create("a", 600)));
    Thread thread = Thread.ofPlatform().daemon().start(again);
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> again.isDone() || thread.getState() == Thread.State.WAITING);
    log.commitDelayed();

    assertThat(again.get(1, TimeUnit.MINUTES).holdId()).isEqualTo(held.holdId());
    assertThat(log.commands()).hasSize(entries);
  }

  @Test
  @DisplayName("An answer without an entry has the state after all earlier entries")
  void answersFromTheLatestState() throws Exception {
    CheckoutRow lapsed = done(create("a", 0));
    var confirm = new CheckoutRequest.Confirm(lapsed.id(), true);
    assertThat(decide(confirm)).containsExactly(new CheckoutAnswer.Lapsed());
    var held = freshHold();
    var retake = new CheckoutStep(new CheckoutRequest.Retake(lapsed.id()), held, null);
    log.atBarrier(() -> log.commit(new OrderLogCommand.Sell(1, 1, List.of(retake), List.of())));

    assertThat(decide(new CheckoutRequest.Extend(Uuids.fresh(), lapsed.id(), 60)))
        .containsExactly(new CheckoutAnswer.Ended(Checkout.State.CONFIRMED));
  }

  @Test
  @DisplayName("Confirms, releases and extensions are logged before a basket of their batch waits")
  void checkoutsGoBeforeBaskets() throws Exception {
    answer = () -> new BasketHold.Granted(List.of(new BasketHold.Quote(100, 1, 0)), null);
    List<UUID> ids =
        List.of(
            done(create("a", 600)).id(), done(create("b", 600)).id(), done(create("c", 600)).id());
    long before = log.state().journal().count();
    List<Long> added = new ArrayList<>();
    beforeHoldId = () -> added.add(log.state().journal().count() - before);

    assertThat(
            decide(
                create("d", 600),
                new CheckoutRequest.Confirm(ids.get(0), false),
                new CheckoutRequest.Release(ids.get(1)),
                new CheckoutRequest.Extend(Uuids.fresh(), ids.get(2), 900)))
        .hasOnlyElementsOfType(CheckoutAnswer.Done.class);

    assertThat(added).containsExactly(3L);
    assertThat(calls)
        .filteredOn(call -> call.holds().contains(holds().getLast()))
        .flatMap(call -> call.moves().moves())
        .map(StockMove::way)
        .as("the basket can get the released units")
        .contains(StockMove.Way.RESERVED_TO_ON_HAND);
  }

  @Test
  @DisplayName("A refusal gives way to an earlier attempt that the log decides in the meantime")
  void earlierAttemptWins() throws Exception {
    var held = freshHold();
    var earlier =
        new OrderLogCommand.Sell(
            1, 1, List.of(new CheckoutStep(create("a", 600), held, null)), List.of());
    answer =
        () -> {
          log.commit(earlier);
          return new BasketHold.Denied(SOLD_OUT);
        };

    assertThat(done(create("a", 600)).holdId()).isEqualTo(held.holdId());
  }

  @Test
  @DisplayName("Units of an unused hold, a release and a cancellation are back before the answer")
  void returnsUnitsBeforeTheAnswer() throws Exception {
    CheckoutRow released = done(create("a", 600));
    CheckoutRow paid = done(new CheckoutRequest.Confirm(done(create("b", 600)).id(), false));

    assertThat(decide(create("c", 600)))
        .singleElement()
        .isInstanceOf(CheckoutAnswer.OverLimit.class);
    assertThat(calls.getLast().released()).containsExactly(holds().getLast().holdId());

    done(new CheckoutRequest.Release(released.id()));
    assertThat(followed).isEqualTo(log.state().journal().count());

    decide(
        new CheckoutRequest.Cancel(
            CheckoutIds.of("d"), paid.firstOrder(), 1, true, null, null, null, null));
    assertThat(calls.getLast().moves().moves().getLast().way())
        .isEqualTo(StockMove.Way.SOLD_TO_ON_HAND);
    assertThat(decide(create("e", 600), create("f", 600)))
        .as("the cancellation counts for its customer")
        .hasOnlyElementsOfType(CheckoutAnswer.Done.class);
  }

  @Test
  @DisplayName("Each hold tells what its customer has and wants")
  void tellsTheCatalogWhatACustomerHas() throws Exception {
    CheckoutRow lapsed = done(create("a", 0));
    decide(new CheckoutRequest.Confirm(lapsed.id(), true));
    done(create("b", 600));
    calls.clear();

    Basket.Line tux = new Basket.Line("Tux", 3);
    List<Basket.Line> two = List.of(new Basket.Line("Gnu", 1), tux);
    answer = () -> new BasketHold.Denied(SOLD_OUT);
    decide(
        new CheckoutRequest.Create(CheckoutIds.of("c"), two, "ann", null, 600, null, false),
        new CheckoutRequest.Purchase(Uuids.fresh(), tux, "bob", null),
        new CheckoutRequest.Purchase(Uuids.fresh(), tux, "ann", null),
        new CheckoutRequest.Retake(lapsed.id()),
        new CheckoutRequest.Create(CheckoutIds.of("d"), two, null, null, 600, null, false));

    assertThat(holds())
        .map(BasketHold::claims)
        .containsExactly(
            List.of(new BasketHold.Claim(1, 1, 0)),
            List.of(),
            List.of(new BasketHold.Claim(0, 1, 3)),
            List.of(new BasketHold.Claim(0, 1, 6)),
            null);
  }

  @Test
  @DisplayName("A reused key holds nothing, even if its first request ends at the last moment")
  void reusedKeyHoldsNothing() throws Exception {
    var held = freshHold();
    var first =
        new OrderLogCommand.Sell(
            1, 1, List.of(new CheckoutStep(create("a", 600), held, null)), List.of());
    beforeHoldId = () -> log.commit(first);

    decide(create("a", 60));

    assertThat(decide(create("a", 60))).containsExactly(CheckoutRules.OTHER_BODY);
    assertThat(holds()).isEmpty();
  }

  @Test
  @DisplayName("A late payment asks for its old total, and ends for good if the catalog refuses")
  void latePayment() throws Exception {
    CheckoutRow paid = done(create("a", 0));
    CheckoutRow refunded = done(create("b", 0));
    assertThat(
            decide(
                new CheckoutRequest.Confirm(paid.id(), true),
                new CheckoutRequest.Confirm(refunded.id(), true)))
        .containsOnly(new CheckoutAnswer.Lapsed());

    assertThat(done(new CheckoutRequest.Retake(paid.id())).state())
        .isEqualTo(Checkout.State.CONFIRMED);
    assertThat(holds().getLast().expectedCents()).isEqualTo(100);

    var undecided = new CheckoutAnswer.Undecided("others hold the last units");
    answer = () -> new BasketHold.Denied(undecided);
    assertThat(decide(new CheckoutRequest.Retake(refunded.id()))).containsExactly(undecided);

    for (BasketHold.Answer next : List.of(new BasketHold.Denied(SOLD_OUT), GRANTED)) {
      answer = () -> next;
      assertThat(decide(new CheckoutRequest.Retake(refunded.id())))
          .containsExactly(
              new CheckoutAnswer.Ended(Checkout.State.EXPIRED, Refusal.Reason.OUT_OF_STOCK));
    }
  }

  @Test
  @DisplayName("Unknown checkouts and orders get status 404, and a full batch has no room")
  void answersWithoutAStep() throws Exception {
    assertThat(
            decide(
                new CheckoutRequest.Confirm(Uuids.fresh(), false),
                new CheckoutRequest.Cancel(Uuids.fresh(), 7, 1, false, null, null, null, null)))
        .map(failed -> ((CheckoutAnswer.Failed) failed).problem().code())
        .containsExactly(404, 404);
    assertThat(calls).isEmpty();

    answer = () -> new BasketHold.Denied(SOLD_OUT);
    var lines = Collections.nCopies(Basket.MAX_LINES, new Basket.Line("x".repeat(60), 1));
    var largest = new CheckoutRequest.Create(Uuids.fresh(), lines, null, null, 600, null, false);
    assertThat(decide(largest, create("a", 600)))
        .containsExactly(new CheckoutAnswer.NoRoom(), SOLD_OUT);
    assertThat(decide(largest, largest)).containsExactly(SOLD_OUT, new CheckoutAnswer.NoRoom());
  }

  @Test
  @DisplayName("Short requests that concern a large checkout leave the room of a batch to others")
  void smallCheckoutGoesFirst() throws Exception {
    CheckoutRow small = done(create("a", 600));
    var lines =
        IntStream.range(0, Basket.MAX_LINES)
            .mapToObj(i -> new Basket.Line(i + "x".repeat(60), 1))
            .toList();
    var quoted = Collections.nCopies(lines.size(), new BasketHold.Quote(100, 1, 0));
    answer = () -> new BasketHold.Granted(quoted, null);
    CheckoutRow large =
        done(new CheckoutRequest.Create(CheckoutIds.of("b"), lines, null, null, 600, null, true));
    UUID wrongId =
        new UUID(
            large.id().getMostSignificantBits(), large.id().getLeastSignificantBits() ^ 1L << 50);
    CheckoutRequest[] batch = {
      new CheckoutRequest.Confirm(large.id(), false),
      new CheckoutRequest.Release(large.id()),
      new CheckoutRequest.Extend(Uuids.fresh(), large.id(), 60),
      new CheckoutRequest.Confirm(wrongId, false),
      new CheckoutRequest.Cancel(
          Uuids.fresh(), large.firstOrder(), 1, false, null, null, null, null),
      create("b", 600),
      new CheckoutRequest.Confirm(small.id(), false)
    };

    for (String place : List.of("in memory", "in H2")) {
      List<CheckoutAnswer> answers = decide(batch);
      assertThat(answers.getLast()).as(place).isInstanceOf(CheckoutAnswer.Done.class);
      assertThat(answers.subList(0, 6)).as(place).containsOnly(new CheckoutAnswer.NoRoom());
      log.state().journalWritten(0).get(1, TimeUnit.MINUTES);
    }
  }

  private static CheckoutStep.Held freshHold() {
    return new CheckoutStep.Held(
        Uuids.fresh(), 0, Uuids.fresh(), List.of(new BasketHold.Quote(100, 1, 0)));
  }

  @Test
  @DisplayName("A reference that would book cash needs paid_by, unless its checkout is stored")
  void referenceBooksNoCash() throws Exception {
    CheckoutRequest stored = referring("counter:cash", null);
    var held =
        new CheckoutStep.Held(
            Uuids.fresh(),
            log.state().nowMs(),
            Uuids.fresh(),
            List.of(new BasketHold.Quote(1, 1, 0)));
    var _ =
        proposer.sell(
            List.of(new CheckoutStep(stored, held, null)), List.of(), Duration.ofMinutes(1));

    assertThat(decide(referring("counter:free:7", null), referring("exchange:1", null)))
        .allMatch(
            made -> made instanceof CheckoutAnswer.Failed(var problem) && problem.code() == 400);
    assertThat(decide(stored, referring("counter:card", "card"), referring("counter:7", null)))
        .hasOnlyElementsOfType(CheckoutAnswer.Done.class);
  }

  private static CheckoutRequest referring(String reference, @Nullable String paidBy) {
    return new CheckoutRequest.Create(
        Uuids.fresh(),
        List.of(new Basket.Line("Tux", 1)),
        null,
        reference,
        600,
        null,
        true,
        false,
        paidBy);
  }
}
