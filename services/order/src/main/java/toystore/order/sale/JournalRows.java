package toystore.order.sale;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.protocol.api.Cancellation;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleIds;
import toystore.protocol.sale.SaleRecord;

/**
 * A record, the named values that it sets, and the named lists that it joins. They follow from the
 * records alone, so a catch-up and a backup carry only the records.
 */
public record JournalRows(SaleRecord record, Map<UUID, Long> values, List<UUID> lists) {
  /**
   * Names the number of the record of the last restore, and the list of all restores and of the
   * records with which the store began.
   */
  static final UUID RESTORED = SaleIds.of("restored");

  /** Names the list of the changes of access tokens. */
  static final UUID TOKENS = SaleIds.of("tokens");

  /** The rows of the record that follows the last one of a book. */
  public static JournalRows of(SaleRecord record, SaleBook before) {
    Map<UUID, Long> values = new HashMap<>();
    List<UUID> lists = new ArrayList<>();
    CheckoutRow checkout = record.checkout();
    String customer = checkout == null ? null : checkout.customer();
    if (record.key() != null) {
      lists.add(record.key().id());
    }
    if (record.tokens() != null) {
      lists.add(TOKENS);
    }
    if (record.kind() == SaleRecord.Kind.RESTORED) {
      values.put(RESTORED, record.number());
    }
    if (record.kind() == SaleRecord.Kind.RESTORED || record.kind() == SaleRecord.Kind.BEGUN) {
      lists.add(RESTORED);
    }
    if (record.cancelled()
        instanceof SaleRecord.Cancelled(SaleRecord.Bought from, Cancellation made)) {
      UUID name = cancellationsOf(made.orderNumber());
      values.put(name, before.value(name) + made.quantity());
      lists.add(name);
      customer = from.customer();
    }
    if (customer != null) {
      new CustomerUnits(before, customer).update(record, values);
      if (isListed(record)) {
        lists.add(withCustomer(customer));
      }
    }
    if (checkout != null && checkout.reference() != null && isListed(record)) {
      lists.add(withReference(checkout.reference()));
    }
    return new JournalRows(record, Map.copyOf(values), List.copyOf(lists));
  }

  /** Lists contain only the first record of a checkout. */
  static boolean isListed(SaleRecord record) {
    return record.firstNumber() == record.number();
  }

  /** Names the cancelled units of an order, and the list of its cancellations. */
  public static UUID cancellationsOf(long order) {
    return SaleIds.of("order", Long.toString(order));
  }

  /** Names the list of a customer's checkouts, purchases and cancellations. */
  public static UUID withCustomer(String customer) {
    return SaleIds.of("customer", customer);
  }

  /** Names the list of the checkouts with a reference. */
  public static UUID withReference(String reference) {
    return SaleIds.of("reference", reference);
  }

  /** The number of orders that need as much memory as these rows. */
  public int weight() {
    return record.bytes() / 100 + values.size() + lists.size();
  }
}
