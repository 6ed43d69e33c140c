package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.Tickets;
import toystore.internal.time.Deadline;
import toystore.lab.check.ExpectedOrder.Outcome;
import toystore.lab.check.ExpectedOrder.Request;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.Ticket;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Sends requests about tickets and reads the feed, and passes the answers and the events to a
 * {@link TicketLedger}. At the end, it also checks the state of each ticket, the store's counts of
 * admissions, and the refunds in the sales report against the feed.
 */
final class TicketChecker implements AutoCloseable {
  private static final int READERS = 8;

  /**
   * How long the final check waits for the store's counts to agree with the feed. The counts may
   * lag by 2 s, and a request whose outcome is unknown may take effect during the check.
   */
  private static final Duration COUNTS_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /**
   * A request that was sent, with its key and its outcome. The outcome is null if it is unknown.
   */
  record Sent(long order, Request request, String key, @Nullable Outcome outcome) {}

  private record Unit(long order, int number) {}

  private final Venue venue;
  private final TicketLedger ledger;
  private final Violations violations;
  private final CheckoutChecker clients;

  /** All codes of each ticket, oldest first. */
  private final Map<Unit, CopyOnWriteArrayList<String>> codes = new ConcurrentHashMap<>();

  private final Map<Long, String> proofs = new ConcurrentHashMap<>();

  TicketChecker(List<String> frontEnds, TicketLedger ledger, Violations violations)
      throws InterruptedException {
    this.venue = ledger.venue();
    this.ledger = ledger;
    this.violations = violations;
    this.clients = new CheckoutChecker(frontEnds, violations, ledger::saw);
  }

  /**
   * Returns the checker that provides the connections to the store and runs the client threads.
   * {@link #finish} waits for these threads.
   */
  CheckoutChecker clients() {
    return clients;
  }

  /**
   * Reads the tickets of an order. The first read remembers their codes, and later reads check that
   * each ticket has its latest known code. No code of the order may be replaced during this call.
   */
  List<Ticket> read(Sales sales, long order) throws InterruptedException {
    String proof =
        proofs.containsKey(order) ? null : clients.store(0).order(order).orElseThrow().proof();
    if (proof != null) {
      proofs.put(order, proof);
    }
    long began = System.nanoTime();
    List<Ticket> tickets = sales.tickets().ofOrder(order, proofs.get(order));
    for (Ticket ticket : tickets) {
      List<String> known =
          codes.computeIfAbsent(
              new Unit(order, ticket.unit()),
              _ -> new CopyOnWriteArrayList<>(List.of(ticket.code())));
      if (!known.getLast().equals(ticket.code())) {
        violations.add("ticket " + ticket.unit() + " of order " + order + " has another code");
      }
      shown(ticket, began);
    }
    return tickets;
  }

  /**
   * Calls {@link #read} for each order of the venue that the feed has shown, and returns all
   * tickets.
   */
  List<Ticket> readAll() throws InterruptedException {
    Queue<Long> orders = new ConcurrentLinkedQueue<>(ledger.orders());
    Queue<Ticket> tickets = new ConcurrentLinkedQueue<>();
    var _ =
        ParallelTasks.forEach(
            IntStream.range(0, READERS).boxed().toList(),
            reader -> {
              for (Long order = orders.poll(); order != null; order = orders.poll()) {
                tickets.addAll(read(clients.sales(reader), order));
              }
              return reader;
            });
    return List.copyOf(tickets);
  }

  private CopyOnWriteArrayList<String> codes(long order, int unit) {
    return requireNonNull(codes.get(new Unit(order, unit)));
  }

  int replacements(long order, int unit) {
    return codes(order, unit).size() - 1;
  }

  /**
   * Sends a request with a new key, and records it with its outcome in the ledger.
   *
   * <p>The caller must not send two replacements of the same ticket's code concurrently. This
   * checker numbers a ticket's codes in the order in which the answers arrive, and concurrent
   * answers could arrive in the wrong order.
   *
   * @param frontEndNumber the number of the preferred front end
   * @param timeLimit the time after which the request is abandoned with an unknown outcome, or null
   *     if a missing answer is a violation
   */
  Sent send(int frontEndNumber, long order, Request request, @Nullable Duration timeLimit)
      throws InterruptedException {
    String key = UUID.randomUUID().toString();
    Sales sales =
        timeLimit == null
            ? clients.sales(frontEndNumber)
            : clients.store(frontEndNumber, timeLimit).sales();
    Deadline firstRequest = Deadline.in(Shopper.ATTEMPT_TIMEOUT);
    long began = System.nanoTime();
    Outcome outcome = null;
    try {
      outcome = ask(sales.tickets(), order, request, key);
    } catch (StoreException e) {
      if (timeLimit == null || !e.temporary()) {
        throw e;
      }
    }
    long ended = System.nanoTime();
    ledger.told(order, new TicketLedger.Call(request, outcome, began, ended));
    if (outcome instanceof ExpectedOrder.Refused && firstRequest.passed()) {
      ledger.told(order, new TicketLedger.Call(request, null, began, ended));
    }
    return new Sent(order, request, key, outcome);
  }

  /**
   * Repeats a successful request with the same key, and checks that the outcome is the same. If the
   * request took effect a second time, the ledger would find an extra event in the feed.
   */
  void repeat(int frontEndNumber, Sent first) throws InterruptedException {
    Outcome again =
        ask(clients.sales(frontEndNumber).tickets(), first.order(), first.request(), first.key());
    if (!again.equals(first.outcome())) {
      violations.add("the repetition of " + first + " got " + again);
    }
  }

  private Outcome ask(Tickets store, long order, Request request, String key)
      throws InterruptedException {
    long began = System.nanoTime();
    try {
      return switch (request) {
        case ExpectedOrder.Scan(int unit, int replacements, String at, boolean undo) -> {
          String code = codes(order, unit).get(replacements);
          Ticket ticket = undo ? store.undo(code, at, key) : store.admit(code, at, key);
          shown(ticket, began);
          String type = undo ? FeedEvent.TICKET_UNDONE : FeedEvent.TICKET_ADMITTED;
          yield new ExpectedOrder.Changed(type, ticket.unit(), at, ticket.places());
        }
        case ExpectedOrder.Replace(int unit) -> {
          Ticket ticket = store.replace(order, proofs.get(order), unit, key);
          shown(ticket, began);
          codes(order, unit).addIfAbsent(ticket.code());
          yield new ExpectedOrder.Changed(FeedEvent.TICKET_REPLACED, ticket.unit(), null, null);
        }
        case ExpectedOrder.Cancel(RefundRequest details) ->
            new ExpectedOrder.Refunded(store.refund(order, proofs.get(order), details, key));
        case ExpectedOrder.Read(int unit) ->
            view(store.ofOrder(order, proofs.get(order)).get(unit - 1));
      };
    } catch (StoreException e) {
      Refusal refusal = e.refusal();
      if (refusal == null) {
        throw e;
      }
      if (refusal.ticket() != null) {
        shown(refusal.ticket(), began);
      }
      return new ExpectedOrder.Refused(refusal.reason());
    }
  }

  /**
   * Records the state of a ticket that came with an answer, so that the ledger checks this state
   * too. The ledger treats it as the result of a read that lasted from {@code began} until now.
   */
  private void shown(Ticket ticket, long began) {
    var read = new ExpectedOrder.Read(ticket.unit());
    ledger.told(
        ticket.orderNumber(), new TicketLedger.Call(read, view(ticket), began, System.nanoTime()));
  }

  private static Outcome view(Ticket ticket) {
    return new ExpectedOrder.Shown(
        ticket.state() == Ticket.State.CANCELLED, ticket.admissions().stream());
  }

  /** Waits for the clients, and makes the final checks. */
  TicketLedger.Totals finish() throws InterruptedException {
    clients.awaitShoppers();
    clients.start(shopper -> {
      clients.catchUp();
      var _ = readAll();
      compareSums(shopper.sales());
    });
    var _ = clients.finish();
    return ledger.finish();
  }

  private void compareSums(Sales sales) throws InterruptedException {
    List<String> doors =
        venue.tickets().keySet().stream()
            .flatMap(product -> venue.seatsByDoor(product).keySet().stream())
            .distinct()
            .toList();
    SalesQuery all = new SalesQuery(SalesQuery.By.PRODUCT, null, null, ZoneOffset.UTC);
    Deadline settled = Deadline.in(COUNTS_TIMEOUT);
    while (true) {
      boolean lastTry = settled.passed();
      clients.catchUp();
      List<AdmissionCount> counts = new ArrayList<>();
      for (String at : doors) {
        counts.add(sales.tickets().admitted(at));
      }
      List<String> wrong = ledger.wrongSums(counts, sales.report(all));
      if (wrong.isEmpty() || lastTry) {
        wrong.forEach(violations::add);
        return;
      }
      settled.pause(POLL_INTERVAL);
    }
  }

  @Override
  public void close() {
    clients.close();
  }
}
