package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

/**
 * A product or a pool with its own stock. It is either a row of the catalog, or the order leader's
 * copy of that row.
 */
public interface Article {
  String name();

  long priceCents();

  long onHand();

  long held();

  boolean retired();

  /** Returns the most units that one customer may have, or 0 if there is no limit. */
  long unitsPerCustomer();

  /**
   * Returns the sale setup, or null for a product that has none. The method is named after the
   * stored field {@code terms}.
   */
  @Nullable SaleSetup terms();

  /** Returns the sale setup, or {@link SaleSetup#NONE} for a product that has none. */
  default SaleSetup saleSetup() {
    return requireNonNullElse(terms(), SaleSetup.NONE);
  }
}
