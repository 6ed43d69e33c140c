package toystore.order;

import static java.util.Objects.requireNonNull;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.node.access.Access;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeRoutes;
import toystore.node.http.RequestParameters;
import toystore.node.limit.Bulkhead;
import toystore.node.replica.ReadGuard;
import toystore.node.replica.Replica;
import toystore.order.log.FeedReader;
import toystore.order.log.OrderLog;
import toystore.order.sale.Journal;
import toystore.order.sale.JournalRows;
import toystore.order.sale.JournalTables;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FailureText;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.InputLimits;
import toystore.protocol.codec.Json;
import toystore.protocol.sale.ByteBudget;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SalePaths;
import toystore.protocol.sale.SaleRecord;
import toystore.protocol.sale.SaleRequest;
import toystore.protocol.sale.StockMove;
import toystore.tls.PeerRole;

/** The endpoints of an order replica for checkouts, cancellations and the feed. */
final class SaleRoutes {
  /** A listing looks at no more checkouts than this, so that it ends soon if few match. */
  private static final int MAX_SCANNED = 2_000;

  private final ReadGuard guard;
  private final OrderLog log;
  private final Journal.View journal;
  private final SaleService service;
  private final ClientKeys keys;
  private final SaleUpgrade upgrade;
  private final Duration timeout;

  /** A page of the largest checkouts needs several megabytes. */
  private final Bulkhead reads = new Bulkhead(2, "reads of checkouts");

  SaleRoutes(
      Replica<OrderLog> replica,
      SaleService service,
      ClientKeys keys,
      SaleUpgrade upgrade,
      Duration timeout) {
    this.guard = replica.readGuard();
    this.log = replica.state();
    this.journal = log.journal();
    this.service = service;
    this.keys = keys;
    this.upgrade = upgrade;
    this.timeout = timeout;
  }

  NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .message(
            SalePaths.REQUESTS,
            SaleRequest.Batch.class,
            Set.of(PeerRole.FRONTEND),
            guard.leaderOnly(this::decide))
        .message(
            SalePaths.MOVES,
            StockMove.Since.class,
            Set.of(PeerRole.CATALOG),
            guard.leaderOnly(this::moves))
        .get(ApiPaths.CHECKOUTS + "/{id}", read(this::checkout))
        .get(ApiPaths.CHECKOUTS, read(this::checkouts))
        .get(ApiPaths.ORDERS + "/{number}" + ApiPaths.CANCELLATIONS, read(this::cancellations))
        .get(ApiPaths.EVENTS, read(this::events))
        .get(ApiPaths.RESTORES, this::restores)
        .get(SalePaths.JOURNAL, this::records)
        .get(
            Access.NODE,
            SalePaths.KNOWN,
            (request, response) -> ApiResponses.sendJson(request, response, true));
  }

  private SaleAnswer.Batch decide(SaleRequest.Batch batch) throws Exception {
    Deadline deadline = Deadline.in(Duration.ofMillis(batch.budgetMs()));
    upgrade.require();
    try {
      return new SaleAnswer.Batch(
          keys.sell(batch.requests(), own -> service.decide(own, deadline)));
    } catch (IOException | ApiException e) {
      return new SaleAnswer.Batch(
          Collections.nCopies(
              batch.requests().size(), new SaleAnswer.Undecided(FailureText.reason(e))));
    }
  }

  private StockMove.Page moves(StockMove.Since since) throws Exception {
    guard.awaitAllCommitted(timeout);
    return journal.moves(since.from(), journal.count());
  }

  private void restores(ServerRequest request, ServerResponse response) throws Exception {
    guard.awaitAllCommitted(timeout);
    if (journal.endsWithRestore()) {
      throw ApiException.unavailable("the restored store is starting");
    }
    ApiResponses.sendJson(request, response, journal.restores());
  }

  /** Returns the records that this replica has now, so that replicas can be compared. */
  private void records(ServerRequest request, ServerResponse response) throws Exception {
    long from = RequestParameters.number(request, "from", 0);
    ApiResponses.sendMessage(
        request,
        response,
        reads.run(() -> new SaleRecord.Page(journal.page(from, journal.count()))));
  }

  /**
   * What a client gets.
   *
   * @param next the value of {@code after} for the next page, or null if there is none
   */
  private record Found(Object data, @Nullable String next) {}

  @FunctionalInterface
  private interface Query {
    Found run(ServerRequest request) throws Exception;
  }

  /** Any replica answers a query once it has applied all committed entries. */
  private Handler read(Query query) {
    return (request, response) -> {
      guard.awaitAllCommitted(timeout);
      ApiResponses.sendEncoded(request, response, reads.run(() -> Json.toJson(query.run(request))));
    };
  }

  private Found checkout(ServerRequest request) {
    return new Found(find(request.path().pathParameters().get("id")).view(log.nowMs()), null);
  }

  private CheckoutRow find(String id) {
    CheckoutRow checkout = journal.checkout(InputLimits.checkoutId(id));
    if (checkout == null) {
      throw new ApiException(404, "checkout not found");
    }
    return checkout;
  }

  private Found checkouts(ServerRequest request) throws Exception {
    String customer = RequestParameters.text(request, "customer");
    String reference = RequestParameters.text(request, "reference");
    String state = RequestParameters.text(request, "state");
    String next = RequestParameters.text(request, "after");
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE);
    long after =
        next == null
            ? -1
            : next.matches("[0-9]{1,18}") ? Long.parseLong(next) : find(next).number();
    if (customer == null && reference == null) {
      var _ = Deadline.in(timeout).await(log.journalWritten(0));
    }
    List<Long> numbers =
        reference != null
            ? journal.list(JournalRows.withReference(reference), after, MAX_SCANNED)
            : customer != null
                ? journal.list(JournalRows.withCustomer(customer), after, MAX_SCANNED)
                : journal.open(after, MAX_SCANNED).stream()
                    .map(JournalTables.Open::number)
                    .toList();
    List<Checkout> page = new ArrayList<>();
    ByteBudget budget = new ByteBudget();
    for (long number : numbers) {
      SaleRecord now = requireNonNull(journal.latest(number));
      if (!budget.admits(now.bytes())) {
        return new Found(page, next);
      }
      CheckoutRow checkout = now.kind() == SaleRecord.Kind.PURCHASED ? null : now.checkout();
      if (checkout != null
          && (customer == null || customer.equals(checkout.customer()))
          && (state == null || state.equals(checkout.state().toString()))) {
        if (page.size() == limit) {
          return new Found(page, next);
        }
        page.add(checkout.view(log.nowMs()));
      }
      next = checkout == null ? Long.toString(number) : checkout.id().toString();
    }
    return new Found(page, numbers.size() < MAX_SCANNED ? null : next);
  }

  private Found cancellations(ServerRequest request) {
    long order = RequestParameters.orderNumber(request);
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE, FeedEvent.MAX_PAGE);
    if (order >= log.head().orders()) {
      throw ApiException.notFound("order not found", Long.toString(order), null);
    }
    UUID name = JournalRows.cancellationsOf(order);
    if (journal.value(name) == 0) {
      log.lookup().requireKept(order);
      return new Found(List.of(), null);
    }
    List<Long> numbers = journal.list(name, RequestParameters.after(request), limit + 1);
    List<Cancellation> page =
        numbers.stream()
            .limit(limit)
            .map(
                number ->
                    requireNonNull(requireNonNull(journal.record(number)).cancelled())
                        .cancellation())
            .toList();
    return new Found(page, numbers.size() > limit ? numbers.get(limit - 1).toString() : null);
  }

  private Found events(ServerRequest request) {
    FeedReader feed = new FeedReader(log, RequestParameters.text(request, "after"));
    return new Found(feed.next(RequestParameters.limit(request, FeedEvent.MAX_PAGE)), feed.id());
  }
}
