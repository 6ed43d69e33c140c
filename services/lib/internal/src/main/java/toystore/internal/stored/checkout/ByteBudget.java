package toystore.internal.stored.checkout;

import org.jspecify.annotations.Nullable;

/**
 * Limits the size of a batch or a page to {@link #BYTES} bytes. The first item is always accepted,
 * even if it exceeds this limit. That is safe, because the largest item is a basket of about 600
 * kB. A message has room for such a basket and a full budget.
 */
public final class ByteBudget {
  public static final int BYTES = 256 << 10;

  /** An upper bound of the encoded size of a record or request, without its strings. */
  public static final int FIXED = 200;

  private long used;

  /**
   * Returns an upper bound of the encoded size of a string. The bound includes room for the numbers
   * that accompany a name in a basket's line, such as quantity and price.
   */
  public static int of(@Nullable String text) {
    return text == null ? 0 : 40 + 3 * text.length();
  }

  /** Adds an item of this size to the used bytes if it fits, and returns whether it fits. */
  public boolean tryAdd(int bytes) {
    boolean fits = used == 0 || used + bytes <= BYTES;
    used += fits ? bytes : 0;
    return fits;
  }
}
