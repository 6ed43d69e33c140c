package toystore.sell.cli.productfile;

import java.util.Map;
import java.util.Set;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Stock;
import toystore.productfile.ProductWarnings;
import toystore.toyctl.cli.context.Plural;

/**
 * Warns if, after a change of pools, the public can buy seats that are meant for guests. Guests get
 * <em>guest tickets</em>: the units of a free, unlisted product that uses only the evening's pool.
 *
 * <p>An evening holds seats back for guests through its <em>public share</em>: a smaller pool that
 * limits the seats that the public can buy. The catalog accepts changes that leave the guests'
 * seats unprotected, because a seller has to pass through such states. For example, a seller
 * resizes an evening and its public share in two separate steps. A seller also has to add a share
 * first, and can only then make the products use it.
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
        // Warn if the evening holds back fewer seats than it has guest tickets. The exception is an
        // evening with at least as many guest tickets as seats. Guests may then take any seat, and
        // the number of guest tickets does not say how many seats to hold back.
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
