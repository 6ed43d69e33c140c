package toystore.sell.cli.productfile;

import java.util.Map;
import java.util.Set;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Stock;
import toystore.productfile.ProductWarnings;
import toystore.toyctl.cli.context.Plural;

/**
 * Warns if, after a change of pools, the public can buy seats that are meant for guests.
 *
 * <p>An evening holds seats back for guests through its <em>public share</em>: a smaller pool that
 * limits the seats that the public can buy. The catalog does not refuse changes that break this
 * arrangement, because they occur as intermediate steps. A seller resizes an evening and its public
 * share one after the other, and must add a share before the products can use it.
 */
final class GuestSeats {
  private GuestSeats() {}

  /** Adds the warnings that concern the pools with these names. */
  static void check(Map<String, StoredProduct> store, Set<String> names, ProductWarnings warnings) {
    SetupRisks risks = StoredProduct.risks(store.values());
    for (StoredProduct pool : store.values()) {
      if (!pool.product().pool() || pool.retired()) {
        continue;
      }
      Stock evening = pool.stock();
      for (Stock share : risks.publicShares(evening)) {
        if (names.contains(share.name())) {
          risks
              .ofUsers(evening.name())
              .forEach(risk -> warnings.add("these can oversell", risk.name(), risk.fact()));
        }
        long guests = risks.guestTickets(evening);
        long heldBack = Math.max(0, evening.stocked() - share.stocked());
        // If there are guest tickets for every seat of the evening, they do not stand for a fixed
        // number of seats to hold back, so there is no warning.
        boolean isShort = heldBack < guests && guests < evening.stocked();
        if (isShort && (names.contains(share.name()) || names.contains(evening.name()))) {
          warnings.add(
              "the public can buy the guests' seats",
              evening.name(),
              "holds %s back for %s, unless you take %d from '%s'"
                  .formatted(
                      Plural.of(heldBack, "seat", "seats"),
                      Plural.of(guests, "guest", "guests"),
                      share.stocked() + guests - evening.stocked(),
                      share.name()));
        }
      }
    }
  }
}
