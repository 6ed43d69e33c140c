package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.ExpectedOrder.Effect;
import toystore.lab.check.ExpectedOrder.Outcome;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.TicketEvent;

/**
 * Compares the store's answers about the tickets of a {@link Venue} with the feed. In particular, a
 * ticket must be admitted at most once at each door (promise P14 in docs/internals/correctness.md).
 *
 * <p>The requests about each order must be linearizable. There must be a sequence of these requests
 * that agrees with their start and end times, and for which the model {@link ExpectedOrder}
 * produces exactly the recorded answers and the events of the feed. A request whose outcome is
 * unknown may take effect once, at any time after its start, or never.
 */
public final class TicketLedger {
  /**
   * A request and its answer. The times are values of {@link System#nanoTime}.
   *
   * @param outcome the answer, or null if the client received no answer
   */
  record Call(ExpectedOrder.Request request, @Nullable Outcome outcome, long began, long ended) {}

  /**
   * The numbers of admissions, undos, replaced codes and refunds.
   *
   * @param unknown the number of requests whose outcome is unknown to their client
   * @param refusals the number of refused requests for each reason
   */
  public record Totals(
      long admitted,
      long undone,
      long replaced,
      long refunds,
      long unknown,
      Map<String, Long> refusals) {
    public String text() {
      return String.format(
          Locale.ROOT,
          "tickets: admitted %d, undone %d, replaced %d; refunds: %d; unknown outcomes: %d\nrefused at the door or for a refund: %s",
          admitted,
          undone,
          replaced,
          refunds,
          unknown,
          inWords(refusals));
    }
  }

  static String inWords(Map<String, Long> refusals) {
    return refusals.isEmpty()
        ? "none"
        : refusals.entrySet().stream()
            .map(refusal -> refusal.getKey() + " " + refusal.getValue())
            .collect(Collectors.joining(", "));
  }

  private record TrackedOrder(ExpectedOrder start, List<Effect> feed) {}

  private final Venue venue;
  private final Violations violations;
  private final Map<Long, TrackedOrder> orders = new TreeMap<>();
  private final Map<Long, List<Call>> calls = new HashMap<>();
  private final Map<String, Long> events = new HashMap<>();
  private final Map<String, Long> refusals = new TreeMap<>();
  private final Map<String, Long> sums = new TreeMap<>();
  private long unknown;

  /** Creates a ledger. It must receive the feed's events from the venue's first order on. */
  public TicketLedger(Venue venue, Violations violations) {
    this.venue = venue;
    this.violations = violations;
  }

  Venue venue() {
    return venue;
  }

  /** Returns the order number of each order of the venue's products that the feed has shown. */
  synchronized List<Long> orders() {
    return List.copyOf(orders.keySet());
  }

  synchronized void told(long order, Call call) {
    calls.computeIfAbsent(order, _ -> new ArrayList<>()).add(call);
    if (call.outcome() instanceof ExpectedOrder.Refused refused) {
      refusals.merge(refused.reason().toString(), 1L, Long::sum);
    }
    unknown += call.outcome() == null ? 1 : 0;
  }

  /**
   * Records a feed event that occurs while the tickets are still being sold. The sale must end
   * before the clients send the first request that this ledger checks, such as a scan.
   *
   * <p>This method differs from {@link #saw} only for cancellations. A cancellation that is passed
   * to {@code saw} must match a request that this ledger has recorded. The ledger records no
   * requests during the sale, so this method applies the cancellation to the initial state of the
   * order, without checking it.
   */
  public synchronized void sawDuringSale(FeedEvent event) {
    if (event.data() instanceof Refund made && orders.containsKey(made.orderNumber())) {
      var cancel =
          new ExpectedOrder.Cancel(RefundRequest.ofQuantity(made.quantity(), false).evenIfUsed());
      var _ = trackedOrder(made.orderNumber()).start().decide(cancel);
      addRefund(sums, made.name(), made.quantity(), made.unitPrice().cents() * made.quantity());
    } else {
      saw(event);
    }
  }

  /** Records the next event of the feed. */
  public synchronized void saw(FeedEvent event) {
    switch (event.data()) {
      case Order order when venue.tickets().containsKey(order.name()) -> {
        var start =
            new ExpectedOrder(
                order.quantity(), order.unitPrice().amount(), venue.seatsByDoor(order.name()));
        orders.put(order.number(), new TrackedOrder(start, new ArrayList<>()));
      }
      case Refund made when orders.containsKey(made.orderNumber()) -> {
        trackedOrder(made.orderNumber()).feed().add(new ExpectedOrder.Refunded(made));
        addRefund(sums, made.name(), made.quantity(), cents(made.amount()));
        events.merge(FeedEvent.ORDER_REFUNDED, 1L, Long::sum);
      }
      case TicketEvent made when orders.containsKey(made.orderNumber()) -> {
        trackedOrder(made.orderNumber()).feed().add(new ExpectedOrder.Changed(event.type(), made));
        if (made.at() != null) {
          long sign = event.type().equals(FeedEvent.TICKET_UNDONE) ? -1 : 1;
          addCount(sums, new AdmissionCount(made.at(), sign, sign * requireNonNull(made.places())));
        }
        events.merge(event.type(), 1L, Long::sum);
      }
      default -> {}
    }
  }

  private TrackedOrder trackedOrder(long order) {
    return requireNonNull(orders.get(order));
  }

  static long cents(BigDecimal amount) {
    return amount.movePointRight(2).longValueExact();
  }

  private static void addRefund(Map<String, Long> sums, String product, long units, long cents) {
    sums.merge("cancelled units of " + product, units, Long::sum);
    sums.merge("refunded cents of " + product, cents, Long::sum);
  }

  private static void addCount(Map<String, Long> sums, AdmissionCount count) {
    sums.merge("admitted tickets at " + count.at(), count.tickets(), Long::sum);
    sums.merge(seatsAt(count.at()), count.places(), Long::sum);
  }

  private static String seatsAt(String at) {
    return "admitted seats at " + at;
  }

  /** Returns the number of people who are admitted at the given door, according to the feed. */
  public synchronized long admittedAt(String at) {
    return sums.getOrDefault(seatsAt(at), 0L);
  }

  /**
   * Compares the store's counts of admissions and the refunds in its sales report with the sums
   * that were computed from the feed. Returns a description of each difference.
   *
   * @param counts the store's count of admissions for every door of the venue
   */
  synchronized List<String> wrongSums(List<AdmissionCount> counts, List<SalesRow> report) {
    Map<String, Long> told = new TreeMap<>();
    sums.keySet().forEach(name -> told.put(name, 0L));
    counts.forEach(count -> addCount(told, count));
    report.stream()
        .filter(row -> venue.tickets().containsKey(row.name()))
        .forEach(row -> addRefund(told, row.name(), row.cancelled(), cents(row.refunded())));
    List<String> wrong = new ArrayList<>();
    told.forEach((name, sum) -> {
      long inFeed = sums.getOrDefault(name, 0L);
      if (sum != inFeed) {
        wrong.add("the store counts " + sum + " " + name + ", but the feed has " + inFeed);
      }
    });
    return wrong;
  }

  /**
   * Checks that the requests about each order are linearizable, and returns the totals. Call this
   * method after the clients have ended and the feed has been read to its end.
   */
  synchronized Totals finish() {
    calls.keySet().stream()
        .filter(number -> !orders.containsKey(number))
        .forEach(number -> violations.addLoss("order " + number + " is lost"));
    orders.forEach((number, trackedOrder) -> {
      Search search = new Search();
      if (!search.explains(
          trackedOrder.start(), trackedOrder.feed(), calls.getOrDefault(number, List.of()))) {
        violations.add("order " + number + ": " + search.obstacle);
      }
    });
    return new Totals(
        events.getOrDefault(FeedEvent.TICKET_ADMITTED, 0L),
        events.getOrDefault(FeedEvent.TICKET_UNDONE, 0L),
        events.getOrDefault(FeedEvent.TICKET_REPLACED, 0L),
        events.getOrDefault(FeedEvent.ORDER_REFUNDED, 0L),
        unknown,
        new TreeMap<>(refusals));
  }

  /**
   * Searches for a sequence of one order's requests that explains their answers and the feed's
   * events. The feed fixes the order of all changes, so the search backtracks only when several
   * requests could have caused the same event.
   */
  private static final class Search {
    private int fewestOpen = Integer.MAX_VALUE;

    /** A description of the mismatch that ended the longest sequence that the search has tried. */
    private String obstacle = "";

    boolean explains(ExpectedOrder order, List<Effect> feed, List<Call> open) {
      Call due =
          open.stream()
              .filter(call -> call.outcome() != null)
              .min(Comparator.comparingLong(Call::ended))
              .orElse(null);
      if (due == null && feed.isEmpty()) {
        return true;
      }
      for (int i = 0; i < open.size(); i++) {
        Call call = open.get(i);
        if (due != null && call.began() > due.ended()) {
          continue;
        }
        ExpectedOrder next = new ExpectedOrder(order);
        Outcome expected = next.decide(call.request());
        boolean asTold = expected.equals(call.outcome());
        if (asTold && !(expected instanceof Effect)) {
          // The model gives the recorded answer for this call, and the call changes nothing.
          // Putting the call later in the sequence cannot help, so the search need not backtrack
          // here.
          return explains(order, feed, without(open, i));
        }
        if ((asTold || call.outcome() == null)
            && !feed.isEmpty()
            && expected.equals(feed.getFirst())
            && explains(next, feed.subList(1, feed.size()), without(open, i))) {
          return true;
        }
      }
      if (open.size() < fewestOpen) {
        fewestOpen = open.size();
        obstacle =
            (due == null
                    ? "no request is left"
                    : "%s got %s, and the rules give %s"
                        .formatted(
                            due.request(),
                            due.outcome(),
                            new ExpectedOrder(order).decide(due.request())))
                + (feed.isEmpty()
                    ? "; no event is left"
                    : "; the next event is " + feed.getFirst());
      }
      return false;
    }

    private static List<Call> without(List<Call> calls, int index) {
      List<Call> rest = new ArrayList<>(calls);
      rest.remove(index);
      return rest;
    }
  }
}
