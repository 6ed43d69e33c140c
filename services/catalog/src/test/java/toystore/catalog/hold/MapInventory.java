package toystore.catalog.hold;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.ProductRow;

/** Products and holds in memory. A search copies them at each step. */
public class MapInventory implements HoldRules.Inventory {
  protected final Map<String, ProductRow> products = new TreeMap<>();
  protected final Map<UUID, HoldRow> open = new TreeMap<>();
  protected final Map<UUID, Boolean> ended = new TreeMap<>();
  int visibleChanges;
  long prunedBeforeMs;

  /** Whether the files may lack holds that the order log knows. */
  boolean olderFiles;

  MapInventory(int stock) {
    this(List.of(ProductRow.added("Tux", 0, 1599, stock)));
  }

  protected MapInventory(List<ProductRow> rows) {
    for (ProductRow row : rows) {
      products.put(row.name(), row);
    }
  }

  protected MapInventory(MapInventory other) {
    products.putAll(other.products);
    open.putAll(other.open);
    ended.putAll(other.ended);
  }

  ProductRow tux() {
    return Objects.requireNonNull(product("Tux"));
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
