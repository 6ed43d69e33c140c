package toystore.toyctl.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.config.ConfigException;
import toystore.config.ProductCsv;
import toystore.config.ProductCsv.Item;
import toystore.config.StoreConfig;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.toyctl.cli.ImportPlan.Difference;
import toystore.toyctl.cli.ImportPlan.Kind;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.ToyctlException;

/** The commands that import and export a product file. */
final class ProductFileCommands {
  private ProductFileCommands() {}

  /** {@code toyctl product import} */
  @Command(
      name = "import",
      description = {
        "Adds the products of a file, and changes the prices and rules of products that exist.",
        "The file has the columns name, price and quantity in any order, like config/catalog.csv,"
            + " and may have restock (auto or never) and limit. A retired product is sold again,"
            + " with the quantity of the file. Exports of Shopify and WooCommerce are read as they"
            + " are."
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
            "Also set the stock of products that are on sale, reserved units included. Units that"
                + " were sold since the file was written are then on sale again.")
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
      ProductCsv.Content content = options.imported(file, context.output());
      context.interruption().interruptThisThread();
      StoreConfig config = context.settings(OWN_PORTS);
      ImportPlan plan = plan(content, config);
      // An import that stops in the middle needs its warnings too.
      plan.warnings().forEach(context.output()::warn);
      if (plan.count(Kind.IGNORED) > 0) {
        context.output().hint(again(true) + " --dry-run");
      }
      if (!dryRun) {
        send(context.store(config), plan.requests(config.http().maxBodyBytes()));
      }
      report(plan, content.items().size());
      return ExitCode.OK;
    }

    private ImportPlan plan(ProductCsv.Content content, StoreConfig config)
        throws InterruptedException {
      Map<String, StoredProduct> store =
          StoredProduct.read(context, config, content.items(), setQuantities);
      var mode = new ImportPlan.Mode(setQuantities, config.catalog().restockTo() > 0);
      try {
        return new ImportPlan(file.toString(), content, store, mode);
      } catch (ConfigException e) {
        throw ProductFileOptions.invalid("nothing was changed", "toyctl product list", e);
      }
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
      // A store that uses no rules and has no reservations gets no columns for them.
      if (full != null
          && full.stream()
              .anyMatch(
                  p -> p.restock() != RestockPolicy.AUTO || p.limit() != 0 || p.reserved() > 0)) {
        List<Item> items = full.stream().map(StoredProduct::item).toList();
        Map<String, Long> reserved =
            full.stream()
                .filter(p -> p.reserved() > 0)
                .collect(Collectors.toMap(FullProduct::name, FullProduct::reserved));
        context.output().dataOrCsv(items, ProductCsv.text(items, reserved));
        return ExitCode.OK;
      }
      List<Product> products = store.products(context.timeout());
      if (full == null) {
        context
            .output()
            .warn("the store has not told the restock rules and limits, so they are missing");
      }
      List<Item> items = products.stream().map(StoredProduct::item).toList();
      context.output().dataOrCsv(products, ProductCsv.text(items));
      return ExitCode.OK;
    }
  }
}
