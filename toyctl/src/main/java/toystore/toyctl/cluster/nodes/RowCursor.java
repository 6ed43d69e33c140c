package toystore.toyctl.cluster.nodes;

import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.ErrorText;

/**
 * Reads the orders or the journal records of a replica row by row. The cursor keeps at most two
 * pages in memory: the page that the caller reads, and the next page, which is fetched in the
 * background.
 */
public final class RowCursor<T> {
  interface Pages<T> {
    List<T> from(long number) throws IOException, InterruptedException;
  }

  private final Pages<T> pages;
  private final ToLongFunction<T> numberOf;
  private final long end;
  private Iterator<T> page = Collections.emptyIterator();
  private @Nullable FutureTask<List<T>> ahead;
  private long from;

  /**
   * Creates a cursor that begins at row number {@code first}.
   *
   * @param end the number of rows that the replica is known to have. A page beyond these rows is
   *     fetched only when the caller asks for it. A prefetch could come too early, before the
   *     replica has those rows
   */
  RowCursor(Pages<T> pages, ToLongFunction<T> numberOf, long first, long end) {
    this.pages = pages;
    this.numberOf = numberOf;
    this.end = end;
    readAhead(first);
  }

  private void readAhead(long number) {
    from = number;
    ahead = number < end ? new FutureTask<>(() -> pages.from(number)) : null;
    if (ahead != null) {
      Thread.startVirtualThread(ahead);
    }
  }

  /**
   * The next row, or null after the last row.
   *
   * @throws IOException if the row could not be read
   */
  public @Nullable T next() throws IOException, InterruptedException {
    if (!page.hasNext()) {
      List<T> rows = nextPage();
      if (rows.isEmpty()) {
        return null;
      }
      // Advance by at least the size of the page. Otherwise a corrupt number in the last row could
      // move the cursor back to rows that it has already returned.
      readAhead(Math.max(from + rows.size(), numberOf.applyAsLong(rows.getLast()) + 1));
      page = rows.iterator();
    }
    return page.next();
  }

  private List<T> nextPage() throws IOException, InterruptedException {
    try {
      return ahead == null ? pages.from(from) : ahead.get();
    } catch (ExecutionException e) {
      throw new IOException(ErrorText.reason(e), e);
    }
  }
}
