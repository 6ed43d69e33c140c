package toystore.catalog.state;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductRow;
import toystore.protocol.api.Added;

/** A change of rows that is to be written to H2. */
public sealed interface CatalogRowChange {
  /** The new state of a product. */
  record ProductChanged(ProductRow product) implements CatalogRowChange {}

  /** A new hold. */
  record Opened(HoldRow hold) implements CatalogRowChange {}

  /** A hold that was settled or released. */
  record Ended(EndedHold hold) implements CatalogRowChange {}

  /** A new entry in the products' change history. */
  record ChangeRecorded(ProductChangeRow row) implements CatalogRowChange {}

  /**
   * The new content of the single row that has the catalog's clock and its other global values.
   *
   * @param nowMs the time of the Raft log, which is the latest timestamp in its entries
   * @param prunedBeforeMs the ended holds that were requested before this time are deleted
   * @param ordersBelow the stock counts all orders with numbers below this value as sold
   * @param followed the number of records of the journal that the stock reflects; null instead of 0
   * @param leaseMs the length of a cache lease ({@link CatalogCommand.LeaseLength}); null until a
   *     leader has recorded it
   */
  record Time(
      long nowMs,
      long prunedBeforeMs,
      long ordersBelow,
      @Added @Nullable Long followed,
      @Added @Nullable Long leaseMs)
      implements CatalogRowChange {}

  /** New products and open holds, which replace all products and open holds of this catalog. */
  record Replaced(List<ProductRow> products, List<HoldRow> openHolds) implements CatalogRowChange {
    public Replaced {
      products = List.copyOf(products);
      openHolds = List.copyOf(openHolds);
    }
  }
}
