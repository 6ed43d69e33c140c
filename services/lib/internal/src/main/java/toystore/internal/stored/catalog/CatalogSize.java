package toystore.internal.stored.catalog;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.PoolUse;

/**
 * Estimates and limits the total size of a store's products and pools, in bytes. The limit exists
 * because a replica that catches up, a backup and {@code toyctl verify} each fetch all products and
 * pools in one answer, which can have at most 64 MiB.
 */
public final class CatalogSize {
  public static final long MAX_BYTES = 50_000_000;

  private static final int ROW_BYTES = 200;
  private static final int SETUP_BYTES = 200;
  private static final int USE_BYTES = 25;

  private CatalogSize() {}

  /**
   * Estimates the length of a product or pool in JSON, without its description.
   *
   * @param uses the pools that the product uses, or null for a product that has no sale setup. The
   *     list is empty for a pool, and for a product whose setup has no pools
   */
  public static long of(String name, @Nullable List<PoolUse> uses) {
    long bytes = ROW_BYTES + (long) ofText(name);
    if (uses != null) {
      bytes += SETUP_BYTES;
      for (PoolUse use : uses) {
        bytes += USE_BYTES + ofText(use.name());
      }
    }
    return bytes;
  }

  /**
   * Returns the length of a text in JSON, in bytes. The length includes the escapes for quotation
   * marks, backslashes, and each half of a surrogate pair.
   */
  static int ofText(@Nullable String text) {
    int bytes = 0;
    for (int i = 0; text != null && i < text.length(); i++) {
      char c = text.charAt(i);
      bytes +=
          Character.isSurrogate(c) ? 6 : c >= 0x800 ? 3 : c > '~' || c == '"' || c == '\\' ? 2 : 1;
    }
    return bytes;
  }

  /** Estimates the length of a product or pool that is about to be added. */
  public static long of(String name, boolean pool, @Nullable SetupChange setup) {
    return of(name, usesAfter(pool ? List.of() : null, setup))
        + (setup == null ? 0 : setup.described().bytes());
  }

  /**
   * Returns the pools that a row uses after a change of its sale setup, in the form that {@link
   * #of(String, List)} expects.
   */
  public static @Nullable List<PoolUse> usesAfter(
      @Nullable List<PoolUse> uses, @Nullable SetupChange change) {
    return change == null
        ? uses
        : requireNonNullElse(change.uses(), requireNonNullElse(uses, List.of()));
  }

  /** Estimates the length of an existing product or pool. Returns 0 for null. */
  public static long of(@Nullable Article row) {
    return row == null
        ? 0
        : of(row.name(), row.terms() == null ? null : row.saleSetup().uses())
            + row.saleSetup().described().bytes();
  }

  /** Returns the error message for a seller whose products and pools would exceed the limit. */
  public static String refusal(long bytes) {
    return "the products and pools would take %d bytes, and a store can have at most %d, retired ones included; let products use fewer pools, or pools with shorter names, or shorten the titles"
        .formatted(bytes, MAX_BYTES);
  }
}
