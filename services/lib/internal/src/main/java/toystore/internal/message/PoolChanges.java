package toystore.internal.message;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;

/**
 * The messages with which the order leader keeps a copy of the <em>shared rows</em>: the pools, and
 * the products that use one or have ever used one (docs/internals/design/pools.md).
 */
public final class PoolChanges {

  private PoolChanges() {}

  /**
   * Asks for the shared rows that have changed.
   *
   * @param epoch the epoch of the last page, or null
   * @param after the value of {@code last} in that page
   * @param current whether the answer must be linearizable, with the stock compared with the order
   *     log and all due sale times logged
   * @param asked names of other rows, which are published before the answer
   * @param contended whether a turn waits for open holds, so that the old ones are doubtful
   * @param lengths all queues in which somebody waits, or null if this request does not tell
   */
  public record Since(
      @Nullable UUID epoch,
      long after,
      boolean current,
      List<String> asked,
      boolean contended,
      @Nullable List<Length> lengths)
      implements CborRecord {}

  /** The number of checkouts in the queue of a pool. */
  public record Length(String pool, int waiting) {}

  /**
   * The rows that have changed, within one {@link ByteBudget}.
   *
   * @param epoch names the catalog's numbering of changes. If it is another one than in the
   *     request, the page begins with the first of all shared rows
   * @param complete whether the copy equals one state of the catalog after this page
   * @param asked those of the asked rows that exist and are not shared; only in a complete page
   */
  public record Page(UUID epoch, long last, boolean complete, List<Stock> rows, List<Stock> asked)
      implements CborRecord {}

  /** Sends one request to the catalog leader. */
  @FunctionalInterface
  public interface Source {
    Page changes(Since since, Deadline deadline) throws IOException;
  }

  /** Keeps one copy of the shared rows current. Not thread-safe. */
  public static final class Reader {
    private final Source catalog;
    private final Runnable clear;
    private final Consumer<Stock> put;
    private @Nullable UUID epoch;
    private long last;

    /** Creates a reader that empties its copy with {@code clear}, and fills it with {@code put}. */
    public Reader(Source catalog, Runnable clear, Consumer<Stock> put) {
      this.catalog = catalog;
      this.clear = clear;
      this.put = put;
    }

    /**
     * Reads all changes into the copy; see {@link Since} for the parameters.
     *
     * @return those of the asked rows that exist and are not shared
     */
    public List<Stock> read(
        boolean current,
        List<String> asked,
        boolean contended,
        @Nullable List<Length> lengths,
        Deadline deadline)
        throws IOException {
      Page page;
      do {
        page =
            catalog.changes(new Since(epoch, last, current, asked, contended, lengths), deadline);
        if (!page.epoch().equals(epoch)) {
          clear.run();
        }
        page.rows().forEach(put);
        epoch = page.epoch();
        last = page.last();
      } while (!page.complete());
      return page.asked();
    }

    /** Lets the next read begin with the first of all rows. */
    public void rewind() {
      epoch = null;
    }
  }
}
