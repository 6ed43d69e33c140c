package toystore.sell.cli.productfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import toystore.productfile.ProductWarnings;
import toystore.protocol.api.PoolUse;
import toystore.toyctl.cli.context.Plural;

/**
 * Finds the settings under which others can buy the places that an evening holds back for guests.
 * Those are the places beyond the public's share, so each ticket but a guest's must use that share.
 */
final class GuestPlaces {
  private GuestPlaces() {}

  /** Adds the warnings that concern the products and pools with these names. */
  static void check(Map<String, StoredProduct> store, Set<String> names, ProductWarnings warnings) {
    List<StoredProduct> items = store.values().stream().filter(item -> !item.retired()).toList();
    Map<String, List<StoredProduct>> users = new HashMap<>();
    for (StoredProduct item : items) {
      item.uses()
          .forEach(use -> users.computeIfAbsent(use.name(), _ -> new ArrayList<>()).add(item));
    }
    for (StoredProduct share : items) {
      String partOf = share.setup().described().partOf();
      StoredProduct evening = partOf == null ? null : store.get(partOf);
      if (evening != null) {
        check(evening, share, users.getOrDefault(name(evening), List.of()), names, warnings);
      }
    }
  }

  private static void check(
      StoredProduct evening,
      StoredProduct share,
      List<StoredProduct> users,
      Set<String> names,
      ProductWarnings warnings) {
    long guests = users.stream().filter(GuestPlaces::isGuest).mapToLong(StoredProduct::total).sum();
    long heldBack = Math.max(0, evening.total() - share.total());
    boolean isPublic =
        "Public".equals(share.setup().described().title())
            || name(share).equals(name(evening) + ", public")
            || (guests > 0 && guests == heldBack);
    if (!isPublic) {
      return;
    }
    boolean shareChanged = names.contains(name(share));
    for (StoredProduct user : users) {
      if ((shareChanged || names.contains(name(user)))
          && !isGuest(user)
          && takes(user, share) < takes(user, evening)) {
        warnings.add(
            "these can take the places that are held back for guests",
            name(user),
            "unless it also uses '%s=%d'".formatted(name(share), takes(user, evening)));
      }
    }
    // Tickets for the whole hall promise the guests no number of places.
    boolean isShort = heldBack < guests && guests < evening.total();
    if (isShort && (shareChanged || names.contains(name(evening)))) {
      warnings.add(
          "the public can buy places of guests",
          name(evening),
          "holds %s back for %s, unless you take %d from '%s'"
              .formatted(
                  Plural.of(heldBack, "place", "places"),
                  Plural.of(guests, "guest", "guests"),
                  share.total() + guests - evening.total(),
                  name(share)));
    }
  }

  /** Whether this is a ticket for guests, as the box office makes it. */
  private static boolean isGuest(StoredProduct product) {
    return !product.setup().described().offered()
        && product.product().price().cents() == 0
        && product.uses().size() == 1;
  }

  private static int takes(StoredProduct product, StoredProduct pool) {
    return product.uses().stream()
        .filter(use -> use.name().equals(name(pool)))
        .mapToInt(PoolUse::quantity)
        .sum();
  }

  private static String name(StoredProduct item) {
    return item.product().name();
  }
}
