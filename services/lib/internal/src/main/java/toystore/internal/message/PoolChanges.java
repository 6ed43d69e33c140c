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
 * The messages with which the order leader keeps its copy of the catalog's <em>shared rows</em> up
 * to date. The shared rows are the pools, and the products that use a pool or have ever used one
 * (docs/internals/design/pools.md).
 */
public final class PoolChanges {

  private PoolChanges() {}

  /**
   * Asks the catalog leader for the shared rows that have changed since the previous page.
   *
   * @param epoch the {@link Page#epoch} of the previous page, or null to get all shared rows
   * @param after the {@link Page#last} of the previous page
   * @param current whether the answer must be linearizable. If so, the catalog first waits until it
   *     has checked its stock against the order log. It also opens and closes all sales whose
   *     opening or closing time has passed
   * @param asked the names of additional rows that the order leader wants, even if they are not
   *     shared. Before the catalog answers, it makes sure that no front end can still show an older
   *     state of these rows
   * @param contended whether a waiting checkout cannot get its turn until open holds are decided.
   *     If so, the catalog asks the order leader for the outcomes of its older open holds sooner
   *     than usual
   * @param lengths the lengths of all queues that are not empty, or null if this request does not
   *     report them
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
   * A page of the shared rows that have changed. Its size is limited by one {@link ByteBudget}.
   *
   * @param epoch the id of the sequence in which the catalog numbers its changes. If it differs
   *     from the epoch in the request, the requested change number is invalid, and the catalog
   *     sends all shared rows from the beginning
   * @param last the number of the last change that this page covers
   * @param complete whether this is the final page. After it, the order leader's copy is a
   *     consistent snapshot of the shared rows
   * @param asked the rows from {@link Since#asked} that exist and are not shared. Only the final
   *     page contains them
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
     * @return the rows named in {@code asked} that exist and are not shared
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

    /** Makes the next read empty the copy and fetch all shared rows again. */
    public void rewind() {
      epoch = null;
    }
  }
}
