package toystore.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Json;

/** Signals that the store cannot report on a whole range of days, and says which days it can. */
public final class ReportRangeException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final @Nullable LocalDate firstDay;
  private final @Nullable LocalDate lastDay;

  private ReportRangeException(
      String message,
      StoreResult.Failed<?> failure,
      @Nullable LocalDate firstDay,
      @Nullable LocalDate lastDay) {
    super(message, failure);
    this.firstDay = firstDay;
    this.lastDay = lastDay;
  }

  /** The exception for a report that has failed, given the body of the last response. */
  static StoreException orOther(String message, StoreResult.Failed<?> failure, byte[] body) {
    try {
      JsonNode error = Json.tree(body).path("error");
      LocalDate first = day(error.path("first_day"));
      LocalDate last = day(error.path("last_day"));
      return first == null && last == null
          ? new StoreException(message, failure)
          : new ReportRangeException(message, failure, first, last);
    } catch (IOException | DateTimeException e) {
      return new StoreException(message, failure);
    }
  }

  private static @Nullable LocalDate day(JsonNode field) {
    return field.isTextual() ? LocalDate.parse(field.textValue()) : null;
  }

  /** If the range reaches into archived orders (status 410): the first day that does not. */
  public @Nullable LocalDate firstDay() {
    return firstDay;
  }

  /** If the report would have too many rows (status 400): the last day up to which it has not. */
  public @Nullable LocalDate lastDay() {
    return lastDay;
  }
}
