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
 * The client's methods for tickets, admissions and refunds; see {@link Sales#tickets}. The methods
 * retry and fail like those of {@link Sales}. The parameter {@code key} is an idempotency key: the
 * store executes a write at most once for each key. If an admission is refused, {@link
 * Refusal#ticket} contains the ticket. Thread-safe.
 *
 * <p>After a restore, the store can give the number of a lost order to another buyer's order. The
 * order's proof, which comes with the answer to the sale, tells the two orders apart. Pass the
 * proof to each write, and when you list an order's tickets. If the number belongs to a different
 * order, the store then refuses the call with {@link Refusal.Reason#WRONG_ORDER}. If the proof is
 * null and the number may have been reused, a write fails with status 428, and listed tickets have
 * empty codes.
 */
public final class Tickets {
  private final Calls calls;

  Tickets(Calls calls) {
    this.calls = calls;
  }

  /** Returns all tickets of a checkout. The list is empty unless the checkout is confirmed. */
  public List<Ticket> ofCheckout(String id) throws InterruptedException {
    return calls.all(Sales.checkoutPath(id) + "/tickets", Ticket.class);
  }

  /** Returns one page of the tickets of a checkout. */
  public Page<Ticket> ofCheckout(String id, @Nullable String after, int limit)
      throws InterruptedException {
    return pageOf(Sales.checkoutPath(id), null, after, limit);
  }

  /**
   * Returns all tickets of an order, without sending a proof. The tickets' codes are empty if the
   * order's number may have been reused after a restore.
   */
  public List<Ticket> ofOrder(long order) throws InterruptedException {
    return ofOrder(order, null);
  }

  /** Returns all tickets of the order that has this number and this proof. */
  public List<Ticket> ofOrder(long order, @Nullable String proof) throws InterruptedException {
    return calls.all(order(order) + "/tickets", proof, Ticket.class);
  }

  /** Returns one page of the tickets of an order. An order can have a million tickets. */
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

  /** Reads a ticket without admitting it. */
  public Ticket ticket(String code) throws InterruptedException {
    return calls.get(Calls.below("/tickets", code, "the code of a ticket"), one(Ticket.class));
  }

  /**
   * Admits the ticket with this code at a door.
   *
   * @param at the door: the name of one of the ticket's pools, or the name of its product if the
   *     ticket uses no pool
   */
  public Ticket admit(String code, String at, String key) throws InterruptedException {
    return calls.write("/admissions", Map.of("code", code, "at", at), null, key, one(Ticket.class));
  }

  /**
   * Undoes the admission of a ticket at the door {@code at}, so that the ticket can be admitted
   * there again.
   */
  public Ticket undo(String code, String at, String key) throws InterruptedException {
    return calls.write(
        "/admissions", Map.of("code", code, "at", at, "undo", true), null, key, one(Ticket.class));
  }

  /** Gives a ticket a new code, and invalidates its old code. */
  public Ticket replace(long order, @Nullable String proof, int unit, String key)
      throws InterruptedException {
    return calls.write(
        order(order) + "/tickets/" + unit + "/replace", Map.of(), proof, key, one(Ticket.class));
  }

  /** Returns how many tickets are currently admitted at the door {@code at}. */
  public AdmissionCount admitted(String at) throws InterruptedException {
    return calls.get(query("/admissions", "at", at), one(AdmissionCount.class));
  }

  /** Cancels tickets of an order, or refunds an amount of money. */
  public Refund refund(long order, @Nullable String proof, RefundRequest request, String key)
      throws InterruptedException {
    ObjectNode body = ApiJson.fields(Calls.required(request));
    if (request.payBack() && request.paidBy() == null) {
      // Omit the field to get the store's default, in which the online shop refunds only the money
      // that it collected itself. An explicit "pay_back": true would make the shop also refund the
      // money that staff collected.
      body.remove("pay_back");
    }
    return calls.write(order(order) + "/cancellations", body, proof, key, one(Refund.class));
  }

  /**
   * Cancels tickets of an order and buys new tickets in one step. The caller collects or refunds
   * the difference in price.
   *
   * @throws UndecidedPurchaseException if the outcome is not known
   */
  public Exchange exchange(long order, @Nullable String proof, ExchangeRequest request, String key)
      throws InterruptedException {
    return calls.buy(order(order) + "/exchanges", request, proof, key, one(Exchange.class));
  }

  /** Returns all refunds of an order, oldest first. */
  public List<Refund> refunds(long order) throws InterruptedException {
    return calls.all(order(order) + "/cancellations", Refund.class);
  }

  /**
   * Returns the amount that the seller's staff still have to refund for an order, and the payouts
   * that they have already made.
   */
  public Payout.Account payouts(long order) throws InterruptedException {
    return calls.get(order(order) + "/payouts", one(Payout.Account.class));
  }

  /** Records that staff have paid the buyer the whole refund that was still owed for an order. */
  public Payout payOut(long order, @Nullable String proof, String paidBy, String key)
      throws InterruptedException {
    return calls.write(
        order(order) + "/payouts", Map.of("paid_by", paidBy), proof, key, one(Payout.class));
  }

  private static String order(long number) {
    return "/orders/" + number;
  }
}
