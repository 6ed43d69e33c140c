package toystore.sales.order.payment;

import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;

/** Decides which tickets a cancellation cancels, and how much money it refunds. */
public interface Refunds {
  /**
   * Adds the cancellation to the journal, or refuses it. The caller has checked that the request's
   * key has not been used yet.
   */
  CheckoutAnswer decide(
      JournalBook journal, JournalWriter writer, CheckoutRequest.Cancel cancel, BoughtOrder bought);

  /**
   * Computes the result of cancelling the tickets that the request lists, and of refunding their
   * value. Changes nothing.
   *
   * @return a {@link CheckoutAnswer.Refunded} whose timestamp is 0, or the refusal
   */
  CheckoutAnswer atValue(JournalBook journal, CheckoutRequest.Cancel cancel, BoughtOrder bought);
}
