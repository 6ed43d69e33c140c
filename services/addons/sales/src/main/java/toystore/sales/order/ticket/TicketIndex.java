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

/**
 * Indexes the journal records about tickets. The journal's index consists of numeric values and of
 * lists of record numbers, each named by a UUID. These names are stored, so the formulas for them
 * must not change.
 */
public record TicketIndex(JournalBook journal) implements JournalRows.Index {
  /**
   * The name of an index value: the number of the journal record that contains the secret for
   * ticket codes.
   */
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

  private void count(String at, int tickets, int seats, Map<UUID, Long> values) {
    Map.of(ticketsAt(at), tickets, seatsAt(at), seats)
        .forEach((name, change) -> values.put(name, journal.value(name) + change));
  }

  /**
   * Returns whether this ticket has a journal record with the number {@code firstRecord} or higher.
   * A ticket's records are its admissions, undos and replacements, and a cancellation whose request
   * listed the ticket's number.
   */
  boolean hasChanged(long order, int unit, long firstRecord) {
    return !journal.list(ofUnit(ofOrder(order), unit), firstRecord - 1, 1).isEmpty();
  }

  /**
   * Returns how many tickets, and how many people, are currently admitted at the door {@code at}.
   */
  public AdmissionCount admitted(String at) {
    return new AdmissionCount(at, journal.value(ticketsAt(at)), journal.value(seatsAt(at)));
  }

  private static UUID ticketsAt(String at) {
    return CheckoutIds.of("admitted tickets", at);
  }

  private static UUID seatsAt(String at) {
    return CheckoutIds.of("admitted places", at);
  }

  /**
   * Returns the name of an index value: the record number of the order's newest cancellation. Old
   * cancellations without a {@link RefundRow} do not set this value.
   */
  static UUID ofOrder(long order) {
    return CheckoutIds.of("tickets", Long.toString(order));
  }

  /**
   * Returns the name of the index list of one ticket's records. These are its admissions, undos and
   * replacements, and a cancellation whose request listed the ticket by its number.
   *
   * <p>The name is computed from the result of {@link #ofOrder} by arithmetic, which is faster than
   * hashing. One cancellation may look up a million tickets.
   */
  static UUID ofUnit(UUID ofOrder, int unit) {
    return new UUID(
        ofOrder.getMostSignificantBits() + unit * 0x9e3779b97f4a7c15L,
        ofOrder.getLeastSignificantBits());
  }

  /**
   * Returns the name of the list that contains the order's cancellation with the label {@code
   * once}. An order has at most one cancellation with each label.
   */
  public static UUID withLabel(long order, String once) {
    return CheckoutIds.of("once", Long.toString(order), once);
  }
}
