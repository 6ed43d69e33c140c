package toystore.node.overload;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.node.failure.OverloadedException;

/**
 * The state that overload control keeps for one connection: whether its current request has a slot
 * at the {@link Entrance}, which limits concurrent sales, and how often its client has been refused
 * in a row. A sale is a request that begins a purchase or a checkout. Only the thread of the
 * connection changes this state.
 *
 * <p>While new connections wait because the listener is full, a connection that is older than 5 s
 * is closed after its next response. The exception is a response to a POST other than a sale, such
 * as the confirmation of a checkout. After that response, the connection stays open.
 */
public final class ConnectionState {
  static final ScopedValue<ConnectionState> CURRENT = ScopedValue.newInstance();

  private static final int MAX_BODY_BYTES = MemoryBudget.SHORT_BYTES;

  /**
   * How long the node delays its refusal if a client keeps retrying too soon. It equals the
   * shortest time that a node sends in {@code Retry-After}.
   */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /**
   * The number of refusals in quick succession that are sent without a delay. It is more than one,
   * because a proxy sends the requests of several clients on one connection.
   */
  private static final int PROMPT_REFUSALS = 2;

  /**
   * The age that a connection must reach before it may be closed to make room for others. If
   * connections were closed sooner, the node would spend more time on the handshakes of
   * reconnecting clients than on their sales.
   */
  private static final long MIN_AGE_NANOS = Duration.ofSeconds(5).toNanos();

  private enum Stage {
    NO_CHECKOUT,
    ARRIVING,
    INSIDE,
    REFUSED
  }

  private final Entrance entrance;
  private final BooleanSupplier othersWait;
  private final LongSupplier clock;
  private final long beganNanos;
  private Stage stage = Stage.NO_CHECKOUT;

  /**
   * Whether the current request is a POST other than a sale, such as the confirmation of a
   * checkout.
   */
  private boolean isOtherPost;

  private long waitedNanos;
  private long refusedNanos;
  private int refusalsInRow;
  private volatile boolean heldUp;
  private volatile long heldUpUntil;

  /**
   * @param othersWait whether new connections wait for room at the listener
   */
  ConnectionState(Entrance entrance, BooleanSupplier othersWait) {
    this.entrance = entrance;
    this.othersWait = othersWait;
    this.clock = entrance.clock;
    this.beganNanos = clock.getAsLong();
    this.heldUpUntil = beganNanos;
  }

  /**
   * Returns the state of the connection that this thread serves. On a thread that serves no
   * connection, returns a new object that imposes no limits.
   */
  public static ConnectionState current() {
    return CURRENT.isBound() ? CURRENT.get() : new ConnectionState(Entrance.NONE, () -> false);
  }

  /**
   * Begins the next request, whose head has just been received.
   *
   * @param postedTo the path of a POST, or null for another method
   */
  public void begin(@Nullable String postedTo) {
    leave();
    stage = postedTo != null && entrance.guards(postedTo) ? Stage.ARRIVING : Stage.NO_CHECKOUT;
    isOtherPost = postedTo != null && stage == Stage.NO_CHECKOUT;
    waitedNanos = 0;
  }

  /**
   * Reports that more of the request has arrived. If the request is a sale and is complete, this
   * method waits for a slot at the entrance. Call {@link #leave} before the response is written, so
   * that a slow client cannot occupy a slot.
   *
   * <p>A sale with a long body waits for a slot as soon as the body is known to be long, so that
   * the body takes no memory during the wait. It releases the slot again at once, because the rest
   * of its body may still have to arrive. A {@link FairQueue} later keeps sales with long bodies
   * from crowding out those with short bodies.
   *
   * @param bodyBytes the length of the body, as far as it is known
   * @param whole whether the whole request has arrived
   */
  public void received(long bodyBytes, boolean whole) throws InterruptedException {
    boolean isLong = bodyBytes > MAX_BODY_BYTES;
    if (stage == Stage.ARRIVING && (whole || isLong)) {
      long since = clock.getAsLong();
      stage = entrance.enter() ? Stage.INSIDE : Stage.REFUSED;
      heldUpUntil = clock.getAsLong();
      waitedNanos = heldUpUntil - since;
      if (stage == Stage.INSIDE && isLong) {
        leave();
      }
    }
  }

  /**
   * Releases the request's slot, if it has one, before an interim response such as 100 Continue is
   * written. That write can block on a slow client.
   */
  public void beforeInterimResponse() {
    if (stage == Stage.INSIDE) {
      leave();
    }
  }

  public void leave() {
    if (stage == Stage.INSIDE) {
      entrance.leave();
    }
    stage = Stage.NO_CHECKOUT;
  }

  /**
   * Returns the deadline of the current request: the timeout, less the time for which the request
   * has waited at the entrance.
   *
   * @throws OverloadedException if the entrance has refused the request a slot
   */
  public Deadline deadline(Duration timeout) {
    if (stage == Stage.REFUSED) {
      throw OverloadedException.byCrowd("too many buyers wait");
    }
    return new Deadline(System.nanoTime() + timeout.toNanos() - waitedNanos, timeout);
  }

  /**
   * Returns whether this connection should be closed after the current response, to make room for a
   * new connection that is waiting.
   */
  public boolean shouldMakeRoom() {
    return !isOtherPost
        && othersWait.getAsBoolean()
        && clock.getAsLong() - beganNanos >= MIN_AGE_NANOS;
  }

  /**
   * Records a refusal that tells the client to retry later, and returns how long to delay that
   * response. A client that ignores {@code Retry-After} is thus refused about once a second,
   * instead of thousands of times.
   */
  public Duration refuse() {
    leave();
    long now = clock.getAsLong();
    refusalsInRow = now - refusedNanos < RETRY_PAUSE.toNanos() ? refusalsInRow + 1 : 1;
    Duration pause = refusalsInRow > PROMPT_REFUSALS ? RETRY_PAUSE : Duration.ZERO;
    refusedNanos = now + pause.toNanos();
    return pause;
  }

  /**
   * Waits for work that this node does for the connection, such as a step of the handshake. {@link
   * #clientsPart} excludes this time, so that the node's own delay does not make the client look
   * slow.
   */
  public <T> T await(Future<T> work) throws InterruptedException, ExecutionException {
    heldUp = true;
    try {
      return work.get();
    } finally {
      heldUpUntil = clock.getAsLong();
      heldUp = false;
    }
  }

  /**
   * Returns the part of the connection's idle time for which the client is responsible. That part
   * begins when this node last stopped delaying the connection, at the entrance or in {@link
   * #await}.
   *
   * @param waitNanos how long the connection has been idle up to now
   */
  long clientsPart(long waitNanos) {
    return heldUp ? 0 : Math.min(waitNanos, clock.getAsLong() - heldUpUntil);
  }
}
