package toystore.sell.cli.productfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Unlimited;
import toystore.productfile.BadRows;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.productfile.ProductCsv.ShopRow;
import toystore.productfile.UsesText;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.SaleState;
import toystore.sell.cli.productfile.ImportPlan.Quantities;
import toystore.toyctl.cli.context.Plural;

/**
 * Works out how an import would affect the sale. It describes the consequences in words for the
 * seller, and collects the risky effects that need the seller's consent.
 *
 * <p>An <em>event</em> here is a sale with pools or sale times, as opposed to plain goods on a
 * shelf.
 */
final class ImportEffects {
  private static final String EXPIRE = ", and its waiting checkouts expire";

  /** A risky effect. The import refuses the file unless an additional option accepts the effect. */
  enum Risk {
    REOPENS,
    /** The file's quantity is lower than the store's stock, but the store would keep its stock. */
    KEEPS_MORE,
    /**
     * The file's quantity is lower than an event's total of free, reserved and sold units, but the
     * store would keep that total.
     */
    KEEPS_TOTAL,
    /** A product would get new units whenever it is sold out. */
    REFILLS,
    /**
     * An event would offer the file's whole quantity in addition to the units that it has already
     * sold. This oversells if the seller meant the quantity as the total.
     */
    SELLS_AGAIN,
    /**
     * The resulting sale setup has one of the {@link SetupRisks}, so the store could oversell or
     * admit a ticket twice.
     */
    PASSES_POOL
  }

  /**
   * A risk of the row in one line of the file, with a message that tells the seller how to avoid or
   * accept the risk.
   */
  record Objection(int line, Risk risk, String text) {}

  private final Map<String, StoredProduct> before;
  private final Map<String, StoredProduct> after;
  private final ImportPlan.Mode mode;
  private final ProductCsv.Content file;
  private final long nowMs = System.currentTimeMillis();
  private final List<String> consequences = new ArrayList<>();
  private final List<Objection> objections = new ArrayList<>();

  ImportEffects(
      Map<String, StoredProduct> before,
      Map<String, StoredProduct> after,
      ImportPlan.Mode mode,
      ProductCsv.Content file) {
    this.before = before;
    this.after = after;
    this.mode = mode;
    this.file = file;
  }

  List<String> consequences() {
    return consequences;
  }

  List<Objection> objections() {
    return objections;
  }

  /**
   * Compares one row's product or pool before and after the import, and records the consequences
   * and objections.
   *
   * @param isEvent whether the row belongs to an event. If not, its quantity is a shop's count of
   *     the goods on its shelves, and setting the stock to that count needs no consent
   */
  void add(Item row, int line, boolean isEvent) {
    StoredProduct will = Objects.requireNonNull(after.get(row.name()));
    StoredProduct was = before.get(row.name());
    if (was == null) {
      if (row.pool()) {
        say(row, "gets " + inAll(will));
      }
      if (row.pool() || !SaleWindow.own(will).equals(SaleWindow.ALWAYS)) {
        say(row, SaleWindow.withPools(will, after).inWords(nowMs, mode.zone()));
      }
      return;
    }
    if (will.isFinite(mode.storeRefills())
        && will.total() != was.total()
        && (isEvent || was.sold() > 0)) {
      compareUnits(row, line, was, will);
    } else if (isEvent
        && mode.quantities() == Quantities.UNSOLD
        && will.isFinite(mode.storeRefills())
        && will.sold() > 0) {
      // With --set-quantities, the file's quantity means the unsold seats. Here it equals the
      // current number of unsold seats, so nothing changes. The seller may have meant it as the new
      // size of the hall, so say explicitly that the total stays the same.
      say(row, "keeps " + inAll(will) + ", " + will.sold() + " of them sold");
    }
    if (isEvent) {
      compareTimes(row, line, was, will);
      comparePools(row, was, will);
      compareRules(row, was, will);
    }
    if (mode.quantities() == Quantities.KEPT && !was.retired()) {
      compareKeptStock(row, line, will, isEvent);
    }
    // Check whether the import turns on the product's refills. Pass true to isFinite(), so that the
    // check also runs if the store's settings disable all refills. The import would still store the
    // restock rule "auto", and that rule would take effect as soon as refills are enabled.
    if (was.isFinite(true) && !will.isFinite(true)) {
      say(row, "refills itself whenever it is sold out");
      addObjection(
          line,
          Risk.REFILLS,
          "'%s' would refill itself whenever it is sold out; empty its restock, or else add --allow-oversell"
              .formatted(row.name()));
    } else if (refillsUnasked(row, was, will)) {
      addObjection(
          line,
          Risk.REFILLS,
          "the file has none of '%s', but the store would refill it at once; give it the restock never, or else add --allow-oversell"
              .formatted(row.name()));
    }
  }

  /**
   * Returns whether the store would refill a product at once, although the product's row has the
   * quantity 0 and does not ask for refills.
   *
   * <p>Always returns false for a file that was exported from Shopify or WooCommerce. In such a
   * file, a row without a restock rule means that the product may be sold even when its stock is 0,
   * so a refill is intended.
   */
  private boolean refillsUnasked(Item row, StoredProduct was, StoredProduct will) {
    return row.quantity() == 0
        && row.restock() == null
        && file.shopRows().isEmpty()
        && mode.quantities() != Quantities.IGNORED
        && !was.retired()
        && !will.isFinite(mode.storeRefills());
  }

  /**
   * Records an objection if the file's quantity is lower than the stock that the store would keep.
   *
   * <p>In a file for an event, the quantity usually means all seats, including the sold ones. So
   * this method compares it with the event's total, and may object even if the quantity exceeds the
   * number of free seats. A file from {@code toyctl product export} is different: its quantities
   * are the free units. They cause no objection as long as they still match the store's free units.
   */
  private void compareKeptStock(Item row, int line, StoredProduct will, boolean isEvent) {
    ShopRow shopRow = file.shopRows().get(line);
    long free = will.product().quantity();
    boolean isFree = row.quantity() == free || row.quantity() == free + will.reserved();
    boolean countsSold =
        isEvent && shopRow == null && will.isFinite(mode.storeRefills()) && will.sold() > 0;
    long kept = free + will.reserved() + (countsSold ? will.sold() : 0);
    if (row.quantity() >= kept
        || Unlimited.is(row.quantity())
        || (isFree && (!countsSold || file.hasColumnsOfEventExport()))) {
      return;
    }
    addObjection(
        line,
        countsSold ? Risk.KEEPS_TOTAL : Risk.KEEPS_MORE,
        "'%s' has %s, but the file %s; to lower its stock, add %s, or else add --keep-quantities"
            .formatted(
                row.name(),
                countsSold
                    ? Unlimited.shown(kept) + " in all, " + will.sold() + " of them sold"
                    : Unlimited.shown(kept),
                shopRow != null && shopRow.isWithheld()
                    ? "does not publish it"
                    : "has only " + row.quantity(),
                countsSold
                    ? "--set-totals (--set-quantities would count only the unsold units)"
                    : "--set-quantities"));
  }

  private void compareUnits(Item row, int line, StoredProduct was, StoredProduct will) {
    long free = will.product().quantity();
    long reserved = will.reserved() + will.held();
    say(
        row,
        "gets %s (so far %s): %s sold, %s%s free"
            .formatted(
                inAll(will),
                Unlimited.shown(was.total()),
                will.sold(),
                reserved == 0 ? "" : reserved + " reserved, ",
                Unlimited.shown(free)));
    if ((was.belongsToEvent() || will.belongsToEvent())
        && mode.quantities() != Quantities.TOTAL
        && will.sold() > 0
        && free > 0
        && !Unlimited.is(free)) {
      addObjection(
          line,
          Risk.SELLS_AGAIN,
          "'%s' would have %s, because the file's %s would come on top of %s sold; for %s in all use --set-totals, or else add --allow-oversell"
              .formatted(row.name(), inAll(will), row.quantity(), will.sold(), row.quantity()));
    }
  }

  private void compareTimes(Item row, int line, StoredProduct was, StoredProduct will) {
    SaleWindow from = SaleWindow.withPools(was, before);
    SaleWindow to = SaleWindow.withPools(will, after);
    boolean moves = !poolNames(was).equals(poolNames(will));
    boolean hasNewTimes = !SaleWindow.own(was).equals(SaleWindow.own(will));
    if (was.retired()) {
      say(row, "is sold again: it " + to.inWords(nowMs, mode.zone()));
    } else if (hasNewTimes || (moves && !from.equals(to))) {
      say(
          row,
          change(from, to, hasQueue(was)) + " (so far: " + from.inWords(nowMs, mode.zone()) + ")");
      boolean byTimes = SaleWindow.own(will).reopens(SaleWindow.own(was), nowMs);
      if (byTimes || (moves && to.reopens(from, nowMs))) {
        addObjection(
            line,
            Risk.REOPENS,
            "'%s' %s, but with this file it %s; to keep it as it is, empty its %s, or else add --reopen"
                .formatted(
                    row.name(),
                    from.inWords(nowMs, mode.zone()),
                    change(from, to, false),
                    byTimes ? "opens_at and closes_at" : "uses"));
      }
    }
  }

  private String change(SaleWindow from, SaleWindow to, boolean hasQueue) {
    if (from.state(nowMs) == to.state(nowMs) || to.state(nowMs) == SaleState.UPCOMING) {
      return to.inWords(nowMs, mode.zone());
    }
    return to.state(nowMs) == SaleState.OPEN
        ? "opens at once and " + to.closeInWords(mode.zone())
        : "closes at once" + (hasQueue ? EXPIRE : "");
  }

  private void comparePools(Item row, StoredProduct was, StoredProduct will) {
    if (Set.copyOf(was.uses()).equals(Set.copyOf(will.uses()))) {
      return;
    }
    List<PoolUse> from =
        was.uses().stream().filter(use -> !before.getOrDefault(use.name(), was).retired()).toList();
    boolean leavesQueue =
        from.stream()
            .filter(use -> !poolNames(will).contains(use.name()))
            .anyMatch(use -> hasQueue(before.getOrDefault(use.name(), was)));
    say(
        row,
        "takes %s from now on (so far %s)%s"
            .formatted(uses(will), uses(was), leavesQueue ? EXPIRE : ""));
  }

  /**
   * Checks the sale setups of the whole store, as they would be after the import, against the
   * catalog's rules. Without this check, the catalog could refuse a request when the import is half
   * done. Records an objection for each risk that the seller is allowed to accept.
   *
   * @throws toystore.settings.ConfigException for a setup that the catalog never accepts
   */
  void checkSetup(String fileName, List<String> changed) {
    // If the import reopens a retired pool, leave that pool out of the "before" state, so that it
    // is checked like a new pool. Otherwise the check would object that the pool's old tickets
    // become valid again, which the seller has already accepted with --reopen.
    List<StoredProduct> earlier =
        before.values().stream()
            .filter(row ->
                !(row.retired()
                    && row.product().pool()
                    && !row.equals(after.get(row.product().name()))))
            .toList();
    BadRows bad = new BadRows(fileName);
    for (SetupRisks.Risk risk :
        StoredProduct.risks(after.values()).since(StoredProduct.risks(earlier), changed)) {
      int line = file.lines().getOrDefault(risk.name(), 1);
      if (risk.acceptable()) {
        addObjection(
            line,
            Risk.PASSES_POOL,
            risk.message() + "; correct the file, or else add --allow-oversell");
      } else {
        bad.add(line, risk.message());
      }
    }
    bad.requireNone();
  }

  private void compareRules(Item row, StoredProduct was, StoredProduct will) {
    if (was.limit() != will.limit()) {
      say(
          row,
          "gets %s for each customer (so far %s)"
              .formatted(
                  will.limit() == 0 ? "no limit" : "a limit of " + will.limit(),
                  orNone(was.limit())));
    }
    if (hasQueue(was) != hasQueue(will)) {
      say(row, hasQueue(will) ? "gets a queue" : "loses its queue" + EXPIRE);
    }
    int from = Objects.requireNonNull(was.setup().pace());
    int to = Objects.requireNonNull(will.setup().pace());
    if (from != to) {
      say(
          row,
          "gets %s (so far %s)"
              .formatted(
                  to == 0 ? "no pace" : "a pace of " + to + " turns in a minute", orNone(from)));
    }
  }

  private static Set<String> poolNames(StoredProduct item) {
    return item.uses().stream().map(PoolUse::name).collect(Collectors.toSet());
  }

  private static boolean hasQueue(StoredProduct item) {
    return Boolean.TRUE.equals(item.setup().queue());
  }

  private static String uses(StoredProduct item) {
    return item.uses().isEmpty() ? "nothing from a pool" : UsesText.format(item.uses());
  }

  private static String inAll(StoredProduct item) {
    return Unlimited.is(item.total())
        ? "unlimited units"
        : Plural.of(item.total(), "unit", "units") + " in all";
  }

  private static String orNone(long number) {
    return number == 0 ? "none" : Long.toString(number);
  }

  private void say(Item row, String fact) {
    consequences.add("'" + row.name() + "' " + fact);
  }

  private void addObjection(int line, Risk risk, String text) {
    objections.add(new Objection(line, risk, text));
  }
}
