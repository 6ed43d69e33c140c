package toystore.toyctl.cli.terms;

import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.productfile.TimeText;
import toystore.productfile.UsesText;
import toystore.protocol.api.FullProduct;
import toystore.protocol.api.PoolUse;
import toystore.protocol.pool.SaleTimes;
import toystore.protocol.pool.TermsChange;

/** Pools, sale times and queues in the forms of the API and of people. */
public final class TermsWords {
  private TermsWords() {}

  /** The fields of a change in the API; only those that the terms set. */
  public static Map<String, Object> fields(TermsChange terms) {
    Map<String, Object> fields = new HashMap<>();
    fields = with(fields, "uses", terms.uses());
    fields = with(fields, "opens_at", SaleTimes.format(terms.opensAtMs()));
    fields = with(fields, "closes_at", SaleTimes.format(terms.closesAtMs()));
    return with(with(fields, "queue", terms.queue()), "pace", terms.pace());
  }

  /** What the terms set, such as {@code opens_at 2030-01-31T10:00:00+01:00} and {@code pace 5}. */
  public static List<String> words(TermsChange terms) {
    List<String> words = new ArrayList<>();
    if (terms.uses() != null) {
      words.add("uses " + UsesText.format(terms.uses()));
    }
    if (terms.opensAtMs() != null) {
      words.add("opens_at " + local(terms.opensAtMs()));
    }
    if (terms.closesAtMs() != null) {
      words.add("closes_at " + local(terms.closesAtMs()));
    }
    if (terms.queue() != null) {
      words.add("queue " + (terms.queue() ? "yes" : "no"));
    }
    if (terms.pace() != null) {
      words.add("pace " + terms.pace());
    }
    return words;
  }

  public static String local(long timeMs) {
    return TimeText.format(timeMs, ZoneId.systemDefault());
  }

  /** A time of the API in the local zone, or null for null. */
  public static @Nullable String local(@Nullable String time) {
    return time == null ? null : local(ms(time));
  }

  /** A time of the API, or {@link TermsChange#NO_TIME} for null. */
  public static long ms(@Nullable String time) {
    return time == null ? TermsChange.NO_TIME : Instant.parse(time).toEpochMilli();
  }

  /** Whether a product uses a pool or has a sale time. */
  public static boolean hasTerms(FullProduct product) {
    return !uses(product).isEmpty() || product.opensAt() != null || product.closesAt() != null;
  }

  public static List<PoolUse> uses(FullProduct product) {
    return requireNonNullElse(product.uses(), List.of());
  }

  /** Adds a field to those of a change, unless its value is null. */
  public static Map<String, Object> with(
      Map<String, Object> fields, String name, @Nullable Object value) {
    Map<String, Object> all = new HashMap<>(fields);
    if (value != null) {
      all.put(name, value);
    }
    return all;
  }
}
