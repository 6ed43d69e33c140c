package toystore.order.sale;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Restore;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.KeyIds;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleIds;
import toystore.protocol.sale.SaleRecord;
import toystore.protocol.sale.SaleRequest;
import toystore.protocol.token.TokenTable;

/** Reads the journal and what follows from it. */
public interface SaleBook {
  /** The newest record, or null if the journal has not begun. */
  @Nullable SaleRecord last();

  /** The record with this number, or null. */
  @Nullable SaleRecord record(long number);

  /** The newest record of the checkout that began with this record, or else that record itself. */
  @Nullable SaleRecord latest(long number);

  /** The value with one of the names of {@link JournalRows}, or 0 if it was never set. */
  long value(UUID name);

  /**
   * The first numbers after a number in a list of {@link JournalRows}. A key names a list of one.
   */
  List<Long> list(UUID name, long after, int limit);

  /** Those of these checkouts that are reserved, in the same order. */
  default List<CheckoutRow> reserved(List<Long> numbers) {
    return numbers.stream()
        .map(number -> requireNonNull(requireNonNull(latest(number)).checkout()))
        .filter(checkout -> checkout.state() == Checkout.State.RESERVED)
        .toList();
  }

  /** The access tokens after the newest record. */
  default TokenTable tokens() {
    TokenTable table = TokenTable.NONE;
    for (long number : list(JournalRows.TOKENS, -1, Integer.MAX_VALUE)) {
      table = requireNonNull(record(number)).tokensAfter(table);
    }
    return table;
  }

  /** Whether a new order with this id and number would have a shared key after the takeover. */
  default boolean forbids(UUID orderId, long number) {
    return KeyIds.isShared(orderId) && number >= tokens().ordersBefore();
  }

  /** The number of records. */
  default long count() {
    SaleRecord last = last();
    return last == null ? 0 : last.number() + 1;
  }

  /**
   * Whether a restore made the newest record. All hosts must write the same records in a restore,
   * so only the next record, which the leader makes, can have its time.
   */
  default boolean endsWithRestore() {
    SaleRecord last = last();
    return last != null && last.fromRestore();
  }

  /** The restores whose time is known, oldest first. */
  default List<Restore> restores() {
    List<Restore> restores = new ArrayList<>();
    SaleRecord restored = null;
    for (long number : list(JournalRows.RESTORED, -1, Integer.MAX_VALUE)) {
      SaleRecord record = requireNonNull(record(number));
      if (record.kind() == SaleRecord.Kind.RESTORED) {
        restored = restored == null ? record : restored;
      } else if (restored != null) {
        restores.add(new Restore(restored.orders(), record.stamp().wallMs()));
        restored = null;
      }
    }
    return restores;
  }

  /** The record that the request with this id has made, or null. */
  default @Nullable SaleRecord byKey(UUID keyId) {
    List<Long> numbers = list(keyId, -1, 1);
    return numbers.isEmpty() ? null : record(numbers.getFirst());
  }

  /** The present state of a checkout, or null if none has this id. */
  default @Nullable CheckoutRow checkout(UUID id) {
    SaleRecord record = latest(SaleIds.number(id));
    CheckoutRow found =
        record == null || record.kind() == SaleRecord.Kind.PURCHASED ? null : record.checkout();
    return found != null && found.id().equals(id) ? found : null;
  }

  /** Whether a late payment may confirm this checkout. */
  default boolean mayRetake(CheckoutRow checkout) {
    return checkout.state() == Checkout.State.EXPIRED
        && !checkout.closed()
        && checkout.number() > value(JournalRows.RESTORED);
  }

  /** Tells whether the record with this key has taken the units of a hold. */
  default Predicate<UUID> holdsOf(UUID keyId) {
    SaleRecord record = byKey(keyId);
    CheckoutRow checkout = record == null ? null : record.checkout();
    return holdId ->
        checkout != null && SaleIds.isLine(holdId, checkout.holdId(), checkout.lines().size());
  }

  /** The units that an order has left. */
  default int remaining(OrdersSince.Sale order) {
    return order.quantity() - (int) value(JournalRows.cancellationsOf(order.number()));
  }

  /** The answer to a request whose key has been used, or null for any other request. */
  default @Nullable SaleAnswer repeat(SaleRequest request, long nowMs) {
    if (!(request instanceof SaleRequest.Keyed keyed)) {
      return null;
    }
    SaleRecord first = byKey(keyed.keyId());
    if (first == null) {
      return null;
    }
    if (!keyed.key().equals(first.key())) {
      return SaleRules.OTHER_BODY;
    }
    if (first.cancelled()
        instanceof SaleRecord.Cancelled(SaleRecord.Bought from, Cancellation made)) {
      return new SaleAnswer.Cancelled(
          new Cancellation(
              made.orderNumber(),
              made.quantity(),
              made.restock(),
              made.reason(),
              remaining(from.order())),
          true);
    }
    SaleRecord now =
        requireNonNull(
            latest(
                request instanceof SaleRequest.ToCheckout to
                    ? SaleIds.number(to.checkout())
                    : first.number()));
    return new SaleAnswer.Done(requireNonNull(now.checkout()), nowMs, true);
  }
}
