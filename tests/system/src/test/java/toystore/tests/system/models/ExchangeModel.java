package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.ticket.TicketStep;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutRules;
import toystore.sales.order.ticket.OrderTickets;
import toystore.sales.order.ticket.TicketRules;
import toystore.sales.order.ticket.TicketState;

/**
 * One state of exchanges that race with a buyer, a refund and the door. The production rules make
 * every decision. Ann has two tickets Tux in a hall. Messages behave as in the {@link
 * CheckoutModel}, and the catalog gets each move of an exchange on its own. There is no queue.
 */
final class ExchangeModel extends SaleModel<ExchangeModel> {

  /**
   * The attempts exchange ticket 1 for the Same number of places or for More, or both tickets for
   * Fewer; or Bob buys. Equal letters have the same key.
   */
  record Setup(String attempts, int places, int limit) {}

  static final List<Setup> SETUPS =
      List.of(
          new Setup("SB", 2, 2),
          new Setup("SS", 2, 0),
          new Setup("MB", 3, 0),
          new Setup("FB", 2, 0),
          new Setup("MF", 3, 2));

  /** Returns the first violation in any setup. */
  static String search() {
    return firstViolation(SETUPS.stream().map(ExchangeModel::new));
  }

  private static final BoughtOrder OLD =
      new BoughtOrder(
          new OrdersSince.Sale(0, Uuids.fromIdempotencyKey("from the journal"), "Tux", 2, 100, 1),
          "ann",
          List.of(new PoolUse(ModelStock.POOL, 1)),
          null,
          null,
          null);

  private final Setup setup;
  private final ModelStock stock;
  private final ModelJournal log;
  private final Map<Integer, CheckoutStep.Held> grants = new TreeMap<>();
  private final Set<Integer> logged = new TreeSet<>();
  private @Nullable String wrongAnswer;

  ExchangeModel(Setup setup) {
    this.setup = setup;
    stock = ModelStock.pool(setup.places(), setup.limit(), false);
    stock.passTime();
    log = new ModelJournal(stock);
    log.writer(0).raise(FeatureLevel.SEASONS);
    ask(9, request('A'));
    decide(9, request('A'));
    log.catchUp(stock);
  }

  private ExchangeModel(ExchangeModel from) {
    setup = from.setup;
    stock = new ModelStock(from.stock);
    log = new ModelJournal(from.log);
    grants.putAll(from.grants);
    logged.addAll(from.logged);
  }

  private static CheckoutRequest request(char kind) {
    UUID key = new UUID(8, kind);
    var lines =
        List.of(
            new Basket.Line(
                kind == 'A' || kind == 'F' ? "Tux" : "Whale", kind == 'A' || kind == 'M' ? 2 : 1));
    return kind == 'A' || kind == 'B'
        ? new CheckoutRequest.Create(key, lines, kind == 'A' ? "ann" : "bob", null, 1, null, true)
        : new CheckoutRequest.Exchange(
            key,
            0,
            kind == 'F' ? List.of(1, 2) : List.of(1),
            lines,
            null,
            "cash",
            true,
            null,
            null);
  }

  @Override
  ExchangeModel copy() {
    return new ExchangeModel(this);
  }

  @Override
  void steps(BiConsumer<String, Consumer<ExchangeModel>> may) {
    IntStream.range(0, setup.attempts().length())
        .forEach(i -> {
          CheckoutRequest request = request(setup.attempts().charAt(i));
          may.accept("the catalog is asked for hold " + i, next -> next.ask(i, request));
          if (grants.containsKey(i) && !logged.contains(i)) {
            may.accept("the log decides attempt " + i, next -> next.decide(i, request));
          }
        });
    for (Hold.InDoubt hold : stock.openHolds()) {
      if (log.releases.contains(hold.holdId())) {
        may.accept("the catalog releases " + hold, next -> next.stock.release(hold.holdId()));
      } else {
        may.accept("the log resolves " + hold, next -> next.log.resolve(hold));
      }
    }
    may.accept(
        "the catalog gets a move",
        next -> next.stock.follow(log.moves(stock.followed(), stock.followed() + 1)));
    var refund =
        new CheckoutRequest.Cancel(
            new UUID(9, 0),
            0,
            1,
            true,
            null,
            new RefundDetails(List.of(1), true, null, true, null),
            null,
            null);
    may.accept(
        "ticket 1 is refunded", next -> next.rules().decide(new CheckoutStep(refund, null, OLD)));
    var scan =
        new TicketStep(
            new RequestKey(new UUID(9, 1), new UUID(9, 1)),
            0,
            2,
            1,
            new TicketStep.Scan(0, ModelStock.POOL, 1, false, null),
            null,
            null);
    may.accept(
        "ticket 1 is scanned", next -> new TicketRules(next.log, next.log.writer(0)).decide(scan));
  }

  @Override
  boolean isSameAs(ExchangeModel before) {
    return log.isSameAs(before.log)
        && stock.isSameAs(before.stock)
        && grants.equals(before.grants)
        && logged.equals(before.logged)
        && wrongAnswer == null;
  }

  private CheckoutRules rules() {
    return new CheckoutRules(log, log.writer(0));
  }

  private void ask(int attempt, CheckoutRequest request) {
    UUID id = new UUID(attempt, 0);
    UUID key = ((CheckoutRequest.Keyed) request).keyId();
    BasketHold.Answer answer =
        stock.hold(
            request instanceof CheckoutRequest.Exchange swap
                ? new BasketHold(id, key, swap.lines(), true, null)
                    .bringing(OLD.unitsOf(swap.units().size()))
                : new BasketHold(id, key, ((CheckoutRequest.Create) request).lines(), true, null));
    if (answer instanceof BasketHold.Granted granted) {
      grants.put(
          attempt,
          new CheckoutStep.Held(
              id, 0, id, List.of(new BasketHold.Quote(100, 1, 0)), granted.pools()));
    } else {
      check(request, ((BasketHold.Denied) answer).why());
    }
  }

  private void decide(int attempt, CheckoutRequest request) {
    CheckoutStep.Held held = requireNonNull(grants.get(attempt));
    long before = log.count();
    CheckoutAnswer answer = rules().decide(new CheckoutStep(request, held, OLD));
    logged.add(attempt);
    check(request, answer);
    if (CheckoutRules.releases(held, answer)) {
      log.releases.addAll(held.holds());
      wrongAnswer = log.count() > before ? "a refusal has changed the journal" : wrongAnswer;
    }
  }

  private void check(CheckoutRequest request, CheckoutAnswer answer) {
    if (request instanceof CheckoutRequest.Exchange swap
        && swap.lines().getFirst().quantity() <= swap.units().size()
        && (answer instanceof CheckoutAnswer.OutOfStock
            || answer instanceof CheckoutAnswer.OverLimit)) {
      wrongAnswer = "Ann may not keep her places";
    }
  }

  private Stream<CheckoutRow> confirmed() {
    return log.records()
        .filter(record -> record.entry() instanceof CheckoutEntry.Confirmed)
        .map(CheckoutBook::checkoutIn);
  }

  long exchanges() {
    return confirmed().filter(each -> "ann".equals(each.customer())).count() - 1;
  }

  private long sold(Predicate<CheckoutRow> which) {
    return confirmed()
        .filter(which)
        .mapToLong(each -> each.lines().getFirst().quantity() - log.cancelled(each.firstOrder()))
        .sum();
  }

  @Override
  public @Nullable String violation() {
    if (wrongAnswer != null) {
      return wrongAnswer;
    }
    TicketState old = new OrderTickets(log, 0, 2).ticket(1);
    long refunds = log.byKey(new UUID(9, 0)) == null ? 0 : 1;
    if ((old.cancelled() ? 0 : 1) + refunds + exchanges() != 1) {
      return "Ann has not exactly one of the old ticket, its money and the new tickets";
    }
    if (old.used() && exchanges() > 0) {
      return "a used ticket was exchanged";
    }
    if (setup.limit() > 0 && sold(each -> "ann".equals(each.customer())) > setup.limit()) {
      return "Ann has passed the limit";
    }
    ModelStock rested = log.atRest(stock);
    return stock.names().stream()
        .map(name ->
            stock.imbalance(
                name,
                0,
                sold(each ->
                    name.equals(ModelStock.POOL) || each.lines().getFirst().name().equals(name)),
                rested))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  @Override
  String content() {
    return log.toString() + stock + grants.keySet() + logged + wrongAnswer;
  }
}
