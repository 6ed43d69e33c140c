package toystore.tests.support.conformance;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogListener;

/** Records the events of one member. */
public final class RecordedEvents implements LogListener {
  private final List<Long> termsLed = new CopyOnWriteArrayList<>();
  private final List<String> fatal = new CopyOnWriteArrayList<>();
  private final AtomicInteger preparations = new AtomicInteger();
  private final AtomicInteger syncs = new AtomicInteger();
  private final CountDownLatch leadershipGate;
  private volatile boolean serves = true;

  /**
   * @param leadershipGate blocks {@link #leadershipStarted} until it is opened
   */
  public RecordedEvents(CountDownLatch leadershipGate) {
    this.leadershipGate = leadershipGate;
  }

  @Override
  public void leadershipStarted(long term) {
    try {
      leadershipGate.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    termsLed.add(term);
  }

  @Override
  public void leadershipEnded() {}

  @Override
  public void leaderChanged(String leader, long term) {}

  @Override
  public boolean readyForTransfer() {
    preparations.incrementAndGet();
    return true;
  }

  @Override
  public boolean serves() {
    return serves;
  }

  public void setServes(boolean serves) {
    this.serves = serves;
  }

  @Override
  public void fatal(String message, @Nullable Throwable cause) {
    fatal.add(message + (cause == null ? "" : ": " + cause));
  }

  @Override
  public void synced(long nanos) {
    syncs.incrementAndGet();
  }

  public int syncs() {
    return syncs.get();
  }

  /** How often the member was asked to prepare a transfer of leadership. */
  public int preparations() {
    return preparations.get();
  }

  /** How often the member became the leader. */
  public int timesLed() {
    return termsLed.size();
  }

  public List<String> fatal() {
    return fatal;
  }
}
