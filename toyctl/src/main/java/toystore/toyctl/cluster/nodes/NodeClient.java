package toystore.toyctl.cluster.nodes;

import static java.util.Objects.requireNonNullElse;
import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.db.log.patience.Patience;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.call.OrderCalls;
import toystore.internal.call.RefusedCallException;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.NodeReply;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.cluster.ProbeResult;
import toystore.runtime.cluster.StatusClient;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ParallelTasks;

/** Makes the calls of toyctl to individual nodes. */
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
   * Returns a client for repeated polling. Its status requests reuse connections, which saves the
   * nodes a handshake for each request.
   */
  public NodeClient polling(NodeCaller caller) {
    return new NodeClient(http, config, StatusClient.over(config, caller));
  }

  /**
   * Requests the status of a node. If the request fails, this method returns a result that
   * describes the failure. On an overloaded machine, it waits longer than {@code limit}.
   */
  public ProbeResult probe(Node node, Duration limit) throws InterruptedException {
    return statuses.probe(node, patience.stretch(limit));
  }

  /** Requests the status of all nodes at the same time. The results have the order of the nodes. */
  public Map<Node, ProbeResult> probeAll(List<Node> nodes, Duration limit)
      throws InterruptedException {
    return ParallelTasks.forEach(nodes, node -> probe(node, limit));
  }

  /** Returns whether an order replica reports that its data differ from those of the majority. */
  public boolean differs(Node node, Duration limit) {
    return statuses.hashes(node, limit).filter(ReplicaHashes::differs).isPresent();
  }

  /**
   * Reads one page of the orders that a replica stores.
   *
   * @param after the number of the last order before the page, or -1 for the first page
   * @param limit the largest number of orders in the page
   */
  public List<LoggedOrder> log(Node node, long after, int limit, Duration time)
      throws IOException, InterruptedException {
    return orders.rows(
        ask(node, OrderCalls.STORED_LOG.with(new OrderCalls.Rows(after, limit)), time).bytes());
  }

  /** Reads the next records of a replica's journal. The list is empty if it has no more. */
  public List<JournalRecord> journal(Node node, long from, Duration time)
      throws IOException, InterruptedException {
    var next = new OrderCalls.Records(from);
    byte[] stored = ask(node, OrderCalls.STORED_JOURNAL.with(next), time).bytes();
    try {
      return records.rows(stored);
    } catch (IOException _) {
      // The stored bytes cannot be decoded. Ask again with the call that makes the replica decode
      // the records itself, so that the replica detects the damage in its H2 file.
      return ask(node, OrderCalls.JOURNAL.with(next), time).records();
    }
  }

  /**
   * Returns a cursor over the orders of a replica, beginning with order number {@code first}.
   *
   * @param end the number of orders that the replica is known to have
   * @param time the time limit for reading one page
   */
  public RowCursor<LoggedOrder> orders(Node node, long first, long end, Duration time) {
    return new RowCursor<>(
        from -> log(node, from - 1, PAGE, time), LoggedOrder::number, first, end);
  }

  /**
   * Returns a cursor over the journal records of a replica. The parameters are those of {@link
   * #orders}.
   */
  public RowCursor<JournalRecord> records(Node node, long first, long end, Duration time) {
    return new RowCursor<>(from -> journal(node, from, time), JournalRecord::number, first, end);
  }

  /** Reads the summary that an order replica keeps of its archived orders. */
  public ArchivedOrders archived(Node node, Duration time)
      throws IOException, InterruptedException {
    return ask(node, OrderCalls.ARCHIVED.with(NOTHING), time);
  }

  /**
   * Makes a call to one node, and returns its answer.
   *
   * @throws RefusedCallException if the node replies with an error
   */
  public <A> A ask(Node node, CallRequest<?, A> request, Duration limit)
      throws IOException, InterruptedException {
    String url = NodeCalls.url(config, node, request.call()) + request.address();
    ApiHttpClient.Response reply =
        request.call().transport() == Call.Transport.GET
            ? http.get(url, limit)
            : http.post(url, requireNonNullElse(request.body(), new byte[0]), null, limit);
    return request.answerIn(new NodeReply(reply.status(), reply.body(), null));
  }

  /**
   * Returns the state of all nodes as a front end reports it for the public request {@code GET
   * /cluster}.
   */
  public JsonNode cluster(Node frontEnd, Duration limit) throws IOException, InterruptedException {
    return Json.tree(http.get(config.url(frontEnd) + ApiPaths.CLUSTER, limit).body()).path("data");
  }

  /**
   * Asks the front ends why the store cannot sell. Returns null if the store can sell, or if no
   * front end answers.
   */
  public @Nullable String whyNobodyCanBuy(Duration limit) {
    for (Node frontEnd : config.nodes(Role.FRONTEND)) {
      try {
        return cluster(frontEnd, limit).at("/verdict/reason").stringValue(null);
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
