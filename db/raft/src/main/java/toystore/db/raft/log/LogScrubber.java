package toystore.db.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import toystore.db.log.threads.PeriodicTask;

/**
 * Periodically rereads the finished segment files of a Raft log, one after the other, and reports
 * damage. Otherwise, most entries of these files would be read only when a follower has fallen
 * behind. The member would notice damage only then, and by that time the files of other members
 * might be damaged too.
 */
public final class LogScrubber implements Closeable {
  /** The time between the checks of two segments. Checking one segment takes a few milliseconds. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  private final RaftLog log;
  private final Duration interval;
  private final Consumer<IOException> onDamage;
  private final PeriodicTask timer = PeriodicTask.interruptible("raft-scrub");

  /**
   * Creates a scrubber that has not started.
   *
   * @param onDamage called at most once, with a description of the damage; the scrubber then stops
   */
  public LogScrubber(RaftLog log, Duration interval, Consumer<IOException> onDamage) {
    this.log = log;
    this.interval = interval;
    this.onDamage = onDamage;
  }

  public void start() {
    timer.start(Thread.ofVirtual(), interval, this::verifyNextSegment);
  }

  private void verifyNextSegment() {
    try {
      log.verifyNextSegment();
    } catch (IOException e) {
      onDamage.accept(e);
      close();
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
