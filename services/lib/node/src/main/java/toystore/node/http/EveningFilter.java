package toystore.node.http;

import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.SaleTimes;

/**
 * The query parameters that filter a list of pools or products by their evenings.
 *
 * @param dated true selects only the rows that belong to an evening, false only the other rows, and
 *     null all rows
 * @param fromMs the evening must begin at or after this time, in milliseconds since 1970; null for
 *     no bound
 * @param beforeMs the evening must begin before this time; null for no bound
 */
public record EveningFilter(
    @Nullable Boolean dated, @Nullable Long fromMs, @Nullable Long beforeMs) {
  public static final EveningFilter NONE = new EveningFilter(null, null, null);

  /** Reads the values of the parameters dated, starts_from and starts_before. */
  public static EveningFilter of(
      @Nullable String dated, @Nullable String from, @Nullable String before) {
    if (dated != null && !dated.equals("true") && !dated.equals("false")) {
      throw ApiException.badRequest("dated must be true or false");
    }
    EveningFilter filter =
        new EveningFilter(
            dated == null ? null : Boolean.valueOf(dated),
            time("starts_from", from),
            time("starts_before", before));
    if (filter.hasTimes() && "false".equals(dated)) {
      throw ApiException.badRequest(
          "starts_from and starts_before select evenings, so leave out dated=false");
    }
    return filter;
  }

  private static @Nullable Long time(String name, @Nullable String text) {
    if (text == null || text.equals(SaleTimes.NONE)) {
      return null;
    }
    // Also accept a time zone offset without a colon, such as +0100. The generated Python client
    // writes this form in a query.
    return SaleTimes.parse(name, text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
  }

  public boolean hasTimes() {
    return fromMs != null || beforeMs != null;
  }

  public boolean includes(long startMs) {
    return (fromMs == null || startMs >= fromMs) && (beforeMs == null || startMs < beforeMs);
  }
}
