package toystore.tests.support.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Implements the monitors of {@code synchronized} for a {@link Simulation}.
 *
 * <p>The simulation cannot use the JVM's own monitors. When a virtual thread waits for such a
 * monitor, an internal thread of the JDK wakes it. The simulation does not control that internal
 * thread, so the simulated threads would run in an unrepeatable order.
 */
final class Monitors {
  private static final class Monitor {
    private @Nullable Thread owner;
    private int count;
    private final Deque<Thread> waiting = new ArrayDeque<>(0);
  }

  private final IdentityHashMap<Object, Monitor> byObject = new IdentityHashMap<>();

  void enter(Object object) {
    Thread thread = Thread.currentThread();
    Monitor monitor = byObject.computeIfAbsent(object, key -> new Monitor());
    boolean interrupted = false;
    while (monitor.owner != null && !thread.equals(monitor.owner)) {
      monitor.waiting.add(thread);
      LockSupport.park();
      interrupted |= Thread.interrupted();
      monitor.waiting.remove(thread);
    }
    monitor.owner = thread;
    monitor.count++;
    if (interrupted) {
      thread.interrupt();
    }
  }

  void exit(Object object) {
    Monitor monitor = byObject.get(object);
    if (monitor == null || !Thread.currentThread().equals(monitor.owner)) {
      throw new IllegalMonitorStateException();
    }
    if (--monitor.count == 0) {
      monitor.owner = null;
      if (monitor.waiting.isEmpty()) {
        byObject.remove(object);
      } else {
        LockSupport.unpark(monitor.waiting.peek());
      }
    }
  }
}
