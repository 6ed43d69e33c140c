package toystore.client;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.StoreResult;

/**
 * Signals that the store cannot produce a report for the whole requested range of days. The
 * exception says which days the store can report on.
 */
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

  /**
   * Returns the first day that has no archived orders, if the request failed because its range
   * includes archived orders (status 410). Otherwise returns null.
   */
  public @Nullable LocalDate firstDay() {
    return firstDay;
  }

  /**
   * Returns the last day up to which the report stays within the limit on rows, if the request
   * failed because of too many rows (status 400). Otherwise returns null.
   */
  public @Nullable LocalDate lastDay() {
    return lastDay;
  }
}
