package toystore.client;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.StoreResult;

/** Signals that the store cannot report on a whole range of days, and says which days it can. */
public final class ReportRangeException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final @Nullable LocalDate firstDay;
  private final @Nullable LocalDate lastDay;

  ReportRangeException(String what, StoreResult.Refused<?> refused) {
    super(what, refused);
    this.firstDay = day(refused.error().path("first_day"));
    this.lastDay = day(refused.error().path("last_day"));
  }

  private static @Nullable LocalDate day(JsonNode field) {
    return field.isString() ? LocalDate.parse(field.stringValue()) : null;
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
