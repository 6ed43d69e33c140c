package toystore.db.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import toystore.db.log.threads.PeriodicTask;

/**
 * Reads the full segments of a log again, one after the other, and reports damage. Most entries of
 * these segments are read only when a follower lags. Without this class, a member would notice the
 * damage only then, when other members may have damaged files too.
 */
public final class LogScrubber implements Closeable {
  /** The time between two segments. One segment needs a few milliseconds. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  private final RaftLog log;
  private final Duration interval;
  private final Consumer<IOException> onDamage;
  private final PeriodicTask timer = PeriodicTask.interruptible("raft-scrub");

  /**
   * Creates a scrubber that has not started.
   *
   * @param onDamage called once, with a description of the damage; this object then ends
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
