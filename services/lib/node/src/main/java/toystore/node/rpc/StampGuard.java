package toystore.node.rpc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.db.log.ForwardingLog;
import toystore.db.log.NotLeaderException;
import toystore.db.log.ReplicatedLog;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.node.metrics.Meters;

/**
 * Enforces the {@link CallStamp}s of messages at a member of a group. A stamp is a header that
 * keeps a delayed message from taking effect after its caller has given up on it. A message with a
 * stamp is executed at most once. Its handler can add entries to the Raft log only in the term of
 * the stamp, and only before the caller's deadline. It can add no more entries once a later message
 * shows that the caller has abandoned this message.
 *
 * <p>A handler can wait for seconds before it submits a command, so a check on arrival is not
 * enough. This class therefore wraps the Raft log, and checks the stamp again at each submission.
 * Handlers must submit their commands through this object, on the thread that handles the message.
 */
public final class StampGuard implements ForwardingLog {
  /**
   * The term and the time at which this member received a message, and the times at which the
   * requests in the message arrived at the front end that sent it.
   */
  record Receipt(long term, long timeMs, Arrivals arrivals) {}

  private static final ScopedValue<Receipt> RECEIPT = ScopedValue.newInstance();

  private final String node;
  private final ReplicatedLog log;
  private final LongSupplier nanos;
  private final Counter outdated;

  /** The message that this thread answers. */
  private final ScopedValue<Call> answering = ScopedValue.newInstance();

  // The state of each calling process in the current term. Guarded by this.
  private final Map<Long, Caller> callers = new HashMap<>();
  private long termOfCallers = -1;

  /**
   * @param nanos a monotonic clock
   */
  public StampGuard(String node, ReplicatedLog log, LongSupplier nanos, MeterRegistry metrics) {
    this.node = node;
    this.log = log;
    this.nanos = nanos;
    this.outdated =
        Meters.counter(
            metrics,
            "toystore.calls.outdated",
            "Messages of other nodes that arrived too late to be executed.");
  }

  @Override
  public ReplicatedLog log() {
    return log;
  }

  @Override
  public CompletableFuture<Applied> submit(byte[] command, long term) {
    return answering.isBound() ? answering.get().submit(command, term) : log.submit(command, term);
  }

  /**
   * Answers a message. A message with an outdated stamp is refused, and a message without a stamp
   * is always executed.
   *
   * @param execute executes the message, after any stamp has been removed from it
   */
  NodeReply answer(
      MessageFrames.Request request, Function<MessageFrames.Request, NodeReply> execute) {
    if (request.path().equals(CallStamp.TERM_PATH)) {
      return time();
    }
    if (!request.path().startsWith(CallStamp.PREFIX)) {
      return execute.apply(request);
    }
    ByteBuffer in = ByteBuffer.wrap(request.body());
    String path = request.path().substring(CallStamp.PREFIX.length());
    Arrivals arrivals = Arrivals.NONE;
    Call call;
    try {
      call = new Call(CallStamp.read(in));
      if (path.startsWith(Arrivals.PREFIX)) {
        path = path.substring(Arrivals.PREFIX.length());
        arrivals = Arrivals.read(in);
      }
    } catch (BufferUnderflowException _) {
      return CallServer.refusal(new ApiProblem(400, "the stamp is truncated"), null);
    }
    Caller caller = caller(call.stamp);
    if (caller == null || !caller.admits(call) || call.hasExpired()) {
      outdated.increment();
      return CallServer.refusal(
          new ApiProblem(CallStamp.OUTDATED, "the message is outdated"), null);
    }
    var inner =
        new MessageFrames.Request(
            path, Arrays.copyOfRange(request.body(), in.position(), in.limit()));
    return ScopedValue.where(answering, call)
        .where(RECEIPT, new Receipt(call.stamp.term(), nowMs(), arrivals))
        .call(() -> execute.apply(inner));
  }

  /**
   * Returns the receipt of the message that this thread is answering, or null if that message has
   * no stamp.
   */
  static @Nullable Receipt receipt() {
    return RECEIPT.isBound() ? RECEIPT.get() : null;
  }

  private NodeReply time() {
    // Read the term before checking the leadership. In the opposite order, this member could lose
    // its leadership between the two steps, and report a newer term in which it is only a
    // candidate. A caller could stamp a message with that term, abandon the message, and get a
    // refusal for its retry from another leader. If this member then won the election for that
    // term, it could still execute the abandoned message.
    long term = log.status().term();
    if (log.leads()) {
      return new NodeReply(200, new CallStamp.LeaderTime(term, nowMs()).encode(), null);
    }
    String leader = log.status().leader();
    return CallServer.refusal(
        new ApiProblem(421, node + " does not lead"), node.equals(leader) ? null : leader);
  }

  private long nowMs() {
    return NANOSECONDS.toMillis(nanos.getAsLong());
  }

  /**
   * Returns the state of the process that has sent this stamp, or null if the stamp is not for the
   * current term.
   */
  private synchronized @Nullable Caller caller(CallStamp stamp) {
    long term = log.status().term();
    if (term != termOfCallers) {
      termOfCallers = term;
      callers.clear();
    }
    return stamp.term() == term ? callers.computeIfAbsent(stamp.caller(), _ -> new Caller()) : null;
  }

  /**
   * The state of one calling process. It records which messages the process is still waiting for,
   * according to its newest stamp, and which of these messages this member has already accepted for
   * execution.
   */
  private static final class Caller {
    private final Set<Long> awaited = new HashSet<>();
    private final Map<Long, Call> admitted = new HashMap<>();
    private long newest;

    /**
     * Returns whether a message may be executed: the caller still awaits it, and it was not
     * admitted before. If this is the caller's newest message, first revokes the earlier messages
     * that the caller has abandoned. When this method returns, those messages cannot submit a
     * command any more.
     */
    synchronized boolean admits(Call call) {
      long number = call.stamp.number();
      if (number > newest) {
        newest = number;
        awaited.clear();
        awaited.addAll(call.stamp.awaited());
        awaited.add(number);
        admitted.values().stream()
            .filter(earlier -> !awaited.contains(earlier.stamp.number()))
            .forEach(Call::revoke);
        admitted.keySet().retainAll(awaited);
      }
      return awaited.contains(number) && admitted.putIfAbsent(number, call) == null;
    }
  }

  /**
   * A message with a stamp that has arrived at this member. It may submit commands until it expires
   * or is revoked.
   */
  private final class Call {
    final CallStamp stamp;
    private boolean revoked;

    Call(CallStamp stamp) {
      this.stamp = stamp;
    }

    boolean hasExpired() {
      return nowMs() > stamp.expiresMs();
    }

    /**
     * Prevents the handler of this message from submitting further commands. If a submission is in
     * progress, this method waits for it, so that its entry precedes the entries of a retry in the
     * Raft log.
     */
    synchronized void revoke() {
      revoked = true;
    }

    synchronized CompletableFuture<Applied> submit(byte[] command, long term) {
      return revoked || hasExpired() || (term != ANY_TERM && term != stamp.term())
          ? CompletableFuture.failedFuture(new NotLeaderException(null))
          : log.submit(command, stamp.term());
    }
  }
}
