package toystore.settings;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses durations such as 250ms, 10s, 5m, 12h and 1d. */
public final class Durations {
  private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");

  private Durations() {}

  /**
   * Parses the value of a setting. If the value is not a duration, the message of the {@link
   * ConfigException} begins with the key of the setting.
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

  /** Returns null if the text is not a duration. */
  public static @Nullable Duration parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      return null;
    }
    long amount = Long.parseLong(matcher.group(1));
    return switch (matcher.group(2)) {
      case "ms" -> Duration.ofMillis(amount);
      case "s" -> Duration.ofSeconds(amount);
      case "m" -> Duration.ofMinutes(amount);
      case "h" -> Duration.ofHours(amount);
      default -> Duration.ofDays(amount);
    };
  }

  /** Writes a duration in the largest unit that divides it. */
  static String text(Duration duration) {
    long ms = duration.toMillis();
    for (String unit : List.of("d", "h", "m", "s")) {
      long size = parse("1" + unit, unit).toMillis();
      if (ms % size == 0) {
        return ms / size + unit;
      }
    }
    return ms + "ms";
  }
}
