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

/**
 * Converts sale setups (pools, sale times, queues and descriptions) to and from the API's types,
 * and formats them as text for people.
 */
public final class SetupWords {
  private SetupWords() {}

  /**
   * Returns the change with all fields added that the setup sets. The fields are copied by name,
   * because both types use the field names of the API.
   */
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

  /**
   * Returns the change with the restock rule and the limit added, unless they are null. With {@code
   * mayOversell}, the change also accepts the risk of overselling.
   */
  public static ProductChange withRules(
      ProductChange change,
      @Nullable RestockPolicy restock,
      @Nullable Long limit,
      boolean mayOversell) {
    change = restock == null ? change : change.withRestock(restock);
    change = limit == null ? change : change.withLimit(limit);
    return mayOversell ? change.allowingOversell() : change;
  }

  /**
   * Describes each field that the setup sets, such as {@code opens_at 2030-01-31T10:00:00+01:00}
   * and {@code pace 5}.
   */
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
   * Returns the description of a pool. The field {@code door} says whether tickets are admitted at
   * the pool. It is null in the result if the pool's value is just the default.
   *
   * <p>An export therefore leaves the cell {@code door} empty, and does not turn the default into
   * an explicit choice. This matters if the seller makes the pool a share by filling in {@code
   * part_of}, and imports the file. The pool then gets the default of a share, which is to admit
   * nobody.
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

  /** Formats a description for one cell of a table. Returns null if the description is empty. */
  public static @Nullable String cell(Description row, ZoneId zone) {
    return row.equals(Description.NONE)
        ? null
        : String.join(", ", words(SetupChange.NONE.with(row), zone));
  }

  /** Formats a timestamp from the API in the given zone. Returns null if the timestamp is null. */
  public static @Nullable String local(@Nullable String time, ZoneId zone) {
    return time == null ? null : TimeText.format(ms(time), zone);
  }

  /**
   * Converts a timestamp from the API to milliseconds since 1970. Returns {@link
   * SetupChange#NO_TIME} if the timestamp is null.
   */
  public static long ms(@Nullable String time) {
    return time == null ? SetupChange.NO_TIME : Instant.parse(time).toEpochMilli();
  }

  /** Returns whether a product uses a pool, or has a sale time or a description. */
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
