package toystore.internal.stored.catalog;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.protocol.api.ProductChange;

/** Reads and writes the times at which a sale opens and closes. */
public final class SaleTimes {

  /** The text that a request sends instead of a time, to remove the stored time. */
  public static final String NONE = ProductChange.NO_TIME;

  private static final Instant END = Instant.parse("9999-12-31T23:59:59.999Z");

  private SaleTimes() {}

  /**
   * Reads an RFC 3339 time, and rounds it up to a millisecond.
   *
   * @return milliseconds since 1970, or {@link SetupChange#NO_TIME}
   * @throws ApiException with status 400 if the text is no such time
   */
  public static long parse(String field, String text) {
    if (text.equals(NONE)) {
      return SetupChange.NO_TIME;
    }
    Instant time;
    try {
      time = OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException e) {
      throw new ApiException(
          400,
          field + " must be a time with an offset, such as 2027-01-08T10:00:00+01:00, or none",
          e);
    }
    if (time.isBefore(Instant.EPOCH) || time.isAfter(END)) {
      throw ApiException.badRequest(field + " must be in the years 1970 to 9999");
    }
    return time.plusNanos(999_999).toEpochMilli();
  }

  /**
   * Formats a time in UTC. Returns {@link #NONE} for {@link SetupChange#NO_TIME}, and null for
   * null.
   */
  public static @Nullable String format(@Nullable Long timeMs) {
    return timeMs == null
        ? null
        : timeMs == SetupChange.NO_TIME ? NONE : Instant.ofEpochMilli(timeMs).toString();
  }
}
