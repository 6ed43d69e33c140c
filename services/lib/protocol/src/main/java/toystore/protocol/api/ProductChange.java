package toystore.protocol.api;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change of one product or pool. Begin with a static method such as {@link #add}, {@link
 * #addPool} or {@link #set}, and give further fields with the other methods, which return a copy. A
 * field that is null stays as it is. The store refuses a field that does not fit the action.
 *
 * @param action the name of the action in the API, such as {@code add-pool}
 * @param opensAt an RFC 3339 time, or {@link #NO_TIME}. So are the other two times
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
  /** The quantity of a stock that never runs out. Such a product sells what its pools have. */
  public static final long UNLIMITED = 1_000_000_000_000L;

  /** The text that removes a time. */
  public static final String NO_TIME = "none";

  private static final RecordComponent[] FIELDS = ProductChange.class.getRecordComponents();

  public ProductChange {
    requireNonNull(action, "action");
    requireNonNull(name, "name");
    uses = uses == null ? null : List.copyOf(uses);
  }

  /** Adds a product, or sells a retired one again. The store refuses a name that is on sale. */
  public static ProductChange add(String name, Price price, long quantity) {
    return of("add", name).with("price", price).with("quantity", quantity);
  }

  /** Adds a pool, or uses a retired one again. Later changes of the same request can use it. */
  public static ProductChange addPool(String name, long quantity) {
    return of("add-pool", name).with("quantity", quantity);
  }

  /** Changes the price. Purchases in progress keep the old one. */
  public static ProductChange price(String name, Price price) {
    return of("price", name).with("price", price);
  }

  /** Adds units to the stock. */
  public static ProductChange restock(String name, long units) {
    return of("restock", name).with("quantity", units);
  }

  /** Adds units, or removes some if the number is negative. It can have a reason. */
  public static ProductChange adjust(String name, long units) {
    return of("adjust", name).with("quantity", units);
  }

  /**
   * Sets the units on hand, unless the stock has changed since the count. It can have a reason.
   *
   * @param ifVersion the {@link Product#ownVersion} or {@link Pool#version} that was counted
   */
  public static ProductChange count(String name, long quantity, long ifVersion) {
    return count(name, quantity).with("ifVersion", ifVersion);
  }

  /** Sets the units on hand of a name that the previous change of the same request adds. */
  public static ProductChange count(String name, long quantity) {
    return of("count", name).with("quantity", quantity);
  }

  /** Ends the sale of a product or pool. Its orders remain. */
  public static ProductChange retire(String name) {
    return of("retire", name);
  }

  /** Changes only the fields that you then give. */
  public static ProductChange set(String name) {
    return of("set", name);
  }

  /** Whether a product that is sold out refills itself. A new product does not. */
  public ProductChange withRestock(RestockPolicy policy) {
    return with("restock", policy);
  }

  /** The most units that one customer may have, or 0 for any number. */
  public ProductChange withLimit(long units) {
    return with("limit", units);
  }

  /** A note for the history, only for {@link #adjust} and {@link #count}. */
  public ProductChange withReason(String text) {
    return with("reason", text);
  }

  /**
   * Accepts the risk for which the store has refused with {@link Refusal.Reason#WOULD_OVERSELL}.
   */
  public ProductChange allowingOversell() {
    return with("allowOversell", true);
  }

  /** One unit of the product takes one unit of each of these pools, and of no other. */
  public ProductChange withPools(String... pools) {
    return withUses(Stream.of(pools).map(pool -> new PoolUse(pool, 1)).toList());
  }

  /** Like {@link #withPools}, with any number of units of each pool. */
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

  /** Makes a pool an evening. Unless the change has a close, its sale closes 24 hours later. */
  public ProductChange startingAt(Instant time) {
    return with("startsAt", time.toString());
  }

  public ProductChange withoutStart() {
    return with("startsAt", NO_TIME);
  }

  /** Whether checkouts can wait for a pool. */
  public ProductChange withQueue(boolean hasQueue) {
    return with("queue", hasQueue);
  }

  /** The most turns of a pool's queue in a minute, or 0 for any number. */
  public ProductChange withPace(int turns) {
    return with("pace", turns);
  }

  /** What buyers read in place of the name. An empty text removes it. */
  public ProductChange withTitle(String text) {
    return with("title", text);
  }

  /** The show or the line of goods. An empty text removes it. */
  public ProductChange withGroup(String text) {
    return with("group", text);
  }

  /** Whether a shop should offer a product. */
  public ProductChange withListed(boolean isListed) {
    return with("listed", isListed);
  }

  /** The evening of which a pool is a share. An empty text removes it. */
  public ProductChange withPartOf(String evening) {
    return with("partOf", evening);
  }

  /** Whether people are admitted at a pool. */
  public ProductChange withDoor(boolean hasDoor) {
    return with("door", hasDoor);
  }

  private static ProductChange of(String action, String name) {
    return new ProductChange(
        action, name, null, null, null, null, null, null, null, null, null, null, null, null, null,
        null, null, null, null, null);
  }

  /** Copies by reflection, so that no method above lists all fields. */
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
