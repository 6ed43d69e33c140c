package toystore.client;

import static toystore.client.Calls.one;
import static toystore.client.Calls.page;
import static toystore.client.Calls.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;
import toystore.client.internal.ApiJson;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.Exchange;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.Payout;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;

/**
 * Tickets, the door and refunds; see {@link Sales#tickets}. The methods repeat and fail like those
 * of {@link Sales}. A refusal at the door has the ticket in {@link Refusal#ticket}. Thread-safe.
 *
 * <p>After a restore, a number can name another buyer's order. So give a write, and the list of an
 * order's tickets, the proof from the answer to the sale. Another order then refuses the call with
 * {@link Refusal.Reason#WRONG_ORDER}. With the proof null, a write to such a number fails with
 * status 428, and the list has empty codes.
 */
public final class Tickets {
  private final Calls calls;

  Tickets(Calls calls) {
    this.calls = calls;
  }

  /** All tickets of a checkout. The list is empty unless it is confirmed. */
  public List<Ticket> ofCheckout(String id) throws InterruptedException {
    return calls.all(Sales.checkoutPath(id) + "/tickets", Ticket.class);
  }

  /** One page of the tickets of a checkout. */
  public Page<Ticket> ofCheckout(String id, @Nullable String after, int limit)
      throws InterruptedException {
    return pageOf(Sales.checkoutPath(id), null, after, limit);
  }

  /** All tickets of an order. Their codes are empty if a lost order may have had its number. */
  public List<Ticket> ofOrder(long order) throws InterruptedException {
    return ofOrder(order, null);
  }

  /** All tickets of the order that has this number and this proof. */
  public List<Ticket> ofOrder(long order, @Nullable String proof) throws InterruptedException {
    return calls.all(order(order) + "/tickets", proof, Ticket.class);
  }

  /** One page of the tickets of an order, which can have a million. */
  public Page<Ticket> ofOrder(long order, @Nullable String proof, @Nullable String after, int limit)
      throws InterruptedException {
    return pageOf(order(order), proof, after, limit);
  }

  private Page<Ticket> pageOf(
      String owner, @Nullable String proof, @Nullable String after, int limit)
      throws InterruptedException {
    return calls.get(
        query(owner + "/tickets", "after", after, "limit", limit), proof, page(Ticket.class));
  }

  /** Reads a ticket without using it. */
  public Ticket ticket(String code) throws InterruptedException {
    return calls.get(Calls.below("/tickets", code, "the code of a ticket"), one(Ticket.class));
  }

  /**
   * Lets the holder of a code in, once for each key.
   *
   * @param at a pool of the ticket, or its product if it took no units of a pool
   */
  public Ticket admit(String code, String at, String key) throws InterruptedException {
    return calls.write("/admissions", Map.of("code", code, "at", at), null, key, one(Ticket.class));
  }

  /** Lets a ticket be admitted at a place again, once for each key. */
  public Ticket undo(String code, String at, String key) throws InterruptedException {
    return calls.write(
        "/admissions", Map.of("code", code, "at", at, "undo", true), null, key, one(Ticket.class));
  }

  /** Gives a ticket a new code, once for each key. The old one no longer gets in. */
  public Ticket replace(long order, @Nullable String proof, int unit, String key)
      throws InterruptedException {
    return calls.write(
        order(order) + "/tickets/" + unit + "/replace", Map.of(), proof, key, one(Ticket.class));
  }

  /** How many are admitted at a place now. */
  public AdmissionCount admitted(String at) throws InterruptedException {
    return calls.get(query("/admissions", "at", at), one(AdmissionCount.class));
  }

  /** Cancels tickets of an order, or gives money back, once for each key. */
  public Refund refund(long order, @Nullable String proof, RefundRequest request, String key)
      throws InterruptedException {
    ObjectNode body = ApiJson.fields(Calls.required(request));
    if (request.payBack() && request.paidBy() == null) {
      // With the field, the shop would also pay back what staff took.
      body.remove("pay_back");
    }
    return calls.write(order(order) + "/cancellations", body, proof, key, one(Refund.class));
  }

  /**
   * Cancels tickets of an order and buys new ones in one step, once for each key. The caller
   * collects or returns the difference.
   *
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public Exchange exchange(long order, @Nullable String proof, ExchangeRequest request, String key)
      throws InterruptedException {
    return calls.buy(order(order) + "/exchanges", request, proof, key, one(Exchange.class));
  }

  /** All refunds of an order, oldest first. */
  public List<Refund> refunds(long order) throws InterruptedException {
    return calls.all(order(order) + "/cancellations", Refund.class);
  }

  /** What staff owe for an order, and what they have paid. */
  public Payout.Account payouts(long order) throws InterruptedException {
    return calls.get(order(order) + "/payouts", one(Payout.Account.class));
  }

  /** Records that an order got all that it is owed, once for each key. */
  public Payout payOut(long order, @Nullable String proof, String paidBy, String key)
      throws InterruptedException {
    return calls.write(
        order(order) + "/payouts", Map.of("paid_by", paidBy), proof, key, one(Payout.class));
  }

  private static String order(long number) {
    return "/orders/" + number;
  }
}
