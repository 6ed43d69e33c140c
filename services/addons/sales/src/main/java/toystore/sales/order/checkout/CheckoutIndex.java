package toystore.sales.order.checkout;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.Extension;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.order.journal.JournalRows;

/**
 * Indexes the journal records of checkouts and cancellations. The journal's index consists of
 * counters and of lists of record numbers, each named by a UUID. This class decides which counters
 * a record sets, and to which lists it is added.
 */
public record CheckoutIndex(CheckoutBook book) implements JournalRows.Index {
  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    String customer = null;
    String reference = null;
    if (record.entry() instanceof OrderCancelled(_, BoughtOrder from, Cancellation made, _)) {
      UUID name = OrderCancelled.indexId(made.orderNumber());
      values.put(name, book.journal().value(name) + made.quantity());
      lists.add(name);
      customer = from.customer();
    } else if (record.entry() instanceof CheckoutEntry change) {
      customer = change.checkout().customer();
      reference = change.checkout().reference();
    }

    if (customer != null) {
      CustomerUnits units = new CustomerUnits(book, customer);
      units.update(record, values);
      if (isListed(record)) {
        lists.add(units.name());
      }
    }

    if (reference != null && isListed(record)) {
      lists.add(withReference(reference));
    }
  }

  /**
   * Returns the number of the first record of the checkout that this record changes. If the record
   * changes no checkout, returns its own number.
   */
  public static long firstNumber(JournalRecord record) {
    return switch (record.entry()) {
      case CheckoutEntry change -> change.checkout().number();
      case Extension extension -> extension.checkout();
      default -> record.number();
    };
  }

  /**
   * Returns whether a record belongs in the lists by customer and by reference. Of the records of a
   * checkout, only the first one does.
   */
  static boolean isListed(JournalRecord record) {
    return firstNumber(record) == record.number();
  }

  /** Returns the name of the list of a customer's checkouts, purchases and cancellations. */
  public static UUID withCustomer(String customer) {
    return CheckoutIds.of("customer", customer);
  }

  /** Returns the name of the list of the checkouts that have this reference. */
  static UUID withReference(String reference) {
    return CheckoutIds.of("reference", reference);
  }
}
