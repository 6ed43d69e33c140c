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
 * A product together with its pools, at one moment.
 *
 * @param quantity the least of the own stock and of what the pools allow
 * @param version the own version, the offset, and the versions of the pools, added up. So it grows
 *     with each change of a pool, although no row of a product is written
 * @param unsold the quantity if all holds and reservations were released
 */
public record EffectiveProduct(
    ProductRow own, long quantity, long version, SaleState state, long unsold, boolean calledOff) {
  /** Looks up the pools of a product. Only a catalog with older files can lack one. */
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

  /** Gives a product other pools. Its effective version stays as it is. */
  public static ProductRow withUses(
      ProductRow own, List<PoolUse> uses, Function<String, @Nullable ProductRow> rows) {
    if (uses.isEmpty() && !own.shared()) {
      return own;
    }
    return withVersion(
        own.withSetup(Setups.withUses(own.saleSetup(), uses, 0)), of(own, rows).version, rows);
  }

  /** Sets the offset of a product that has ever used a pool, so that it has this version. */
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

  /** The state after a change that a person requested. */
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
   * The full view.
   *
   * @param published the state that readers see if they do not see this one, otherwise null
   * @param storeRefills whether the store restocks at all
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
