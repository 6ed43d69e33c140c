package toystore.order.log.table;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import toystore.db.log.threads.PeriodicTask;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.StorageException;

/**
 * Checks all stored orders and journal records for damage, slowly and repeatedly, in one step each
 * second. This is necessary because H2's pages have no checksums, and a replica checks only the
 * newest rows when it starts. The scrub saves its position regularly, so that it reaches the last
 * row even if the replica restarts often.
 */
public final class OrderLogScrub implements AutoCloseable {
  private static final int STEPS_BETWEEN_SAVES = 30;

  /**
   * The number of steps for which the scrub pauses after it has checked the last row. Without a
   * pause, it would read all rows of a small store every second.
   */
  public static final int PAUSED_STEPS = 60;

  /**
   * The largest number of consecutive steps that the scrub skips while the replica is busy. The
   * limit ensures that the scrub keeps making progress under constant load.
   */
  public static final int MAX_SKIPPED_STEPS = 9;

  private final OrderVerification verification;
  private final LongSupplier written;
  private final int rows;
  private final Consumer<StorageException> onDamage;
  private final PeriodicTask timer = PeriodicTask.named("scrub");

  private volatile LogPrefix reached;
  private long saved;
  private long journalReached;
  private int steps;
  private int stepsToPause;
  private int skippedSteps;
  private long writtenBefore;

  /**
   * Starts a scrub, which continues after the last row that an earlier scrub has saved as checked.
   *
   * @param written returns the current number of orders plus journal records
   * @param rowsPerSecond how many rows to check each second; 0 disables the scrub
   * @param delay the time until the first step
   * @param onDamage called once, with the damage that the scrub finds
   */
  public OrderLogScrub(
      OrderVerification verification,
      LongSupplier written,
      int rowsPerSecond,
      Duration delay,
      Consumer<StorageException> onDamage) {
    this.verification = verification;
    this.written = written;
    this.writtenBefore = written.getAsLong();
    this.rows = rowsPerSecond;
    this.onDamage = onDamage;
    this.reached = verification.scrubbed();
    this.saved = reached.orders();
    this.journalReached = verification.journalScrubbed();
    if (rowsPerSecond > 0) {
      timer.start(Thread.ofPlatform(), delay, () -> Duration.ofSeconds(1), this::step);
    }
  }

  /**
   * Checks the next rows, unless the scrub is pausing or the replica is busy. The timer calls this
   * method once a second.
   */
  public void step() {
    long added = written.getAsLong() - writtenBefore;
    writtenBefore += added;
    if (stepsToPause > 0) {
      stepsToPause--;
      return;
    }
    // If more rows were added since the last step than one step checks, the replica is busy. Skip
    // the step, and leave the CPU to sales.
    if (added > rows && skippedSteps++ < MAX_SKIPPED_STEPS) {
      return;
    }
    skippedSteps = 0;
    try {
      checkNextRows();
      stepsToPause = reached.orders() == 0 && journalReached == 0 ? PAUSED_STEPS : 0;
    } catch (DamagedFileException e) {
      timer.close();
      onDamage.accept(e);
    }
  }

  public void checkNextRows() {
    journalReached = verification.scrubJournal(journalReached, rows);
    if (journalReached > 0 && steps % STEPS_BETWEEN_SAVES == 0) {
      verification.markJournalScrubbed(journalReached);
    }
    LogPrefix next = verification.scrub(reached, rows);
    boolean atEnd = next.orders() - reached.orders() < rows;
    reached = atEnd ? LogPrefix.EMPTY : next;
    if (++steps % STEPS_BETWEEN_SAVES == 0 && reached.orders() != saved) {
      saved = reached.orders();
      var _ = verification.markScrubbed(reached);
    }
  }

  /** Returns how many orders the current pass has checked. */
  public long reached() {
    return reached.orders();
  }

  @Override
  public void close() {
    timer.close();
  }
}
