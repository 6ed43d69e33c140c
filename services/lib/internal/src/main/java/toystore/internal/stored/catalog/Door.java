package toystore.internal.stored.catalog;

import java.util.List;
import java.util.function.Function;
import toystore.protocol.api.PoolUse;

/** Which of its tickets a pool admits. */
public enum Door {
  /** The pool admits nobody. */
  NONE,
  /** The pool is unlimited. It admits nobody, and does not count as a pool of the ticket. */
  UNLIMITED,
  /** The pool is an evening, and admits all its tickets. */
  EVENING,
  /**
   * The pool is an evening that admits nobody, because it has no door or is called off. Its tickets
   * still have an evening, so no other door opens for them by default.
   */
  SHUT_EVENING,
  /** The pool is no evening, and admits all its tickets. */
  FOR_ALL,
  /** The pool admits only the tickets that have no evening. */
  WITHOUT_EVENING;

  public static Door of(long stocked, SaleSetup pool) {
    Description described = pool.described();
    if (Unlimited.is(stocked)) {
      return UNLIMITED;
    }
    if (described.startsAtMs() != null) {
      return described.hasDoor() ? EVENING : SHUT_EVENING;
    }
    if (!described.hasDoor()) {
      return NONE;
    }
    return described.door() == null && pool.yieldsToEvenings() ? WITHOUT_EVENING : FOR_ALL;
  }

  /** This door while its pool, or the evening of its share, is called off. */
  public Door calledOff() {
    return isEvening() ? SHUT_EVENING : NONE;
  }

  public boolean isEvening() {
    return this == EVENING || this == SHUT_EVENING;
  }

  public boolean admits() {
    return this == EVENING || this == FOR_ALL || this == WITHOUT_EVENING;
  }

  /**
   * Where a ticket gets in, and for how many people.
   *
   * @param uses the pools from which the ticket took its units
   */
  public static List<PoolUse> places(
      String product, List<PoolUse> uses, Function<String, Door> doors) {
    List<Door> all = uses.stream().map(PoolUse::name).map(doors).toList();
    if (all.stream().allMatch(door -> door == UNLIMITED)) {
      return List.of(new PoolUse(product, 1));
    }
    boolean hasEvening = all.stream().anyMatch(Door::isEvening);
    return uses.stream()
        .filter(use -> {
          Door door = doors.apply(use.name());
          return door.admits() && !(door == WITHOUT_EVENING && hasEvening);
        })
        .toList();
  }
}
