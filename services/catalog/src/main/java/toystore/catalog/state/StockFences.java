package toystore.catalog.state;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.product.ProductRow;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.MessageCodec;
import toystore.internal.stored.catalog.Stock;

/**
 * Keeps copies of this catalog's stock at the latest fences. A <em>fence</em> is an entry of the
 * Raft log that changes nothing. Each replica copies its stock when it applies a fence, so that the
 * replicas can be compared at the same log index while purchases continue.
 */
final class StockFences {
  /** How many fences are kept. A comparison takes only seconds. */
  private static final int MAX_FENCES = 16;

  private final Map<Long, Fence> byIndex = new LinkedHashMap<>();

  /**
   * The state at a fence. The fences share the rows that did not change between them.
   *
   * @param products in listing order
   * @param openHolds in the order of their ids
   */
  record Fence(
      long index, CatalogRowChange.Time time, List<ProductRow> products, List<HoldRow> openHolds) {

    /**
     * Converts this state to the form that is used to compare replicas. This takes long if there
     * are many products, so the caller must not hold a lock that purchases need.
     */
    Stock.Fenced comparable() {
      byte[] bytes = MessageCodec.toCbor(new Everything(time, products, openHolds));
      byte[] hash = new RunningHash().next(RunningHash.initial(), ByteBuffer.wrap(bytes));
      return new Stock.Fenced(
          index,
          products.stream().map(ProductRow::stock).toList(),
          openHolds.size(),
          RunningHash.hex(hash));
    }
  }

  /** The data from which the hash of a fence is computed. */
  private record Everything(
      CatalogRowChange.Time time, List<ProductRow> products, List<HoldRow> openHolds) {}

  /** Stores the state at a fence, and deletes the oldest state if there are too many. */
  void keep(Fence fence) {
    byIndex.put(fence.index(), fence);
    if (byIndex.size() > MAX_FENCES) {
      byIndex.remove(byIndex.keySet().iterator().next());
    }
  }

  /**
   * The state at a fence, or null if the fence is not applied yet or its state is no longer kept.
   */
  @Nullable Fence at(long index) {
    return byIndex.get(index);
  }
}
