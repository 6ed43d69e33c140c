package toystore.order.checkout;

import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;

/** Decides which tickets a cancellation takes, and how much money it gives back. */
@FunctionalInterface
public interface Refunds {
  /** Adds the cancellation to the journal, or refuses it. Its key is new. */
  CheckoutAnswer decide(
      JournalBook journal, JournalWriter writer, CheckoutRequest.Cancel cancel, BoughtOrder bought);
}
