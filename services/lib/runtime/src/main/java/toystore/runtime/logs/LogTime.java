package toystore.runtime.logs;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats timestamps for log files and for the output of commands, for example {@code 2026-12-24
 * 10:00:00.000+01:00}.
 */
public final class LogTime {
  private static final DateTimeFormatter FORM =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSxxx", Locale.ROOT);

  private LogTime() {}

  public static String text(Instant time, ZoneId zone) {
    return FORM.format(time.atZone(zone));
  }

  /** Formats the time in the default time zone of this process. */
  public static String text(Instant time) {
    return text(time, ZoneId.systemDefault());
  }
}
