package toystore.node.http;

import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.SaleTimes;

/**
 * The parameters that select pools and products by their evenings.
 *
 * @param dated whether a row must belong to an evening, or must not
 * @param fromMs the earliest beginning, in milliseconds since 1970
 * @param beforeMs the first beginning that is too late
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
    // In a query, the generated Python client writes the offset without its colon.
    return SaleTimes.parse(name, text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
  }

  public boolean hasTimes() {
    return fromMs != null || beforeMs != null;
  }

  public boolean includes(long startMs) {
    return (fromMs == null || startMs >= fromMs) && (beforeMs == null || startMs < beforeMs);
  }
}
