package toystore.frontend.token;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.call.OrderCalls;
import toystore.internal.message.TokenMessages;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.node.access.TokenRegistry;
import toystore.node.rpc.LeaderClient;

/**
 * Polls the order leader for the valid access tokens. Each answered poll renews a lease ({@link
 * TokenMessages#LEASE}), and the front end accepts tokens only while this lease is valid.
 */
public final class TokenPoller implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(TokenPoller.class.getName());
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * The longest timeout of a poll. On a slow machine, the timeout grows from {@link #TIMEOUT} up to
   * this limit. A longer timeout would be of little use: the lease is counted from the start of the
   * poll, so it would be almost over when the answer arrives.
   */
  private static final Duration SLOW_TIMEOUT = TokenMessages.LEASE.minus(TIMEOUT);

  private static final Duration PAUSE = Duration.ofMillis(500);

  /**
   * The pause between two polls while somebody may be waiting for the next poll. It is used in
   * three cases. After a failed poll, clients need the lease to be renewed. After a poll that
   * brought changed tokens, the operator's command waits until the next poll shows that this front
   * end uses them. And in a new store, polls stay frequent until the order leader has copied the
   * initial tokens from the hosts' token files into its Raft log.
   */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(100);

  private final String frontEnd;
  private final TokenRegistry tokens;
  private final LeaderClient orders;
  private final PeriodicTask timer = PeriodicTask.named("tokens");
  private Deadline nextPoll = Deadline.in(Duration.ZERO);
  private boolean accepting;

  public TokenPoller(String frontEnd, TokenRegistry tokens, LeaderClient orders) {
    this.frontEnd = frontEnd;
    this.tokens = tokens;
    this.orders = orders;
    timer.start(Thread.ofPlatform(), Duration.ZERO, () -> nextPoll.left(), this::step);
  }

  private void step() {
    // The pause is measured from the start of the poll, because the lease is counted from the start
    // of the poll too.
    nextPoll = Deadline.in(PAUSE);
    if (!poll()) {
      nextPoll = Deadline.in(SHORT_PAUSE);
    }
  }

  /**
   * Polls once. Returns true if the poll succeeded and this front end already had the order
   * leader's current tokens.
   */
  private boolean poll() {
    TokenMessages.Poll poll = tokens.poll(frontEnd);
    long sentNanos = System.nanoTime();
    try {

      Deadline deadline = orders.patientDeadline(TIMEOUT, SLOW_TIMEOUT);
      TokenMessages.Answer answer = orders.ask(OrderCalls.POLL_TOKENS.with(poll), deadline);
      tokens.accept(poll, answer, sentNanos);
      accepting = true;
      return !answer.tag().isEmpty() && answer.tag().equals(poll.tag());
    } catch (IOException | RuntimeException e) {
      if (accepting && !tokens.isCurrent()) {
        accepting = false;
        LOG.log(Level.WARNING, "access tokens get status 503: {0}", FailureText.reason(e));
      }
      return false;
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
