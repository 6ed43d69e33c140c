package toystore.toyctl.cli.calloff;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SaleState;
import toystore.protocol.codec.Json;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.message.Stock;
import toystore.protocol.pool.SaleTerms;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;

/**
 * The front end and the catalog of a store with the pool Friday, which Adult and Pass use. Each
 * ticket costs 30.00, and a page has two orders.
 */
final class FakeEvent implements FakeServer.Handler {
  private static final Price PRICE = new Price(3000);
  private static final int PAGE = 2;

  final List<FullOrder> orders = new ArrayList<>();
  final Map<String, Checkout> reserved = new LinkedHashMap<>();

  /** The paths of all writes, in their order. */
  final List<String> writes = new ArrayList<>();

  final List<JsonNode> changes = new ArrayList<>();

  /** Runs once before the request with this method and path, and can answer in its place. */
  final Map<String, Interference> before = new HashMap<>();

  SaleState state = SaleState.OPEN;
  @Nullable Long opensAtMs;
  boolean allowsAmounts = true;
  long archived;

  /** The units of purchases that are under way. */
  long held;

  private final Map<Long, List<Refund>> refunds = new HashMap<>();

  @FunctionalInterface
  interface Interference {
    @Nullable Reply run();
  }

  void sell(String product, int quantity) {
    sell(product, quantity, null);
  }

  void sell(String product, int quantity, @Nullable String reference) {
    orders.add(new FullOrder(orders.size(), product, quantity, PRICE, "", null, null, reference));
  }

  void reserve(String id, String product, @Nullable String reference) {
    var lines = List.of(new Checkout.Line(product, 1, PRICE, null));
    reserved.put(
        id, new Checkout(id, Checkout.State.RESERVED, null, reference, 60L, PRICE.amount(), lines));
  }

  List<Refund> refunds(long order) {
    return refunds.computeIfAbsent(order, _ -> new ArrayList<>());
  }

  /** Decides like the store. */
  Reply refund(long order, RefundRequest request) {
    List<Refund> earlier = refunds(order);
    FullOrder bought = orders.get((int) order);
    int remaining = bought.quantity() - earlier.stream().mapToInt(Refund::quantity).sum();
    BigDecimal left =
        earlier.stream()
            .map(Refund::amount)
            .reduce(priceOf(bought.quantity()), BigDecimal::subtract);
    BigDecimal amount = requireNonNullElse(request.amount(), priceOf(request.quantity()).min(left));
    String once = request.once();
    if (once != null && earlier.stream().anyMatch(made -> once.equals(made.once()))) {
      return refused(Refusal.Reason.ALREADY_REFUNDED);
    }
    if (request.quantity() > remaining || amount.compareTo(left) > 0) {
      return refused(
          request.quantity() > remaining ? Refusal.Reason.TOO_MANY : Refusal.Reason.TOO_MUCH);
    }
    earlier.add(
        new Refund(
            order,
            earlier.size() + 1,
            request.quantity(),
            request.restock(),
            request.reason(),
            remaining - request.quantity(),
            null,
            request.ifUnused(),
            amount.setScale(2),
            request.payBack(),
            once,
            "",
            null,
            bought.name(),
            PRICE,
            null,
            null));
    return Reply.data(earlier.getLast());
  }

  private static BigDecimal priceOf(int quantity) {
    return PRICE.amount().multiply(BigDecimal.valueOf(quantity));
  }

  static Reply refused(Refusal.Reason reason) {
    return Reply.refused(reason.toString(), new Refusal(reason));
  }

  @Override
  public synchronized Reply handle(FakeServer.Request request) throws IOException {
    String path = request.path();
    Interference first = before.remove(request.method() + " " + path);
    Reply instead = first == null ? null : first.run();
    if (instead != null) {
      return instead;
    }
    String[] parts = path.split("/", -1);
    if (request.method().equals("POST")) {
      writes.add(path);
      return write(parts, request.body());
    }
    Pool pool = new Pool("Friday", 9, 0, 0, 0, null, null, state, true, 0, 3, 1);
    return switch (path) {
      case "/stock" -> Reply.ok(new Stock.Report(1, stock()));
      case "/pools" -> Reply.data(List.of(pool));
      case "/pools/Friday" -> Reply.data(pool);
      case "/refund-options" -> Reply.data(Map.of("amounts", allowsAmounts));
      case "/checkouts" -> Reply.data(List.copyOf(reserved.values()));
      case "/orders" -> Reply.data(orders.stream().skip(archived).limit(1).toList());
      case "/reports/orders" -> page(request.parameter("after", -1) + 1);
      default ->
          path.endsWith("/cancellations")
              ? Reply.data(List.copyOf(refunds(Long.parseLong(parts[2]))))
              : Reply.problem(404, "not found");
    };
  }

  private Reply page(long first) {
    List<FullOrder> page = orders.stream().skip(first).limit(PAGE).toList();
    return first < archived
        ? Reply.problem(410, "archived")
        : first + PAGE < orders.size()
            ? Reply.page(page, Long.toString(first + PAGE - 1))
            : Reply.data(page);
  }

  private Reply write(String[] path, byte[] body) throws IOException {
    if (path[1].equals("orders")) {
      return refund(Long.parseLong(path[2]), Json.fromJson(body, RefundRequest.class));
    }
    if (path[1].equals("checkouts")) {
      Checkout released = reserved.remove(path[2]);
      return released == null ? refused(Refusal.Reason.CONFIRMED) : Reply.data(released);
    }
    changes.add(Json.tree(body).at("/changes/0"));
    state = SaleState.CLOSED;
    return Reply.data(
        List.of(new ProductChanges.State("Friday", new Price(0), 9, 2, false, null, null, true)));
  }

  private List<Stock> stock() {
    long units =
        reserved.values().stream().filter(c -> !c.lines().getFirst().name().equals("Tux")).count();
    boolean opened = state != SaleState.UPCOMING;
    boolean closed = state == SaleState.CLOSED;
    var terms = new SaleTerms(true, List.of(), opensAtMs, null, opened, closed, true, 0, 0, null);
    return List.of(
        new Stock("Friday", 0, 9, 0, held, 0, 1, false, units, null, null, null, terms),
        product("Adult", "Friday"),
        product("Pass", "Friday", "Saturday"),
        product("Tux"));
  }

  private static Stock product(String name, String... pools) {
    List<PoolUse> uses = Stream.of(pools).map(pool -> new PoolUse(pool, 1)).toList();
    var terms = new SaleTerms(false, uses, null, null, true, false, false, 0, 0, null);
    return new Stock(name, PRICE.cents(), 9, 9, 0, 0, 1, false, null, null, null, null, terms);
  }
}
