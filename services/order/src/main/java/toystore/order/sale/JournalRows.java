package toystore.order.sale;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import toystore.protocol.api.Cancellation;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleIds;
import toystore.protocol.sale.SaleRecord;

/**
 * A record and the named values that it sets. They follow from the records alone, so a catch-up and
 * a backup carry only the records.
 */
public record JournalRows(SaleRecord record, Map<UUID, Long> values) {
  /** Names the number of the record of the last restore. */
  static final UUID RESTORED = SaleIds.of("restored");

  /** The rows of the record that follows the last one of a book. */
  public static JournalRows of(SaleRecord record, SaleBook before) {
    Map<UUID, Long> values = new HashMap<>();
    BiConsumer<UUID, Integer> add = (name, units) -> values.put(name, before.value(name) + units);
    SaleRecord.Key key = record.key();
    if (key != null) {
      values.put(key.id(), record.number());
    }
    if (record.kind() == SaleRecord.Kind.RESTORED) {
      values.put(RESTORED, record.number());
    }
    int taken = record.kind().way().taken();
    CheckoutRow checkout = record.checkout();
    if (taken != 0 && checkout != null && checkout.customer() != null) {
      String customer = checkout.customer();
      checkout
          .lines()
          .forEach(line -> add.accept(unitsOf(customer, line.name()), taken * line.quantity()));
    }
    if (record.cancelled()
        instanceof SaleRecord.Cancelled(SaleRecord.Bought from, Cancellation made)) {
      add.accept(cancellationsOf(made.orderNumber()), made.quantity());
      String customer = from.customer();
      if (customer != null) {
        add.accept(unitsOf(customer, from.order().name()), -made.quantity());
      }
    }
    return new JournalRows(record, Map.copyOf(values));
  }

  /** Names a customer's reserved and bought units of a product, less the cancelled ones. */
  static UUID unitsOf(String customer, String product) {
    return SaleIds.of("units", customer, product);
  }

  /** Names the cancelled units of an order, and the list of its cancellations. */
  public static UUID cancellationsOf(long order) {
    return SaleIds.of("order", Long.toString(order));
  }

  /** Names the list of a customer's checkouts. */
  public static UUID withCustomer(String customer) {
    return SaleIds.of("customer", customer);
  }

  /** Names the list of the checkouts with a reference. */
  public static UUID withReference(String reference) {
    return SaleIds.of("reference", reference);
  }

  /** The names of the lists that contain this record. */
  List<UUID> lists() {
    SaleRecord.Cancelled cancelled = record.cancelled();
    if (cancelled != null) {
      return List.of(cancellationsOf(cancelled.cancellation().orderNumber()));
    }
    if (record.kind() != SaleRecord.Kind.RESERVED) {
      return List.of();
    }
    CheckoutRow checkout = requireNonNull(record.checkout());
    return Stream.concat(
            Stream.ofNullable(checkout.customer()).map(JournalRows::withCustomer),
            Stream.ofNullable(checkout.reference()).map(JournalRows::withReference))
        .toList();
  }

  /** The number of orders that need as much memory as these rows. */
  public int weight() {
    return 2 + record.bytes() / 100 + values.size();
  }
}
