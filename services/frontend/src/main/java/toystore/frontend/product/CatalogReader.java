package toystore.frontend.product;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import toystore.frontend.leader.CatalogPages;
import toystore.internal.call.CatalogCalls;
import toystore.internal.message.ProductReadRequest;
import toystore.internal.time.Deadline;
import toystore.node.metrics.BatchSizes;
import toystore.node.rpc.Batcher;
import toystore.node.rpc.LeaderClient;
import toystore.settings.StoreConfig;

/**
 * Reads products from the catalog leader. The catalog returns the published state of a product,
 * which leaves out a change until the change is durable and no cache can show the old state.
 * Queries that wait at the same time share one call.
 */
public final class CatalogReader implements AutoCloseable {
  private static final int LANES = 2;

  private final LeaderClient catalog;
  private final Duration timeout;
  private final DistributionSummary batchSizes;

  // A query may join a batch that waits, but not a batch that is in flight. The answer to a batch
  // in flight can describe a state from before the query began.
  private final Batcher<String, ProductReadRequest.Answer> reads;
  private final CatalogPages pages;

  public CatalogReader(LeaderClient catalog, StoreConfig config, MeterRegistry metrics) {
    this.catalog = catalog;
    this.timeout = config.http().requestDeadline();
    this.batchSizes = BatchSizes.of(metrics, "product_reads");
    int maxBatch = config.batch().maxSize();
    int maxQueued = config.batch().maxQueued();
    this.reads = new Batcher<>("product-reads", maxBatch, maxQueued, LANES, new ProductBatches());
    this.pages = new CatalogPages(catalog, config);
  }

  /** Returns the reader of pages and other uncached data. The queries for pools use it too. */
  public CatalogPages pages() {
    return pages;
  }

  /** Requests one product. Use {@link CatalogPages#await} to wait for the answer. */
  CompletableFuture<ProductReadRequest.Answer> read(String name) {
    return reads.submit(name);
  }

  /** Sends batches of queries for single products. Queries for the same name share one answer. */
  private final class ProductBatches implements Batcher.Send<String, ProductReadRequest.Answer> {
    @Override
    public List<ProductReadRequest.Answer> send(List<String> names) throws IOException {
      batchSizes.record(names.size());
      Map<String, Integer> positions = new LinkedHashMap<>();
      List<Integer> answerOfQuery = new ArrayList<>(names.size());
      for (String name : names) {
        answerOfQuery.add(positions.computeIfAbsent(name, _ -> positions.size()));
      }
      List<ProductReadRequest.Answer> answers = fetch(List.copyOf(positions.keySet()));
      return answerOfQuery.stream().map(answers::get).toList();
    }

    /**
     * Returns true, so that the batcher waits briefly for more queries. The catalog answers a batch
     * faster than the front end writes the HTTP responses. Without the wait, batches would stay
     * small, and their many calls would take the CPU time that the responses need.
     */
    @Override
    public boolean prefersLargeBatches() {
      return true;
    }

    @Override
    public boolean hasHighFixedCostIfSlow() {
      return true;
    }
  }

  private List<ProductReadRequest.Answer> fetch(List<String> names) throws IOException {
    List<ProductReadRequest.Answer> answers =
        catalog
            .ask(
                CatalogCalls.PRODUCT_READS.with(new ProductReadRequest(names)),
                Deadline.in(timeout))
            .answers();
    if (answers.size() != names.size()) {
      throw new IOException(
          "the catalog sent " + answers.size() + " answers to " + names.size() + " queries");
    }
    return answers;
  }

  @Override
  public void close() {
    reads.close();
    pages.close();
  }
}
