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
 * Finds the risks in the sale setups of products and pools: ways in which the store could oversell,
 * or admit a ticket twice. The catalog refuses a request that introduces a new risk. {@code toyctl}
 * runs the same check before an import, so that the import does not fail halfway.
 *
 * <p>Replicas run these rules while they apply a log entry, so a change of a rule needs a new
 * feature level.
 */
public final class SetupRisks {
  /**
   * A risk of one product or pool.
   *
   * @param fact the description of the risk, as the rest of a sentence that begins with the name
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
   * Creates a checker for one state of the catalog. The functions must return the rows in the same
   * order on all replicas.
   *
   * @param rows returns the product or pool with a given name, or null
   * @param users returns the products that use a given pool and are not retired
   * @param shares returns the shares of a given evening. These include retired shares, because
   *     their tickets stay valid
   */
  public SetupRisks(
      Function<String, @Nullable Stock> rows,
      Function<String, Stream<Stock>> users,
      Function<String, Stream<Stock>> shares) {
    this.rows = rows;
    this.users = users;
    this.shares = shares;
  }

  /** Creates a checker for a catalog that has exactly these rows. */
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
   * Returns the risks that were introduced by changing the named products and pools since the state
   * {@code before}. A risk that already existed in that state is not returned, so it does not block
   * other changes of the same row.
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

  /**
   * Returns whether the change of a pool can introduce a risk for the products that use the pool.
   */
  public static boolean concernsUsers(Stock old, Stock pool) {
    return door(old) != door(pool) || !Objects.equals(partOf(old), partOf(pool));
  }

  private List<Risk> newSince(SetupRisks before, String name) {
    List<Risk> now = of(name);
    return now.isEmpty()
        ? now
        : now.stream().filter(risk -> !before.of(name).contains(risk)).toList();
  }

  /** Returns the risks that a product or pool has in this state of the catalog. */
  public List<Risk> of(String name) {
    Stock row = rows.apply(name);
    if (row == null || row.retired()) {
      return List.of();
    }
    return row.saleSetup().pool() ? ofPool(row) : ofProduct(row);
  }

  /** Returns the risks of the products that use a pool and are not retired. */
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
                "is unlimited and counts no seats, so it cannot have starts_at, part_of or a door"))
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
      int unitsOfPool = unitsOfPool(product, pool.name());
      String evening = partOf(pool);
      if (evening != null && unitsOfPool(product, evening) < unitsOfPool) {
        risks.add(
            Risk.neverAccepted(
                name,
                "uses the share '%s' without as many seats of its evening, so the evening could oversell; it must also use '%s=%d'"
                    .formatted(pool.name(), evening, unitsOfPool)));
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
        if (unitsOfPool(product, share.name()) < unitsOfPool) {
          risks.add(
              Risk.needsConsent(
                  name,
                  "can take the seats that '%s' holds back for guests, unless it also uses '%s=%d'"
                      .formatted(pool.name(), share.name(), unitsOfPool)));
        }
      }
    }
    return risks;
  }

  /**
   * Returns the risks of changing the pools that a product uses. A sale takes units only from the
   * pools that the product uses at that time. So if the product joins a pool later, its earlier
   * sales are not subtracted from that pool. Retired pools are ignored, because they sell nothing.
   */
  private List<Risk> ofNewUses(SetupRisks before, Stock old, Stock product) {
    List<PoolUse> from = uses(old).stream().filter(use -> before.isOnSale(use.name())).toList();
    List<PoolUse> to =
        uses(product).stream()
            .filter(use -> unitsOfPool(old, use.name()) > 0 || isFinitePool(use))
            .toList();
    List<Risk> risks = new ArrayList<>();
    String risk = new UsesChange(from, to, taken(old)).risk();
    if (risk != null) {
      risks.add(Risk.needsConsent(product.name(), risk + "; uses replaces all pools"));
    }
    for (PoolUse use : from) {
      long missing = taken(old) * (unitsOfPool(product, use.name()) - use.quantity());
      if (missing > 0 && isFinitePool(use)) {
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
    // Count the units that were taken by former products: products that used this pool earlier, but
    // no longer use it or are retired. (The caller checks the pool's current products.) It is
    // unknown which other pools the former products used, so the two checks below assume the worst.
    // The first assumes that their tickets took no seats of the pool's new evening. The second
    // assumes that their tickets are also admitted at another door on the same evening.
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
        - users
            .apply(pool.name())
            .mapToLong(user -> taken(user) * unitsOfPool(user, pool.name()))
            .sum();
  }

  /**
   * Returns another pool from {@code pools} that admits tickets on the same evening as {@code
   * pool}. Returns null if there is none, or if {@code pool} itself admits nobody.
   */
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
   * Returns the public shares of an evening. A public share limits the seats that the public can
   * buy, so that the remaining seats are held back for guests.
   *
   * <p>No field marks a share as public, so this method infers it. A share is public if it has the
   * name or the title that the box office gives to public shares. It is also public if the evening
   * has exactly as many seats outside the share as it has guest tickets. This second rule does not
   * apply if the evening's shares add up to all its seats. Such shares are sections, such as stalls
   * and balcony, and hold nothing back.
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

  /**
   * Returns the number of guest tickets for an evening. The box office creates guest tickets as a
   * product that is unlisted, is free, and uses only that evening.
   */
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

  private boolean isFinitePool(PoolUse use) {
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

  /** Returns the name of a share's evening, or the pool's own name if the pool is not a share. */
  private static String eveningOf(Stock pool) {
    return requireNonNullElse(partOf(pool), pool.name());
  }

  /** Returns the number of units that are held, reserved or sold. */
  private static long taken(Stock row) {
    return row.stocked() - row.onHand();
  }

  private static List<PoolUse> uses(Stock product) {
    return product.saleSetup().uses();
  }

  private static int unitsOfPool(Stock product, String pool) {
    return UsesChange.unitsOfPool(uses(product), pool);
  }
}
