package toystore.sell.cli.productfile;

import java.util.Map;
import java.util.Set;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Stock;
import toystore.productfile.ProductWarnings;
import toystore.toyctl.cli.context.Plural;

/**
 * Warns of the changes of pools after which others can buy the places of guests. The catalog
 * accepts these changes, because a seller resizes an evening and its public share one after the
 * other, and adds a share before the products can use it.
 */
final class GuestPlaces {
  private GuestPlaces() {}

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
        // Tickets for the whole hall promise the guests no number of places.
        boolean isShort = heldBack < guests && guests < evening.stocked();
        if (isShort && (names.contains(share.name()) || names.contains(evening.name()))) {
          warnings.add(
              "the public can buy places of guests",
              evening.name(),
              "holds %s back for %s, unless you take %d from '%s'"
                  .formatted(
                      Plural.of(heldBack, "place", "places"),
                      Plural.of(guests, "guest", "guests"),
                      share.stocked() + guests - evening.stocked(),
                      share.name()));
        }
      }
    }
  }
}
