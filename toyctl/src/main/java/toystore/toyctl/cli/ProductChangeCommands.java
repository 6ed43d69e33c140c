package toystore.toyctl.cli;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ApiHttpClient;
import toystore.client.Sales;
import toystore.config.ProductCsv;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.Product;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.codec.Json;
import toystore.protocol.message.ProductChanges;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.DataText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ThrowingStoreClient;
import toystore.toyctl.cluster.ToyctlException;

/** The commands that change products, and the record of all changes. */
final class ProductChangeCommands {
  private static final String ADD = "add";
  private static final String PRICE = "price";
  private static final String QUANTITY = "quantity";

  private ProductChangeCommands() {}

  /** A command that makes one change. */
  abstract static class ChangeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the product.")
    private String name = "";

    ChangeCommand(CommandContext context) {
      this.context = context;
    }

    /** The fields of the change in the API, without the name. */
    abstract Map<String, Object> fields();

    /** Whether the output says if the product refills itself. */
    boolean setsRules() {
      return false;
    }

    @Override
    public Integer call() throws InterruptedException {
      try (ApiHttpClient http = new ApiHttpClient()) {
        ThrowingStoreClient store = context.store(context.config(), http);
        ProductChanges.State product = store.changeProduct(name, fields(), context.timeout());
        context.output().outcome(product, () -> text(product));
        FullProduct full =
            setsRules() && context.output().isVerbose()
                ? store.ifKnown(context.timeout(), sales -> sales.product(name))
                : null;
        if (full != null) {
          context.output().say(StockCommands.Rules.inWords(full));
        }
      }
      return ExitCode.OK;
    }

    private static String text(ProductChanges.State product) {
      return product.name()
          + (product.retired()
              ? " is no longer sold"
              : ": price " + product.price() + ", " + product.quantity() + " in stock")
          + ", version "
          + product.version();
    }
  }

  /** {@code toyctl product add} */
  @Command(name = ADD, description = "Adds a product, or sells a retired product again.")
  static final class AddCommand extends ChangeCommand {
    @Option(names = "--price", required = true, paramLabel = "PRICE", description = "Price.")
    private BigDecimal price = BigDecimal.ZERO;

    @Option(
        names = "--quantity",
        paramLabel = "N",
        description = "Units to put in stock (default: 0).")
    private long quantity;

    @Mixin private final StockCommands.Rules rules = new StockCommands.Rules();

    AddCommand(CommandContext context) {
      super(context);
    }

    @Override
    Map<String, Object> fields() {
      return rules.addTo(Map.of("action", ADD, PRICE, price, QUANTITY, quantity));
    }

    @Override
    boolean setsRules() {
      return true;
    }
  }

  /** {@code toyctl product price} */
  @Command(name = PRICE, description = "Changes the price of a product.")
  static final class PriceCommand extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "PRICE", description = "New price, such as 15.99.")
    private BigDecimal price = BigDecimal.ZERO;

    PriceCommand(CommandContext context) {
      super(context);
    }

    @Override
    Map<String, Object> fields() {
      return Map.of("action", PRICE, PRICE, price);
    }
  }

  /** {@code toyctl product restock} */
  @Command(name = "restock", description = "Adds units to the stock of a product.")
  static final class RestockCommand extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "N", description = "Number of additional units.")
    private long quantity;

    RestockCommand(CommandContext context) {
      super(context);
    }

    @Override
    Map<String, Object> fields() {
      return Map.of("action", "restock", QUANTITY, quantity);
    }
  }

  /** {@code toyctl product retire} */
  @Command(
      name = "retire",
      description =
          "Ends the sale of a product. Its orders remain. To sell it again, add it again.")
  static final class RetireCommand extends ChangeCommand {
    RetireCommand(CommandContext context) {
      super(context);
    }

    @Override
    Map<String, Object> fields() {
      return Map.of("action", "retire");
    }
  }

  /** {@code toyctl product import} */
  @Command(
      name = "import",
      description = {
        "Adds the products of a file, and changes the prices of products that exist.",
        "The file has the columns name, price and quantity, like config/catalog.csv. The quantity"
            + " applies only to products that the command adds. A retired product is sold again,"
            + " and the quantity is added to its stock.",
        "The optional columns restock (auto or never) and limit also apply to products that exist."
      })
  static final class ImportCommand implements Callable<Integer> {
    /** The most changes in one request. Fewer are sent if they would pass the limit of a body. */
    private static final int PART = 200;

    private static final int ENVELOPE_BYTES = 500;

    private final CommandContext context;

    @Parameters(paramLabel = "FILE", description = "File with products.")
    private Path file = Path.of("");

    ImportCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. */
    record Imported(int added, int repriced, int unchanged, int rulesChanged) {}

    @Override
    public Integer call() throws InterruptedException {
      List<ProductCsv.Item> items = ProductCsv.read(file);
      context.interruption().interruptThisThread();
      try (ApiHttpClient http = new ApiHttpClient()) {
        ThrowingStoreClient store = context.store(context.config(), http);
        Map<String, Product> existing = new HashMap<>();
        store.products(context.timeout()).forEach(product -> existing.put(product.name(), product));
        requireNoOtherCase(items, existing);
        Map<String, FullProduct> ruled = new HashMap<>();
        if (items.stream().anyMatch(item -> item.restock() != null || item.limit() != null)) {
          store
              .sales("product import", null, context.timeout(), Sales::products)
              .forEach(product -> ruled.put(product.name(), product));
        }
        List<Map<String, Object>> changes =
            items.stream()
                .flatMap(
                    item ->
                        Stream.of(
                            change(item, existing.get(item.name())),
                            rules(item, ruled.get(item.name()))))
                .filter(change -> !change.isEmpty())
                .toList();
        int longest =
            changes.stream().mapToInt(change -> Json.toJson(change).length + 1).max().orElse(1);
        int part =
            Math.clamp(
                (context.config().http().maxBodyBytes() - ENVELOPE_BYTES) / longest, 1, PART);
        for (int from = 0; from < changes.size(); from += part) {
          change(store, changes, from, Math.min(changes.size(), from + part));
        }
        List<Object> actions = changes.stream().map(change -> change.get("action")).toList();
        int changed = (int) changes.stream().map(change -> change.get("name")).distinct().count();
        Imported imported =
            new Imported(
                Collections.frequency(actions, ADD),
                Collections.frequency(actions, PRICE),
                items.size() - changed,
                Collections.frequency(actions, "set"));
        context
            .output()
            .outcome(
                imported,
                () ->
                    imported.added()
                        + " products added, "
                        + imported.repriced()
                        + " prices changed, "
                        + (imported.rulesChanged() == 0
                            ? ""
                            : imported.rulesChanged() + " rules changed, ")
                        + imported.unchanged()
                        + " products unchanged");
      }
      return ExitCode.OK;
    }

    /** Sends the changes of one part. If this fails, the earlier parts remain. */
    private void change(
        ThrowingStoreClient store, List<Map<String, Object>> changes, int from, int to) {
      try {
        store.changeProducts(changes.subList(from, to), context.timeout());
      } catch (ToyctlException e) {
        boolean undecided = e.exitCode() == ExitCode.TIMED_OUT;
        throw new ToyctlException(
            e.exitCode(),
            "import",
            e.why() + "; " + progress(changes.size(), from, undecided ? to : from),
            e.remedy(),
            e);
      } catch (InterruptedException e) {
        throw new ToyctlException(
            ExitCode.STATE_UNKNOWN,
            "import",
            "interrupted; " + progress(changes.size(), from, to),
            "toyctl product import " + ShellWord.quoted(file.toString()),
            e);
      }
    }

    /**
     * Says how far the import came.
     *
     * @param made the number of changes that are made
     * @param possible the number of changes that are made or may still be made
     */
    private static String progress(int all, int made, int possible) {
      return made
          + " of "
          + all
          + " changes are made"
          + (possible > made ? ", the next " + (possible - made) + " may be made" : "")
          + "; a repeated import makes only those that are missing";
    }

    /** The catalog would refuse such a name too, but only after the import has made changes. */
    private void requireNoOtherCase(List<ProductCsv.Item> items, Map<String, Product> existing) {
      Map<String, String> names = new HashMap<>();
      existing.keySet().forEach(name -> names.put(ProductName.ignoringCase(name), name));
      for (ProductCsv.Item item : items) {
        String known = names.get(ProductName.ignoringCase(item.name()));
        if (known != null && !existing.containsKey(item.name())) {
          throw new ToyctlException(
              ExitCode.USAGE,
              file.toString(),
              "the store has the product '"
                  + known
                  + "', whose name differs from '"
                  + item.name()
                  + "' only in upper and lower case; nothing was changed",
              "toyctl product list");
        }
      }
    }

    private static Map<String, Object> withRules(ProductCsv.Item item, Map<String, Object> fields) {
      return StockCommands.with(
          StockCommands.with(fields, "restock", item.restock()), "limit", item.limit());
    }

    /** The change that gives an existing product the rules of the file; empty if it has them. */
    private static Map<String, Object> rules(ProductCsv.Item item, @Nullable FullProduct existing) {
      return existing == null
              || (requireNonNullElse(item.restock(), existing.restock()) == existing.restock()
                  && requireNonNullElse(item.limit(), existing.limit()) == existing.limit())
          ? Map.of()
          : withRules(item, Map.of("action", "set", "name", item.name()));
    }

    /** The change that makes a product as the file describes it; empty if there is none. */
    private static Map<String, Object> change(ProductCsv.Item item, @Nullable Product existing) {
      if (existing == null) {
        return withRules(
            item,
            Map.of(
                "action",
                ADD,
                "name",
                item.name(),
                PRICE,
                item.price().amount(),
                QUANTITY,
                item.quantity()));
      }
      return existing.price().equals(item.price())
          ? Map.of()
          : Map.of("action", PRICE, "name", item.name(), PRICE, item.price().amount());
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
    public Integer call() throws InterruptedException {
      try (ApiHttpClient http = new ApiHttpClient()) {
        ThrowingStoreClient store = context.store(context.config(), http);
        List<FullProduct> full = store.ifKnown(context.timeout(), Sales::products);
        // A store that uses no rules gets no columns for them.
        List<?> products =
            full == null
                    || full.stream()
                        .allMatch(p -> p.restock() == RestockPolicy.AUTO && p.limit() == 0)
                ? store.products(context.timeout())
                : full.stream()
                    .map(
                        p ->
                            new ProductCsv.Item(
                                p.name(), p.price(), p.quantity(), p.restock(), p.limit()))
                    .toList();
        if (full == null) {
          context
              .output()
              .warn("the store has not told the restock rules and limits, so they are missing");
        }
        context.output().data(products, () -> DataText.csv(products, true));
      }
      return ExitCode.OK;
    }
  }

  /** {@code toyctl product history} */
  @Command(name = "history", description = "Shows who changed which product, oldest change first.")
  static final class HistoryCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Show only this product.")
    private @Nullable String name;

    @Option(
        names = "--full",
        description = "Include the automatic restocks in the formats for programs too.")
    private boolean full;

    HistoryCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
      try (ApiHttpClient http = new ApiHttpClient()) {
        List<JsonNode> changes =
            context
                .store(context.config(), http)
                .productChanges(full || context.output().isVerbose(), context.timeout())
                .stream()
                .filter(change -> name == null || name.equals(change.path("name").asText()))
                .toList();
        context.output().data(changes, () -> table(changes).render());
      }
      return ExitCode.OK;
    }

    private static TextTable table(List<JsonNode> changes) {
      TextTable table =
          new TextTable("TIME", "USER", "ACTION", "NAME", "PRICE", "QUANTITY", "VERSION", "NOTE");
      for (JsonNode change : changes) {
        table.row(
            Instant.ofEpochMilli(change.path("time_ms").longValue()),
            change.path("user").asText(),
            change.path("action").asText(),
            change.path("name").asText(),
            change.has(PRICE) ? change.get(PRICE).decimalValue().setScale(2) : null,
            change.has(QUANTITY) ? change.get(QUANTITY).longValue() : null,
            change.path("version").longValue(),
            Stream.of("restock", "limit", "reason")
                .filter(change::has)
                .map(field -> field + ": " + change.get(field).asText())
                .collect(Collectors.joining(", ")));
      }
      return table;
    }
  }
}
