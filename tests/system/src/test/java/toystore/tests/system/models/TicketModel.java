package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.ticket.TicketStep;
import toystore.lab.check.ExpectedOrder;
import toystore.lab.check.ExpectedOrder.Cancel;
import toystore.lab.check.ExpectedOrder.Outcome;
import toystore.lab.check.ExpectedOrder.Read;
import toystore.lab.check.ExpectedOrder.Replace;
import toystore.lab.check.ExpectedOrder.Request;
import toystore.lab.check.ExpectedOrder.Scan;
import toystore.lab.check.ExpectedOrder.Shown;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.TicketEvent;
import toystore.sales.order.checkout.CheckoutRules;
import toystore.sales.order.ticket.OrderTickets;
import toystore.sales.order.ticket.RefundRules;
import toystore.sales.order.ticket.TicketIndex;
import toystore.sales.order.ticket.TicketRules;
import toystore.sales.order.ticket.TicketState;

/**
 * One state of the tickets of one order. {@link TicketRules} and {@link RefundRules} make every
 * decision. Each answer, event, ticket and count must be that of {@link ExpectedOrder}, and only a
 * first success may add a record.
 *
 * <p>Each request has its own key, and reaches the log at any time, any number of times, or never.
 * This covers several doors, failovers and late messages. The store begins below the feature level
 * of tickets, where it takes only cancellations without details.
 *
 * <p>The model has neither codes nor roles. That no copy of a request arrives after its refusal was
 * answered follows from the stamps, which {@code LateMessageSearchTest} covers.
 */
final class TicketModel extends SaleModel<TicketModel> {
  record Setup(int quantity, List<Request> requests) {
    Setup(int quantity, Request... requests) {
      this(quantity, List.of(requests));
    }
  }

  private static final BigDecimal PRICE = BigDecimal.TEN;
  private static final Map<String, Integer> PLACES = Map.of("Friday", 2, "Saturday", 1);

  static final List<Setup> SETUPS =
      List.of(
          // One pass at two doors, with a stolen code.
          new Setup(
              1,
              admit(1),
              admit(1),
              undo(1),
              new Scan(1, 0, "Saturday", false),
              new Scan(1, 0, "Sunday", false),
              new Replace(1),
              new Scan(1, 1, "Friday", false),
              new Cancel(units(1).onlyIfUnused()),
              new Cancel(quantity(1))),
          // Which tickets a cancellation takes.
          new Setup(
              3,
              admit(2),
              admit(3),
              undo(3),
              new Cancel(quantity(1)),
              new Cancel(quantity(1)),
              new Cancel(quantity(2).onlyIfUnused()),
              new Cancel(units(2))),
          // Money and labels.
          new Setup(
              2,
              admit(2),
              new Cancel(quantity(1)),
              new Cancel(quantity(1).onlyOnce("called off")),
              new Cancel(RefundRequest.ofAmount(new BigDecimal("3.33")).onlyOnce("called off")),
              new Cancel(RefundRequest.ofAmount(BigDecimal.valueOf(12))),
              new Cancel(units(1, 2).withAmount(BigDecimal.ZERO).withoutPayingBack())),
          // All kinds together.
          new Setup(
              3,
              admit(1),
              admit(3),
              admit(3),
              undo(3),
              new Replace(3),
              new Scan(3, 1, "Friday", false),
              new Cancel(quantity(1)),
              new Cancel(quantity(1).onlyIfUnused()),
              new Cancel(units(3).onlyIfUnused().onlyOnce("returned")),
              new Cancel(RefundRequest.ofAmount(BigDecimal.valueOf(15)))));

  /** Returns the first violation in any setup. */
  static String search() {
    return firstViolation(SETUPS.stream().map(TicketModel::new));
  }

  private final Setup setup;
  private final ModelJournal log;
  private final ExpectedOrder expected;

  /** The outcome of each request that has succeeded, by its place in the setup. */
  private final Map<Integer, Outcome> successes = new TreeMap<>();

  private @Nullable String wrongStep;

  /** Gets each outcome, also if it leads to no new state. */
  private final Consumer<Outcome> outcomes;

  TicketModel(Setup setup) {
    this(setup, _ -> {});
  }

  TicketModel(Setup setup, Consumer<Outcome> outcomes) {
    this.setup = setup;
    this.outcomes = outcomes;
    log = new ModelJournal(ModelStock.product(setup.quantity(), 0));
    expected = new ExpectedOrder(setup.quantity(), PRICE, PLACES);
  }

  private TicketModel(TicketModel from) {
    setup = from.setup;
    outcomes = from.outcomes;
    log = new ModelJournal(from.log);
    expected = new ExpectedOrder(from.expected);
    successes.putAll(from.successes);
  }

  private static Scan admit(int unit) {
    return new Scan(unit, 0, "Friday", false);
  }

  private static Scan undo(int unit) {
    return new Scan(unit, 0, "Friday", true);
  }

  private static RefundRequest quantity(int quantity) {
    return RefundRequest.ofQuantity(quantity, false).evenIfUsed();
  }

  private static RefundRequest units(Integer... units) {
    return RefundRequest.ofUnits(List.of(units), false).evenIfUsed();
  }

  @Override
  TicketModel copy() {
    return new TicketModel(this);
  }

  @Override
  void steps(BiConsumer<String, Consumer<TicketModel>> may) {
    boolean raised = log.level() >= FeatureLevel.TICKETS;
    if (!raised) {
      may.accept("the feature level rises", next -> next.log.writer(0).raise(FeatureLevel.NEWEST));
    }
    for (int key = 0; key < setup.requests().size(); key++) {
      Request request = setup.requests().get(key);
      boolean possible =
          raised
              ? !(request instanceof Scan scan)
                  || scan.replacements() <= ticket(scan.unit()).replacements().size()
              : request instanceof Cancel(RefundRequest terms) && isPlain(terms);
      if (possible) {
        int index = key;
        may.accept("key " + key + ": " + request, next -> next.decide(index, request));
      }
    }
  }

  @Override
  boolean isSameAs(TicketModel before) {
    return wrongStep == null && log.isSameAs(before.log);
  }

  private static boolean isPlain(RefundRequest terms) {
    return terms.equals(quantity(terms.quantity()));
  }

  private void decide(int key, Request request) {
    boolean repeated = successes.containsKey(key);
    Outcome right = repeated ? requireNonNull(successes.get(key)) : expected.decide(request);
    outcomes.accept(right);
    long records = log.count();
    UUID id = new UUID(7, key);
    Refusal.Reason reason =
        switch (request) {
          case Scan(int unit, int code, String at, boolean undo) ->
              change(
                  id, unit, new TicketStep.Scan(code, at, PLACES.getOrDefault(at, 0), undo, null));
          case Replace(int unit) -> change(id, unit, null);
          case Cancel(RefundRequest terms) -> cancel(id, terms);
          case Read _ -> throw new IllegalArgumentException("each state reads all tickets");
        };
    Outcome told = reason == null ? event(id) : new ExpectedOrder.Refused(reason);
    if (!told.equals(right)) {
      wrongStep = "the answer is " + told + " instead of " + right;
    } else if (log.count() - records != (reason == null && !repeated ? 1 : 0)) {
      wrongStep = "a refusal or a repetition has added a record";
    } else if (reason == null) {
      successes.put(key, told);
    }
  }

  /** Returns the reason of the refusal, or null after a success. */
  private Refusal.@Nullable Reason change(UUID id, int unit, TicketStep.@Nullable Scan scan) {
    var entry = new TicketStep(new RequestKey(id, id), 0, setup.quantity(), unit, scan, null, null);
    return switch (new TicketRules(log, log.writer(0)).decide(entry)) {
      case TicketRules.Changed _ -> null;
      case TicketRules.Denied denied -> denied.reason();
      case TicketRules.OtherBody _ -> throw new IllegalStateException("each key has one request");
    };
  }

  /** Returns like {@link #change}. */
  private Refusal.@Nullable Reason cancel(UUID id, RefundRequest asked) {
    Long cents = asked.amount() == null ? null : asked.amount().movePointRight(2).longValueExact();
    RefundDetails terms =
        isPlain(asked)
            ? null
            : new RefundDetails(
                asked.units(), asked.ifUnused(), cents, asked.payBack(), asked.once());
    var cancel =
        new CheckoutRequest.Cancel(
            id, 0, asked.quantity(), false, null, terms, null, !asked.ifUnused());
    var order =
        new OrdersSince.Sale(
            0, new UUID(1, 2), "Pass", setup.quantity(), 100 * PRICE.longValue(), 1);
    var entry = new CheckoutStep(cancel, null, new BoughtOrder(order, null));
    return switch (new CheckoutRules(log, log.writer(0)).decide(entry)) {
      case CheckoutAnswer.Refunded _ -> null;
      case CheckoutAnswer.TooMany _ -> Refusal.Reason.TOO_MANY;
      case CheckoutAnswer.NotRefunded refused -> refused.reason();
      case CheckoutAnswer other -> throw new IllegalStateException(other.toString());
    };
  }

  /** What the feed shows for the request with this key. */
  private Outcome event(UUID id) {
    JournalRecord record = requireNonNull(log.byKey(id));
    if (record.entry() instanceof OrderCancelled made) {
      List<Long> all = log.list(OrderCancelled.indexId(0), -1, Integer.MAX_VALUE);
      return new ExpectedOrder.Refunded(
          made.row(() -> all.indexOf(record.number()) + 1)
              .view(made.cancellation(), made.from(), 0, null, null, null, null));
    }
    FeedEvent event = requireNonNull(record.entry().event("", record.stamp()));
    return new ExpectedOrder.Changed(event.type(), (TicketEvent) event.data());
  }

  private TicketState ticket(int unit) {
    return new OrderTickets(log, 0, setup.quantity()).ticket(unit);
  }

  @Override
  public @Nullable String violation() {
    if (wrongStep != null) {
      return wrongStep;
    }
    List<Shown> tickets =
        IntStream.rangeClosed(1, setup.quantity())
            .mapToObj(this::ticket)
            .map(ticket -> new Shown(ticket.cancelled(), ticket.admissions().stream()))
            .toList();
    for (int unit = 1; unit <= tickets.size(); unit++) {
      if (!tickets.get(unit - 1).equals(expected.decide(new Read(unit)))) {
        return "ticket " + unit + " is wrong: " + tickets.get(unit - 1);
      }
    }
    for (Map.Entry<String, Integer> place : PLACES.entrySet()) {
      String at = place.getKey();
      long in = tickets.stream().filter(ticket -> ticket.admittedAt().contains(at)).count();
      if (!new TicketIndex(log)
          .admitted(at)
          .equals(new AdmissionCount(at, in, in * place.getValue()))) {
        return "the count at " + at + " is wrong";
      }
    }
    return null;
  }

  /** The rules read the cancellations in their order, and the other records only by ticket. */
  @Override
  String content() {
    List<Object> state = new ArrayList<>(List.of(expected, successes, log.level()));
    state.add(String.valueOf(wrongStep));
    IntStream.rangeClosed(1, setup.quantity())
        .mapToObj(this::ticket)
        .forEach(ticket ->
            state.addAll(List.of(ticket.cancelled(), ticket.used(), ticket.admissions())));
    log.records()
        .map(JournalRecord::entry)
        .filter(OrderCancelled.class::isInstance)
        .forEach(state::add);
    return state.toString();
  }
}
