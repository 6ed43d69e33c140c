package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.protocol.api.Added;
import toystore.protocol.api.PoolUse;

/**
 * New values for {@link SaleSetup}. Each field that is null stays as it is.
 *
 * @param opensAtMs milliseconds since 1970, or {@link #NO_TIME}
 */
public record SetupChange(
    @Nullable List<PoolUse> uses,
    @Nullable Long opensAtMs,
    @Nullable Long closesAtMs,
    @Nullable Boolean queue,
    @Nullable Integer pace,
    @Added @Nullable Description description)
    implements CborRecord {

  /** Removes a time. */
  public static final long NO_TIME = -1;

  public static final int MAX_PACE = 1_000_000;

  /** An evening sells for this long after its beginning, unless the seller gives another close. */
  private static final long EVENING_MS = Duration.ofHours(24).toMillis();

  /** Changes nothing. */
  public static final SetupChange NONE = new SetupChange(null, null, null, null, null);

  public SetupChange {
    description = Description.NONE.equals(description) ? null : description;
  }

  /** A change that leaves the description as it is. */
  public SetupChange(
      @Nullable List<PoolUse> uses,
      @Nullable Long opensAtMs,
      @Nullable Long closesAtMs,
      @Nullable Boolean queue,
      @Nullable Integer pace) {
    this(uses, opensAtMs, closesAtMs, queue, pace, null);
  }

  /** The description, also if it is empty. */
  public Description described() {
    return requireNonNullElse(description, Description.NONE);
  }

  public SetupChange with(Description other) {
    return new SetupChange(uses, opensAtMs, closesAtMs, queue, pace, other);
  }

  /**
   * This change with a close, if it makes or moves an evening and names no close. A close that the
   * seller has chosen stays, unless the evening is brought forward to more than a day before it.
   *
   * @param storedStartMs the pool's beginning before the change, or null
   * @param storedCloseMs its close before the change, or null
   */
  public SetupChange withDefaultClose(@Nullable Long storedStartMs, @Nullable Long storedCloseMs) {
    Long startMs = described().startsAtMs();
    if (closesAtMs != null
        || startMs == null
        || startMs == NO_TIME
        || startMs.equals(storedStartMs)) {
      return this;
    }
    boolean keepsClose =
        storedCloseMs != null
            && (storedStartMs == null
                || (storedCloseMs != storedStartMs + EVENING_MS
                    && (startMs > storedStartMs || storedCloseMs <= startMs + EVENING_MS)));
    return keepsClose ? this : withClose(startMs + EVENING_MS);
  }

  public SetupChange withClose(long closeMs) {
    return new SetupChange(uses, opensAtMs, closeMs, queue, pace, description);
  }
}
