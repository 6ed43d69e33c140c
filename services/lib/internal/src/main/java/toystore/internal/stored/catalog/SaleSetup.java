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
 * What a row of the catalog has besides price and stock. A plain product has no setup. Stored
 * records call this value {@code terms}.
 *
 * @param pool whether the row is a pool, which never changes
 * @param opensAtMs a time of the wall clock, in milliseconds since 1970
 * @param opened whether the log has decided that the opening has passed; true without an opening
 * @param closed whether the log has decided that the close has passed
 * @param pace the most turns in a minute, or 0 for any number
 * @param openings how often the pool has gone from upcoming to open while it had a queue
 * @param versionOffset a product's version less its own version and those of its pools; null if it
 *     has never used a pool
 * @param calledOff null unless a call-off has closed the pool, and nobody has opened it since
 * @param yieldsToEvenings whether the pool refuses tickets that have an evening, unless the seller
 *     has given it a door. It is false for the pools that release 2.0.0 and earlier ones added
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
    // Each of 100,000 products can name several pools, and a node has all of them in memory.
    uses = uses.stream().map(SaleSetup::withSharedName).toList();
    description = Description.NONE.equals(description) ? null : description;
  }

  /** The description, also if it is empty. */
  public Description described() {
    return requireNonNullElse(description, Description.NONE);
  }

  @SuppressWarnings("ReferenceEquality") // a use that has the shared text can be shared itself
  private static PoolUse withSharedName(PoolUse use) {
    String shared = use.name().intern();
    return shared == use.name() ? use : new PoolUse(shared, use.quantity());
  }

  /** The state of this row alone, without that of its pools. */
  public SaleState state() {
    return closed ? SaleState.CLOSED : opened ? SaleState.OPEN : SaleState.UPCOMING;
  }
}
