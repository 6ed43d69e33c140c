package toystore.node.cache;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.message.CacheLeaseMessages;
import toystore.internal.message.NodeReply;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.runtime.cluster.NodeCalls;

/**
 * Sends the invalidations of an {@link InvalidationRound} from the catalog to all sessions, and
 * retries each invalidation that failed. A session is one front end's unbroken series of leases on
 * its cache.
 */
record InvalidationSender(NodeCaller caller, CacheSessions sessions) {
  private static final System.Logger LOG = System.getLogger(InvalidationSender.class.getName());
  private static final long RETRY_MS = 20;
  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(1);

  /** The response of a front end to an invalidation, or the reason why there is no response. */
  private record Response(CacheSessions.Recipient from, int status, @Nullable Throwable failure) {}

  /**
   * Sends the invalidation of this round to each session that must acknowledge it. Returns when
   * each session has acknowledged the invalidation or lost its lease.
   *
   * <p>Each response is processed as soon as it arrives, because the catalog does not renew the
   * lease of a session that is slow to acknowledge. If this method waited for all responses first,
   * one front end that hangs would make all other front ends look slow too.
   */
  void run(InvalidationRound round) throws InterruptedException {
    List<String> names = List.copyOf(round.names());
    BlockingQueue<Response> responses = new LinkedBlockingQueue<>();
    Collection<CacheSessions.Recipient> recipients = round.awaited();
    if (recipients.size() == 1) {
      // There is only one response to wait for, so this thread makes the call itself.
      responses.add(sendAndWait(recipients.iterator().next(), names));
    } else {
      recipients.forEach(r -> send(r, names, responses));
    }
    while (!isComplete(round)) {
      Response next = responses.poll(shortestLease(round).toMillis() + 1, TimeUnit.MILLISECONDS);
      if (next != null) {
        process(round, next);
        if (round.awaits(next.from().session())) {
          CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS)
              .execute(() -> sendAgain(next.from(), names, responses));
        }
      }
    }
    round.complete();
  }

  /**
   * Sends an empty invalidation to each session, only to keep the connection to its front end open.
   * The responses are ignored.
   */
  void keepConnections() {
    for (CacheSessions.Recipient recipient : sessions.recipients()) {
      var _ = send(recipient, List.of());
    }
  }

  private static boolean isComplete(InvalidationRound round) {
    Collection<CacheSessions.Recipient> awaited = round.awaited();
    boolean complete = round.isComplete();
    for (CacheSessions.Recipient recipient : awaited) {
      if (!round.awaited.containsKey(recipient.session())) {
        LOG.log(
            Level.INFO,
            "{0} did not acknowledge an invalidation before its lease expired, so its session has"
                + " ended",
            recipient.url());
      }
    }
    return complete;
  }

  private void sendAgain(
      CacheSessions.Recipient recipient, List<String> names, Queue<Response> responses) {
    if (sessions.remainingLease(recipient.session()).isPositive()) {
      send(recipient, names, responses);
    }
  }

  private Duration shortestLease(InvalidationRound round) {
    return round.awaited().stream()
        .map(r -> sessions.remainingLease(r.session()))
        .min(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static void process(InvalidationRound round, Response response) {
    CacheSessions.Recipient from = response.from();
    if (response.failure() != null) {
      LOG.log(Level.DEBUG, from.url() + " did not answer an invalidation", response.failure());
      return;
    }
    round.recordResponse(from.session(), response.status());
    if (round.awaited.containsKey(from.session())) {
      LOG.log(Level.WARNING, "{0} answered {1} to an invalidation", from.url(), response.status());
    }
  }

  private void send(
      CacheSessions.Recipient recipient, List<String> names, Queue<Response> responses) {
    send(recipient, names)
        .whenComplete((reply, e) ->
            responses.add(new Response(recipient, e == null ? reply.status() : 0, e)));
  }

  private CompletableFuture<NodeReply> send(CacheSessions.Recipient recipient, List<String> names) {
    CallRequest<?, ?> request = message(recipient, names);
    return caller.call(recipient.url() + request.address(), request.body(), timeout(recipient));
  }

  private Response sendAndWait(CacheSessions.Recipient recipient, List<String> names)
      throws InterruptedException {
    try {
      NodeReply reply =
          caller.exchange(
              recipient.url(),
              message(recipient, names),
              timeout(recipient),
              SilentNodePolicy.NONE);
      return new Response(recipient, reply.status(), null);
    } catch (IOException | RuntimeException e) {
      return new Response(recipient, 0, e);
    }
  }

  private static CallRequest<?, ?> message(CacheSessions.Recipient recipient, List<String> names) {
    return NodeCalls.INVALIDATE.with(
        new CacheLeaseMessages.Invalidation(recipient.session(), names));
  }

  /**
   * Returns the timeout for sending an invalidation to a session, which is the session's remaining
   * lease. After the lease has expired, the catalog does not need the response.
   */
  private Duration timeout(CacheSessions.Recipient recipient) {
    return longer(sessions.remainingLease(recipient.session()), SHORTEST_TIMEOUT);
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
