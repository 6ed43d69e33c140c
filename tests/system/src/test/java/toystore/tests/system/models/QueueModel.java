package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolDrawn;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.QueueRound;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.PoolUse;
import toystore.sales.order.checkout.CheckoutAttempt;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutRules;
import toystore.sales.order.queue.NewRequests;
import toystore.sales.order.queue.Pace;
import toystore.sales.order.queue.QueueRules;
import toystore.sales.order.queue.RoundPlanner;
import toystore.sales.order.queue.WaitingRoom;

/**
 * One state of a pool with a queue. {@link RoundPlanner}, {@link NewRequests}, {@link QueueRules}
 * and the catalog's rules make every decision.
 *
 * <p>A round is planned, gets its holds, and is logged. Any other step can come between these, also
 * those of another round, which stands for a new leader. A round that never continues has lost its
 * leader or a message. The model keeps the places in a plain list of its own.
 *
 * <p>The model has no limits, and plays the leader's calls itself. Units that return while a round
 * is on its way count only for the next round.
 */
final class QueueModel extends SaleModel<QueueModel> {
  /**
   * The requests are texts of letters: a and b wait for one unit of different products, c for two,
   * d for three, and p wants one without waiting. Each letter is a customer, who may release at any
   * time. Also, t buys a Tux, and x exchanges it for a Whale, which is the product of b.
   *
   * @param early whether the pool is upcoming at the start
   * @param before the requests that are decided at the start, in their order
   * @param later the requests that can come in any round
   * @param rounds the most rounds in one run
   */
  record Setup(
      int stock,
      boolean early,
      String before,
      String later,
      int rounds,
      boolean closes,
      Whales whales) {
    Setup(int stock, boolean early, String before, String later, int rounds, boolean closes) {
      this(stock, early, before, later, rounds, closes, Whales.PLENTY);
    }
  }

  /**
   * What limits the Whale besides the pool. If there is only one, the queue has a pace, which gives
   * turns only in rounds without a request.
   */
  enum Whales {
    PLENTY,
    ONE_IN_STOCK,
    ONE_IN_EVENING
  }

  /** A fault in the leader's steps, which the model takes itself. */
  enum Fault {
    NONE,
    TURN_AFTER_DENIED_HOLD,
    PLAN_BEFORE_RETURNS
  }

  static final List<Setup> SETUPS =
      List.of(
          new Setup(1, false, "", "ap", 2, false),
          new Setup(2, false, "pc", "a", 1, true),
          new Setup(2, true, "ac", "b", 2, false),
          new Setup(2, false, "cab", "", 1, false));

  static final List<Setup> LONG_SETUPS =
      List.of(
          new Setup(3, false, "dca", "", 2, false),
          new Setup(2, false, "pc", "a", 2, true),
          new Setup(2, true, "ac", "bp", 3, true),
          new Setup(2, false, "", "acp", 3, false),
          new Setup(2, false, "cab", "p", 2, true));

  static final List<Setup> EXCHANGE_SETUPS =
      List.of(
          new Setup(2, false, "t", "bx", 2, false, Whales.ONE_IN_STOCK),
          new Setup(2, false, "t", "bx", 2, false, Whales.ONE_IN_EVENING),
          new Setup(2, false, "tb", "x", 2, false, Whales.ONE_IN_EVENING));

  /** Returns the first violation in any setup. */
  static String search() {
    return search(Fault.NONE);
  }

  static String search(Fault fault) {
    return firstViolation(
        Stream.concat(SETUPS.stream(), LONG_SETUPS.stream())
            .map(setup -> new QueueModel(setup, fault)));
  }

  /** A step of a round, which may need a hold first. */
  private record Planned(
      String name,
      @Nullable BasketHold wanted,
      Function<CheckoutStep.@Nullable Held, QueueRound.Step> step) {
    @Override
    public String toString() {
      return name;
    }
  }

  /**
   * A round that is not logged.
   *
   * @param returned the units that had returned when it was planned
   * @param unheld the steps, until the catalog has been asked
   * @param holds the holds that the catalog has granted
   */
  private record Round(
      QueueRound entry, Units returned, List<Planned> unheld, List<CheckoutStep.Held> holds) {}

  /** Units of the pool, and of the product Whale. */
  private record Units(long places, long whales) {
    static final Units NONE = new Units(0, 0);

    Units plus(Units other) {
      return new Units(places + other.places, whales + other.whales);
    }

    Units minus(Units other) {
      return new Units(places - other.places, whales - other.whales);
    }

    boolean cover(CheckoutRow checkout) {
      CheckoutRow.Line line = checkout.lines().getFirst();
      return line.quantity() <= (line.name().equals("Whale") ? Math.min(places, whales) : places);
    }
  }

  private static final UUID RANDOM = new UUID(1, 2);

  /** A time of the log at which the pace allows a turn. */
  private static final long DUE_MS = 100_000;

  private static final BoughtOrder TICKET =
      new BoughtOrder(
          new OrdersSince.Sale(0, Uuids.fromIdempotencyKey("from the journal"), "Tux", 1, 100, 1),
          "t",
          List.of(new PoolUse(ModelStock.POOL, 1)),
          null,
          null,
          null);

  private final Setup setup;
  private final Fault fault;
  private final ModelStock stock;
  final ModelJournal log;
  private final List<Round> rounds = new ArrayList<>();
  private int begun;

  /**
   * The waiting checkouts in the order that the promise demands. Those without a place are last.
   */
  private final List<CheckoutRow> places = new ArrayList<>();

  private int placed;
  private @Nullable String unfair;

  QueueModel(Setup setup, Fault fault) {
    this.setup = setup;
    this.fault = fault;
    stock =
        setup.whales() == Whales.PLENTY
            ? ModelStock.pool(setup.stock(), 0, true)
            : ModelStock.show(setup.stock(), setup.whales() == Whales.ONE_IN_EVENING);
    log = new ModelJournal(stock);
    if (setup.later().contains("x")) {
      log.writer(0).raise(FeatureLevel.SEASONS);
    }
    if (!setup.early()) {
      stock.passTime();
      decideAtOnce("");
    }
    setup.before().chars().forEach(customer -> decideAtOnce(Character.toString(customer)));
    begun = 0;
  }

  private void decideAtOnce(String customer) {
    begun = -2 - (int) log.count();
    plan(customer);
    hold(0);
    apply(0);
    rounds.clear();
    log.catchUp(stock);
  }

  private QueueModel(QueueModel from) {
    setup = from.setup;
    fault = from.fault;
    stock = new ModelStock(from.stock);
    log = new ModelJournal(from.log);
    rounds.addAll(from.rounds);
    begun = from.begun;
    places.addAll(from.places);
    placed = from.placed;
  }

  @Override
  QueueModel copy() {
    return new QueueModel(this);
  }

  @Override
  void steps(BiConsumer<String, Consumer<QueueModel>> may) {
    if (begun < setup.rounds()) {
      may.accept("a leader plans", next -> next.plan(""));
      for (char customer : setup.later().toCharArray()) {
        if (log.byKey(new UUID(8, customer)) == null) {
          may.accept("a leader plans with " + customer, next -> next.plan("" + customer));
        }
      }
    }
    for (int i = 0; i < rounds.size(); i++) {
      int index = i;
      Round round = rounds.get(i);
      if (round.unheld().isEmpty()) {
        may.accept("the log applies round " + i, next -> next.apply(index));
      } else {
        may.accept("the catalog is asked for " + round.unheld(), next -> next.hold(index));
      }
    }
    // CheckoutModel doubts the holds of products too, and releases each hold by itself.
    for (Hold.InDoubt hold : stock.openHolds()) {
      if (hold.holdId().getLeastSignificantBits() == 1) {
        may.accept("the log resolves hold " + hold.holdId(), next -> next.log.resolve(hold));
      }
    }
    may.accept("the catalog gets the releases", next -> log.releases.forEach(next.stock::release));
    if (setup.closes() || stock.isUpcoming()) {
      may.accept("the next sale time passes", next -> next.stock.passTime());
    }
    for (char customer : setup.before().toCharArray()) {
      JournalRecord first = requireNonNull(log.byKey(new UUID(8, customer)));
      var release =
          new CheckoutStep(
              new CheckoutRequest.Release(CheckoutBook.checkoutIn(first).id()), null, null);
      may.accept(
          customer + " releases",
          next -> {
            var _ = new CheckoutRules(next.log, next.log.writer(0)).decide(release);
            next.checkRecords(log.count(), Units.NONE);
          });
    }
  }

  @Override
  boolean isSameAs(QueueModel before) {
    return log.isSameAs(before.log) && stock.isSameAs(before.stock) && rounds.equals(before.rounds);
  }

  private WaitingRoom room() {
    WaitingRoom room = new WaitingRoom();
    log.records().forEach(room::add);
    return room;
  }

  private RoundPlanner planner(ModelStock rows, long nowMs) {
    return new RoundPlanner(room(), log, rows::article, rows, new Pace(log), nowMs);
  }

  /** Plans a draw, or else the ends, the turns and perhaps the request of a customer. */
  private void plan(String customer) {
    if (fault != Fault.PLAN_BEFORE_RETURNS) {
      log.catchUp(stock);
    }
    RoundPlanner plan = planner(stock, customer.isEmpty() ? DUE_MS : 0);
    var draws = plan.draws(List.of(ModelStock.POOL), () -> "%064x".formatted(begun & 0xff));
    List<Planned> steps = new ArrayList<>();
    if (draws.isEmpty()) {
      plan.serve(0);
      for (CheckoutRow turn : plan.turns()) {
        steps.add(
            new Planned(
                "the turn of " + turn.customer(),
                wanted(steps.size(), QueueRules.turnKey(turn.id()), turn.basket()),
                held -> new QueueRound.Turn(turn.number(), requireNonNull(held))));
      }
      if (customer.equals("x")) {
        exchange(plan, steps);
      } else if (!customer.isEmpty()) {
        admit(plan, customer, steps);
      }
    }
    if (!(draws.isEmpty() && steps.isEmpty() && plan.ends().isEmpty())) {
      var entry = new QueueRound(plan.revision(), draws, plan.ends(), List.of());
      rounds.add(new Round(entry, moved(-1, log.count()), steps, List.of()));
      begun++;
    }
  }

  private BasketHold wanted(int step, UUID key, List<Basket.Line> lines) {
    return new BasketHold(new UUID(8L * (begun + 100) + step, 0), key, lines, true, null)
        .withTurn();
  }

  private void admit(RoundPlanner plan, String customer, List<Planned> steps) {
    var create =
        new CheckoutRequest.Create(
            new UUID(8, customer.charAt(0)),
            List.of(
                new Basket.Line(
                    customer.equals("b") ? "Whale" : "Tux",
                    Map.of("c", 2, "d", 3).getOrDefault(customer, 1))),
            customer,
            null,
            1,
            null,
            customer.equals("t"),
            !"pt".contains(customer),
            null);
    CheckoutAttempt attempt = new CheckoutAttempt(create);
    attempt.want(wanted(steps.size(), create.keyId(), create.lines()), customer);
    switch (new NewRequests(plan).decide(attempt)) {
      case NewRequests.Serve serve ->
          steps.add(
              new Planned(
                  "the basket of " + customer,
                  attempt.wanted(),
                  held ->
                      new QueueRound.Pass(new CheckoutStep(create, held, null), serve.entry())));
      case NewRequests.Wait wait ->
          steps.add(
              new Planned(
                  "the entry of " + customer + " as " + wait.entry(),
                  null,
                  _ -> new QueueRound.Enter(create, RANDOM, wait.prices(), wait.entry())));
      case NewRequests.Refuse _ -> {}
    }
  }

  private void exchange(RoundPlanner plan, List<Planned> steps) {
    var lines = List.of(new Basket.Line("Whale", 1));
    var swap =
        new CheckoutRequest.Exchange(
            new UUID(8, 'x'), 0, List.of(1), lines, null, "cash", true, null, null);
    CheckoutAttempt attempt = new CheckoutAttempt(swap);
    attempt.want(
        wanted(steps.size(), swap.keyId(), lines).bringing(TICKET.unitsOf(1)), TICKET.customer());
    if (new NewRequests(plan).decide(attempt) instanceof NewRequests.Serve) {
      steps.add(
          new Planned(
              "the exchange",
              attempt.wanted(),
              held -> new QueueRound.Pass(new CheckoutStep(swap, held, TICKET), null)));
    }
  }

  /** As in the leader, the entry ends before the first step whose hold is denied. */
  private void hold(int index) {
    Round round = rounds.get(index);
    List<QueueRound.Step> steps = new ArrayList<>();
    List<CheckoutStep.Held> holds = new ArrayList<>();
    boolean complete = true;
    for (Planned planned : round.unheld()) {
      BasketHold wanted = planned.wanted();
      CheckoutStep.Held held = null;
      if (wanted != null && stock.hold(wanted) instanceof BasketHold.Granted granted) {
        var quoted = List.of(new BasketHold.Quote(100, 1, 0));
        held = new CheckoutStep.Held(wanted.holdId(), 0, RANDOM, quoted, granted.pools());
        holds.add(held);
      }
      boolean ready = wanted == null || held != null;
      complete &= ready || fault == Fault.TURN_AFTER_DENIED_HOLD;
      if (complete && ready) {
        steps.add(planned.step().apply(held));
      }
    }
    QueueRound plan = round.entry();
    var entry =
        new QueueRound(plan.revision(), plan.draws(), complete ? plan.ends() : List.of(), steps);
    rounds.set(index, new Round(entry, round.returned(), List.of(), holds));
  }

  private void apply(int index) {
    // A draw stays, so that it can be proposed again.
    Round round =
        rounds.get(index).entry().draws().isEmpty() ? rounds.remove(index) : rounds.get(index);
    long from = log.count();
    WaitingRoom room = room();
    List<CheckoutAnswer> answers =
        new QueueRules(log, room, log.writer(0)).decide(round.entry()).answers();
    round.holds().stream()
        .filter(held -> answers.stream().allMatch(answer -> CheckoutRules.releases(held, answer)))
        .forEach(held -> log.releases.addAll(held.holds()));
    checkRecords(from, round.returned());
  }

  private Units stocked() {
    return new Units(setup.stock(), setup.whales() == Whales.PLENTY ? 9 : 1);
  }

  /** The units of the pool that a move takes or returns are those that no exchange keeps. */
  private static Units units(StockMove move) {
    CheckoutRow.Line line = move.lines().getFirst();
    return new Units(
        move.moved(ModelStock.POOL, line.quantity()),
        line.name().equals("Whale") ? line.quantity() : 0);
  }

  /** The units that the records before a number have taken (1) or returned (-1). */
  private Units moved(int direction, long end) {
    return log.records()
        .limit(end)
        .map(JournalRecord::move)
        .filter(move -> move.way().taken() == direction)
        .map(QueueModel::units)
        .reduce(Units.NONE, Units::plus);
  }

  /** Follows the new records with the list of places, and notes a record that is unfair. */
  private void checkRecords(long from, Units returned) {
    for (long number = from; number < log.count(); number++) {
      JournalEntry entry = log.entry(number);
      if (entry instanceof PoolDrawn(Draw draw, _)) {
        places
            .subList(placed, places.size())
            .sort(Comparator.comparing(c -> draw.lot(c.id().toString()), Arrays::compareUnsigned));
        placed = places.size();
      } else if (entry instanceof CheckoutEntry.Waiting(_, CheckoutRow checkout)) {
        places.add(checkout);
        placed = log.made(PoolDrawn.class) > 0 ? places.size() : placed;
      } else if (entry instanceof CheckoutEntry change) {
        int place = places.stream().map(CheckoutRow::id).toList().indexOf(change.checkout().id());
        if (change.way().taken() > 0) {
          checkTurn(change, place, stocked().minus(moved(1, number)).plus(returned));
        } else if (change.checkout().state() == Checkout.State.EXPIRED && !stock.isClosed()) {
          unfair = "a checkout has lost its place";
        }
        if (place >= 0) {
          places.remove(place);
          placed -= place < placed ? 1 : 0;
        }
      }
    }
  }

  /** Units that return while a round is on its way belong to the next one, so they are not free. */
  private void checkTurn(CheckoutEntry turn, int place, Units free) {
    if (turn instanceof CheckoutEntry.Turn && place < 0) {
      unfair = "a checkout that waits no more has a turn";
    } else if (log.made(PoolDrawn.class) == 0) {
      unfair = "a turn has come before the draw";
    } else if (places.subList(0, place < 0 ? places.size() : place).stream()
        .anyMatch(free::cover)) {
      unfair = turn.checkout().customer() + " has passed a checkout that fits";
    }
  }

  @Override
  public @Nullable String violation() {
    if (unfair != null) {
      return unfair;
    }
    if (log.made(PoolDrawn.class) > (stock.isUpcoming() ? 0 : 1)) {
      return "there is a draw without an opening of its own";
    }
    if (stock.tookOutOfTime()) {
      return "a unit was taken outside the sale's times";
    }
    ModelStock rested = log.atRest(stock);
    Units taken = moved(1, log.count()).minus(moved(-1, log.count()));
    long sold = setup.before().contains("t") ? 1 : 0;
    String wrong = stock.imbalance(ModelStock.POOL, taken.places() - sold, sold, rested);
    return wrong != null ? wrong : standstill(rested, stocked().minus(taken));
  }

  /** After all faults, a new leader must go on with the draw, the ends, or the right turn. */
  private @Nullable String standstill(ModelStock rested, Units free) {
    RoundPlanner plan = planner(rested, DUE_MS);
    boolean open = !stock.isUpcoming() && !stock.isClosed();
    boolean drawIsDue = open && log.made(PoolDrawn.class) == 0;
    if (plan.draws(List.of(ModelStock.POOL), () -> "").isEmpty() == drawIsDue) {
      return "a new leader is wrong about the draw";
    }
    plan.serve(0);
    Optional<CheckoutRow> next =
        places.stream().limit(open ? placed : 0).filter(free::cover).findFirst();
    return plan.turns().stream().findFirst().equals(next)
            && plan.ends().size() == (stock.isClosed() ? places.size() : 0)
        ? null
        : "a new leader does not serve the queue";
  }

  @Override
  String content() {
    return log.toString() + stock + rounds + begun + unfair;
  }
}
