package toystore.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.Exchange;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.Payout;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Ticket;
import toystore.protocol.codec.Json;

/**
 * Tickets, the door and refunds; see {@link Sales#tickets}. The methods repeat and fail like those
 * of {@link Sales}. A refusal at the door has the ticket in {@link Refusal#ticket}. Thread-safe.
 *
 * <p>After a restore, a number can name another buyer's order. So give a write the proof from the
 * answer to the sale. Another order then refuses it with {@link Refusal.Reason#WRONG_ORDER}. A
 * write to such a number without a proof fails with status 428.
 */
public final class Tickets {
  private final Sales requests;

  Tickets(Sales requests) {
    this.requests = requests;
  }

  /** All tickets of a checkout. The list is empty unless it is confirmed. */
  public List<Ticket> ofCheckout(String id) throws InterruptedException {
    return requests.allPages(ApiPaths.checkout(id) + ApiPaths.TICKETS, null, Ticket.class);
  }

  /** One page of the tickets of a checkout. */
  public Sales.Page<Ticket> ofCheckout(String id, @Nullable String after, int limit)
      throws InterruptedException {
    return page(ApiPaths.checkout(id), after, limit);
  }

  /** All tickets of an order. */
  public List<Ticket> ofOrder(long order) throws InterruptedException {
    return requests.allPages(order(order) + ApiPaths.TICKETS, null, Ticket.class);
  }

  /** One page of the tickets of an order, which can have a million. */
  public Sales.Page<Ticket> ofOrder(long order, @Nullable String after, int limit)
      throws InterruptedException {
    return page(order(order), after, limit);
  }

  private Sales.Page<Ticket> page(String owner, @Nullable String after, int limit)
      throws InterruptedException {
    return requests.get(
        ApiPaths.withQuery(owner + ApiPaths.TICKETS, Sales.given("after", after, "limit", limit)),
        Sales.page(Ticket.class));
  }

  /** Reads a ticket without using it. */
  public Ticket ticket(String code) throws InterruptedException {
    return requests.get(ApiPaths.ticket(code), Sales.one(Ticket.class));
  }

  /**
   * Lets the holder of a code in, once for each key.
   *
   * @param at a pool of the ticket, or its product if it took no units of a pool
   */
  public Ticket admit(String code, String at, String key) throws InterruptedException {
    return requests.write(
        ApiPaths.ADMISSIONS, Map.of("code", code, "at", at), key, Sales.one(Ticket.class));
  }

  /** Lets a ticket be admitted at a place again, once for each key. */
  public Ticket undo(String code, String at, String key) throws InterruptedException {
    return requests.write(
        ApiPaths.ADMISSIONS,
        Map.of("code", code, "at", at, "undo", true),
        key,
        Sales.one(Ticket.class));
  }

  /** Gives a ticket a new code, once for each key. The old one no longer gets in. */
  public Ticket replace(long order, int unit, String key) throws InterruptedException {
    return replace(order, null, unit, key);
  }

  /** Like {@link #replace(long, int, String)}, but only if the order has this proof. */
  public Ticket replace(long order, @Nullable String proof, int unit, String key)
      throws InterruptedException {
    return requests.write(
        order(order) + ApiPaths.TICKETS + "/" + unit + "/replace",
        Map.of(),
        key,
        proof,
        Sales.one(Ticket.class));
  }

  /** How many are admitted at a place now. */
  public AdmissionCount admitted(String at) throws InterruptedException {
    return requests.get(
        ApiPaths.withQuery(ApiPaths.ADMISSIONS, Map.of("at", at)), Sales.one(AdmissionCount.class));
  }

  /** Cancels tickets of an order, or gives money back, once for each key. */
  public Refund refund(long order, RefundRequest request, String key) throws InterruptedException {
    return refund(order, null, request, key);
  }

  /** Like {@link #refund(long, RefundRequest, String)}, but only if the order has this proof. */
  public Refund refund(long order, @Nullable String proof, RefundRequest request, String key)
      throws InterruptedException {
    ObjectNode body = Json.mapper().valueToTree(request);
    if (request.amount() != null) {
      // The tree would drop the zeros at the end.
      body.put("amount", request.amount());
    }
    if (request.payBack() && request.paidBy() == null) {
      // With the field, the shop would also pay back what staff took.
      body.remove("pay_back");
    }
    return requests.write(
        order(order) + ApiPaths.CANCELLATIONS, body, key, proof, Sales.one(Refund.class));
  }

  /**
   * Cancels tickets of an order and buys new ones in one step, once for each key. The caller
   * collects or returns the difference.
   */
  public Exchange exchange(long order, ExchangeRequest request, String key)
      throws InterruptedException {
    return exchange(order, null, request, key);
  }

  /** Like the exchange without a proof, but only if the order has this one. */
  public Exchange exchange(long order, @Nullable String proof, ExchangeRequest request, String key)
      throws InterruptedException {
    return requests.write(
        order(order) + ApiPaths.EXCHANGES, request, key, proof, Sales.one(Exchange.class));
  }

  /** All cancellations of an order with all their fields, oldest first. */
  public List<Refund> refunds(long order) throws InterruptedException {
    return requests.allPages(order(order) + ApiPaths.CANCELLATIONS, "all", Refund.class);
  }

  /**
   * Whether the programs that pay this store's refunds obey {@code amount} and {@code pay_back}:
   * the store began with release 1.2.0 or later, or has the setting {@code office.amounts}.
   */
  public boolean allowsAmounts() throws InterruptedException {
    return requests
        .get(ApiPaths.REFUND_OPTIONS, Sales.one(JsonNode.class))
        .path("amounts")
        .asBoolean();
  }

  /** What staff owe for an order, and what they have paid. */
  public Payout.Account payouts(long order) throws InterruptedException {
    return requests.get(order(order) + ApiPaths.PAYOUTS, Sales.one(Payout.Account.class));
  }

  /** Records that an order got all that it is owed, once for each key. */
  public Payout payOut(long order, String paidBy, String key) throws InterruptedException {
    return payOut(order, null, paidBy, key);
  }

  /** Like {@link #payOut(long, String, String)}, but only if the order has this proof. */
  public Payout payOut(long order, @Nullable String proof, String paidBy, String key)
      throws InterruptedException {
    return requests.write(
        order(order) + ApiPaths.PAYOUTS,
        Map.of("paid_by", paidBy),
        key,
        proof,
        Sales.one(Payout.class));
  }

  private static String order(long number) {
    return ApiPaths.ORDERS + "/" + number;
  }
}
