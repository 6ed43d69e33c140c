package toystore.frontend.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import toystore.client.Deadline;
import toystore.client.http.NodeCaller;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.node.http.CheapRead;
import toystore.node.limit.Bulkhead;
import toystore.node.limit.Cost;
import toystore.node.limit.CostlyWork;
import toystore.protocol.api.ApiException;
import toystore.protocol.message.NodeReply;

/**
 * Reads orders from any order replica that answers. Any replica can answer, because orders never
 * change.
 */
public final class OrderReader {
  /** If a replica does not answer within this time, the reader asks the next replica. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

  private static final long PAUSE_MS = 20;

  /** Otherwise a crowd would take all connections to a replica, and its calls would time out. */
  private static final int MAX_CHEAP_READS = 16;

  private final NodeCaller caller;
  private final Supplier<StoreConfig> settings;
  private final Predicate<Node> silent;
  private final Duration timeout;
  private final AtomicInteger nextFirst = new AtomicInteger();
  private final CostlyWork costly = new CostlyWork("large reads");

  /** One for each replica, so that a silent one blocks no calls to the others. */
  private final Map<String, Bulkhead> cheapReads = new ConcurrentHashMap<>();

  /**
   * @param settings returns the present settings, whose order replicas can change
   * @param silent returns whether a replica has not answered lately. It is then asked last
   */
  public OrderReader(NodeCaller caller, Supplier<StoreConfig> settings, Predicate<Node> silent) {
    this.silent = silent;
    this.caller = caller;
    this.settings = settings;
    this.timeout = settings.get().http().requestDeadline();
  }

  /** Returns the body of the answer to {@link #get}, or throws the error of the replica. */
  public byte[] read(String path) throws IOException, InterruptedException {
    return NodeErrors.bodyOfGet(path, get(path));
  }

  /** Makes the answer for a client from that of a replica. */
  @FunctionalInterface
  public interface Conversion<T> {
    T from(byte[] body) throws IOException;
  }

  /**
   * Like {@link #read}, for a client's query that may be costly. It then waits here for its turn,
   * where it occupies no connection to a replica. The turn includes the conversion.
   */
  public <T> T readInTurn(String path, Conversion<T> conversion) throws Exception {
    Deadline deadline = Deadline.in(timeout);
    NodeReply cheap = get(CheapRead.of(path), deadline, true);
    int bytes = CheapRead.costIn(cheap);
    return costly.run(
        new Cost(path, bytes),
        deadline,
        () ->
            conversion.from(
                NodeErrors.bodyOfGet(path, bytes == 0 ? cheap : get(path, deadline, false))));
  }

  /**
   * Sends a GET request to one order replica after another until a replica answers.
   *
   * @throws ApiException with status 503 if no replica answers in time
   */
  public NodeReply get(String path) throws InterruptedException {
    return get(path, Deadline.in(timeout), false);
  }

  private NodeReply get(String path, Deadline deadline, boolean limited)
      throws InterruptedException {
    List<String> urls = nextUrls();
    Throwable last = null;
    for (int i = 0; !deadline.passed(); i++) {
      String replica = urls.get(i % urls.size());
      try {
        NodeReply reply =
            limited
                ? cheapReads
                    .computeIfAbsent(replica, _ -> new Bulkhead(MAX_CHEAP_READS, "reads"))
                    .run(() -> attempt(replica + path, deadline))
                : attempt(replica + path, deadline);
        if (reply.status() < 500) {
          return reply;
        }
        last = new IOException(replica + path + " answered " + reply.status());
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        last = e;
      }
      if (i % urls.size() == urls.size() - 1) {
        Thread.sleep(Math.min(PAUSE_MS, deadline.left().toMillis()));
      }
    }
    throw new ApiException(503, "no order replica can answer now", last);
  }

  private NodeReply attempt(String url, Deadline deadline) throws Exception {
    Duration limit = deadline.atMost(ATTEMPT_TIMEOUT);
    CompletableFuture<NodeReply> call = caller.call(url, null, limit);
    try {
      return call.get(limit.toMillis() + 1, TimeUnit.MILLISECONDS);
    } finally {
      call.cancel(true);
    }
  }

  /** The replicas in the order in which one read asks them. Those that answer take turns. */
  private List<String> nextUrls() {
    StoreConfig config = settings.get();
    List<String> answering = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Node node : config.nodes(Role.ORDER)) {
      (silent.test(node) ? others : answering).add(config.url(node));
    }
    Collections.rotate(answering, nextFirst.getAndDecrement());
    answering.addAll(others);
    return answering;
  }
}
