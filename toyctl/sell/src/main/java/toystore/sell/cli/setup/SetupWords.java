package toystore.sell.cli.setup;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;
import toystore.client.internal.ApiJson;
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
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.RestockPolicy;

/** Pools, sale times and queues in the forms of the API and of people. */
public final class SetupWords {
  private SetupWords() {}

  /** Adds the fields that a setup sets to a change. Both have the names of the API. */
  public static ProductChange withSetup(ProductChange change, SetupChange setup) {
    if (setup.equals(SetupChange.NONE)) {
      return change;
    }
    ObjectNode fields = ApiJson.fields(change);
    SetupField.givenIn(setup)
        .forEach((field, value) ->
            fields.putPOJO(
                field.toString(), value instanceof Long ms ? SaleTimes.format(ms) : value));
    try {
      return ApiJson.read(ApiJson.fields(fields), ProductChange.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds those rules to a change that are not null. */
  public static ProductChange withRules(
      ProductChange change,
      @Nullable RestockPolicy restock,
      @Nullable Long limit,
      boolean mayOversell) {
    change = restock == null ? change : change.withRestock(restock);
    change = limit == null ? change : change.withLimit(limit);
    return mayOversell ? change.allowingOversell() : change;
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
}
