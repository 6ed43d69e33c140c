package toystore.node.rpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.MessageCodec;

/**
 * Prevents a leader from executing a delayed attempt of a request after it has refused a retry of
 * the same request (docs/internals/design/purchase.md). The first attempt can be delayed in one
 * front end while the client retries through another front end. The client takes the refusal of the
 * retry as final, so the first attempt must not succeed afterwards.
 *
 * <p>The leader therefore remembers each refusal, with the time at which it received the refused
 * attempt. Another attempt gets the same refusal if it had arrived at its front end before that
 * time. This is linearizable, because that attempt was already in progress when the leader decided
 * to refuse. An attempt that arrived later is decided anew, because a client may use its
 * idempotency key again after a refusal.
 *
 * <p>A refusal is reused only in the term in which it was given, because another leader may have
 * executed the request since then.
 *
 * @param <R> the type of a request; all attempts of one request must be equal
 */
public final class RecentRefusals<R, A> {
  /**
   * The text that tells a front end why an attempt was left undecided: the leader is still
   * processing another attempt of the same request, which came in another message.
   */
  public static final String IN_PROGRESS = "an equal request is in progress";

  /**
   * The maximum heap, in bytes, for remembered refusals. This is enough for several thousand
   * ordinary refusals. Beyond it, the oldest refusals are evicted.
   */
  private static final int MAX_BYTES = 4 << 20;

  /** Returns one answer for each request. */
  @FunctionalInterface
  public interface Decision<R, A> {
    List<A> decide(List<R> requests) throws Exception;
  }

  private record Refused<A>(A answer, long term, long receivedMs, int bytes) {}

  private final Function<R, @Nullable UUID> keys;
  private final Predicate<A> refuses;
  private final A undecided;

  // Guarded by this.
  private final Set<R> inProgress = new HashSet<>();
  private final SequencedMap<R, Refused<A>> refusals = new LinkedHashMap<>();
  private long bytes;

  /**
   * Creates an object that remembers no refusals yet.
   *
   * @param keys returns the idempotency key of a request, or null if the request has no key
   * @param refuses whether an answer is a refusal
   * @param undecided the answer that makes a front end retry the request
   */
  public RecentRefusals(Function<R, @Nullable UUID> keys, Predicate<A> refuses, A undecided) {
    this.keys = keys;
    this.refuses = refuses;
    this.undecided = undecided;
  }

  /**
   * Answers the requests of the message that this thread is processing. Passes a request to {@code
   * service} unless a remembered refusal applies to it or an equal request is in progress.
   */
  public List<A> decide(List<R> requests, Decision<R, A> service) throws Exception {
    StampGuard.Receipt receipt = StampGuard.receipt();
    if (receipt == null || requests.stream().allMatch(request -> keys.apply(request) == null)) {
      return service.decide(requests);
    }
    Set<R> own = new HashSet<>();
    Map<R, Refused<A>> refused = Map.of();
    try {
      Map<R, A> known = begin(requests, receipt, own);
      List<R> open = requests.stream().filter(request -> !known.containsKey(request)).toList();
      List<A> decided = open.isEmpty() ? List.of() : service.decide(open);
      refused = refusalsAmong(open, decided, receipt);
      Iterator<A> next = decided.iterator();
      List<A> answers = new ArrayList<>(requests.size());
      for (R request : requests) {
        A answer = known.get(request);
        answers.add(answer == null ? next.next() : answer);
      }
      return answers;
    } finally {
      end(own, refused);
    }
  }

  /**
   * Returns the answers that are known without a decision: a remembered refusal, or {@code
   * undecided} if an equal request is in progress. Marks each other request that has an idempotency
   * key as in progress, and adds it to {@code own}.
   */
  private synchronized Map<R, A> begin(List<R> requests, StampGuard.Receipt receipt, Set<R> own) {
    Map<R, A> known = new HashMap<>();
    for (R request : requests) {
      UUID key = keys.apply(request);
      if (key == null || own.contains(request)) {
        continue;
      }
      Refused<A> earlier = refusals.get(request);
      long arrivedMs = receipt.arrivals().byKey().getOrDefault(key, receipt.timeMs());
      if (earlier != null && earlier.term() == receipt.term() && arrivedMs < earlier.receivedMs()) {
        known.put(request, earlier.answer());
      } else if (inProgress.add(request)) {
        own.add(request);
        // Forget any earlier refusal of this request before the new attempt is decided. The attempt
        // may take effect even if its decision ends without an answer, and the old refusal would
        // then be wrong.
        forget(request);
      } else {
        known.put(request, undecided);
      }
    }
    return known;
  }

  /**
   * Returns the refusals to remember from the answers to a batch. If a request occurs twice in the
   * batch, it is included only if both answers are refusals.
   */
  private Map<R, Refused<A>> refusalsAmong(
      List<R> requests, List<A> answers, StampGuard.Receipt receipt) {
    Map<R, Refused<A>> refused = new HashMap<>();
    List<R> others = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      R request = requests.get(i);
      A answer = answers.get(i);
      if (keys.apply(request) != null && refuses.test(answer)) {
        refused.put(
            request,
            new Refused<>(
                answer, receipt.term(), receipt.timeMs(), heapBytes(request) + heapBytes(answer)));
      } else {
        others.add(request);
      }
    }
    others.forEach(refused::remove);
    return refused;
  }

  /**
   * Estimates the heap that a request or an answer occupies. Objects are several times larger than
   * their CBOR encoding.
   */
  private static int heapBytes(Object message) {
    return 6 * MessageCodec.toCbor(message).length;
  }

  private synchronized void end(Set<R> own, Map<R, Refused<A>> refused) {
    own.forEach(inProgress::remove);
    refusals.putAll(refused);
    bytes += refused.values().stream().mapToLong(Refused::bytes).sum();
    while (bytes > MAX_BYTES) {
      forget(refusals.firstEntry().getKey());
    }
  }

  private void forget(R request) {
    Refused<A> forgotten = refusals.remove(request);
    bytes -= forgotten == null ? 0 : forgotten.bytes();
  }
}
