package toystore.catalog.pool;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.catalog.times.Setups;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.UsesChange;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;

/**
 * Applies and validates the changes of sale setups in one request. A <em>sale setup</em> is the
 * part of a product or pool that has its pools, sale times, queue and description. Each request
 * gets its own instance.
 */
public final class SetupRules {
  /** The products and pools before the request. */
  public interface Rows {
    @Nullable ProductRow get(String name);

    @Nullable String similarPool(String name);

    PoolIndex shared();
  }

  private final Rows products;
  private final Map<String, ProductRow> changed;

  /**
   * Creates the rules for one request.
   *
   * @param changed the rows that the request has changed so far, by name. {@code products} still
   *     has their old state
   */
  public SetupRules(Rows products, Map<String, ProductRow> changed) {
    this.products = products;
    this.changed = changed;
  }

  /**
   * Returns the row with this name, including the changes that the request has made so far, or null
   * if there is no such row.
   */
  public @Nullable ProductRow row(String name) {
    ProductRow row = changed.get(name);
    return row == null ? products.get(name) : row;
  }

  /**
   * Returns the row with the change applied to its sale setup.
   *
   * @param wallMs the time of the leader's wall clock, which decides whether a new sale time has
   *     already passed
   */
  public ProductRow apply(ProductRow row, SetupChange change, long wallMs) {
    ProductRow timed = row.withSetup(Setups.changed(row.saleSetup(), change, wallMs));
    List<PoolUse> uses = change.uses();
    return uses == null ? timed : EffectiveProduct.withUses(timed, uses, this::row);
  }

  /**
   * Returns a problem if a change gives a pool a field that only products have, gives a product a
   * field that only pools have, or has an invalid list of pools. Otherwise returns null.
   */
  public static @Nullable ApiProblem fieldProblem(boolean pool, ProductChanges.Change change) {
    SetupChange setup = requireNonNullElse(change.terms(), SetupChange.NONE);
    String misplaced =
        SetupField.givenIn(setup).keySet().stream()
            .filter(field -> !field.fits(pool))
            .map(SetupField::toString)
            .findFirst()
            .orElse(null);
    if (pool) {
      String field =
          change.action() == ProductChanges.Action.PRICE
              ? "price"
              : change.restock() != null ? "restock" : misplaced;
      return field == null
          ? null
          : invalid(change.name(), "is a pool, and only a product has the field " + field);
    }
    if (misplaced != null) {
      return invalid(
          change.name(),
          "is a product, and only a pool has the field "
              + misplaced
              + "; set it for a pool that the product uses");
    }
    List<PoolUse> uses = requireNonNullElse(setup.uses(), List.of());
    return uses.size() > PoolUse.MAX_POOLS
            || uses.stream().filter(use -> use.quantity() > 0).map(PoolUse::name).distinct().count()
                < uses.size()
        ? invalid(
            change.name(),
            "can use up to "
                + PoolUse.MAX_POOLS
                + " pools, each once and with a quantity of at least 1")
        : null;
  }

  /**
   * Validates a row after a change was applied to it. Returns the first problem, or null if the row
   * is valid.
   */
  public @Nullable ApiProblem problem(ProductRow row, ProductChanges.Change change) {
    SaleSetup setup = row.saleSetup();
    SetupChange given = requireNonNullElse(change.terms(), SetupChange.NONE);
    Long opens = setup.opensAtMs();
    Long closes = setup.closesAtMs();
    if (opens != null && closes != null && closes <= opens) {
      return invalid(
          row.name(),
          "would open at "
              + SaleTimes.format(opens)
              + " and close at "
              + SaleTimes.format(closes)
              + "; closes_at must be after opens_at, so change the other time too, or remove it with none");
    }
    String ofShare = setup.described().shareProblem(given.described(), this::isEvening);
    if (ofShare != null) {
      return invalid(row.name(), ofShare);
    }
    if (change.restock() == RestockPolicy.AUTO && !setup.uses().isEmpty()) {
      return invalid(
          row.name(), "uses a pool, and nothing in a pool refills itself; restock must be never");
    }
    if (given.uses() != null || change.action() == ProductChanges.Action.ADD) {
      return first(setup.uses().stream().map(this::unusable)).orElseGet(() -> twoQueues(row));
    }
    return Boolean.TRUE.equals(given.queue())
        ? first(users(row.name()).map(this::twoQueues)).orElse(null)
        : null;
  }

  /**
   * Returns the risks, such as overselling a pool, that the whole request introduces. Risks that
   * existed before the request are left out.
   */
  public List<SetupRisks.Risk> newRisks() {
    return risks().since(new SetupRules(products, Map.of()).risks(), changed.keySet());
  }

  /** Returns a risk check over all rows, including the changes that the request has made so far. */
  private SetupRisks risks() {
    // Group the changed rows by pool once. A request can affect as many pools as it has changes, so
    // a scan of all changes for each pool would take quadratic time.
    Map<String, List<String>> changedByPool = new HashMap<>();
    for (ProductRow row : changed.values()) {
      SaleSetup setup = row.saleSetup();
      Stream.concat(
              setup.uses().stream().map(PoolUse::name),
              Stream.ofNullable(setup.described().partOf()))
          .forEach(
              pool -> changedByPool.computeIfAbsent(pool, _ -> new ArrayList<>()).add(row.name()));
    }
    return new SetupRisks(
        name -> Optional.ofNullable(row(name)).map(ProductRow::stock).orElse(null),
        pool -> users(pool, changedByPool.getOrDefault(pool, List.of())).map(ProductRow::stock),
        pool -> shares(pool, changedByPool.getOrDefault(pool, List.of())).map(ProductRow::stock));
  }

  /**
   * Returns a description of how a change of a product's pools could oversell a pool, or null if it
   * cannot ({@link UsesChange#risk}). Raft log entries from before feature level 8 get only this
   * check, and later entries get {@link #newRisks} instead. The check ignores retired pools that
   * the product used before, because a retired pool sells nothing and cannot be oversold.
   */
  public @Nullable String risk(ProductRow before, ProductRow after) {
    List<PoolUse> from =
        before.saleSetup().uses().stream().filter(use -> unusable(use) == null).toList();
    return new UsesChange(from, after.saleSetup().uses(), before.stocked() - before.onHand())
        .risk();
  }

  private boolean isEvening(String name) {
    ProductRow row = row(name);
    return row != null && !row.retired() && row.saleSetup().described().startsAtMs() != null;
  }

  private static Optional<ApiProblem> first(Stream<@Nullable ApiProblem> problems) {
    return problems.flatMap(Stream::ofNullable).findFirst();
  }

  private @Nullable ApiProblem unusable(PoolUse use) {
    ProductRow pool = row(use.name());
    if (pool == null) {
      return notFound(use.name(), products.similarPool(use.name()));
    }
    if (!pool.pool()) {
      return invalid(use.name(), "is a product, and uses can name only pools");
    }
    return pool.retired() ? retired(use.name()) : null;
  }

  private @Nullable ApiProblem twoQueues(ProductRow product) {
    List<String> queues =
        product.saleSetup().uses().stream()
            .map(use -> row(use.name()))
            .flatMap(Stream::ofNullable)
            .filter(pool -> pool.saleSetup().queue())
            .map(ProductRow::name)
            .toList();
    return queues.size() < 2
        ? null
        : invalid(
            product.name(),
            "would use the queues of '"
                + queues.get(0)
                + "' and '"
                + queues.get(1)
                + "'; a product can use only one pool with a queue");
  }

  /**
   * Returns the products that use a pool and are not retired. All replicas get them in the same
   * order.
   */
  public Stream<ProductRow> users(String pool) {
    return users(pool, changed.keySet());
  }

  private Stream<ProductRow> users(String pool, Collection<String> changedNames) {
    return rows(products.shared().usersAfter(pool, -1), changedNames)
        .filter(row -> !row.retired() && UsesChange.unitsOfPool(row.saleSetup().uses(), pool) > 0);
  }

  private Stream<ProductRow> shares(String evening, Collection<String> changedNames) {
    return rows(products.shared().shares(evening), changedNames)
        .filter(row -> evening.equals(row.saleSetup().described().partOf()));
  }

  /**
   * Returns the current rows for the names from an index and for the names that the request has
   * changed, without duplicates. The index does not reflect the request's changes yet.
   */
  private Stream<ProductRow> rows(Stream<String> indexed, Collection<String> changedNames) {
    return Stream.concat(indexed, changedNames.stream())
        .distinct()
        .map(name -> requireNonNull(row(name)));
  }

  public static ApiProblem notFound(String pool, @Nullable String suggestion) {
    return new ApiProblem(404, "pool not found", pool, suggestion);
  }

  public static ApiProblem retired(String pool) {
    return new ApiProblem(410, "the pool '" + pool + "' is retired", pool, null);
  }

  private static ApiProblem invalid(String name, String fact) {
    return new ApiProblem(400, "'" + name + "' " + fact, name, null);
  }
}
