package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.PoolUse;

/**
 * Judges a whole set-up of products and pools: can it oversell, or admit a ticket twice? The
 * catalog refuses a request that brings a new risk. {@code toyctl} asks this class before an
 * import, so that the import does not stop in the middle.
 *
 * <p>Replicas run these rules while they apply an entry, so a change of a rule needs a feature
 * level.
 */
public final class SetupRisks {
  /**
   * What is wrong with a product or pool.
   *
   * @param fact continues the sentence that the name begins
   * @param acceptable whether a seller may accept the risk with {@code allow_oversell}
   */
  public record Risk(String name, String fact, boolean acceptable) {
    static Risk needsConsent(String name, String fact) {
      return new Risk(name, fact, true);
    }

    static Risk neverAccepted(String name, String fact) {
      return new Risk(name, fact, false);
    }

    public String message() {
      return "'" + name + "' " + fact;
    }
  }

  private final Function<String, @Nullable Stock> rows;
  private final Function<String, Stream<Stock>> users;
  private final Function<String, Stream<Stock>> shares;
  private final Map<String, List<Stock>> publicShares = new HashMap<>();

  /**
   * Judges one state of the catalog. All replicas must give the rows in the same order.
   *
   * @param rows gives the product or pool with a name
   * @param users gives the products on sale that use a pool
   * @param shares gives the shares of an evening, also the retired ones, whose tickets stay valid
   */
  public SetupRisks(
      Function<String, @Nullable Stock> rows,
      Function<String, Stream<Stock>> users,
      Function<String, Stream<Stock>> shares) {
    this.rows = rows;
    this.users = users;
    this.shares = shares;
  }

  /** Judges a catalog that has exactly these rows. */
  public static SetupRisks among(Collection<Stock> all) {
    Map<String, Stock> byName = new HashMap<>();
    Map<String, List<Stock>> users = new HashMap<>();
    Map<String, List<Stock>> shares = new HashMap<>();
    for (Stock row : all) {
      byName.put(row.name(), row);
      String evening = partOf(row);
      if (evening != null) {
        shares.computeIfAbsent(evening, _ -> new ArrayList<>()).add(row);
      }
      for (PoolUse use : row.retired() ? List.<PoolUse>of() : uses(row)) {
        users.computeIfAbsent(use.name(), _ -> new ArrayList<>()).add(row);
      }
    }
    return new SetupRisks(
        byName::get,
        pool -> users.getOrDefault(pool, List.of()).stream(),
        evening -> shares.getOrDefault(evening, List.of()).stream());
  }

  /**
   * The risks that changes of the named rows have brought since an earlier state. A risk that was
   * stored before stops no other change of its row.
   */
  public List<Risk> since(SetupRisks before, Collection<String> changed) {
    Set<Risk> risks = new LinkedHashSet<>();
    for (String name : changed) {
      Stock row = requireNonNull(rows.apply(name));
      Stock old = before.rows.apply(name);
      risks.addAll(newSince(before, name));
      if (old == null || row.retired()) {
        continue;
      }
      if (!row.saleSetup().pool()) {
        risks.addAll(ofNewUses(before, old, row));
        continue;
      }
      risks.addAll(ofChangedPool(old, row));
      if (concernsUsers(old, row)) {
        users.apply(name).forEach(user -> risks.addAll(newSince(before, user.name())));
      }
    }
    return List.copyOf(risks);
  }

  /** Whether the change of a pool can bring a risk for its products. */
  public static boolean concernsUsers(Stock old, Stock pool) {
    return door(old) != door(pool) || !Objects.equals(partOf(old), partOf(pool));
  }

  private List<Risk> newSince(SetupRisks before, String name) {
    List<Risk> now = of(name);
    return now.isEmpty()
        ? now
        : now.stream().filter(risk -> !before.of(name).contains(risk)).toList();
  }

  /** The risks that a product or pool has as it stands. */
  public List<Risk> of(String name) {
    Stock row = rows.apply(name);
    if (row == null || row.retired()) {
      return List.of();
    }
    return row.saleSetup().pool() ? ofPool(row) : ofProduct(row);
  }

  /** The risks of the products on sale that use a pool. */
  public List<Risk> ofUsers(String pool) {
    return users.apply(pool).flatMap(user -> ofProduct(user).stream()).toList();
  }

  private static List<Risk> ofPool(Stock pool) {
    Description described = pool.saleSetup().described();
    return door(pool) == Door.UNLIMITED
            && (described.startsAtMs() != null
                || described.partOf() != null
                || Boolean.TRUE.equals(described.door()))
        ? List.of(
            Risk.neverAccepted(
                pool.name(),
                "is unlimited and counts no places, so it cannot have starts_at, part_of or a door"))
        : List.of();
  }

  private List<Risk> ofProduct(Stock product) {
    List<Risk> risks = new ArrayList<>();
    String name = product.name();
    List<Stock> pools =
        uses(product).stream().flatMap(use -> Stream.ofNullable(rows.apply(use.name()))).toList();
    if (Unlimited.is(product.stocked())
        && pools.stream().allMatch(pool -> door(pool) == Door.UNLIMITED)) {
      risks.add(
          Risk.neverAccepted(
              name,
              "is unlimited, so it needs a pool that counts; give it such a pool, or a number as its quantity"));
    }
    boolean hasEvening = pools.stream().anyMatch(pool -> door(pool).isEvening());
    for (Stock pool : pools) {
      int places = places(product, pool.name());
      String evening = partOf(pool);
      if (evening != null && places(product, evening) < places) {
        risks.add(
            Risk.neverAccepted(
                name,
                "uses the share '%s' without as many places of its evening, so the evening could oversell; it must also use '%s=%d'"
                    .formatted(pool.name(), evening, places)));
      }
      if (hasEvening && door(pool) == Door.FOR_ALL && pool.saleSetup().described().door() == null) {
        risks.add(
            Risk.needsConsent(
                name,
                "gets in at its evening, and once more at '%s'; set the door of that pool to yes or no"
                    .formatted(pool.name())));
      }
      Stock other = otherDoor(pool, pools.stream());
      if (other != null && other.name().compareTo(pool.name()) > 0) {
        risks.add(admitsTwice(name, pool, other));
      }
      for (Stock share : isGuest(product) ? List.<Stock>of() : publicShares(pool)) {
        if (places(product, share.name()) < places) {
          risks.add(
              Risk.needsConsent(
                  name,
                  "can take the places that '%s' holds back for guests, unless it also uses '%s=%d'"
                      .formatted(pool.name(), share.name(), places)));
        }
      }
    }
    return risks;
  }

  /** A pool counts a unit when it is sold, and never later. A retired pool sells nothing. */
  private List<Risk> ofNewUses(SetupRisks before, Stock old, Stock product) {
    List<PoolUse> from = uses(old).stream().filter(use -> before.isOnSale(use.name())).toList();
    List<PoolUse> to =
        uses(product).stream().filter(use -> places(old, use.name()) > 0 || counts(use)).toList();
    List<Risk> risks = new ArrayList<>();
    String risk = new UsesChange(from, to, taken(old)).risk();
    if (risk != null) {
      risks.add(Risk.needsConsent(product.name(), risk + "; uses replaces all pools"));
    }
    for (PoolUse use : from) {
      long missing = taken(old) * (places(product, use.name()) - use.quantity());
      if (missing > 0 && counts(use)) {
        risks.add(
            Risk.needsConsent(
                product.name(),
                "could oversell, because the pool '%s' does not count the further %d that its earlier sales and reservations would need"
                    .formatted(use.name(), missing)));
      }
    }
    return risks;
  }

  private List<Risk> ofChangedPool(Stock old, Stock pool) {
    List<Risk> risks = new ArrayList<>();
    if (old.retired() && taken(old) > 0) {
      risks.add(
          Risk.needsConsent(
              pool.name(),
              "is a retired pool with sales, whose tickets would get in again, and be refunded by a call-off; choose another name"));
    }
    if (Unlimited.is(old.stocked()) != Unlimited.is(pool.stocked())
        && !(old.retired() && taken(old) == 0)) {
      risks.add(
          Risk.neverAccepted(
              pool.name(),
              "cannot change between unlimited and a number; add another pool, and let the products use it"));
    }
    // The products on sale are judged by their uses, but nobody knows those of former products.
    long former = concernsUsers(old, pool) ? takenByFormerProducts(old) : 0;
    String evening = partOf(pool);
    if (former > 0 && evening != null && !evening.equals(partOf(old))) {
      risks.add(
          Risk.needsConsent(
              pool.name(),
              "could oversell '%s', which may not count %d of its earlier sales and reservations"
                  .formatted(evening, former)));
    }
    if (former > 0 && !door(old).admits()) {
      String whole = eveningOf(pool);
      Stock other =
          otherDoor(pool, Stream.concat(Stream.ofNullable(rows.apply(whole)), shares.apply(whole)));
      if (other != null) {
        risks.add(admitsTwice(pool.name(), pool, other));
      }
    }
    return risks;
  }

  private long takenByFormerProducts(Stock pool) {
    return taken(pool)
        - users.apply(pool.name()).mapToLong(user -> taken(user) * places(user, pool.name())).sum();
  }

  /** If a pool admits, one of these pools that admits on the same evening too, or else null. */
  private static @Nullable Stock otherDoor(Stock pool, Stream<Stock> pools) {
    return pools
        .filter(other -> door(pool).admits() && door(other).admits())
        .filter(other -> !other.name().equals(pool.name()))
        .filter(other -> eveningOf(other).equals(eveningOf(pool)))
        .max(Comparator.comparing(Stock::name))
        .orElse(null);
  }

  private static Risk admitsTwice(String name, Stock pool, Stock other) {
    return Risk.needsConsent(
        name,
        "could let a ticket in twice on one evening, at '%s' and at '%s'; set the door of one of them to no"
            .formatted(pool.name(), other.name()));
  }

  /**
   * The shares of an evening that stand for its public places, so that the rest is held back for
   * guests. No field marks such a share. It has the name or the title that the box office gives it,
   * or it leaves exactly as many places as the guests have tickets. Shares that together fill the
   * evening are its sections, such as stalls and balcony, and hold nothing back.
   */
  public List<Stock> publicShares(Stock evening) {
    return publicShares.computeIfAbsent(
        evening.name(),
        name -> {
          List<Stock> all = shares.apply(name).filter(share -> !share.retired()).toList();
          return all.stream().filter(share -> isPublic(share, evening, all)).toList();
        });
  }

  private boolean isPublic(Stock share, Stock evening, List<Stock> shares) {
    boolean areSections = shares.stream().mapToLong(Stock::stocked).sum() == evening.stocked();
    long heldBack = evening.stocked() - share.stocked();
    return "Public".equals(share.saleSetup().described().title())
        || share.name().equals(evening.name() + ", public")
        || (!areSections && heldBack > 0 && heldBack == guestTickets(evening));
  }

  /** The number of an evening's free tickets for guests, as the box office makes them. */
  public long guestTickets(Stock evening) {
    return users
        .apply(evening.name())
        .filter(user -> isGuest(user) && user.priceCents() == 0 && uses(user).size() == 1)
        .mapToLong(Stock::stocked)
        .sum();
  }

  private static boolean isGuest(Stock product) {
    return !product.saleSetup().described().offered();
  }

  private boolean counts(PoolUse use) {
    Stock pool = rows.apply(use.name());
    return pool == null || !Unlimited.is(pool.stocked());
  }

  private boolean isOnSale(String name) {
    Stock row = rows.apply(name);
    return row != null && !row.retired();
  }

  private static Door door(Stock pool) {
    return Door.of(pool.stocked(), pool.saleSetup());
  }

  private static @Nullable String partOf(Stock pool) {
    return pool.saleSetup().described().partOf();
  }

  /** The evening of a share. Any other pool stands for itself. */
  private static String eveningOf(Stock pool) {
    return requireNonNullElse(partOf(pool), pool.name());
  }

  /** The units that are held, reserved or sold. */
  private static long taken(Stock row) {
    return row.stocked() - row.onHand();
  }

  private static List<PoolUse> uses(Stock product) {
    return product.saleSetup().uses();
  }

  private static int places(Stock product, String pool) {
    return UsesChange.places(uses(product), pool);
  }
}
