package toystore.toyctl.cli;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.client.StoreClient;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.WatchOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ThrowingStoreClient;

/** {@code toyctl product …} */
@Command(
    name = "product",
    description = "Shows and changes products.",
    synopsisSubcommandLabel =
        "(list | get | add | price | restock | set | adjust | count | retire"
            + " | import | export | history)")
final class ProductCommand {
  private static TextTable table(List<Product> products) {
    TextTable table = new TextTable("NAME", "PRICE", "QUANTITY");
    for (Product product : products) {
      table.row(product.name(), product.price().amount(), product.quantity());
    }
    return table;
  }

  private static int wide(
      CommandContext context, ThrowingStoreClient.SalesCall<List<FullProduct>> read)
      throws InterruptedException {
    List<FullProduct> products = context.sales("product", null, read);
    TextTable table =
        new TextTable(
            "NAME", "PRICE", "QUANTITY", "RESERVED", "SOLD", "RESTOCK", "LIMIT", "VERSION");
    for (FullProduct p : products) {
      table.row(
          p.name(),
          p.price().amount(),
          p.quantity(),
          p.reserved(),
          p.sold(),
          p.restock(),
          p.limit() == 0 ? null : p.limit(),
          p.version());
    }
    context.output().data(products, table::render);
    return ExitCode.OK;
  }

  /** {@code toyctl product list} */
  @Command(
      name = "list",
      description = "Lists all products. With -o wide, also their reserved units and rules.")
  static final class ListCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private final WatchOption watch = new WatchOption();

    ListCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws Exception {
      return watch.repeat(context, this::list);
    }

    private int list() throws InterruptedException {
      if (context.output().isWide()) {
        return wide(context, Sales::products);
      }
      List<Product> products = context.store().products(context.timeout());
      context.output().rows(Product.class, products, () -> table(products).render());
      return ExitCode.OK;
    }
  }

  /** {@code toyctl product get NAME} */
  @Command(name = "get", description = "Shows one product.")
  static final class GetCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "Name of the product, such as Tux.")
    private String name = "";

    GetCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. */
    record Versioned(String name, Price price, long quantity, @Nullable Long version) {}

    @Override
    public Integer call() throws InterruptedException {
      if (context.output().isWide()) {
        return wide(context, sales -> List.of(sales.product(name)));
      }
      StoreClient.ProductWithVersion found = context.store().product(name, context.timeout());
      Product product = found.product();
      context
          .output()
          .data(
              new Versioned(product.name(), product.price(), product.quantity(), found.version()),
              () -> table(List.of(product)).render());
      return ExitCode.OK;
    }
  }
}
