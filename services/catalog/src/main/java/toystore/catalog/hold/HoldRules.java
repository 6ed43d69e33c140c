package toystore.catalog.hold;

import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.internal.id.Uuids;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.order.OrdersSince;
import toystore.protocol.api.RestockPolicy;

/**
 * The rules by which the catalog makes and ends the holds of purchases
 * (docs/internals/design/purchase.md). A hold is <em>open</em> until it is <em>settled</em> (sold)
 * or <em>released</em> (on hand again). The rules use neither storage nor network, so that a test
 * can explore every sequence of messages with the production code.
 *
 * <p>After {@code catalog.retention}, the catalog deletes ended holds. The order log then deletes
 * its tombstones, which record that no order may use a hold. These deletions make no hold usable
 * again. The order log rejects a purchase whose hold is older than the retention, and the catalog
 * treats an unknown hold of that age as ended.
 *
 * <p>A hold keeps its price, and stays open if its product is retired. An automatic restock skips
 * products with open holds or reservations, because their units may return.
 */
public final class HoldRules {
  private HoldRules() {}

  /** Reads and changes the products and holds while one command is applied. */
  public interface Inventory {
    @Nullable ProductRow product(String name);

    /** The position in listings that the next new product gets. */
    int nextPosition();

    @Nullable HoldRow openHold(UUID holdId);

    /** Whether an earlier command settled or released this hold. */
    boolean hasEnded(UUID holdId);

    /** The prune horizon: ended holds that were requested before this time have been deleted. */
    long prunedBeforeMs();

    /**
     * Returns whether every replica runs a release that supports checkouts. Only then may the rules
     * store values that older releases do not know, such as a shortfall.
     */
    default boolean upgraded() {
      return false;
    }

    /**
     * Replaces a product.
     *
     * @param visible whether clients can see the change
     */
    void put(ProductRow product, boolean visible);

    void open(HoldRow hold);

    void end(UUID holdId, boolean settled);
  }

  /** Holds stock. If the hold with this id is already open, the first answer is repeated. */
  public static Hold.Answer hold(Inventory inventory, Hold wanted, long timeMs) {
    HoldRow open = inventory.openHold(wanted.holdId());
    if (open != null) {
      return new Hold.Granted(open.unitPriceCents(), open.version());
    }
    Hold.Answer refusal = refusal(inventory, wanted);
    if (refusal != null) {
      return refusal;
    }
    HoldRow made =
        open(inventory, Objects.requireNonNull(inventory.product(wanted.name())), wanted, timeMs);
    return new Hold.Granted(made.unitPriceCents(), made.version());
  }

  /**
   * Returns the reason why a new hold cannot be made, or null if it can be made. The hold must not
   * be open already. Changes nothing.
   */
  public static Hold.@Nullable Answer refusal(Inventory inventory, Hold wanted) {
    // This check also refuses a hold that is older than the prune horizon. Such a hold may have
    // ended and then been deleted, and granting it again would take its units twice.
    if (hasEnded(inventory, wanted.holdId())) {
      return new Hold.AlreadyEnded();
    }
    ProductRow product = inventory.product(wanted.name());
    if (product == null || product.retired() || product.pool()) {
      return new Hold.NoSuchProduct();
    }
    if (product.unitsPerCustomer() > 0) {
      return new Hold.NeedsCustomer();
    }
    if (product.needsBasket()) {
      return new Hold.NeedsBasket();
    }
    return product.onHand() < wanted.quantity()
        ? new Hold.InsufficientStock(product.onHand(), product.mayCover(wanted.quantity()))
        : null;
  }

  /** Makes a new hold. The caller must have checked that the product has enough stock. */
  static HoldRow open(Inventory inventory, ProductRow product, Hold wanted, long timeMs) {
    ProductRow held = product.hold(wanted.quantity());
    inventory.put(held, true);
    HoldRow hold =
        new HoldRow(
            wanted.holdId(),
            held.name(),
            wanted.quantity(),
            held.priceCents(),
            EffectiveProduct.of(held, inventory::product).version(),
            timeMs,
            wanted.orderId());
    inventory.open(hold);
    return hold;
  }

  /**
   * Sells the stock of this hold, because an order refers to the hold. Idempotent.
   *
   * @return false if the catalog has never made this hold, because its files were replaced by an
   *     older copy ({@link #account})
   */
  public static boolean settle(Inventory inventory, UUID holdId) {
    if (inventory.openHold(holdId) == null) {
      return hasEnded(inventory, holdId);
    }
    end(inventory, holdId, true);
    return true;
  }

  /**
   * Ensures that the units of an order count as sold. If the files of the catalog were replaced by
   * an older copy, they might not contain the hold of the order. Then the units are taken from the
   * stock on hand. If too few are on hand, the missing units are recorded as the product's
   * shortfall. A repeated call for the same hold has no effect.
   *
   * @return whether the catalog had never made the hold
   */
  public static boolean account(Inventory inventory, OrdersSince.Sale sale) {
    if (settle(inventory, sale.holdId())) {
      return false;
    }
    ProductRow before = productOrNew(inventory, sale.name(), sale.unitPriceCents());
    inventory.put(
        before
            .holdLate(sale.quantity(), sale.productVersion(), inventory.upgraded())
            .settle(sale.quantity()),
        true);
    inventory.end(sale.holdId(), true);
    return true;
  }

  /**
   * Returns the product with this name, or a new row without stock if the catalog does not have it.
   * A catalog whose files were replaced by an older copy may lack a product that was sold. The new
   * row has automatic refills turned off, because the catalog must not invent stock for an unknown
   * product. The exception is a store that may still have replicas of an older release ({@link
   * Inventory#upgraded}), which cannot store that setting.
   */
  static ProductRow productOrNew(Inventory inventory, String name, long priceCents) {
    ProductRow product = inventory.product(name);
    return product != null
        ? product
        : ProductRow.unknown(name, inventory.nextPosition(), priceCents)
            .withRules(inventory.upgraded() ? RestockPolicy.NEVER : null, null);
  }

  /**
   * Returns whether the hold has ended. A hold that was requested before the prune horizon always
   * counts as ended, because its row may have been deleted.
   */
  public static boolean hasEnded(Inventory inventory, UUID holdId) {
    return Uuids.createdBefore(holdId, inventory.prunedBeforeMs()) || inventory.hasEnded(holdId);
  }

  /**
   * Puts the stock of this hold on hand again, because no order refers to the hold and none ever
   * can. Idempotent.
   */
  public static void release(Inventory inventory, UUID holdId) {
    end(inventory, holdId, false);
  }

  private static void end(Inventory inventory, UUID holdId, boolean settled) {
    HoldRow open = inventory.openHold(holdId);
    if (open == null) {
      return;
    }
    ProductRow product = inventory.product(open.name());
    if (product == null) {
      throw new IllegalStateException(
          "hold " + holdId + " is for an unknown product: " + open.name());
    }
    inventory.put(
        settled ? product.settle(open.quantity()) : product.release(open.quantity()), !settled);
    inventory.end(holdId, settled);
  }
}
