package toystore.protocol.sale;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Price;
import toystore.protocol.codec.CborRecord;

/**
 * A checkout at one moment. The times are those of the order log, in milliseconds.
 *
 * @param holdId the hold under which the catalog gave the units
 * @param closed whether an expired checkout can no longer be confirmed
 * @param firstOrder the number of the order of the first line, or -1 unless it is confirmed
 */
public record CheckoutRow(
    UUID id,
    UUID holdId,
    Checkout.State state,
    boolean closed,
    @Nullable String customer,
    @Nullable String reference,
    long createdMs,
    long deadlineMs,
    long firstOrder,
    List<Line> lines)
    implements CborRecord {
  /**
   * Held units of one product.
   *
   * @param productVersion the version of the product after the hold
   */
  public record Line(String name, int quantity, long unitPriceCents, long productVersion) {}

  public CheckoutRow {
    lines = List.copyOf(lines);
  }

  /** The number of the first record of this checkout. */
  public long number() {
    return SaleIds.number(id);
  }

  /** The largest basket at the highest prices fits into a long. */
  public long totalCents() {
    return lines.stream().mapToLong(line -> line.unitPriceCents() * line.quantity()).sum();
  }

  public CheckoutRow until(long newDeadlineMs) {
    return new CheckoutRow(
        id,
        holdId,
        state,
        closed,
        customer,
        reference,
        createdMs,
        newDeadlineMs,
        firstOrder,
        lines);
  }

  public CheckoutRow ended(Checkout.State end, boolean forGood) {
    return new CheckoutRow(
        id, holdId, end, forGood, customer, reference, createdMs, deadlineMs, firstOrder, lines);
  }

  /** The checkout with orders for these lines, which a late payment has held anew. */
  public CheckoutRow confirmed(UUID hold, List<Line> held, long first) {
    return new CheckoutRow(
        id,
        hold,
        Checkout.State.CONFIRMED,
        false,
        customer,
        reference,
        createdMs,
        deadlineMs,
        first,
        held);
  }

  /** What clients see at a time of the log. */
  public Checkout view(long nowMs) {
    List<Checkout.Line> shown = new ArrayList<>(lines.size());
    for (Line line : lines) {
      Long order = firstOrder < 0 ? null : firstOrder + shown.size();
      shown.add(
          new Checkout.Line(line.name(), line.quantity(), new Price(line.unitPriceCents()), order));
    }
    Long left = state == Checkout.State.RESERVED ? Math.max(0, deadlineMs - nowMs) / 1000 : null;
    return new Checkout(
        id.toString(),
        state,
        customer,
        reference,
        left,
        BigDecimal.valueOf(totalCents(), 2),
        shown);
  }

  /** See {@link ByteBudget}. */
  public int bytes() {
    return ByteBudget.FIXED
        + ByteBudget.of(customer)
        + ByteBudget.of(reference)
        + lines.stream().mapToInt(line -> ByteBudget.of(line.name())).sum();
  }
}
