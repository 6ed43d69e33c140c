package toystore.node.overload;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import toystore.internal.time.Deadline;

/**
 * Lets a bounded number of new checkouts be in progress. The others wait in the order of their
 * arrival, before anything is parsed, so that they cost neither time nor memory. All other requests
 * pass, and so never wait behind more than the checkouts in progress.
 *
 * <p>A request that is refused after its wait is still parsed. So a new JVM sells nothing for a
 * moment when thousands of waits end together.
 */
public final class Entrance {
  /** For a listener that sells nothing. */
  public static final Entrance NONE = new Entrance(Set.of(), 1, Duration.ZERO, System::nanoTime);

  private static final long RATE_NANOS = Duration.ofSeconds(1).toNanos();

  /** Long enough for a poll of the status to see a short rush. */
  private static final long BUSY_NANOS = Duration.ofSeconds(3).toNanos();

  private final Set<String> paths;
  private final int places;
  private final Duration patience;
  final LongSupplier clock;

  // The lock of this object guards the other fields.
  private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
  private int inside;

  private long refusals;
  private long busyUntil;
  private Runnable rushBegins = () -> {};

  /** How many can wait and still get a place in time, at the pace of the last second. */
  private long room;

  /**
   * Whether a wait in this line has been in vain. Until then the pace predicts nothing, because a
   * new JVM gets several times faster, and refusals would only take its time.
   */
  private boolean tooLong;

  private long rateSince;
  private long admittedSince;

  /**
   * @param paths a POST to one of these begins a checkout
   * @param places the number of checkouts in progress
   * @param patience the longest wait for a place
   * @param clock a monotonic clock in nanoseconds
   */
  public Entrance(Set<String> paths, int places, Duration patience, LongSupplier clock) {
    this.paths = Set.copyOf(paths);
    this.places = places;
    this.patience = patience;
    this.clock = clock;
    this.busyUntil = clock.getAsLong();
  }

  /** The task must not block. */
  public synchronized void whenRushBegins(Runnable task) {
    rushBegins = task;
  }

  boolean guards(String path) {
    return paths.contains(path);
  }

  /**
   * Waits for a place, and returns false if none comes in time. After true, call {@link #leave}.
   */
  boolean enter() throws InterruptedException {
    CompletableFuture<Boolean> place = ask();
    try {
      return Deadline.in(patience).await(place);
    } catch (TimeoutException | ExecutionException _) {
      return withdraw(place);
    } catch (InterruptedException e) {
      if (withdraw(place)) {
        leave();
      }
      throw e;
    }
  }

  /** The answer is false at once if the line has proved too long, and still is. */
  synchronized CompletableFuture<Boolean> ask() {
    long now = clock.getAsLong();

    if (inside >= places / 2) {
      if (now - busyUntil >= 0) {
        rushBegins.run();
      }
      busyUntil = now + BUSY_NANOS;
    }
    if (inside < places) {
      inside++;
      return CompletableFuture.completedFuture(true);
    }
    tooLong &= !waiting.isEmpty();
    if (waiting.isEmpty() || now - rateSince >= RATE_NANOS) {
      room =
          waiting.isEmpty()
              ? Long.MAX_VALUE
              : admittedSince * patience.toNanos() / (now - rateSince);
      rateSince = now;
      admittedSince = 0;
    }
    // A pause of a second, as in an election, is no reason to refuse a short line.
    if (tooLong && waiting.size() >= Math.max(room, places)) {
      refusals++;
      return CompletableFuture.completedFuture(false);
    }
    CompletableFuture<Boolean> place = new CompletableFuture<>();
    waiting.add(place);
    return place;
  }

  /** Returns whether the place has come just after the wait had ended. */
  @SuppressWarnings("CollectionUndefinedEquality") // each wait has a future of its own
  synchronized boolean withdraw(CompletableFuture<Boolean> place) {
    boolean waited = waiting.remove(place);
    refusals += waited ? 1 : 0;
    tooLong |= waited;
    return !waited;
  }

  /** Gives a place to the checkout that has waited longest. */
  void leave() {
    CompletableFuture<Boolean> next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        inside--;
        return;
      }
      admittedSince++;
    }
    next.complete(true);
  }

  /** Whether checkouts wait, or half of the places were taken in the last seconds. */
  public synchronized boolean isBusy() {
    return !waiting.isEmpty() || clock.getAsLong() - busyUntil < 0;
  }

  /** The number of checkouts that wait for a place. */
  public synchronized int waiting() {
    return waiting.size();
  }

  /** The number of checkouts that got no place. */
  public synchronized long refusals() {
    return refusals;
  }
}
