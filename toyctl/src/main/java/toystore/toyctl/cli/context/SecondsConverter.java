package toystore.toyctl.cli.context;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import toystore.settings.Durations;

/**
 * Parses time limits that are numbers of seconds, such as 10 and 0.5, or have a unit, as 2m has.
 */
public final class SecondsConverter implements ITypeConverter<Duration> {
  private static final double MAX_SECONDS = 86_400;

  @Override
  public Duration convert(String text) {
    // The pattern rejects other forms that Java accepts as a number, such as NaN, 1f and 0x1p3.
    double seconds =
        text.matches("[0-9]{1,6}(\\.[0-9]{1,3})?")
            ? Double.parseDouble(text)
            : secondsWithUnit(text);
    if (seconds <= 0 || seconds > MAX_SECONDS) {
      throw new TypeConversionException(
          "'" + text + "' is not a number of seconds above 0 and up to 86400");
    }
    return Duration.ofMillis(Math.round(seconds * 1000));
  }

  private static double secondsWithUnit(String text) {
    Duration duration = Durations.parse(text);
    return duration == null ? 0 : duration.toMillis() / 1e3;
  }

  /** Parses whole seconds, with or without a unit. The store checks their range. */
  public static final class Whole implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (text.matches("[-+]?[0-9]{1,9}")) {
        return Integer.valueOf(text);
      }
      double seconds = secondsWithUnit(text);
      if (seconds == 0 || seconds != (int) seconds) {
        throw new TypeConversionException("'" + text + "' is not whole seconds such as 90 or 10m");
      }
      return (int) seconds;
    }
  }
}
