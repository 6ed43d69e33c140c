package toystore.protocol.api;

import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * An order with {@code view=full}. Only a client that may sell gets its checkout, customer and
 * reference.
 *
 * @param placedAt in UTC, for example {@code 2026-12-23T04:10:05.120Z}
 * @param cancelled the units that are cancelled by now; null in an event, and if a node of an older
 *     release has answered
 * @param proof says which order a later write means; null in an event, and if a node of an older
 *     release has answered
 */
public record FullOrder(
    long number,
    String name,
    int quantity,
    Price unitPrice,
    String placedAt,
    @Added @Nullable String checkout,
    @Added @Nullable String customer,
    @Added @Nullable String reference,
    @Added @Nullable Integer cancelled,
    @Added @Nullable String proof) {

  /** An order without its proof. */
  public FullOrder(
      long number,
      String name,
      int quantity,
      Price unitPrice,
      String placedAt,
      @Nullable String checkout,
      @Nullable String customer,
      @Nullable String reference,
      @Nullable Integer cancelled) {
    this(
        number, name, quantity, unitPrice, placedAt, checkout, customer, reference, cancelled,
        null);
  }

  /** An order as events show it. */
  public FullOrder(
      long number,
      String name,
      int quantity,
      Price unitPrice,
      String placedAt,
      @Nullable String checkout,
      @Nullable String customer,
      @Nullable String reference) {
    this(number, name, quantity, unitPrice, placedAt, checkout, customer, reference, null);
  }

  /** This order with the units that are cancelled. */
  public FullOrder withCancelled(int units) {
    return new FullOrder(
        number, name, quantity, unitPrice, placedAt, checkout, customer, reference, units, proof);
  }

  /** This order with its proof. */
  public FullOrder withProof(String text) {
    return new FullOrder(
        number, name, quantity, unitPrice, placedAt, checkout, customer, reference, cancelled,
        text);
  }
}
