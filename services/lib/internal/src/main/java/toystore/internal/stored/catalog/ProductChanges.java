package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.RecordShape;
import toystore.protocol.api.Added;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Coded;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.RestockPolicy;

/**
 * Changes of products that a person has requested. The catalog makes either all of them or none. A
 * repeated request with the same id has no further effect.
 *
 * @param user who requested the changes
 * @param mayOversell the names of the products and pools for which the user accepts a risky sale
 *     setup, such as a setup that could oversell (see {@link SetupRisks}); null if the user accepts
 *     no risks
 */
public record ProductChanges(
    UUID id, String user, List<Change> changes, @Added @Nullable List<String> mayOversell) {
  /** The most units that one change adds. */
  public static final long MAX_QUANTITY = 1_000_000_000L;

  /** The most changes in one request. */
  public static final int MAX_CHANGES = 1_000;

  /**
   * The request id under which the catalog records its automatic restocks. No real request has this
   * id.
   */
  public static final UUID AUTOMATIC = new UUID(-1, -1);

  public ProductChanges {
    changes = List.copyOf(changes);
  }

  /**
   * Returns whether any change adds a pool or changes a sale setup: pools, sale times, a queue or a
   * description.
   */
  public boolean haveSetups() {
    return changes.stream()
        .anyMatch(change -> change.action() == Action.ADD_POOL || change.terms() != null);
  }

  /**
   * Returns whether all changes only add, reprice, restock or retire products, and use no optional
   * fields.
   */
  public boolean areBasic() {
    return changes.stream()
        .noneMatch(change ->
            change.action().code() > Action.RETIRE.code() || RecordShape.usesAddedFields(change));
  }

  /**
   * Returns whether the request needs an idempotency key, because a repetition with a new id would
   * change the stock a second time. Adding a product needs no key by itself, because the catalog
   * refuses to add the same product again. But the catalog does allow adding a retired product
   * again. So a request that both retires and adds products could succeed twice, and needs a key.
   */
  public boolean needKey() {
    List<Action> actions = changes.stream().map(Change::action).toList();
    return actions.contains(Action.RESTOCK)
        || actions.contains(Action.ADJUST)
        || (actions.contains(Action.RETIRE) && actions.stream().anyMatch(Action::adds));
  }

  /** What happens to the product. */
  public enum Action implements Coded {
    /**
     * Adds a product, or puts a retired product on sale again. Only the new quantity is then on
     * hand.
     */
    ADD(0),
    /** Changes the price. Purchases in progress keep the old price. */
    PRICE(1),
    /** Adds units to the stock. */
    RESTOCK(2),
    /** Ends the sale of a product. The product stays on record, because orders refer to it. */
    RETIRE(3),
    /**
     * Changes a product's settings, such as its automatic restocking or its limit for each
     * customer.
     */
    SET(4),
    /** Adds units on hand, or removes some. */
    ADJUST(5),
    /**
     * Sets the units on hand to the result of a stock count, unless the product has changed since
     * the count.
     */
    COUNT(6),
    /** Adds a pool, or puts a retired pool into use again. */
    ADD_POOL(7);

    private final int code;

    Action(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }

    public boolean adds() {
      return this == ADD || this == ADD_POOL;
    }

    public boolean hasQuantity() {
      return this == ADD || this == ADD_POOL || this == RESTOCK || this == ADJUST || this == COUNT;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * A change of one product or pool.
   *
   * @param priceCents the new price; 0 if the action does not set a price
   * @param quantity the number of additional units, or the counted units for {@link Action#COUNT};
   *     0 if the action does not change the stock
   * @param limit the most units for one customer, or 0 for no limit; null leaves the limit as it is
   * @param terms the change of the sale setup; null unless the change sets pools, sale times, a
   *     queue or a description
   */
  public record Change(
      Action action,
      String name,
      long priceCents,
      long quantity,
      @Added @Nullable RestockPolicy restock,
      @Added @Nullable Long limit,
      @Added @Nullable Long ifVersion,
      @Added @Nullable String reason,
      @Added @Nullable SetupChange terms)
      implements CborRecord {

    public Change(Action action, String name, long priceCents, long quantity) {
      this(action, name, priceCents, quantity, null, null, null, null, null);
    }
  }

  /** The states of the changed products after the changes. */
  public record Changed(List<ChangedProduct> products) {
    public Changed {
      products = List.copyOf(products);
    }
  }

  /**
   * An entry of the products' change history.
   *
   * @param number the position in the change history, beginning with 0
   * @param timeMs when the change was made, in milliseconds since 1970
   * @param version the own version of the product or pool after the change. The version that
   *     clients see for a product also includes the versions of its pools
   * @param pool whether the change concerns a pool
   */
  public record Recorded(
      long number, long timeMs, String user, Change change, long version, @Added boolean pool) {}

  /**
   * An entry of the change history as the API lists it. The fields that its action does not set are
   * omitted.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Listed(
      long number,
      long timeMs,
      String user,
      String action,
      String name,
      @Nullable Price price,
      @Nullable Long quantity,
      long version,
      @Nullable RestockPolicy restock,
      @Nullable Long limit,
      @Nullable Long ifVersion,
      @Nullable String reason,
      @Nullable Boolean automatic,
      @Nullable UUID changeId,
      @Nullable Boolean pool,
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
      @Nullable Boolean door) {
    /**
     * Converts a recorded change into the form that the API lists.
     *
     * @param changeId the id of the request that made the change
     */
    public static Listed of(Recorded recorded, UUID changeId) {
      Change change = recorded.change();
      Action action = change.action();
      SetupChange terms = requireNonNullElse(change.terms(), SetupChange.NONE);
      Description described = terms.described();
      return new Listed(
          recorded.number(),
          recorded.timeMs(),
          recorded.user(),
          action.toString(),
          change.name(),
          action == Action.ADD || action == Action.PRICE ? new Price(change.priceCents()) : null,
          action.hasQuantity() ? change.quantity() : null,
          recorded.version(),
          change.restock(),
          change.limit(),
          change.ifVersion(),
          change.reason(),
          changeId.equals(AUTOMATIC),
          changeId,
          recorded.pool() ? true : null,
          terms.uses(),
          SaleTimes.format(terms.opensAtMs()),
          SaleTimes.format(terms.closesAtMs()),
          terms.queue(),
          terms.pace(),
          described.title(),
          described.group(),
          described.listed(),
          SaleTimes.format(described.startsAtMs()),
          described.partOf(),
          described.door());
    }
  }
}
