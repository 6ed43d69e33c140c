package toystore.lab.check;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Exchange;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.TicketEvent;

/**
 * Checks the ticket exchanges of a {@link Venue}. After an exchange, the buyer must have the old
 * tickets or the new tickets, never both or neither (promise P16 in docs/internals/correctness.md).
 * The ledger compares the exchanges in the feed with the store's rules, and with the answers and
 * reads of the clients.
 *
 * <p>A refund that cancels no ticket lowers the value of each valid ticket of its order. The
 * clients must keep such refunds so small that no ticket's value falls to zero, because the ledger
 * does not model that case.
 */
public final class ExchangeLedger {
  /**
   * The numbers of completed and refused exchanges.
   *
   * @param inFullHall the number of exchanges for new tickets in the hall (the venue's pool with a
   *     queue) at a time when the hall had no free seat and other checkouts were waiting
   * @param refusals the number of refused exchanges for each reason
   */
  public record Totals(long exchanged, long inFullHall, Map<String, Long> refusals) {
    public String text() {
      return "exchanges: %d, of which %d in a full hall with a queue\nrefused exchanges: %s"
          .formatted(exchanged, inFullHall, TicketLedger.inWords(refusals));
    }
  }

  /** A request for the exchange of one ticket. */
  record RequestedExchange(long order, int unit, List<Basket.Line> lines) {}

  /**
   * The results of three reads that one client made in a row, while the ticket might be exchanged.
   * The client read whether the ticket was valid, then the ids of the buyer's confirmed checkouts,
   * and then again whether the ticket was valid. An exchange puts its new tickets into a new
   * checkout, so the results reveal whether the client saw both the old and the new tickets, or
   * neither.
   */
  record ReadSequence(
      long order, int unit, boolean validBefore, List<String> checkouts, boolean validAfter) {}

  private record Unit(long order, int number) {}

  private final Venue venue;
  private final Violations violations;
  private final PoolStock stock;

  /**
   * The value of each valid ticket in cents, by order number and then by the ticket's unit number.
   */
  private final Map<Long, SortedMap<Integer, Long>> values = new HashMap<>();

  private final Set<Unit> admitted = new HashSet<>();
  private final Set<String> waiting = new HashSet<>();
  private final Map<Unit, Exchange> inFeed = new HashMap<>();
  private final Map<String, Exchange> told = new HashMap<>();
  private final Set<RequestedExchange> undecided = new HashSet<>();
  private final List<ReadSequence> readSequences = new ArrayList<>();
  private final Map<String, Long> refusals = new TreeMap<>();

  /**
   * The cancellation of an exchange's old tickets, while the ledger waits for the rest of that
   * exchange; otherwise null. The feed shows an exchange as this cancellation, directly followed by
   * the checkout with the new tickets.
   */
  private @Nullable Refund pendingCancellation;

  private boolean wasFull;
  private long inFullHall;

  ExchangeLedger(Venue venue, Violations violations) {
    this.venue = venue;
    this.violations = violations;
    this.stock = new PoolStock(venue, violations);
  }

  synchronized void told(Exchange made) {
    told.put(made.checkout().id(), made);
  }

  /**
   * Records that an attempt of an exchange got no answer. The attempt may still take effect at any
   * time.
   */
  synchronized void undecided(RequestedExchange requested) {
    undecided.add(requested);
  }

  /**
   * Records that the store refused an exchange. A refusal because of stock, the queue or a limit is
   * a violation if the new tickets need no more seats than the old ticket.
   *
   * @param product the product of the old ticket
   */
  synchronized void refused(RequestedExchange requested, String product, Refusal.Reason reason) {
    refusals.merge(reason.toString(), 1L, Long::sum);
    Map<String, Long> has = venue.needs(product, 1);
    Map<String, Long> wants = venue.needs(requested.lines());
    boolean grows =
        venue.pools().keySet().stream()
            .anyMatch(pool -> wants.getOrDefault(pool, 0L) > has.getOrDefault(pool, 0L));
    boolean forLackOfSeats =
        switch (reason) {
          case OUT_OF_STOCK, OTHERS_WAITING, LIMIT_EXCEEDED -> true;
          default -> false;
        };
    require(
        grows || !forLackOfSeats,
        requested.order(),
        "an exchange that needs no further seat got " + reason);
  }

  synchronized void recordReads(ReadSequence reads) {
    readSequences.add(reads);
  }

  /** Checks the next event of the feed. */
  synchronized void saw(FeedEvent event) {
    if (pendingCancellation != null
        && !(event.data() instanceof Checkout next
            && next.id().equals(pendingCancellation.exchangedFor()))) {
      requireNoPendingCancellation();
    }
    switch (event.data()) {
      case Checkout now when venue.tickets().containsKey(now.lines().getFirst().name()) ->
          changed(now);
      case Refund made when values.containsKey(made.orderNumber()) -> refunded(made);
      case TicketEvent(long order, int unit, _, _, _, _) when values.containsKey(order) -> {
        require(valid(order).containsKey(unit), order, "a cancelled ticket was admitted");
        admitted.add(new Unit(order, unit));
      }
      default -> {}
    }
  }

  private void requireNoPendingCancellation() {
    if (pendingCancellation != null) {
      require(
          false,
          pendingCancellation.orderNumber(),
          "neither the old nor the new tickets are valid");
    }
    pendingCancellation = null;
  }

  private void changed(Checkout now) {
    Map<String, Long> needs = venue.needs(Venue.lines(now));
    boolean waited = waiting.remove(now.id());
    switch (now.state()) {
      case WAITING -> waiting.add(now.id());
      case RESERVED -> stock.take(needs, now.customer());
      case RELEASED, EXPIRED -> stock.giveBack(waited ? Map.of() : needs, now.customer(), true);
      case CONFIRMED -> confirmed(now, needs.containsKey(venue.hall()));
    }
  }

  private void confirmed(Checkout now, boolean inHall) {
    long total = 0;
    for (Checkout.Line line : now.lines()) {
      long price = 100L * requireNonNull(venue.tickets().get(line.name())).price();
      total += price * line.quantity();
      for (int unit = 1; unit <= line.quantity(); unit++) {
        values.computeIfAbsent(line.orderNumber(), _ -> new TreeMap<>()).put(unit, price);
      }
    }
    Refund old = pendingCancellation;
    pendingCancellation = null;
    if (old != null) {
      long order = old.orderNumber();
      require(
          Objects.equals(now.exchangeOf(), order) && Objects.equals(now.customer(), old.customer()),
          order,
          "the new tickets have gone to another buyer");
      inFeed.put(
          new Unit(order, requireNonNull(old.units()).getFirst()),
          new Exchange(old, now, BigDecimal.valueOf(total, 2).subtract(old.amount())));
      inFullHall += wasFull && inHall ? 1 : 0;
    } else if (now.exchangeOf() != null) {
      require(false, now.exchangeOf(), "both the old and the new tickets are valid");
    }
  }

  private void refunded(Refund made) {
    long order = made.orderNumber();
    long cents = TicketLedger.cents(made.amount());
    SortedMap<Integer, Long> valid = valid(order);
    if (made.quantity() == 0) {
      int count = valid.size();
      valid.replaceAll((unit, value) ->
          value - cents / count - (valid.headMap(unit).size() < cents % count ? 1 : 0));
      return;
    }
    pendingCancellation = made.exchangedFor() == null ? null : made;
    long worth = 0;
    for (int unit : requireNonNull(made.units())) {
      require(valid.containsKey(unit), order, "a ticket was given back twice");
      require(
          pendingCancellation == null || !admitted.contains(new Unit(order, unit)),
          order,
          "an admitted ticket was exchanged");
      worth += requireNonNullElse(valid.remove(unit), 0L);
    }
    require(
        pendingCancellation == null || (cents == worth && !made.payBack()),
        order,
        "wrong money for tickets that were worth " + worth + " cents: " + made);
    wasFull =
        !waiting.isEmpty()
            && stock.takenOfHall() == requireNonNull(venue.pools().get(venue.hall())).quantity();
    stock.giveBack(venue.needs(made.name(), made.quantity()), made.customer(), true);
  }

  /**
   * Makes the final checks. Call this method after the buyers have returned all tickets and the
   * feed has been read to its end.
   *
   * @param takings the net amount that the store's takings show for the exchanges, which all use
   *     the same label in {@code paid_by}. The amount must equal the sum of the price differences
   *     of the exchanges
   */
  synchronized void finish(BigDecimal takings) {
    requireNoPendingCancellation();
    inFeed.forEach(this::compareAnswer);
    told.keySet().forEach(id -> violations.addLoss("the exchange for checkout " + id + " is lost"));
    for (ReadSequence reads : readSequences) {
      Exchange made = inFeed.get(new Unit(reads.order(), reads.unit()));
      if (made != null && reads.checkouts().contains(made.checkout().id())) {
        require(
            !reads.validAfter(), reads.order(), "a reader saw both the old and the new tickets");
      } else if (made != null) {
        require(
            reads.validBefore(), reads.order(), "a reader saw neither the old nor the new tickets");
      }
    }
    values.forEach(
        (order, valid) -> require(valid.isEmpty(), order, "its buyer cannot find a valid ticket"));
    BigDecimal due =
        inFeed.values().stream().map(Exchange::difference).reduce(BigDecimal.ZERO, BigDecimal::add);
    if (due.compareTo(takings) != 0) {
      violations.add("wrong money: the exchanges add up to " + due + ", the takings to " + takings);
    }
  }

  private void compareAnswer(Unit old, Exchange made) {
    Exchange answer = told.remove(made.checkout().id());
    if (answer == null) {
      RequestedExchange requested =
          new RequestedExchange(old.order(), old.number(), Venue.lines(made.checkout()));
      require(undecided.contains(requested), old.order(), "a refused exchange has taken effect");
    } else {
      require(
          answer.checkout().equals(made.checkout())
              && answer.difference().compareTo(made.difference()) == 0,
          old.order(),
          "wrong money or tickets: the answer was " + answer + ", but the feed has " + made);
    }
  }

  synchronized Totals totals() {
    return new Totals(inFeed.size(), inFullHall, new TreeMap<>(refusals));
  }

  private SortedMap<Integer, Long> valid(long order) {
    return requireNonNull(values.get(order));
  }

  private void require(boolean holds, long order, String otherwise) {
    if (!holds) {
      violations.add("order " + order + ": " + otherwise);
    }
  }
}
