package toystore.order.token;

import java.time.Duration;
import java.util.concurrent.Callable;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.TokenMessages;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.time.Deadline;
import toystore.node.http.NodeRoutes;
import toystore.replica.ReadGuard;
import toystore.replica.StartupWait;

/** The endpoints of an order replica for access tokens. */
public final class TokenRoutes {
  /**
   * The time limit for each of two waits: for the group to confirm that this replica is up to date,
   * and for the front ends to pick up a change of the tokens.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final ReadGuard guard;
  private final TokenService service;
  private final StartupWait takeover = new StartupWait();

  public TokenRoutes(ReadGuard guard, TokenService service) {
    this.guard = guard;
    this.service = service;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes
        .serve(OrderCalls.POLL_TOKENS, this::poll)
        .serve(
            OrderCalls.TOKENS,
            _ -> afterTakeover(() -> new TokenMessages.Listing(service.table().tokens())))
        .serve(OrderCalls.CHANGE_TOKENS, change -> afterTakeover(() -> change(change)));
  }

  private TokenMessages.Answer poll(TokenMessages.Poll poll) throws Exception {
    guard.awaitAllCommitted(TIMEOUT);
    return service.answer(poll);
  }

  /**
   * Runs work on the leader, and fails if the takeover has not happened yet. The takeover moves the
   * access tokens from the hosts' files into the journal. This method checks for the takeover
   * before it checks that this replica leads. So even if the group has no leader, the caller learns
   * that the hosts' files are still in force.
   */
  private <T> T afterTakeover(Callable<T> work) throws Exception {
    takeover.await(() -> service.table().takenOver(), service::obstacle);
    return guard.ifLeading(() -> {
      guard.awaitAllCommitted(TIMEOUT);
      return work.call();
    });
  }

  private TokenMessages.Changed change(TokenChange change) throws Exception {
    service.change(change);
    Deadline deadline = Deadline.in(TIMEOUT);
    while (!service.behind().isEmpty() && !deadline.passed()) {
      deadline.pause(Duration.ofMillis(20));
    }
    return new TokenMessages.Changed(service.behind());
  }
}
