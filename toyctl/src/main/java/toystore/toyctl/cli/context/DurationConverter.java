package toystore.toyctl.cli.context;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import toystore.settings.Durations;

/** Parses durations that have a unit, such as 500ms, 30s, 5m, 1h and 7d. */
public final class DurationConverter implements ITypeConverter<Duration> {
  /**
   * The longest accepted duration, 100 years. A limit is needed because deadlines are stored as
   * nanoseconds in a long.
   */
  private static final Duration LONGEST = Duration.ofDays(36_525);

  @Override
  public Duration convert(String text) {
    Duration duration = Durations.parse(text);
    if (duration == null) {
      throw new TypeConversionException(
          "'" + text + "' is not a duration such as 500ms, 30s, 5m, 7d");
    }
    if (duration.compareTo(LONGEST) > 0) {
      throw new TypeConversionException("'" + text + "' is longer than 100 years");
    }
    return duration;
  }
}
