package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.journal.TicketSecret;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalRows;
import toystore.protocol.api.AdmissionCount;

/** The named values and lists of tickets. Stored data depends on each name. */
public record TicketIndex(JournalBook journal) implements JournalRows.Index {
  /** Names the number of the record with the secret. */
  static final UUID SECRET = CheckoutIds.of("ticket secret");

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    switch (record.entry()) {
      case TicketSecret _ -> values.put(SECRET, record.number());
      case TicketEntry change -> {
        lists.add(ofUnit(ofOrder(change.order()), change.unit()));
        if (change instanceof TicketEntry.TicketAdmitted made) {
          count(made.at(), 1, made.places(), values);
        } else if (change instanceof TicketEntry.TicketUndone made) {
          count(made.at(), -1, -made.places(), values);
        }
      }
      case OrderCancelled(_, _, Cancellation made, RefundRow row) when row != null -> {
        UUID order = ofOrder(made.orderNumber());
        values.put(order, record.number());
        if (row.named()) {
          requireNonNull(row.units()).forEach(unit -> lists.add(ofUnit(order, unit)));
        }
        if (row.once() != null) {
          lists.add(withLabel(made.orderNumber(), row.once()));
        }
      }
      default -> {}
    }
  }

  private void count(String at, int tickets, int places, Map<UUID, Long> values) {
    Map.of(ticketsAt(at), tickets, placesAt(at), places)
        .forEach((name, change) -> values.put(name, journal.value(name) + change));
  }

  /** Whether a ticket has a change, or a cancellation that names it, from a record on. */
  boolean hasChanged(long order, int unit, long firstRecord) {
    return !journal.list(ofUnit(ofOrder(order), unit), firstRecord - 1, 1).isEmpty();
  }

  /** How many are admitted at a place. */
  public AdmissionCount admitted(String at) {
    return new AdmissionCount(at, journal.value(ticketsAt(at)), journal.value(placesAt(at)));
  }

  private static UUID ticketsAt(String at) {
    return CheckoutIds.of("admitted tickets", at);
  }

  private static UUID placesAt(String at) {
    return CheckoutIds.of("admitted places", at);
  }

  /** Names the number of the newest cancellation of an order that has a {@link RefundRow}. */
  static UUID ofOrder(long order) {
    return CheckoutIds.of("tickets", Long.toString(order));
  }

  /**
   * Names the list of a ticket's changes, and of the cancellation that has named it. It needs no
   * further hash, because a cancellation may look at a million tickets.
   */
  static UUID ofUnit(UUID ofOrder, int unit) {
    return new UUID(
        ofOrder.getMostSignificantBits() + unit * 0x9e3779b97f4a7c15L,
        ofOrder.getLeastSignificantBits());
  }

  /** Names the list with the one cancellation of an order that has this label. */
  public static UUID withLabel(long order, String once) {
    return CheckoutIds.of("once", Long.toString(order), once);
  }
}
