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
 * Reads every event once and in order; see {@link Sales#feed}. Store the id of each event together
 * with its effect, and begin after this id at the next start. Only one thread may use a feed.
 */
public final class Feed {
  private static final System.Logger LOG = System.getLogger(Feed.class.getName());

  /** After an answer of this length, more events probably wait. */
  private static final int LONG_PAGE_BYTES = 32 << 10;

  private final Calls calls;
  private final Queue<FeedEvent> fetched = new ArrayDeque<>();
  private @Nullable String after;

  /** The request for the page after {@link #after}, if it has begun early, and its limit. */
  private @Nullable FutureTask<ApiHttpClient.Response> ahead;

  private int limitAhead;

  Feed(Calls calls, @Nullable String after) {
    this.calls = calls;
    this.after = after;
  }

  /**
   * Waits for the next event, also for as long as the store is down. It logs each outage.
   *
   * @throws PlaceLostException if a restore has lost the last event, or the next one is archived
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
        // Random, so that readers which began together do not ask together.
        calls.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(250, 500)));
      }
    }
    return fetched.remove();
  }

  /**
   * Returns the next events without waiting for any. After an exception, the feed keeps its place.
   *
   * @param limit the largest number of events, at most {@link FeedEvent#MAX_PAGE}
   * @return an empty list only if the reader is up to date
   * @throws PlaceLostException if a restore has lost the last event, or the next one is archived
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
      // Also an empty page has a link, which turns "now" into a place.
      after = page.next() == null ? after : page.next();
      return page.items();
    } catch (StoreException e) {
      throw e.status() == 410 ? new PlaceLostException(path, e.failure()) : e;
    }
  }

  private static String path(@Nullable String after, int limit) {
    return Calls.query("/events", "after", after, "limit", limit);
  }

  /** A reader that is far behind lets the store read the next page while it decodes this one. */
  private Page<FeedEvent> readAheadAndDecode(ApiHttpClient.Response response, int limit)
      throws IOException {
    String next = Calls.next(response);
    FutureTask<ApiHttpClient.Response> request = null;
    if (next != null && response.body().length >= LONG_PAGE_BYTES) {
      // The program's headers may depend on its thread.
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

  /** The page that was requested early, or null if the feed must ask now. */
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
      // A failure that this call has waited for is its own. An earlier one may be over.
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
