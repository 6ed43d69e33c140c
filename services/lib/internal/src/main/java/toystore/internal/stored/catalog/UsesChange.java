package toystore.internal.stored.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.PoolUse;

/**
 * A change of the pools that a product uses.
 *
 * @param taken the units of the product that are held, reserved or sold
 */
public record UsesChange(List<PoolUse> from, List<PoolUse> to, long taken) {
  /**
   * Describes how this change could let a pool oversell, or returns null if it cannot. The text is
   * the rest of a sentence that begins with the product's name.
   */
  public @Nullable String risk() {
    List<String> risks = new ArrayList<>();
    for (PoolUse use : from) {
      int unitsOfPool = unitsOfPool(to, use.name());
      if (unitsOfPool < use.quantity()) {
        risks.add(
            (unitsOfPool == 0 ? "leave the pool '" : "take less of the pool '") + use.name() + "'");
      }
    }
    for (PoolUse use : to) {
      if (taken > 0 && unitsOfPool(from, use.name()) == 0) {
        risks.add(
            "join the pool '%s', which does not count the %s that its earlier sales and reservations need"
                .formatted(use.name(), taken * use.quantity()));
      }
    }
    return risks.isEmpty()
        ? null
        : "could oversell, because it would " + String.join(" and ", risks);
  }

  /**
   * Returns how many units of a pool one unit of a product takes, given the pools that the product
   * uses.
   */
  public static int unitsOfPool(List<PoolUse> uses, String pool) {
    return uses.stream().filter(use -> use.name().equals(pool)).mapToInt(PoolUse::quantity).sum();
  }
}
