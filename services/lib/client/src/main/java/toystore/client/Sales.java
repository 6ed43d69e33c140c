package toystore.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffRequest;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.FullCancellation;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Pool;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.Seller;
import toystore.protocol.api.Takings;
import toystore.protocol.api.TicketEvent;
import toystore.protocol.api.UnsendableTextException;
import toystore.protocol.codec.Json;

/**
 * Checkouts, pools, cancellations, the full views, the feed and the report; see {@link
 * ToyStore#sales}.
 *
 * <p>Each method repeats its request until a front end answers or the time limit has passed. It
 * throws a {@link StoreException} if the store refuses ({@link StoreException#refusal}) or does not
 * answer. Without an answer, a write may still happen: repeat it, with the same key if it has one.
 * A text that cannot be sent exactly causes an {@link UnsendableTextException}. Thread-safe.
 */
public final class Sales {
  private static final Pattern NEXT = Pattern.compile("[?&]after=([^&>]+)");

  private final StoreClient client;
  private final Duration timeLimit;
  private final boolean waitForStart;

  /**
   * Creates a client.
   *
   * @param timeLimit how long each request may take, with all its retries
   * @param waitForStart whether to retry if no front end accepts a connection, and to repeat reads
   *     that get status 503
   */
  public Sales(StoreClient client, Duration timeLimit, boolean waitForStart) {
    this.client = client;
    this.timeLimit = timeLimit;
    this.waitForStart = waitForStart;
  }

  /**
   * A part of a list. It can be short or empty although more follows.
   *
   * @param next the value of {@code after} for the next page, or null after the last page
   */
  public record Page<T>(List<T> items, @Nullable String next) {}

  /**
   * Takes all lines of a basket or none, once for each key. A basket that may wait can also get a
   * place in a queue; see {@link #awaitTurn}.
   */
  public Checkout create(Basket basket, String key) throws InterruptedException {
    return write(ApiPaths.CHECKOUTS, basket, key, one(Checkout.class));
  }

  /** Buys one product for a customer, once for each key. It counts for the product's limit. */
  public StoreClient.Purchase buy(String name, long quantity, String customer, String key)
      throws InterruptedException {
    return write(
        ApiPaths.ORDERS,
        given("name", name, "quantity", quantity, "customer", customer),
        key,
        StoreClient::purchase);
  }

  public Checkout checkout(String id) throws InterruptedException {
    return get(ApiPaths.checkout(id), one(Checkout.class));
  }

  /**
   * Reads a checkout until it no longer waits, or until the time is up. The further back it is, the
   * less often this method asks. A store that fails after the first answer only delays it.
   *
   * @return the checkout as it was last read: reserved if it has its turn, released or expired if
   *     it has lost its place, and waiting if the time is up. It then keeps its place
   */
  public Checkout awaitTurn(String id, Duration longest) throws InterruptedException {
    Deadline end = Deadline.in(longest);
    Checkout checkout = checkout(id);
    while (checkout.state() == Checkout.State.WAITING) {
      end.pause(pauseBehind(checkout.ahead()));
      if (end.passed()) {
        break;
      }
      try {
        checkout = new Sales(client, end.atMost(timeLimit), waitForStart).checkout(id);
      } catch (StoreException e) {
        if (!e.failure().temporary() || client.isClosed()) {
          throw e;
        }
      }
    }
    return checkout;
  }

  /** A random pause, so that those who entered together do not ask together. */
  private static Duration pauseBehind(@Nullable Long ahead) {
    long ms = ahead == null ? 2_000 : Math.max(400, Math.min(10 * ahead, 5_000));
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(ms / 2, ms));
  }

  /**
   * Places the orders of a checkout. A refusal is final, so the payment can then be refunded. Only
   * the reason {@code waiting} is not: that checkout has not had its turn yet.
   *
   * @param retryIfExpired whether an expired checkout takes its units again, if it can
   */
  public Checkout confirm(String id, boolean retryIfExpired) throws InterruptedException {
    return send(
        ApiPaths.checkout(id) + "/confirm",
        Map.of("if_expired", retryIfExpired ? "retry" : "refuse"),
        null,
        null,
        one(Checkout.class));
  }

  public Checkout release(String id) throws InterruptedException {
    return send(ApiPaths.checkout(id) + "/release", Map.of(), null, null, one(Checkout.class));
  }

  /**
   * Works on the call-off of a pool for a few seconds. Repeat the call with {@link
   * CallOffRequest#after} until its result is {@link CallOff#done}. Needs the role {@code operate}.
   */
  public CallOff callOff(String pool, CallOffRequest request) throws InterruptedException {
    return send(
        ApiPaths.pool(pool) + ApiPaths.CALL_OFF,
        requireNonNull(request),
        null,
        null,
        one(CallOff.class));
  }

  /** Keeps a reservation for at least this many seconds from now, within 24 hours in all. */
  public Checkout extend(String id, int seconds, String key) throws InterruptedException {
    return write(
        ApiPaths.checkout(id) + "/extend", Map.of("expires_in", seconds), key, one(Checkout.class));
  }

  /**
   * Lists checkouts, oldest first. It needs a customer, a reference, or the state reserved or
   * waiting. Only the state waiting lists checkouts that have not had their turn.
   */
  public Page<Checkout> checkouts(
      @Nullable String customer,
      @Nullable String reference,
      Checkout.@Nullable State state,
      @Nullable String after,
      int limit)
      throws InterruptedException {
    return checkouts(null, customer, reference, state, after, limit);
  }

  /** Like {@link #checkouts}, but also lists those that wait, or have ended without their turn. */
  public Page<Checkout> fullCheckouts(
      @Nullable String customer,
      @Nullable String reference,
      Checkout.@Nullable State state,
      @Nullable String after,
      int limit)
      throws InterruptedException {
    return checkouts("full", customer, reference, state, after, limit);
  }

  private Page<Checkout> checkouts(
      @Nullable String view,
      @Nullable String customer,
      @Nullable String reference,
      Checkout.@Nullable State state,
      @Nullable String after,
      int limit)
      throws InterruptedException {
    return get(
        ApiPaths.withQuery(
            ApiPaths.CHECKOUTS,
            given(
                "view",
                view,
                "customer",
                customer,
                "reference",
                reference,
                "state",
                state,
                "after",
                after,
                "limit",
                limit)),
        page(Checkout.class));
  }

  /**
   * Takes back units of an order, once for each key.
   *
   * @param restock whether the units can be bought again
   */
  public Cancellation cancel(
      long order, int quantity, boolean restock, @Nullable String reason, String key)
      throws InterruptedException {
    return cancel(order, null, quantity, restock, reason, key);
  }

  /**
   * Cancels only if the order has this proof, and otherwise fails with {@link
   * Refusal.Reason#WRONG_ORDER}. After a restore, the number alone can name another buyer's order.
   *
   * @param proof from the answer to the sale, or null, which a restored store may refuse with
   *     status 428
   */
  public Cancellation cancel(
      long order,
      @Nullable String proof,
      int quantity,
      boolean restock,
      @Nullable String reason,
      String key)
      throws InterruptedException {
    return write(
        ApiPaths.ORDERS + "/" + order + ApiPaths.CANCELLATIONS,
        given("quantity", quantity, "restock", restock, "reason", reason),
        key,
        proof,
        one(Cancellation.class));
  }

  /** All cancellations of an order, oldest first. */
  public List<Cancellation> cancellations(long order) throws InterruptedException {
    return allPages(
        ApiPaths.ORDERS + "/" + order + ApiPaths.CANCELLATIONS, null, Cancellation.class);
  }

  /** Tickets, the door, and refunds of chosen tickets or amounts. */
  public Tickets tickets() {
    return new Tickets(this);
  }

  <T> List<T> allPages(String path, @Nullable String view, Class<T> type)
      throws InterruptedException {
    List<T> all = new ArrayList<>();
    String after = null;
    do {
      Page<T> page = get(ApiPaths.withQuery(path, given("view", view, "after", after)), page(type));
      all.addAll(page.items());
      after = page.next();
    } while (after != null);
    return all;
  }

  public FullOrder order(long number) throws InterruptedException {
    return get(ApiPaths.ORDERS + "/" + number + "?view=full", one(FullOrder.class));
  }

  /** Like {@link ToyStore#orders}, in the full view. */
  public List<FullOrder> orders(@Nullable Long after, int limit) throws InterruptedException {
    return get(
            ApiPaths.withQuery(
                ApiPaths.ORDERS, given("view", "full", "after", after, "limit", limit)),
            page(FullOrder.class))
        .items();
  }

  /**
   * The next orders that took units of a pool, whatever their products use now.
   *
   * @param after the {@link Page#next} of the previous page, or the number of the last archived
   *     order, or null to begin with order 0
   */
  public Page<FullOrder> ordersOfPool(String pool, @Nullable String after)
      throws InterruptedException {
    return get(
        ApiPaths.withQuery(ApiPaths.ORDER_REPORT, given("pool", pool, "after", after)),
        page(FullOrder.class));
  }

  public FullProduct product(String name) throws InterruptedException {
    return get(ApiPaths.product(name) + "?view=full", one(FullProduct.class));
  }

  /** All products, in the order of the catalog. */
  public List<FullProduct> products() throws InterruptedException {
    return all(ApiPaths.PRODUCTS, "full", null, FullProduct.class, FullProduct::name);
  }

  /** The products of a show or of a line of goods. */
  public List<FullProduct> productsOf(String group) throws InterruptedException {
    return all(ApiPaths.PRODUCTS, "full", group, FullProduct.class, FullProduct::name);
  }

  public Seller seller() throws InterruptedException {
    return get(ApiPaths.SELLER, one(Seller.class));
  }

  public Pool pool(String name) throws InterruptedException {
    return get(ApiPaths.pool(name), one(Pool.class));
  }

  /** All pools that are not retired, in the order of the catalog. */
  public List<Pool> pools() throws InterruptedException {
    return all(ApiPaths.POOLS, null, null, Pool.class, Pool::name);
  }

  /** The pools of a show. */
  public List<Pool> poolsOf(String group) throws InterruptedException {
    return all(ApiPaths.POOLS, null, group, Pool.class, Pool::name);
  }

  private <T> List<T> all(
      String path,
      @Nullable String view,
      @Nullable String group,
      Class<T> type,
      Function<T, String> name)
      throws InterruptedException {
    List<T> all = new ArrayList<>();
    Page<T> page;
    do {
      String after = all.isEmpty() ? null : name.apply(all.get(all.size() - 1));
      page =
          get(
              ApiPaths.withQuery(path, given("view", view, "group", group, "after", after)),
              page(type));
      all.addAll(page.items());
    } while (page.items().size() == ApiPaths.PRODUCT_PAGE
        || (page.next() != null && !page.items().isEmpty()));
    return all;
  }

  /**
   * The next events of the feed. The list is empty only if the reader is up to date.
   *
   * @param after the id of the last event that the caller has, or null for the beginning
   */
  public List<FeedEvent> events(@Nullable String after, int limit) throws InterruptedException {
    return events(null, after, limit);
  }

  /**
   * Like {@link #events}, in the full view. It has the times of events, waiting checkouts, draws,
   * and more of each cancellation. The id of an event works in both views.
   */
  public List<FeedEvent> fullEvents(@Nullable String after, int limit) throws InterruptedException {
    return events("full", after, limit);
  }

  /**
   * Like {@link #fullEvents}, with tickets, amounts, and each kind of event that a later release
   * adds. The data of an unknown kind is a {@link JsonNode}; skip such an event.
   */
  public List<FeedEvent> allEvents(@Nullable String after, int limit) throws InterruptedException {
    return events("all", after, limit);
  }

  private List<FeedEvent> events(@Nullable String view, @Nullable String after, int limit)
      throws InterruptedException {
    return get(
        ApiPaths.withQuery(ApiPaths.EVENTS, given("view", view, "after", after, "limit", limit)),
        response -> {
          List<FeedEvent> events = new ArrayList<>();
          for (JsonNode event : data(response)) {
            String type = event.path("type").asText();
            Class<?> content =
                switch (type) {
                  case FeedEvent.ORDER_PLACED -> FullOrder.class;
                  case FeedEvent.ORDER_CANCELLED, FeedEvent.ORDER_REFUNDED ->
                      view == null
                          ? Cancellation.class
                          : view.equals("full") ? FullCancellation.class : Refund.class;
                  case FeedEvent.TICKET_ADMITTED,
                      FeedEvent.TICKET_UNDONE,
                      FeedEvent.TICKET_REPLACED ->
                      TicketEvent.class;
                  case FeedEvent.POOL_DRAWN -> Draw.class;
                  default -> type.startsWith("checkout.") ? Checkout.class : JsonNode.class;
                };
            events.add(
                new FeedEvent(
                    event.path("id").asText(),
                    type,
                    Json.lenient(event.path("data"), content),
                    event.path("time").textValue()));
          }
          return events;
        });
  }

  /** The place after the newest event, from which {@link #events} returns only new ones. */
  public String endOfFeed() throws InterruptedException {
    return requireNonNull(get(ApiPaths.EVENTS + "?after=now", page(JsonNode.class)).next());
  }

  /**
   * The report of sales, in the order of day and name.
   *
   * @throws ReportRangeException if the range reaches into archived orders, or has too many rows
   */
  public List<SalesRow> report(SalesQuery query) throws InterruptedException {
    return report(
        ApiPaths.withQuery(ApiPaths.SALES_REPORT, query.parameters()), new TypeReference<>() {});
  }

  /**
   * The money of one day for each label of {@code paid_by}, and then that of the shop.
   *
   * @throws ReportRangeException if the day has archived orders
   */
  public List<Takings> takings(LocalDate day, ZoneId zone) throws InterruptedException {
    String name = zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    return report(
        ApiPaths.withQuery(ApiPaths.TAKINGS, given("day", day, "zone", name)),
        new TypeReference<>() {});
  }

  private <T> List<T> report(String path, TypeReference<StoreClient.Data<List<T>>> rows)
      throws InterruptedException {
    Deadline end = Deadline.in(timeLimit);
    AtomicReference<byte[]> error = new AtomicReference<>(new byte[0]);
    // A first report can take seconds, and the next front end would begin again. So each attempt
    // gets all the time that is left.
    StoreResult<List<T>> result =
        client.sendUntilAnswered(
            (store, attempt) -> store.report(path, rows, end, error::set), end, waitForStart);
    if (result instanceof StoreResult.Answered<List<T>> answered) {
      return answered.value();
    }
    StoreResult.Failed<List<T>> failure = (StoreResult.Failed<List<T>>) result;
    throw ReportRangeException.orOther(
        ToyStore.text(path, failure), failure, requireNonNull(error.get()));
  }

  /** Makes a map of alternating names and values, without the values that are null. */
  static Map<String, Object> given(@Nullable Object... pairs) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      Object value = pairs[i + 1];
      if (value != null) {
        fields.put(String.valueOf(pairs[i]), value);
      }
    }
    return fields;
  }

  private static JsonNode data(ApiHttpClient.Response response) throws IOException {
    JsonNode data = Json.tree(response.body()).path("data");
    if (!data.isContainerNode()) {
      throw new IOException("the response has no data");
    }
    return data;
  }

  static <T> FrontEndSelector.Decode<T> one(Class<T> type) {
    return response -> Json.lenient(data(response), type);
  }

  static <T> FrontEndSelector.Decode<Page<T>> page(Class<T> type) {
    return response -> {
      List<T> items = new ArrayList<>();
      for (JsonNode item : data(response)) {
        items.add(Json.lenient(item, type));
      }
      Matcher next = NEXT.matcher(requireNonNullElse(response.header("Link"), ""));
      return new Page<>(items, next.find() ? URLDecoder.decode(next.group(1), UTF_8) : null);
    };
  }

  <T> T get(String path, FrontEndSelector.Decode<T> content) throws InterruptedException {
    return send(path, null, null, null, content);
  }

  /** Sends a write that needs a key. Without a body, {@link #send} would make a read of it. */
  <T> T write(String path, @Nullable Object body, String key, FrontEndSelector.Decode<T> content)
      throws InterruptedException {
    return write(path, body, key, null, content);
  }

  <T> T write(
      String path,
      @Nullable Object body,
      String key,
      @Nullable String proof,
      FrontEndSelector.Decode<T> content)
      throws InterruptedException {
    HeaderText.requireKey(key);
    if (body == null) {
      throw new IllegalArgumentException("the content of a request must not be null");
    }
    return send(path, body, key, proof, content);
  }

  private <T> T send(
      String path,
      @Nullable Object body,
      @Nullable String key,
      @Nullable String proof,
      FrontEndSelector.Decode<T> content)
      throws InterruptedException {
    byte[] json = body == null ? null : Json.toJson(body);
    AtomicReference<@Nullable Refusal> refusal = new AtomicReference<>();
    AtomicBoolean lost = new AtomicBoolean();
    StoreClient.Request<T> request =
        (store, deadline) -> {
          StoreResult<T> attempt =
              store.exchange(path, json, key, proof, deadline, content, refusal::set);
          if (attempt instanceof StoreResult.Unanswered<T> unanswered
              && unanswered.reason() != StoreResult.Reason.UNREACHABLE) {
            lost.set(true);
          }
          return attempt;
        };
    Deadline end = Deadline.in(timeLimit);
    StoreResult<T> result =
        body == null && !waitForStart
            ? client.readWithFailover(request, end)
            : client.sendUntilAnswered(request, end, waitForStart);
    if (result instanceof StoreResult.Answered<T> answered) {
      return answered.value();
    }
    StoreResult.Failed<T> failure = (StoreResult.Failed<T>) result;
    String text = ToyStore.text(path, failure);
    Refusal refused = refusal.get();
    // A front end that did not answer may still buy the basket, if units return in the meantime.
    if (key != null
        && lost.get()
        && refused != null
        && refused.reason() != Refusal.Reason.WRONG_ORDER
        && (body instanceof Basket basket
            ? basket.confirm()
            : body instanceof ExchangeRequest || path.equals(ApiPaths.ORDERS))) {
      throw new UndecidedPurchaseException(text + "; the purchase may still happen", key, failure);
    }
    throw new StoreException(text, failure, refused);
  }
}
