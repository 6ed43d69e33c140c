package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.product.RowFilter;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogFixture;
import toystore.catalog.state.CatalogState;
import toystore.db.log.IndeterminateException;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.db.raft.GatedLog;
import toystore.db.storage.WriteBehind;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.internal.id.Uuids;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;
import toystore.node.cache.CacheSessions;
import toystore.node.cache.ChangePublisher;
import toystore.node.cache.ProductCache;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.RestockPolicy;
import toystore.settings.BatchSettings;
import toystore.settings.CacheSettings;
import toystore.tests.support.polling.Background;

/**
 * Uses a log of one member, whose state applies commands only when the test permits it. The test
 * also decides when the member's leaderships begin and end, and when the leases of the previous
 * leader have expired.
 */
@Timeout(90)
class CatalogOperationsTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration SOON = Duration.ofSeconds(30);

  /** A new leader that waits until the leases of the previous leader have expired. */
  private record Takeover(Thread thread, CompletableFuture<Void> leasesExpired) {
    /** Lets the leases expire, and waits until the catalog has opened or was deposed. */
    void expireLeases() throws InterruptedException {
      leasesExpired.complete(null);
      assertThat(thread.join(SOON)).isTrue();
    }
  }

  /** Leases that expire when the test decides. */
  private static final class TestSessions extends CacheSessions {
    final LinkedBlockingQueue<Takeover> takeovers = new LinkedBlockingQueue<>();

    TestSessions() {
      super(Ticker.systemTicker(), LONG);
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // waits without blocking other threads
    public Duration untilOpen() {
      Takeover mine = new Takeover(Thread.currentThread(), new CompletableFuture<>());
      takeovers.add(mine);
      mine.leasesExpired().join();
      return Duration.ZERO;
    }

    Takeover next() throws InterruptedException {
      return Objects.requireNonNull(takeovers.poll(60, TimeUnit.SECONDS), "no takeover is waiting");
    }
  }

  /** An invalidation message to a front end. The test acknowledges it. */
  private record Invalidation(List<String> names, CompletableFuture<NodeReply> reply) {
    void acknowledge() {
      reply.complete(new NodeReply(200, new byte[0], null));
    }
  }

  @TempDir private Path directory = Path.of("");

  private final LinkedBlockingQueue<Invalidation> invalidations = new LinkedBlockingQueue<>();
  private final TestSessions sessions = new TestSessions();
  private PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final AtomicLong wallMs = new AtomicLong();
  private final AtomicInteger timesOpened = new AtomicInteger();

  private CatalogFixture catalog;
  private CatalogState state;
  private GatedLog gated;
  private ReplicatedLog log;
  private ChangePublisher publisher;
  private CatalogOpening opening;
  private HoldService holdService;
  private Restocker restocker;
  private ProductEditor editor;
  private PoolChangeReader pools;

  private CompletableFuture<NodeReply> receive(
      String url, byte @Nullable [] body, Duration timeout) {
    try {
      Invalidation invalidation =
          new Invalidation(
              MessageCodec.fromCbor(
                      Objects.requireNonNull(body), CacheLeaseMessages.Invalidation.class)
                  .names(),
              new CompletableFuture<>());
      invalidations.add(invalidation);
      return invalidation.reply();
    } catch (IOException e) {
      throw new AssertionError("not an invalidation", e);
    }
  }

  @BeforeEach
  void start() throws Exception {
    start("first", List.of(refilling("Tux", 1599, 100), refilling("Fox", 1299, 100)));
  }

  private static ProductCsv.Item refilling(String name, long cents, long quantity) {
    return new ProductCsv.Item(
        name, new Price(cents), quantity, RestockPolicy.AUTO, null, false, null);
  }

  private void restartWith(List<ProductCsv.Item> products) throws Exception {
    stop();
    start("second", products);
  }

  /** Opens a catalog that leads for the first time, or whose log has these earlier entries. */
  private void start(String name, List<ProductCsv.Item> products, CatalogCommand... earlier)
      throws Exception {
    catalog =
        new CatalogFixture(
            directory.resolve(name + "-catalog"),
            new WriteBehind.FlushPolicy(Duration.ofMillis(10), 100, 1_000));
    state = catalog.state;
    gated = new GatedLog(directory.resolve(name + "-raft"), state);
    log = gated.log();
    // Like a new process, a new catalog has new metrics.
    metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    publisher = new ChangePublisher(this::receive, sessions, new BatchSettings(16, 64), metrics);
    CatalogProposer proposer = new CatalogProposer(state, log);
    opening =
        new CatalogOpening(
            state, proposer, publisher, sessions, products, timesOpened::incrementAndGet);
    AccountedOrders accounted = new AccountedOrders();
    accounted.begin(0).complete(null);
    CatalogOperations operations =
        CatalogOperations.assemble(
            state,
            proposer,
            opening,
            publisher,
            accounted,
            new SaleClock(state.products(), proposer, wallMs::get),
            metrics);
    holdService = operations.holds();
    restocker = operations.restocker();
    editor = operations.editor();
    pools = operations.pools();
    for (CatalogCommand command : earlier) {
      var _ = proposer.apply(command);
    }
    opening.leadershipStarted(1);
    // A catalog without products does not wait for leases.
    if (earlier.length > 0) {
      sessions.next().expireLeases();
    }
    opening.awaitOpen(SOON);
  }

  private static ConditionFactory soon() {
    return await().atMost(SOON).pollInterval(Duration.ofMillis(10));
  }

  @AfterEach
  void stop() {
    gated.open();
    sessions.takeovers.forEach(t -> t.leasesExpired().complete(null));
    invalidations.forEach(Invalidation::acknowledge);
    publisher.close();
    gated.close();
    catalog.close();
  }

  private Invalidation next() throws InterruptedException {
    return Objects.requireNonNull(
        invalidations.poll(60, TimeUnit.SECONDS), "no cache was invalidated");
  }

  /**
   * Lets a front end get a lease and read Tux, so that the catalog must invalidate the cache of
   * this front end.
   */
  private void startFrontEnd() {
    var _ = publisher.read("Tux");
    CacheLeaseMessages.Renewal renewal =
        new CacheLeaseMessages.Renewal(Uuids.fresh(), "http://frontend", null);
    assertThat(sessions.renew(renewal, Duration.ZERO).lengthMs()).isPositive();
  }

  private static Hold.Batch batch(String name, int quantity) {
    return new Hold.Batch(
        List.of(new Hold(Uuids.fresh(), name, quantity, Uuids.fresh())), Hold.Report.NONE);
  }

  private CompletableFuture<Hold.Answer> hold(String name, int quantity) {
    return Background.call(() -> holdService.hold(batch(name, quantity)).getFirst());
  }

  private void assertPublished(long quantity, long version, boolean cacheable) {
    ProductReadRequest.Answer answer = publisher.read("Tux");
    var published = Objects.requireNonNull(answer.product());
    assertThat(published.product().quantity()).isEqualTo(quantity);
    assertThat(published.version()).isEqualTo(version);
    assertThat(answer.cacheable()).isEqualTo(cacheable);
  }

  private long onHand() {
    return state.products().all().stream()
        .filter(p -> p.name().equals("Tux"))
        .findFirst()
        .orElseThrow()
        .onHand();
  }

  private static void assertGranted(CompletableFuture<Hold.Answer> answer, long version) {
    assertThat(answer).succeedsWithin(SOON).isEqualTo(new Hold.Granted(1599, version));
  }

  private static void assertFailed(CompletableFuture<?> answer, Class<? extends Exception> with) {
    assertThatThrownBy(() -> answer.get(SOON.toMillis(), TimeUnit.MILLISECONDS))
        .hasCauseInstanceOf(with);
  }

  @Test
  @DisplayName("Refusals add nothing to the log, and the hold of the last units stays granted")
  void refusesWithoutAnEntry() throws Exception {
    Hold.Batch last = batch("Tux", 100);
    List<Hold.Answer> granted = holdService.hold(last);
    long before = log.status().commitIndex();

    assertThat(holdService.hold(batch("Tux", 101)))
        .containsExactly(new Hold.InsufficientStock(0, false));
    assertThat(holdService.doubtBeforeMs()).isZero();
    assertThat(holdService.hold(batch("Tux", 1)))
        .containsExactly(new Hold.InsufficientStock(0, true));
    assertThat(holdService.doubtBeforeMs()).as("old holds get resolved").isPositive();
    assertThat(holdService.hold(batch("Nothing", 1))).containsExactly(new Hold.NoSuchProduct());
    assertThat(log.status().commitIndex()).isEqualTo(before);
    assertThat(holdService.hold(last))
        .isEqualTo(granted)
        .containsExactly(new Hold.Granted(1599, 2));
  }

  /** Asks for units of Tux as an order leader that knows all holds. */
  private BasketHold.Answer basket(int quantity, BasketHold.Claim... claims) throws Exception {
    List<Basket.Line> lines = List.of(new Basket.Line("Tux", quantity));
    BasketHold hold =
        new BasketHold(
            Uuids.fresh(),
            Uuids.fresh(),
            lines,
            true,
            null,
            List.of(claims),
            null,
            false,
            false,
            null);
    StockMove.Page none = new StockMove.Page(0, List.of(), 0);
    return holdService
        .baskets(new BasketHold.Batch(none, List.of(), List.of(hold), Long.MAX_VALUE))
        .answers()
        .getFirst();
  }

  @Test
  @DisplayName("A basket puts old holds in doubt if it waits for units, not for its own customer")
  void onlyContendedUnitsPutHoldsInDoubt() throws Exception {
    restartWith(List.of(new ProductCsv.Item("Tux", new Price(1599), 3, null, 2L, false, null)));
    assertThat(basket(2)).isInstanceOf(BasketHold.Granted.class);

    assertUndecided(basket(1, new BasketHold.Claim(0, 0, 2)));
    assertThat(holdService.doubtBeforeMs()).isZero();
    assertUndecided(basket(2));
    assertThat(holdService.doubtBeforeMs()).isPositive();
  }

  private List<BasketHold.Answer> baskets(
      StockMove.Page moves, List<UUID> released, BasketHold... holds) throws Exception {
    return holdService
        .baskets(new BasketHold.Batch(moves, released, List.of(holds), Long.MAX_VALUE))
        .answers();
  }

  private static BasketHold wants(String name, int quantity, @Nullable Long cents) {
    return new BasketHold(
        Uuids.fresh(), Uuids.fresh(), List.of(new Basket.Line(name, quantity)), true, cents);
  }

  private static StockMove.Page noMoves(long count) {
    return new StockMove.Page(count, List.of(), count, FeatureLevel.POOLS);
  }

  private static BasketHold.Answer soldOut(int wanted, long available) {
    return new BasketHold.Denied(
        new CheckoutAnswer.OutOfStock(List.of(new Refusal.Line("Tux", wanted, available))));
  }

  @Test
  @DisplayName(
      "Refused baskets add nothing to the log, and an opening that has passed lets them in")
  void refusesBasketsWithoutAnEntry() throws Exception {
    long opensMs = Instant.parse("3000-01-01T00:00:00Z").toEpochMilli();
    restartWith(
        List.of(
            new ProductCsv.Item("Tux", new Price(1599), 3, null, 2L, false, null),
            item("Fox", false, new SetupChange(null, opensMs, opensMs + 1, null, null))));
    long before = log.status().commitIndex();
    BasketHold greedy =
        wants("Tux", 1, null).withClaims(List.of(new BasketHold.Claim(0, 2, 0)), null);

    assertThat(
            baskets(
                noMoves(0),
                List.of(),
                wants("Tux", 4, null),
                wants("Tux", 1, 1L),
                greedy,
                wants("Gnu", 1, null),
                wants("Fox", 1, null)))
        .containsExactly(
            soldOut(4, 3),
            new BasketHold.Denied(new CheckoutAnswer.PriceChanged(1599, null)),
            new BasketHold.Denied(
                new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("Tux", 1, 0)))),
            new BasketHold.Denied(new CheckoutAnswer.NoProduct("Gnu")),
            new BasketHold.Denied(
                new CheckoutAnswer.Barred(Refusal.Reason.NOT_OPEN, "Fox", opensMs)));
    assertThat(log.status().commitIndex()).isEqualTo(before);

    wallMs.set(opensMs);
    assertThat(baskets(noMoves(0), List.of(), wants("Fox", 1, null)))
        .singleElement()
        .isInstanceOf(BasketHold.Granted.class);
    wallMs.set(opensMs + 1);
    assertThat(baskets(noMoves(0), List.of(), wants("Fox", 1, null)))
        .containsExactly(
            new BasketHold.Denied(new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, "Fox", null)));
    assertThat(log.status().commitIndex())
        .as("the opening, the hold and the close")
        .isEqualTo(before + 3);
  }

  @Test
  @DisplayName("No basket is refused for units that an open hold, a release or a move can return")
  void refusalCountsReturningUnits() throws Exception {
    BasketHold first = wants("Tux", 100, null);
    List<BasketHold.Answer> granted = baskets(noMoves(0), List.of(), first);
    assertThat(baskets(noMoves(0), List.of(), first)).as("a repetition").isEqualTo(granted);
    assertUndecided(baskets(noMoves(0), List.of(), wants("Tux", 1, null)).getFirst());

    BasketHold second = wants("Tux", 100, null);
    assertThat(baskets(noMoves(0), List.of(first.holdId()), second))
        .singleElement()
        .isInstanceOf(BasketHold.Granted.class);
    List<CheckoutRow.Line> lines = List.of(new CheckoutRow.Line("Tux", 100, 1599, 4));
    var reserved =
        new StockMove(StockMove.Way.HELD_TO_RESERVED, second.holdId(), 0, lines, null, null);
    assertThat(
            baskets(new StockMove.Page(0, List.of(reserved), 1), List.of(), wants("Tux", 1, null)))
        .containsExactly(soldOut(1, 0));

    assertUndecided(baskets(noMoves(2), List.of(), wants("Tux", 1, null)).getFirst());
    var returned =
        new StockMove(StockMove.Way.RESERVED_TO_ON_HAND, second.holdId(), 0, lines, null, null);
    assertThat(
            baskets(new StockMove.Page(1, List.of(returned), 2), List.of(), wants("Tux", 1, null)))
        .singleElement()
        .isInstanceOf(BasketHold.Granted.class);
  }

  @Test
  @DisplayName("A basket gets the units of a restock that is committed, but not yet applied")
  void basketWaitsForCommittedEntries() throws Exception {
    sellOut("Tux");
    gated.shut();
    var _ = log.submit(new CatalogCommand.Restock(1, 7, 10).encode());
    soon().until(gated::isReached);

    CompletableFuture<BasketHold.Answer> answer = Background.call(() -> basket(1));
    soon().during(Duration.ofMillis(200)).until(() -> !answer.isDone());
    gated.open();

    assertThat(answer).succeedsWithin(SOON).isInstanceOf(BasketHold.Granted.class);
  }

  @Test
  @DisplayName("A catalog that cannot confirm its leadership refuses no basket")
  void deposedCatalogRefusesNoBasket() {
    log.close();

    assertThatThrownBy(() -> basket(101))
        .isInstanceOfAny(NotLeaderException.class, ApiException.class);
  }

  private static void assertUndecided(BasketHold.Answer answer) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            BasketHold.Denied.class,
            denied -> assertThat(denied.why()).isInstanceOf(CheckoutAnswer.Undecided.class));
  }

  @Test
  @DisplayName("A hold gets the units of a release that is committed, but not yet applied")
  void refusalWaitsForCommittedEntries() throws Exception {
    Hold.Batch last = batch("Tux", 100);
    var _ = holdService.hold(last);
    gated.shut();
    Hold.Report release = new Hold.Report(List.of(), List.of(last.holds().getFirst().holdId()));
    var _ = Background.call(() -> holdService.hold(new Hold.Batch(List.of(), release)));
    soon().until(gated::isReached);

    CompletableFuture<Hold.Answer> answer = hold("Tux", 1);
    soon().during(Duration.ofMillis(300)).until(() -> !answer.isDone());
    gated.open();

    assertGranted(answer, 4);
  }

  @Test
  @DisplayName(
      "Caches are invalidated while a command commits; readers see the change when both are done")
  void invalidatesCachesWhileACommandCommits() throws Exception {
    startFrontEnd();
    gated.shut();
    CompletableFuture<Hold.Answer> answer = hold("Tux", 10);

    // The gate keeps the command from being applied.
    Invalidation early = next();
    assertThat(early.names()).containsExactly("Tux");
    assertPublished(100, 1, false);
    early.acknowledge();
    soon().until(() -> metrics.scrape().contains("toystore_invalidation_round_seconds_count 1"));
    // All caches have dropped Tux, but the command can still fail.
    assertPublished(100, 1, false);
    assertThat(answer).isNotDone();
    gated.open();
    assertGranted(answer, 2);
    assertPublished(90, 2, true);
    // One invalidation is enough.
    assertThat(invalidations).isEmpty();
  }

  @Test
  @DisplayName(
      "A committed change is published and answered only after all caches dropped the old state")
  void publishesAfterAllCachesAcknowledged() throws Exception {
    startFrontEnd();
    CompletableFuture<Hold.Answer> answer = hold("Tux", 10);
    Invalidation early = next();
    soon().until(() -> onHand() == 90);

    assertPublished(100, 1, false);
    assertThat(answer).isNotDone();
    early.acknowledge();
    assertGranted(answer, 2);
    assertPublished(90, 2, true);
  }

  @Test
  @DisplayName("A hold that will be refused does not invalidate caches")
  void doesNotInvalidateForARefusedHold() {
    startFrontEnd();

    assertThat(hold("Tux", 101))
        .succeedsWithin(SOON)
        .isEqualTo(new Hold.InsufficientStock(100, false));
    assertThat(invalidations).isEmpty();
    assertPublished(100, 1, true);
  }

  /**
   * A release contains only the id of its hold, so the catalog cannot announce the product before
   * the commit.
   */
  @Test
  @DisplayName("Caches are invalidated before the effect of a release is published")
  void invalidatesCachesBeforePublishingARelease() throws Exception {
    Hold.Batch held = batch("Tux", 10);
    assertThat(holdService.hold(held)).containsExactly(new Hold.Granted(1599, 2));
    startFrontEnd();
    CompletableFuture<List<Hold.Answer>> released =
        Background.call(() ->
            holdService.hold(
                new Hold.Batch(
                    List.of(),
                    new Hold.Report(List.of(), List.of(held.holds().getFirst().holdId())))));

    Invalidation late = next();
    assertThat(late.names()).containsExactly("Tux");
    assertThat(onHand()).isEqualTo(100);
    assertPublished(90, 2, false);
    late.acknowledge();
    assertThat(released).succeedsWithin(SOON).isEqualTo(List.of());
    assertPublished(100, 3, true);
  }

  @Test
  @DisplayName(
      "If a command fails, nothing is published, and front ends may cache the old state again")
  void publishesNothingIfACommandFails() throws Exception {
    startFrontEnd();
    log.close();

    // Whether a cache is invalidated depends on how soon the command fails.
    CompletableFuture<Hold.Answer> answer = hold("Tux", 10);
    await().atMost(SOON).until(() -> isDoneOrAcknowledged(answer));
    assertFailed(answer, NotLeaderException.class);
    assertPublished(100, 1, true);
  }

  private boolean isDoneOrAcknowledged(CompletableFuture<?> answer) {
    Invalidation message = invalidations.poll();
    if (message != null) {
      message.acknowledge();
    }
    return answer.isDone();
  }

  @Test
  @DisplayName("If a change is applied after the client gave up, the restock timer publishes it")
  void restockPublishesAChangeOfUnknownOutcome() throws Exception {
    gated.shut();
    Thread client =
        Thread.ofPlatform()
            .start(() ->
                assertThatThrownBy(() -> holdService.hold(batch("Tux", 10)))
                    .isInstanceOf(InterruptedException.class));
    soon().until(gated::isReached);
    client.interrupt();
    client.join();
    gated.open();
    soon().until(() -> onHand() == 90);
    assertPublished(100, 1, true);

    assertThat(restocker.restock(100, Duration.ZERO)).isFalse();
    assertPublished(90, 2, true);
  }

  @Test
  @DisplayName("A restock reaches all products that are out of stock, however many there are")
  void restockReachesAllProducts() throws Exception {
    List<ProductCsv.Item> items = new ArrayList<>();
    for (int i = 0; i < 2_500; i++) {
      items.add(refilling("Toy " + i, 100, 0));
    }
    restartWith(items);

    assertThat(restocker.restock(7, Duration.ZERO)).isTrue();
    assertThat(state.products().all()).hasSize(2_500).allMatch(product -> product.onHand() == 7);
    assertThat(Objects.requireNonNull(publisher.product("Toy 2499")).product().quantity())
        .isEqualTo(7);
    assertThat(restocker.restock(7, Duration.ZERO)).isFalse();
  }

  private static final String TOYS =
      "Tux Whale Fox Python Barbie Lego Monopoly Frisbee Marbles Giraffe";

  /** Opens a catalog with the sold-out products of a first file that release 1.5.0 has read. */
  private void restartWithOld(String names, ProductChanges... oldRequests) throws Exception {
    stop();
    List<CatalogCommand.Line> lines =
        Stream.of(names.split(" "))
            .map(name -> new CatalogCommand.Line(name, 100, 0, null, null, null))
            .toList();
    List<CatalogCommand> log = new ArrayList<>();
    log.add(new CatalogCommand.Import(1, lines.size(), 0, lines, false));
    for (ProductChanges old : oldRequests) {
      log.add(
          new CatalogCommand.Edit(
              1, old.id(), "ada", old.changes(), false, null, false, null, false));
    }
    start("old", List.of(), log.toArray(CatalogCommand[]::new));
  }

  private static ProductChanges changes(String changes) {
    return new ProductChanges(
        Uuids.fresh(),
        "ada",
        Stream.of(changes.split(",")).map(CatalogFixture::change).toList(),
        null);
  }

  private void request(String changes) throws Exception {
    var _ = editor.edit(changes(changes), false);
  }

  /** Runs a restock, and returns the products that have got units so far. */
  private String refilled() throws Exception {
    var _ = restocker.restock(7, Duration.ZERO);
    return String.join(
        " ",
        state.products().all().stream().filter(p -> p.onHand() > 0).map(p -> p.name()).toList());
  }

  @Test
  @DisplayName("A product of the first file or of a request refills only if it says auto")
  void newProductsRefillOnlyByChoice() throws Exception {
    restartWith(List.of(new ProductCsv.Item("Tux", new Price(1), 0), refilling("Air", 1, 0)));
    assertThat(refilled()).isEqualTo("Air");

    request("add Owl 0, add Sand 0 restock=auto, add Mug 0 restock=auto, retire Mug, add Mug 0");

    assertThat(state.products().all())
        .filteredOn(p -> p.refills())
        .map(p -> p.name())
        .containsExactly("Air", "Sand");
    assertThat(refilled()).isEqualTo("Air Sand");
  }

  @Test
  @DisplayName(
      "Of an old store, only the toys and the products that somebody chose go on refilling")
  void oldProductsStopRefilling() throws Exception {
    ProductChanges keyed = changes("add Owl 0, retire Giraffe, add Giraffe 0");
    restartWithOld(
        TOYS + " Vase Sand Gone",
        changes("set Sand restock=auto, add Air 0 restock=auto, retire Gone"),
        keyed);

    assertThat(refilled()).isEqualTo(TOYS.replace("Giraffe", "Sand Air"));
    assertThat(editor.edit(keyed, false).products()).hasSize(2);
    state.persist().join();
    var ended =
        state.file().changesAfter(-1, Long.MAX_VALUE, 99).stream()
            .filter(row -> row.recorded().change().restock() == RestockPolicy.NEVER)
            .toList();
    assertThat(ended)
        .map(row -> row.recorded().change().name())
        .containsExactly("Giraffe", "Vase", "Gone", "Owl");
    assertThat(ended).allMatch(row -> row.logIndex() == ended.getFirst().logIndex());

    request("set Vase restock=auto");
    opening.leadershipStarted(2);
    sessions.next().expireLeases();
    assertThat(refilled()).contains("Vase").doesNotContain("Owl");
  }

  @Test
  @DisplayName("A seller's own Tux is no toy")
  void ownTuxStopsRefilling() throws Exception {
    restartWithOld("Tux Whale");

    assertThat(refilled()).isEmpty();
  }

  private void sellOut(String name) throws Exception {
    Hold.Batch all = batch(name, 100);
    var _ = holdService.hold(all);
    settle(all);
  }

  private void settle(Hold.Batch held) throws Exception {
    var sold = new Hold.Settled(held.holds().getFirst().holdId(), Hold.Settled.UNKNOWN);
    var _ = holdService.hold(new Hold.Batch(List.of(), new Hold.Report(List.of(sold), List.of())));
  }

  private void reachLevel(int level) throws Exception {
    var none = new StockMove(StockMove.Way.NONE, null, 0, List.of(), null, null);
    var page = new StockMove.Page(0, List.of(none), 1, level);
    var _ = holdService.baskets(new BasketHold.Batch(page, List.of(), List.of(), 0));
  }

  @Test
  @DisplayName("A product whose units are only held is not refilled")
  void restockSkipsHeldProducts() throws Exception {
    reachLevel(FeatureLevel.BASE);
    sellOut("Fox");
    var _ = holdService.hold(batch("Tux", 100));

    assertThat(restocker.restock(7, Duration.ZERO)).isTrue();
    assertThat(onHand()).isZero();
    assertThat(Objects.requireNonNull(publisher.product("Fox")).product().quantity()).isEqualTo(7);
  }

  @Test
  @DisplayName("A product is refilled only when its last reserved units are sold")
  void restockSkipsReservedProducts() throws Exception {
    BasketHold all = wants("Tux", 100, null);
    var _ = baskets(noMoves(0), List.of(), all);
    List<CheckoutRow.Line> lines = List.of(new CheckoutRow.Line("Tux", 100, 1599, 2));
    int from = 0;
    for (StockMove.Way way :
        List.of(StockMove.Way.HELD_TO_RESERVED, StockMove.Way.RESERVED_TO_SOLD)) {
      var move = new StockMove(way, all.holdId(), 0, lines, null, null);
      var _ =
          baskets(new StockMove.Page(from, List.of(move), ++from, FeatureLevel.NEWEST), List.of());

      boolean isSold = way == StockMove.Way.RESERVED_TO_SOLD;
      assertThat(restocker.restock(7, Duration.ZERO)).as("%s", way).isEqualTo(isSold);
      assertThat(onHand()).isEqualTo(isSold ? 7 : 0);
    }
  }

  @Test
  @DisplayName(
      "A restock waits for the outcome of the last hold, so a sold-out product is not late")
  void restockAwaitsTheLastHold() throws Exception {
    reachLevel(FeatureLevel.NEWEST);
    Hold.Batch last = batch("Tux", 100);
    var _ = holdService.hold(last);
    FutureTask<Boolean> restock = new FutureTask<>(() -> restocker.restock(7, LONG));
    Thread timer = Thread.ofPlatform().daemon().start(restock);
    soon().until(() -> restock.isDone() || timer.getState() == Thread.State.TIMED_WAITING);
    assertThat(onHand()).isZero();

    settle(last);

    assertThat(restock).succeedsWithin(SOON).isEqualTo(true);
    assertThat(onHand()).isEqualTo(7);
  }

  @Test
  @DisplayName("A deposed catalog is closed and continues no cache session")
  void aDeposedCatalogIsClosed() {
    CacheLeaseMessages.Renewal renewal =
        new CacheLeaseMessages.Renewal(Uuids.fresh(), "http://frontend", null);
    assertThat(sessions.renew(renewal, Duration.ZERO).continued()).isTrue();
    assertThat(opening.isOpen()).isTrue();
    assertThat(opening.leads()).isTrue();
    opening.leadershipEnded();

    assertThat(opening.isOpen()).isFalse();
    assertThat(opening.leads()).isFalse();
    assertThat(sessions.renew(renewal, Duration.ZERO).continued()).isFalse();
    assertThatThrownBy(() -> opening.awaitOpen(Duration.ofMillis(1)))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(503));
  }

  @Test
  @DisplayName(
      "Before a catalog opens, it gives canonical names to products that an older version stored")
  void renamesProductsBeforeItOpens() throws Exception {
    restartWith(List.of(new ProductCsv.Item("Tux ", new Price(1599), 100)));

    assertPublished(100, 1, true);
    assertGranted(hold("Tux", 10), 2);
  }

  private void edit(ProductChanges.Action action, String... names) throws Exception {
    List<ProductChanges.Change> changes =
        Stream.of(names).map(name -> new ProductChanges.Change(action, name, 1599, 10)).toList();
    var _ = editor.edit(new ProductChanges(Uuids.fresh(), "ada", changes, null), false);
  }

  @Test
  @DisplayName("No new product looks like another one, but stored lookalikes stay on sale")
  void lookalikesAreRefused() throws Exception {
    restartWith(
        Stream.of("Day pass", "Day\u00a0pass", "Bus\u00a0pass", "Yo-yo")
            .map(name -> new ProductCsv.Item(name, new Price(1599), 100))
            .toList());

    for (String names : List.of("Bus pass", "day  pass", "Yo\u2011yo", "A b,A\u2009b")) {
      assertThatThrownBy(() -> edit(ProductChanges.Action.ADD, names.split(",", -1)))
          .hasMessageContaining("look the same")
          .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(409));
    }
    assertThat(state.products().count()).isEqualTo(4);
    edit(ProductChanges.Action.RETIRE, "Day pass", "Day\u00a0pass");
    edit(ProductChanges.Action.ADD, "Day pass", "Day\u00a0pass", "Daypass");
    assertGranted(hold("Day\u00a0pass", 10), 4);
  }

  @Test
  @DisplayName(
      "A follower frees the memory of the first products when another catalog has imported them")
  void followersReleaseTheFirstProducts() {
    WeakReference<ProductCsv.Item> item = followWithFirstProduct();
    opening.releaseFirstProducts();

    soon()
        .until(() -> {
          System.gc();
          return item.get() == null;
        });
  }

  /**
   * Replaces the {@link CatalogOpening} with that of a catalog that never leads. Apart from the
   * returned weak reference, only this new object refers to the product.
   */
  private WeakReference<ProductCsv.Item> followWithFirstProduct() {
    ProductCsv.Item item = new ProductCsv.Item("Whale", new Price(1099), 100);
    opening =
        new CatalogOpening(
            state, new CatalogProposer(state, log), publisher, sessions, List.of(item), () -> {});
    return new WeakReference<>(item);
  }

  /**
   * The request arrived during an earlier leadership of this catalog. Another catalog may have led
   * since then.
   */
  @Test
  @DisplayName("A request that arrived during an earlier leadership is rejected")
  void rejectsRequestsOfAnEarlierLeadership() throws Exception {
    opening.leadershipEnded();
    CountDownLatch started = new CountDownLatch(1);
    CompletableFuture<Void> waiter = awaitOpenAsync(started);
    opening.leadershipStarted(2);

    // The request fails before the leases of the previous leader have expired.
    Takeover second = sessions.next();
    assertFailed(waiter, ApiException.class);
    assertThat(opening.isOpen()).isFalse();
    second.expireLeases();
    opening.awaitOpen(SOON);
  }

  @Test
  @DisplayName("A request that waits for a takeover is rejected if the takeover fails")
  void rejectsRequestsIfATakeoverFails() throws Exception {
    opening.leadershipStarted(2);
    Takeover second = sessions.next();
    CountDownLatch started = new CountDownLatch(1);
    CompletableFuture<Void> waiter = awaitOpenAsync(started);
    opening.leadershipEnded();

    assertFailed(waiter, ApiException.class);
    second.expireLeases();
    assertThat(opening.isOpen()).isFalse();
  }

  /** Begins to prepare the transfer of leadership, and lets all leases expire. */
  private TransferPreparation prepareTransfer(Duration givenUp) throws InterruptedException {
    TransferPreparation preparation =
        new TransferPreparation(opening, sessions, state, new CatalogProposer(state, log), givenUp);
    preparation.leadershipStarted(log.status().term());
    assertThat(preparation.readyForTransfer()).isFalse();
    Takeover leases = sessions.next();
    // The catalog continues to sell while it waits for the leases.
    assertGranted(hold("Tux", 1), 2);
    assertThat(preparation.readyForTransfer()).isFalse();
    leases.leasesExpired().complete(null);
    return preparation;
  }

  private boolean canBeginSession() {
    return sessions
            .renew(
                new CacheLeaseMessages.Renewal(Uuids.fresh(), "http://frontend", null),
                Duration.ZERO)
            .lengthMs()
        > 0;
  }

  @Test
  @DisplayName("After a planned transfer, the next leader opens without waiting for leases")
  void nextLeaderOpensAtOnceAfterAPlannedTransfer() throws Exception {
    TransferPreparation preparation = prepareTransfer(LONG);
    soon().until(preparation::readyForTransfer);
    assertThat(canBeginSession()).isFalse();

    opening.leadershipEnded();
    opening.leadershipStarted(2);
    opening.awaitOpen(SOON);
    assertThat(sessions.takeovers).isEmpty();
    assertThat(canBeginSession()).isTrue();

    // The new leader has granted a lease, so its successor must wait.
    opening.leadershipStarted(3);
    sessions.next().expireLeases();
    opening.awaitOpen(SOON);
  }

  /** Opens a new leader with its own setting, as after a restart. */
  private CatalogOpening leadWith(CacheSessions leases) throws InterruptedException {
    var leader =
        new CatalogOpening(
            state, new CatalogProposer(state, log), publisher, leases, List.of(), () -> {});
    leader.leadershipStarted(log.status().term());
    leader.awaitOpen(SOON);
    return leader;
  }

  @Test
  @DisplayName("A leader with a shorter lease opens only when no cache can show the old stock")
  void shortenedLeaseIsWaitedOut() throws Exception {
    Duration longer = Duration.ofSeconds(1);
    Ticker clock = Ticker.systemTicker();
    leadWith(new CacheSessions(clock, Duration.ofMillis(1))).logFirstLeaseLength();
    CacheSessions before = new CacheSessions(clock, longer);
    var _ = leadWith(before);
    var cache =
        ProductCache.create(
            new CacheSettings(true, 9, longer, Duration.ZERO, false), clock, metrics);
    var renewal = cache.beginRenewal("http://frontend");
    assertThat(cache.processGrant(renewal, before.renew(renewal.message(), Duration.ZERO)))
        .isTrue();
    cache.fill(
        cache.beginMiss("Tux"), Objects.requireNonNull(state.products().get("Tux")).product());

    var _ = leadWith(new CacheSessions(clock, Duration.ofMillis(1)));

    assertThat(cache.get("Tux")).as("what the new leader cannot invalidate").isNull();
    assertThat(state.leaseMs()).as("the wait of the next leader").isEqualTo(1);
  }

  @Test
  @DisplayName("If a planned transfer is given up, the catalog grants leases again")
  void grantsLeasesAgainIfATransferIsGivenUp() throws Exception {
    var _ = prepareTransfer(Duration.ofMillis(1));

    soon().until(this::canBeginSession);
    assertThat(state.leasesEnded()).isFalse();
  }

  /** The log can still apply a command after the catalog has given up waiting for it. */
  @Test
  @DisplayName("Leases begin again only after the log has applied that they ended, and may begin")
  void resumedLeasesAreInTheLog() throws Exception {
    CompletableFuture<Void> leadership = opening.currentLeadership();
    CatalogProposer proposer = new CatalogProposer(state, log);
    assertThat(opening.endSessions(leadership)).isTrue();
    gated.shut();
    var ended = proposer.submit(new CatalogCommand.Leases(proposer.timeMs(), log.status().term()));
    CompletableFuture<Boolean> resumed =
        Background.call(() -> {
          opening.resumeSessions(leadership);
          return true;
        });
    soon().until(gated::isReached);
    assertThat(canBeginSession()).isFalse();
    gated.open();

    assertThat(resumed).succeedsWithin(SOON);
    assertThat(ended).succeedsWithin(SOON);
    assertThat(state.leasesEnded()).isFalse();
    assertThat(canBeginSession()).isTrue();
  }

  /** Starts a thread that waits until the catalog opens. Returns when that thread is waiting. */
  private CompletableFuture<Void> awaitOpenAsync(CountDownLatch started)
      throws InterruptedException {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              started.countDown();
              try {
                opening.awaitOpen(LONG);
                done.complete(null);
              } catch (InterruptedException | RuntimeException e) {
                done.completeExceptionally(e);
              }
            });
    started.await();
    soon().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return done;
  }

  /** Another catalog may have granted leases between the two leaderships. */
  @Test
  @DisplayName("A catalog that is elected again waits again until all leases have expired")
  void waitsForLeasesAgainAfterEachElection() throws Exception {
    opening.leadershipStarted(2);
    Takeover second = sessions.next();
    opening.leadershipEnded();
    opening.leadershipStarted(4);
    Takeover fourth = sessions.next();

    second.expireLeases();
    assertThat(opening.isOpen()).isFalse();
    assertThat(timesOpened).hasValue(1);
    CacheLeaseMessages.Renewal renewal =
        new CacheLeaseMessages.Renewal(Uuids.fresh(), "http://frontend", null);
    assertThat(sessions.renew(renewal, Duration.ZERO).continued()).isFalse();
    fourth.expireLeases();
    assertThat(opening.isOpen()).isTrue();
    assertThat(timesOpened).hasValue(2);
    renewal = new CacheLeaseMessages.Renewal(Uuids.fresh(), "http://frontend", null);
    assertThat(sessions.renew(renewal, Duration.ZERO).continued()).isTrue();
  }

  /** Another catalog may have granted leases that are still valid. */
  @Test
  @DisplayName(
      "After a takeover nothing is sold before the leases of the previous leader have expired")
  void sellsNothingBeforeLeasesExpire() throws Exception {
    opening.leadershipStarted(3);
    Takeover third = sessions.next();

    assertFailed(hold("Tux", 10), NotLeaderException.class);
    assertThat(onHand()).isEqualTo(100);
    third.expireLeases();
    assertGranted(hold("Tux", 10), 2);
  }

  @Test
  @DisplayName(
      "If a takeover interrupts a command, its outcome is unknown, and a retry gets the original"
          + " answer")
  void failsCommandsThatSpanATakeover() throws Exception {
    gated.shut();
    Hold.Batch tux = batch("Tux", 10);
    CompletableFuture<List<Hold.Answer>> answer = Background.call(() -> holdService.hold(tux));
    soon().until(gated::isReached);
    opening.leadershipEnded();
    opening.leadershipStarted(3);
    Takeover third = sessions.next();
    gated.open();

    assertFailed(answer, IndeterminateException.class);
    assertThat(onHand()).isEqualTo(90);
    assertPublished(100, 1, true);
    third.expireLeases();
    // A repeated request for the same hold gets the original answer.
    assertThat(holdService.hold(tux)).containsExactly(new Hold.Granted(1599, 2));
    assertPublished(90, 2, true);
  }

  private static ProductCsv.Item item(String name, boolean pool, SetupChange setup) {
    return new ProductCsv.Item(
        name, new Price(pool ? 0 : 1599), pool ? 10 : 100, null, null, pool, setup);
  }

  private static final SetupChange IN_HALL =
      new SetupChange(List.of(new PoolUse("Hall", 2)), null, null, null, null);

  /** Calls the catalog as an order leader that knows pools, and whose journal has one record. */
  private List<BasketHold.Answer> holdWithPools(String... names) throws Exception {
    StockMove begun = new StockMove(StockMove.Way.NONE, null, 0, List.of(), null, null);
    List<BasketHold> holds =
        Stream.of(names)
            .map(name ->
                new BasketHold(
                    Uuids.fresh(), Uuids.fresh(), List.of(new Basket.Line(name, 1)), true, null))
            .toList();
    return holdService
        .baskets(
            new BasketHold.Batch(
                new StockMove.Page(0, List.of(begun), 1, FeatureLevel.NEWEST), List.of(), holds, 0))
        .answers();
  }

  @Test
  @DisplayName(
      "A product joins a pool after one invalidation, and is then read from the applied state")
  void pooledProductIsNeverCached() throws Exception {
    restartWith(
        List.of(
            new ProductCsv.Item("Tux", new Price(1599), 100),
            item("Fox", false, IN_HALL),
            item("Hall", true, SetupChange.NONE)));
    ProductViews views = new ProductViews(state.products(), publisher);
    var _ = holdWithPools();
    startFrontEnd();
    var joins =
        new ProductChanges.Change(
            ProductChanges.Action.SET, "Tux", 0, 0, null, null, null, null, IN_HALL);
    var edit =
        Background.call(() ->
            editor.edit(new ProductChanges(Uuids.fresh(), "ada", List.of(joins), null), false));
    Invalidation invalidation = next();
    soon().until(() -> Objects.requireNonNull(state.products().get("Tux")).shared());
    assertThat(views.product("Tux").product().product().quantity()).isEqualTo(100);
    invalidation.acknowledge();
    assertThat(edit).succeedsWithin(SOON);

    assertThat(views.read("Tux").cacheable()).isFalse();
    assertThat(holdWithPools("Fox", "Tux")).hasOnlyElementsOfType(BasketHold.Granted.class);
    var tux = new ShortProduct.Versioned(new ShortProduct("Tux", new Price(1599), 3), 5);
    assertThat(views.read("Tux")).isEqualTo(new ProductReadRequest.Answer(tux, false, null));
    assertThat(views.page(null, 9, RowFilter.ALL, _ -> true))
        .extracting(ProductViews.Shown::product)
        .containsExactly(
            tux, new ShortProduct.Versioned(new ShortProduct("Fox", new Price(1599), 3), 4));
    assertThat(invalidations).isEmpty();

    assertThat(views.read("Hall").product()).isNull();
    assertThat(views.read("Hal").suggestion()).isNull();
    assertThatThrownBy(() -> views.page("Hall", 9, RowFilter.ALL, _ -> true))
        .hasMessage("product not found");
  }

  @Test
  @DisplayName("A close that has passed is logged before a hold, and an idle clock logs nothing")
  void closeIsLoggedBeforeAHold() throws Exception {
    long closeMs = Instant.parse("3000-01-01T00:00:00Z").toEpochMilli();
    restartWith(
        List.of(
            item("Hall", true, new SetupChange(null, 1L, closeMs, null, null)),
            item("Tux", false, IN_HALL)));
    wallMs.set(closeMs - 1);
    assertThat(holdWithPools("Tux")).hasOnlyElementsOfType(BasketHold.Granted.class);
    long before = log.status().commitIndex();
    var _ = pools.poolChanges(new PoolChanges.Since(null, 0, true, List.of(), false, null));
    wallMs.set(closeMs);
    var _ = pools.poolChanges(new PoolChanges.Since(null, 0, false, List.of(), false, null));
    assertThat(log.status().commitIndex()).isEqualTo(before);

    assertThat(holdWithPools("Tux"))
        .containsExactly(
            new BasketHold.Denied(new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, "Hall", null)));
  }

  @Test
  @DisplayName("A part of the first import has fewer products if they name pools")
  void partsCountPools() {
    assertThat(
            CatalogOpening.startOfPart(
                Collections.nCopies(5_000, new ProductCsv.Item("Tux", new Price(1), 1)), 5_000))
        .isEqualTo(3_000);
    assertThat(
            CatalogOpening.startOfPart(
                Collections.nCopies(5_000, item("Tux", false, IN_HALL)), 5_000))
        .isEqualTo(4_333);
  }
}
