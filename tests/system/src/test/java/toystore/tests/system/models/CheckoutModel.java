package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.sales.order.checkout.CheckoutRules;

/**
 * One state of the protocol of checkouts. {@link CheckoutRules} and the catalog's rules make every
 * decision. One customer wants one unit with each basket. In a setup with a pool, the keys want
 * different products of it, and the stock and the limit are the pool's.
 *
 * <p>Requests to the catalog, releases, pages of moves and the requests of clients arrive at any
 * later time, any number of times, or never. An entry is applied once or never. A leader that
 * crashes or is deposed is an attempt that never continues, or continues late.
 *
 * <p>The front end awaits the attempt {@code a}, and has given up the attempts {@code A} with the
 * same key. The model takes from the stamps only what {@code LateMessageSearchTest} shows: none of
 * these appends an entry after the awaited one.
 *
 * <p>The model has neither extensions nor pruning.
 */
final class CheckoutModel extends SaleModel<CheckoutModel> {
  /**
   * The purpose of each attempt that needs a hold: a basket with the key A or B, or a Late payment.
   */
  record Setup(String attempts, int stock, int limit, Shape shape, Fault fault) {
    Setup(String attempts, int stock, int limit, Shape shape) {
      this(attempts, stock, limit, shape, Fault.NONE);
    }

    Setup(String attempts, int stock, int limit) {
      this(attempts, stock, limit, Shape.PRODUCT);
    }
  }

  /** What the catalog has. A timed pool opens and closes at any moment. */
  enum Shape {
    PRODUCT,
    POOL,
    TIMED_POOL
  }

  /** A fault in the leader's steps, which the model takes itself. */
  enum Fault {
    NONE,
    LATE_CALL_HAS_NO_STAMP,
    REFUSAL_IGNORES_EARLIER_ENTRY
  }

  /** The catalog refuses in the first of these setups, and the log in the second. */
  static List<Setup> refusals(Fault fault) {
    return List.of(
        new Setup("BAa", 1, 0, Shape.PRODUCT, fault), new Setup("BAa", 2, 1, Shape.PRODUCT, fault));
  }

  static final List<Setup> SETUPS =
      List.of(
          new Setup("AA", 2, 0),
          new Setup("AL", 1, 0),
          new Setup("AB", 2, 1),
          new Setup("ALL", 2, 0),
          new Setup("ALB", 1, 0),
          new Setup("ALB", 2, 1),
          new Setup("AB", 1, 0, Shape.POOL),
          new Setup("AL", 1, 0, Shape.TIMED_POOL));

  static final List<Setup> LONG_SETUPS =
      List.of(
          new Setup("AB", 2, 1, Shape.POOL),
          new Setup("AA", 2, 0, Shape.POOL),
          new Setup("ALB", 1, 0, Shape.TIMED_POOL),
          new Setup("ALB", 2, 1, Shape.POOL));

  /** Returns the first violation in any setup. */
  static String search() {
    return firstViolation(
        Stream.concat(SETUPS.stream(), LONG_SETUPS.stream()).map(CheckoutModel::new));
  }

  private enum Phase {
    NEW,
    ASKED,
    GRANTED,
    DENIED,
    LOGGED
  }

  private static final long FIRST_NUMBER = 2;
  private static final UUID RANDOM = new UUID(1, 2);
  private static final UUID FIRST = CheckoutIds.checkout(RANDOM, FIRST_NUMBER);

  private static final UUID AWAITED_KEY = new UUID(8, 'A');
  private static final UUID ORDER_HOLD = Uuids.fromIdempotencyKey("from the journal");

  private final Setup setup;
  private final ModelStock stock;
  final ModelJournal log;
  private final List<Phase> phases;

  /** What the catalog has granted to each attempt. */
  private final Map<Integer, BasketHold.Granted> grants = new HashMap<>();

  /** The final outcomes of the first checkout that clients were told. */
  private final Set<Checkout.State> told = new TreeSet<>();

  /** Whether the client was told that the awaited attempt had no effect. */
  private boolean refused;

  private long timeMs;

  CheckoutModel(Setup setup) {
    this.setup = setup;
    stock =
        setup.shape() == Shape.PRODUCT
            ? ModelStock.product(setup.stock(), setup.limit())
            : ModelStock.pool(setup.stock(), setup.limit(), false);
    if (setup.shape() == Shape.POOL) {
      stock.passTime();
    }
    phases = new ArrayList<>(Collections.nCopies(setup.attempts().length(), Phase.NEW));
    log = new ModelJournal(stock);
  }

  private CheckoutModel(CheckoutModel from) {
    setup = from.setup;
    stock = new ModelStock(from.stock);
    phases = new ArrayList<>(from.phases);
    log = new ModelJournal(from.log);
    grants.putAll(from.grants);
    told.addAll(from.told);
    refused = from.refused;
    timeMs = from.timeMs;
  }

  @Override
  CheckoutModel copy() {
    return new CheckoutModel(this);
  }

  @Override
  void steps(BiConsumer<String, Consumer<CheckoutModel>> may) {
    IntStream.range(0, phases.size()).forEach(attempt -> attemptSteps(attempt, may));
    for (Hold.InDoubt hold : stock.openHolds()) {
      may.accept("the log resolves hold " + hold.holdId(), next -> next.log.resolve(hold));
      if (log.releases.contains(hold.holdId())) {
        may.accept(
            "the catalog releases hold " + hold.holdId(),
            next -> next.stock.release(hold.holdId()));
      }
    }
    if (setup.shape() == Shape.TIMED_POOL) {
      may.accept("the next sale time passes", next -> next.stock.passTime());
    }
    for (long from = stock.followed() - 1;
        from < Math.min(log.count(), stock.followed() + 2);
        from++) {
      StockMove.Page page = log.moves(from, from + 1);
      may.accept("the catalog gets move " + from, next -> next.stock.follow(page));
    }
    CheckoutRow first = log.checkout(FIRST);
    if (first == null) {
      return;
    }
    if (setup.attempts().contains("a")) {
      // One way for the units to return is enough here. The other setups have all ways.
      CheckoutStep release = new CheckoutStep(new CheckoutRequest.Release(FIRST), null, null);
      may.accept("Release", next -> next.decide(release));
      return;
    }
    may.accept("the deadline passes", next -> next.timeMs = 1_000);
    may.accept("expiry", next -> next.rules().expire(List.of(FIRST_NUMBER)));
    for (CheckoutRequest request :
        List.of(
            new CheckoutRequest.Confirm(FIRST, false),
            new CheckoutRequest.Confirm(FIRST, true),
            new CheckoutRequest.Release(FIRST))) {
      may.accept(
          request.getClass().getSimpleName(),
          next -> next.decide(new CheckoutStep(request, null, null)));
    }
    for (int key = 0; key < 2 && log.nextNumber() > 0; key++) {
      var bought =
          new BoughtOrder(
              new OrdersSince.Sale(0, ORDER_HOLD, first.lines().getFirst().name(), 1, 100, 1),
              "ann",
              first.shares().isEmpty() ? null : PoolShare.usesOf(first.shares(), 0),
              null,
              null,
              null);
      CheckoutStep cancel =
          new CheckoutStep(
              new CheckoutRequest.Cancel(new UUID(9, key), 0, 1, true, null, null, null, null),
              null,
              bought);
      may.accept("cancel with key " + key, next -> next.decide(cancel));
    }
  }

  @Override
  boolean isSameAs(CheckoutModel before) {
    return log.isSameAs(before.log)
        && stock.isSameAs(before.stock)
        && phases.equals(before.phases)
        && told.size() == before.told.size()
        && timeMs == before.timeMs;
  }

  private void attemptSteps(int attempt, BiConsumer<String, Consumer<CheckoutModel>> may) {
    BasketHold hold = hold(attempt);
    boolean late = hold.keyId().equals(FIRST);
    boolean awaited = setup.attempts().charAt(attempt) == 'a';
    if (phases.get(attempt) == Phase.NEW && late) {
      CheckoutRow first = log.checkout(FIRST);
      if (first != null && log.mayRetake(first)) {
        may.accept(
            "a late payment asks for hold " + attempt,
            next -> next.phases.set(attempt, Phase.ASKED));
      }
      return;
    }
    may.accept(
        "the catalog is asked for hold " + attempt,
        next -> {
          BasketHold.Answer answer = next.stock.hold(hold);
          if (phases.get(attempt) == Phase.LOGGED) {
            return;
          }
          if (answer instanceof BasketHold.Granted granted) {
            next.grants.put(attempt, granted);
            next.phases.set(attempt, Phase.GRANTED);
          } else if (awaited && answer instanceof BasketHold.Denied(CheckoutAnswer.OutOfStock _)) {
            next.phases.set(attempt, Phase.DENIED);
          }
        });
    CheckoutRequest request =
        late
            ? new CheckoutRequest.Retake(FIRST)
            : new CheckoutRequest.Create(hold.keyId(), hold.lines(), "ann", null, 1, null, false);
    if (phases.get(attempt) == Phase.DENIED) {
      may.accept(
          "the leader has awaited the entries before the refusal of attempt " + attempt,
          next -> {
            next.phases.set(attempt, Phase.LOGGED);
            next.refused =
                setup.fault() == Fault.REFUSAL_IGNORES_EARLIER_ENTRY
                    || log.repeat(request, timeMs) == null;
          });
    }
    if (phases.get(attempt) == Phase.GRANTED && !hasOutdatedStamp(attempt)) {
      BasketHold.Granted granted = requireNonNull(grants.get(attempt));
      // No decision depends on a version, and each would make further states.
      var quoted = List.of(new BasketHold.Quote(100, 1, granted.lines().getFirst().limit()));
      var held = new CheckoutStep.Held(hold.holdId(), 0, RANDOM, quoted, granted.pools());
      may.accept(
          "the log decides attempt " + attempt,
          next -> {
            next.phases.set(attempt, Phase.LOGGED);
            CheckoutAnswer answer = next.decide(new CheckoutStep(request, held, null));
            next.refused |= awaited && answer instanceof CheckoutAnswer.OverLimit;
            if (CheckoutRules.releases(held, answer)) {
              next.log.releases.addAll(held.holds());
            }
          });
    }
  }

  private boolean hasOutdatedStamp(int attempt) {
    int awaited = setup.attempts().indexOf('a');
    return awaited >= 0
        && phases.get(awaited) == Phase.LOGGED
        && setup.attempts().charAt(attempt) == 'A'
        && setup.fault() != Fault.LATE_CALL_HAS_NO_STAMP;
  }

  /** Whether the client was refused, and yet the catalog holds a unit for a late message. */
  boolean holdsAfterRefusal() {
    return refused && stock.isOpen(hold(setup.attempts().indexOf('A')).holdId());
  }

  private BasketHold hold(int attempt) {
    char purpose = Character.toUpperCase(setup.attempts().charAt(attempt));
    CheckoutRow late = purpose == 'L' ? log.checkout(FIRST) : null;
    String product = purpose == 'B' && setup.shape() != Shape.PRODUCT ? "Whale" : "Tux";
    return new BasketHold(
        new UUID(attempt, 0),
        purpose == 'L' ? FIRST : new UUID(8, purpose),
        late == null ? List.of(new Basket.Line(product, 1)) : late.basket(),
        true,
        null);
  }

  private CheckoutRules rules() {
    return new CheckoutRules(log, log.writer(timeMs));
  }

  private CheckoutAnswer decide(CheckoutStep entry) {
    CheckoutAnswer answer = rules().decide(entry);
    if (answer instanceof CheckoutAnswer.Ended ended) {
      told.add(ended.state());
    } else if (answer instanceof CheckoutAnswer.Done done
        && entry.request() instanceof CheckoutRequest.ToCheckout) {
      told.add(done.checkout().state());
    }
    return answer;
  }

  @Override
  public @Nullable String violation() {
    long sold = log.nextNumber() - log.made(OrderCancelled.class);
    if (told.size() > 1 || log.nextNumber() > 1) {
      return "a checkout has two outcomes";
    }
    if (log.made(CheckoutEntry.Reserved.class)
        > setup.attempts().replace("L", "").replace("a", "").chars().distinct().count()) {
      return "one key has two checkouts";
    }
    if (refused && log.byKey(AWAITED_KEY) != null) {
      return "a refused request has a checkout";
    }
    if (timeMs == 0 && log.made(CheckoutEntry.Expired.class) > 0) {
      return "a reservation has expired early";
    }
    if (stock.tookOutOfTime()) {
      return "a unit was taken outside the sale's times";
    }
    List<CheckoutRow> reserved =
        log.reserved(
            log.records()
                .filter(r -> r.entry() instanceof CheckoutEntry.Reserved)
                .map(JournalRecord::number)
                .toList());
    if (setup.limit() > 0 && reserved.size() + sold > setup.limit()) {
      return "the customer has passed the limit";
    }
    ModelStock rested = log.atRest(stock);
    for (String name : stock.names()) {
      String wrong =
          stock.imbalance(
              name,
              reserved.stream().filter(checkout -> takes(checkout, name)).count(),
              sold != 0 && takes(requireNonNull(log.checkout(FIRST)), name) ? sold : 0,
              rested);
      if (wrong != null) {
        return wrong;
      }
    }
    return null;
  }

  private static boolean takes(CheckoutRow checkout, String name) {
    return name.equals(ModelStock.POOL) || checkout.lines().getFirst().name().equals(name);
  }

  @Override
  String content() {
    return log.toString() + stock + phases + told + refused + timeMs;
  }
}
