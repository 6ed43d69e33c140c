package toystore.protocol.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A ticket, which is one unit of an order. The fields {@code value}, {@code paidBy}, {@code
 * shopTook} and {@code staffTook} are filled only when the store lists the tickets of an order or a
 * checkout.
 *
 * <p>A restore can lose an order and give its number to a new order. If an order's number may have
 * been reused in this way, the store withholds the codes of the order's tickets unless the request
 * contains the order's proof. Otherwise the buyer of the lost order could get somebody else's
 * codes.
 *
 * @param code the secret code that the holder shows at the door. If the store withholds the code,
 *     this field is empty, and is left out of the JSON
 * @param unit the number of the ticket within its order, from 1
 * @param name the name of the product
 * @param admissions the admissions of this ticket that were not undone, oldest first
 * @param places the number of people that the ticket lets in at the door. It equals the number of
 *     units that the ticket took from the door's pool. If the ticket has no such pool, its product
 *     serves as the door, and the number is 1. The field is filled only in the answer to an
 *     admission or to the undo of an admission
 * @param value the price of the ticket, less its part of the order's refunds
 * @param paidBy the payment method of the ticket's checkout if the seller's staff took the money,
 *     such as {@code cash}
 * @param shopTook the part of the value that the buyer paid to the online shop
 * @param staffTook the part of the value that the buyer paid to the seller's staff. If these two
 *     parts add up to less than the value, the buyer got the rest for free
 */
public record Ticket(
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String code,
    long orderNumber,
    int unit,
    String name,
    State state,
    List<Admission> admissions,
    @Added @Nullable Integer places,
    @Added @Nullable Price value,
    @Added @Nullable String paidBy,
    @Added @Nullable Price shopTook,
    @Added @Nullable Price staffTook) {
  public static final int MAX_PAGE = 1_000;

  /**
   * The maximum number of changes of one ticket. Each admission, undo of an admission, and
   * replacement of the code is one change. Once a ticket has reached this number, the store refuses
   * all further changes except the undo of an admission.
   */
  public static final int MAX_CHANGES = 2_000;

  public Ticket {
    code = requireNonNullElse(code, "");
    admissions = List.copyOf(admissions);
  }

  /**
   * Returns a copy without the secret code. The store answers with this copy if a restore may have
   * reused the order's number, because the client may then be asking about a different, lost order.
   */
  public Ticket withoutCode() {
    return new Ticket(
        "", orderNumber, unit, name, state, admissions, places, value, paidBy, shopTook, staffTook);
  }

  /**
   * Returns a copy in which {@code shopTook} and {@code staffTook} are set to the given amounts.
   */
  public Ticket takenBy(Price shop, Price staff) {
    return new Ticket(
        code, orderNumber, unit, name, state, admissions, places, value, paidBy, shop, staff);
  }

  /**
   * Returns a copy in which {@code value} and {@code paidBy} are set, for use in a list of tickets.
   */
  public Ticket listed(Price worth, @Nullable String label) {
    return new Ticket(
        code, orderNumber, unit, name, state, admissions, places, worth, label, null, null);
  }

  /**
   * One admission of a ticket at a door.
   *
   * @param at the door: the name of a pool, or of the ticket's product if the ticket took no units
   *     from a pool
   * @param time when the ticket was admitted, according to the leader's wall clock, as an RFC 3339
   *     time in UTC
   * @param by the name of the access token or certificate that made the request, or null if the
   *     request had neither
   */
  public record Admission(String at, String time, @Added @Nullable String by) {}

  /** Whether a ticket is valid or cancelled. An admission does not change the state. */
  public enum State implements Coded {
    VALID,
    CANCELLED;

    @Override
    public int code() {
      return this == VALID ? 0 : 1;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
