package toystore.catalog.hold;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;

/** Products and holds in memory. A search copies them at each step. */
final class MapInventory implements HoldRules.Inventory {
  final Map<String, ProductRow> products;
  final Map<UUID, HoldRow> open;
  final Map<UUID, Boolean> ended;
  int visibleChanges;
  long prunedBeforeMs;

  /** Whether the files may lack holds that the order log knows. */
  boolean olderFiles;

  MapInventory(int stock) {
    this.products = new HashMap<>();
    this.open = new HashMap<>();
    this.ended = new HashMap<>();
    products.put("Tux", new ProductRow("Tux", 0, 1599, stock, stock, 0, 0, 1));
  }

  MapInventory(MapInventory other) {
    this.products = new HashMap<>(other.products);
    this.open = new HashMap<>(other.open);
    this.ended = new HashMap<>(other.ended);
  }

  ProductRow tux() {
    ProductRow row = product("Tux");
    assertThat(row).isNotNull();
    return Objects.requireNonNull(row);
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
    return open.get(holdId);
  }

  @Override
  public boolean hasEnded(UUID holdId) {
    return ended.containsKey(holdId);
  }

  @Override
  public long prunedBeforeMs() {
    return prunedBeforeMs;
  }

  @Override
  public void put(ProductRow product, boolean visible) {
    visibleChanges += visible ? 1 : 0;
    products.put(product.name(), product);
  }

  @Override
  public void open(HoldRow hold) {
    assertThat(open.put(hold.holdId(), hold)).as("a hold is opened only once").isNull();
  }

  @Override
  public void end(UUID holdId, boolean settled) {
    assertThat(open.remove(holdId) != null || olderFiles).as("only an open hold can end").isTrue();
    assertThat(ended.put(holdId, settled)).as("a hold ends only once").isNull();
  }
}
