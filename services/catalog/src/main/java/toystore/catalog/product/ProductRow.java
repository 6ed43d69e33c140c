package toystore.catalog.product;

import org.jspecify.annotations.Nullable;
import toystore.catalog.times.Setups;
import toystore.internal.http.ShortProduct;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.StockMove;
import toystore.protocol.api.Added;
import toystore.protocol.api.Price;
import toystore.protocol.api.RestockPolicy;

/**
 * A product or a pool, and its own stock. The constructor enforces {@code stocked = onHand + held +
 * reserved + sold} and that no quantity is negative.
 *
 * <p>Older releases lack the fields that are annotated with {@link Added}. The constructor stores
 * the default value of such a field as null, so that replicas of old and new releases have equal
 * rows during an upgrade.
 *
 * @param position the position of the product in listings. A retired product is in no listing. It
 *     stores {@code -1 - formerPosition}, so that it gets its former position back if it is added
 *     again
 * @param stocked the total number of units that were ever stocked, with all corrections
 * @param version increases by one with each change that clients can see
 * @param shortfall the units that buyers have beyond the stock that the catalog knew. This can
 *     happen after the catalog's files were replaced by an older copy. The units are included in
 *     {@code stocked}. Returned or added units first reduce the shortfall, before any unit is on
 *     hand again
 * @param terms the sale setup, which has the pools, sale times and description; null for a product
 *     that has none of these
 */
public record ProductRow(
    String name,
    int position,
    long priceCents,
    long stocked,
    long onHand,
    long held,
    long sold,
    long version,
    @Added @Nullable Long reserved,
    @Added @Nullable Long shortfall,
    @Added @Nullable RestockPolicy restock,
    @Added @Nullable Long customerLimit,
    @Added @Nullable SaleSetup terms)
    implements Article {
  public ProductRow {
    if (onHand < 0
        || held < 0
        || sold < 0
        || units(reserved) < 0
        || stocked != onHand + held + units(reserved) + sold) {
      throw new IllegalStateException(
          "the stock of '"
              + name
              + "' would not add up: "
              + stocked
              + " stocked, "
              + onHand
              + " on hand, "
              + held
              + " held, "
              + sold
              + " sold, "
              + units(reserved)
              + " reserved");
    }
    reserved = units(reserved) == 0 ? null : reserved;
    shortfall = units(shortfall) == 0 ? null : shortfall;
    restock = restock == RestockPolicy.AUTO ? null : restock;
    customerLimit = units(customerLimit) == 0 ? null : customerLimit;
    terms = SaleSetup.NONE.equals(terms) ? null : terms;
  }

  /**
   * Returns a new product with the defaults that old Raft log entries rely on: it refills
   * automatically, and has no limit for each customer.
   */
  public static ProductRow added(String name, int position, long priceCents, long quantity) {
    return unknown(name, position, priceCents).restockTo(quantity);
  }

  private static long units(@Nullable Long number) {
    return number == null ? 0 : number;
  }

  public long reservedUnits() {
    return units(reserved);
  }

  /** The units that would be on hand if all holds and reservations were released. */
  long unsold() {
    return Math.max(onHand, onHand + held + units(reserved) - units(shortfall));
  }

  /** Whether this row is a pool. */
  public boolean pool() {
    return terms != null && terms.pool();
  }

  /** Whether this row is a pool, or a product that has ever used one. */
  public boolean shared() {
    return terms != null && (terms.pool() || terms.versionOffset() != null);
  }

  /**
   * Returns whether this product uses pools or has sale times. The rules for simple holds check
   * neither of these. So even a purchase of only this product must request its hold as a basket
   * with one line.
   */
  public boolean needsBasket() {
    return terms != null
        && (!terms.uses().isEmpty() || terms.opensAtMs() != null || terms.closesAtMs() != null);
  }

  @Override
  public long unitsPerCustomer() {
    return units(customerLimit);
  }

  /** Whether the catalog restocks this product when it is sold out. */
  public boolean refills() {
    return restock == null && !retired();
  }

  /** Whether this many units would be on hand if all open holds were released. */
  public boolean mayCover(int quantity) {
    return onHand + held >= quantity;
  }

  public ProductRow hold(int quantity) {
    return plus(-quantity, quantity, 0, 0).changed(version + 1, shortfall);
  }

  public ProductRow settle(int quantity) {
    return plus(0, -quantity, 0, quantity);
  }

  public ProductRow release(int quantity) {
    return plus(0, -quantity, 0, 0).restock(quantity);
  }

  /**
   * Moves units between the states held, reserved, sold and on hand, as a record of the journal
   * requires. If the files of the order replicas were replaced by an older copy, the product may
   * have fewer units in the source state than the record moves. The catalog then moves only the
   * units that it has, and {@code toyctl verify} reports the difference.
   */
  public ProductRow move(StockMove.Way way, int quantity) {
    long moved =
        Math.min(quantity, way.reserved() < 0 ? reservedUnits() : way.sold() < 0 ? sold : held);
    ProductRow after =
        plus(0, way.taken() > 0 ? -moved : 0, way.reserved() * moved, way.sold() * moved);
    return way.taken() < 0 ? after.restock(moved) : after;
  }

  /**
   * Sets the number of units on hand. This also clears the shortfall, because the new number is
   * taken as the true stock.
   */
  public ProductRow restockTo(long wanted) {
    return plus(wanted - onHand, 0, 0, 0).changed(version + 1, null);
  }

  /** Whether the product is no longer sold. */
  @Override
  public boolean retired() {
    return position < 0;
  }

  /**
   * Returns the position in listings that the product has, or had before it was retired. Unlike
   * {@code position}, it is never negative.
   */
  public int listingPosition() {
    return retired() ? -1 - position : position;
  }

  /** Adds or removes units on hand. Added units first cover the shortfall. */
  public ProductRow restock(long quantity) {
    long paid = Math.clamp(quantity, 0, units(shortfall));
    return plus(quantity - paid, 0, 0, 0).changed(version + 1, units(shortfall) - paid);
  }

  public ProductRow withPrice(long newPriceCents) {
    return copyWith(name, position, newPriceCents, version + 1, shortfall);
  }

  public ProductRow retire() {
    return copyWith(name, -1 - listingPosition(), priceCents, version + 1, shortfall);
  }

  /**
   * Returns this retired product put back on sale, at a new price and at its former position. The
   * version does not change.
   */
  public ProductRow sellAgain(long newPriceCents) {
    return copyWith(name, listingPosition(), newPriceCents, version, shortfall);
  }

  public ProductRow withName(String newName) {
    return copyWith(newName, position, priceCents, version, shortfall);
  }

  public ProductRow withVersionFrom(long least) {
    return copyWith(name, position, priceCents, Math.max(version, least), shortfall);
  }

  public ProductRow nextVersion() {
    return changed(version + 1, shortfall);
  }

  /**
   * Returns this row with a new restock policy and a new limit for each customer. A null argument
   * keeps the current value.
   */
  public ProductRow withRules(@Nullable RestockPolicy policy, @Nullable Long limit) {
    return withRulesAndSetup(
        policy == null ? restock : policy, limit == null ? customerLimit : limit, terms);
  }

  /**
   * Returns this row with a new sale setup and the same version. A pool, or a product that uses a
   * pool, never refills automatically, so its refills are turned off.
   */
  public ProductRow withSetup(SaleSetup next) {
    boolean inPool = next.pool() || !next.uses().isEmpty();
    return withRulesAndSetup(inPool ? RestockPolicy.NEVER : restock, customerLimit, next);
  }

  private ProductRow withRulesAndSetup(
      @Nullable RestockPolicy policy, @Nullable Long limit, @Nullable SaleSetup next) {
    return new ProductRow(
        name,
        position,
        priceCents,
        stocked,
        onHand,
        held,
        sold,
        version,
        reserved,
        shortfall,
        policy,
        limit,
        next);
  }

  /**
   * A product without stock. The catalog adds it if an order contains the name of a product that
   * the catalog does not have.
   */
  public static ProductRow unknown(String name, int position, long priceCents) {
    return new ProductRow(name, position, priceCents, 0, 0, 0, 0, 0, null, null, null, null, null);
  }

  /**
   * Returns a pool without stock, for a pool that the journal refers to but the catalog does not
   * have. The pool is closed, because the catalog does not know its sale times and its queue
   * either.
   */
  public static ProductRow unknownPool(String name, int position) {
    return unknown(name, position, 0).withSetup(Setups.UNKNOWN_POOL);
  }

  /**
   * Makes up for a hold that this catalog lacks because its files were replaced by an older copy. A
   * buyer has already bought or reserved the units, so this method cannot refuse. If too few units
   * are on hand, the missing units are added to {@code stocked}.
   *
   * @param soldVersion the product version in the order; clients may have seen it, so the returned
   *     row has a greater version
   * @param asShortfall whether the missing units are also added to the shortfall. It is false while
   *     replicas of older releases may run, because they record no shortfall
   */
  public ProductRow holdLate(int quantity, long soldVersion, boolean asShortfall) {
    long taken = Math.min(onHand, quantity);
    return plus(-taken, quantity, 0, 0)
        .changed(
            Math.max(version, soldVersion) + 1,
            units(shortfall) + (asShortfall ? quantity - taken : 0));
  }

  private ProductRow plus(long toHand, long toHeld, long toReserved, long toSold) {
    return new ProductRow(
        name,
        position,
        priceCents,
        stocked + toHand + toHeld + toReserved + toSold,
        onHand + toHand,
        held + toHeld,
        sold + toSold,
        version,
        reservedUnits() + toReserved,
        shortfall,
        restock,
        customerLimit,
        terms);
  }

  private ProductRow copyWith(
      String newName, int newPosition, long newPriceCents, long newVersion, @Nullable Long debt) {
    return new ProductRow(
        newName,
        newPosition,
        newPriceCents,
        stocked,
        onHand,
        held,
        sold,
        newVersion,
        reserved,
        debt,
        restock,
        customerLimit,
        terms);
  }

  private ProductRow changed(long newVersion, @Nullable Long newShortfall) {
    return copyWith(name, position, priceCents, newVersion, newShortfall);
  }

  /**
   * Returns the name, price, quantity and version that clients see. This is correct only for a
   * product that has never used a pool; for other products, use {@link EffectiveProduct}.
   */
  public ShortProduct.Versioned product() {
    return new ShortProduct.Versioned(
        new ShortProduct(name, new Price(priceCents), onHand), version, retired());
  }

  public Stock stock() {
    return new Stock(
        name,
        priceCents,
        stocked,
        onHand,
        held,
        sold,
        version,
        retired(),
        reserved,
        shortfall,
        restock,
        customerLimit,
        terms);
  }
}
