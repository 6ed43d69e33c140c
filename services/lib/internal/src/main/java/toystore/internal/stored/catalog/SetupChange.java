package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.protocol.api.Added;
import toystore.protocol.api.PoolUse;

/**
 * A change of a {@link SaleSetup}. A field that is null leaves the stored value as it is.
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

  /** The value of a time field that removes the stored time. */
  public static final long NO_TIME = -1;

  public static final int MAX_PACE = 1_000_000;

  /**
   * The default time from the start of an evening until its sale closes. The seller can set another
   * closing time.
   */
  private static final long EVENING_MS = Duration.ofHours(24).toMillis();

  /** The change that leaves every field as it is. */
  public static final SetupChange NONE = new SetupChange(null, null, null, null, null);

  public SetupChange {
    description = Description.NONE.equals(description) ? null : description;
  }

  /** Creates a change that leaves the description as it is. */
  public SetupChange(
      @Nullable List<PoolUse> uses,
      @Nullable Long opensAtMs,
      @Nullable Long closesAtMs,
      @Nullable Boolean queue,
      @Nullable Integer pace) {
    this(uses, opensAtMs, closesAtMs, queue, pace, null);
  }

  /** Returns the change of the description, or {@link Description#NONE} if there is none. */
  public Description described() {
    return requireNonNullElse(description, Description.NONE);
  }

  public SetupChange with(Description other) {
    return new SetupChange(uses, opensAtMs, closesAtMs, queue, pace, other);
  }

  /**
   * Returns this change with the default closing time added, if it gives an evening a new start
   * time but no closing time. By default, the sale closes 24 hours after the evening starts.
   *
   * <p>If the evening already has a closing time that the seller has chosen, it keeps that time.
   * There is one exception: the evening moves to an earlier start, and the chosen closing time
   * would be more than 24 hours after that start. The default then replaces the chosen time.
   *
   * @param storedStartMs the evening's start time before the change, or null
   * @param storedCloseMs the evening's closing time before the change, or null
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
