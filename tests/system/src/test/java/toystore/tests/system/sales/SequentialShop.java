package toystore.tests.system.sales;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.tests.system.Expected;

/**
 * A shop with one thread and no faults, as docs/reference/api.md describes it. It shares no code
 * with the store. A request returns every answer that the rules allow, because they leave the order
 * of some refusals open. What the store does by itself is {@link #due}.
 */
final class SequentialShop {
  /** A wrong rule, which the comparison with a store must find. */
  enum Fault {
    NONE,
    POOL_IS_CHECKED_FOR_EACH_LINE,
    POOL_LIMIT_COUNTS_ONE_BASKET,
    UNITS_RETURN_BY_PRESENT_USES,
    CLOSED_POOL_SELLS,
    LATE_PAYMENT_NEEDS_SAME_TOTAL,
    DRAW_IS_REVERSED,
    FIRST_BLOCKS_THE_QUEUE,
    QUEUE_IS_IGNORED,
    TURN_KEEPS_OLD_PRICES,
    TURN_IGNORES_THE_TOTAL,
    QUEUE_OUTLIVES_THE_CLOSE
  }

  /** Stands for the present. Every sale time is decades away from it. */
  private static final String NOW = "2050";

  /** A product or a pool. */
  static final class Item {
    final String name;
    final boolean pool;
    long onHand;
    long limit;
    long price;
    Map<String, Integer> uses = Map.of();
    @Nullable String opensAt;
    @Nullable String closesAt;
    boolean retired;
    boolean queue;
    boolean drawIsDue;

    /** The checkouts that wait, in the order of their places. Those without one are last. */
    final List<Cart> waiting = new ArrayList<>();

    Item(String name, boolean pool) {
      this.name = name;
      this.pool = pool;
    }
  }

  /** A checkout or a purchase. */
  static final class Cart {
    final @Nullable String customer;
    final Map<String, Integer> units = new LinkedHashMap<>();
    boolean purchase;
    boolean waits;
    boolean confirms;
    boolean shortLived;
    @Nullable Long expectedTotal;

    String id = "";
    String state = "new";
    boolean placed;
    boolean hadTurn;
    boolean extended;
    boolean closed;
    boolean passedOver;
    long firstOrder;
    final Map<String, Long> prices = new HashMap<>();
    final Map<String, Map<String, Integer>> usesWhenTaken = new HashMap<>();
    final Map<String, Integer> cancelled = new HashMap<>();
    final Map<String, Integer> returned = new HashMap<>();

    Cart(@Nullable String customer) {
      this.customer = customer;
    }

    long total() {
      return sum(units, name -> prices.getOrDefault(name, 0L));
    }

    long order(String name) {
      return firstOrder + List.copyOf(units.keySet()).indexOf(name);
    }

    /** The id, which is known only after the store has answered. */
    @Override
    public String toString() {
      return id;
    }
  }

  record Event(String type, Expected data) {}

  /** A step that the store may take next. It gets the data of its event. */
  record Due(String type, Expected data, Consumer<JsonNode> step) {}

  final Map<String, Item> items = new TreeMap<>();
  final List<Event> events = new ArrayList<>();
  final List<Cart> carts = new ArrayList<>();

  /**
   * The checkouts of all queues whose expiry the store may have planned before the latest turns.
   */
  final Set<Cart> mayEnd = new HashSet<>();

  private final Fault fault;
  private long orders;

  SequentialShop(Fault fault) {
    this.fault = fault;
  }

  Item item(String name) {
    return requireNonNull(items.get(name));
  }

  /** Makes one change of {@code POST /product-changes}. */
  Expected change(JsonNode change) {
    String action = change.get("action").asString();
    String name = change.get("name").asString();
    Item item = items.computeIfAbsent(name, _ -> new Item(name, action.equals("add-pool")));
    long quantity = change.path("quantity").asLong();
    String opensAt = time(change.path("opens_at"), item.opensAt);
    String closesAt = time(change.path("closes_at"), item.closesAt);
    boolean queue = change.path("queue").asBoolean(item.queue);
    Map<String, Integer> uses = new LinkedHashMap<>(change.has("uses") ? Map.of() : item.uses);
    change.path("uses").forEach(u -> uses.put(u.get("name").asString(), u.get("quantity").asInt()));
    List<Item> users = items.values().stream().filter(i -> i.uses.containsKey(name)).toList();
    if ((opensAt != null && closesAt != null && closesAt.compareTo(opensAt) <= 0)
        || uses.keySet().stream().filter(pool -> item(pool).queue).count() > 1
        || (queue && !item.queue && users.stream().anyMatch(user -> queueOf(user) != null))) {
      return Expected.of("code", 400);
    }
    if (action.equals("retire") && users.stream().anyMatch(user -> !user.retired)) {
      return Expected.refusal("in_use");
    }
    if (item.onHand + quantity < 0) {
      return Expected.refusal("below_zero");
    }
    boolean wasUpcoming = state(item).equals("upcoming");
    item.onHand =
        action.equals("count") || action.startsWith("add") ? quantity : item.onHand + quantity;
    item.retired = action.equals("retire");
    item.price = change.path("price").asLong(item.price);
    item.limit = change.path("limit").asLong(item.limit);
    item.opensAt = opensAt;
    item.closesAt = closesAt;
    item.queue = queue;
    item.uses = uses;
    item.drawIsDue = queue && wasUpcoming && state(item).equals("open");
    return Expected.of("code", null);
  }

  private static @Nullable String time(JsonNode given, @Nullable String before) {
    return given.isMissingNode()
        ? before
        : given.asString().equals("none") ? null : given.asString();
  }

  private Stream<Item> withPools(Item item) {
    return Stream.concat(Stream.of(item), item.uses.keySet().stream().map(this::item));
  }

  /** The latest opening of an item and its pools, and at least the present. */
  private String opening(Item item) {
    return withPools(item)
        .map(each -> requireNonNullElse(each.opensAt, NOW))
        .reduce(NOW, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  String state(Item item) {
    if (withPools(item).anyMatch(i -> i.closesAt != null && i.closesAt.compareTo(NOW) < 0)) {
      return "closed";
    }
    return opening(item).equals(NOW) ? "open" : "upcoming";
  }

  @Nullable Item queueOf(Item product) {
    return withPools(product).filter(each -> each.queue).findFirst().orElse(null);
  }

  private List<Item> products(Cart cart) {
    return cart.units.keySet().stream().map(this::item).toList();
  }

  private static long sum(Map<String, Integer> units, ToLongFunction<String> each) {
    return units.entrySet().stream()
        .mapToLong(line -> line.getValue() * each.applyAsLong(line.getKey()))
        .sum();
  }

  long presentTotal(Cart cart) {
    return sum(cart.units, name -> item(name).price);
  }

  /** The units of an item that one unit of a product took. */
  private static long taken(Cart cart, String product, Item item) {
    return product.equals(item.name)
        ? 1
        : cart.usesWhenTaken.getOrDefault(product, Map.of()).getOrDefault(item.name, 0);
  }

  private long units(Item item, Predicate<Cart> which, Function<Cart, Map<String, Integer>> part) {
    return carts.stream()
        .filter(which)
        .mapToLong(cart -> sum(part.apply(cart), product -> taken(cart, product, item)))
        .sum();
  }

  private long allowance(Cart cart, Item item) {
    if (item.limit == 0) {
      return Long.MAX_VALUE;
    }
    Predicate<Cart> own =
        other ->
            Objects.equals(other.customer, cart.customer)
                && other.state.matches("reserved|confirmed")
                && !(item.pool && fault == Fault.POOL_LIMIT_COUNTS_ONE_BASKET);
    return Math.max(
        0, item.limit - units(item, own, c -> c.units) + units(item, own, c -> c.cancelled));
  }

  /** What a basket needs of its products and their pools. */
  private Map<String, Integer> needs(Cart cart) {
    Map<String, Integer> needs = new HashMap<>(cart.units);
    BinaryOperator<Integer> add =
        fault == Fault.POOL_IS_CHECKED_FOR_EACH_LINE ? Math::max : Integer::sum;
    cart.units.forEach((name, units) ->
        item(name).uses.forEach((pool, each) -> needs.merge(pool, units * each, add)));
    return needs;
  }

  private Set<Expected> lacking(Cart cart, ToLongFunction<Item> available) {
    Set<Expected> lines = new HashSet<>();
    needs(cart)
        .forEach((name, wanted) -> {
          long left = available.applyAsLong(item(name));
          if (left < wanted) {
            lines.add(Expected.of("name", name, "wanted", wanted, "available", left));
          }
        });
    return lines;
  }

  private boolean fits(Cart cart) {
    return lacking(cart, item -> item.onHand).isEmpty()
        && products(cart).stream().allMatch(product -> state(product).equals("open"));
  }

  /** Every reason for which a new basket or a late payment may be refused. */
  private List<Expected> refusals(Cart cart) {
    boolean late = cart.state.equals("expired");
    boolean enters = cart.waits && !late;
    List<Expected> all = new ArrayList<>();
    Item queue = queueOf(products(cart).getFirst());
    if ((cart.customer == null && needs(cart).keySet().stream().anyMatch(n -> item(n).limit > 0))
        || (enters
            && (cart.customer == null
                || cart.confirms
                || products(cart).stream().anyMatch(p -> queue == null || queueOf(p) != queue)))) {
      all.add(Expected.of("code", 400));
    }
    for (Item product : products(cart)) {
      if (product.retired) {
        all.add(late ? Expected.refusal("retired") : Expected.of("code", 410));
      }
      if (state(product).equals("closed")
          && !(fault == Fault.CLOSED_POOL_SELLS && product.closesAt == null)) {
        all.add(Expected.refusal("closed"));
      }
      if (!opening(product).equals(enters && queue != null ? opening(queue) : NOW)
          && !opening(product).equals(NOW)) {
        all.add(Expected.refusal("not_open", "opens_at", opening(product)));
      }
    }
    boolean barred = !all.isEmpty();
    Set<Expected> overLimit = lacking(cart, item -> allowance(cart, item));
    if (!overLimit.isEmpty()) {
      all.add(Expected.refusal("limit_exceeded", "lines", overLimit));
    }
    long total = presentTotal(cart);
    if (late
        ? total > cart.total()
            || (total < cart.total() && fault == Fault.LATE_PAYMENT_NEEDS_SAME_TOTAL)
        : cart.expectedTotal != null && cart.expectedTotal != total) {
      all.add(Expected.refusal("price_changed", "total", total));
    }
    if (!enters) {
      addShortage(cart, barred, all);
    } else if (queue != null
        && queue.waiting.stream().anyMatch(c -> Objects.equals(c.customer, cart.customer))) {
      all.add(Expected.refusal("already_waiting"));
    }
    return all;
  }

  /** Nobody who waits can be filled now, so a basket that fits would have its turn at once. */
  private void addShortage(Cart cart, boolean barred, List<Expected> refusals) {
    boolean othersWait =
        fault != Fault.QUEUE_IS_IGNORED
            && products(cart).stream()
                .map(this::queueOf)
                .anyMatch(queue -> queue != null && !queue.waiting.isEmpty());
    Set<Expected> lines = lacking(cart, item -> item.onHand);
    if (othersWait) {
      if (!barred && !(lines.isEmpty() && refusals.isEmpty())) {
        refusals.add(Expected.refusal("others_waiting"));
      }
    } else if (!lines.isEmpty()) {
      refusals.add(Expected.refusal("out_of_stock", "lines", lines));
      if (cart.purchase
          && cart.customer == null
          && needs(cart).entrySet().stream()
              .noneMatch(n -> item(n.getKey()).pool && item(n.getKey()).onHand < n.getValue())) {
        refusals.add(Expected.of("code", 409, "reason", null));
      }
    }
  }

  /** Decides {@code POST /checkouts} or {@code POST /orders}. */
  List<Expected> create(Cart cart) {
    List<Expected> refusals = refusals(cart);
    if (!refusals.isEmpty()) {
      return refusals;
    }
    carts.add(cart);
    fixPrices(cart);
    if (cart.waits && !fits(cart)) {
      Item queue = requireNonNull(queueOf(products(cart).getFirst()));
      queue.waiting.add(cart);
      cart.placed = state(queue).equals("open");
      become(cart, "waiting");
    } else {
      take(cart);
      become(cart, "reserved");
      if (cart.confirms || cart.purchase) {
        become(cart, "confirmed");
      }
    }
    return List.of(view(cart));
  }

  private void fixPrices(Cart cart) {
    products(cart).forEach(product -> cart.prices.put(product.name, product.price));
  }

  private void take(Cart cart) {
    cart.hadTurn = true;
    products(cart).forEach(product -> cart.usesWhenTaken.put(product.name, product.uses));
    cart.units.forEach((name, units) -> move(cart, name, -units));
  }

  private void move(Cart cart, String product, int units) {
    if (fault == Fault.UNITS_RETURN_BY_PRESENT_USES) {
      cart.usesWhenTaken.put(product, item(product).uses);
    }
    items.values().forEach(item -> item.onHand += units * taken(cart, product, item));
  }

  private void become(Cart cart, String state) {
    if (cart.state.equals("waiting")) {
      items.values().forEach(item -> item.waiting.remove(cart));
    } else if (state.matches("released|expired")) {
      cart.units.forEach((name, units) -> move(cart, name, units));
    }
    cart.state = state;
    cart.firstOrder = orders;
    if (!cart.purchase) {
      events.add(new Event("checkout." + state, view(cart)));
    }
    if (state.equals("confirmed")) {
      orders += cart.units.size();
      cart.units.forEach((name, units) ->
          events.add(new Event("order.placed", order(cart, name, units, "number"))));
    }
  }

  /** Decides a confirm or a release. */
  List<Expected> end(Cart cart, String wanted, boolean retry) {
    if (cart.state.equals("reserved")
        || (cart.state.equals("waiting") && wanted.equals("released"))) {
      become(cart, wanted);
    } else if (cart.state.equals("expired")) {
      boolean mayRetry = retry && cart.hadTurn && !cart.closed;
      cart.closed = true;
      if (mayRetry) {
        List<Expected> causes = refusals(cart);
        if (!causes.isEmpty()) {
          return causes.stream()
              .map(cause -> Expected.refusal("expired", "cause", cause.fields().get("reason")))
              .toList();
        }
        take(cart);
        become(cart, wanted);
      }
    }
    return List.of(cart.state.equals(wanted) ? view(cart) : Expected.refusal(cart.state));
  }

  Expected extend(Cart cart) {
    if (!cart.state.equals("reserved")) {
      return Expected.refusal(cart.state);
    }
    cart.extended = true;
    events.add(new Event("checkout.extended", view(cart)));
    return view(cart);
  }

  /** Cancels one unit. */
  Expected cancel(Cart cart, String name, boolean restock) {
    int left = cart.units.getOrDefault(name, 0) - cart.cancelled.getOrDefault(name, 0);
    if (left == 0) {
      return Expected.refusal("too_many", "remaining", 0);
    }
    cart.cancelled.merge(name, 1, Integer::sum);
    if (restock) {
      cart.returned.merge(name, 1, Integer::sum);
      move(cart, name, 1);
    }
    events.add(
        new Event("order.cancelled", order(cart, name, 1, "order_number").and("restock", restock)));
    return Expected.of("remaining", left - 1);
  }

  /** The steps that the store may take next without a request. It must go on until none is left. */
  List<Due> due() {
    List<Due> due = new ArrayList<>();
    carts.stream()
        .filter(cart -> cart.shortLived && cart.state.equals("reserved"))
        .forEach(cart -> due.add(expiry(cart)));
    for (Item pool : items.values()) {
      pool.waiting.stream().filter(c -> mustLeave(c, pool)).forEach(c -> due.add(expiry(c)));
      if (pool.drawIsDue) {
        due.add(new Due("pool.drawn", Expected.of("name", pool.name), data -> draw(pool, data)));
      } else {
        List<Cart> ending = endingFirst(pool);
        ending.stream().limit(1).forEach(cart -> due.add(expiry(cart)));
        fitting(pool).skip(ending.size()).limit(1).forEach(cart -> due.add(turn(cart, ending)));
      }
    }
    return due;
  }

  /** What is {@link #due}, and the ends that the store may add to it. */
  List<Due> allowed() {
    return Stream.concat(
            due().stream(),
            mayEnd.stream().filter(cart -> cart.state.equals("waiting")).map(this::expiry))
        .toList();
  }

  private Stream<Cart> fitting(Item pool) {
    return pool.waiting.stream()
        .limit(fault == Fault.FIRST_BLOCKS_THE_QUEUE ? 1 : Long.MAX_VALUE)
        .filter(cart -> !mustLeave(cart, pool) && fits(cart));
  }

  /** The first checkouts that fit, as long as each would pass a limit or its expected total. */
  private List<Cart> endingFirst(Item pool) {
    return fitting(pool)
        .takeWhile(cart ->
            !lacking(cart, item -> allowance(cart, item)).isEmpty()
                || (cart.expectedTotal != null
                    && presentTotal(cart) > cart.expectedTotal
                    && fault != Fault.TURN_IGNORES_THE_TOTAL))
        .toList();
  }

  private boolean mustLeave(Cart cart, Item pool) {
    return cart.passedOver
        || products(cart).stream()
            .anyMatch(product ->
                product.retired
                    || queueOf(product) != pool
                    || (state(product).equals("closed")
                        && fault != Fault.QUEUE_OUTLIVES_THE_CLOSE));
  }

  private Due expiry(Cart cart) {
    return new Due("checkout.expired", Expected.of("id", cart), _ -> become(cart, "expired"));
  }

  /**
   * The feed may show a turn before the expiries of the checkouts ahead of it. These must still
   * expire, even if the turn has taken the units that they wanted.
   */
  private Due turn(Cart cart, List<Cart> endingAhead) {
    return new Due(
        "checkout.reserved",
        Expected.of("id", cart),
        _ -> {
          items.values().forEach(pool -> mayEnd.addAll(endingFirst(pool)));
          endingAhead.forEach(ahead -> ahead.passedOver = true);
          if (fault != Fault.TURN_KEEPS_OLD_PRICES) {
            fixPrices(cart);
          }
          take(cart);
          become(cart, "reserved");
        });
  }

  private void draw(Item pool, JsonNode published) {
    String seed = published.path("seed").asString();
    assertThat(seed).matches("[0-9a-f]{64}");
    int placed = (int) pool.waiting.stream().filter(cart -> cart.placed).count();
    List<Cart> entries = pool.waiting.subList(placed, pool.waiting.size());
    Comparator<Cart> byLot = Comparator.comparing(cart -> sha256(seed + ":" + cart.id));
    entries.sort(fault == Fault.DRAW_IS_REVERSED ? byLot.reversed() : byLot);
    entries.forEach(cart -> cart.placed = true);
    pool.drawIsDue = false;
    events.add(new Event("pool.drawn", Expected.of("entries", entries.size())));
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Expected line(Cart cart, String name, int units, String numberField) {
    return Expected.of("name", name, "quantity", units, "unit_price", cart.prices.get(name))
        .and(numberField, cart.state.equals("confirmed") ? cart.order(name) : null);
  }

  private static Expected order(Cart cart, String name, int units, String numberField) {
    return line(cart, name, units, numberField)
        .and("customer", cart.customer, "checkout", cart.purchase ? null : cart);
  }

  Expected view(Cart cart) {
    if (cart.purchase) {
      return Expected.of("order_number", cart.firstOrder);
    }
    List<Expected> lines = new ArrayList<>();
    cart.units.forEach((name, units) -> lines.add(line(cart, name, units, "order_number")));
    Expected view =
        Expected.of(
            "id",
            cart,
            "state",
            cart.state,
            "customer",
            cart.customer,
            "total",
            cart.total(),
            "lines",
            lines);
    view = cart.state.equals("reserved") ? view : view.and("expires_in", null);
    return cart.state.equals("waiting") && cart.placed ? view : view.and("ahead", null);
  }

  long quantity(Item item) {
    return withPools(item)
        .mapToLong(each -> each.onHand / item.uses.getOrDefault(each.name, 1))
        .min()
        .orElseThrow();
  }

  /** The full view of a product, or a pool, with or without the figures that may lag. */
  Expected view(Item item, boolean lagging) {
    Expected view =
        Expected.of(
            "name",
            item.name,
            "quantity",
            quantity(item),
            "limit",
            item.limit,
            "opens_at",
            item.opensAt,
            "closes_at",
            item.closesAt,
            "state",
            state(item));
    Set<Expected> uses = new HashSet<>();
    item.uses.forEach((pool, units) -> uses.add(Expected.of("name", pool, "quantity", units)));
    view =
        item.pool
            ? view.and("queue", item.queue)
            : view.and("price", item.price, "own_quantity", item.onHand, "uses", uses);
    if (!lagging) {
      return view;
    }
    Predicate<Cart> bought = cart -> cart.state.equals("confirmed");
    return view.and(
        "reserved",
        units(item, cart -> cart.state.equals("reserved"), cart -> cart.units),
        "sold",
        units(item, bought, cart -> cart.units) - units(item, bought, cart -> cart.returned),
        "waiting",
        item.pool ? item.waiting.size() : null);
  }
}
