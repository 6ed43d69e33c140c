package toystore.deploy.cli.security;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.call.OrderCalls;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.TokenMessages;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.time.Deadline;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Reads and changes the access tokens in the Raft log of the order replicas. A store first keeps
 * its tokens in a file on each host. Later, this Raft log <em>takes them over</em>: the store
 * copies the tokens from all these files into the Raft log, and uses only the Raft log from then
 * on.
 */
public final class TokenLogClient {
  private static final Duration ATTEMPT = Duration.ofSeconds(6);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final NodeClient client;
  private final List<Node> replicas;
  private final Duration timeout;

  /** The refusal of each replica that refused the most recent attempt. */
  private final Map<Node, RefusedCallException> refusals = new ConcurrentHashMap<>();

  /** Whether the request to any replica timed out in the most recent attempt. */
  private volatile boolean timedOut;

  public TokenLogClient(NodeClient client, List<Node> replicas, Duration timeout) {
    this.client = client;
    this.replicas = replicas;
    this.timeout = timeout;
  }

  /**
   * Returns the valid tokens. Returns empty if no replica runs, or if the Raft log has not taken
   * the tokens over.
   *
   * @param started whether the store has ever run. If not, a timeout is not retried, because the
   *     hosts of a new store may not be reachable yet
   */
  public Optional<List<StoredToken>> list(boolean started)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(timeout);
    while (true) {
      TokenMessages.Listing listing = askAll(OrderCalls.TOKENS.with(NOTHING), deadline);
      if (listing != null) {
        return Optional.of(listing.tokens());
      }
      boolean mayHaveThem =
          wasRefusedWith(421) || wasRefusedWith(503) || (started && timedOut && !awaitsTakeover());
      if (!mayHaveThem) {
        return Optional.empty();
      }
      pauseOrFail(deadline, "access tokens", "no order leader answers; nothing was changed");
    }
  }

  /**
   * Returns whether a replica has answered the last {@link #list} call by saying that the Raft log
   * has not taken the tokens over yet.
   */
  public boolean awaitsTakeover() {
    return wasRefusedWith(RefusedCallException.NOT_UPGRADED);
  }

  private boolean wasRefusedWith(int status) {
    return refusals.values().stream().anyMatch(refusal -> refusal.status() == status);
  }

  /**
   * Commits a change of the tokens. The call is idempotent: a change that the Raft log already
   * contains is not made again.
   *
   * @param everywhere whether to wait until each front end has either applied the change or stopped
   *     accepting tokens altogether
   * @return the names of the front ends that may not have applied the change yet
   * @throws ToyctlException if the order leader refuses the change, or if the deadline passes
   */
  public List<String> change(String name, TokenChange change, boolean everywhere)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(timeout.plus(TokenMessages.LEASE));
    String state = "no order leader has confirmed the change, which may or may not take effect";
    while (true) {
      TokenMessages.Changed changed = askAll(OrderCalls.CHANGE_TOKENS.with(change), deadline);
      for (RefusedCallException refusal : refusals.values()) {
        if (changed == null && isFinal(refusal)) {
          throw new ToyctlException(
              ExitCode.USAGE, name, refusal.problem().message(), "toyctl token list");
        }
      }
      if (changed != null) {
        List<String> behind = changed.behind();
        if (behind.isEmpty() || !everywhere) {
          return behind;
        }
        state =
            "the log has the revocation, but "
                + String.join(", ", behind)
                + " may accept the token for up to "
                + TokenMessages.LEASE.toSeconds()
                + " s";
      }
      pauseOrFail(deadline, name, state);
    }
  }

  private static void pauseOrFail(Deadline deadline, String what, String why)
      throws InterruptedException {
    deadline.pause(PAUSE);
    if (deadline.passed()) {
      throw new ToyctlException(ExitCode.TIMED_OUT, what, why, "toyctl status");
    }
  }

  /**
   * Sends a request to all replicas, and returns the leader's answer, or null if none succeeds. The
   * requests run in parallel, so an unreachable host does not delay the answer.
   */
  private <A> @Nullable A askAll(CallRequest<?, A> request, Deadline deadline)
      throws InterruptedException {
    refusals.clear();
    timedOut = false;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads
          .invokeAny(
              replicas.stream()
                  .<Callable<Optional<A>>>map(
                      node -> () -> ask(node, request, deadline.atMost(ATTEMPT)))
                  .toList())
          .orElse(null);
    } catch (ExecutionException _) {
      return null;
    }
  }

  /**
   * Sends a request to one replica, and returns its answer. For a refusal that no retry can change,
   * it returns empty instead of throwing, so that {@link #askAll} stops waiting for the other
   * replicas.
   */
  private <A> Optional<A> ask(Node node, CallRequest<?, A> request, Duration limit)
      throws IOException, InterruptedException {
    try {
      return Optional.of(client.ask(node, request, limit));
    } catch (RefusedCallException e) {
      refusals.put(node, e);
      if (isFinal(e)) {
        return Optional.empty();
      }
      throw e;
    } catch (HttpTimeoutException e) {
      timedOut = true;
      throw e;
    }
  }

  private static boolean isFinal(RefusedCallException refusal) {
    return refusal.status() == 400 || refusal.status() == 409;
  }
}
