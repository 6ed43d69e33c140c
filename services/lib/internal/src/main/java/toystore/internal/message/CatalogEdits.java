package toystore.internal.message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import toystore.internal.stored.catalog.Stock;

/**
 * The products and pools that were edited since a reader last asked, sorted as the API lists them.
 * An edit is any change that is not caused by a sale. The continuous backup reads these rows.
 *
 * @param mark the catalog's position after these edits, which the reader sends with its next
 *     request
 * @param index the index of the last entry of the catalog's Raft log that was applied when the rows
 *     were read
 * @param whole true if {@code rows} contains all products and pools, and not only the edited ones.
 *     This happens if the catalog does not recognise the mark that the reader sent
 */
public record CatalogEdits(Mark mark, long index, boolean whole, List<Stock> rows) {
  /**
   * A position in the catalog's sequence of edits. If two marks are equal, nothing was edited,
   * restocked, opened or closed between them.
   *
   * @param process the id of the replica's process that has counted the edits. The count is kept
   *     only in its memory
   * @param edits the number of edits that this process has counted
   * @param changes the number of changes in the products' change history
   */
  public record Mark(UUID process, long edits, long changes) {
    /** A mark that no catalog recognises, so a reader that sends it gets all rows. */
    public static final Mark NONE = new Mark(new UUID(0, 0), 0, 0);
  }

  /**
   * Merges these edits with the edits that were read next. A later row replaces an earlier row with
   * the same name.
   */
  public CatalogEdits then(CatalogEdits next) {
    if (next.whole) {
      return next;
    }
    Map<String, Stock> both = new LinkedHashMap<>();
    Stream.concat(rows.stream(), next.rows.stream()).forEach(row -> both.put(row.name(), row));
    return new CatalogEdits(next.mark, next.index, whole, List.copyOf(both.values()));
  }
}
