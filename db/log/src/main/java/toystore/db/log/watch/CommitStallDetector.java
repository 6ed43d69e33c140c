package toystore.db.log.watch;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import toystore.db.log.patience.Patience;

/**
 * Detects that a leader commits nothing although commands were submitted, for example because one
 * of its threads has died. Such a leader still sends heartbeats, so its followers would never elect
 * another leader. A leader without a majority is a different case: it steps down by itself. {@link
 * HungDiskDetector} detects a disk that hangs.
 */
public final class CommitStallDetector {
  /** The message for {@code LogListener.fatal} if the leader is stalled. */
  public static final String FAILURE = "this member leads and commits nothing";

  /**
   * How long a leader may commit nothing before it counts as stalled. Even with a slow disk or slow
   * followers, a commit takes much less time.
   */
  private static final Duration MAX_STALL = Duration.ofSeconds(15);

  private final int maxChecks;
  private final LongSupplier extraChecks;
  private final LongAdder submitted = new LongAdder();
  private final LongAdder completed = new LongAdder();
  private long completedAtLastCheck = -1;
  private int checksWithoutProgress;

  /**
   * Creates a detector.
   *
   * @param interval the time between two checks
   */
  public static CommitStallDetector withInterval(Duration interval, Patience patience) {
    return new CommitStallDetector(
        (int) MAX_STALL.dividedBy(interval), () -> patience.extraBeforeHalt().dividedBy(interval));
  }

  /**
   * Creates a detector.
   *
   * @param maxChecks the number of consecutive checks without progress after which the leader
   *     counts as stalled. The detector counts checks instead of seconds, so that a suspension of
   *     the process does not look like a stall
   * @param extraChecks supplies the number of checks that are added to {@code maxChecks} while the
   *     machine is slow
   */
  CommitStallDetector(int maxChecks, LongSupplier extraChecks) {
    this.maxChecks = maxChecks;
    this.extraChecks = extraChecks;
  }

  public void commandSubmitted() {
    submitted.increment();
  }

  /** Records that a command was committed or has failed. */
  public void commandCompleted() {
    completed.increment();
  }

  /**
   * Makes one check. The caller must always use the same thread.
   *
   * @param canCommit whether this member is the leader and enough followers have kept up with its
   *     log. Without these followers no leader could commit anything, so the lack of progress is
   *     not a stall. If the value is false, the count of checks without progress restarts at 0.
   *     This gives the leader the full time to commit an entry once the followers are back
   * @return whether the leader is stalled
   */
  public boolean checkStalled(boolean canCommit) {
    // Read the completed commands first. In the other order, a command that is submitted and
    // completed between the two reads would count only as completed. The two numbers could then be
    // equal although another command still waits.
    long done = completed.sum();
    boolean noProgress = canCommit && submitted.sum() > done && done == completedAtLastCheck;
    completedAtLastCheck = done;
    checksWithoutProgress = noProgress ? checksWithoutProgress + 1 : 0;
    // The second comparison implies the first. The first only avoids calling extraChecks, which
    // reads the machine's load, at each check of a healthy node.
    return checksWithoutProgress >= maxChecks
        && checksWithoutProgress >= maxChecks + extraChecks.getAsLong();
  }
}
