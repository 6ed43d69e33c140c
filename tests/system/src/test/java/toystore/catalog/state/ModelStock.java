package toystore.catalog.state;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.sale.BasketHold;
import toystore.protocol.sale.StockMove;

/** One product under the catalog's production rules, in memory, for a model in another package. */
public final class ModelStock {
  private ProductRow product;
  private final Map<UUID, HoldRow> open = new TreeMap<>();
  private final Set<UUID> ended = new TreeSet<>();
  private long followed;

  private final HoldRules.Inventory inventory =
      new HoldRules.Inventory() {
        @Override
        public ProductRow product(String name) {
          return product;
        }

        @Override
        public int nextPosition() {
          return 1;
        }

        @Override
        public @Nullable HoldRow openHold(UUID holdId) {
          return open.get(holdId);
        }

        @Override
        public boolean hasEnded(UUID holdId) {
          return ended.contains(holdId);
        }

        @Override
        public long prunedBeforeMs() {
          return 0;
        }

        @Override
        public void put(ProductRow row, boolean visible) {
          product = row;
        }

        @Override
        public void open(HoldRow hold) {
          open.put(hold.holdId(), hold);
        }

        @Override
        public void end(UUID holdId, boolean settled) {
          open.remove(holdId);
          ended.add(holdId);
        }
      };

  public ModelStock(int units, long limit) {
    product = new ProductRow("Tux", 0, 100, units, units, 0, 0, 1).withRules(null, limit);
  }

  public ModelStock(ModelStock other) {
    product = other.product;
    open.putAll(other.open);
    ended.addAll(other.ended);
    followed = other.followed;
  }

  public ProductRow row() {
    return product;
  }

  public long followed() {
    return followed;
  }

  public boolean isOpen(UUID holdId) {
    return open.containsKey(holdId);
  }

  public BasketHold.Answer hold(BasketHold basket) {
    return BasketRules.hold(inventory, basket, 0);
  }

  public void release(UUID holdId) {
    HoldRules.release(inventory, holdId);
  }

  public void follow(StockMove.Page page) {
    followed = BasketRules.follow(inventory, followed, 0, page);
  }

  /** Whether no step has changed this copy of the other stock. */
  public boolean isSameAs(ModelStock before) {
    return product.equals(before.product)
        && followed == before.followed
        && open.size() == before.open.size()
        && ended.size() == before.ended.size();
  }

  /** Everything but the version, on which no decision depends. */
  @Override
  public String toString() {
    return List.of(
            product.onHand(),
            product.held(),
            product.reservedUnits(),
            product.sold(),
            followed,
            open.keySet(),
            ended)
        .toString();
  }
}
