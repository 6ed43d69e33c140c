package toystore.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.ApiJson;
import toystore.protocol.api.FeedEvent;

/**
 * A reader of the store's feed, which returns every event once and in order; see {@link
 * Sales#feed}. Store the id of each event together with the result of processing it, and resume
 * after this id when your program restarts. Only one thread may use a {@code Feed}.
 */
public final class Feed {
  private static final System.Logger LOG = System.getLogger(Feed.class.getName());

  /**
   * The size from which a response counts as large. After a large response, more events are
   * probably waiting, so the next page is prefetched.
   */
  private static final int LONG_PAGE_BYTES = 32 << 10;

  private final Calls calls;
  private final Queue<FeedEvent> fetched = new ArrayDeque<>();
  private @Nullable String after;

  /**
   * The prefetch of the page after {@link #after}, or null if there is none. {@link #limitAhead} is
   * the page size that the prefetch requested.
   */
  private @Nullable FutureTask<ApiHttpClient.Response> ahead;

  private int limitAhead;

  Feed(Calls calls, @Nullable String after) {
    this.calls = calls;
    this.after = after;
  }

  /**
   * Waits for the next event, and returns it. If the store is down, this method logs a warning and
   * keeps waiting.
   *
   * @throws PlaceLostException if a restore has lost the last event that was read, or the next
   *     event is archived
   * @throws StoreException if the store refuses the request, or the client is closed
   */
  public FeedEvent take() throws InterruptedException {
    boolean warned = false;
    while (fetched.isEmpty()) {
      try {
        fetched.addAll(poll(FeedEvent.MAX_PAGE));
        warned = false;
      } catch (StoreException e) {
        if (!e.temporary() || !calls.pause(Duration.ZERO)) {
          throw e;
        }
        if (!warned) {
          LOG.log(System.Logger.Level.WARNING, "the feed waits for the store: " + e.getMessage());
        }
        warned = true;
      }
      if (fetched.isEmpty()) {
        // The pause is random, so that readers that started together do not poll together.
        calls.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(250, 500)));
      }
    }
    return fetched.remove();
  }

  /**
   * Returns the next events, without waiting for new events to occur. After an exception, the
   * cursor is unchanged, so the call can be repeated.
   *
   * @param limit the largest number of events, at most {@link FeedEvent#MAX_PAGE}
   * @return the events. The list is empty only if the reader is up to date
   * @throws PlaceLostException if a restore has lost the last event that was read, or the next
   *     event is archived
   */
  public List<FeedEvent> poll(int limit) throws InterruptedException {
    if (!fetched.isEmpty()) {
      List<FeedEvent> first = fetched.stream().limit(limit).toList();
      first.forEach(event -> fetched.remove());
      return first;
    }
    String path = path(after, limit);
    try {
      Page<FeedEvent> page = pageAhead(limit);
      if (page == null || page.items().isEmpty()) {
        page = calls.get(path, response -> readAheadAndDecode(response, limit));
      }
      // Even an empty page has a link to the next page. If the reader began with the cursor "now"
      // (the end of the feed), the cursor in that link replaces "now" with a fixed position.
      after = page.next() == null ? after : page.next();
      return page.items();
    } catch (StoreException e) {
      throw e.status() == 410 ? new PlaceLostException(path, e.failure()) : e;
    }
  }

  private static String path(@Nullable String after, int limit) {
    return Calls.query("/events", "after", after, "limit", limit);
  }

  /**
   * Decodes a page. If the page is large, the reader is probably far behind, so this method first
   * starts fetching the next page in the background.
   */
  private Page<FeedEvent> readAheadAndDecode(ApiHttpClient.Response response, int limit)
      throws IOException {
    String next = Calls.next(response);
    FutureTask<ApiHttpClient.Response> request = null;
    if (next != null && response.body().length >= LONG_PAGE_BYTES) {
      // Get the program's custom headers on the calling thread, because they may depend on
      // thread-local state.
      Map<String, String> headers = calls.headers(null);
      request =
          new FutureTask<>(() -> calls.with(() -> headers).get(path(next, limit), whole -> whole));
      Thread thread = new Thread(request, "toystore-feed");
      thread.setDaemon(true);
      thread.start();
    }
    Page<FeedEvent> page = page(response);
    ahead = request;
    limitAhead = limit;
    return page;
  }

  /**
   * Returns the prefetched page, or null if there is no usable prefetch and the caller must send a
   * new request.
   */
  private @Nullable Page<FeedEvent> pageAhead(int limit) throws InterruptedException {
    FutureTask<ApiHttpClient.Response> request = ahead;
    ahead = null;
    if (request == null || limit != limitAhead) {
      return null;
    }
    boolean old = request.isDone();
    try {
      return readAheadAndDecode(request.get(), limit);
    } catch (ExecutionException e) {
      // Report the failure if it occurred while this call was waiting. If the prefetch had failed
      // earlier, the cause may be gone, so let the caller send a new request.
      if (!old && e.getCause() instanceof StoreException failure) {
        throw failure;
      }
      return null;
    } catch (IOException e) {
      return null;
    }
  }

  private static Page<FeedEvent> page(ApiHttpClient.Response response) throws IOException {
    List<FeedEvent> events = ApiJson.list(response.data(), FeedEvent.class);
    return new Page<>(events, events.isEmpty() ? Calls.next(response) : events.getLast().id());
  }
}
