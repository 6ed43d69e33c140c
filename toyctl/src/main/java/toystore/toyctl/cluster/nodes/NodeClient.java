package toystore.toyctl.cluster.nodes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiHttpClient;
import toystore.db.log.patience.Patience;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.CheckoutPaths;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.runtime.cluster.ProbeResult;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;

/** Sends requests to individual nodes, over the HTTP interface that nodes use internally. */
public final class NodeClient {
  private static final int PAGE = 2_000;

  private final PageDecoder<LoggedOrder> orders =
      new PageDecoder<>(in -> in.records(LoggedOrder.class));
  private final PageDecoder<JournalRecord> records =
      new PageDecoder<>(in -> in.record(JournalRecord.Page.class).records());
  private final ApiHttpClient http;
  private final StoreConfig config;
  private final StatusClient statuses;
  private final Patience patience = Patience.ofThisMachine();

  public NodeClient(ApiHttpClient http, StoreConfig config) {
    this(http, config, new StatusClient(config));
  }

  private NodeClient(ApiHttpClient http, StoreConfig config, StatusClient statuses) {
    this.http = http;
    this.config = config;
    this.statuses = statuses;
  }

  /**
   * A client for polls. Its status requests reuse connections, which spares the nodes handshakes.
   */
  public NodeClient polling(NodeCaller caller) {
    return new NodeClient(
        http,
        config,
        new StatusClient(
            config,
            (node, limit) ->
                caller.send(
                    config.url(node) + ApiPaths.STATUS, null, limit, SilentNodePolicy.NONE)));
  }

  /**
   * Requests the status of a node. If the request fails, this method returns a result that
   * describes the failure. On a crowded machine, it waits longer than the limit.
   */
  public ProbeResult probe(Node node, Duration limit) throws InterruptedException {
    return statuses.probe(node, patience.stretch(limit));
  }

  /** Requests the status of all nodes at the same time. The results have the order of the nodes. */
  public Map<Node, ProbeResult> probeAll(List<Node> nodes, Duration limit)
      throws InterruptedException {
    return ParallelTasks.forEach(nodes, node -> probe(node, limit));
  }

  /** Whether an order replica says that it differs from the majority. */
  public boolean differs(Node node, Duration limit) {
    return statuses.hashes(node, limit).filter(ReplicaHashes::differs).isPresent();
  }

  /**
   * Reads one page of a replica's order log.
   *
   * @param after the number of the last order before the page, or -1 for the first page
   * @param limit the largest number of orders in the page
   */
  public List<LoggedOrder> log(Node node, long after, int limit, Duration time)
      throws IOException, InterruptedException {
    ApiHttpClient.Response answer =
        ok(node, ApiPaths.LOG + "?view=stored&after=" + after + "&limit=" + limit, time);
    // Release 1.5.0 answers with JSON.
    return "application/cbor".equals(answer.header("Content-Type"))
        ? orders.rows(answer.body())
        : Json.fromJson(answer.body(), LoggedOrder.Page.class).orders();
  }

  /** Reads the next records of a replica's journal. The list is empty if it has no more. */
  public List<JournalRecord> journal(Node node, long from, Duration time)
      throws IOException, InterruptedException {
    String path = CheckoutPaths.JOURNAL + "?from=" + from;
    byte[] stored = ok(node, path + "&view=stored", time).body();
    try {
      return records.rows(stored);
    } catch (IOException _) {
      // The replica now decodes the records itself, and so learns that its file is damaged.
      return records.rows(ok(node, path, time).body());
    }
  }

  /**
   * Reads the orders of a replica from a number on.
   *
   * @param end the number of orders that the replica is known to have
   * @param time the limit for one page
   */
  public RowCursor<LoggedOrder> orders(Node node, long first, long end, Duration time) {
    return new RowCursor<>(
        from -> log(node, from - 1, PAGE, time), LoggedOrder::number, first, end);
  }

  /** Like {@link #orders}, for the journal. */
  public RowCursor<JournalRecord> records(Node node, long first, long end, Duration time) {
    return new RowCursor<>(from -> journal(node, from, time), JournalRecord::number, first, end);
  }

  /** Reads what an order replica knows about archived orders. */
  public ArchivedOrders archived(Node node, Duration time)
      throws IOException, InterruptedException {
    return Json.fromJson(ok(node, ApiPaths.ARCHIVE, time).body(), ArchivedOrders.class);
  }

  private ApiHttpClient.Response ok(Node node, String path, Duration limit)
      throws IOException, InterruptedException {
    ApiHttpClient.Response answer = get(node, path, limit);
    if (!answer.ok()) {
      throw new IOException(answer.errorMessage());
    }
    return answer;
  }

  /**
   * Sends a GET request.
   *
   * @return the answer, with any HTTP status; on some paths, only the leader answers with status
   *     200
   */
  public ApiHttpClient.Response get(Node node, String path, Duration limit)
      throws IOException, InterruptedException {
    return http.get(config.url(node) + path, limit);
  }

  /** Like {@link #get}, at the observe port. */
  public ApiHttpClient.Response getObserved(Node node, String path, Duration limit)
      throws IOException, InterruptedException {
    return http.get(config.observeUrl(node) + path, limit);
  }

  /** Sends a POST request with an empty body to the observe port. */
  public ApiHttpClient.Response postObserved(Node node, String path, Duration limit)
      throws IOException, InterruptedException {
    return http.post(config.observeUrl(node) + path, new byte[0], null, limit);
  }

  /** Sends a POST request with an empty body, and returns the answer, with any HTTP status. */
  public ApiHttpClient.Response post(Node node, String path, Duration limit)
      throws IOException, InterruptedException {
    return post(node, path, new byte[0], limit);
  }

  /** Sends a POST request with a JSON body, and returns the answer, with any HTTP status. */
  public ApiHttpClient.Response post(Node node, String path, byte[] json, Duration limit)
      throws IOException, InterruptedException {
    return http.post(config.url(node) + path, json, null, limit);
  }

  /** Asks the front ends why nobody can buy. Null if people can buy, or no front end answers. */
  public @Nullable String whyNobodyCanBuy(Duration limit) {
    for (Node frontEnd : config.nodes(Role.FRONTEND)) {
      try {
        byte[] state = get(frontEnd, ApiPaths.CLUSTER, limit).body();
        return Json.tree(state).at("/data/verdict/reason").textValue();
      } catch (IOException _) {
        // The next front end may answer.
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return null;
  }
}
