package toystore.toyctl.cluster.verify;

import static java.util.Objects.requireNonNullElse;
import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.CatalogCalls;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Reads the stock of all products, and other facts, from the leader of the catalog. */
public final class StockReader {
  private static final Duration POLL = Duration.ofMillis(50);

  /** The time limit for one request. After this time, the reader asks the next catalog node. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  private final List<Node> catalogs;
  private final NodeClient client;

  public StockReader(StoreConfig config, NodeClient client) {
    this(config.nodes(Role.CATALOG), client);
  }

  /**
   * Creates a reader that asks these catalog replicas one after another, until the leader answers.
   */
  public StockReader(List<Node> catalogs, NodeClient client) {
    this.catalogs = catalogs;
    this.client = client;
  }

  /** The current stock, or null if no catalog leader answered before the deadline. */
  public Stock.@Nullable Report read(Deadline deadline) throws InterruptedException {
    return ask(CatalogCalls.STOCK.with(NOTHING), deadline);
  }

  /** The answer to a request, or null if no catalog leader answered before the deadline. */
  public <T> @Nullable T ask(CallRequest<?, T> request, Deadline deadline)
      throws InterruptedException {
    while (true) {
      int refused = 0;
      for (Node node : catalogs) {
        try {
          return client.ask(node, request, deadline.atMost(REQUEST_TIMEOUT));
        } catch (ConnectException _) {
          refused++;
        } catch (IOException _) {
          // The request is retried until the deadline.
        }
      }
      if (deadline.passed() || refused == catalogs.size()) {
        return null;
      }
      deadline.pause(POLL);
    }
  }

  /**
   * Waits until no hold is open, and returns the stock. A hold is units that the catalog sets aside
   * while a request is decided. Stops waiting if the deadline passes. Also stops if the sum of
   * held, reserved and sold units increases, because clients are then still buying.
   *
   * @param records the number of journal records that the catalog must have applied to the stock
   * @return the stock, or null if no catalog leader answered before the deadline
   */
  Stock.@Nullable Report readWithoutHolds(long records, Deadline deadline)
      throws InterruptedException {
    Stock.Report last = read(deadline);
    while (last != null && last.records() < records) {
      deadline.pause(POLL);
      last = deadline.passed() ? null : read(deadline);
    }
    while (last != null && held(last) > 0 && !deadline.passed()) {
      deadline.pause(POLL);
      Stock.Report next = read(deadline);
      if (next == null) {
        // A read just before the deadline has almost no time and may get no answer. In that case,
        // return the previous report.
        return deadline.passed() ? last : null;
      }
      boolean clientsAreBuying = heldAndSold(next) > heldAndSold(last);
      last = next;
      if (clientsAreBuying) {
        return last;
      }
    }
    return last;
  }

  /**
   * Waits until each of these products has been seen without an open hold at least once. The
   * catalog has then recorded the outcome of all earlier purchases of these products. Unlike {@link
   * #readWithoutHolds}, this method keeps waiting while clients are buying.
   *
   * @param records the number of journal records that the catalog should have applied to the stock
   * @return the last stock that was read, even if the deadline has passed
   */
  public Stock.Report awaitSettled(
      Stock.Report first, Collection<String> products, long records, Deadline deadline)
      throws InterruptedException {
    Set<String> unsettled = new HashSet<>(products);
    Stock.Report last = first;
    while (true) {
      last.stock().stream().filter(s -> s.held() == 0).map(Stock::name).forEach(unsettled::remove);
      if ((unsettled.isEmpty() && last.records() >= records) || deadline.passed()) {
        return last;
      }
      deadline.pause(POLL);
      last = requireNonNullElse(read(deadline), last);
    }
  }

  static long held(Stock.Report report) {
    return report.stock().stream().mapToLong(Stock::held).sum();
  }

  private static long heldAndSold(Stock.Report report) {
    return report.stock().stream().mapToLong(stock -> stock.stocked() - stock.onHand()).sum();
  }
}
