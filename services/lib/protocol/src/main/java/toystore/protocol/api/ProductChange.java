package toystore.protocol.api;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change of one product or pool. Create it with a static method such as {@link #add}, {@link
 * #addPool} or {@link #set}. Then set further fields with the instance methods, each of which
 * returns a copy. A field that is null leaves the current value unchanged. The store refuses a
 * change that has a field which its action does not support.
 *
 * @param action the name of the action in the API, such as {@code add-pool}
 * @param opensAt when the sale opens, as an RFC 3339 time, or {@link #NO_TIME} to remove the
 *     opening. {@code closesAt} and {@code startsAt} have the same format
 */
public record ProductChange(
    String action,
    String name,
    @Added @Nullable Price price,
    @Added @Nullable Long quantity,
    @Added @Nullable RestockPolicy restock,
    @Added @Nullable Long limit,
    @Added @Nullable Long ifVersion,
    @Added @Nullable String reason,
    @Added @Nullable Boolean allowOversell,
    @Added @Nullable List<PoolUse> uses,
    @Added @Nullable String opensAt,
    @Added @Nullable String closesAt,
    @Added @Nullable Boolean queue,
    @Added @Nullable Integer pace,
    @Added @Nullable String title,
    @Added @Nullable String group,
    @Added @Nullable Boolean listed,
    @Added @Nullable String startsAt,
    @Added @Nullable String partOf,
    @Added @Nullable Boolean door) {
  /**
   * The quantity that stands for unlimited stock. The sales of a product with this quantity are
   * limited only by its pools.
   */
  public static final long UNLIMITED = 1_000_000_000_000L;

  /**
   * The value of {@code opensAt}, {@code closesAt} or {@code startsAt} that clears this field of
   * the product or pool.
   */
  public static final String NO_TIME = "none";

  private static final RecordComponent[] FIELDS = ProductChange.class.getRecordComponents();

  public ProductChange {
    requireNonNull(action, "action");
    requireNonNull(name, "name");
    uses = uses == null ? null : List.copyOf(uses);
  }

  /**
   * Adds a product, or puts a retired product on sale again. The store refuses the change if a
   * product with this name exists and is not retired.
   */
  public static ProductChange add(String name, Price price, long quantity) {
    return of("add", name).with("price", price).with("quantity", quantity);
  }

  /**
   * Adds a pool, or reactivates a retired pool. Later changes in the same request can already refer
   * to the pool.
   */
  public static ProductChange addPool(String name, long quantity) {
    return of("add-pool", name).with("quantity", quantity);
  }

  /** Changes the price. Purchases that are already in progress keep the old price. */
  public static ProductChange price(String name, Price price) {
    return of("price", name).with("price", price);
  }

  /** Adds units to the stock. */
  public static ProductChange restock(String name, long units) {
    return of("restock", name).with("quantity", units);
  }

  /**
   * Adds units to the stock, or removes units if the number is negative. Use {@link #withReason} to
   * record why.
   */
  public static ProductChange adjust(String name, long units) {
    return of("adjust", name).with("quantity", units);
  }

  /**
   * Sets the stock to the number of units that were counted in a stocktaking. The store refuses the
   * change if the stock has changed since the count. Use {@link #withReason} to record why.
   *
   * @param ifVersion the {@link Product#ownVersion} or {@link Pool#version} at the time of the
   *     count
   */
  public static ProductChange count(String name, long quantity, long ifVersion) {
    return count(name, quantity).with("ifVersion", ifVersion);
  }

  /**
   * Sets the stock without a version check. This is allowed only directly after the change that
   * adds the same product or pool, in the same request.
   */
  public static ProductChange count(String name, long quantity) {
    return of("count", name).with("quantity", quantity);
  }

  /** Ends the sale of a product or pool. Its orders remain. */
  public static ProductChange retire(String name) {
    return of("retire", name);
  }

  /**
   * Creates a change that modifies only the fields that you then set with methods such as {@link
   * #withLimit}.
   */
  public static ProductChange set(String name) {
    return of("set", name);
  }

  /**
   * Sets whether the product is restocked automatically when it is sold out. By default, a new
   * product is not.
   */
  public ProductChange withRestock(RestockPolicy policy) {
    return with("restock", policy);
  }

  /** Sets the maximum number of units that one customer may have. The value 0 means no limit. */
  public ProductChange withLimit(long units) {
    return with("limit", units);
  }

  /**
   * Sets a note for the product's change history. Only {@link #adjust} and {@link #count} accept a
   * note.
   */
  public ProductChange withReason(String text) {
    return with("reason", text);
  }

  /**
   * Makes the store accept this change even if it could lead to overselling, or to admitting a
   * ticket twice. Without this, the store refuses such a change with {@link
   * Refusal.Reason#WOULD_OVERSELL}.
   */
  public ProductChange allowingOversell() {
    return with("allowOversell", true);
  }

  /**
   * Sets the pools that the product uses, replacing all earlier pools. Each unit of the product
   * takes one unit from each of these pools.
   */
  public ProductChange withPools(String... pools) {
    return withUses(Stream.of(pools).map(pool -> new PoolUse(pool, 1)).toList());
  }

  /**
   * Sets the pools like {@link #withPools}, but also specifies how many units the product takes
   * from each pool.
   */
  public ProductChange withUses(List<PoolUse> pools) {
    return with("uses", pools);
  }

  public ProductChange openingAt(Instant time) {
    return with("opensAt", time.toString());
  }

  public ProductChange withoutOpening() {
    return with("opensAt", NO_TIME);
  }

  public ProductChange closingAt(Instant time) {
    return with("closesAt", time.toString());
  }

  public ProductChange withoutClose() {
    return with("closesAt", NO_TIME);
  }

  /**
   * Sets the time at which a pool's performance begins, which makes the pool an evening. Unless
   * this change also sets a closing time, the pool's sale closes 24 hours after the performance
   * begins.
   */
  public ProductChange startingAt(Instant time) {
    return with("startsAt", time.toString());
  }

  public ProductChange withoutStart() {
    return with("startsAt", NO_TIME);
  }

  /** Sets whether a pool has a queue in which checkouts can wait for its units. */
  public ProductChange withQueue(boolean hasQueue) {
    return with("queue", hasQueue);
  }

  /**
   * Sets the maximum number of waiting checkouts that get a reservation from a pool's queue in a
   * minute. The value 0 means no limit.
   */
  public ProductChange withPace(int turns) {
    return with("pace", turns);
  }

  /** Sets the title that buyers see instead of the name. An empty string removes the title. */
  public ProductChange withTitle(String text) {
    return with("title", text);
  }

  /**
   * Sets the show or the product line to which the product or pool belongs. An empty string removes
   * it.
   */
  public ProductChange withGroup(String text) {
    return with("group", text);
  }

  /** Sets whether a shop should offer the product. */
  public ProductChange withListed(boolean isListed) {
    return with("listed", isListed);
  }

  /**
   * Makes a pool a share of the given evening. A share limits a part of the evening, such as its
   * balcony. An empty string removes the link to the evening.
   */
  public ProductChange withPartOf(String evening) {
    return with("partOf", evening);
  }

  /** Sets whether a pool has a door, which means that tickets can be admitted at this pool. */
  public ProductChange withDoor(boolean hasDoor) {
    return with("door", hasDoor);
  }

  private static ProductChange of(String action, String name) {
    return new ProductChange(
        action, name, null, null, null, null, null, null, null, null, null, null, null, null, null,
        null, null, null, null, null);
  }

  /**
   * Returns a copy with one field replaced. It uses reflection, so that the methods above need not
   * each list all fields.
   */
  private ProductChange with(String field, Object value) {
    requireNonNull(value, field);

    Class<?>[] types = new Class<?>[FIELDS.length];
    Object[] values = new Object[FIELDS.length];
    try {
      for (int i = 0; i < FIELDS.length; i++) {
        types[i] = FIELDS[i].getType();
        values[i] =
            FIELDS[i].getName().equals(field) ? value : FIELDS[i].getAccessor().invoke(this);
      }
      return ProductChange.class.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("a change cannot have this value of " + field, e);
    }
  }
}
