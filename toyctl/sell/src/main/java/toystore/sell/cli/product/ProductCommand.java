package toystore.sell.cli.product;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ToyStore;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.http.ShortProduct;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.time.Deadline;
import toystore.productfile.UsesText;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.sell.cli.productfile.ProductFileCommands;
import toystore.sell.cli.setup.SetupWords;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WatchOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.ShortViews;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.TextTable;

/** {@code toyctl product …} */
@Command(
    name = "product",
    description = "Shows and changes products.",
    synopsisSubcommandLabel =
        "(list | get | add | price | restock | set | adjust | count | retire"
            + " | import | export | history)",
    subcommands = {
      ProductCommand.ListCommand.class,
      ProductCommand.GetCommand.class,
      ProductChangeCommands.AddCommand.class,
      ProductChangeCommands.PriceCommand.class,
      ProductChangeCommands.RestockCommand.class,
      StockCommands.SetCommand.class,
      StockCommands.AdjustCommand.class,
      StockCommands.CountCommand.class,
      ProductChangeCommands.RetireCommand.class,
      ProductFileCommands.ImportCommand.class,
      ProductFileCommands.ExportCommand.class,
      ProductChangeCommands.HistoryCommand.class
    })
public final class ProductCommand {
  /**
   * How long {@code product get} waits for a product's optional details (the API's full view). The
   * wait is short, because a store whose catalog is down can still serve name, price and quantity
   * from its cache, but not the details.
   */
  private static final Duration FULL_VIEW_WAIT = Duration.ofSeconds(3);

  private static final String FULL = "Show all fields, as -o wide does, in any format.";

  /**
   * Renders the products as a text table. It adds the columns STATE and USES if any product in
   * {@code full} has a sale setup, because pools or sale times may then decide what can be bought.
   */
  private static String table(List<ShortProduct> products, @Nullable List<Product> full) {
    if (full != null && full.stream().anyMatch(SetupWords::hasSetup)) {
      TextTable table = new TextTable("NAME", "PRICE", "QUANTITY", "STATE", "USES");
      full.forEach(p -> table.row(p.name(), p.price().amount(), p.quantity(), p.state(), uses(p)));
      return table.render();
    }
    TextTable table = new TextTable("NAME", "PRICE", "QUANTITY");
    for (ShortProduct product : products) {
      table.row(product.name(), product.price().amount(), product.quantity());
    }
    return table.render();
  }

  private static @Nullable List<Product> forPeople(
      CommandContext context, StoreCalls.StoreCall<List<Product>> read)
      throws InterruptedException {
    return context.output().isVerbose()
        ? context.clients().store().readOrNull(FULL_VIEW_WAIT, read)
        : null;
  }

  private static @Nullable String uses(Product product) {
    return SetupWords.uses(product).isEmpty() ? null : UsesText.format(SetupWords.uses(product));
  }

  private static String wide(List<Product> products, ZoneId zone) {
    boolean hasSetup =
        products.stream()
            .anyMatch(p ->
                SetupWords.hasSetup(p)
                    || requireNonNullElse(p.ownVersion(), p.version()) != p.version());
    String[] header = {
      "NAME",
      "PRICE",
      "QUANTITY",
      "RESERVED",
      "SOLD",
      "RESTOCK",
      "LIMIT",
      "VERSION",
      "OWN STOCK",
      "OWN VERSION",
      "STATE",
      "USES",
      "OPENS",
      "CLOSES",
      "DESCRIPTION"
    };
    boolean plain =
        products.stream().map(SetupWords::description).allMatch(Description.NONE::equals);
    int columns = hasSetup ? header.length - (plain ? 1 : 0) : List.of(header).indexOf("OWN STOCK");
    TextTable table = new TextTable(Arrays.copyOf(header, columns));
    for (Product p : products) {
      @Nullable Object[] cells = {
        p.name(),
        p.price().amount(),
        p.quantity(),
        p.reserved(),
        p.sold(),
        p.restock(),
        p.limit() == 0 ? null : p.limit(),
        p.version(),
        p.ownQuantity() == null ? null : Unlimited.shown(p.ownQuantity()),
        p.ownVersion(),
        p.state(),
        uses(p),
        SetupWords.local(p.opensAt(), zone),
        SetupWords.local(p.closesAt(), zone),
        SetupWords.cell(SetupWords.description(p), zone)
      };
      table.row(Arrays.copyOf(cells, columns));
    }
    return table.render();
  }

  /** {@code toyctl product list} */
  @Command(
      name = "list",
      description =
          "Lists all products. With -o wide, also their reserved units, rules and sale times.")
  public static final class ListCommand extends ToyctlCommand {
    @Mixin private final WatchOption watch = new WatchOption();

    @Option(names = "--full", description = FULL)
    private boolean full;

    @Override
    public Integer call() throws Exception {
      return watch.repeat(context, this::list);
    }

    private int list() throws InterruptedException {
      // Always read the API's full view, even for the short table. Only the full view includes the
      // products that are marked as not listed.
      List<Product> all = withStore("products", null, ToyStore::products);
      if (full || output.isWide()) {
        output.rows(Product.class, all, () -> wide(all, context.clients().shownZone()));
        return ExitCode.OK;
      }
      List<ShortProduct> products =
          all.stream().map(p -> new ShortProduct(p.name(), p.price(), p.quantity())).toList();
      List<Product> details = output.isVerbose() ? all : null;
      output.rows(ShortProduct.class, products, () -> table(products, details));
      return ExitCode.OK;
    }
  }

  /** {@code toyctl product get NAME} */
  @Command(name = "get", description = "Shows one product.")
  public static final class GetCommand extends ToyctlCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the product, such as Tux.")
    private String name = "";

    @Option(names = "--full", description = FULL)
    private boolean full;

    /** The JSON output. */
    record Versioned(String name, Price price, long quantity, @Nullable Long version) {}

    @Override
    public Integer call() throws InterruptedException {
      if (full || output.isWide()) {
        Product all = withStore("product", null, store -> Lookups.fullProduct(store, name));
        output.data(all, () -> wide(List.of(all), context.clients().shownZone()));
        return ExitCode.OK;
      }
      ShortViews.ProductWithVersion found = versioned();
      ShortProduct product = found.product();
      List<Product> details =
          forPeople(context, store -> List.of(Lookups.fullProduct(store, name)));
      output.data(
          new Versioned(product.name(), product.price(), product.quantity(), found.version()),
          () -> table(List.of(product), details));
      return ExitCode.OK;
    }

    private ShortViews.ProductWithVersion versioned() throws InterruptedException {
      StoreCalls store = context.clients().store();
      Transport transport = store.transport();
      Deadline deadline = Deadline.in(context.timeout());
      return switch (transport.readWithFailover(
          left -> ShortViews.product(transport, name, left), deadline.left())) {
        case StoreResult.Answered<ShortViews.ProductWithVersion>(var found) -> found;
        case StoreResult.Refused<?> refused when refused.status() == 404 ->
            throw Lookups.unknownProduct(store, name, "toyctl product get ", "", refused, deadline);
        case StoreResult.Failed<?> failed ->
            throw store.errors().failure(Topic.PRODUCT, "product " + name, failed);
      };
    }
  }
}
