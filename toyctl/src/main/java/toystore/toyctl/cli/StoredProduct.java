package toystore.toyctl.cli;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.client.Sales;
import toystore.config.ProductCsv.Item;
import toystore.config.StoreConfig;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.message.Stock;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * What an import knows about a product of the store.
 *
 * @param product with the units on hand. Its rules are null if the store has not told them
 * @param reserved the units that are neither on hand nor sold, and so may come back
 * @param shortfall the units that the catalog takes from the next ones that are added
 */
record StoredProduct(Item product, boolean retired, long reserved, long shortfall) {
  /** An import does not wait long for the catalog if the front end's answer is nearly as good. */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(4);

  static Item item(Product product) {
    return new Item(product.name(), product.price(), product.quantity());
  }

  static Item item(FullProduct p) {
    return new Item(p.name(), p.price(), p.quantity(), p.restock(), p.limit());
  }

  /** Reads the products by their names, as exactly as the import of these items needs them. */
  static Map<String, StoredProduct> read(
      CommandContext context, StoreConfig config, List<Item> items, boolean setsQuantities)
      throws InterruptedException {
    ThrowingStoreClient store = context.store(config);
    Map<String, StoredProduct> all = new LinkedHashMap<>();
    List<FullProduct> full =
        items.stream().anyMatch(item -> item.restock() != null || item.limit() != null)
            ? store.sales("product import", null, context.timeout(), Sales::products)
            : store.ifKnown(context.timeout(), Sales::products);
    if (full == null) {
      store
          .products(context.timeout())
          .forEach(p -> all.put(p.name(), new StoredProduct(item(p), false, 0, 0)));
    } else {
      full.forEach(p -> all.put(p.name(), new StoredProduct(item(p), false, p.reserved(), 0)));
    }
    boolean hasOthers = !items.stream().allMatch(item -> all.containsKey(item.name()));
    if (!hasOthers && !setsQuantities) {
      return all;
    }
    // Front ends show neither retired products nor the reservations of the last moment.
    Stock.Report report =
        new StockReader(config, context.nodeClient(config))
            .read(Deadline.in(hasOthers ? context.timeout() : SHORT_WAIT));
    if (report != null) {
      report.stock().forEach(s -> all.put(s.name(), of(s, all.get(s.name()))));
    } else if (hasOthers) {
      context
          .output()
          .warn(
              "no catalog answers this host; if the file has retired products, their old stock"
                  + " is added to the quantity of the file");
    } else if (full == null) {
      context.output().warn("the store has not told which units are reserved; they come on top");
    }
    return all;
  }

  /** The front end's rule comes first, because an export has it: never, if nothing is restocked. */
  private static StoredProduct of(Stock s, @Nullable StoredProduct shown) {
    RestockPolicy own = requireNonNullElse(s.restock(), RestockPolicy.AUTO);
    return new StoredProduct(
        new Item(
            s.name(),
            new Price(s.priceCents()),
            s.onHand(),
            shown == null ? own : shown.product().restock(),
            requireNonNullElse(s.limit(), 0L)),
        s.retired(),
        s.reservedUnits() + s.held(),
        requireNonNullElse(s.shortfall(), 0L));
  }
}
