package toystore.internal.http;

import static java.util.Objects.requireNonNullElse;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.Spelling;
import toystore.protocol.api.SalesQuery;

/** Reads the parameters of a report. */
public final class ReportParameters {
  /**
   * Matches the spellings of UTC, such as {@code Z}, {@code GMT} and {@code +00:00}. It accepts a
   * space as the sign, because an unencoded plus sign in a URL is decoded as a space.
   */
  private static final Pattern UTC = Pattern.compile("(?i)Z|UTC?|GMT|(UTC?|GMT)?[-+ ]0?0(:?00)?");

  /**
   * The zone names that the IANA database has but the JDK's list lacks, each with the zone that it
   * is an alias for.
   */
  private static final Map<String, String> UNLISTED =
      Map.of(
          "EST", "America/Panama",
          "MST", "America/Phoenix",
          "HST", "Pacific/Honolulu",
          "ROC", "Asia/Taipei");

  /**
   * Matches a zone name that ends with a city of at least five characters. The error for an unknown
   * zone suggests the correction of a typing error only for such a name. In an offset, an
   * abbreviation or a short city, changing one character can give a different zone.
   */
  private static final Pattern LONG_CITY = Pattern.compile("\\D+/[^/\\d]{5,}");

  private ReportParameters() {}

  /**
   * Reads the parameters of a request.
   *
   * @param parameters returns the value for a name, or null if the request has none
   * @throws ApiException with status 400 if a value is invalid
   */
  public static SalesQuery parse(Function<String, @Nullable String> parameters) {
    return parse(
        parameters.apply("by"),
        parameters.apply("from"),
        parameters.apply("to"),
        parameters.apply("zone"));
  }

  /** Like {@link #parse(Function)}, but takes the four values directly. */
  public static SalesQuery parse(
      @Nullable String by, @Nullable String first, @Nullable String last, @Nullable String zone) {
    LocalDate from = date("from", first);
    LocalDate to = date("to", last);
    if (from != null && to != null && from.isAfter(to)) {
      throw ApiException.badRequest("from (" + from + ") must not be after to (" + to + ")");
    }
    return new SalesQuery(by(by), from, to, zone(zone));
  }

  /**
   * Reads the parameters {@code day} and {@code zone} of a report about one day. The default day is
   * today.
   */
  public static SalesQuery parseDay(Function<String, @Nullable String> parameters) {
    ZoneId zone = zone(parameters.apply("zone"));
    LocalDate day = requireNonNullElse(date("day", parameters.apply("day")), LocalDate.now(zone));
    return new SalesQuery(SalesQuery.By.PRODUCT, day, day, zone);
  }

  private static SalesQuery.By by(@Nullable String text) {
    if (text == null || text.equals("day")) {
      return SalesQuery.By.DAY;
    }
    if (text.equals("product")) {
      return SalesQuery.By.PRODUCT;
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

  /**
   * Parses the name of a time zone. Offsets other than 0 are refused: they ignore summer time, and
   * systems disagree on the meaning of the sign in UTC+1.
   *
   * @param text the name, or null for UTC
   * @throws ApiException with status 400 if no zone has this name
   */
  private static ZoneId zone(@Nullable String text) {
    if (text == null || UTC.matcher(text).matches()) {
      return ZoneOffset.UTC;
    }
    Set<String> known = ZoneId.getAvailableZoneIds();
    if (known.contains(text) || UNLISTED.containsKey(text)) {
      return ZoneId.of(text, UNLISTED);
    }
    throw new ApiException(
        new ApiProblem(
            400,
            "zone must be the name of an IANA time zone, such as Europe/Berlin or UTC",
            text,
            suggestedZone(text, known)));
  }

  /**
   * Returns the known zone name that the user probably meant. Returns null if no name is similar,
   * or if the similar names belong to zones with different rules.
   */
  private static @Nullable String suggestedZone(String text, Set<String> known) {
    int edits = LONG_CITY.matcher(text).matches() ? 1 : 0;
    List<String> similar =
        known.stream()
            .filter(name -> Spelling.nearest(text, List.of(name), edits) != null)
            .toList();
    return similar.stream().map(name -> ZoneId.of(name).getRules()).distinct().count() == 1
        ? Spelling.nearest(text, similar, edits)
        : null;
  }
}
