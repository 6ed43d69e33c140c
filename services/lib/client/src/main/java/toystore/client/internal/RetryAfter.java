package toystore.client.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the header Retry-After. The store sends seconds, and a proxy may send a date. */
final class RetryAfter {
  /**
   * The upper limit of the wait. A much longer time would overflow a long when it is converted to
   * nanoseconds.
   */
  private static final long MAX_SECONDS = 999_999_999;

  private RetryAfter() {}

  /**
   * Returns the time to wait, or null if the header is missing or invalid.
   *
   * @param header the value of the header Retry-After
   * @param date the value of the response's header Date. If Retry-After contains a date, the wait
   *     is measured from this value, because this host's clock can differ from the sender's
   */
  static @Nullable Duration in(@Nullable String header, @Nullable String date) {
    if (header != null && header.matches("[0-9]+")) {
      return Duration.ofSeconds((long) Math.min(Double.parseDouble(header), (double) MAX_SECONDS));
    }
    Instant end = instant(header);
    if (end == null) {
      return null;
    }
    Instant now = Objects.requireNonNullElseGet(instant(date), Instant::now);
    Duration time = end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
    return time.toSeconds() < MAX_SECONDS ? time : Duration.ofSeconds(MAX_SECONDS);
  }

  private static @Nullable Instant instant(@Nullable String text) {
    try {
      return text == null ? null : DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
    } catch (DateTimeParseException e) {
      return null;
    }
  }
}
