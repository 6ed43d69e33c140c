package toystore.frontend.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls.Listing;
import toystore.internal.call.Encoded;
import toystore.internal.http.ApiException;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.LeaderClient;
import toystore.settings.StoreConfig;

/**
 * Reads uncached data from the catalog leader, such as pages of products or pools, with a bounded
 * number of concurrent calls. Equal queries that wait at the same time share one call. A query
 * never joins a call that is already in flight, because that call's answer could be older than the
 * query.
 */
public final class CatalogPages implements AutoCloseable {
  private static final int LANES = 2;

  /**
   * The maximum number of queued queries that one thread fetches as a batch. The limit bounds the
   * memory that the fetched pages occupy.
   */
  private static final int MAX_PAGES = 16;

  /**
   * The largest number of rows of a short page. Short pages have their own queue, so they never
   * wait behind longer pages.
   */
  private static final int SHORT_PAGE = 100;

  private final LeaderClient catalog;
  private final Duration timeout;
  private final ReadBatches batches;
  private final Batcher<CallRequest<?, ?>, NodeReply> singleReads;
  private final Batcher<CallRequest<?, ?>, ListingPage> shortPages;
  private final Batcher<CallRequest<?, ?>, ListingPage> longPages;

  public CatalogPages(LeaderClient catalog, StoreConfig config) {
    this.catalog = catalog;
    this.timeout = config.http().requestDeadline();
    int maxQueued = config.batch().maxQueued();
    this.batches = new ReadBatches(catalog::exchange, config.batch());
    this.singleReads =
        new Batcher<>(
            "single-reads", MAX_PAGES, maxQueued, LANES, reads -> fetchEach(reads, reply -> reply));
    this.shortPages = new Batcher<>("product-pages", MAX_PAGES, maxQueued, LANES, this::fetchPages);
    // Only one thread fetches long pages, so that the catalog has a core left for other requests.
    this.longPages = new Batcher<>("long-pages", MAX_PAGES, maxQueued, 1, this::fetchPages);
  }

  /**
   * Returns the response body of a read that is not paged, such as that of a single pool. Throws
   * the catalog's error if the read fails.
   */
  public byte[] one(CallRequest<?, ? extends Encoded<?>> read)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    NodeReply reply = read.call().has(Call.Option.BATCHED) ? batches.attempt(read, deadline) : null;
    if (reply == null) {
      reply = await(singleReads.submit(read), deadline);
    }
    return read.answerForClient(reply).bytes();
  }

  /** Returns a page of products or pools, or throws the error of the catalog. */
  public ListingPage page(
      Call<Listing, ? extends Encoded<?>> call,
      @Nullable String after,
      int limit,
      ListFilter filter)
      throws IOException, InterruptedException {
    var request = call.with(filter.listing(after, limit));
    // A filtered query is treated as long, because a filter can make the catalog scan all rows.
    boolean isLong = limit > SHORT_PAGE || !filter.equals(ListFilter.NONE);
    ListingPage page =
        await((isLong ? longPages : shortPages).submit(request), Deadline.in(timeout));
    var _ = request.answerForClient(page.reply());
    return page;
  }

  /**
   * Waits for an answer of the catalog.
   *
   * @throws ApiException with status 503 if the catalog does not answer before the deadline
   */
  public static <T> T await(CompletableFuture<T> answer, Deadline deadline)
      throws InterruptedException {
    try {
      return deadline.await(answer);
    } catch (TimeoutException e) {
      throw new ApiException(503, "the catalog does not answer", e);
    } catch (ExecutionException e) {
      throw unavailable(e);
    }
  }

  private static RuntimeException unavailable(ExecutionException e) {
    return switch (e.getCause()) {
      case ApiException known -> known;
      case OverloadedException overloaded -> overloaded;
      case null, default -> new ApiException(503, "the catalog does not answer", e);
    };
  }

  private List<ListingPage> fetchPages(List<CallRequest<?, ?>> requests) throws IOException {
    return fetchEach(requests, ListingPage::of);
  }

  /** Sends the requests to the catalog one after the other. Equal requests share one call. */
  private <T> List<T> fetchEach(
      List<CallRequest<?, ?>> requests, OrderReader.Conversion<NodeReply, T> reading)
      throws IOException {
    Map<CallRequest<?, ?>, T> answers = new HashMap<>();
    for (CallRequest<?, ?> request : new LinkedHashSet<>(requests)) {
      answers.put(request, reading.from(catalog.exchange(request, Deadline.in(timeout))));
    }
    return requests.stream().map(answers::get).toList();
  }

  @Override
  public void close() {
    batches.close();
    singleReads.close();
    shortPages.close();
    longPages.close();
  }
}
