package toystore.catalog.state;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.BasketRules;
import toystore.catalog.hold.EndedHolds;
import toystore.catalog.hold.HoldRow;
import toystore.catalog.hold.HoldRules;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.catalog.times.Setups;
import toystore.db.log.LogPosition;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.node.requestlog.RequestLog;
import toystore.protocol.api.RestockPolicy;

/**
 * Applies the commands of the catalog's log in memory and collects the changes of rows that they
 * make. The lock of {@link CatalogState} guards this class, except for {@link #logTimeMs}.
 */
public final class CatalogStateMachine {
  /**
   * The value of {@code prunedBeforeMs} that, together with a log time of 0, marks a state that was
   * just restored from a backup. Normally {@code prunedBeforeMs} is the <em>prune horizon</em>: the
   * time before which ended holds have been deleted.
   */
  public static final long RESTORED_HORIZON_MS = 1;

  /**
   * After a restore, all product versions are raised to the current time in milliseconds multiplied
   * by this factor. No product changes more than this many times in a millisecond, so the new
   * version is higher than any version before the restore.
   */
  private static final long VERSIONS_PER_MS = 1_000;

  private final ProductTable products = new ProductTable();
  private final Map<UUID, HoldRow> openHolds;
  private final EndedHolds endedHolds;
  private final ProductEdits edits;
  private final StockFences fences = new StockFences();
  private LogPosition applied;
  private long prunedBeforeMs;
  private long ordersBelow;
  private RequestLog requestLog = RequestLog.OFF;
  private long loggedAfter;

  /** The number of records of the journal that the stock reflects. */
  private long followed;

  /**
   * The value that {@link #leasesEnded()} returns. It is not stored in H2, because false is always
   * safe: it only makes a new leader wait for the leases to expire.
   */
  private boolean leasesEnded;

  private @Nullable Long leaseMs;

  private volatile long logTimeMs;

  /**
   * Loads the state from an H2 file that contains the changes of all entries up to the given
   * position.
   *
   * @throws DamagedFileException if a row does not match its checksum, or the rows contradict each
   *     other
   */
  CatalogStateMachine(Database database, LogPosition applied) {
    this.applied = applied;
    database.readForLog(CatalogTables::products).forEach(products::put);
    this.openHolds = database.readForLog(CatalogTables::openHolds);
    String mismatch = heldMismatch(products.all(), openHolds.values());
    if (mismatch != null) {
      throw new DamagedFileException(mismatch + ": the file is damaged");
    }
    CatalogRowChange.Time time = database.readForLog(CatalogTables::time);
    this.logTimeMs = time.nowMs();
    this.prunedBeforeMs = time.prunedBeforeMs();
    this.ordersBelow = time.ordersBelow();
    followed = requireNonNullElse(time.followed(), 0L);
    leaseMs = time.leaseMs();
    this.endedHolds = new EndedHolds(database, applied);
    this.edits = new ProductEdits(database, applied);
    var _ = database.write(CatalogTables::addChecksums).join();
  }

  /**
   * Compares the held quantity of each product with the sum of its open holds. {@link ProductRow}
   * checks that the numbers of one product add up.
   *
   * @return a description of the first difference, or null
   */
  static @Nullable String heldMismatch(
      Collection<ProductRow> products, Collection<HoldRow> openHolds) {
    Map<String, Long> held = new HashMap<>();
    openHolds.forEach(h -> held.merge(h.name(), (long) h.quantity(), Long::sum));
    return products.stream()
        .filter(p -> p.held() != held.getOrDefault(p.name(), 0L))
        .findFirst()
        .map(p ->
            "the product '"
                + p.name()
                + "' has "
                + p.held()
                + " units held, but its open holds add up to "
                + held.getOrDefault(p.name(), 0L))
        .orElse(null);
  }

  LogPosition applied() {
    return applied;
  }

  long logTimeMs() {
    return logTimeMs;
  }

  long ordersBelow() {
    return ordersBelow;
  }

  /** Whether it is certain that no front end has a cache lease from an earlier leader. */
  boolean leasesEnded() {
    return leasesEnded;
  }

  @Nullable Long leaseMs() {
    return leaseMs;
  }

  long followed() {
    return followed;
  }

  EndedHolds endedHolds() {
    return endedHolds;
  }

  StockFences fences() {
    return fences;
  }

  ProductEdits edits() {
    return edits;
  }

  ProductTable products() {
    return products;
  }

  boolean isOpen(UUID holdId) {
    return openHolds.containsKey(holdId);
  }

  Collection<HoldRow> openHolds() {
    return openHolds.values();
  }

  /** Advances the position past an entry that changes nothing. */
  void skip(LogPosition position) {
    applied = position;
  }

  /**
   * Applies a command.
   *
   * @param changes receives the changes of rows
   */
  CatalogCommand.Result apply(
      LogPosition position, CatalogCommand command, List<CatalogRowChange> changes) {
    if (isJustRestored()) {
      raiseVersions(command.timeMs() * VERSIONS_PER_MS, changes);
    }
    logTimeMs = Math.max(logTimeMs, command.timeMs());
    CatalogCommand.Result result =
        switch (command) {
          case CatalogCommand.Import part -> importPart(part, position, changes);
          case CatalogCommand.Rename rename -> rename(changes);
          case CatalogCommand.Change change -> change(change, position, changes);
          case CatalogCommand.Account account -> account(account, position, changes);
          case CatalogCommand.Edit edit ->
              edits.apply(products, edit, position, followed > 0, changes);
          case CatalogCommand.Baskets baskets -> baskets(baskets, position, changes);
          case CatalogCommand.Advance advance -> advance(advance, changes);
          case CatalogCommand.Rewind rewind -> {
            followed = rewind.records();
            yield CatalogCommand.Result.EMPTY;
          }
          case CatalogCommand.Restock restock -> restock(restock, position, changes);
          case CatalogCommand.EndRefills end -> endRefills(end, position, changes);
          case CatalogCommand.Prune prune -> {
            prunedBeforeMs = Math.max(prunedBeforeMs, prune.beforeMs());
            yield CatalogCommand.Result.EMPTY;
          }
          case CatalogCommand.Fence fence -> {
            keepFence(position.index());
            yield CatalogCommand.Result.EMPTY;
          }
          case CatalogCommand.LeaseLength lease -> {
            if (lease.term() == position.term()) {
              leaseMs = lease.lengthMs();
            }
            yield CatalogCommand.Result.EMPTY;
          }
          case CatalogCommand.Leases leases -> {
            leasesEnded =
                leases.endedInTerm() != CatalogCommand.Leases.POSSIBLE
                    && leases.endedInTerm() == position.term();
            yield CatalogCommand.Result.EMPTY;
          }
        };
    changes.add(time());
    applied = position;
    return result;
  }

  /**
   * Returns whether the state comes from a backup and no command has been applied since. The first
   * command after a restore raises all product versions to a number that is derived from its
   * timestamp, which comes from a wall clock. Otherwise two restores of the same backup would use
   * the same versions for different states.
   */
  boolean isJustRestored() {
    return logTimeMs == 0 && prunedBeforeMs == RESTORED_HORIZON_MS;
  }

  /**
   * Returns whether the import of a new store's initial products is complete.
   *
   * <p>Normally the product rows show this. But a store can also start without products, and its
   * empty import leaves no rows. An empty import therefore sets {@code prunedBeforeMs} to 1 as a
   * marker. Nothing else raises this field above 0 before the import is complete: it otherwise
   * changes only once the catalog serves, or through a restore.
   */
  boolean isImported() {
    return products.isComplete() || (products.size() == 0 && prunedBeforeMs > 0);
  }

  private void raiseVersions(long least, List<CatalogRowChange> changes) {
    Map<String, ProductRow> rows = new LinkedHashMap<>();
    products.all().forEach(row -> rows.put(row.name(), row.withVersionFrom(least)));
    // The version that clients see is the sum of a product's own version, the versions of its
    // pools, and an offset. The product and each of its pools were just raised to the very large
    // version `least`, so the sum could be too large for a JavaScript number. Adjust the offset so
    // that the sum becomes `least`, or keeps its old value if that was higher.
    for (ProductRow row : products.all()) {
      long version = Math.max(least, EffectiveProduct.of(row, products::get).version());
      rows.put(
          row.name(), EffectiveProduct.withVersion(row.withVersionFrom(least), version, rows::get));
    }
    CatalogRowChange.Replaced raised =
        new CatalogRowChange.Replaced(List.copyOf(rows.values()), List.of());
    replaceRows(raised);
    changes.add(raised);
  }

  private CatalogRowChange.Time time() {
    return new CatalogRowChange.Time(
        logTimeMs, prunedBeforeMs, ordersBelow, followed == 0 ? null : followed, leaseMs);
  }

  private void keepFence(long index) {
    List<HoldRow> holds =
        openHolds.values().stream().sorted(Comparator.comparing(HoldRow::holdId)).toList();
    fences.keep(new StockFences.Fence(index, time(), products.all(), holds));
  }

  /**
   * Imports one part of a new store's initial products. The parts arrive in reverse order, so the
   * part with the last products begins an import. That part deletes any products that an
   * interrupted import has left. Each further part is accepted only if its products come directly
   * before those that are already imported.
   */
  private CatalogCommand.Result importPart(
      CatalogCommand.Import part, LogPosition entry, List<CatalogRowChange> changes) {
    int end = part.position() + part.lines().size();
    boolean begins = end == part.total();
    if (!isImported() && (begins || end == products.firstPosition())) {
      if (begins && products.size() > 0) {
        products.clear();
        changes.add(new CatalogRowChange.Replaced(List.of(), List.of()));
      }
      if (part.total() == 0) {
        prunedBeforeMs = Math.max(prunedBeforeMs, 1);
      }
      int position = part.position();
      for (CatalogCommand.Line line : part.lines()) {
        ProductRow product = line.firstRow(position++);
        products.put(product);
        changes.add(new CatalogRowChange.ProductChanged(product));
      }
      if (part.recordsRefills()) {
        products.all().stream()
            .filter(ProductRow::refills)
            .forEach(row -> edits.addRule(row, "(first import)", part.timeMs(), entry, changes));
      }
    }
    return CatalogCommand.Result.EMPTY;
  }

  private CatalogCommand.Result rename(List<CatalogRowChange> changes) {
    Map<String, String> names = products.canonicalNames();
    if (!names.isEmpty()) {
      CatalogRowChange.Replaced renamed =
          new CatalogRowChange.Replaced(
              products.all().stream()
                  .map(row -> row.withName(names.getOrDefault(row.name(), row.name())))
                  .toList(),
              openHolds.values().stream()
                  .map(row -> row.withName(names.getOrDefault(row.name(), row.name())))
                  .toList());
      replaceRows(renamed);
      changes.add(renamed);
    }
    return CatalogCommand.Result.EMPTY;
  }

  private CatalogCommand.Result change(
      CatalogCommand.Change change, LogPosition position, List<CatalogRowChange> changes) {
    CommandInventory inventory = inventory(position, changes);
    // ordersBelow is the order number at which the next comparison of the stock with the order log
    // begins. This command can carry an outdated, lower value. With that value, the comparison
    // would ask for orders that may already be archived, and would fail. So only the command
    // Account may lower the number.
    ordersBelow = Math.max(ordersBelow, change.ordersBelow());
    // Apply the outcomes first: a new hold in the same command may need the stock of a released
    // hold.
    Set<UUID> unknown = new HashSet<>();
    for (UUID holdId : change.outcomes().settled()) {
      if (!HoldRules.settle(inventory, holdId)) {
        unknown.add(holdId);
      }
    }
    change.outcomes().released().forEach(holdId -> HoldRules.release(inventory, holdId));
    List<Hold.Answer> answers = new ArrayList<>(change.holds().size());
    for (Hold hold : change.holds()) {
      answers.add(HoldRules.hold(inventory, hold, logTimeMs));
      inventory.publishBeforeAnswer(hold.name());
    }
    return new CatalogCommand.Result(answers, unknown, inventory.visible());
  }

  CatalogCommand.@Nullable Result refusals(List<Hold> holds) {
    CommandInventory inventory = nextInventory();
    List<Hold.Answer> answers = new ArrayList<>(holds.size());
    for (Hold hold : holds) {
      Hold.Answer refusal = isOpen(hold.holdId()) ? null : HoldRules.refusal(inventory, hold);
      if (refusal == null) {
        return null;
      }
      answers.add(refusal);
      inventory.publishBeforeAnswer(hold.name());
    }
    return new CatalogCommand.Result(answers, inventory.visible());
  }

  CatalogCommand.@Nullable Result refusals(StockMove.Page moves, List<BasketHold> baskets) {
    if (!moves.moves().isEmpty() || moves.count() != followed) {
      return null;
    }
    CommandInventory inventory = nextInventory();
    List<BasketHold.Answer> answers = new ArrayList<>(baskets.size());
    int level = moves.featureLevel();
    ByteBudget room = new ByteBudget();
    for (BasketHold basket : baskets) {
      BasketHold.Answer refusal = BasketRules.refusal(inventory, basket, level, room);
      if (refusal == null) {
        return null;
      }
      answers.add(refusal);
      basket.lines().forEach(line -> inventory.publishBeforeAnswer(line.name()));
    }
    return CatalogCommand.Result.ofBaskets(answers, inventory.visible());
  }

  /**
   * Returns the products and holds as the next log entry would see them. The caller must not change
   * them.
   */
  private CommandInventory nextInventory() {
    return inventory(new LogPosition(applied.term(), applied.index() + 1), List.of());
  }

  /**
   * Returns whether this hold has ended. A hold from before the prune horizon always counts as
   * ended.
   */
  boolean hasEnded(UUID holdId) {
    return HoldRules.hasEnded(inventory(applied, new ArrayList<>()), holdId);
  }

  private CommandInventory inventory(LogPosition position, List<CatalogRowChange> changes) {
    return inventory(followed > 0, position, changes);
  }

  private CommandInventory inventory(
      boolean upgraded, LogPosition position, List<CatalogRowChange> changes) {
    RequestLog log = position.index() > loggedAfter ? requestLog : RequestLog.OFF;
    return new CommandInventory(
        products, openHolds, endedHolds, prunedBeforeMs, upgraded, position, changes, log);
  }

  void logTo(RequestLog log, long afterIndex) {
    requestLog = log;
    loggedAfter = afterIndex;
  }

  private CatalogCommand.Result baskets(
      CatalogCommand.Baskets baskets, LogPosition position, List<CatalogRowChange> changes) {
    int level = FeatureLevel.requireKnown(baskets.moves().featureLevel());
    CommandInventory inventory = inventory(true, position, changes);
    followed = BasketRules.follow(inventory, followed, ordersBelow, baskets.moves());
    baskets.released().forEach(holdId -> HoldRules.release(inventory, holdId));
    List<BasketHold.Answer> answers = new ArrayList<>();
    ByteBudget room = new ByteBudget();
    for (BasketHold basket : baskets.holds()) {
      answers.add(
          followed < baskets.moves().count()
              ? new BasketHold.Denied(
                  new CheckoutAnswer.Undecided("the catalog lacks returned units"))
              : BasketRules.hold(inventory, basket, logTimeMs, level, room));
      basket.lines().forEach(line -> inventory.publishBeforeAnswer(line.name()));
    }
    return CatalogCommand.Result.ofBaskets(answers, inventory.visible());
  }

  private CatalogCommand.Result advance(
      CatalogCommand.Advance advance, List<CatalogRowChange> changes) {
    for (String name : products.schedule().due(advance.wallMs(), advance.limit())) {
      ProductRow before = requireNonNull(products.get(name));
      ProductRow after = before.withSetup(Setups.at(before.saleSetup(), advance.wallMs()));
      products.put(after);
      changes.add(new CatalogRowChange.ProductChanged(after));
    }
    return CatalogCommand.Result.EMPTY;
  }

  private CatalogCommand.Result account(
      CatalogCommand.Account account, LogPosition position, List<CatalogRowChange> changes) {
    CommandInventory inventory = inventory(position, changes);
    Set<UUID> unknown = new HashSet<>();
    for (OrdersSince.Sale sale : account.sales()) {
      if (HoldRules.account(inventory, sale)) {
        unknown.add(sale.holdId());
      }
    }
    ordersBelow = account.ordersBelow();
    return new CatalogCommand.Result(List.of(), unknown, inventory.visible());
  }

  private CatalogCommand.Result restock(
      CatalogCommand.Restock restock, LogPosition position, List<CatalogRowChange> changes) {
    Map<String, ProductRow> visible = new HashMap<>();
    for (ProductRow product : products.outOfStock(restock::refills, restock.limit())) {
      ProductRow full = product.restockTo(restock.wanted());
      products.put(full);
      visible.put(full.name(), full);
      changes.add(new CatalogRowChange.ProductChanged(full));
      if (followed > 0) {
        edits.addAutomatic(full, restock.timeMs(), position, changes);
      }
    }
    return new CatalogCommand.Result(List.of(), visible);
  }

  private CatalogCommand.Result endRefills(
      CatalogCommand.EndRefills end, LogPosition position, List<CatalogRowChange> changes) {
    Map<String, ProductRow> visible = new HashMap<>();
    for (int listingPosition : end.places()) {
      ProductRow row =
          products
              .after(listingPosition - 1, 1)
              .getFirst()
              .withRules(RestockPolicy.NEVER, null)
              .nextVersion();
      products.put(row);
      visible.put(row.name(), row);
      changes.add(new CatalogRowChange.ProductChanged(row));
      edits.addRule(row, "(upgrade)", end.timeMs(), position, changes);
    }
    return new CatalogCommand.Result(List.of(), visible);
  }

  /**
   * Replaces this replica's products, open holds and global values, such as the log time and the
   * prune horizon, with the given state.
   */
  void replace(LogPosition position, CatalogRowChange.Replaced whole, CatalogRowChange.Time time) {
    replaceRows(whole);
    logTimeMs = time.nowMs();
    prunedBeforeMs = time.prunedBeforeMs();
    ordersBelow = time.ordersBelow();
    followed = requireNonNullElse(time.followed(), 0L);
    leaseMs = time.leaseMs();
    leasesEnded = false;
    applied = position;
  }

  private void replaceRows(CatalogRowChange.Replaced whole) {
    products.clear();
    whole.products().forEach(products::put);
    openHolds.clear();
    whole.openHolds().forEach(hold -> openHolds.put(hold.holdId(), hold));
  }
}
