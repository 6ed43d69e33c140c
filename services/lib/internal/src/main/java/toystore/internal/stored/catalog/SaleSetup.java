package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.protocol.api.Added;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.SaleState;

/**
 * The sale setup of a product or pool: the pools that it uses, its sale times, its queue and its
 * description. A <em>plain</em> product has only a price and stock, and no setup. Stored records
 * call this value {@code terms}.
 *
 * @param pool whether the row is a pool and not a product. This never changes
 * @param opensAtMs the wall-clock time at which the sale opens, in milliseconds since 1970
 * @param opened whether the catalog's Raft log has recorded that the opening time has passed; true
 *     if there is no opening time
 * @param closed whether the catalog's Raft log has recorded that the closing time has passed
 * @param pace the most turns that the queue gives in a minute, or 0 for no limit
 * @param openings how often the pool's sale has opened while the pool had a queue
 * @param versionOffset a correction of the product's version. The version that clients see is the
 *     sum of the product's own version, the versions of its pools, and this offset. The offset
 *     keeps that sum from jumping when the product joins or leaves a pool. Null if the product has
 *     never used a pool
 * @param calledOff the state of the call-off that has closed the pool; null if there was none, or
 *     if the pool was opened again afterwards
 * @param yieldsToEvenings if true, a ticket that uses both this pool and an evening is by default
 *     not admitted at this pool. The seller can override this by explicitly giving the pool a door.
 *     It is false for pools that were added by release 2.0.0 or earlier
 */
public record SaleSetup(
    boolean pool,
    List<PoolUse> uses,
    @Nullable Long opensAtMs,
    @Nullable Long closesAtMs,
    boolean opened,
    boolean closed,
    boolean queue,
    int pace,
    long openings,
    @Nullable Long versionOffset,
    @Added @Nullable Description description,
    @Added @Nullable CallOffState calledOff,
    @Added boolean yieldsToEvenings)
    implements CborRecord {

  /** The setup of a plain product. */
  public static final SaleSetup NONE =
      new SaleSetup(
          false, List.of(), null, null, true, false, false, 0, 0, null, null, null, false);

  public SaleSetup {
    // Intern the names of the pools to save memory. Each of 100,000 products can use several pools,
    // and a node keeps all products in memory.
    uses = uses.stream().map(SaleSetup::withSharedName).toList();
    description = Description.NONE.equals(description) ? null : description;
  }

  /** Returns the description, or {@link Description#NONE} if there is none. */
  public Description described() {
    return requireNonNullElse(description, Description.NONE);
  }

  @SuppressWarnings("ReferenceEquality") // keeps a PoolUse whose name is already interned
  private static PoolUse withSharedName(PoolUse use) {
    String shared = use.name().intern();
    return shared == use.name() ? use : new PoolUse(shared, use.quantity());
  }

  /** Returns the sale state of this product or pool itself, ignoring the pools that it uses. */
  public SaleState state() {
    return closed ? SaleState.CLOSED : opened ? SaleState.OPEN : SaleState.UPCOMING;
  }
}
