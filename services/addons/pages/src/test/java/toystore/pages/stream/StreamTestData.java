package toystore.pages.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoded;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiException;
import toystore.internal.http.ShortProduct;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.node.http.NodeRoutes;
import toystore.protocol.api.Price;
import toystore.protocol.api.Restore;
import toystore.runtime.cluster.ClusterState;
import toystore.runtime.cluster.LastAnswer;
import toystore.runtime.cluster.NodeAnswer;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.StoreConfig;

/** A store in memory, which answers the reads of the streams. */
public final class StreamTestData implements StreamSources {
  private final StoreConfig config;
  private final List<Restore> restores = new ArrayList<>();
  private long orders;
  private long archived;
  private long quantity = 100;
  private boolean available = true;
  private String deadNode = "";
  private String name = "Tux {}";
  private int reads;
  private int clusterReads;

  public StreamTestData(StoreConfig config) {
    this.config = config;
  }

  synchronized void place(long count) {
    orders += count;
    quantity -= count;
  }

  /** Loses all orders except the first ones. */
  synchronized void restore(long kept, long timeMs) {
    orders = kept;
    restores.add(new Restore(kept, timeMs));
  }

  @Override
  public synchronized List<Restore> restores() {
    return List.copyOf(restores);
  }

  synchronized void setAvailable(boolean answers) {
    available = answers;
  }

  /** Changes the product in all orders. */
  synchronized void rename(String product) {
    name = product;
  }

  synchronized void kill(String node) {
    deadNode = node;
  }

  static NodeStatus status(
      String node,
      String role,
      String condition,
      @Nullable String leader,
      @Nullable Long term,
      @Nullable Long orders) {
    return new NodeStatus(
        node,
        role,
        condition,
        "toy-store",
        leader,
        term,
        null,
        null,
        orders,
        null,
        null,
        null,
        1,
        1,
        0,
        NodeDetails.NONE);
  }

  /** How many times the streams have read something. */
  synchronized int reads() {
    return reads;
  }

  /** How many of these reads concerned the state of the nodes. */
  synchronized int clusterReads() {
    return clusterReads;
  }

  synchronized int otherReads() {
    return reads - clusterReads;
  }

  private void read() {
    reads++;
    if (!available) {
      throw ApiException.unavailable("no order replica can answer now");
    }
  }

  /** Places orders, and archives all of them except the last one. */
  synchronized void placeAndArchive(int count) {
    orders += count;
    archived = orders - 1;
  }

  @Override
  public synchronized byte[] read(CallRequest<?, ? extends Encoded<?>> request) {
    var range = (OrderCalls.OrderRange) request.value();
    read();
    long from;
    long to;
    if (range.newest() > 0) {
      from = Math.max(0, orders - range.newest());
      to = orders;
    } else {
      from = range.after() == null ? archived : range.after() + 1;
      if (from < archived) {
        throw ApiException.archived(from, archived);
      }
      to = Math.min(orders, from + range.limit());
    }
    return LongStream.range(from, to)
        .mapToObj(n -> "{\"number\":" + n + ",\"name\":\"" + name + "\",\"quantity\":1}")
        .collect(Collectors.joining(",", "{\"data\":[", "]}"))
        .getBytes(UTF_8);
  }

  @Override
  public synchronized List<ShortProduct.Versioned> products(@Nullable String after, int limit) {
    read();
    return after != null
        ? List.of()
        : List.of(
            new ShortProduct.Versioned(
                new ShortProduct("Tux", new Price(1_599), quantity), 1_000 - quantity),
            new ShortProduct.Versioned(new ShortProduct("Fox", new Price(100), 5), 1));
  }

  @Override
  public synchronized ClusterState cluster() {
    clusterReads++;
    read();
    List<NodeAnswer> answers = new ArrayList<>();
    for (var node : config.nodes()) {
      boolean order = node.name().startsWith("order");
      String leader = deadNode.equals("order-3") ? "order-2" : "order-3";
      NodeStatus status =
          status(
              node.name(),
              order ? (node.name().equals(leader) ? "leader" : "follower") : node.name(),
              "ready",
              order ? leader : node.name(),
              order ? (leader.equals("order-3") ? 1L : 2L) : null,
              order ? orders : null);
      answers.add(
          new NodeAnswer(
              node,
              node.name().equals(deadNode)
                  ? new ProbeResult.Refused()
                  : new ProbeResult.Answered(status),
              1,
              0L));
    }
    long nowMs = System.currentTimeMillis();
    return ClusterState.of(
            config,
            "frontend",
            nowMs,
            answers,
            deadNode.isEmpty() ? Map.of() : Map.of(deadNode, new LastAnswer(nowMs, null, null)))
        .withCheckouts(new NodeDetails.Purchases(3, 40));
  }

  /** Streams of this store that read and write ten times as often as those of a front end. */
  EventStreams streams(EventStreams.Limits limits) {
    return new EventStreams(this, limits, usual -> usual.dividedBy(10));
  }

  /** Starts the streams, and returns their routes. */
  static NodeRoutes routesOf(EventStreams streams) {
    streams.start();
    return new NodeRoutes()
        .get("/cluster", streams::clusterState)
        .get("/streams/orders", streams::allOrders)
        .get("/streams/products", streams::products)
        .get("/streams/cluster", streams::cluster)
        .get("/streams", streams::topics);
  }
}
