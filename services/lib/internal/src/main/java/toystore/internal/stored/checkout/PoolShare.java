package toystore.internal.stored.checkout;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.PoolUse;

/**
 * The units that a basket takes from one pool.
 *
 * @param units the sum over all lines
 */
public record PoolShare(String name, int units, List<Part> parts) {

  /** The most pools that one basket may use. This limits the size of a basket in the journal. */
  public static final int MAX_POOLS = 250;

  /**
   * Says that each unit of the basket's line at the index {@code line} takes {@code each} units of
   * the pool.
   */
  public record Part(int line, int each) {}

  /** Returns the pools that the product in one line used when the basket took its units. */
  public static List<PoolUse> usesOf(List<PoolShare> shares, int line) {
    return shares.stream()
        .flatMap(share ->
            share.parts.stream()
                .filter(part -> part.line == line)
                .map(part -> new PoolUse(share.name, part.each)))
        .toList();
  }

  /** Returns the size of the list for a {@link ByteBudget}. */
  public static int bytes(@Nullable List<PoolShare> shares) {
    return shares == null
        ? 0
        : shares.stream()
            .mapToInt(share -> ByteBudget.of(share.name) + 10 * share.parts.size())
            .sum();
  }
}
