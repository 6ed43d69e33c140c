package toystore.sell.cli.product;

import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.http.ApiPaths;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.text.ProductName;
import toystore.productfile.ItemSetup;
import toystore.productfile.NameAppearance;
import toystore.productfile.UsesText;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.RestockPolicy;
import toystore.sell.cli.productfile.ImportedNames;
import toystore.sell.cli.productfile.Unbuyable;
import toystore.sell.cli.setup.ChangeSender;
import toystore.sell.cli.setup.PoolReader;
import toystore.sell.cli.setup.QuantityConverter;
import toystore.sell.cli.setup.SetupWords;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** The commands that change products, and the command that shows their change history. */
public final class ProductChangeCommands {
  private static final String ADD = "add";
  private static final String PRICE = "price";
  private static final String QUANTITY = "quantity";

  private ProductChangeCommands() {}

  /** The base class of the commands that make one change to a product or pool. */
  public abstract static class ChangeCommand extends ToyctlCommand {
    /**
     * What the argument NAME must refer to: a product, an existing pool, or a new pool. Each
     * command states this explicitly, because the API uses the same actions, such as "restock", for
     * products and for pools.
     */
    public enum Subject {
      PRODUCT,
      POOL,
      NEW_POOL
    }

    protected Subject subject = Subject.PRODUCT;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the product or pool.")
    private String name = "";

    /**
     * Returns the change for the product or pool with this name. The caller adds the fields of
     * {@link #setup} to it.
     */
    protected abstract ProductChange change(String name);

    /**
     * Returns the part of the sale setup that this command changes: pools, sale times, queue and
     * description.
     */
    protected SetupChange setup() {
      return SetupChange.NONE;
    }

    /**
     * Returns whether this command can set a product's restock rule and limit. If so, its output
     * describes the resulting rules, such as whether the product refills itself.
     */
    protected boolean setsRules() {
      return false;
    }

    /** Returns warnings about effects of the change that the user may not expect. */
    protected List<String> warnings(ChangedProduct product) throws InterruptedException {
      return List.of();
    }

    @Override
    public Integer call() throws InterruptedException {
      SetupChange setup = setup();
      ProductChange change = SetupWords.withSetup(change(name), setup);
      Pool before = subject == Subject.POOL ? PoolReader.read(context, name) : null;
      for (PoolUse use : ItemSetup.uses(setup)) {
        var _ = PoolReader.read(context, use.name());
      }
      StoreCalls store = context.clients().store();
      ChangeSender sender = new ChangeSender(store, context.timeout());
      ChangedProduct product =
          subject == Subject.PRODUCT ? sender.product(change) : sender.pool(change);
      output.outcome(product, () -> text(product));
      if (!setup.equals(SetupChange.NONE)) {
        output.progress(
            String.join(
                ", ", SetupWords.words(withClose(store, setup), context.clients().shownZone())));
      }
      warnings(product).forEach(output::warn);
      unbuyable(store, product, change.action()).forEach(output::warn);
      if (before != null && moves(before, setup.described().startsAtMs())) {
        warnOfAdmitted(store, before.name());
      }
      Product full =
          setsRules() && output.isVerbose()
              ? store.readOrNull(context.timeout(), shop -> Lookups.fullProduct(shop, name))
              : null;
      if (full != null) {
        output.say(StockCommands.Rules.inWords(full, change.restock() == RestockPolicy.AUTO));
      }
      return ExitCode.OK;
    }

    /**
     * Returns the setup to show to the user. If the change sets an evening's start time but no
     * closing time, the store chooses the closing time, and this method adds it to the setup.
     */
    private SetupChange withClose(StoreCalls store, SetupChange setup) throws InterruptedException {
      Pool evening =
          setup.closesAtMs() == null && setup.described().startsAtMs() != null
              ? store.readOrNull(context.timeout(), shop -> shop.sales().pool(name))
              : null;
      return evening == null ? setup : setup.withClose(SetupWords.ms(evening.closesAt()));
    }

    private static boolean moves(Pool pool, @Nullable Long startsAtMs) {
      return pool.startsAt() != null
          && startsAtMs != null
          && startsAtMs != SetupChange.NO_TIME
          && startsAtMs != SetupWords.ms(pool.startsAt());
    }

    /**
     * Warns if tickets were already admitted to an evening whose start time has just been changed.
     * The admissions stay recorded, so the door would refuse those tickets at the new time as
     * already used.
     */
    private void warnOfAdmitted(StoreCalls store, String evening) throws InterruptedException {
      AdmissionCount count =
          store.readOrNull(context.timeout(), shop -> shop.sales().tickets().admitted(evening));
      if (count != null && count.tickets() > 0) {
        output.warn(
            "the door has already admitted %s, and refuses an admitted ticket at the new time too; undo each admission at the door, or with 'toyctl ticket admit CODE --undo --at %s'"
                .formatted(
                    Plural.of(count.tickets(), "ticket", "tickets"), ShellWord.quoted(evening)));
      }
    }

    /**
     * Returns warnings about products that nobody can buy after the change. If the store does not
     * answer, it returns no warnings instead of failing, because the change has already been made.
     */
    private List<String> unbuyable(StoreCalls store, ChangedProduct changed, String action)
        throws InterruptedException {
      boolean isPool = subject != Subject.PRODUCT;
      boolean mayHinder =
          isPool
              ? !action.equals("retire")
              : !setup().equals(SetupChange.NONE) || changed.ownQuantity() != null;
      List<String> warnings =
          mayHinder
              ? store.readOrNull(
                  context.timeout(),
                  shop ->
                      Unbuyable.afterChange(
                          shop,
                          ProductName.canonical(name),
                          isPool,
                          action.startsWith(ADD),
                          context.clients().shownZone()))
              : null;
      return requireNonNullElse(warnings, List.of());
    }

    /** Parses a price. An invalid price fails with the same error that the store would give. */
    protected Price price(String option, String text) {
      try {
        return Price.of(amount(option, text));
      } catch (IllegalArgumentException e) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "product " + Lookups.shown(name),
            String.valueOf(e.getMessage()),
            Topic.PRODUCT.remedy(400),
            e);
      }
    }

    /** Returns a warning if the name of a new product or pool contains an invisible character. */
    public static List<String> warningsOfAdd(ChangedProduct added) {
      return NameAppearance.hasStrayCharacter(added.name())
          ? List.of(ImportedNames.STRAY + ": '" + NameAppearance.spelled(added.name()) + "'")
          : List.of();
    }

    private static String text(ChangedProduct product) {
      if (product.pool()) {
        return "pool "
            + product.name()
            + (product.retired()
                ? " is retired"
                : ": " + Unlimited.shown(product.quantity()) + " free")
            + ", version "
            + product.version();
      }
      if (product.ownQuantity() != null && !product.retired()) {
        return "%s: price %s, %s left, %s in its own stock, own version %s"
            .formatted(
                product.name(),
                product.price(),
                product.quantity(),
                Unlimited.shown(product.ownQuantity()),
                product.ownVersion());
      }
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
  public static final class AddCommand extends ChangeCommand {
    @Option(names = "--price", required = true, paramLabel = "PRICE", description = "Price.")
    private String price = "";

    @Option(
        names = "--quantity",
        paramLabel = "N|unlimited",
        converter = QuantityConverter.class,
        description =
            "Units to offer (default: 0). An unlimited product sells what its pools have.")
    private long quantity;

    @Mixin private final StockCommands.Rules rules = new StockCommands.Rules();

    @Override
    protected ProductChange change(String name) {
      return rules.addTo(ProductChange.add(name, price("--price", price), quantity));
    }

    @Override
    protected boolean setsRules() {
      return true;
    }

    @Override
    protected List<String> warnings(ChangedProduct product) {
      return warningsOfAdd(product);
    }

    @Override
    protected SetupChange setup() {
      return rules.setup(context.clients()::typedZone);
    }
  }

  /** {@code toyctl product price} */
  @Command(name = PRICE, description = "Changes the price of a product.")
  public static final class PriceCommand extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "PRICE", description = "New price, such as 15.99.")
    private String price = "";

    @Override
    protected ProductChange change(String name) {
      return ProductChange.price(name, price("PRICE", price));
    }
  }

  /** {@code toyctl product restock} */
  @Command(name = "restock", description = "Adds units to the stock of a product.")
  public static class RestockCommand extends ChangeCommand {
    @Parameters(index = "1", paramLabel = "N", description = "Number of additional units.")
    private long quantity;

    @Override
    protected ProductChange change(String name) {
      return ProductChange.restock(name, quantity);
    }

    /**
     * Returns a warning for each pool that keeps the restocked units from being sold. If one of the
     * product's pools has too few free units, buyers can get no more of the product than before the
     * restock.
     */
    @Override
    protected List<String> warnings(ChangedProduct product) throws InterruptedException {
      Long own = product.ownQuantity();
      if (own == null || product.quantity() > own - quantity) {
        return List.of();
      }
      List<String> warnings =
          context
              .clients()
              .store()
              .readOrNull(context.timeout(), shop -> limitingPools(shop, product));
      return requireNonNullElse(warnings, List.of());
    }

    private static List<String> limitingPools(ToyStore shop, ChangedProduct product)
        throws InterruptedException {
      List<String> warnings = new ArrayList<>();
      for (PoolUse use : SetupWords.uses(Lookups.fullProduct(shop, product.name()))) {
        long free = shop.sales().pool(use.name()).quantity();
        if (free / use.quantity() <= product.quantity()) {
          warnings.add(
              "the restock frees nothing, because the pool '%s' %s; add units to it with 'toyctl pool restock %s N'"
                  .formatted(
                      use.name(),
                      free == 0 ? "is empty" : "has only " + free + " free",
                      ShellWord.quoted(use.name())));
        }
      }
      return warnings;
    }
  }

  /** {@code toyctl product retire} */
  @Command(
      name = "retire",
      description =
          "Ends the sale of a product. Its orders remain. To sell it again, add it again.")
  public static class RetireCommand extends ChangeCommand {

    @Override
    protected ProductChange change(String name) {
      return ProductChange.retire(name);
    }
  }

  /** {@code toyctl product history} */
  @Command(name = "history", description = "Shows who changed which product, oldest change first.")
  public static final class HistoryCommand extends ToyctlCommand {
    /**
     * The number of changes that are printed at once. Automatic restocks can make the change
     * history too large for memory, so it is printed in parts.
     */
    private static final int PART = 2_000;

    /** The most changes that one request reads. */
    private static final int PAGE = 1_000;

    private final List<JsonNode> unprinted = new ArrayList<>();
    private final Set<String> columns = new LinkedHashSet<>();
    private boolean first = true;

    /**
     * The number of the last change to print. CSV output reads the change history twice: first to
     * collect the columns of the header, and then to print the rows. The second pass stops at the
     * last change that the first pass selected, because newer changes may have fields that the
     * header lacks.
     */
    private long end = Long.MAX_VALUE;

    @Parameters(
        arity = "0..1",
        paramLabel = "NAME",
        description = "Show only this product or pool.")
    private @Nullable String name;

    @Override
    public Integer call() throws InterruptedException {
      StoreCalls store = context.clients().store();
      if (output.isCsv()) {
        // The CSV header must list the fields of all rows. So a first pass over the change history
        // collects the columns, and a second pass prints the rows.
        end = -1;
        read(store, this::addColumns);
      }
      read(store, this::add);
      if (unprinted.isEmpty()) {
        output.rows(ProductChanges.Listed.class, List.of(), table(List.of())::render);
      } else {
        print(true);
      }
      return ExitCode.OK;
    }

    /** Passes each change to {@code each}, oldest first, until it returns false. */
    private void read(StoreCalls store, Predicate<JsonNode> each) throws InterruptedException {
      long last = -1;
      JsonNode page;
      do {
        String path = ApiPaths.PRODUCT_CHANGES + "?after=" + last + "&limit=" + PAGE;
        page =
            store.get(
                Topic.OTHER,
                "the history of products",
                path,
                ApiHttpClient.Response::data,
                context.timeout());
        for (JsonNode change : page) {
          if (!each.test(change)) {
            return;
          }
          last = change.path("number").asLong();
        }
      } while (page.size() == PAGE);
    }

    private boolean isSelected(JsonNode change) {
      return name == null || ProductName.canonical(name).equals(change.path("name").asString());
    }

    private boolean addColumns(JsonNode change) {
      if (isSelected(change)) {
        change.propertyNames().forEach(columns::add);
        end = change.path("number").asLong();
      }
      return true;
    }

    /**
     * Buffers a selected change for printing, and prints the buffer when it is full. Returns false
     * if the caller should stop reading changes.
     */
    private boolean add(JsonNode change) {
      if (change.path("number").asLong() > end) {
        return false;
      }
      if (!isSelected(change)) {
        return true;
      }
      boolean read = unprinted.size() < PART || print(false);
      unprinted.add(change);
      return read;
    }

    /**
     * Prints the buffered changes. Returns false if the reader of the output has gone, as with a
     * closed pipe.
     */
    private boolean print(boolean last) {
      List<JsonNode> changes = List.copyOf(unprinted);
      unprinted.clear();
      output.part(columns, changes, first, last, () -> table(changes).render());
      first = false;
      return output.hasReader();
    }

    private static TextTable table(List<JsonNode> changes) {
      TextTable table =
          new TextTable("TIME", "USER", "ACTION", "NAME", "PRICE", "QUANTITY", "VERSION", "NOTE");
      for (JsonNode change : changes) {
        table.row(
            Instant.ofEpochMilli(change.path("time_ms").longValue()),
            change.path("user").asString(),
            change.path("action").asString(),
            change.path("name").asString(),
            change.has(PRICE) ? change.get(PRICE).decimalValue().setScale(2) : null,
            change.has(QUANTITY) ? Unlimited.shown(change.get(QUANTITY).longValue()) : null,
            change.path("version").longValue(),
            Stream.of(List.of("restock", "limit"), SetupField.names(_ -> true), List.of("reason"))
                .flatMap(List::stream)
                .filter(change::has)
                .map(field -> field + ": " + note(field, change.get(field)))
                .collect(Collectors.joining(", ")));
      }
      return table;
    }

    private static String note(String field, JsonNode value) {
      if (!field.equals("uses")) {
        return value.asString();
      }
      List<PoolUse> uses = new ArrayList<>();
      value.forEach(
          use -> uses.add(new PoolUse(use.path("name").asString(), use.path(QUANTITY).asInt())));
      return UsesText.format(uses);
    }
  }
}
