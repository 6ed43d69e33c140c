package toystore.settings;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the durations of all settings and options, such as 250ms, 1.5s, 5m, 12h and 1d. */
public final class Durations {
  /**
   * The syntax of a duration: a number of at most nine digits, and a unit. Only a number of seconds
   * may have a fraction, with at most six digits before the point and three after it. The reason
   * for these limits is that {@link #text} writes such a duration in milliseconds, and that text
   * must match this syntax too.
   */
  private static final Pattern FORM =
      Pattern.compile("(\\d{1,9}|\\d{1,6}\\.\\d{1,3}(?=s))(ms|s|m|h|d)");

  private Durations() {}

  /**
   * Parses the value of a setting. If the value is not a duration, the message of the {@link
   * ConfigException} begins with the name of the setting.
   */
  static Duration parse(String text, String key) {
    Duration duration = parse(text);
    if (duration == null) {
      throw new ConfigException(
          key
              + ": '"
              + text
              + "' is not a duration such as 100ms, 10s, 5m or 1d"
              + (text.matches("\\d{10}.*") ? ", with at most 9 digits" : ""));
    }
    return duration;
  }

  /** Parses a duration, or returns null if the text is not a duration. */
  public static @Nullable Duration parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      return null;
    }
    BigDecimal unit = BigDecimal.valueOf(millis(matcher.group(2)));
    return Duration.ofMillis(new BigDecimal(matcher.group(1)).multiply(unit).longValueExact());
  }

  private static long millis(String unit) {
    return switch (unit) {
      case "ms" -> 1;
      case "s" -> 1_000;
      case "m" -> 60_000;
      case "h" -> 3_600_000;
      default -> 86_400_000;
    };
  }

  /** Formats a duration in the largest unit in which it is a whole number. */
  static String text(Duration duration) {
    long ms = duration.toMillis();
    for (String unit : List.of("d", "h", "m", "s")) {
      long size = millis(unit);
      if (ms % size == 0) {
        return ms / size + unit;
      }
    }
    return ms + "ms";
  }
}
