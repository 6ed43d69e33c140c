package toystore.protocol.api;

import static java.util.Objects.requireNonNullElse;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a report of sales covers.
 *
 * @param from the first day, or null to begin with the first sale
 * @param to the last day, or null to end with the last sale
 * @param zone the zone whose days count: UTC, or one that has a name in the IANA database
 */
public record SalesQuery(By by, @Nullable LocalDate from, @Nullable LocalDate to, ZoneId zone) {
  private static final String UTC = "UTC";

  /** What a row of the report adds up. */
  public enum By {
    /** One product on one day. */
    DAY,
    /** One product on all days. */
    PRODUCT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Reads the parameters of a request.
   *
   * @param parameters returns the value for a name, or null if the request has none
   * @throws ApiException with status 400 if a value is invalid
   */
  public static SalesQuery parse(Function<String, @Nullable String> parameters) {
    LocalDate from = date("from", parameters.apply("from"));
    LocalDate to = date("to", parameters.apply("to"));
    if (from != null && to != null && from.isAfter(to)) {
      throw ApiException.badRequest("from (" + from + ") must not be after to (" + to + ")");
    }
    return new SalesQuery(
        by(parameters.apply("by")), from, to, ZoneNames.parse(parameters.apply("zone")));
  }

  /** Like {@link #parse}, for the parameters {@code day} and {@code zone}. The default is today. */
  public static SalesQuery parseDay(Function<String, @Nullable String> parameters) {
    ZoneId zone = ZoneNames.parse(parameters.apply("zone"));
    LocalDate day = requireNonNullElse(date("day", parameters.apply("day")), LocalDate.now(zone));
    return new SalesQuery(By.PRODUCT, day, day, zone);
  }

  private static By by(@Nullable String text) {
    if (text == null || text.equals("day")) {
      return By.DAY;
    }
    if (text.equals("product")) {
      return By.PRODUCT;
    }
    throw new ApiException(new ApiProblem(400, "by must be day or product", text, null));
  }

  private static @Nullable LocalDate date(String name, @Nullable String text) {
    if (text == null) {
      return null;
    }
    String why = "must be a date such as 2027-01-08";
    if (text.matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
      try {
        return LocalDate.parse(text);
      } catch (DateTimeException e) {
        why = "must be a day that the calendar has";
      }
    }
    throw new ApiException(new ApiProblem(400, name + " " + why, text, null));
  }

  /** The parameters that {@link #parse} reads. */
  public Map<String, String> parameters() {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("by", by.toString());
    if (from != null) {
      parameters.put("from", from.toString());
    }
    if (to != null) {
      parameters.put("to", to.toString());
    }
    parameters.put("zone", zone.equals(ZoneOffset.UTC) ? UTC : zone.getId());
    return parameters;
  }

  /** Whether a day is in the range. */
  public boolean covers(LocalDate day) {
    return (from == null || !day.isBefore(from)) && (to == null || !day.isAfter(to));
  }
}
