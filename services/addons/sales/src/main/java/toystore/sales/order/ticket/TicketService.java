package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNullElse;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.catalog.UsesChange;
import toystore.internal.stored.journal.TicketSecret;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.ticket.TicketStep;
import toystore.internal.text.ProductName;
import toystore.internal.time.Deadline;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.LeaderTasks;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.message.TicketRequest;

/**
 * Decides admissions, undos and replacements while this replica leads. The leader verifies the
 * ticket codes, and then proposes one log entry for the whole batch, to which the replicas apply
 * the {@link TicketRules}. This also works while the catalog is down.
 */
public final class TicketService {
  private static final TicketAnswer OTHER_BODY =
      new TicketAnswer.Failed(ApiException.keyReused().problem());

  private final OrderLog log;
  private final OrderProposer proposer;
  private final TicketFeature tickets;
  private final Doors doors;

  /**
   * A request whose ticket exists: its position in the batch, the ticket's order and pools, and its
   * step for the log entry.
   */
  private record Found(int position, LoggedOrder order, List<PoolUse> uses, TicketStep step) {}

  public TicketService(OrderLog log, OrderProposer proposer, Doors doors) {
    this.doors = doors;
    this.log = log;
    this.proposer = proposer;
    this.tickets = log.feature(TicketFeature.class);
  }

  public void start(LeaderTasks tasks) {
    tasks.repeat(
        () -> {
          chooseSecret();
          return false;
        },
        () -> {});
  }

  /** Creates the store's secret for ticket codes and commits it, unless the store has one. */
  public void chooseSecret() throws Exception {
    if (!tickets.hasSecret()) {
      SecureRandom random = new SecureRandom();
      proposer.setSecret(
          new TicketSecret(
              new UUID(random.nextLong(), random.nextLong()),
              new UUID(random.nextLong(), random.nextLong())));
    }
  }

  /**
   * Returns one answer for each request. If this method throws, the outcome of every request is
   * unknown.
   */
  public List<TicketAnswer> decide(List<TicketRequest> requests, Deadline deadline)
      throws Exception {
    TicketCodes codes = tickets.codes();
    TicketAnswer[] answers = new TicketAnswer[requests.size()];
    List<Found> found = find(requests, codes, answers);
    if (found.size() < requests.size()) {
      // If this replica has lost its leadership without noticing, it may lack the newest orders and
      // codes. So confirm that it still leads, and search again, before reporting an unknown
      // ticket.
      proposer.awaitEarlierEntries(deadline.timeLimit());
      found = find(requests, codes, answers);
    }
    if (!found.isEmpty()) {
      List<TicketStep> steps = new ArrayList<>();
      for (Found one : found) {
        steps.add(atDoor(one));
      }
      List<?> outcomes = proposer.changeTickets(steps, deadline.timeLimit());
      for (int i = 0; i < found.size(); i++) {
        Found one = found.get(i);
        answers[one.position()] =
            answer(requests.get(one.position()), one, (TicketRules.Outcome) outcomes.get(i), codes);
      }
    }
    return List.of(answers);
  }

  /**
   * Returns the request's step, completed with the number of people that the ticket admits at the
   * scanned door. That number is 0 if the ticket is not valid at this door. The leader does not
   * refuse such a scan itself, because the scan may be a retry of an earlier successful scan. Only
   * the {@link TicketRules} can tell that from its key.
   *
   * <p>The step of an undo is returned unchanged, so that an undo still works after the pool has
   * stopped admitting tickets.
   */
  private TicketStep atDoor(Found found) throws InterruptedException {
    TicketStep step = found.step();
    TicketStep.Scan scan = step.scan();
    if (scan == null || scan.undo()) {
      return step;
    }
    List<PoolUse> ticketDoors =
        Door.doorsOfTicket(product(found.order()), found.uses(), doors.current());
    return new TicketStep(
        step.key(),
        step.order(),
        step.quantity(),
        step.unit(),
        new TicketStep.Scan(
            scan.replacements(),
            scan.at(),
            UsesChange.unitsOfPool(ticketDoors, scan.at()),
            false,
            null),
        step.by(),
        null);
  }

  /**
   * Looks up the ticket of each request, and returns the requests whose ticket exists. The errors
   * of the other requests are stored in {@code answers}.
   */
  private List<Found> find(
      List<TicketRequest> requests, TicketCodes codes, TicketAnswer[] answers) {
    FullOrders views = new FullOrders(log.journal());
    List<Found> found = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      TicketRequest request = requests.get(i);
      try {
        LoggedOrder order = orderOf(request);
        List<PoolUse> uses =
            request instanceof TicketRequest.Scan
                ? requireNonNullElse(views.bought(order).uses(), List.of())
                : List.of();
        TicketStep.Scan scan =
            request instanceof TicketRequest.Scan asked
                ? new TicketStep.Scan(
                    codes.replacementsBefore(asked.code(), order, log.journal()),
                    asked.at(),
                    asked.at().equals(product(order))
                        ? 1
                        : UsesChange.unitsOfPool(uses, asked.at()),
                    asked.undo(),
                    admissionOf(asked))
                : null;
        found.add(
            new Found(
                i,
                order,
                uses,
                new TicketStep(
                    request.key(),
                    order.number(),
                    order.quantity(),
                    request.unit(),
                    scan,
                    request.by(),
                    null)));
      } catch (ApiException e) {
        if (e.status() >= 500) {
          throw e;
        }
        answers[i] = new TicketAnswer.Failed(e.problem());
      }
    }
    return found;
  }

  /**
   * Returns the time of the admission that an undo refers to, or null for the current admission. It
   * returns null until the feature level shows that all replicas know this field, because an older
   * replica would halt on a log entry that has it.
   */
  private @Nullable String admissionOf(TicketRequest.Scan scan) {
    return log.journal().level() < FeatureLevel.SAFE_RESCUES ? null : scan.admission();
  }

  private LoggedOrder orderOf(TicketRequest request) {
    LoggedOrder order = log.lookup().kept(request.order());
    if (order != null && request.unit() <= order.quantity()) {
      return order;
    }
    if (request instanceof TicketRequest.Scan) {
      throw TicketCode.unknown();
    }
    throw order == null
        ? ApiException.notFound("order not found", Long.toString(request.order()), null)
        : ApiException.notFound(
            "the order has only " + order.quantity() + " tickets",
            Integer.toString(request.unit()),
            null);
  }

  private static String product(LoggedOrder order) {
    return ProductName.canonical(order.name());
  }

  private static TicketAnswer answer(
      TicketRequest request, Found found, TicketRules.Outcome outcome, TicketCodes codes) {
    TicketStep.Scan scan = found.step().scan();
    return switch (outcome) {
      case TicketRules.Changed(TicketState ticket, boolean replayed) ->
          new TicketAnswer.Done(
              view(request, found.order(), ticket, codes, scan == null ? null : scan.places()),
              replayed);
      case TicketRules.Denied(Refusal.Reason reason, TicketState ticket) ->
          new TicketAnswer.Refused(reason, view(request, found.order(), ticket, codes, null));
      case TicketRules.OtherBody _ -> OTHER_BODY;
    };
  }

  /**
   * Returns the ticket as the client sees it. The answer to a scan always shows the scanned code.
   * If that code was replaced, the answer must not reveal the new code, because the sender may have
   * stolen the old one.
   */
  private static Ticket view(
      TicketRequest request,
      LoggedOrder order,
      TicketState ticket,
      TicketCodes codes,
      @Nullable Integer seats) {
    TicketCode code =
        request instanceof TicketRequest.Scan scan
            ? scan.code()
            : codes.current(order, request.unit(), ticket);
    return ticket.view(code, order, seats);
  }
}
