package toystore.lab.check;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.protocol.api.TicketEvent;

/**
 * A reference model of the tickets of one order. It computes the outcome that the store must give
 * to each admission, undo, replacement of a code, refund and read (promise P14 in
 * docs/internals/correctness.md).
 *
 * <p>This class shares no code with the store, so that checkers and model tests can compare the
 * two. It does not model idempotency keys, or the store's limits on the numbers of units and of
 * changes.
 */
public final class ExpectedOrder {
  /** A client's request about the tickets of the order. */
  public sealed interface Request {}

  /**
   * A request to admit a ticket, or to undo its admission.
   *
   * @param replacements which of the ticket's codes is scanned: 0 for the original code, and n for
   *     the code after the nth replacement
   * @param at the door, which is the pool at whose entrance the ticket is scanned
   */
  public record Scan(int unit, int replacements, String at, boolean undo) implements Request {}

  public record Replace(int unit) implements Request {}

  public record Cancel(RefundRequest details) implements Request {}

  public record Read(int unit) implements Request {}

  /** The store's answer to a request. */
  public sealed interface Outcome {}

  /** An outcome that changes the order, and therefore also appears as an event in the feed. */
  public sealed interface Effect extends Outcome {}

  public record Changed(String type, int unit, @Nullable String at, @Nullable Integer places)
      implements Effect {
    public Changed(String type, TicketEvent event) {
      this(type, event.unit(), event.at(), event.places());
    }
  }

  /**
   * A completed refund. Its details always include the cancelled units and the amount, even if the
   * request omitted them and let the store choose.
   */
  public record Refunded(int number, RefundRequest details) implements Effect {
    public Refunded(Refund made) {
      this(
          made.number(),
          new RefundRequest(
              made.quantity(),
              made.restock(),
              made.reason(),
              made.units(),
              made.ifUnused(),
              made.amount().setScale(2),
              made.payBack(),
              made.once(),
              null));
    }
  }

  public record Refused(Refusal.Reason reason) implements Outcome {}

  public record Shown(boolean cancelled, List<String> admittedAt) implements Outcome {
    public Shown(boolean cancelled, Stream<Ticket.Admission> admissions) {
      this(cancelled, admissions.map(Ticket.Admission::at).toList());
    }
  }

  private record Unit(boolean cancelled, boolean used, int replacements, List<String> admittedAt) {}

  private final Map<String, Integer> places;
  private final List<Unit> units;
  private final Set<String> labels = new TreeSet<>();
  private BigDecimal moneyLeft;
  private int refunds;

  /**
   * The value of each ticket in cents. A cancellation may refund more than the cancelled tickets
   * were worth, so the sum of the values can exceed {@code moneyLeft}, the part of the order's
   * price that has not been refunded. {@link #valueOf} therefore works on a copy of the values,
   * which it lowers until their sum is at most {@code moneyLeft}.
   */
  private final long[] values;

  /**
   * Creates the model of a new order.
   *
   * @param places the number of seats that each ticket has at each door where it is valid
   */
  public ExpectedOrder(int quantity, BigDecimal price, Map<String, Integer> places) {
    this.places = Map.copyOf(places);
    this.units =
        new ArrayList<>(Collections.nCopies(quantity, new Unit(false, false, 0, List.of())));
    this.moneyLeft = price.multiply(BigDecimal.valueOf(quantity));
    this.values = new long[quantity];
    Arrays.fill(values, cents(price));
  }

  public ExpectedOrder(ExpectedOrder from) {
    places = from.places;
    units = new ArrayList<>(from.units);
    labels.addAll(from.labels);
    moneyLeft = from.moneyLeft;
    refunds = from.refunds;
    values = from.values.clone();
  }

  /**
   * Returns the outcome of a request that is not a retry of an earlier request. Changes the order
   * only if the outcome is an {@link Effect}.
   */
  public Outcome decide(Request request) {
    return switch (request) {
      case Scan scan -> scan(scan);
      case Replace(int unit) -> replace(unit);
      case Cancel(RefundRequest details) -> cancel(details);
      case Read(int unit) -> new Shown(unit(unit).cancelled(), unit(unit).admittedAt());
    };
  }

  private Unit unit(int number) {
    return units.get(number - 1);
  }

  private Outcome scan(Scan scan) {
    Unit was = unit(scan.unit());
    List<String> admittedAt = new ArrayList<>(was.admittedAt());
    if (scan.replacements() != was.replacements()) {
      return new Refused(Refusal.Reason.REPLACED);
    } else if (scan.undo()) {
      if (!admittedAt.remove(scan.at())) {
        return new Refused(Refusal.Reason.NOT_ADMITTED);
      }
    } else if (was.cancelled()) {
      return new Refused(Refusal.Reason.CANCELLED);
    } else if (!places.containsKey(scan.at())) {
      return new Refused(Refusal.Reason.WRONG_PLACE);
    } else if (admittedAt.contains(scan.at())) {
      return new Refused(Refusal.Reason.ALREADY_ADMITTED);
    } else {
      admittedAt.add(scan.at());
    }
    units.set(scan.unit() - 1, new Unit(was.cancelled(), true, was.replacements(), admittedAt));
    String type = scan.undo() ? FeedEvent.TICKET_UNDONE : FeedEvent.TICKET_ADMITTED;
    return new Changed(type, scan.unit(), scan.at(), places.get(scan.at()));
  }

  private Outcome replace(int unit) {
    Unit was = unit(unit);
    if (was.cancelled()) {
      return new Refused(Refusal.Reason.CANCELLED);
    }
    units.set(unit - 1, new Unit(false, was.used(), was.replacements() + 1, was.admittedAt()));
    return new Changed(FeedEvent.TICKET_REPLACED, unit, null, null);
  }

  private Outcome cancel(RefundRequest details) {
    String once = details.once();
    if (once != null && labels.contains(once)) {
      return new Refused(Refusal.Reason.ALREADY_REFUNDED);
    }
    List<Integer> valid =
        IntStream.rangeClosed(1, units.size())
            .filter(number -> !unit(number).cancelled())
            .boxed()
            .sorted(
                Comparator.comparing((Integer number) -> unit(number).used())
                    .thenComparing(Comparator.reverseOrder()))
            .toList();
    if (details.quantity() > valid.size()) {
      return new Refused(Refusal.Reason.TOO_MANY);
    }
    List<Integer> chosen =
        details.units() == null ? valid.subList(0, details.quantity()) : details.units();
    BigDecimal amount = details.amount() == null ? valueOf(chosen) : details.amount();
    if (!valid.containsAll(chosen)) {
      return new Refused(Refusal.Reason.CANCELLED);
    } else if (details.ifUnused() && chosen.stream().anyMatch(number -> unit(number).used())) {
      return new Refused(Refusal.Reason.ALREADY_ADMITTED);
    } else if (amount.compareTo(moneyLeft) > 0) {
      return new Refused(Refusal.Reason.TOO_MUCH);
    }
    if (chosen.isEmpty()) {
      lower(values, valid, cents(amount));
    }
    for (int number : chosen) {
      Unit was = unit(number);
      values[number - 1] = 0;
      units.set(number - 1, new Unit(true, was.used(), was.replacements(), was.admittedAt()));
    }
    if (once != null) {
      labels.add(once);
    }
    moneyLeft = moneyLeft.subtract(amount);
    return new Refunded(
        ++refunds,
        new RefundRequest(
            details.quantity(),
            details.restock(),
            details.reason(),
            chosen.stream().sorted().toList(),
            details.ifUnused(),
            amount.setScale(2),
            details.payBack(),
            once,
            null));
  }

  private BigDecimal valueOf(List<Integer> chosen) {
    long[] now = values.clone();
    while (Arrays.stream(now).sum() > cents(moneyLeft)) {
      List<Integer> withValue =
          IntStream.rangeClosed(1, now.length).filter(unit -> now[unit - 1] > 0).boxed().toList();
      lower(now, withValue, Arrays.stream(now).sum() - cents(moneyLeft));
    }
    return BigDecimal.valueOf(chosen.stream().mapToLong(unit -> now[unit - 1]).sum(), 2);
  }

  /**
   * Subtracts {@code cents} from the values of the given tickets, in equal parts. If the amount
   * does not divide evenly, the tickets with the lowest numbers each lose one cent more.
   */
  private static void lower(long[] values, List<Integer> tickets, long cents) {
    long rest = cents;
    int count = tickets.size();
    for (int unit : tickets.stream().sorted().toList()) {
      long part = Math.ceilDiv(rest, count--);
      rest -= part;
      values[unit - 1] = Math.max(0, values[unit - 1] - part);
    }
  }

  private static long cents(BigDecimal amount) {
    return amount.movePointRight(2).longValueExact();
  }

  /** Returns a text that contains all mutable state of the order. */
  @Override
  public String toString() {
    return units + " " + labels + " " + moneyLeft + " " + refunds + " " + Arrays.toString(values);
  }
}
