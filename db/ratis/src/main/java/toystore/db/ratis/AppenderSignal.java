package toystore.db.ratis;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes one appender, which is the leader's thread that sends entries to one follower.
 *
 * <p>Ratis 3.3.1 loses a signal that arrives just before the appender begins to wait. New entries
 * then stay unsent until the next heartbeat. This class remembers such a signal, so that the next
 * wait ends immediately.
 */
final class AppenderSignal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  AppenderSignal() {
    super("appender");
  }

  @Override
  public void signal() {
    signals.release();
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean signalled = time > 0 && signals.tryAcquire(time, unit);
    signals.drainPermits();
    return signalled;
  }
}
