package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.protocol.api.Checkout;

/**
 * A customer's reserved and bought units of each product and pool, less the cancelled ones. A place
 * in a queue counts as one unit under a name of its own.
 *
 * <p>Most customers have few records, which are added up when a limit asks for it. So a reservation
 * and its expiry change no row at a random place for each of their lines. Once a customer has more
 * records or products, the sums are stored and kept up to date, so that no check takes long.
 *
 * @param name names the customer's list, and the value that says whether the sums are stored
 */
public record CustomerUnits(CheckoutBook book, String customer, UUID name) {
  private static final int MAX_ADDED_UP = 16;

  /** Bounds the sums that one small request can cause, and so the memory for an entry. */
  private static final int MAX_PRODUCTS = 32;

  public CustomerUnits(CheckoutBook book, String customer) {
    this(book, customer, CheckoutIndex.withCustomer(customer));
  }

  /** The name under which a customer has a place in a queue. No product has a control character. */
  public static String placeIn(String pool) {
    return "\n" + pool;
  }

  /** Returns the units by the name of the product or pool. */
  public ToLongFunction<String> read() {
    if (book.journal().value(name) != 0) {
      return product -> book.journal().value(nameOf(product));
    }
    Map<String, Long> units = addUp(history());
    return product -> units.getOrDefault(product, 0L);
  }

  /** Puts the values that the next record of this customer sets. */
  void update(JournalRecord record, Map<UUID, Long> values) {
    Map<String, Long> change = new HashMap<>();
    int places =
        switch (record.entry()) {
          case CheckoutEntry.Waiting _ -> 1;
          case CheckoutEntry.Turn _, CheckoutEntry.Left _ -> -1;
          default -> 0;
        };
    add(record, record.move().way().taken(), places, change);
    if (change.isEmpty()) {
      return;
    }
    if (book.journal().value(name) != 0) {
      change.forEach((product, units) ->
          values.put(nameOf(product), book.journal().value(nameOf(product)) + units));
    } else if (CheckoutIndex.isListed(record)) {
      List<Long> history = history();
      addUp(history).forEach((product, units) -> change.merge(product, units, Long::sum));
      if (history.size() == MAX_ADDED_UP || change.size() > MAX_PRODUCTS) {
        change.forEach((product, units) -> values.put(nameOf(product), units));
        values.put(name, 1L);
      }
    }
  }

  private List<Long> history() {
    return book.journal().list(name, -1, MAX_ADDED_UP);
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
          state == Checkout.State.WAITING ? 1 : 0,
          units);
    }
    return units;
  }

  /** Subtracts a cancellation, or adds the units and the place of a checkout this many times. */
  private static void add(JournalRecord record, long times, long places, Map<String, Long> units) {
    if (record.entry() instanceof OrderCancelled cancelled) {
      units.merge(
          cancelled.from().order().name(), (long) -cancelled.cancellation().quantity(), Long::sum);
      cancelled.shares().forEach(pool -> units.merge(pool.name(), (long) -pool.units(), Long::sum));
      return;
    }
    CheckoutRow checkout = CheckoutBook.checkoutIn(record);
    if (times != 0) {
      checkout
          .lines()
          .forEach(line -> units.merge(line.name(), times * line.quantity(), Long::sum));
      checkout.shares().forEach(pool -> units.merge(pool.name(), times * pool.units(), Long::sum));
    }
    if (places != 0) {
      units.merge(placeIn(requireNonNull(checkout.entry()).pool()), places, Long::sum);
    }
  }

  private UUID nameOf(String product) {
    return CheckoutIds.of("units", customer, product);
  }
}
