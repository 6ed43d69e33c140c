package toystore.catalog.state;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.pool.SetupRules;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductChangeTable;
import toystore.catalog.product.ProductRow;
import toystore.catalog.times.Setups;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.internal.codec.RecordCodec;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.text.ProductName;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.RestockPolicy;

/** Applies the changes of products that people request, and records who requested them. */
final class ProductEdits {
  /**
   * The number of requests whose ids are kept in memory, so that a repeated request is recognized.
   * Older requests are looked up in H2.
   */
  static final int REMEMBERED = 10_000;

  private static final int ROWS_PER_READ = 1_000;

  private static final String CONSENT =
      "; allow_oversell (--allow-oversell in toyctl) accepts the risk";

  /** Maps the id of each remembered request to a checksum of its changes, oldest request first. */
  private final Map<UUID, Integer> requests = new LinkedHashMap<>();

  private final Database database;
  private long nextNumber;

  /**
   * Deletes the changes that an unfinished state transfer from another replica left in the H2 file,
   * and loads the latest requests.
   */
  ProductEdits(Database database, LogPosition applied) {
    this.database = database;
    long last = database.write(c -> ProductChangeTable.deleteAfter(c, applied.index())).join();
    nextNumber =
        database.readForLog(
            connection -> ProductChangeTable.firstOfLatestRequests(connection, REMEMBERED));
    adoptUpTo(last);
  }

  /**
   * Catches up with changes that are already in H2, at a start or after a state transfer from
   * another replica. Reads the changes after {@link #lastNumber} up to the number {@code last}, and
   * remembers the ids of their requests. New changes are then numbered from {@code last + 1} on.
   */
  void adoptUpTo(long last) {
    while (lastNumber() < last) {
      List<ProductChangeRow> rows =
          database
              .readForLog(c -> ProductChangeTable.requestedAfter(c, lastNumber(), ROWS_PER_READ))
              .stream()
              .filter(row -> row.recorded().number() <= last)
              .toList();
      rows.forEach(this::remember);
      forgetOldest();
      if (rows.isEmpty()) {
        nextNumber = last + 1;
      }
    }
  }

  private void remember(ProductChangeRow row) {
    if (!row.changeId().equals(ProductChanges.AUTOMATIC)) {
      int before = requests.getOrDefault(row.changeId(), 0);
      requests.put(row.changeId(), checksum(before, row.recorded().change()));
    }
    nextNumber = row.recorded().number() + 1;
  }

  /** Adds a change to the checksum of the changes before it. All replicas get the same result. */
  private static int checksum(int before, ProductChanges.Change change) {
    return 31 * before
        + Objects.hash(
            change.action().code(), change.name(), change.priceCents(), change.quantity())
        + (Arrays.hashCode(RecordCodec.addedBytes(change)) - 1) * 1_000_003;
  }

  /** The number of the last recorded change, or -1 if there is none. */
  long lastNumber() {
    return nextNumber - 1;
  }

  /**
   * Makes all changes of a request, or none if one of them is impossible.
   *
   * @param upgraded false while replicas of an older release may run. Those replicas recognize a
   *     repeated request only if its id is still in memory. This replica must get the same result,
   *     so it then does not search H2 for the id
   */
  CatalogCommand.Result apply(
      ProductTable products,
      CatalogCommand.Edit edit,
      LogPosition position,
      boolean upgraded,
      List<CatalogRowChange> changes) {
    Integer earlier = checksumOf(edit.id(), upgraded);
    if (earlier == null && upgraded && KeyIds.isShared(edit.id())) {
      earlier = checksumOf(ownId(edit), true);
    }
    if (earlier != null) {
      return repeated(products, edit, earlier);
    }
    Map<String, ProductRow> changed = new LinkedHashMap<>();
    // The names of the products that this request adds, keyed by ProductName.ignoringCase.
    Map<String, String> added = new HashMap<>();
    List<ProductChangeRow> rows = new ArrayList<>();
    SetupRules rules = new SetupRules(products, changed);
    for (ProductChanges.Change change : edit.changes()) {
      ProductRow before = rules.row(change.name());
      boolean pool =
          before == null ? change.action() == ProductChanges.Action.ADD_POOL : before.pool();
      ApiProblem problem =
          before == null ? problemOfNew(products, added, change) : problem(before, change);
      if (problem == null) {
        problem = SetupRules.fieldProblem(pool, change);
      }
      if (problem != null) {
        return CatalogCommand.Result.refused(problem, null);
      }
      CatalogCommand.Result refused = before == null ? null : conflict(before, change, rules);
      if (refused != null) {
        return refused;
      }
      ProductRow after =
          before == null
              ? first(
                  change,
                  pool ? Setups.newPool(edit.judged()) : null,
                  products.size() + added.size())
              : edited(before, change, edit.safeDefaults())
                  .withRules(change.restock(), change.limit());
      if (edit.safeDefaults() && change.action().adds() && change.restock() == null) {
        after = after.withRules(RestockPolicy.NEVER, null);
      }
      SetupChange setup = change.terms();
      if (setup != null) {
        setup = edit.judged() ? Setups.withDefaultClose(after.saleSetup(), setup) : setup;
        after = rules.apply(after, setup, requireNonNullElse(edit.wallMs(), edit.timeMs()));
        // Set the requested restock policy again, because rules.apply turns refills off for a
        // product that used pools before this change. If the change has removed those pools, the
        // requested policy must apply.
        after = after.withRules(change.restock(), null);
      }
      if (before == null) {
        added.put(ProductName.ignoringCase(after.name()), after.name());
      } else if (before.saleSetup().calledOff() == CallOffState.RUNNING
          && !after.saleSetup().closed()) {
        return conflict(
            Refusal.Reason.IN_USE,
            change,
            "is being called off; repeat the call-off until it is done, and open the pool then");
      }
      changed.put(after.name(), after);
      problem = rules.problem(after, change);
      if (problem != null) {
        return CatalogCommand.Result.refused(problem, null);
      }
      String risk =
          before == null || edit.judged() || !isGuarded(edit, change.name())
              ? null
              : rules.risk(before, after);
      if (risk != null) {
        return conflict(
            Refusal.Reason.WOULD_OVERSELL, change, risk + "; uses replaces all pools" + CONSENT);
      }
      rows.add(
          new ProductChangeRow(
              position.index(),
              edit.ownKey() ? ownId(edit) : edit.id(),
              new ProductChanges.Recorded(
                  nextNumber + rows.size(),
                  edit.timeMs(),
                  edit.user(),
                  change,
                  after.version(),
                  pool)));
    }
    for (SetupRisks.Risk risk : edit.judged() ? rules.newRisks() : List.<SetupRisks.Risk>of()) {
      if (!risk.acceptable()) {
        return CatalogCommand.Result.refused(
            new ApiProblem(400, risk.message(), risk.name(), null), null);
      }
      // The change of a pool can cause a risk for a product that the request does not change. Such
      // a risk is accepted if the user allows overselling for one of the product's pools.
      boolean isAccepted =
          changed.containsKey(risk.name())
              ? !isGuarded(edit, risk.name())
              : requireNonNull(products.get(risk.name())).saleSetup().uses().stream()
                  .anyMatch(use -> !isGuarded(edit, use.name()));
      if (!isAccepted) {
        return CatalogCommand.Result.refused(
            new ApiProblem(409, risk.message() + CONSENT, risk.name(), null),
            Refusal.Reason.WOULD_OVERSELL);
      }
    }
    changed
        .values()
        .forEach(product -> {
          products.put(product);
          changes.add(new CatalogRowChange.ProductChanged(product));
        });
    add(rows, changes);
    return editResult(products, changed);
  }

  private static boolean isGuarded(CatalogCommand.Edit edit, String name) {
    List<String> accepted = edit.mayOversell();
    return edit.safeDefaults() && (accepted == null || !accepted.contains(name));
  }

  private static CatalogCommand.Result editResult(
      ProductTable products, Map<String, ProductRow> rows) {
    return CatalogCommand.Result.ofEdit(
        rows.values().stream()
            .map(row -> EffectiveProduct.of(row, products::get).changed())
            .toList(),
        rows);
  }

  /**
   * The result of a request whose id this catalog remembers.
   *
   * @param earlier the checksum of the changes that the first request with this id has made
   */
  private static CatalogCommand.Result repeated(
      ProductTable products, CatalogCommand.Edit edit, int earlier) {
    Map<String, ProductRow> now = new LinkedHashMap<>();
    int checksum = 0;
    for (ProductChanges.Change change : edit.changes()) {
      checksum = checksum(checksum, change);
      ProductRow product = products.get(change.name());
      if (product != null) {
        now.put(product.name(), product);
      }
    }
    return checksum == earlier
        ? editResult(products, now)
        : CatalogCommand.Result.refused(
            new ApiProblem(
                422, "this Idempotency-Key was used for other changes of products; use a new key"),
            null);
  }

  private void add(List<ProductChangeRow> rows, List<CatalogRowChange> changes) {
    for (ProductChangeRow row : rows) {
      remember(row);
      changes.add(new CatalogRowChange.ChangeRecorded(row));
    }
    forgetOldest();
  }

  private void forgetOldest() {
    Iterator<UUID> oldest = requests.keySet().iterator();
    while (requests.size() > REMEMBERED) {
      oldest.next();
      oldest.remove();
    }
  }

  /** Records that the catalog has refilled a product that was sold out. */
  void addAutomatic(
      ProductRow full, long timeMs, LogPosition position, List<CatalogRowChange> changes) {
    var change =
        new ProductChanges.Change(ProductChanges.Action.RESTOCK, full.name(), 0, full.onHand());
    var recorded =
        new ProductChanges.Recorded(
            nextNumber, timeMs, "(automatic)", change, full.version(), false);
    add(
        List.of(new ProductChangeRow(position.index(), ProductChanges.AUTOMATIC, recorded)),
        changes);
  }

  /**
   * Adds an entry with a product's restock policy to the change history. This is for a policy that
   * the first import or an upgrade has set, and not a person's request.
   */
  void addRule(
      ProductRow row,
      String user,
      long timeMs,
      LogPosition position,
      List<CatalogRowChange> changes) {
    RestockPolicy rule = requireNonNullElse(row.restock(), RestockPolicy.AUTO);
    var change =
        new ProductChanges.Change(
            ProductChanges.Action.SET, row.name(), 0, 0, rule, null, null, null, null);
    var recorded =
        new ProductChanges.Recorded(nextNumber, timeMs, user, change, row.version(), false);
    UUID id = new UUID(timeMs, position.index());
    add(List.of(new ProductChangeRow(position.index(), id, recorded)), changes);
  }

  /**
   * Returns a refusal if a change conflicts with the current state, or null. A change conflicts if
   * it retires a pool that a product still uses, expects another version, or removes more units
   * than are on hand.
   */
  private static CatalogCommand.@Nullable Result conflict(
      ProductRow product, ProductChanges.Change change, SetupRules rules) {
    if (product.pool() && change.action() == ProductChanges.Action.RETIRE) {
      return rules
          .users(product.name())
          .findFirst()
          .map(user ->
              conflict(
                  Refusal.Reason.IN_USE,
                  change,
                  "is used by '"
                      + user.name()
                      + "'; first retire the products that use it, or change their uses"))
          .orElse(null);
    }
    Long version = change.ifVersion();
    if (version != null && version != product.version()) {
      return conflict(
          Refusal.Reason.VERSION_CHANGED,
          change,
          "has the version "
              + product.version()
              + ", not "
              + version
              + "; read it and count again");
    }
    return change.quantity() < -product.onHand()
        ? conflict(
            Refusal.Reason.BELOW_ZERO,
            change,
            "has only "
                + product.onHand()
                + " units on hand; a correction takes no reserved or sold units")
        : null;
  }

  private static CatalogCommand.Result conflict(
      Refusal.Reason reason, ProductChanges.Change change, String fact) {
    return CatalogCommand.Result.refused(
        problem(409, "'" + change.name() + "' " + fact, change), reason);
  }

  /**
   * Returns the reason why a change of an existing product or pool is impossible, or null if it is
   * possible.
   */
  private static @Nullable ApiProblem problem(ProductRow row, ProductChanges.Change change) {
    if (!change.action().adds()) {
      if (!row.retired()) {
        return Unlimited.is(row.stocked())
                && (change.action() == ProductChanges.Action.RESTOCK
                    || change.action() == ProductChanges.Action.ADJUST)
            ? problem(
                400,
                "'"
                    + row.name()
                    + "' is unlimited and never runs out; change the stock of a pool or product that counts",
                change)
            : null;
      }
      return row.pool()
          ? SetupRules.retired(row.name())
          : ApiException.retired(row.name()).problem();
    }
    String named = (row.pool() ? "the pool '" : "the product '") + row.name() + "'";
    if (row.pool() != (change.action() == ProductChanges.Action.ADD_POOL)) {
      return problem(
          409,
          named
              + " has this name for ever; products and pools share their names, so choose another",
          change);
    }
    return row.retired() ? null : problem(409, named + " exists", change);
  }

  /**
   * Returns the reason why a change is impossible for a name that the catalog does not have, or
   * null if the change can add this name.
   */
  private static @Nullable ApiProblem problemOfNew(
      ProductTable products, Map<String, String> added, ProductChanges.Change change) {
    if (products.size() + added.size() >= ProductCsv.MAX_PRODUCTS) {
      return problem(
          409,
          "the catalog is full; a store can have at most "
              + ProductCsv.MAX_PRODUCTS
              + " products, retired ones included",
          change);
    }
    return change.action().adds()
        ? letterCaseClash(products, added, change)
        : problem(404, "product not found", change);
  }

  private static ProductRow first(
      ProductChanges.Change change, @Nullable SaleSetup setup, int position) {
    return new CatalogCommand.Line(
            change.name(),
            change.priceCents(),
            change.quantity(),
            change.restock(),
            change.limit(),
            setup)
        .firstRow(position);
  }

  /**
   * Returns a problem if a new name differs only in letter case from a name in the catalog or in
   * the same request, or null.
   */
  private static @Nullable ApiProblem letterCaseClash(
      ProductTable products, Map<String, String> added, ProductChanges.Change change) {
    String inRequest = added.get(ProductName.ignoringCase(change.name()));
    String known = inRequest == null ? products.similarName(change.name()) : inRequest;
    return known == null
        ? null
        : new ApiProblem(
            409,
            "the catalog contains '"
                + known
                + "', and two names must not differ only in upper and lower case",
            change.name(),
            known);
  }

  private static ApiProblem problem(int status, String message, ProductChanges.Change change) {
    return new ApiProblem(status, message, change.name(), null);
  }

  private static ProductRow edited(ProductRow product, ProductChanges.Change change, boolean safe) {
    return switch (change.action()) {
      case ADD, ADD_POOL -> {
        ProductRow again = product.sellAgain(change.priceCents());
        yield safe ? again.restockTo(change.quantity()) : again.restock(change.quantity());
      }
      case PRICE -> product.withPrice(change.priceCents());
      case SET -> product.nextVersion();
      case COUNT -> product.restockTo(change.quantity());
      case RESTOCK, ADJUST -> product.restock(change.quantity());
      case RETIRE -> product.retire();
    };
  }

  private static UUID ownId(CatalogCommand.Edit edit) {
    return KeyIds.ofClient(edit.user(), edit.id());
  }

  private @Nullable Integer checksumOf(UUID id, boolean upgraded) {
    Integer earlier = requests.get(id);
    if (earlier == null && upgraded && requests.size() >= REMEMBERED) {
      for (ProductChangeRow row : database.readForLog(c -> ProductChangeTable.ofRequest(c, id))) {
        // A running state transfer from another replica can have written changes of log entries
        // that this replica has not applied yet. Ignore these changes.
        if (row.recorded().number() < nextNumber) {
          earlier = checksum(requireNonNullElse(earlier, 0), row.recorded().change());
        }
      }
    }
    return earlier;
  }
}
