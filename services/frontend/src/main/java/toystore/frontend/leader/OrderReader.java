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
 * Reads from any order replica that answers. Any replica can answer, because it first applies all
 * committed entries, or shows only orders, which never change.
 */
public final class OrderReader implements AutoCloseable {
  /** If a replica does not answer within this time, the reader asks the next replica. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

  /** A replica that was silent or slow is asked last for this time, or until it answers quickly. */
  private static final Duration AVOIDED_FOR = Duration.ofSeconds(5);

  private static final long PAUSE_MS = 20;

  /** Otherwise a crowd would take all connections to a replica, and its calls would time out. */
  private static final int MAX_CHEAP_READS = 16;

  private final NodeCaller caller;
  private final Supplier<StoreConfig> settings;
  private final Predicate<Node> silent;
  private final Supplier<@Nullable String> leader;
  private final Duration timeout;
  private final AtomicInteger nextFirst = new AtomicInteger();
  private final Bulkhead costly = new Bulkhead("large reads");

  /** One for each replica, so that a silent one blocks no calls to the others. */
  private final Map<String, Bulkhead> cheapReads = new ConcurrentHashMap<>();

  /** Otherwise each of the costly reads that wait would spend its turn on a silent replica. */
  private final Map<String, Deadline> avoided = new ConcurrentHashMap<>();

  private final ReadBatches batches;

  /** A costly read asks this replica first, because it is known to answer. */
  private volatile @Nullable String answeredLast;

  /**
   * @param settings returns the present settings, whose order replicas can change
   * @param silent returns whether a replica has not answered lately. It is then asked last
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
   * The replicas take turns, except on Ratis. There the barrier of a follower is an entry, which
   * all replicas write to their disks, while the leader needs only a round of heartbeats.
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

  /** Makes the answer for a client from that of a replica. */
  @FunctionalInterface
  public interface Conversion<A, T> {
    T from(A answer) throws IOException;
  }

  /**
   * Like {@link #read}, for the query of a client, which travels in a batch. If the replica finds
   * it costly, it waits here for its turn, where it occupies no connection to a replica, and is
   * then sent alone. The turn includes the conversion.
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
   * Like {@link #read}, for one of many requests of a long piece of work. Always asks the same
   * follower first, whose code is then compiled, and whose pauses delay no purchase.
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
    // The caller has its own timer and its own exception, so the time tells a timeout.
    Deadline slow = Deadline.in(timeout.dividedBy(2));
    try {
      NodeReply reply =
          caller.exchange(replica, read, deadline.atMost(timeout), SilentNodePolicy.NONE);
      if (!slow.passed()) {
        avoided.remove(replica);
      } else if (read.call().transport() == Call.Transport.MESSAGE) {
        // A batch is cheap, so this replica has waited for its barrier, and will do so again.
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
   * The replicas in the order in which one read asks them. Those that answer take turns, unless one
   * of them is preferred.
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
