package toystore.sell.cli.productfile;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.internal.stored.catalog.CatalogSize;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.time.Deadline;
import toystore.productfile.ItemSetup;
import toystore.productfile.NameAppearance;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.sell.cli.productfile.ImportPlan.Quantities;
import toystore.sell.cli.setup.SetupWords;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.OrderFence;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * What toyctl knows about a product or pool of the store.
 *
 * @param product with its own units on hand.
 * @param reserved the units of reserved checkouts, which may come back
 * @param held the units of purchases in progress, which may come back too
 * @param sold the units of orders, less those that cancellations have returned
 * @param shortfall the units that the catalog takes from the next ones that are added
 * @param version the own version
 */
record StoredProduct(
    Item product,
    boolean retired,
    long reserved,
    long held,
    long sold,
    long shortfall,
    long version) {
  /** An import does not wait long for the catalog if the front end's answer is nearly as good. */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(4);

  /** The catalog normally learns of a sale 100 ms after the buyer. */
  private static final Duration SETTLE_WAIT = Duration.ofSeconds(2);

  /** Stands for the close of a pool that a restore has closed without a time. */
  static final long CLOSED_BY_RESTORE = 0;

  /** Whether this is a pool, or has one or a sale time. Any other quantity may count a shelf. */
  boolean hasPlaces() {
    return product.pool() || !setup().with(Description.NONE).equals(ItemSetup.PLAIN);
  }

  /** All units, whether they are free, reserved or sold. */
  long total() {
    return product.quantity() + taken();
  }

  long taken() {
    return reserved + held + sold;
  }

  /** The setup, with a value for each field. */
  SetupChange setup() {
    return ItemSetup.after(product);
  }

  List<PoolUse> uses() {
    return ItemSetup.uses(setup());
  }

  /** The {@link CatalogSize} of these rows, without the sale times of products that use no pool. */
  static long bytes(Collection<StoredProduct> rows) {
    long bytes = 0;
    for (StoredProduct row : rows) {
      int described = row.setup().described().bytes();
      boolean shared = described > 0 || row.product.pool() || !row.uses().isEmpty();
      bytes += CatalogSize.of(row.product.name(), shared ? row.uses() : null) + described;
    }
    return bytes;
  }

  long limit() {
    return requireNonNullElse(product.limit(), 0L);
  }

  /** Whether the product never refills itself, so that its total means something. */
  boolean isFinite(boolean storeRefills) {
    return !storeRefills
        || product.pool()
        || !uses().isEmpty()
        || product.restock() != RestockPolicy.AUTO;
  }

  /** The same product on sale, with the rules of a row, this further setup, and this stock. */
  StoredProduct changed(Item row, SetupChange setup, long onHand) {
    Item item =
        new Item(
            row.name(),
            row.price(),
            onHand,
            row.restock() == null ? product.restock() : row.restock(),
            row.limit() == null ? product.limit() : row.limit(),
            row.pool(),
            ItemSetup.after(product, row.withSetup(setup)));
    return new StoredProduct(item, false, reserved, held, sold, shortfall, version);
  }

  /** A product or pool of which nothing is sold yet. */
  static StoredProduct unsold(Item item) {
    return new StoredProduct(item, false, 0, 0, 0, 0, 0);
  }

  static StoredProduct shown(Product p) {
    return new StoredProduct(
        item(p),
        false,
        p.reserved(),
        0,
        p.sold(),
        0,
        requireNonNullElse(p.ownVersion(), p.version()));
  }

  static StoredProduct shown(Pool p) {
    return new StoredProduct(item(p), false, p.reserved(), 0, p.sold(), 0, p.version());
  }

  /** An unlimited stock equals the word in a file, however much of it is sold. */
  private static long asInFile(long onHand) {
    return Unlimited.is(onHand) ? Unlimited.UNITS : onHand;
  }

  /** Judges the set-up of these rows. The API does not say which pools an earlier release added. */
  static SetupRisks risks(Collection<StoredProduct> rows) {
    return SetupRisks.among(rows.stream().map(StoredProduct::stock).toList());
  }

  /** The row as far as {@link SetupRisks} looks at it. */
  Stock stock() {
    var setup =
        new SaleSetup(
            product.pool(),
            uses(),
            null,
            null,
            true,
            false,
            false,
            0,
            0,
            null,
            setup().description(),
            null,
            true);
    return new Stock(
        product.name(),
        product.price().cents(),
        total(),
        product.quantity(),
        held,
        sold,
        version,
        retired,
        reserved,
        null,
        null,
        null,
        setup);
  }

  static Item item(Product p) {
    return new Item(
        p.name(),
        p.price(),
        asInFile(requireNonNullElse(p.ownQuantity(), p.quantity())),
        p.restock(),
        p.limit(),
        false,
        new SetupChange(
            SetupWords.uses(p),
            SetupWords.ms(p.opensAt()),
            SetupWords.ms(p.closesAt()),
            null,
            null,
            SetupWords.description(p)));
  }

  static Item item(Pool p) {
    return new Item(
        p.name(),
        new Price(0),
        asInFile(p.quantity()),
        null,
        p.limit(),
        true,
        new SetupChange(
            null,
            SetupWords.ms(p.opensAt()),
            SetupWords.ms(p.closesAt()),
            p.queue(),
            p.pace(),
            SetupWords.description(p)));
  }

  /** Reads the products by their names, as exactly as the import of these items needs them. */
  static Map<String, StoredProduct> read(
      CommandContext context, StoreConfig config, List<Item> items, Quantities quantities)
      throws InterruptedException {
    boolean setsQuantities = quantities.setStock();
    StoreCalls store = context.clients().store(config);
    Map<String, StoredProduct> all = new LinkedHashMap<>();
    boolean hasSetup = items.stream().anyMatch(item -> item.pool() || item.setup() != null);
    List<Product> full = store.call("product import", null, context.timeout(), ToyStore::products);
    full.forEach(p -> all.put(p.name(), shown(p)));
    if (hasSetup || full.stream().anyMatch(p -> !SetupWords.uses(p).isEmpty())) {
      for (Pool pool : store.sales("product import", null, context.timeout(), Sales::pools)) {
        all.put(pool.name(), shown(pool));
      }
    }
    boolean hasOthers = !items.stream().allMatch(item -> all.containsKey(item.name()));
    if (!hasOthers && !setsQuantities) {
      return all;
    }
    // Front ends show neither retired products nor the reservations of the last moment.
    NodeClient client = context.clients().nodes(config);
    StockReader catalog = new StockReader(config, client);
    boolean setsTotals = quantities == Quantities.TOTAL;
    Stock.Report report =
        catalog.read(Deadline.in(hasOthers || setsTotals ? context.timeout() : SHORT_WAIT));
    if (report != null) {
      List<String> unsure = unsure(report, items, setsQuantities);
      if (!unsure.isEmpty()) {
        long records = records(config, client);
        report = catalog.awaitSettled(report, unsure, records, Deadline.in(SETTLE_WAIT));
      }
      report.stock().forEach(s -> all.put(s.name(), of(s, all.get(s.name()))));
    } else if (setsTotals) {
      throw new ToyctlException(
          ExitCode.STATE_UNKNOWN,
          "nothing was changed",
          "no catalog answers this host, and --set-totals needs its exact number of sold units",
          "toyctl status");
    } else {
      for (Item item : items) {
        if (!all.containsKey(item.name())
            && store.call(
                "product import", null, context.timeout(), shop -> isRetired(shop, item))) {
          Item bare = new Item(item.name(), item.price(), 0, null, null, item.pool(), null);
          all.put(item.name(), new StoredProduct(bare, true, 0, 0, 0, 0, 0));
        }
      }
    }
    return all;
  }

  /** Without a catalog, only the status of a single read tells a retired name from a new one. */
  private static boolean isRetired(ToyStore store, Item item) throws InterruptedException {
    try {
      var _ = item.pool() ? store.sales().pool(item.name()) : store.product(item.name());
      return false;
    } catch (StoreException e) {
      if (e.status() != 404 && e.status() != 410) {
        throw e;
      }
      return e.status() == 410;
    }
  }

  /** The products whose stock the import sets, and whose held or reserved units may be sold. */
  private static List<String> unsure(
      Stock.Report report, List<Item> items, boolean setsQuantities) {
    Set<String> listed =
        items.stream().map(item -> NameAppearance.of(item.name())).collect(Collectors.toSet());
    return report.stock().stream()
        .filter(s -> (setsQuantities || s.retired()) && s.held() + s.reservedUnits() > 0)
        .map(Stock::name)
        .filter(name -> listed.contains(NameAppearance.of(name)))
        .toList();
  }

  /** The length of the journal, or 0 if no order leader tells it. */
  private static long records(StoreConfig config, NodeClient client) throws InterruptedException {
    try {
      return OrderFence.append(config, client, SHORT_WAIT, Deadline.in(SHORT_WAIT)).records();
    } catch (ToyctlException _) {
      // Products can be changed without the order log. The import names what it takes as reserved.
      return 0;
    }
  }

  /** The front end's rule comes first, because an export has it: never, if nothing is restocked. */
  private static StoredProduct of(Stock s, @Nullable StoredProduct shown) {
    SaleSetup setup = s.saleSetup();
    Long closes = setup.closesAtMs();
    if (closes == null && setup.closed()) {
      closes = CLOSED_BY_RESTORE;
    }
    RestockPolicy own = requireNonNullElse(s.restock(), RestockPolicy.AUTO);
    return new StoredProduct(
        new Item(
            s.name(),
            new Price(s.priceCents()),
            asInFile(s.onHand()),
            setup.pool() ? null : shown == null ? own : shown.product().restock(),
            requireNonNullElse(s.limit(), 0L),
            setup.pool(),
            new SetupChange(
                setup.uses(),
                setup.opensAtMs(),
                closes,
                setup.queue(),
                setup.pace(),
                setup.description())),
        s.retired(),
        s.reservedUnits(),
        s.held(),
        s.sold(),
        requireNonNullElse(s.shortfall(), 0L),
        s.version());
  }
}
