package toystore.toyctl.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.config.ConfigException;
import toystore.config.ProductCsv;
import toystore.config.ProductCsv.Item;
import toystore.config.ProductWarnings;
import toystore.config.StoreConfig;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Price;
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

    @Option(
        names = "--with-reserved",
        description =
            "Add the column plus_reserved with the reserved units, which an import adds to the"
                + " quantity.")
    private boolean withReserved;

    ExportCommand(CommandContext context) {
      this.context = context;
    }

    /** A product in JSON and YAML, if the user has asked for its reserved units. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record WithReserved(
        String name,
        Price price,
        long quantity,
        @Nullable RestockPolicy restock,
        @Nullable Long limit,
        long plusReserved) {
      WithReserved(Item item, long reserved) {
        this(item.name(), item.price(), item.quantity(), item.restock(), item.limit(), reserved);
      }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      ThrowingStoreClient store = context.store();
      List<FullProduct> full =
          withReserved
              ? store.sales("product export", null, context.timeout(), Sales::products)
              : store.ifKnown(context.timeout(), Sales::products);
      if (full != null) {
        export(full);
        return ExitCode.OK;
      }
      List<Product> products = store.products(context.timeout());
      context
          .output()
          .warn("the store has not told the restock rules and limits, so they are missing");
      List<Item> items = products.stream().map(StoredProduct::item).toList();
      context.output().dataOrCsv(products, ProductCsv.text(items));
      return ExitCode.OK;
    }

    private void export(List<FullProduct> full) throws IOException {
      // A store that uses no rules gets no columns for them.
      boolean hasRules =
          full.stream().anyMatch(p -> p.restock() != RestockPolicy.AUTO || p.limit() != 0);
      List<Item> items = new ArrayList<>();
      List<Object> data = new ArrayList<>();
      Map<String, Long> reserved = new HashMap<>();
      ProductWarnings warnings = new ProductWarnings(ImportPlan.MOST_NAMED);
      for (FullProduct p : full) {
        Product plain = new Product(p.name(), p.price(), p.quantity());
        Item item = hasRules ? StoredProduct.item(p) : StoredProduct.item(plain);
        items.add(item);
        data.add(withReserved ? new WithReserved(item, p.reserved()) : hasRules ? item : plain);
        reserved.put(p.name(), p.reserved());
        if (p.reserved() > 0 && !withReserved) {
          warnings.add(
              "the quantities lack the reserved units, so an import with --set-quantities would"
                  + " remove as many units from the stock, unless they are sold by then",
              p.name(),
              "has " + p.reserved() + " reserved");
        }
      }
      context.output().dataOrCsv(data, ProductCsv.text(items, withReserved ? reserved : null));
      for (String warning : warnings.lines()) {
        context.output().warn(warning);
        context.output().hint("toyctl product export --with-reserved");
      }
    }
  }
}
