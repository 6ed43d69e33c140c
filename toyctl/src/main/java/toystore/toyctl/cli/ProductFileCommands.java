package toystore.toyctl.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Deadline;
import toystore.client.Sales;
import toystore.config.ProductCsv;
import toystore.config.ProductCsv.Item;
import toystore.config.StoreConfig;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.message.Stock;
import toystore.toyctl.cli.ImportPlan.Difference;
import toystore.toyctl.cli.ImportPlan.Kind;
import toystore.toyctl.cli.ImportPlan.Known;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.StockReader;

/** The commands that import and export a product file. */
final class ProductFileCommands {
  private ProductFileCommands() {}

  private static Item item(Product product) {
    return new Item(product.name(), product.price(), product.quantity());
  }

  private static Item item(FullProduct p) {
    return new Item(p.name(), p.price(), p.quantity(), p.restock(), p.limit());
  }

  /** {@code toyctl product import} */
  @Command(
      name = "import",
      description = {
        "Adds the products of a file, and changes the prices and rules of products that exist.",
        "The file has the columns name, price and quantity in any order, like config/catalog.csv,"
            + " and may have restock (auto or never) and limit. A retired product is sold again,"
            + " with the quantity of the file."
      })
  static final class ImportCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "FILE", description = "File with products.")
    private Path file = Path.of("");

    @Mixin private final ProductFileOptions options = new ProductFileOptions();

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(
        names = "--set-quantities",
        description =
            "Also set the stock of products that are on sale. Units that were sold since the file"
                + " was written are then on sale again.")
    private boolean setQuantities;

    ImportCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. Only a dry run lists the changes. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Imported(
        int added,
        int repriced,
        int unchanged,
        int rulesChanged,
        int quantitiesChanged,
        int quantitiesIgnored,
        @Nullable List<Difference> changes) {
      String text() {
        return (added + " products added, " + repriced + " prices changed, ")
            + (rulesChanged == 0 ? "" : rulesChanged + " rules changed, ")
            + (quantitiesChanged == 0 ? "" : quantitiesChanged + " quantities changed, ")
            + (unchanged + " products unchanged");
      }
    }

    @Override
    public Integer call() throws InterruptedException {
      List<Item> items = options.imported(file, context.output());
      context.interruption().interruptThisThread();
      StoreConfig config = context.settings(OWN_PORTS);
      ThrowingStoreClient store = context.store(config);
      StockReader catalog = new StockReader(config, context.nodeClient(config));
      ImportPlan plan =
          new ImportPlan(file.toString(), items, known(items, store, catalog), setQuantities);
      if (!dryRun) {
        send(store, plan.requests(config.http().maxBodyBytes()));
      }
      report(plan, items.size());
      return ExitCode.OK;
    }

    private List<Known> known(List<Item> items, ThrowingStoreClient store, StockReader catalog)
        throws InterruptedException {
      List<Item> onSale =
          items.stream().anyMatch(item -> item.restock() != null || item.limit() != null)
              ? store.sales("product import", null, context.timeout(), Sales::products).stream()
                  .map(ProductFileCommands::item)
                  .toList()
              : store.products(context.timeout()).stream().map(ProductFileCommands::item).toList();
      List<Known> known = new ArrayList<>();
      Set<String> names = new HashSet<>();
      for (Item product : onSale) {
        known.add(new Known(product, false));
        names.add(product.name());
      }
      if (items.stream().allMatch(item -> names.contains(item.name()))) {
        return known;
      }
      // Front ends do not show retired products.
      Stock.Report report = catalog.read(Deadline.in(context.timeout()));
      if (report == null) {
        context
            .output()
            .warn(
                "no catalog answers this host; if the file has retired products, their old stock"
                    + " is added to the quantity of the file");
        return known;
      }
      for (Stock s : report.stock()) {
        if (s.retired() && !names.contains(s.name())) {
          known.add(new Known(new Item(s.name(), new Price(s.priceCents()), s.onHand()), true));
        }
      }
      return known;
    }

    /** If a request fails, the changes of the earlier ones remain. */
    private void send(ThrowingStoreClient store, List<List<Map<String, Object>>> requests) {
      int all = requests.stream().mapToInt(List::size).sum();
      int made = 0;
      for (List<Map<String, Object>> changes : requests) {
        try {
          store.changeProducts(changes, context.timeout());
        } catch (ToyctlException e) {
          int undecided = e.exitCode() == ExitCode.TIMED_OUT ? changes.size() : 0;
          throw new ToyctlException(
              e.exitCode(), "import", e.why() + progress(all, made, undecided), e.remedy(), e);
        } catch (InterruptedException e) {
          throw new ToyctlException(
              ExitCode.STATE_UNKNOWN,
              "import",
              "interrupted" + progress(all, made, changes.size()),
              again(setQuantities),
              e);
        }
        made += changes.size();
      }
    }

    private static String progress(int all, int made, int undecided) {
      return ("; " + made + " of " + all + " changes are made")
          + (undecided > 0 ? ", the next " + undecided + " may be made" : "")
          + "; a repeated import makes only those that are missing";
    }

    private String again(boolean withQuantities) {
      return "toyctl product import "
          + ShellWord.quoted(file.toString())
          + options.typed()
          + (withQuantities ? " --set-quantities" : "");
    }

    private void report(ImportPlan plan, int products) {
      Imported imported =
          new Imported(
              plan.count(Kind.ADD) + plan.count(Kind.SELL_AGAIN),
              plan.count(Kind.PRICE),
              products - plan.changedProducts(),
              plan.count(Kind.RULES),
              plan.count(Kind.QUANTITY),
              plan.count(Kind.IGNORED),
              dryRun ? plan.differences() : null);
      if (dryRun) {
        TextTable table = new TextTable("NAME", "CHANGE", "FROM", "TO");
        plan.differences().forEach(d -> table.row(d.name(), d.change(), d.from(), d.to()));
        context
            .output()
            .data(
                context.output().isCsv() ? plan.differences() : imported,
                () -> table.render() + "\nwithout --dry-run: " + imported.text());
      } else {
        context.output().outcome(imported, imported::text);
      }
      plan.differences().stream()
          .filter(difference -> difference.change() == Kind.IGNORED)
          .findFirst()
          .ifPresent(first -> warnOfIgnored(first, imported.quantitiesIgnored()));
    }

    private void warnOfIgnored(Difference first, int count) {
      context
          .output()
          .warn(
              "products on sale keep their stock: '%s' has %s, not the file's %s%s"
                  .formatted(
                      first.name(),
                      first.from(),
                      first.to(),
                      count == 1 ? "" : ", and " + (count - 1) + " more differ"));
      context.output().hint(again(true) + " --dry-run");
    }
  }

  /** {@code toyctl product export} */
  @Command(
      name = "export",
      description = "Prints all products in the form that toyctl product import reads.")
  static final class ExportCommand implements Callable<Integer> {
    private final CommandContext context;

    ExportCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      ThrowingStoreClient store = context.store();
      List<FullProduct> full = store.ifKnown(context.timeout(), Sales::products);
      // A store that uses no rules gets no columns for them.
      if (full != null
          && full.stream().anyMatch(p -> p.restock() != RestockPolicy.AUTO || p.limit() != 0)) {
        List<Item> items = full.stream().map(ProductFileCommands::item).toList();
        context.output().dataOrCsv(items, ProductCsv.text(items));
        return ExitCode.OK;
      }
      List<Product> products = store.products(context.timeout());
      if (full == null) {
        context
            .output()
            .warn("the store has not told the restock rules and limits, so they are missing");
      }
      List<Item> items = products.stream().map(ProductFileCommands::item).toList();
      context.output().dataOrCsv(products, ProductCsv.text(items));
      return ExitCode.OK;
    }
  }
}
