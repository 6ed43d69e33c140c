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
  /** The pool is an evening that is called off. It admits nobody; see {@link #calledOff}. */
  CALLED_OFF,
  /** The pool is no evening, and admits all its tickets. */
  FOR_ALL,
  /** The pool admits only the tickets that have no evening. */
  WITHOUT_EVENING;

  public static Door of(long stocked, SaleSetup pool) {
    Description described = pool.described();
    if (Unlimited.is(stocked)) {
      return UNLIMITED;
    }
    if (!described.hasDoor()) {
      return NONE;
    }
    if (described.startsAtMs() != null) {
      return EVENING;
    }
    return described.door() == null && pool.yieldsToEvenings() ? WITHOUT_EVENING : FOR_ALL;
  }

  /**
   * This door while its pool, or the evening of its share, is called off. The tickets of such an
   * evening still have an evening, so the call-off opens no other door for them.
   */
  public Door calledOff() {
    return this == EVENING ? CALLED_OFF : NONE;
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
    boolean hasEvening = all.contains(EVENING) || all.contains(CALLED_OFF);
    return uses.stream()
        .filter(use -> {
          Door door = doors.apply(use.name());
          return door.admits() && !(door == WITHOUT_EVENING && hasEvening);
        })
        .toList();
  }
}
