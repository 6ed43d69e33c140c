package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a sales report: how its rows are grouped, and which days it covers.
 *
 * @param from the first day, or null to begin with the first sale
 * @param to the last day, or null to end with the last sale
 * @param zone the time zone that decides on which day a sale falls: UTC, or a zone that has a name
 *     in the IANA database
 */
public record SalesQuery(By by, @Nullable LocalDate from, @Nullable LocalDate to, ZoneId zone) {
  private static final String UTC = "UTC";

  /** How the rows of the report are grouped. */
  public enum By {
    /** One row for each product and day. */
    DAY,
    /** One row for each product, summed over all days. */
    PRODUCT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The JSON form of a query. It has only strings, because a Jackson 2 mapper without extra modules
   * rejects the classes of {@code java.time}.
   */
  private record Texts(String by, @Nullable String from, @Nullable String to, String zone) {}

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  private static SalesQuery of(Texts texts) {
    return new SalesQuery(
        By.valueOf(texts.by.toUpperCase(Locale.ROOT)),
        texts.from == null ? null : LocalDate.parse(texts.from),
        texts.to == null ? null : LocalDate.parse(texts.to),
        ZoneId.of(texts.zone));
  }

  @JsonValue
  private Texts texts() {
    Map<String, String> given = parameters();
    return new Texts(by.toString(), given.get("from"), given.get("to"), zone.getId());
  }

  /** Returns the query parameters of the HTTP request for this report. */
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

  /** Returns whether the day is between {@code from} and {@code to}, both inclusive. */
  public boolean covers(LocalDate day) {
    return (from == null || !day.isBefore(from)) && (to == null || !day.isAfter(to));
  }
}
