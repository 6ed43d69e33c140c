package toystore.rehearsal;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.message.RehearsalState;
import toystore.internal.message.RehearsalState.Phase;

/**
 * Tracks whether a front end should run a rehearsal (a simulated sale that warms up the JVMs), and
 * the progress of the current rehearsal. A rehearsal is either requested by an operator or started
 * automatically before a sale opens. The command {@code toyctl events} shows the messages that this
 * class logs. Thread-safe.
 */
final class RehearsalAgenda {
  private static final System.Logger LOG = System.getLogger(RehearsalAgenda.class.getName());

  /**
   * How long a rehearsal that an operator has requested waits for the store to become idle before
   * it is given up.
   */
  static final Duration PATIENCE = Duration.ofSeconds(20);

  static final Duration AFTER_FAILURE = Duration.ofSeconds(20);
  static final int OWN_ATTEMPTS = 3;

  /**
   * The largest number of rehearsals that a front end runs between two restarts. There is a limit
   * because each rehearsal leaks one thread of Helidon, the HTTP server, in each node.
   */
  static final int ALL_ATTEMPTS = 20;

  private static final String STOPPED = "an operator has stopped it";

  private final String node;
  private final LongSupplier clock;
  private RehearsalState state;
  private boolean automatic;
  private long notBefore;
  private @Nullable Duration demanded;
  private long demandedAt;
  private boolean stopping;
  private boolean hasPaused;
  private boolean hasWaited;
  private int attempts;
  private int ownAttempts;
  private long requests;

  /**
   * Creates an agenda.
   *
   * @param automatic whether the front end rehearses before a sale opens without being asked
   * @param clock a monotonic clock in nanoseconds
   */
  RehearsalAgenda(String node, boolean automatic, LongSupplier clock) {
    this.node = node;
    this.automatic = automatic;
    this.clock = clock;
    this.notBefore = clock.getAsLong();
    this.state = RehearsalState.of(node, Phase.NONE, null);
  }

  synchronized RehearsalState state() {
    return state;
  }

  /** Returns the number of successful requests of all rehearsals. */
  synchronized long requests() {
    return requests;
  }

  /** Returns whether the front end still intends to rehearse automatically before a sale opens. */
  synchronized boolean isAutomatic() {
    return automatic;
  }

  /** Returns whether an automatic rehearsal may begin now, provided that a sale opens soon. */
  synchronized boolean isDue() {
    return automatic && clock.getAsLong() - notBefore >= 0;
  }

  /**
   * Returns the length of the rehearsal that an operator has requested, or null if there is no such
   * request.
   */
  synchronized @Nullable Duration demanded() {
    return demanded;
  }

  /**
   * Records an operator's request for a rehearsal. Does nothing if a rehearsal is already running
   * or paused, because that rehearsal satisfies the request.
   */
  synchronized void demand(Duration length) {
    if (state.phase().hasThrowawayStore()) {
      return;
    }
    if (attempts >= ALL_ATTEMPTS) {
      throw new ApiException(
          409,
          node + " has rehearsed " + attempts + " times, which is the limit until it restarts");
    }
    demanded = length;
    demandedAt = clock.getAsLong();
    state = RehearsalState.of(node, Phase.WAITING, null);
  }

  /**
   * Ends the rehearsal that is waiting, running or paused, if there is one. In that case, the front
   * end starts no further automatic rehearsals.
   */
  synchronized void stop() {
    automatic &= !state.phase().isUnderWay();
    if (state.phase().hasThrowawayStore()) {
      stopping = true;
    } else if (state.phase() == Phase.WAITING) {
      end(RehearsalState.of(node, Phase.GIVEN_UP, STOPPED));
    }
  }

  /**
   * Records that there is no reason for an automatic rehearsal now, because no sale opens soon or
   * the store is busy selling.
   */
  synchronized void noOccasion() {
    if (demanded == null && state.phase() == Phase.WAITING) {
      state = RehearsalState.of(node, Phase.NONE, null);
    }
  }

  /**
   * Records that a rehearsal could not begin. An operator's request is given up if the objection is
   * final or the request has waited for {@link #PATIENCE}.
   */
  synchronized void postpone(Objection objection) {
    if (demanded != null
        && (objection.kind() == Objection.Kind.FINAL
            || clock.getAsLong() - demandedAt >= PATIENCE.toNanos())) {
      end(RehearsalState.of(node, Phase.GIVEN_UP, objection.reason()));
    } else if (demanded != null || automatic) {
      state = RehearsalState.of(node, Phase.WAITING, objection.reason());
      if (!hasWaited) {
        hasWaited = true;
        LOG.log(Level.INFO, state.sentence());
      }
    }
  }

  /** Records that this front end can never rehearse. */
  synchronized void cancel(String reason) {
    automatic = false;
    end(RehearsalState.of(node, Phase.GIVEN_UP, reason));
  }

  /**
   * Records that a rehearsal begins, and returns true. Returns false instead if an operator has
   * stopped the rehearsal in the meantime.
   */
  synchronized boolean begin(Duration length, int portBase) {
    if (demanded == null && !automatic) {
      return false;
    }
    LOG.log(
        Level.INFO,
        "{0}: rehearsing a sale for up to {1} s, on ports from {2}",
        demanded == null ? "a sale opens soon" : "an operator has asked",
        length.toSeconds(),
        Integer.toString(portBase));
    attempts++;
    ownAttempts += demanded == null ? 1 : 0;
    hasPaused = false;
    state = RehearsalState.of(node, Phase.RUNNING, null);
    return true;
  }

  /** Records the progress of the rehearsal, and returns whether it should continue. */
  synchronized boolean report(RehearsalState now) {
    requests += now.requests() - state.requests();
    if (!now.phase().hasThrowawayStore()) {
      // The JVM keeps its compiled code, so turn off automatic rehearsals once a rehearsal of full
      // length has finished. If an operator has requested a shorter rehearsal, they stay on.
      boolean whole = demanded == null || demanded.equals(RehearsalState.LONGEST);
      automatic &= !(now.phase() == Phase.FINISHED && whole) && ownAttempts < OWN_ATTEMPTS;
      end(now);
    } else if (stopping) {
      end(new RehearsalState(node, Phase.GIVEN_UP, STOPPED, now.requests(), now.seconds()));
    } else {
      state = now;
      // Log only the first pause. Each real request pauses the rehearsal, so a web page that polls
      // would otherwise fill the node's log file.
      if (now.phase() == Phase.PAUSED && !hasPaused) {
        hasPaused = true;
        LOG.log(Level.INFO, now.sentence());
      }
    }
    return state.phase().hasThrowawayStore();
  }

  private void end(RehearsalState last) {
    state = last;
    demanded = null;
    stopping = false;
    hasWaited = false;
    notBefore = clock.getAsLong() + AFTER_FAILURE.toNanos();
    LOG.log(Level.INFO, last.sentence());
  }
}
