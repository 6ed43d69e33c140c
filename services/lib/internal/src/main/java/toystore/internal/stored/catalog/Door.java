package toystore.internal.stored.catalog;

import java.util.List;
import java.util.function.Function;
import toystore.protocol.api.PoolUse;

/**
 * The kind of door that a pool has. It says which of the tickets that use the pool are admitted
 * there.
 */
public enum Door {
  /** The pool admits nobody. */
  NONE,
  /**
   * The pool has an unlimited quantity. It admits nobody, and is ignored when the doors of a ticket
   * are determined.
   */
  UNLIMITED,
  /** The pool is an evening, and admits all its tickets. */
  EVENING,
  /**
   * The pool is an evening that admits nobody, because it has no door or is called off. Its tickets
   * still count as tickets with an evening, so a {@link #WITHOUT_EVENING} door does not admit them.
   */
  SHUT_EVENING,
  /** The pool is not an evening, and admits all its tickets. */
  FOR_ALL,
  /** The pool is not an evening, and admits only those of its tickets that use no evening. */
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

  /**
   * Returns the kind of door that replaces this kind while the pool is called off. For a share, the
   * result also applies while its evening is called off.
   */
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
   * Returns the doors at which a ticket is admitted, each with the number of people that the ticket
   * admits there. If the ticket uses no pool, or only unlimited pools, its product is the only door
   * and admits one person.
   *
   * @param uses the pools from which the ticket took its units
   * @param doors returns the kind of door of the pool with a given name
   */
  public static List<PoolUse> doorsOfTicket(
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
