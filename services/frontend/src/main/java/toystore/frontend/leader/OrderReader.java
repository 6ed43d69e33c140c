package toystore.frontend.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.Call;
import toystore.internal.call.CallRequest;
import toystore.internal.call.RefusedCallException;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.node.overload.Bulkhead;
import toystore.node.overload.Cost;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.settings.ReplicationSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * Sends reads to whichever order replica answers.
 *
 * <p>Any replica can answer correctly. Before it answers, a replica waits until it has applied all
 * committed Raft entries. This wait is the <em>read barrier</em>. A read that returns only orders
 * can do without the barrier, because orders never change.
 */
public final class OrderReader implements AutoCloseable {
  /** If a replica does not answer within this time, the reader asks the next replica. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

  /**
   * How long a replica stays at the end of the list of replicas to try, after it has timed out or
   * answered slowly. A quick answer from the replica ends this period early.
   */
  private static final Duration AVOIDED_FOR = Duration.ofSeconds(5);

  private static final long PAUSE_MS = 20;

  /**
   * The largest number of cheap, unbatched client reads that may be in flight to one replica.
   * Without this limit, many clients could occupy all connections to the replica, and calls to it
   * would time out.
   */
  private static final int MAX_CHEAP_READS = 16;

  private final NodeCaller caller;
  private final Supplier<StoreConfig> settings;
  private final Predicate<Node> silent;
  private final Supplier<@Nullable String> leader;
  private final Duration timeout;
  private final AtomicInteger nextFirst = new AtomicInteger();
  private final Bulkhead costly = new Bulkhead("large reads");

  /**
   * The limits on concurrent cheap reads, by replica URL. Each replica has its own limit, so that a
   * replica that does not answer blocks no reads from the other replicas.
   */
  private final Map<String, Bulkhead> cheapReads = new ConcurrentHashMap<>();

  /**
   * The slow or unresponsive replicas by URL, each with the time until which reads try it last.
   * Without this map, a costly read could wait for an unresponsive replica until the timeout. That
   * would also delay the costly reads that are queued behind it, because only a few may run at
   * once.
   */
  private final Map<String, Deadline> avoided = new ConcurrentHashMap<>();

  private final ReadBatches batches;

  /**
   * The URL of the replica that answered most recently. A costly read asks this replica first,
   * because it is known to answer.
   */
  private volatile @Nullable String answeredLast;

  /**
   * Creates a reader.
   *
   * @param settings returns the current settings, in which the set of order replicas can change
   * @param silent returns whether a replica has recently failed to answer. Such a replica is asked
   *     last
   * @param leader returns the name of the order leader, or null if it is not known
   */
  public OrderReader(
      NodeCaller caller,
      Supplier<StoreConfig> settings,
      Predicate<Node> silent,
      Supplier<@Nullable String> leader) {
    this.leader = leader;
    this.silent = silent;
    this.caller = caller;
    this.settings = settings;
    this.timeout = settings.get().http().requestDeadline();
    this.batches = new ReadBatches(this::sendBatch, settings.get().batch());
  }

  /**
   * Sends a batch of reads to a replica, which is chosen round-robin. With the Ratis engine, the
   * leader is asked first instead, because its read barrier is cheaper. The leader needs only a
   * round of heartbeats, whereas a follower needs a new Raft entry that all replicas write to disk.
   */
  private NodeReply sendBatch(CallRequest<?, ?> batch, Deadline deadline)
      throws InterruptedException {
    boolean leaderFirst = settings.get().replication().engine() == ReplicationSettings.Engine.RATIS;
    String preferred = leaderFirst ? firstUrl(node -> node.name().equals(leader.get())) : null;
    return send(batch, nextUrls(preferred), deadline, false);
  }

  private @Nullable String firstUrl(Predicate<Node> wanted) {
    StoreConfig config = settings.get();
    return config.nodes(Role.ORDER).stream()
        .filter(wanted)
        .findFirst()
        .map(config::url)
        .orElse(null);
  }

  /**
   * Sends one read to one replica after another, until a replica answers.
   *
   * @throws ApiException the error of the replica, or status 503 if none answers in time
   */
  public <A> A read(CallRequest<?, A> read) throws IOException, InterruptedException {
    return read.answerForClient(send(read, nextUrls(null), Deadline.in(timeout), false));
  }

  /** Converts a replica's answer into the answer for the client. */
  @FunctionalInterface
  public interface Conversion<A, T> {
    T from(A answer) throws IOException;
  }

  /**
   * Like {@link #read}, but for a client's query, which is first sent in a batch with other
   * queries.
   *
   * <p>A replica answers this first attempt only if the query is cheap. Otherwise it replies that
   * the query is too costly. The query then waits in this front end, which runs only a few costly
   * reads at once, and is finally sent alone. While it waits, it occupies no connection to a
   * replica. A costly read counts as running until {@code conversion} has finished.
   */
  public <A, T> T readForClient(CallRequest<?, A> read, Conversion<A, T> conversion)
      throws Exception {
    Deadline deadline = Deadline.in(timeout);
    NodeReply cheap = batches.attempt(read, deadline);
    if (cheap == null) {
      cheap = send(read.ifCheap(), nextUrls(null), deadline, true);
    }
    if (cheap.status() != CallRequest.TOO_COSTLY) {
      return conversion.from(read.answerForClient(cheap));
    }
    return costly.run(
        new Cost(read.address(), Json.tree(cheap.body()).at("/error/requested").asInt(0)),
        deadline,
        () ->
            conversion.from(
                read.answerForClient(send(read, nextUrls(answeredLast), deadline, false))));
  }

  /**
   * Like {@link #read}, but for one of the many reads of a long job. Always asks the same follower
   * first. That follower's JIT compiler has then already compiled the code for these reads. A
   * follower is chosen because purchases do not have to wait if its JVM pauses.
   */
  public <A> A readFromFollower(CallRequest<?, A> read, Deadline deadline)
      throws IOException, InterruptedException {
    String follower = firstUrl(node -> !node.name().equals(leader.get()) && !silent.test(node));
    return read.answerForClient(send(read, nextUrls(follower), deadline, false));
  }

  private NodeReply send(
      CallRequest<?, ?> read, List<String> urls, Deadline deadline, boolean limited)
      throws InterruptedException {
    Throwable last = null;
    for (int i = 0; !deadline.passed(); i++) {
      String replica = urls.get(i % urls.size());
      try {
        NodeReply reply =
            limited
                ? cheapReads
                    .computeIfAbsent(replica, _ -> new Bulkhead(MAX_CHEAP_READS, "reads"))
                    .run(() -> attempt(replica, read, deadline))
                : attempt(replica, read, deadline);
        if (reply.status() < 500 || reply.status() == RefusedCallException.NOT_UPGRADED) {
          answeredLast = replica;
          return reply;
        }
        last = new IOException(replica + read.call().path() + " answered " + reply.status());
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

  private NodeReply attempt(String replica, CallRequest<?, ?> read, Deadline deadline)
      throws IOException, InterruptedException {
    Duration timeout = caller.patience().stretch(ATTEMPT_TIMEOUT);
    // An attempt counts as slow if it takes half of the timeout or more. That includes an attempt
    // that times out, so the code below need not recognise the exception with which the NodeCaller
    // reports a timeout.
    Deadline slow = Deadline.in(timeout.dividedBy(2));
    try {
      NodeReply reply =
          caller.exchange(replica, read, deadline.atMost(timeout), SilentNodePolicy.NONE);
      if (!slow.passed()) {
        avoided.remove(replica);
      } else if (read.call().transport() == Call.Transport.MESSAGE) {
        // The transport MESSAGE shows that this was a batch of reads, which is cheap to execute. So
        // the replica was slow because it waited for its read barrier, and the next batch would
        // wait too.
        avoided.put(replica, Deadline.in(AVOIDED_FOR));
      }
      return reply;
    } catch (IOException e) {
      if (slow.passed()) {
        avoided.put(replica, Deadline.in(AVOIDED_FOR));
      }
      throw e;
    }
  }

  /**
   * Returns the URLs of the replicas in the order in which one read tries them. Responsive replicas
   * come first, and slow or unresponsive replicas last. The list begins with {@code preferred} if
   * that replica is responsive. Otherwise the first replica is chosen round-robin.
   */
  private List<String> nextUrls(@Nullable String preferred) {
    StoreConfig config = settings.get();
    List<String> answering = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Node node : config.nodes(Role.ORDER)) {
      String url = config.url(node);
      Deadline until = avoided.get(url);
      (silent.test(node) || (until != null && !until.passed()) ? others : answering).add(url);
    }
    int first = answering.indexOf(preferred);
    Collections.rotate(answering, first < 0 ? nextFirst.getAndDecrement() : -first);
    answering.addAll(others);
    return answering;
  }

  @Override
  public void close() {
    batches.close();
  }
}
