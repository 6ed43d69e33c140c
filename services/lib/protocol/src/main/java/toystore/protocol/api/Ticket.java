package toystore.protocol.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One unit of an order.
 *
 * @param code what the holder shows at the door. It is empty, and JSON leaves it out, in the list
 *     of an order that was read without its proof although a lost order may have had its number
 * @param unit the number of the unit in its order, from 1
 * @param name the product
 * @param admissions those that are not undone, oldest first
 * @param places only in the answer to an admission or its undo: the units that the ticket took of
 *     that pool, or 1
 * @param value only in a list: its price, less its part of the order's refunds
 * @param paidBy only in a list: the label of its checkout
 * @param shopTook only in a list: the part of the value that the shop has taken
 * @param staffTook only in a list: the part that staff have taken. Nobody has paid the rest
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

  /** After this many admissions, undos and replacements, a ticket only allows an undo. */
  public static final int MAX_CHANGES = 2_000;

  public Ticket {
    code = requireNonNullElse(code, "");
    admissions = List.copyOf(admissions);
  }

  /** This ticket for somebody who may mean another order. */
  public Ticket withoutCode() {
    return new Ticket(
        "", orderNumber, unit, name, state, admissions, places, value, paidBy, shopTook, staffTook);
  }

  /** This ticket of a list, with who has taken its value. */
  public Ticket takenBy(Price shop, Price staff) {
    return new Ticket(
        code, orderNumber, unit, name, state, admissions, places, value, paidBy, shop, staff);
  }

  /** This ticket as a list shows it. */
  public Ticket listed(Price worth, @Nullable String label) {
    return new Ticket(
        code, orderNumber, unit, name, state, admissions, places, worth, label, null, null);
  }

  /**
   * The ticket has got its holder in.
   *
   * @param at the pool, or the ticket's product if it took no units of a pool
   * @param time by the leader's wall clock, as an RFC 3339 time in UTC
   * @param by the name of the token or certificate, if the request had one
   */
  public record Admission(String at, String time, @Added @Nullable String by) {}

  /** A ticket stays valid when it is admitted. */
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
