package toystore.catalog.product;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.catalog.times.Setups;
import toystore.internal.http.ShortProduct;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.protocol.api.Availability;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;

/**
 * A snapshot of a product that combines its own row with the rows of the pools that it uses.
 *
 * @param own the product's own row
 * @param quantity the units that can be bought: the minimum of the product's own units on hand and
 *     the units for which each pool has stock
 * @param version the <em>combined version</em>, which clients see. It is the sum of the own row's
 *     version, the versions of the pools, and an offset that is stored in the sale setup. So it
 *     grows whenever one of the pools changes, without a write to the product's row. When the
 *     product's list of pools changes, the offset is adjusted so that the sum stays the same
 * @param unsold the quantity if all holds and reservations were released
 */
public record EffectiveProduct(
    ProductRow own, long quantity, long version, SaleState state, long unsold, boolean calledOff) {
  /**
   * Looks up the pools of a product, and combines them with its row. A missing or retired pool
   * closes the product's sale. A pool can be missing only if the catalog's files were replaced by
   * an older copy.
   */
  public static EffectiveProduct of(ProductRow own, Function<String, @Nullable ProductRow> rows) {
    SaleSetup setup = own.saleSetup();
    long quantity = own.onHand();
    long unsold = own.unsold();
    long version = own.version() + requireNonNullElse(setup.versionOffset(), 0L);
    SaleState state = setup.state();
    boolean calledOff = false;
    for (PoolUse use : setup.uses()) {
      ProductRow pool = rows.apply(use.name());
      version += pool == null ? 0 : pool.version();
      calledOff |= pool != null && pool.saleSetup().calledOff() != null;
      if (pool == null || pool.retired()) {
        quantity = 0;
        state = SaleState.CLOSED;
      } else {
        quantity = Math.min(quantity, pool.onHand() / use.quantity());
        unsold = Math.min(unsold, pool.unsold() / use.quantity());
        state = state.and(pool.saleSetup().state());
      }
    }
    return new EffectiveProduct(own, quantity, version, state, unsold, calledOff);
  }

  /**
   * Returns the product's row with its list of pools replaced by {@code uses}. The version offset
   * is adjusted so that the combined version stays the same.
   */
  public static ProductRow withUses(
      ProductRow own, List<PoolUse> uses, Function<String, @Nullable ProductRow> rows) {
    if (uses.isEmpty() && !own.shared()) {
      return own;
    }
    return withVersion(
        own.withSetup(Setups.withUses(own.saleSetup(), uses, 0)), of(own, rows).version, rows);
  }

  /**
   * Returns the row with a version offset that makes the combined version equal to {@code version}.
   * A row that has never used a pool has no offset, and is returned unchanged.
   */
  public static ProductRow withVersion(
      ProductRow own, long version, Function<String, @Nullable ProductRow> rows) {
    SaleSetup setup = own.saleSetup();
    Long offset = setup.versionOffset();
    return offset == null
        ? own
        : own.withSetup(
            Setups.withUses(setup, setup.uses(), offset + version - of(own, rows).version));
  }

  public ShortProduct.Versioned product() {
    return new ShortProduct.Versioned(
        new ShortProduct(own.name(), new Price(own.priceCents()), quantity),
        version,
        own.retired());
  }

  /** Returns this product in the form in which the answer to an edit reports it. */
  public ChangedProduct changed() {
    boolean pooled = own.shared() && !own.pool();
    return new ChangedProduct(
        own.name(),
        new Price(own.priceCents()),
        quantity,
        version,
        own.retired(),
        pooled ? own.onHand() : null,
        pooled ? own.version() : null,
        own.pool());
  }

  /**
   * Returns the full view of this product, with all fields of the API.
   *
   * @param published the price, quantity and version that readers currently see, which can lag
   *     behind this snapshot; null if readers see the values of this snapshot
   * @param storeRefills whether automatic restocking is turned on in the store's settings
   */
  public Product full(ShortProduct.@Nullable Versioned published, boolean storeRefills) {
    ShortProduct.Versioned shown = published == null ? product() : published;
    SaleSetup setup = own.saleSetup();
    return new Product(
        own.name(),
        shown.product().price(),
        shown.product().quantity(),
        own.reservedUnits(),
        own.sold(),
        storeRefills && own.refills() ? RestockPolicy.AUTO : RestockPolicy.NEVER,
        own.unitsPerCustomer(),
        shown.version(),
        published == null ? own.onHand() : shown.product().quantity(),
        published == null ? own.version() : shown.version(),
        setup.uses(),
        SaleTimes.format(setup.opensAtMs()),
        SaleTimes.format(setup.closesAtMs()),
        state,
        setup.described().title(),
        setup.described().group(),
        setup.described().offered(),
        availability(shown.product().quantity()));
  }

  private Availability availability(long free) {
    return switch (state) {
      case CLOSED -> calledOff ? Availability.CALLED_OFF : Availability.CLOSED;
      case UPCOMING -> Availability.UPCOMING;
      case OPEN ->
          free > 0
              ? Availability.ON_SALE
              : unsold > 0 ? Availability.ALL_RESERVED : Availability.SOLD_OUT;
    };
  }
}
