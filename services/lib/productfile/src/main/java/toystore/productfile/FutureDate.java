package toystore.productfile;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises a future date in the forms that people and spreadsheets write. Unlike {@link
 * TimeText}, this class accepts ambiguous dates. For example, 01/02/2030 can be in January or in
 * February, and is a future date if either reading is in the future.
 */
final class FutureDate {
  private static final int MAX_LENGTH = 60;

  /**
   * How many years in the future a two-digit year may be. A year that would be further ahead, such
   * as 98, is read as a year of the last century.
   */
  private static final int MAX_YEARS_AHEAD = 20;

  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  private static final String WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\\W+)?";
  private static final String DAY = "(?<day>\\d\\d?)(?:st|nd|rd|th|日)?";
  private static final String MONTH = "(?<month>\\d\\d?)";
  private static final String NAME = "(?<month>" + String.join("|", MONTHS) + ")[a-z]*";
  private static final String YEAR = "(?<year>\\d{4}|\\d\\d)";
  private static final String MARK = "[-/.年月] ?";
  private static final String TIME =
      "(?:[t,\\h]+(?:at )?(?<hour>\\d\\d?)(?:[:.h](?<minute>\\d\\d)[:.\\d]*)?"
          + "\\h*(?<half>[ap]m)?\\h*(?<offset>z|utc|gmt|[-+]\\d\\d:?\\d\\d)?.*)?";

  private static final List<Pattern> FORMS =
      Stream.of(
              "(?<year>\\d{4})" + MARK + MONTH + MARK + DAY,
              DAY + MARK + MONTH + MARK + YEAR,
              MONTH + "[-/]" + DAY + "[-/]" + YEAR,
              DAY + "\\W+" + NAME + "\\W+" + YEAR,
              NAME + "\\W+" + DAY + "\\W+" + YEAR)
          .map(date -> Pattern.compile(WEEKDAY + date + TIME))
          .toList();

  /**
   * Matches a date that a spreadsheet has saved as the number of days since {@link #DAY_ZERO}. This
   * happens when a cell loses its date format.
   */
  private static final Pattern DAY_NUMBER = Pattern.compile("(\\d{5})([.,]\\d+)?");

  private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);

  private static final Pattern TITLE_OF_DATE =
      Pattern.compile("(?i)(?<![a-z])(date|start|launch|releas|live|on.?sale)");

  private FutureDate() {}

  /**
   * Returns whether a cell has the {@link #DAY_NUMBER} of a future day. Such a number looks like
   * any other number, so the title of its column must also suggest a date.
   */
  static boolean isDayNumber(String title, String cell, Instant now) {
    Matcher number = DAY_NUMBER.matcher(cell);
    return number.matches()
        && TITLE_OF_DATE.matcher(title).find()
        && DAY_ZERO
            .plusDays(Integer.parseInt(number.group(1)))
            .isAfter(LocalDate.ofInstant(now, ZoneOffset.UTC));
  }

  /**
   * Returns whether a cell can be read as a time after {@code now}. A date without a time of day
   * means the start of that day.
   *
   * @param zone supplies the time zone; it is called only if the result depends on the zone
   */
  static boolean isIn(String cell, Instant now, Supplier<ZoneId> zone) {
    if (cell.length() > MAX_LENGTH) {
      return false;
    }
    String text = cell.toLowerCase(Locale.ROOT);
    return FORMS.stream()
        .map(form -> form.matcher(text))
        .anyMatch(date -> date.matches() && isAfter(date, now, zone));
  }

  private static boolean isAfter(Matcher date, Instant now, Supplier<ZoneId> zone) {
    try {
      LocalDateTime local = local(date, now.atOffset(ZoneOffset.UTC).getYear());
      String offset = date.group("offset");
      if (offset != null) {
        return local.atZone(ZoneId.of(offset.toUpperCase(Locale.ROOT))).toInstant().isAfter(now);
      }
      return local.toInstant(ZoneOffset.MAX).isAfter(now)
          || (local.toInstant(ZoneOffset.MIN).isAfter(now)
              && local.atZone(zone.get()).toInstant().isAfter(now));
    } catch (DateTimeException _) {
      // The numbers are not a valid date in this order of day, month and year. Another form may
      // still match.
      return false;
    }
  }

  private static LocalDateTime local(Matcher date, int thisYear) {
    int year = number(date, "year");
    if (year < 100) {
      year += 2000 + year > thisYear + MAX_YEARS_AHEAD ? 1900 : 2000;
    }
    int named = MONTHS.indexOf(date.group("month")) + 1;
    String half = date.group("half");
    int hour = number(date, "hour");
    return LocalDateTime.of(
        year,
        named > 0 ? named : number(date, "month"),
        number(date, "day"),
        half == null ? hour : hour % 12 + (half.equals("pm") ? 12 : 0),
        number(date, "minute"));
  }

  private static int number(Matcher date, String group) {
    String digits = date.group(group);
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}
