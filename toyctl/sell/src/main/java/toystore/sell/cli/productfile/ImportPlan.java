package toystore.sell.cli.productfile;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiJson;
import toystore.internal.stored.catalog.CatalogSize;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Unlimited;
import toystore.productfile.BadRows;
import toystore.productfile.ItemSetup;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductWarnings;
import toystore.productfile.TimeText;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;
import toystore.sell.cli.setup.SetupWords;
import toystore.settings.ConfigException;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Computes the changes that make a store's products and pools match a product file, and divides
 * them into requests.
 */
final class ImportPlan {
  /**
   * The maximum number of changes in one request. A request may have more if its changes must be
   * sent together (see {@link TiedRows}). It has fewer if its body would otherwise exceed the
   * store's size limit.
   */
  private static final int MAX_CHANGES_PER_REQUEST = 200;

  static final int MOST_NAMED = 20;

  private static final int ENVELOPE_BYTES = 500;

  /**
   * The options and settings that affect the plan.
   *
   * @param storeRefills whether the store restocks sold-out products at all
   * @param reopens whether a row for a retired product or pool puts it on sale again; otherwise the
   *     row is skipped
   * @param mayOversell whether the user accepts a sale setup that can oversell
   */
  record Mode(
      Quantities quantities,
      boolean storeRefills,
      boolean reopens,
      boolean mayOversell,
      ZoneId zone) {}

  /** How the import treats the file's quantities for products that are already on sale. */
  enum Quantities {
    /**
     * The store keeps its stock. The import refuses the file if it gives a product fewer units than
     * the store has. This is the default.
     */
    KEPT(""),
    /** The store keeps its stock, and the user has explicitly asked to ignore the quantities. */
    IGNORED(" --keep-quantities"),
    /** A quantity sets the sum of the free, the reserved and the sold units. */
    TOTAL(" --set-totals"),
    /** A quantity sets the sum of the free and the reserved units. */
    UNSOLD(" --set-quantities");

    final String option;

    Quantities(String option) {
      this.option = option;
    }

    boolean setStock() {
      return this == TOTAL || this == UNSOLD;
    }
  }

  /**
   * One difference between the store and the file, as a dry run shows it.
   *
   * @param from the value in the store, or null for a new product
   */
  record Difference(String name, Kind change, @Nullable String from, String to) {}

  enum Kind {
    ADD("add"),
    ADD_POOL("add pool"),
    SELL_AGAIN("sell again"),
    PRICE("price"),
    RULES("rules"),
    QUANTITY("quantity"),
    IGNORED("ignore quantity");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    @JsonValue
    @Override
    public String toString() {
      return words;
    }
  }

  private final Mode mode;
  private final ProductWarnings warnings = new ProductWarnings(MOST_NAMED);
  private final List<Difference> differences = new ArrayList<>();

  /** The changes for each row that differs from the store, by name. Pools come first. */
  private final Map<String, List<ProductChange>> changes = new LinkedHashMap<>();

  /**
   * The names of the pools whose new queue is switched on only at the end of the import. No product
   * may use two pools that both have a queue. So the import must first switch off the other queue,
   * or move the products out of the other pool.
   */
  private final Set<String> deferredQueues = new HashSet<>();

  private final Map<String, StoredProduct> before;

  /** The products and pools as they will be after the import, by name. */
  private final Map<String, StoredProduct> after;

  private final ImportedQuantities quantities;
  private final ImportEffects effects;
  private final List<String> unbuyable;

  private int unchangedProducts;
  private int unchangedPools;

  /**
   * Compares a file with a store, and computes the changes.
   *
   * @throws ConfigException if the catalog would refuse a change when the import is half done, or
   *     if the file gives a future opening time to a sale that has already opened
   */
  ImportPlan(String file, ProductCsv.Content content, Map<String, StoredProduct> store, Mode mode) {
    this.mode = mode;
    this.before = store;
    this.after = new LinkedHashMap<>(store);
    this.quantities = new ImportedQuantities(mode, content, warnings);
    Map<String, StoredProduct> unlisted = new LinkedHashMap<>(store);
    ProductCsv.Content resolved =
        quantities.withUnpublished(
            ImportedNames.resolve(file, content, store.keySet(), warnings), store);
    Map<String, Item> stored = new LinkedHashMap<>();
    store.forEach((name, known) -> stored.put(name, known.product()));
    Set<String> retired =
        store.keySet().stream()
            .filter(name -> requireNonNull(store.get(name)).retired())
            .collect(Collectors.toSet());
    List<Item> rows = new ArrayList<>();
    for (Item row : resolved.items()) {
      if (retired.contains(row.name()) && !mode.reopens()) {
        warnings.add("these stay retired, unless you add --reopen", row.name());
      } else {
        rows.add(
            ItemSetup.withDefaultClose(
                quantities.withoutPlaceholders(row, resolved, store.get(row.name())),
                stored.get(row.name())));
      }
    }
    ItemSetup.check(file, rows, resolved.lines(), stored, retired);
    checkOpenings(file, rows, resolved.lines());
    findDeferredQueues(rows, stored, retired);
    for (Item item :
        rows.stream()
            .sorted(Comparator.comparingInt(row -> phase(row, stored.get(row.name()))))
            .toList()) {
      StoredProduct known = unlisted.remove(item.name());
      List<ProductChange> needed =
          known == null || known.retired() ? add(item, known) : update(item, known);
      if (!needed.isEmpty()) {
        changes.put(item.name(), needed);
      } else if (item.pool()) {
        unchangedPools++;
      } else {
        unchangedProducts++;
      }
      if (known != null) {
        warnOfEmptyRules(item, known, content.columns());
        warnOfSetup(item, known.product(), content.columns());
      }
      if (item.restock() == RestockPolicy.AUTO && !mode.storeRefills()) {
        warnings.add("restock auto has no effect while catalog.restock-to is 0", item.name());
      }
    }
    // Warn of stored products that the file lacks. Deleting a row does not retire its product, and
    // editing a name does not rename it.
    unlisted.values().stream()
        .filter(known -> !known.retired() && !known.product().pool())
        .forEach(
            k -> warnings.add("products that the file lacks stay on sale", k.product().name()));
    int added = count(Kind.ADD) + count(Kind.ADD_POOL);
    if (store.size() + added > ProductCsv.MAX_PRODUCTS) {
      throw new ConfigException(
          "a store can have at most %s products, retired ones included; it has %s, and the file adds %s"
              .formatted(ProductCsv.MAX_PRODUCTS, store.size(), added));
    }
    long bytes = StoredProduct.bytes(after.values());
    if (bytes > CatalogSize.MAX_BYTES && bytes > StoredProduct.bytes(store.values())) {
      throw new ConfigException(CatalogSize.refusal(bytes));
    }
    effects = new ImportEffects(store, after, mode, resolved);
    for (Item row : rows) {
      effects.add(
          row,
          requireNonNull(resolved.lines().get(row.name())),
          quantities.isEvent(store.get(row.name())));
    }
    Set<String> listed = rows.stream().map(Item::name).collect(Collectors.toSet());
    effects.checkSetup(file, rows.stream().map(Item::name).toList());
    unbuyable =
        Unbuyable.warnings(
            after, listed, name -> !store.containsKey(name) || retired.contains(name), mode.zone());
  }

  /**
   * Returns the sort key that determines when a row's changes are sent. Pools without a queue come
   * first and pools with a queue second, so that one queue is switched off before another is
   * switched on. Pools that become a share of an evening come third, so that the evening is changed
   * before them. Products come last.
   */
  private static int phase(Item row, @Nullable Item now) {
    return !row.pool()
        ? 3
        : newSetup(row, now).described().joinsEvening() ? 2 : hasQueue(row) ? 1 : 0;
  }

  /**
   * Returns whether a pool may have a queue at the time when the import switches on the queue of
   * another pool. {@code now} is the pool in the store, and {@code row} is its row in the file.
   *
   * <p>That is the case if the pool has a queue after the import. If the import removes the pool's
   * queue, it normally does so before it switches any queue on, and the result is false.
   *
   * <p>The exception is a row that removes the queue and also changes the pool's description, which
   * includes the fields {@code part_of} and {@code door}. A change of one of these fields can move
   * the whole row behind those of the other pools (see {@link #phase} and {@link TiedRows}). The
   * old queue then still exists while the other pools change, so the result is true.
   */
  private static boolean mayHaveQueue(@Nullable Item now, @Nullable Item row) {
    return hasQueue(now, row)
        || (hasQueue(now) && row != null && newSetup(row, now).description() != null);
  }

  private static boolean hasQueue(@Nullable Item... rows) {
    return Boolean.TRUE.equals(ItemSetup.after(rows).queue());
  }

  /**
   * Finds the pools whose new queue must be switched on at the end of the import, because a product
   * would otherwise use two queues for a while. The catalog never allows that, not even between two
   * requests of an import.
   */
  private void findDeferredQueues(List<Item> rows, Map<String, Item> stored, Set<String> retired) {
    Map<String, Item> listed = rows.stream().collect(Collectors.toMap(Item::name, row -> row));
    for (Item product : stored.values()) {
      List<String> queues =
          ItemSetup.uses(ItemSetup.after(product)).stream()
              .map(PoolUse::name)
              .filter(pool -> mayHaveQueue(stored.get(pool), listed.get(pool)))
              .toList();
      if (queues.size() > 1 && !retired.contains(product.name())) {
        queues.stream().filter(pool -> !hasQueue(stored.get(pool))).forEach(deferredQueues::add);
      }
    }
  }

  /**
   * Returns only those fields of the sale setup in which the row differs from the stored item
   * {@code now}. Unchanged fields are not sent, so that a repeated opening time does not make a
   * sale open anew.
   */
  private static SetupChange newSetup(Item item, @Nullable Item now) {
    return ItemSetup.changed(ItemSetup.after(now), ItemSetup.after(now, item));
  }

  /**
   * Refuses each row that gives a future opening time to a sale that has already opened. This
   * conflict arises when somebody opens a sale early, while the file still has the planned opening
   * time. Only the seller knows which of the two times should apply. If the store has no opening
   * time for the sale, the row only causes a warning.
   *
   * <p>The row is accepted if the sale has already closed again, because the seller is then
   * planning a new sale period. If such a row were refused, the seller would delete its opening
   * time and keep its new closing time. That would reopen the sale at once.
   */
  private void checkOpenings(String file, List<Item> rows, Map<String, Integer> lines) {
    BadRows bad = new BadRows(file);
    long nowMs = System.currentTimeMillis();
    for (Item row : rows) {
      StoredProduct known = before.get(row.name());
      if (known == null || known.retired()) {
        continue;
      }
      Long opens = newSetup(row, known.product()).opensAtMs();
      long opened = SaleWindow.own(known).opensMs();
      if (opens == null
          || opens <= nowMs
          || opened > nowMs
          || SaleWindow.withPools(known, before).state(nowMs) == SaleState.CLOSED) {
        continue;
      }
      String until = TimeText.format(opens, mode.zone());
      if (opened == SetupChange.NO_TIME) {
        warnings.add("the file stops a sale", row.name(), "until " + until);
      } else {
        bad.add(
            requireNonNull(lines.get(row.name())),
            "'%s' has opened, but the file lets it wait until %s; to go on selling, empty its opens_at, or else pause it first with: toyctl %s set %s --opens-at %2$s"
                .formatted(
                    row.name(),
                    until,
                    row.pool() ? "pool" : "product",
                    ShellWord.quoted(row.name())));
      }
    }
    bad.requireNone();
  }

  private List<ProductChange> add(Item item, @Nullable StoredProduct retired) {
    long wanted = quantities.wantedOnHand(item, retired);
    long first = Unlimited.is(wanted) ? wanted : Math.min(wanted, ProductCsv.MAX_QUANTITY);
    SetupChange setup = newSetup(item, retired == null ? null : retired.product());
    after.put(
        item.name(),
        (retired == null ? StoredProduct.unsold(item) : retired).changed(item, setup, wanted));
    String rules = rules(item, item, setup);
    differences.add(
        new Difference(
            item.name(),
            retired == null ? item.pool() ? Kind.ADD_POOL : Kind.ADD : Kind.SELL_AGAIN,
            retired == null ? null : offer(retired.product().quantity(), retired.product()),
            offer(wanted, item) + (rules.isEmpty() ? "" : ", " + rules)));
    List<ProductChange> needed = new ArrayList<>();
    ProductChange added =
        item.pool()
            ? ProductChange.addPool(item.name(), first)
            : ProductChange.add(item.name(), item.price(), first);
    // The catalog adds a retired pool again only if the change has allow_oversell, because the
    // pool's old tickets become valid again. Set that flag here. By giving --reopen, the seller has
    // confirmed that the row means the old pool, including its tickets.
    needed.add(
        withRules(item, setup, retired != null && item.pool() ? added.allowingOversell() : added));
    changeStock(item, wanted - first, needed);
    return needed;
  }

  private List<ProductChange> update(Item item, StoredProduct known) {
    Item now = known.product();
    List<ProductChange> needed = new ArrayList<>();
    if (!item.price().equals(now.price())) {
      differ(item, Kind.PRICE, now.price(), item.price());
      needed.add(ProductChange.price(item.name(), item.price()));
    }
    SetupChange setup = newSetup(item, now);
    if (!setup.equals(SetupChange.NONE)
        || (item.restock() != null && item.restock() != now.restock())
        || (item.limit() != null && !item.limit().equals(now.limit()))) {
      SetupChange old = ItemSetup.changed(ItemSetup.after(now, item), ItemSetup.after(now));
      differ(item, Kind.RULES, rules(item, now, old), rules(item, item, setup));
      needed.add(withRules(item, setup, ProductChange.set(item.name())));
    }
    boolean keeps = !mode.quantities().setStock();
    long wanted = keeps ? now.quantity() : quantities.wantedOnHand(item, known);
    if (wanted != now.quantity()) {
      differ(item, Kind.QUANTITY, Unlimited.shown(now.quantity()), Unlimited.shown(wanted));
      if (Unlimited.is(wanted) || Unlimited.is(now.quantity())) {
        // A change to or from unlimited stock needs the action "count", which sets an absolute
        // quantity. Send it first: the store accepts it only if the product still has the version
        // that the import has read, and every other change raises that version.
        needed.addFirst(ProductChange.count(item.name(), wanted, known.version()));
      } else {
        changeStock(item, ImportedQuantities.missing(known, wanted), needed);
      }
    } else if (keeps && quantities.ignores(item, known)) {
      differ(
          item,
          Kind.IGNORED,
          Unlimited.shown(now.quantity() + known.reserved()),
          Unlimited.shown(item.quantity()));
    }
    after.put(item.name(), known.changed(item, setup, wanted));
    return needed;
  }

  private void warnOfEmptyRules(Item item, StoredProduct known, Set<String> columns) {
    Item now = known.product();
    if (columns.contains("restock")
        && !known.retired()
        && item.restock() == null
        && now.restock() == RestockPolicy.AUTO) {
      warnings.add("an empty restock changes nothing, but never would", item.name(), "keeps auto");
    }
    if (columns.contains("limit")
        && item.limit() == null
        && now.limit() != null
        && now.limit() > 0) {
      warnings.add(
          "an empty limit changes nothing, but 0 would", item.name(), "keeps " + now.limit());
    }
  }

  private void warnOfSetup(Item item, Item now, Set<String> columns) {
    SetupChange kept =
        ItemSetup.changed(
            ItemSetup.after(ItemSetup.withDefaultClose(item, null)), ItemSetup.after(now, item));
    for (String words : SetupWords.words(kept, mode.zone())) {
      if (columns.contains(words.split(" ", 2)[0])) {
        warnings.add(
            "an empty cell changes nothing, but none, no or 0 would",
            item.name(),
            "keeps " + words);
      }
    }
  }

  /**
   * Appends changes that add this number of units to the stock, or remove units if the number is
   * negative. The changes are relative. Setting an absolute quantity instead would put units back
   * on sale that buyers have bought during the import.
   */
  private static void changeStock(Item item, long units, List<ProductChange> needed) {
    for (long left = units; left != 0; ) {
      long step = Math.clamp(left, -ProductCsv.MAX_QUANTITY, ProductCsv.MAX_QUANTITY);
      needed.add(
          step > 0
              ? ProductChange.restock(item.name(), step)
              : ProductChange.adjust(item.name(), step).withReason("import"));
      left -= step;
    }
  }

  private ProductChange withRules(Item item, SetupChange setup, ProductChange change) {
    ProductChange all =
        SetupWords.withRules(
            SetupWords.withSetup(change, setup), item.restock(), item.limit(), mode.mayOversell());
    return deferredQueues.contains(item.name()) ? all.withQueue(false) : all;
  }

  private void differ(Item item, Kind kind, Object from, Object to) {
    differences.add(new Difference(item.name(), kind, from.toString(), to.toString()));
  }

  private static String offer(long onHand, Item item) {
    return Unlimited.shown(onHand) + (item.pool() ? " units" : " at " + item.price());
  }

  /**
   * Formats the restock rule, the limit and the sale setup as text for a {@link Difference}. The
   * restock rule and the limit are taken from {@code item}, but appear only if the file's {@code
   * row} specifies them. All fields that {@code setup} sets follow.
   */
  private String rules(Item row, Item item, SetupChange setup) {
    return ((row.restock() == null || item.restock() == null ? "" : ", restock " + item.restock())
            + (row.limit() == null || item.limit() == null ? "" : ", limit " + item.limit())
            + SetupWords.words(setup, mode.zone()).stream()
                .map(words -> ", " + words)
                .collect(Collectors.joining()))
        .replaceFirst(", ", "");
  }

  List<Difference> differences() {
    return differences;
  }

  /**
   * Returns warnings about the ways in which the result may differ from what the file's author
   * expects.
   */
  List<String> warnings() {
    return Stream.concat(warnings.lines().stream(), unbuyable.stream()).toList();
  }

  ImportEffects effects() {
    return effects;
  }

  List<Quantities> offered() {
    return quantities.offered();
  }

  int count(Kind kind) {
    return (int) differences.stream().filter(difference -> difference.change() == kind).count();
  }

  int unchangedProducts() {
    return unchangedProducts;
  }

  int unchangedPools() {
    return unchangedPools;
  }

  /**
   * Divides the changes into requests. All changes of one row go into the same request, so the
   * store makes either all of them or none.
   *
   * @throws ToyctlException if a set of {@link TiedRows} does not fit into one request
   */
  List<List<ProductChange>> requests(int maxBodyBytes) {
    List<List<ProductChange>> parts = new ArrayList<>();
    for (List<String> rows : new TiedRows(before, after).groups(changes.keySet())) {
      List<ProductChange> part =
          rows.stream().flatMap(name -> requireNonNull(changes.get(name)).stream()).toList();
      if (rows.size() > 1
          && (part.size() > ProductChanges.MAX_CHANGES
              || ENVELOPE_BYTES + ApiJson.write(part).length > maxBodyBytes)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "nothing was changed",
            "the change of '%s' is tied to %d changes, which are too many for one request; first import only the rows of the products, and then the whole file"
                .formatted(rows.getFirst(), part.size()),
            "toyctl product import --help");
      }
      parts.add(part);
    }
    deferredQueues.forEach(pool -> parts.add(List.of(ProductChange.set(pool).withQueue(true))));
    List<List<ProductChange>> requests = new ArrayList<>();
    int bytes = 0;
    for (List<ProductChange> part : parts) {
      int size = ApiJson.write(part).length;
      if (requests.isEmpty()
          || requests.getLast().size() + part.size() > MAX_CHANGES_PER_REQUEST
          || bytes + size > maxBodyBytes) {
        requests.add(new ArrayList<>());
        bytes = ENVELOPE_BYTES;
      }
      requests.getLast().addAll(part);
      bytes += size;
    }
    return requests;
  }
}
