package toystore.toyctl.cli.context;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import toystore.settings.Durations;

/**
 * Parses the value of an option that is a time limit, shown as SECONDS in the help. The value can
 * have a unit, as in 2m. A number without a unit, such as 10 or 0.5, means seconds.
 */
public final class SecondsConverter implements ITypeConverter<Duration> {
  @Override
  public Duration convert(String text) {
    Duration limit = parse(text);
    if (limit == null || limit.isZero() || limit.compareTo(Duration.ofDays(1)) > 0) {
      throw new TypeConversionException(
          "'" + text + "' is not a number of seconds above 0 and up to 86400");
    }
    return limit;
  }

  private static @Nullable Duration parse(String text) {
    return Durations.parse(text.matches("[0-9.]+") ? text + "s" : text);
  }

  /**
   * Parses a duration that must be a whole number of seconds. Checking the allowed range is left to
   * the store.
   */
  public static final class Whole implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      Duration time = parse(text);
      if (time == null || time.toNanosPart() != 0 || time.toSeconds() > Integer.MAX_VALUE) {
        throw new TypeConversionException("'" + text + "' is not whole seconds such as 90 or 10m");
      }
      return (int) time.toSeconds();
    }
  }
}
