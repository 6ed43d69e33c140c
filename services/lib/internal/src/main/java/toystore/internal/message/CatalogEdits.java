package toystore.internal.message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import toystore.internal.stored.catalog.Stock;

/**
 * The products and pools that have changed otherwise than by a sale, in the order of listings.
 *
 * @param index the entry of the catalog's log after which they were read
 * @param whole whether these are all rows, because the catalog does not know the reader's mark
 */
public record CatalogEdits(Mark mark, long index, boolean whole, List<Stock> rows) {
  /**
   * While the mark stays the same, nothing is edited, restocked, opened or closed.
   *
   * @param process names the run of the replica that has counted the edits
   * @param changes the number of recorded changes of products
   */
  public record Mark(UUID process, long edits, long changes) {
    /** A mark that no catalog knows. */
    public static final Mark NONE = new Mark(new UUID(0, 0), 0, 0);
  }

  /** These edits together with the next ones. */
  public CatalogEdits then(CatalogEdits next) {
    if (next.whole) {
      return next;
    }
    Map<String, Stock> both = new LinkedHashMap<>();
    Stream.concat(rows.stream(), next.rows.stream()).forEach(row -> both.put(row.name(), row));
    return new CatalogEdits(next.mark, next.index, whole, List.copyOf(both.values()));
  }
}
