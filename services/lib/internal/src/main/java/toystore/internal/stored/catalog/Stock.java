package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;
import toystore.protocol.api.RestockPolicy;

/**
 * The stock of one product or pool, in units. For a product, the stock of its pools is not
 * considered. The catalog keeps {@code stocked = onHand + held + reserved + sold} at all times.
 *
 * @param stocked all units that were ever added to the stock
 * @param onHand the units that can be bought
 * @param held the units that open holds have set aside
 * @param version the version of the product, which increases by one with each change that clients
 *     can see
 * @param retired whether the product is no longer sold
 * @param shortfall the units that buyers have in excess of the recorded stock, which can happen
 *     after the catalog was restored from older files. They are included in {@code stocked}
 * @param limit the most units for one customer
 * @param terms the sale setup, or null if the product has none
 */
public record Stock(
    String name,
    long priceCents,
    long stocked,
    long onHand,
    long held,
    long sold,
    long version,
    boolean retired,
    @Added @Nullable Long reserved,
    @Added @Nullable Long shortfall,
    @Added @Nullable RestockPolicy restock,
    @Added @Nullable Long limit,
    @Added @Nullable SaleSetup terms)
    implements Article {

  @Override
  public long unitsPerCustomer() {
    return requireNonNullElse(limit, 0L);
  }

  /**
   * Returns whether this row equals {@code other}, apart from the fields that sales change: the
   * version, and the units on hand, held, reserved and sold. A backup derives those fields from the
   * orders and the journal.
   */
  public boolean differsOnlyBySales(Stock other) {
    return name.equals(other.name)
        && priceCents == other.priceCents
        && stocked == other.stocked
        && retired == other.retired
        && restock == other.restock
        && Objects.equals(shortfall, other.shortfall)
        && Objects.equals(limit, other.limit)
        && Objects.equals(terms, other.terms);
  }

  /** Returns the units of reserved checkouts. */
  public long reservedUnits() {
    return requireNonNullElse(reserved, 0L);
  }

  /** The stock of all products after the catalog applied the log entry at one index. */
  public record Report(long appliedIndex, List<Stock> stock, @Added @Nullable Long followed) {

    /** Returns the number of journal records that the catalog had applied to this stock. */
    public long records() {
      return requireNonNullElse(followed, 0L);
    }
  }

  /**
   * The answer to a request for a fence. A fence is a log entry at which every catalog replica
   * records its stock and its holds, so that the replicas can be compared.
   */
  public record Fence(long index) {}

  /**
   * The stock and the holds that one catalog replica recorded at a fence (a log entry at which
   * replicas are compared).
   *
   * @param openHolds the number of holds that are neither settled nor released
   * @param hash a hash of all products and all open holds, in lower-case hex. Equal replicas of the
   *     catalog have equal hashes
   */
  public record Fenced(long index, List<Stock> stock, long openHolds, String hash) {}
}
