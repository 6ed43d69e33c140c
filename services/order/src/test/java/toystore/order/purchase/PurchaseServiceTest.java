package toystore.order.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.GatedLog;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderFile;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.leader.OrderProposer;
import toystore.settings.BatchSettings;

/** Uses a log of one member, whose state applies commands only when the test permits it. */
@Timeout(90)
@Execution(ExecutionMode.CONCURRENT)
class PurchaseServiceTest {
  private static final BatchSettings SIZES = new BatchSettings(64, 1_024);
  private static final PurchaseRequest TUX = new PurchaseRequest(Uuids.fresh(), "Tux", 10);
  private static final String SOLD_OUT = "Fox";

  @TempDir private Path directory = Path.of("");

  /**
   * The answer of the catalog to each hold, except for the product that is always sold out. Null if
   * the catalog does not respond.
   */
  private volatile Hold.@Nullable Answer answer = new Hold.Granted(1599, 7);

  private Hold.Answer answer(Hold hold) {
    return hold.name().equals(SOLD_OUT)
        ? new Hold.InsufficientStock(0, false)
        : Objects.requireNonNull(answer);
  }

  private final FakeCatalog catalog =
      new FakeCatalog(batch ->
          answer == null
              ? FakeCatalog.status(503)
              : CompletableFuture.completedFuture(
                  FakeCatalog.answers(batch.holds().stream().map(this::answer).toList())));

  private OrderFile file;
  private GatedLog gated;
  private ReplicatedLog replicated;
  private HoldClient holdClient;
  private PurchaseService service;

  @BeforeEach
  void start() throws IOException {
    file =
        new OrderFile(
            directory.resolve("orders"), Duration.ofMillis(10), OrderFile.NO_OTHER_REPLICA);
    gated = new GatedLog(directory.resolve("raft"), file.log);
    replicated = gated.log();
    holdClient = new HoldClient(catalog.client(), Duration.ofSeconds(10), SIZES);
    service =
        new PurchaseService(
            file.log.lookup(),
            new OrderProposer(file.log, replicated, new SimpleMeterRegistry()),
            holdClient,
            (_, _) -> {
              throw new AssertionError("no product needs a basket");
            },
            new SimpleMeterRegistry());
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
  }

  @AfterEach
  void stop() {
    gated.open();
    holdClient.close();
    gated.close();
    file.close();
    assertThat(file.fatal).isEmpty();
  }

  private PurchaseRequest.Answer buy(PurchaseRequest purchase, Duration timeout) {
    return service.decide(List.of(purchase), Deadline.in(timeout)).getFirst();
  }

  private CompletableFuture<PurchaseRequest.Answer> buyAsync(PurchaseRequest purchase) {
    return CompletableFuture.supplyAsync(() -> buy(purchase, Duration.ofSeconds(30)));
  }

  /** The answer for an order that the log has by now. */
  private PurchaseRequest.Placed placed(long number, long version, boolean replayed) {
    String proof = Objects.requireNonNull(file.log.lookup().byNumber(number)).proof();
    return new PurchaseRequest.Placed(number, version, replayed, proof);
  }

  private long committed() {
    return replicated.status().commitIndex();
  }

  /** Commits an entry that no request waits for, and keeps it from being applied. */
  private void leaveAPendingEntry(PurchaseRequest purchase) {
    long before = committed();
    gated.shut();
    OrderLogCommand.Entry entry =
        new OrderLogCommand.Entry(
            purchase.orderId(), Uuids.fresh(), purchase.name(), purchase.quantity(), 1599, 7, 1);
    var _ = replicated.submit(new OrderLogCommand.Place(1, null, List.of(entry)).encode());
    soon().until(() -> committed() > before);
  }

  /**
   * Buys while an earlier entry is pending. The earlier entry is applied only after the catalog has
   * refused, and this purchase has had time to answer too early.
   */
  private PurchaseRequest.Answer buyWhileAnEntryIsPending(PurchaseRequest purchase) {
    CompletableFuture<PurchaseRequest.Answer> bought = buyAsync(purchase);
    soon().until(() -> !catalog.hasNoMoreCalls());
    soon().during(Duration.ofMillis(300)).until(() -> !bought.isDone());
    gated.open();
    return bought.join();
  }

  @Test
  @DisplayName("The hold of a purchase whose entry was not appended is released at once")
  void releasesAHoldWithoutAnEntry() throws InterruptedException {
    replicated.close();

    assertThat(buy(TUX, Duration.ofSeconds(30))).isInstanceOf(PurchaseRequest.Undecided.class);

    Hold.Batch batch = catalog.next();
    while (batch.holds().isEmpty()) {
      batch = catalog.next();
    }
    assertThat(catalog.next().report().released())
        .containsExactly(batch.holds().getFirst().holdId());
  }

  @Test
  @DisplayName("A purchase is not refused for lack of stock while its earlier log entry is pending")
  void doesNotRefuseForStockIfAnEntryIsPending() {
    leaveAPendingEntry(TUX);
    answer = new Hold.InsufficientStock(3, false);

    assertThat(buyWhileAnEntryIsPending(TUX)).isEqualTo(placed(0, 7, true));
    // Later repetitions get the same answer.
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 7, true));
  }

  @Test
  @DisplayName(
      "An unknown product does not cause a refusal while an entry of the purchase is pending")
  void doesNotRefuseForProductIfAnEntryIsPending() {
    leaveAPendingEntry(TUX);
    answer = new Hold.NoSuchProduct();

    assertThat(buyWhileAnEntryIsPending(TUX)).isEqualTo(placed(0, 7, true));
  }

  @Test
  @DisplayName(
      "A different purchase with the order id of a pending entry is refused because of this id")
  void reportsAnotherBodyIfAnEntryIsPending() {
    leaveAPendingEntry(TUX);
    answer = new Hold.InsufficientStock(3, false);

    PurchaseRequest other = new PurchaseRequest(TUX.orderId(), "Tux", 11);
    assertThat(buyWhileAnEntryIsPending(other)).isEqualTo(new PurchaseRequest.OrderIdReused(0));
  }

  @Test
  @DisplayName("If no entry is pending, the refusal of a purchase adds nothing to the log")
  void refusesWithoutAnEntry() {
    answer = new Hold.InsufficientStock(3, false);
    long before = committed();

    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(new PurchaseRequest.OutOfStock(3, null));

    answer = new Hold.NoSuchProduct();
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(new PurchaseRequest.UnknownProduct());
    assertThat(committed()).isEqualTo(before);
    // A refused purchase leaves nothing in the log, so a retry with the same id can place an order.
    answer = new Hold.Granted(1599, 8);
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 8, false));
  }

  @Test
  @DisplayName("A purchase stays undecided while open holds could cover its shortage")
  void waitsForOpenHolds() {
    answer = new Hold.InsufficientStock(3, true);
    long before = committed();

    assertThat(buy(TUX, Duration.ofSeconds(30))).isInstanceOf(PurchaseRequest.Undecided.class);
    assertThat(committed()).isEqualTo(before);

    answer = new Hold.Granted(1599, 8);
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 8, false));
  }

  @Test
  @DisplayName("A refusal waits for the entries that are still under way, and adds none")
  void waitsWhileAnotherEntryIsUnderWay() {
    gated.shut();
    long before = committed();
    var _ = buyAsync(TUX);
    soon().until(() -> committed() == before + 1);

    CompletableFuture<PurchaseRequest.Answer> refused =
        buyAsync(new PurchaseRequest(Uuids.fresh(), SOLD_OUT, 1));
    soon().during(Duration.ofMillis(200)).until(() -> !refused.isDone());
    gated.open();

    assertThat(refused.join()).isEqualTo(new PurchaseRequest.OutOfStock(0, null));
    assertThat(committed()).isEqualTo(before + 1);
  }

  @Test
  @DisplayName(
      "The key that bought the last units gets its order again, and another key is refused")
  void replaysWhenSoldOut() {
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 7, false));
    answer = new Hold.InsufficientStock(0, false);

    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 7, true));
    assertThat(buy(new PurchaseRequest(Uuids.fresh(), "Tux", 10), Duration.ofSeconds(30)))
        .isEqualTo(new PurchaseRequest.OutOfStock(0, null));
  }

  /** A replica that no longer leads cannot know whether an earlier entry is in the log. */
  @Test
  @DisplayName("A leader that cannot commit an entry does not refuse a purchase")
  void doesNotRefuseIfTheFenceFails() {
    answer = new Hold.InsufficientStock(3, false);
    replicated.close();

    assertThat(buy(TUX, Duration.ofSeconds(30))).isInstanceOf(PurchaseRequest.Undecided.class);
  }

  @Test
  @DisplayName("Even the id of a leader's first hold contains the time of the catalog's log")
  void theFirstHoldHasTheTimeOfTheCatalog() throws InterruptedException {
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 7, false));
    assertThat(catalog.next().holds()).isEmpty();
    UUID first = catalog.next().holds().getFirst().holdId();
    // The time of this catalog's log is one millisecond after the beginning of 1970.
    assertThat(Uuids.createdBefore(first, Duration.ofHours(1).toMillis())).isTrue();
  }

  @Test
  @DisplayName("A purchase is undecided if the catalog does not respond")
  void isUndecidedWithoutTheCatalog() {
    answer = null;
    assertThat(buy(TUX, Duration.ofMillis(300))).isInstanceOf(PurchaseRequest.Undecided.class);
    answer = new Hold.Granted(1599, 7);
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 7, false));
  }

  /** Without pauses there would be thousands of attempts. */
  @Test
  @DisplayName("The pauses between attempts that fail for the same reason become longer")
  void pausesBetweenAttempts() throws InterruptedException {
    // The first purchase loads classes, which can take longer than all attempts.
    assertThat(buy(new PurchaseRequest(Uuids.fresh(), SOLD_OUT, 1), Duration.ofSeconds(30)))
        .isEqualTo(new PurchaseRequest.OutOfStock(0, null));
    while (!catalog.hasNoMoreCalls()) {
      var _ = catalog.next();
    }
    answer = new Hold.AlreadyEnded();
    assertThat(buy(TUX, Duration.ofSeconds(1))).isInstanceOf(PurchaseRequest.Undecided.class);
    int attempts = 0;
    while (!catalog.hasNoMoreCalls()) {
      attempts += catalog.next().holds().size();
    }
    assertThat(attempts).isBetween(2, 10);
  }

  @Test
  @DisplayName("A refusal does not affect the other purchases of its batch")
  void aRefusalDoesNotAffectItsBatch() {
    PurchaseRequest soldOut = new PurchaseRequest(Uuids.fresh(), SOLD_OUT, 1);
    PurchaseRequest more = new PurchaseRequest(Uuids.fresh(), "Tux", 2);

    assertThat(service.decide(List.of(TUX, soldOut, more), Deadline.in(Duration.ofSeconds(30))))
        .containsExactly(
            placed(0, 7, false), new PurchaseRequest.OutOfStock(0, null), placed(1, 7, false));
  }

  /** If the repetition were refused, the pending entry could become an order after the refusal. */
  @Test
  @DisplayName("A repetition of a purchase whose entry is pending waits for that entry")
  void aRepetitionJoinsAPendingPurchase() {
    gated.shut();
    // Two batches, whose entries are pending.
    for (int batch = 1; batch <= 2; batch++) {
      long before = committed();
      var _ = buyAsync(new PurchaseRequest(Uuids.fresh(), "Tux", batch));
      soon().until(() -> committed() > before);
    }
    assertThat(buy(TUX, Duration.ofSeconds(2))).isInstanceOf(PurchaseRequest.Undecided.class);
    answer = new Hold.InsufficientStock(3, false);

    assertThat(buy(TUX, Duration.ofMillis(300))).isInstanceOf(PurchaseRequest.Undecided.class);
    CompletableFuture<PurchaseRequest.Answer> repeated = buyAsync(TUX);
    gated.open();

    assertThat(repeated.join()).isEqualTo(placed(2, 7, true));
    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(2, 7, true));
  }

  @Test
  @DisplayName("A store that was rolled back repeats a purchase, and refuses a new one with 503")
  void stopsAfterGoingBack() throws Exception {
    var _ = buy(TUX, Duration.ofSeconds(30));
    OrderProposer proposer = new OrderProposer(file.log, replicated, new SimpleMeterRegistry());
    proposer.beginJournal(Duration.ofSeconds(30));
    String history = file.log.journal().rollbackState().history();
    proposer.noteLoss(new WentBack.Report(history, new WentBack(1, false)));

    assertThat(buy(TUX, Duration.ofSeconds(30))).isEqualTo(placed(0, 7, true));
    assertThat(buy(new PurchaseRequest(Uuids.fresh(), "Tux", 1), Duration.ofSeconds(30)))
        .isEqualTo(
            new PurchaseRequest.OutOfStock(
                0, new CheckoutAnswer.Failed(WentBack.REFUSAL).toPurchase()));
    assertThat(file.log.head().orders()).isOne();
  }
}
