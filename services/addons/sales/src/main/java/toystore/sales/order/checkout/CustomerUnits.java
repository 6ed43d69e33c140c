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
 * Counts a customer's units of each product and pool: the reserved and bought units, less the
 * cancelled ones. A checkout that waits in a queue counts as one unit under a special name (see
 * {@link #waitingName}).
 *
 * <p>Most customers have few journal records. For them, the sums of units are not stored, but added
 * up from the records whenever a limit is checked. Stored sums would be costly: each reservation
 * and each expiry would update one row for each line of the basket, at random positions of the H2
 * file. Once a customer has many records or products, the sums are stored and kept up to date, so
 * that no check takes long.
 *
 * @param name the id under which the journal's index keeps two items: the list of the customer's
 *     records, and a flag that is 1 if the customer's sums are stored
 */
public record CustomerUnits(CheckoutBook book, String customer, UUID name) {
  private static final int MAX_ADDED_UP = 16;

  /**
   * The maximum number of products and pools that a customer can have before the sums are stored.
   * The request that passes this limit writes all the customer's sums at once. So the limit bounds
   * the number of rows that one small request can write, and with it the memory that a log entry
   * needs.
   */
  private static final int MAX_PRODUCTS = 32;

  public CustomerUnits(CheckoutBook book, String customer) {
    this(book, customer, CheckoutIndex.withCustomer(customer));
  }

  /**
   * Returns the name under which a customer's waiting checkout in this pool's queue is counted. It
   * cannot clash with a product, because no product name contains a control character.
   */
  public static String waitingName(String pool) {
    return "\n" + pool;
  }

  /** Returns a function that maps the name of a product or pool to the customer's units of it. */
  public ToLongFunction<String> read() {
    if (book.journal().value(name) != 0) {
      return product -> book.journal().value(nameOf(product));
    }
    Map<String, Long> units = addUp(history());
    return product -> units.getOrDefault(product, 0L);
  }

  /**
   * Updates the customer's stored sums for a new journal record, by putting the changed sums into
   * {@code values}. If the sums are not stored yet, it begins to store them when this record gives
   * the customer too many records or products.
   */
  void update(JournalRecord record, Map<UUID, Long> values) {
    Map<String, Long> change = new HashMap<>();
    int waiting =
        switch (record.entry()) {
          case CheckoutEntry.Waiting _ -> 1;
          case CheckoutEntry.Turn _, CheckoutEntry.Left _ -> -1;
          default -> 0;
        };
    add(record, record.move().way().taken(), waiting, change);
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

  /**
   * Adds the effect of one record to {@code units}. For a cancellation, it subtracts the cancelled
   * units. For a checkout, it adds the checkout's units multiplied by {@code times}, and adds
   * {@code waiting} to the count for the checkout's queue.
   */
  private static void add(JournalRecord record, long times, long waiting, Map<String, Long> units) {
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
    if (waiting != 0) {
      units.merge(waitingName(requireNonNull(checkout.entry()).pool()), waiting, Long::sum);
    }
  }

  private UUID nameOf(String product) {
    return CheckoutIds.of("units", customer, product);
  }
}
