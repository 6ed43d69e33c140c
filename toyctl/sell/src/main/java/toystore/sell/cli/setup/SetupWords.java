package toystore.sell.cli.setup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.internal.stored.catalog.Unlimited;
import toystore.productfile.ItemSetup;
import toystore.productfile.TimeText;
import toystore.productfile.UsesText;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Product;

/** Pools, sale times and queues in the forms of the API and of people. */
public final class SetupWords {
  private SetupWords() {}

  /** The fields of a change in the API; only those that the setup sets. */
  public static Map<String, Object> fields(SetupChange setup) {
    Map<String, Object> fields = new HashMap<>();
    SetupField.givenIn(setup)
        .forEach((field, value) ->
            fields.put(
                field.toString(),
                value instanceof Long timeMs ? requireNonNull(SaleTimes.format(timeMs)) : value));
    return fields;
  }

  /** What the setup sets, such as {@code opens_at 2030-01-31T10:00:00+01:00} and {@code pace 5}. */
  public static List<String> words(SetupChange setup, ZoneId zone) {
    return SetupField.givenIn(setup).entrySet().stream()
        .map(given -> given.getKey() + " " + word(given.getValue(), setup, zone))
        .toList();
  }

  private static String word(Object value, SetupChange setup, ZoneId zone) {
    return switch (value) {
      case Boolean flag -> flag ? "yes" : "no";
      case Long timeMs -> TimeText.format(timeMs, zone);
      case Integer number -> number.toString();
      case String text -> text.isEmpty() ? SaleTimes.NONE : "'" + text + "'";
      default -> UsesText.format(ItemSetup.uses(setup));
    };
  }

  public static Description description(Product product) {
    return Description.NONE.after(
        new Description(product.title(), product.group(), product.listed(), null, null, null));
  }

  /**
   * It has a door only if that differs from the default, so that a new part_of in an export closes
   * it.
   */
  public static Description description(Pool pool) {
    Boolean usual = pool.partOf() == null && !Unlimited.is(pool.quantity());
    return Description.NONE.after(
        new Description(
            pool.title(),
            pool.group(),
            null,
            ms(pool.startsAt()),
            pool.partOf(),
            (usual.equals(pool.door()) && pool.doorForAll() == null) ? null : pool.door()));
  }

  /** A description in one cell of a table, or null if it is empty. */
  public static @Nullable String cell(Description row, ZoneId zone) {
    return row.equals(Description.NONE)
        ? null
        : String.join(", ", words(SetupChange.NONE.with(row), zone));
  }

  /** A time of the API in a zone, or null for null. */
  public static @Nullable String local(@Nullable String time, ZoneId zone) {
    return time == null ? null : TimeText.format(ms(time), zone);
  }

  /** A time of the API, or {@link SetupChange#NO_TIME} for null. */
  public static long ms(@Nullable String time) {
    return time == null ? SetupChange.NO_TIME : Instant.parse(time).toEpochMilli();
  }

  /** Whether a product uses a pool, or has a sale time or a description. */
  public static boolean hasSetup(Product product) {
    return !uses(product).isEmpty()
        || product.opensAt() != null
        || product.closesAt() != null
        || !description(product).equals(Description.NONE);
  }

  public static List<PoolUse> uses(Product product) {
    return requireNonNullElse(product.uses(), List.of());
  }

  /** Adds a field to those of a change, unless its value is null. */
  public static Map<String, Object> with(
      Map<String, Object> fields, String name, @Nullable Object value) {
    Map<String, Object> all = new HashMap<>(fields);
    if (value != null) {
      all.put(name, value);
    }
    return all;
  }
}
