package toystore.sell.cli.productfile;

import static java.util.Objects.requireNonNullElse;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.Sales;
import toystore.client.ToyStore;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Unlimited;
import toystore.productfile.BadRows;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductWarnings;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.RestockPolicy;
import toystore.sell.cli.productfile.ImportEffects.Objection;
import toystore.sell.cli.productfile.ImportEffects.Risk;
import toystore.sell.cli.productfile.ImportPlan.Difference;
import toystore.sell.cli.productfile.ImportPlan.Kind;
import toystore.sell.cli.productfile.ImportPlan.Quantities;
import toystore.sell.cli.setup.ChangeSender;
import toystore.sell.cli.setup.SetupWords;
import toystore.settings.ConfigException;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.ColumnsOption;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** The commands that import and export a product file. */
public final class ProductFileCommands {
  private ProductFileCommands() {}

  /** {@code toyctl product import} */
  @Command(
      name = "import",
      description = {
        "Adds the products of a file, and changes the prices and rules of products that exist.",
        "The file has the columns name, price and quantity in any order, like config/catalog.csv,"
            + " and may have restock (auto or never), limit, listed, uses, opens_at and closes_at."
            + " Pools have is_pool, queue, pace, starts_at and part_of. With is_pool and part_of, it may have title, group and door."
            + " Exports of Shopify and WooCommerce are read as they are.",
        "The import says what changes for an event, and needs a further option before it"
            + " reopens or oversells one. It refuses a file that has less of a product than the"
            + " store, until an option says which stock counts."
      })
  public static final class ImportCommand extends ToyctlCommand {
    @Parameters(paramLabel = "FILE", description = "File with products.")
    private Path file = Path.of("");

    @Mixin private final ColumnsOption options = new ColumnsOption();

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(
        names = "--set-quantities",
        description =
            "Also set the stock of products that are on sale, reserved units included. Units that"
                + " were sold since the file was written are then on sale again.")
    private boolean setQuantities;

    @Option(
        names = "--set-totals",
        description =
            "Like --set-quantities, but the file's quantities include the sold units too, as the"
                + " size of a hall does. Not for an export, which lacks them.")
    private boolean setTotals;

    @Option(
        names = "--keep-quantities",
        description =
            "Keep the stock of products that are on sale, also if the file has less of them.")
    private boolean keepQuantities;

    @Option(
        names = "--reopen",
        description =
            "Let the file sell retired products again, and open a sale that is closed, paused or not yet open.")
    private boolean reopen;

    @Option(
        names = "--allow-oversell",
        description =
            "Let an event's quantities come on top of its sold units, and accept a set-up that"
                + " can oversell, such as a pool that does not count earlier sales."
                + " Let the file turn on the refills of a product that the store has.")
    private boolean allowOversell;

    /**
     * The JSON output. {@code changes} is present only in a dry run. {@code poolsAdded} and {@code
     * poolsUnchanged} are present only if the file has pools.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Imported(
        int added,
        int repriced,
        int unchanged,
        int rulesChanged,
        int quantitiesChanged,
        int quantitiesIgnored,
        @Nullable Integer poolsAdded,
        @Nullable Integer poolsUnchanged,
        @Nullable List<Difference> changes) {
      String text() {
        return some(poolsAdded, "pool added, ", "pools added, ")
            + Plural.of(added, "product added, ", "products added, ")
            + Plural.of(repriced, "price changed, ", "prices changed, ")
            + some(rulesChanged, "rule changed, ", "rules changed, ")
            + some(quantitiesChanged, "quantity changed, ", "quantities changed, ")
            + some(poolsUnchanged, "pool unchanged, ", "pools unchanged, ")
            + Plural.of(unchanged, "product unchanged", "products unchanged");
      }

      private static String some(@Nullable Integer count, String one, String many) {
        return count == null || count == 0 ? "" : Plural.of(count, one, many);
      }
    }

    @Override
    public Integer call() throws InterruptedException {
      if (setQuantities && setTotals) {
        throw usage("--set-totals", "cannot be combined with --set-quantities");
      }
      if (keepQuantities && quantities().setStock()) {
        throw usage("--keep-quantities", "cannot be combined with" + quantities().option);
      }
      var store =
          new ProductCsv.Store(context.clients()::typedZone, context.clients().currency(), false);
      ProductCsv.Content content = new ProductFileReader(options, store).imported(file, output);
      context.interruption().interruptThisThread();
      StoreConfig config = context.settings().load(OWN_PORTS);
      ImportPlan plan = plan(content, config);
      requireConsent(plan.effects().objections());
      List<List<ProductChange>> requests = plan.requests(config.http().maxBodyBytes());
      // Print the warnings before sending, so that the user sees them even if the import fails
      // halfway.
      plan.warnings().forEach(output::warn);
      plan.offered().forEach(way -> output.hint(again(way) + " --dry-run"));
      plan.effects().consequences().forEach(output::progress);
      if (!dryRun) {
        send(context.clients().store(config), requests);
      }
      report(plan, content.items().stream().anyMatch(Item::pool));
      return ExitCode.OK;
    }

    private Quantities quantities() {
      if (setTotals || setQuantities) {
        return setTotals ? Quantities.TOTAL : Quantities.UNSOLD;
      }
      return keepQuantities ? Quantities.IGNORED : Quantities.KEPT;
    }

    /**
     * Fails if the import has a risk that no option has accepted. A dry run only warns and
     * continues, so that the user can see what the import would do with those options.
     */
    private void requireConsent(List<Objection> objections) {
      List<Objection> open = objections.stream().filter(o -> !accepts(o.risk())).toList();
      BadRows rows = new BadRows(file.toString());
      open.forEach(objection -> rows.add(objection.line(), objection.text()));
      try {
        rows.requireNone();
      } catch (ConfigException e) {
        if (!dryRun) {
          String remedy = again(likelyQuantities(open)) + " --dry-run";
          throw ProductFileReader.invalid("nothing was changed", remedy, e);
        }
        String.valueOf(e.getMessage())
            .lines()
            .forEach(row -> output.warn("refused without --dry-run: " + row));
      }
    }

    /**
     * Guesses from the objections how the user meant the file's quantities, so that the error can
     * suggest the matching option.
     */
    private Quantities likelyQuantities(List<Objection> objections) {
      List<Risk> risks = objections.stream().map(Objection::risk).toList();
      if (risks.contains(Risk.SELLS_AGAIN) || risks.contains(Risk.KEEPS_TOTAL)) {
        return Quantities.TOTAL;
      }
      return risks.contains(Risk.KEEPS_MORE) ? Quantities.UNSOLD : quantities();
    }

    private boolean accepts(Risk risk) {
      return switch (risk) {
        case REOPENS -> reopen;
        case KEEPS_MORE, KEEPS_TOTAL -> keepQuantities;
        case SELLS_AGAIN, REFILLS, PASSES_POOL -> allowOversell;
      };
    }

    private ImportPlan plan(ProductCsv.Content content, StoreConfig config)
        throws InterruptedException {
      Map<String, StoredProduct> store =
          StoredProduct.read(context, config, content.items(), quantities());
      var mode =
          new ImportPlan.Mode(
              quantities(),
              config.catalog().restockTo() > 0,
              reopen,
              allowOversell,
              context.clients().shownZone());
      try {
        return new ImportPlan(file.toString(), content, store, mode);
      } catch (ConfigException e) {
        throw ProductFileReader.invalid("nothing was changed", "toyctl product list", e);
      }
    }

    /**
     * Sends the requests one after the other. If a request fails, the changes of the earlier
     * requests remain in effect.
     */
    private void send(StoreCalls store, List<List<ProductChange>> requests) {
      int all = requests.stream().mapToInt(List::size).sum();
      int made = 0;
      for (List<ProductChange> changes : requests) {
        try {
          new ChangeSender(store, context.timeout()).all(changes);
        } catch (ToyctlException e) {
          int undecided = e.exitCode() == ExitCode.TIMED_OUT ? changes.size() : 0;
          throw new ToyctlException(
              e.exitCode(), "import", e.why() + progress(all, made, undecided), e.remedy(), e);
        } catch (InterruptedException e) {
          throw new ToyctlException(
              ExitCode.STATE_UNKNOWN,
              "import",
              "interrupted" + progress(all, made, changes.size()),
              again(quantities()),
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

    private String again(Quantities quantities) {
      return "toyctl product import "
          + ShellWord.quoted(file.toString())
          + options.asArguments()
          + quantities.option
          + (reopen ? " --reopen" : "")
          + (allowOversell ? " --allow-oversell" : "");
    }

    /**
     * Returns the difference with its old and new price written with the decimal separator of the
     * CSV output. Other kinds of difference are returned unchanged. The CSV writer cannot convert
     * these prices itself, because {@code from} and {@code to} are plain strings, which hold other
     * text for other kinds of difference.
     */
    private Difference forCsv(Difference d) {
      return d.change() == Kind.PRICE && d.from() != null
          ? new Difference(
              d.name(),
              d.change(),
              output.csvForm().decimal(d.from()),
              output.csvForm().decimal(d.to()))
          : d;
    }

    private void report(ImportPlan plan, boolean hasPools) {
      Imported imported =
          new Imported(
              plan.count(Kind.ADD) + plan.count(Kind.SELL_AGAIN),
              plan.count(Kind.PRICE),
              plan.unchangedProducts(),
              plan.count(Kind.RULES),
              plan.count(Kind.QUANTITY),
              plan.count(Kind.IGNORED),
              hasPools ? plan.count(Kind.ADD_POOL) : null,
              hasPools ? plan.unchangedPools() : null,
              dryRun ? plan.differences() : null);
      if (dryRun) {
        TextTable table = new TextTable("NAME", "CHANGE", "FROM", "TO");
        plan.differences().forEach(d -> table.row(d.name(), d.change(), d.from(), d.to()));
        output.data(
            output.isCsv() ? plan.differences().stream().map(this::forCsv).toList() : imported,
            () -> table.render() + "\nwithout --dry-run: " + imported.text());
      } else {
        output.outcome(imported, imported::text);
      }
    }
  }

  /** {@code toyctl product export} */
  @Command(
      name = "export",
      description = "Prints all pools and products in the form that toyctl product import reads.")
  public static final class ExportCommand extends ToyctlCommand {
    @Option(
        names = "--with-reserved",
        description =
            "Add the column plus_reserved with the reserved units, which an import adds to the"
                + " quantity.")
    private boolean withReserved;

    /**
     * One product or pool in the JSON and YAML output. Its fields correspond to the columns of the
     * CSV export.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Exported(
        String name,
        @Nullable Price price,
        long quantity,
        @Nullable RestockPolicy restock,
        @Nullable Long limit,
        @Nullable Boolean isPool,
        @Nullable List<PoolUse> uses,
        @Nullable String opensAt,
        @Nullable String closesAt,
        @Nullable Boolean queue,
        @Nullable Integer pace,
        @Nullable String title,
        @Nullable String group,
        @Nullable Boolean listed,
        @Nullable String startsAt,
        @Nullable String partOf,
        @Nullable Boolean door,
        @Nullable Long plusReserved) {
      static Exported of(Item item, @Nullable Long reserved) {
        SetupChange setup = requireNonNullElse(item.setup(), SetupChange.NONE);
        Description described = setup.described();
        return new Exported(
            item.name(),
            item.pool() ? null : item.price(),
            item.quantity(),
            item.restock(),
            item.limit(),
            item.setup() == null ? null : item.pool(),
            setup.uses(),
            time(setup.opensAtMs()),
            time(setup.closesAtMs()),
            setup.queue(),
            setup.pace(),
            described.title(),
            described.group(),
            described.listed(),
            SaleTimes.format(described.startsAtMs()),
            described.partOf(),
            described.door(),
            reserved);
      }

      private static @Nullable String time(@Nullable Long ms) {
        return ms == null || ms == SetupChange.NO_TIME ? null : SaleTimes.format(ms);
      }
    }

    @Override
    public Integer call() throws InterruptedException {
      StoreCalls store = context.clients().store();
      List<Product> full =
          store.call("product export", null, context.timeout(), ToyStore::products);
      export(store.sales("product export", null, context.timeout(), Sales::pools), full);
      return ExitCode.OK;
    }

    private void export(List<Pool> pools, List<Product> full) {
      // If the store uses no pools, sale times or descriptions, the export omits their columns.
      boolean hasSetup = !pools.isEmpty() || full.stream().anyMatch(SetupWords::hasSetup);
      List<Item> items = new ArrayList<>();
      Map<String, Long> reserved = new HashMap<>();
      for (Pool pool : pools) {
        items.add(StoredProduct.item(pool));
        reserved.put(pool.name(), pool.reserved());
      }
      for (Product p : full) {
        Item item = StoredProduct.item(p);
        items.add(hasSetup ? item : item.withSetup(SetupChange.NONE));
        reserved.put(p.name(), p.reserved());
      }
      List<Exported> data = new ArrayList<>();
      ProductWarnings warnings = new ProductWarnings(ImportPlan.MOST_NAMED);
      for (Item item : items) {
        long units = reserved.getOrDefault(item.name(), 0L);
        data.add(Exported.of(item, withReserved ? units : null));
        if (units > 0 && !withReserved && !Unlimited.is(item.quantity())) {
          warnings.add(
              "the quantities lack the reserved units, so an import with --set-quantities would"
                  + " remove as many units from the stock, unless they are sold by then",
              item.name(),
              "has " + units + " reserved");
        }
      }
      output.dataOrCsv(
          data, ProductCsv.text(items, withReserved ? reserved : null, output.csvForm()));
      for (String warning : warnings.lines()) {
        output.warn(warning);
        output.hint("toyctl product export --with-reserved");
      }
    }
  }
}
