package toystore.catalog.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHolds;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.hold.HoldRules;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.db.log.LogPosition;
import toystore.node.requestlog.RequestLog;

/** Reads and changes products and holds for one command, and collects the changed rows. */
final class CommandInventory implements HoldRules.Inventory {
  private final ProductTable products;
  private final Map<UUID, HoldRow> openHolds;
  private final EndedHolds endedHolds;
  private final long prunedBeforeMs;
  private final boolean upgraded;
  private final LogPosition position;
  private final List<CatalogRowChange> changes;
  private final RequestLog log;
  private final Map<String, ProductRow> visible = new HashMap<>();

  /**
   * Creates the inventory for one command.
   *
   * @param position the position of the command's entry
   * @param changes receives the changes of rows
   * @param log receives a line for each sale
   */
  CommandInventory(
      ProductTable products,
      Map<UUID, HoldRow> openHolds,
      EndedHolds endedHolds,
      long prunedBeforeMs,
      boolean upgraded,
      LogPosition position,
      List<CatalogRowChange> changes,
      RequestLog log) {
    this.products = products;
    this.openHolds = openHolds;
    this.endedHolds = endedHolds;
    this.prunedBeforeMs = prunedBeforeMs;
    this.upgraded = upgraded;
    this.position = position;
    this.changes = changes;
    this.log = log;
  }

  /**
   * Returns the product states that the leader must publish before it sends the command's answers.
   * To publish a state is to make it visible to all readers, including the caches of the front
   * ends.
   */
  Map<String, ProductRow> visible() {
    return visible;
  }

  /**
   * Adds a product to {@link #visible}, because an answer describes its current state. The caller
   * does this even for a product that this command did not change. An earlier command may have
   * changed it, and the leader may have failed before it published that change.
   */
  void publishBeforeAnswer(String name) {
    ProductRow product = products.get(name);
    if (product != null) {
      visible.put(product.name(), product);
    }
  }

  @Override
  public @Nullable ProductRow product(String name) {
    return products.get(name);
  }

  @Override
  public int nextPosition() {
    return products.size();
  }

  @Override
  public @Nullable HoldRow openHold(UUID holdId) {
    return openHolds.get(holdId);
  }

  @Override
  public boolean hasEnded(UUID holdId) {
    return endedHolds.endedBefore(holdId, position.index());
  }

  @Override
  public long prunedBeforeMs() {
    return prunedBeforeMs;
  }

  @Override
  public void put(ProductRow product, boolean isVisible) {
    ProductRow before = products.get(product.name());
    products.put(product);
    if (before != null && product.sold() > before.sold() && !product.pool()) {
      log.write(() -> sale(product.sold() - before.sold(), product));
    }
    changes.add(new CatalogRowChange.ProductChanged(product));
    if (isVisible) {
      visible.put(product.name(), product);
    }
  }

  private String sale(long units, ProductRow product) {
    long left = EffectiveProduct.of(product, products::get).quantity();
    return "sold " + units + " " + product.name() + ", " + left + " left";
  }

  @Override
  public void open(HoldRow hold) {
    openHolds.put(hold.holdId(), hold);
    changes.add(new CatalogRowChange.Opened(hold));
  }

  @Override
  public void end(UUID holdId, boolean settled) {
    openHolds.remove(holdId);
    EndedHold hold = new EndedHold(holdId, settled, position.index());
    endedHolds.add(hold);
    changes.add(new CatalogRowChange.Ended(hold));
  }

  @Override
  public boolean upgraded() {
    return upgraded;
  }
}
