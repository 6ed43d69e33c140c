package toystore.order.checkout;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.sale.BoughtOrder;
import toystore.protocol.sale.SaleIds;

/**
 * A customer's reserved and bought units of each product, less the cancelled ones.
 *
 * <p>Most customers have few records, which are added up when a limit asks for it. So a reservation
 * and its expiry change no row at a random place for each of their lines. Once a customer has more
 * records or products, the sums are stored and kept up to date, so that no check takes long.
 */
record CustomerUnits(SaleBook book, String customer) {
  private static final int MAX_ADDED_UP = 16;

  /** Bounds the sums that one small request can cause, and so the memory for an entry. */
  private static final int MAX_PRODUCTS = 32;

  /** Returns the units by the name of the product. */
  ToLongFunction<String> read() {
    if (book.journal().value(storedFlag()) != 0) {
      return product -> book.journal().value(nameOf(product));
    }
    Map<String, Long> units = addUp(history());
    return product -> units.getOrDefault(product, 0L);
  }

  /** Puts the values that the next record of this customer sets. */
  void update(JournalRecord record, Map<UUID, Long> values) {
    int taken = record.move().way().taken();
    if (taken == 0 && !(record.entry() instanceof OrderCancelled)) {
      return;
    }
    Map<String, Long> change = new HashMap<>();
    add(record, taken, change);
    if (book.journal().value(storedFlag()) != 0) {
      change.forEach(
          (product, units) ->
              values.put(nameOf(product), book.journal().value(nameOf(product)) + units));
    } else if (SaleIndex.isListed(record)) {
      List<Long> history = history();
      addUp(history).forEach((product, units) -> change.merge(product, units, Long::sum));
      if (history.size() == MAX_ADDED_UP || change.size() > MAX_PRODUCTS) {
        change.forEach((product, units) -> values.put(nameOf(product), units));
        values.put(storedFlag(), 1L);
      }
    }
  }

  private List<Long> history() {
    return book.journal().list(SaleIndex.withCustomer(customer), -1, MAX_ADDED_UP);
  }

  private Map<String, Long> addUp(List<Long> history) {
    Map<String, Long> units = new HashMap<>();
    for (long number : history) {
      JournalRecord now = requireNonNull(book.latest(number));
      Checkout.State state =
          now.entry() instanceof CheckoutEntry change ? change.checkout().state() : null;
      add(
          now,
          state == Checkout.State.RESERVED || state == Checkout.State.CONFIRMED ? 1 : 0,
          units);
    }
    return units;
  }

  /** Subtracts a cancellation, or adds the lines of a checkout this many times. */
  private static void add(JournalRecord record, long times, Map<String, Long> units) {
    if (record.entry() instanceof OrderCancelled(_, BoughtOrder from, Cancellation made)) {
      units.merge(from.order().name(), (long) -made.quantity(), Long::sum);
    } else {
      SaleBook.checkoutIn(record)
          .lines()
          .forEach(line -> units.merge(line.name(), times * line.quantity(), Long::sum));
    }
  }

  private UUID storedFlag() {
    return SaleIndex.withCustomer(customer);
  }

  private UUID nameOf(String product) {
    return SaleIds.of("units", customer, product);
  }
}
