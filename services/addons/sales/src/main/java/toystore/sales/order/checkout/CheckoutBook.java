package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.Extension;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.order.OrdersSince;
import toystore.order.journal.JournalBook;
import toystore.protocol.api.Checkout;
import toystore.sales.order.payment.Refunds;

/**
 * Reads checkouts and cancellations from the journal. The <em>number</em> of a checkout is the
 * number of its first journal record.
 */
public interface CheckoutBook {
  JournalBook journal();

  Refunds refunds();

  /**
   * Returns the newest record of the checkout with this number. If no checkout has this number,
   * returns the journal record with this number instead, or null if the journal has no such record.
   */
  @Nullable JournalRecord lastChange(long number);

  /** Like {@link #lastChange}, but expands the record of an extension with {@link #whole}. */
  default @Nullable JournalRecord latest(long number) {
    JournalRecord stored = lastChange(number);
    return stored == null ? null : whole(stored);
  }

  /**
   * Returns a record that contains the whole checkout. The record of an {@link Extension} stores
   * only the checkout's new deadline, so this method adds the rest of the checkout from an earlier
   * record. The result keeps the stored hash, which then does not match its content. Any other
   * record is returned unchanged.
   */
  default JournalRecord whole(JournalRecord stored) {
    return stored.entry() instanceof Extension extension
        ? new JournalRecord(
            stored.number(),
            stored.stamp(),
            stored.orders(),
            extension.whole(journal()::entry),
            stored.hash())
        : stored;
  }

  /** Returns the checkouts with these numbers that are reserved, in the order of the numbers. */
  default List<CheckoutRow> reserved(List<Long> numbers) {
    return numbers.stream()
        .map(number -> checkoutIn(requireNonNull(latest(number))))
        .filter(checkout -> checkout.state() == Checkout.State.RESERVED)
        .toList();
  }

  /** Returns the checkout in a record. The record must contain a checkout. */
  static CheckoutRow checkoutIn(JournalRecord record) {
    return ((CheckoutEntry) record.entry()).checkout();
  }

  /**
   * Returns the checkout in a record, or null if it has none that clients can see. A purchase is
   * stored as a checkout too, but clients see only its order.
   */
  static @Nullable CheckoutRow shownIn(@Nullable JournalRecord record) {
    return record != null
            && record.entry() instanceof CheckoutEntry change
            && !(change instanceof CheckoutEntry.Purchased)
        ? change.checkout()
        : null;
  }

  /** Returns the current state of the checkout with this id, or null if there is none. */
  default @Nullable CheckoutRow checkout(UUID id) {
    CheckoutRow found = shownIn(latest(CheckoutIds.number(id)));
    return found != null && found.id().equals(id) ? found : null;
  }

  /**
   * Returns whether this checkout has expired, but may still be confirmed if its payment arrives
   * late.
   */
  default boolean mayRetake(CheckoutRow checkout) {
    return checkout.state() == Checkout.State.EXPIRED
        && !checkout.closed()
        && checkout.number() > journal().lastRestore();
  }

  /** Returns the number of an order's units that are not cancelled. */
  default int remaining(OrdersSince.Sale order) {
    return order.quantity() - cancelled(order.number());
  }

  /** Returns the number of cancelled units of the order with this number. */
  default int cancelled(long order) {
    return (int) journal().value(OrderCancelled.indexId(order));
  }

  /**
   * Returns the answer to a request whose key is already in the journal: the replayed success, or
   * an error if the key was used with a different body. Returns null if the request has no key, or
   * a new one.
   */
  default @Nullable CheckoutAnswer repeat(CheckoutRequest request, long nowMs) {
    if (!(request instanceof CheckoutRequest.Keyed keyed)) {
      return null;
    }
    JournalRecord first = journal().byKey(keyed.keyId());
    if (first == null) {
      return null;
    }
    if (!keyed.repeats(first.entry().key())) {
      return CheckoutRules.OTHER_BODY;
    }
    if (first.entry() instanceof OrderCancelled entry) {
      Cancellation made = entry.cancellation();
      Cancellation now =
          new Cancellation(
              made.orderNumber(),
              made.quantity(),
              made.restock(),
              made.reason(),
              remaining(entry.from().order()));
      UUID all = OrderCancelled.indexId(made.orderNumber());
      RefundRow row =
          entry.row(() -> journal().list(all, -1, Integer.MAX_VALUE).indexOf(first.number()) + 1);
      return new CheckoutAnswer.Refunded(now, entry.from(), row, first.stamp().wallMs(), true);
    }
    JournalRecord now =
        requireNonNull(
            latest(
                request instanceof CheckoutRequest.ToCheckout to
                    ? CheckoutIds.number(to.checkout())
                    : first.number()));
    return new CheckoutAnswer.Done(
        checkoutIn(now),
        nowMs,
        true,
        null,
        request instanceof CheckoutRequest.Exchange exchange ? exchangedBy(exchange) : null);
  }

  /** Returns the cancellation of the old tickets for an exchange that is already in the journal. */
  default CheckoutAnswer.Refunded exchangedBy(CheckoutRequest.Exchange exchange) {
    return (CheckoutAnswer.Refunded) requireNonNull(repeat(exchange.cancel(), 0));
  }
}
