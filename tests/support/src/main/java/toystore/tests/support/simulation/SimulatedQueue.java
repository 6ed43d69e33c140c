package toystore.tests.support.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a {@link LinkedBlockingQueue} in a {@link Simulation}. The timed {@code poll} of this
 * class uses the simulated clock, whereas that of the JDK uses the real clock.
 */
public final class SimulatedQueue<E> extends LinkedBlockingQueue<E> {
  private static final long serialVersionUID = 1;

  private final transient List<Thread> waiting = new ArrayList<>();

  @Override
  public boolean offer(E element) {
    boolean added = super.offer(element);
    waiting.forEach(LockSupport::unpark);
    return added;
  }

  @Override
  public @Nullable E poll(long time, TimeUnit unit) throws InterruptedException {
    Simulation simulation = Simulation.current();
    long end = simulation.now() + unit.toNanos(time);
    waiting.add(Thread.currentThread());
    try {
      while (true) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        E found = poll();
        long left = end - simulation.now();
        if (found != null || left <= 0) {
          return found;
        }
        simulation.parkNanos(left);
      }
    } finally {
      waiting.remove(Thread.currentThread());
    }
  }
}
