package toystore.sell.cli.productfile;

import static java.util.Objects.requireNonNull;

import java.time.ZoneId;
import java.util.Map;
import toystore.internal.stored.catalog.SetupChange;
import toystore.productfile.TimeText;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.SaleState;

/**
 * The period in which a product or pool can be bought, from the opening (inclusive) to the close
 * (exclusive).
 */
record SaleWindow(long opensMs, long closesMs) {
  static final SaleWindow ALWAYS = new SaleWindow(SetupChange.NO_TIME, Long.MAX_VALUE);

  /**
   * Returns the period given by the product's or pool's own sale times, ignoring the pools that it
   * uses.
   */
  static SaleWindow own(StoredProduct item) {
    SetupChange setup = item.setup();
    long closes = requireNonNull(setup.closesAtMs());
    return new SaleWindow(
        requireNonNull(setup.opensAtMs()), closes == SetupChange.NO_TIME ? Long.MAX_VALUE : closes);
  }

  /** Returns the period in which a product and all its pools are open. */
  static SaleWindow withPools(StoredProduct item, Map<String, StoredProduct> store) {
    SaleWindow all = own(item);
    for (PoolUse use : item.uses()) {
      SaleWindow pool = own(store.getOrDefault(use.name(), item));
      all =
          new SaleWindow(
              Math.max(all.opensMs, pool.opensMs), Math.min(all.closesMs, pool.closesMs));
    }
    return all;
  }

  SaleState state(long nowMs) {
    return closesMs <= nowMs
        ? SaleState.CLOSED
        : opensMs > nowMs ? SaleState.UPCOMING : SaleState.OPEN;
  }

  /**
   * Returns whether replacing the period {@code earlier} with this period would let people buy who
   * currently cannot. That is the case if a closed sale becomes open or upcoming, or if an upcoming
   * sale opens at once. A sale that the seller has paused with a future opening time counts as
   * upcoming.
   */
  boolean reopens(SaleWindow earlier, long nowMs) {
    SaleState was = earlier.state(nowMs);
    return was != state(nowMs) && (was == SaleState.CLOSED || state(nowMs) == SaleState.OPEN);
  }

  /**
   * Describes the period as the rest of a sentence that begins with the name of a product or pool,
   * such as "is open and never closes".
   */
  String inWords(long nowMs, ZoneId zone) {
    return switch (state(nowMs)) {
      case CLOSED ->
          closesMs == StoredProduct.CLOSED_BY_RESTORE
              ? "is closed"
              : "closed at " + TimeText.format(closesMs, zone);
      case UPCOMING -> "opens at " + TimeText.format(opensMs, zone) + " and " + closeInWords(zone);
      case OPEN -> "is open and " + closeInWords(zone);
    };
  }

  String closeInWords(ZoneId zone) {
    return closesMs == Long.MAX_VALUE
        ? "never closes"
        : "closes at " + TimeText.format(closesMs, zone);
  }
}
