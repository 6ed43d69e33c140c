package toystore.frontend.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.frontend.FrontendFixtures.SHIPPED;
import static toystore.frontend.FrontendFixtures.message;
import static toystore.frontend.FrontendFixtures.status;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.frontend.FrontendFixtures;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.internal.id.Uuids;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.NodeReply;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.time.Deadline;
import toystore.node.cache.LeaseRenewer;
import toystore.node.cache.ProductCache;
import toystore.node.http.CacheStatus;
import toystore.node.http.NodeRoutes;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.protocol.api.Price;
import toystore.settings.CacheSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/** Product queries to a catalog that each test controls. */
class ProductReaderTest {
  private static final Duration LEASE = Duration.ofMillis(100);
  private static final Duration LONG_DEADLINE = Duration.ofSeconds(20);
  private static final Duration SHORT_DEADLINE = Duration.ofMillis(100);
  private static final UUID CATALOG = Uuids.fresh();

  private final AtomicLong clock = new AtomicLong();
  private final AtomicInteger reads = new AtomicInteger();
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();

  /** Answers a read, given the number of earlier reads. */
  private volatile IntFunction<CompletableFuture<NodeReply>> answer = before -> silent();

  /** Whether the catalog answers lease renewals. */
  private volatile boolean renews = true;

  /** Whether the catalog continues the cache session. */
  private volatile boolean continues = true;

  private @Nullable ProductCache cache;
  private @Nullable LeaseRenewer renewer;
  private @Nullable CatalogReader openReader;

  private static CompletableFuture<NodeReply> silent() {
    return new CompletableFuture<>();
  }

  private static CompletableFuture<NodeReply> refused() {
    return CompletableFuture.failedFuture(new IOException("connection refused"));
  }

  private static ShortProduct.Versioned product(String name, long version) {
    return new ShortProduct.Versioned(new ShortProduct(name, new Price(1599), 100), version);
  }

  private static CompletableFuture<NodeReply> found(long version, boolean cacheable) {
    return message(
        new ProductReadRequest.Answers(
            List.of(new ProductReadRequest.Answer(product("Tux", version), cacheable, null))));
  }

  private CompletableFuture<NodeReply> catalog(
      String url, byte @Nullable [] body, Duration timeout) {
    if (url.endsWith("/lease")) {
      return renews
          ? message(
              new CacheLeaseMessages.Grant(continues ? LEASE.toMillis() : 0, continues, CATALOG))
          : refused();
    }
    return url.endsWith("/product-reads") ? answer.apply(reads.getAndIncrement()) : refused();
  }

  private static StoreConfig config(Duration deadline, boolean serveStale) {
    return FrontendFixtures.config(
        deadline, SHIPPED.batch(), new CacheSettings(true, 2, LEASE, Duration.ZERO, serveStale));
  }

  private ProductReader reader(StoreConfig config) {
    LeaderClient leader =
        new LeaderClient(this::catalog, config, config.nodes(Role.CATALOG), LeaderObserver.NONE);
    ProductCache made = ProductCache.create(config.cache(), clock::get, metrics);
    cache = made;
    renewer = new LeaseRenewer(made, leader, "http://front", LEASE);
    poll().until(made::leaseValid);
    LastKnownProducts lastKnownProducts =
        config.cache().serveStale()
            ? new LastKnownProducts(made, config.cache(), clock::get, metrics)
            : null;
    CatalogReader catalogReader = new CatalogReader(leader, config, metrics);
    ProductReader reader =
        new ProductReader(made, lastKnownProducts, catalogReader, config, clock::get);
    openReader = catalogReader;
    return reader;
  }

  @AfterEach
  void close() {
    if (renewer != null) {
      renewer.close();
    }
    if (openReader != null) {
      openReader.close();
    }
  }

  private static ConditionFactory poll() {
    return await().pollInterval(Duration.ofMillis(5));
  }

  /** Stops the catalog and lets the lease expire. */
  private void stopCatalogFor(Duration time) {
    renews = false;
    answer = before -> refused();
    clock.addAndGet(time.toNanos());
    poll()
        .untilAsserted(() -> {
          // A grant in transit can arrive after the clock was advanced.
          assertThat(cache).isNotNull().returns(false, ProductCache::leaseValid);
        });
  }

  /** The first query loads classes, which can take longer than a short deadline. */
  private static ProductReader.Found firstAnswer(ProductReader reader) {
    return poll()
        .ignoreExceptionsInstanceOf(ApiException.class)
        .until(() -> reader.product("Tux"), found -> true);
  }

  private static void assertFresh(ProductReader.Found found, long version) {
    assertThat(found.product()).isEqualTo(product("Tux", version));
    assertThat(found.age()).isNull();
    assertThat(found.cache()).isNotEqualTo(CacheStatus.STALE);
  }

  private static void assertOld(ProductReader.Found found, long version, Duration age) {
    assertThat(found)
        .isEqualTo(new ProductReader.Found(product("Tux", version), age, CacheStatus.STALE));
  }

  private void assertUnavailable(ProductReader reader, String name) {
    assertThatThrownBy(() -> reader.product(name))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(503));
  }

  @Test
  @DisplayName("A query waits for a catalog that is being restarted")
  void aQueryWaitsForACatalogThatIsBeingRestarted() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, false));
    answer =
        before ->
            switch (before) {
              case 0, 1, 2, 3 -> refused();
              case 4 -> status(503);
              case 5 -> status(421);
              default -> found(7, true);
            };

    assertFresh(reader.product("Tux"), 7);
    assertThat(reads).hasValue(7);
    assertFresh(reader.product("Tux"), 7);
    assertThat(reads).as("cached").hasValue(7);
  }

  @Test
  @DisplayName("An answer says whether it came from the cache")
  void anAnswerNamesItsSource() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, false));
    answer = before -> found(7, true);

    assertThat(reader.product("Tux").cache()).isEqualTo(CacheStatus.MISS);
    assertThat(reader.product("Tux").cache()).isEqualTo(CacheStatus.HIT);
  }

  @Test
  @DisplayName("A query is answered with 503 at its deadline")
  void aQueryIsAnsweredWith503AtItsDeadline() {
    ProductReader reader = reader(config(SHORT_DEADLINE, false));
    for (CompletableFuture<NodeReply> reply : List.of(refused(), status(503), silent())) {
      answer = before -> reply.copy();
      long begun = System.nanoTime();

      assertUnavailable(reader, "Tux");
      assertThat(Duration.ofNanos(System.nanoTime() - begun))
          .isBetween(SHORT_DEADLINE.minusMillis(10), Duration.ofSeconds(5));
    }
  }

  @Test
  @DisplayName("By default, old states are never shown")
  void byDefaultOldStatesAreNeverShown() throws Exception {
    ProductReader reader = reader(config(SHORT_DEADLINE, false));
    answer = before -> found(7, true);
    assertFresh(firstAnswer(reader), 7);
    stopCatalogFor(LEASE);

    assertUnavailable(reader, "Tux");
  }

  @Test
  @DisplayName("With serve-stale, old states are shown with their age")
  void withServeStaleOldStatesAreShownWithTheirAge() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, true));
    answer = before -> found(7, true);
    assertFresh(reader.product("Tux"), 7);
    clock.addAndGet(1_000_000);
    assertFresh(reader.product("Tux"), 7);
    stopCatalogFor(Duration.ofMillis(61_900));

    assertOld(reader.product("Tux"), 7, Duration.ofMillis(61_900));
    AtomicInteger hanging = new AtomicInteger();
    answer =
        before -> {
          hanging.incrementAndGet();
          return silent();
        };
    // The call of the first query is still being retried. From now on, no attempt of this call gets
    // an answer.
    poll().until(() -> hanging.get() == 1);
    assertOld(reader.product("Tux"), 7, Duration.ofMillis(61_900));
    assertThat(hanging).as("queries to the catalog while the catalog counts as down").hasValue(1);
    assertThat(metrics.counter("toystore.stale.reads").count()).isEqualTo(2);
  }

  @Test
  @DisplayName("States that must not be cached are remembered too")
  void aStateThatWasNotCacheableIsRememberedToo() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, true));
    answer = before -> found(7, false);
    assertFresh(reader.product("Tux"), 7);
    stopCatalogFor(LEASE);

    assertOld(reader.product("Tux"), 7, LEASE);
  }

  @Test
  @DisplayName("The known states are kept when the cache session ends")
  void statesOutliveTheCacheSession() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, true));
    answer = before -> found(7, true);
    assertFresh(reader.product("Tux"), 7);
    continues = false;
    poll().until(() -> cache != null && cache.get("Tux") == null);
    stopCatalogFor(LEASE);

    assertOld(reader.product("Tux"), 7, LEASE);
  }

  @Test
  @DisplayName("While the lease is valid, a query waits for a slow answer of the catalog")
  void aQueryWaitsForTheCatalogWhileTheLeaseIsValid() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, true));
    answer = before -> found(7, false);
    assertFresh(reader.product("Tux"), 7);
    answer =
        before ->
            found(8, true)
                .thenApplyAsync(
                    reply -> reply,
                    CompletableFuture.delayedExecutor(LEASE.toMillis(), TimeUnit.MILLISECONDS));

    assertFresh(reader.product("Tux"), 8);
  }

  @Test
  @DisplayName("Answers are fresh once the lease is valid again")
  void answersAreFreshOnceTheLeaseIsValidAgain() throws Exception {
    ProductReader reader = reader(config(LONG_DEADLINE, true));
    answer = before -> found(7, true);
    assertFresh(reader.product("Tux"), 7);
    stopCatalogFor(LEASE);
    assertOld(reader.product("Tux"), 7, LEASE);
    answer = before -> found(8, true);
    renews = true;
    poll().until(() -> cache != null && cache.leaseValid());

    // The session was continued, so the cached state is the published one.
    assertFresh(reader.product("Tux"), 7);
  }

  @Test
  @DisplayName("A query waits if no state of the product is known")
  void aQueryWaitsIfNoStateIsKnown() throws Exception {
    ProductReader reader = reader(config(SHORT_DEADLINE, true));
    answer = before -> found(7, true);
    assertFresh(firstAnswer(reader), 7);
    stopCatalogFor(LEASE);
    assertOld(reader.product("Tux"), 7, LEASE);

    assertUnavailable(reader, "Fox");
  }

  @Test
  @DisplayName("The number of remembered states is at most the size of the cache")
  void asManyStatesAreRememberedAsTheCacheHolds() {
    CacheSettings settings = config(SHORT_DEADLINE, true).cache();
    ProductCache empty = ProductCache.create(settings, clock::get, metrics);
    LastKnownProducts lastKnownProducts =
        new LastKnownProducts(empty, settings, clock::get, metrics);
    for (int i = 0; i < 10; i++) {
      lastKnownProducts.record(product("p" + i, 1), 0);
    }

    assertThat(lastKnownProducts.size()).isEqualTo(settings.size());
  }

  @Test
  @DisplayName("If two answers arrive in reverse order, the later state is remembered")
  void ofTwoReorderedAnswersTheLaterStateIsRemembered() throws Exception {
    CacheSettings settings = config(SHORT_DEADLINE, true).cache();
    ProductCache empty = ProductCache.create(settings, clock::get, metrics);
    LastKnownProducts lastKnownProducts =
        new LastKnownProducts(empty, settings, clock::get, metrics);
    lastKnownProducts.record(product("Tux", 8), 0);
    lastKnownProducts.record(product("Tux", 7), 5);

    assertThat(lastKnownProducts.ifUnanswered(refused(), "Tux", Deadline.in(Duration.ofSeconds(5))))
        .isEqualTo(new LastKnownProducts.Stale(product("Tux", 8), Duration.ZERO));
  }

  @Test
  @DisplayName("Only an old answer has an Age header, in whole seconds")
  void onlyAnOldAnswerHasAnAgeHeader() throws Exception {
    ProductQueries queries =
        new ProductQueries(
            reader(config(LONG_DEADLINE, true)), Objects.requireNonNull(openReader).pages());
    try (var server =
        new FrontendFixtures.Server(new NodeRoutes().get("/products/{name}", queries::product))) {
      answer = before -> found(7, true);
      HttpResponse<String> fresh = server.get("/products/Tux");
      stopCatalogFor(Duration.ofMillis(61_900));
      HttpResponse<String> old = server.get("/products/Tux");

      assertThat(fresh.headers().firstValue("Age")).isEmpty();
      assertThat(old.statusCode()).isEqualTo(200);
      assertThat(old.headers().firstValue("Age")).hasValue("61");
      assertThat(old.headers().firstValue("ETag")).hasValue("\"7\"");
      assertThat(old.body()).isEqualTo(fresh.body());
    }
  }
}
