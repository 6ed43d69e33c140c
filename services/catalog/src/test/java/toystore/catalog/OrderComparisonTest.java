package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.state.CatalogFixture;
import toystore.catalog.state.CatalogState;
import toystore.db.log.GroupContact;
import toystore.db.log.GroupMembership;
import toystore.db.log.LogPosition;
import toystore.db.log.LogStatus;
import toystore.db.log.ReplicatedLog;
import toystore.db.storage.WriteBehind;
import toystore.internal.id.Uuids;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.node.cache.CacheSessions;
import toystore.node.cache.ChangePublisher;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.Price;
import toystore.settings.BatchSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.tests.support.suites.LongSuite;

/** Uses a log that applies each command at once, and an order log that consists of a list. */
@Timeout(90)
class OrderComparisonTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final long STOCKED = 1_000_000;
  private static final int BATCH = 2_000;

  /** So many orders that the first comparison after an upgrade does not read all of them. */
  private static final int MANY = 8 * OrderComparison.MAX_CONCURRENT_PURCHASES;

  private static final class DirectLog implements ReplicatedLog {
    private final CatalogState state;
    private long index;

    /**
     * The total length of all submitted commands, in bytes. It shows whether orders were copied
     * into the log.
     */
    private long bytes;

    DirectLog(CatalogState state) {
      this.state = state;
    }

    @Override
    public synchronized CompletableFuture<Applied> submit(byte[] command, long term) {
      index++;
      bytes += command.length;
      return CompletableFuture.completedFuture(
          new Applied(index, state.apply(new LogPosition(1, index), command)));
    }

    synchronized long bytes() {
      return bytes;
    }

    @Override
    public CompletableFuture<Applied> commitNoOp() {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> barrier() {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void setAbleToServe(boolean able) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setDeclinesLeadership(boolean declines) {
      throw new UnsupportedOperationException();
    }

    @Override
    public GroupMembership membership() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean leads() {
      return true;
    }

    @Override
    public synchronized LogStatus status() {
      return new LogStatus(true, "catalog", 1, index, index, Map.of());
    }

    @Override
    public GroupContact contact() {
      return GroupContact.NONE;
    }

    @Override
    public void close() {}
  }

  @TempDir private Path directory = Path.of("");

  private final List<OrdersSince.Sale> orders = Collections.synchronizedList(new ArrayList<>());
  private final List<String> losses = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger calls = new AtomicInteger();
  private final AccountedOrders accounted = new AccountedOrders();
  private volatile boolean orderLeaderResponds = true;

  private CatalogFixture catalog;
  private CatalogState state;
  private DirectLog log;
  private ChangePublisher publisher;
  private CatalogOperations operations;
  private OrderComparison comparison;
  private Supplier<OrderComparison> newComparison;

  private CompletableFuture<NodeReply> call(String url, byte @Nullable [] body, Duration timeout) {
    if (!orderLeaderResponds) {
      return CompletableFuture.completedFuture(new NodeReply(503, new byte[0], null));
    }
    if (url.endsWith("/stock-moves")) {
      return CompletableFuture.completedFuture(
          new NodeReply(200, MessageCodec.toCbor(new StockMove.Page(0, List.of(), 0)), null));
    }
    assertThat(url).endsWith("/orders-since");
    calls.incrementAndGet();
    try {
      long from = MessageCodec.fromCbor(Objects.requireNonNull(body), OrdersSince.class).from();
      return CompletableFuture.completedFuture(
          new NodeReply(200, MessageCodec.toCbor(page(from)), null));
    } catch (IOException e) {
      throw new AssertionError("not a request for orders", e);
    }
  }

  private OrdersSince.Page page(long from) {
    List<OrdersSince.Sale> all = List.copyOf(orders);
    return new OrdersSince.Page(
        all.stream().skip(from).limit(OrdersSince.MAX_SALES).toList(), all.size());
  }

  /** Opens a catalog that leads and has compared its stock with an empty order log. */
  @BeforeEach
  void start() throws Exception {
    catalog =
        new CatalogFixture(
            directory.resolve("catalog"),
            new WriteBehind.FlushPolicy(Duration.ofMillis(10), 5_000, 20_000));
    state = catalog.state;
    log = new DirectLog(state);
    CacheSessions sessions = new CacheSessions(Ticker.systemTicker(), Duration.ofMillis(1));
    SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    publisher = new ChangePublisher(this::call, sessions, new BatchSettings(16, 64), metrics);
    CatalogProposer proposer = new CatalogProposer(state, log);
    CatalogOpening opening =
        new CatalogOpening(
            state,
            proposer,
            publisher,
            sessions,
            List.of(new ProductCsv.Item("Tux", new Price(1599), STOCKED)),
            () -> {});
    operations =
        CatalogOperations.assemble(
            state,
            proposer,
            opening,
            publisher,
            accounted,
            new SaleClock(state.products(), proposer, () -> 0),
            metrics);
    StoreConfig config = StoreConfig.load(null);
    newComparison =
        () ->
            new OrderComparison(
                operations,
                opening,
                state,
                accounted,
                new LeaderClient(this::call, config, config.nodes(Role.ORDER), LeaderObserver.NONE),
                losses::add);
    comparison = newComparison.get();
    opening.leadershipStarted(1);
    opening.awaitOpen(SOON);

    compare();
  }

  @AfterEach
  void stop() {
    publisher.close();
    catalog.close();
  }

  /** Compares the stock with the order log, as a catalog does when it begins to lead. */
  private void compare() throws InterruptedException {
    calls.set(0);
    comparison.start();
    accounted.awaitCompared(SOON);
  }

  private static Hold hold(int quantity) {
    return new Hold(Uuids.fresh(), "Tux", quantity, Uuids.fresh());
  }

  /** Adds an order that refers to a hold. */
  private void order(Hold hold) {
    orders.add(
        new OrdersSince.Sale(orders.size(), hold.holdId(), hold.name(), hold.quantity(), 1599, 1));
  }

  /**
   * Adds {@code count} orders with their holds. The last {@code open} holds stay open, and the
   * catalog settles the others.
   */
  private void sell(int count, int open, boolean withNumbers) throws Exception {
    List<Hold> holds = IntStream.range(0, count).mapToObj(i -> hold(1 + i % 3)).toList();
    assertThat(operations.holds().hold(new Hold.Batch(holds, Hold.Report.NONE))).hasSize(count);
    List<Hold.Settled> settled = new ArrayList<>();
    for (Hold hold : holds) {
      settled.add(
          new Hold.Settled(hold.holdId(), withNumbers ? orders.size() : Hold.Settled.UNKNOWN));
      order(hold);
    }
    var _ =
        operations
            .holds()
            .hold(
                new Hold.Batch(
                    List.of(), new Hold.Report(settled.subList(0, count - open), List.of())));
  }

  private void assertExact() {
    long ordered = orders.stream().mapToLong(OrdersSince.Sale::quantity).sum();
    var tux = state.report().stock().getFirst();
    assertThat(tux.onHand()).isEqualTo(STOCKED - ordered);
    assertThat(tux.held()).isZero();
  }

  /** A file that an older version wrote does not record which orders its stock accounts for. */
  @Test
  @LongSuite.Upgrades
  @DisplayName("After an upgrade, the catalog compares only the newest orders with its stock")
  void looksAtTheNewestOrdersAfterAnUpgrade() throws Exception {
    for (int sold = 0; sold < MANY; sold += BATCH) {
      sell(BATCH, 0, false);
    }
    sell(10, 5, false);
    assertThat(state.ordersBelow()).isZero();
    order(hold(5));
    order(hold(7));
    long before = log.bytes();
    compare();

    assertThat(calls.get()).isLessThan(MANY / OrdersSince.MAX_SALES / 2);
    assertThat(log.bytes() - before).isLessThan(1_000);
    assertThat(state.ordersBelow()).isEqualTo(MANY + 12);
    assertExact();
    compare();
    assertThat(calls).hasValue(1);
  }

  @Test
  @DisplayName("Only orders that no later comparison needs may be archived")
  void storesWhichOrdersMayBeArchived() throws Exception {
    OrderComparison tested = comparison;
    sell(10, 3, true);
    assertThat(tested.storeAccounted()).isEqualTo(7);

    // A batch that is late carries an outdated number.
    tested.leadershipEnded();
    var _ = operations.holds().hold(new Hold.Batch(List.of(), Hold.Report.NONE));

    assertThat(state.ordersBelow()).isEqualTo(7);
    assertThatThrownBy(tested::storeAccounted).hasMessageContaining("not yet compared");
  }

  @Test
  @DisplayName("Nothing is pruned before the comparison is complete, so no missing order is hidden")
  void prunesNothingBeforeTheComparison() throws Exception {
    sell(3, 1, true);
    order(hold(5));
    orderLeaderResponds = false;
    comparison.start();
    long later = System.currentTimeMillis() + Duration.ofHours(1).toMillis();
    operations.holds().prune(later);
    orderLeaderResponds = true;
    accounted.awaitCompared(SOON);

    assertExact();
    long before = log.bytes();
    operations.holds().prune(later);
    assertThat(log.bytes()).isGreaterThan(before);
  }

  @Test
  @DisplayName("A starting catalog rules out a loss only if the order log has all that it reflects")
  void rulesOutLossOnlyAfterLooking() throws Exception {
    sell(10, 1, true);
    compare();
    assertThat(comparison.hasRuledOutLoss()).isTrue();
    orders.subList(4, 10).clear();

    comparison = newComparison.get();
    compare();

    assertThat(losses).hasSize(1);
    assertThat(comparison.hasRuledOutLoss()).isFalse();
  }

  @Test
  @DisplayName(
      "If the stock accounts for more orders than the order log contains, the catalog stores the"
          + " lower number")
  void remembersThatTheOrderLogIsShorter() throws Exception {
    sell(10, 1, true);
    compare();
    assertThat(state.ordersBelow()).isEqualTo(10);
    assertThat(losses).isEmpty();
    orders.subList(4, 10).clear();
    compare();
    assertThat(losses).singleElement().asString().contains("10 orders", "only 4");
    assertThat(state.ordersBelow()).isEqualTo(4);

    sell(2, 1, true);
    order(hold(5));
    long onHand = state.report().stock().getFirst().onHand();
    compare();
    assertThat(state.ordersBelow()).isEqualTo(7);
    assertThat(state.report().stock().getFirst().onHand()).isEqualTo(onHand - 5);

    orders.subList(6, 7).clear();
    // The first call only remembers the order number up to which the stock accounts for orders. The
    // second call finds that this number has not changed, and therefore reads the order log.
    comparison.closeGaps();
    comparison.closeGaps();
    assertThat(state.ordersBelow()).isEqualTo(6);
  }
}
