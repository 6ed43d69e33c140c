package toystore.productfile;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;

/**
 * A sale time that a person has written, such as {@code 2030-01-31 10:00}. The year must come
 * first, because a date such as 01/02 is ambiguous. The time of day is required, because a date
 * without it may be the result of a spreadsheet dropping the time.
 *
 * @param ms milliseconds since 1970, or {@link SetupChange#NO_TIME}
 * @param isLocal whether the text had no offset from UTC
 */
public record TimeText(long ms, boolean isLocal) {
  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(\\d{4}-\\d\\d-\\d\\d)[T\\h]\\h*(\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)"
              + "\\h*(Z|(?:UTC|GMT)(?:[-+]0?0(?::?00)?)?|[-+]\\d\\d(?::?\\d\\d)?)?");

  /**
   * Reads a time, or the word "none".
   *
   * @param zone supplies the time zone; it is called only for a time without an offset
   * @throws IllegalArgumentException if the text is not a valid time, or is a local time that a
   *     change of the clocks skips or repeats
   */
  public static TimeText parse(String text, Supplier<ZoneId> zone) {
    if (text.equalsIgnoreCase(SaleTimes.NONE)) {
      return new TimeText(SetupChange.NO_TIME, false);
    }
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw new IllegalArgumentException(
          "'"
              + (text.length() > 40 ? text.substring(0, 40) + "…" : text)
              + "' is not a time like 2030-01-31T10:00+01:00, or none; a spreadsheet does not"
              + " rewrite this form");
    }
    try {
      LocalDateTime local = LocalDateTime.parse(time.group(1) + "T" + time.group(2));
      String given = time.group(3);
      ZoneOffset offset =
          given == null
              ? onlyOffset(local, zone.get())
              : Character.isLetter(given.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(given);
      return new TimeText(
          SaleTimes.parse("a time", local.atOffset(offset).toString()), given == null);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("there is no day or time '" + text + "'", e);
    } catch (ApiException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static ZoneOffset onlyOffset(LocalDateTime local, ZoneId zone) {
    List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
    if (offsets.size() == 1) {
      return offsets.getFirst();
    }
    throw new IllegalArgumentException(
        offsets.isEmpty()
            ? "the clocks of %s skip %s; choose another time, or add an offset"
                .formatted(zone, local)
            : "the clocks of %s show %s twice; write %s or %s"
                .formatted(
                    zone, local, local.atOffset(offsets.get(0)), local.atOffset(offsets.get(1))));
  }

  /**
   * Formats a time like {@link Instant#toString}, but as the local time of a zone, with its offset.
   */
  public static String format(Instant time, ZoneId zone) {
    ZoneOffset offset = zone.getRules().getOffset(time);
    return time.plusSeconds(offset.getTotalSeconds()).toString().replace("Z", offset.getId());
  }

  /**
   * Formats a time as the local time of a zone, with its offset. Returns "none" for {@link
   * SetupChange#NO_TIME}.
   */
  public static String format(long ms, ZoneId zone) {
    return ms == SetupChange.NO_TIME
        ? SaleTimes.NONE
        : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(Instant.ofEpochMilli(ms).atZone(zone));
  }
}
