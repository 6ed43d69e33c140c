package toystore.replica;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;

/**
 * Fetches missing rows page by page from another member of the group, and installs each page (adds
 * its rows to this replica). The next page is fetched while one page is installed, so at most two
 * pages are in memory.
 *
 * <p>All pages of one install come from the same member. If that member does not respond, the
 * install fails with an {@link IOException}. If the leader changes during an install, the
 * replicated log interrupts the thread that installs the pages, and the install also fails with an
 * {@link IOException}.
 *
 * <p>The log position of the replica changes only with the last page. A restore installs a backup
 * in the same way.
 *
 * @param <K> the type of the sort key by which the rows are ordered; a page contains the rows after
 *     a given sort key
 * @param <P> the type of a page of rows
 */
public final class MissedStateFetcher<K, P extends MissedStateFetcher.Page<K>> {
  /** The maximum number of rows in a page. Each page is written in one transaction. */
  public static final int PAGE_ROWS = 5_000;

  /** A page: rows of another member in the order of their sort keys. */
  public interface Page<K> {
    /** Whether the other member has no rows after this page. */
    boolean complete();

    /** The sort key of the last row in this page, or null if the page has no rows. */
    @Nullable K lastKey();
  }

  /** Requests a page from a member. */
  @FunctionalInterface
  public interface Source<K, P> {
    /** Returns the first rows after a sort key, at most {@link #PAGE_ROWS} rows. */
    P fetch(String member, K after) throws IOException;
  }

  /**
   * Checks that the rows of a page follow on from the rows that this replica already has, and
   * stores the page durably.
   */
  @FunctionalInterface
  public interface Installer<P> {
    /** Installs a page. Returns the log position that this replica has after the installation. */
    LogPosition install(P page) throws IOException;
  }

  private final Source<K, P> source;

  public MissedStateFetcher(Source<K, P> source) {
    this.source = source;
  }

  /**
   * Fetches all pages after a sort key from a member, and installs them.
   *
   * @return the log position of this replica's state after the last page
   * @throws IOException if a page cannot be fetched, if a page does not continue this replica's
   *     state, or if the thread is interrupted
   */
  public LogPosition installAll(String member, K after, Installer<P> installer) throws IOException {
    try (Prefetch prefetch = new Prefetch(member)) {
      P page = source.fetch(member, after);
      while (!page.complete()) {
        K last = page.lastKey();
        if (last == null) {
          throw new IOException(member + " has more rows but sent an empty page");
        }
        prefetch.start(last);
        var _ = installer.install(page);
        page = prefetch.await();
      }
      return installer.install(page);
    }
  }

  /** Fetches the next page in a virtual thread. */
  private final class Prefetch implements AutoCloseable {
    private final String member;
    private @Nullable FutureTask<P> page;
    private @Nullable Thread thread;

    Prefetch(String member) {
      this.member = member;
    }

    void start(K after) {
      FutureTask<P> task = new FutureTask<>(() -> source.fetch(member, after));
      page = task;
      thread = Thread.ofVirtual().name("missed-state").start(task);
    }

    P await() throws IOException {
      FutureTask<P> task = page;
      if (task == null) {
        throw new IllegalStateException("no prefetch was started");
      }
      try {
        return task.get();
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause
            ? cause
            : new IOException("cannot fetch missed rows from " + member, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while fetching missed rows from " + member, e);
      }
    }

    /** Interrupts a fetch whose page is no longer needed. */
    @Override
    public void close() {
      Thread fetching = thread;
      if (fetching != null) {
        fetching.interrupt();
      }
    }
  }
}
