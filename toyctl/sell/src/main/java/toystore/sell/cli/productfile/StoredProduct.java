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
 * A product or pool of the store with its stock figures, as toyctl has read it or as an import
 * would leave it.
 *
 * @param product the product or pool as a row of a product file. Its quantity is its own free
 *     units, regardless of how many units its pools have
 * @param reserved the units of reserved checkouts, which may become free again
 * @param held the units of purchases in progress, which may also become free again
 * @param sold the ordered units, less those that cancellations have returned
 * @param shortfall the units that buyers have in excess of the recorded stock. The catalog deducts
 *     them from the next units that are added
 * @param version the version of the product's own stock, without the versions of its pools
 */
record StoredProduct(
    Item product,
    boolean retired,
    long reserved,
    long held,
    long sold,
    long shortfall,
    long version) {
  /**
   * The time limit for requests whose answers are optional for an import. For example, if the
   * catalog does not answer, the import can often use a front end's stock figures, which are nearly
   * as accurate.
   */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(4);

  /**
   * How long an import waits for the catalog to learn the outcome of recent purchases and
   * checkouts. The catalog normally learns of a sale 100 ms after the buyer has received the
   * answer.
   */
  private static final Duration SETTLE_WAIT = Duration.ofSeconds(2);

  /** The placeholder closing time of a pool that a restore has closed without setting a time. */
  static final long CLOSED_BY_RESTORE = 0;

  /**
   * Returns whether this is a pool, or a product that uses a pool or has a sale time. Any other
   * product is treated as plain goods, whose quantity in a file may simply be the number of units
   * on the shelf.
   */
  boolean belongsToEvent() {
    return product.pool() || !setup().with(Description.NONE).equals(ItemSetup.PLAIN);
  }

  /** Returns the number of all units: free, held, reserved and sold. */
  long total() {
    return product.quantity() + taken();
  }

  long taken() {
    return reserved + held + sold;
  }

  /**
   * Returns the sale setup, with default values instead of null for the pools, times, queue and
   * pace.
   */
  SetupChange setup() {
    return ItemSetup.after(product);
  }

  List<PoolUse> uses() {
    return ItemSetup.uses(setup());
  }

  /**
   * Estimates the size of these products and pools in the catalog, in bytes; see {@link
   * CatalogSize}. The estimate omits the sale times of products that use no pool.
   */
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

  /**
   * Returns whether the product never refills itself. Only then is its {@link #total} a fixed
   * number.
   */
  boolean isFinite(boolean storeRefills) {
    return !storeRefills
        || product.pool()
        || !uses().isEmpty()
        || product.restock() != RestockPolicy.AUTO;
  }

  /**
   * Returns this product as it will be after an import. It is then on sale, has the price and the
   * rules of {@code row}, has {@code setup} applied to its sale setup, and has {@code onHand} free
   * units.
   */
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

  /** Returns a new product or pool, of which nothing is reserved or sold yet. */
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

  /**
   * Returns {@code Unlimited.UNITS} for an unlimited stock, and any other stock unchanged. An
   * unlimited stock is stored as a very large number, which each sale lowers. After this rounding,
   * it equals the quantity "unlimited" of a product file, however many units have been sold.
   */
  private static long asInFile(long onHand) {
    return Unlimited.is(onHand) ? Unlimited.UNITS : onHand;
  }

  /**
   * Returns a checker for the risks in the sale setup of these products and pools.
   *
   * <p>The risks depend on the pools at which a ticket is admitted. By default, a ticket that uses
   * an evening is not admitted at its other pools, unless release 2.0.0 or earlier added those
   * pools. The API does not report which release added a pool, so the checker treats every pool as
   * added by a later release.
   */
  static SetupRisks risks(Collection<StoredProduct> rows) {
    return SetupRisks.among(rows.stream().map(StoredProduct::stock).toList());
  }

  /**
   * Converts this product or pool to a {@link Stock}. Only the fields that {@link SetupRisks} reads
   * have real values.
   */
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

  /**
   * Reads the store's products and pools, and returns them by name. The answer of a front end is
   * enough, unless the import sets quantities or has names that the front end does not list. In
   * those cases this method also asks the catalog.
   */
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
    // Ask the catalog, because front ends show neither retired products nor the most recent
    // reservations.
    NodeClient client = context.clients().nodes(config);
    StockReader catalog = new StockReader(config, client);
    boolean setsTotals = quantities == Quantities.TOTAL;
    Stock.Report report =
        catalog.read(Deadline.in(hasOthers || setsTotals ? context.timeout() : SHORT_WAIT));
    if (report != null) {
      List<String> unsettledNames = unsettledNames(report, items, setsQuantities);
      if (!unsettledNames.isEmpty()) {
        long journalLength = journalLength(config, client);
        report =
            catalog.awaitSettled(report, unsettledNames, journalLength, Deadline.in(SETTLE_WAIT));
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

  /**
   * Returns whether the item's name belongs to a retired product or pool. If no catalog replica
   * answers, the only way to find out is to read that name from a front end: it answers 410 for a
   * retired name and 404 for an unknown one.
   */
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

  /**
   * Returns the names of the products whose stock the import sets and that have held or reserved
   * units. These units may already be sold without the catalog knowing it yet.
   */
  private static List<String> unsettledNames(
      Stock.Report report, List<Item> items, boolean setsQuantities) {
    Set<String> listed =
        items.stream().map(item -> NameAppearance.of(item.name())).collect(Collectors.toSet());
    return report.stock().stream()
        .filter(s -> (setsQuantities || s.retired()) && s.held() + s.reservedUnits() > 0)
        .map(Stock::name)
        .filter(name -> listed.contains(NameAppearance.of(name)))
        .toList();
  }

  /** Returns the number of records in the journal, or 0 if no order leader answers. */
  private static long journalLength(StoreConfig config, NodeClient client)
      throws InterruptedException {
    try {
      return OrderFence.append(config, client, SHORT_WAIT, Deadline.in(SHORT_WAIT)).records();
    } catch (ToyctlException _) {
      // Do not fail, because products can be changed while the order replicas are down. The
      // import's warnings tell the user which units it has treated as reserved.
      return 0;
    }
  }

  /**
   * Converts a product or pool as the catalog reports it. {@code shown} is the same product as a
   * front end reports it, or null.
   *
   * <p>The two can have different restock rules, because front ends report "never" while the
   * store's settings disable all refills. This method prefers the front end's rule, because that is
   * the rule which {@code toyctl product export} writes into a file.
   */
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
