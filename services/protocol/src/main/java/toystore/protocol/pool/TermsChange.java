package toystore.protocol.pool;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.PoolUse;
import toystore.protocol.codec.CborRecord;

/**
 * New values for {@link SaleTerms}. Each field that is null stays as it is.
 *
 * @param opensAtMs milliseconds since 1970, or {@link #NO_TIME}
 */
public record TermsChange(
    @Nullable List<PoolUse> uses,
    @Nullable Long opensAtMs,
    @Nullable Long closesAtMs,
    @Nullable Boolean queue,
    @Nullable Integer pace)
    implements CborRecord {

  /** Removes a time. */
  public static final long NO_TIME = -1;

  public static final int MAX_PACE = 1_000_000;

  /** Changes nothing. */
  public static final TermsChange NONE = new TermsChange(null, null, null, null, null);
}
