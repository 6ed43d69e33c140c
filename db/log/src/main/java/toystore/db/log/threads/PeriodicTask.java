package toystore.db.log.threads;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work that a node repeats. After an exception, the task logs a warning, at most once a minute, and
 * runs again at its next time. The same holds if the system refuses to start a thread. Any other
 * {@link Error} halts the node. A task either {@linkplain #start starts} a thread, or its owner has
 * a timer that passes each step to {@link #run}. Thread-safe.
 */
public final class PeriodicTask implements AutoCloseable {
  private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

  /** A process can have several nodes, whose threads descend from the one that starts the node. */
  private static final ThreadLocal<BiConsumer<String, Throwable>> HALT =
      new InheritableThreadLocal<>();

  /** One run of a task. It catches only the failures that are ordinary for it. */
  @FunctionalInterface
  public interface Step {
    void run() throws Exception;
  }

  private final String name;
  private final boolean interruptible;
  private final @Nullable BiConsumer<String, Throwable> halt = HALT.get();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile @Nullable Thread thread;
  private long nextWarningNanos = System.nanoTime();

  private PeriodicTask(String name, boolean interruptible) {
    this.name = name;
    this.interruptible = interruptible;
  }

  /** Creates a task that is never interrupted, so that it may use H2. */
  public static PeriodicTask named(String name) {
    return new PeriodicTask(name, false);
  }

  /**
   * Creates a task whose thread {@link #close} interrupts. An owner that runs the steps on a thread
   * of its own may interrupt them too.
   */
  public static PeriodicTask interruptible(String name) {
    return new PeriodicTask(name, true);
  }

  /** Sets what halts the node of the tasks that this thread and its descendants will create. */
  public static void haltWith(BiConsumer<String, Throwable> halt) {
    HALT.set(halt);
  }

  /** Starts a daemon thread that pauses and then runs the step, until this task is closed. */
  public void start(Thread.Builder kind, Duration pause, Step step) {
    start(kind, pause, () -> pause, step);
  }

  /** Like the other {@code start}, but asks for the length of each pause after the first one. */
  public void start(Thread.Builder kind, Duration first, Supplier<Duration> pause, Step step) {
    Runnable loop =
        () -> {
          for (Duration next = first; pauses(next); next = pause.get()) {
            run(step);
          }
        };
    Thread own = kind.name(name).unstarted(loop);
    own.setDaemon(true);
    thread = own;
    own.start();
  }

  private boolean pauses(Duration pause) {
    try {
      return !closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      return !isClosed();
    }
  }

  /** Runs a step on the current thread, and throws nothing. */
  public void run(Step step) {
    try {
      step.run();
    } catch (Exception | Error e) {
      report(e);
    }
  }

  /** Like {@link #run}, for a step with a result. */
  public <T> T call(Callable<T> step, T afterFailure) {
    try {
      return step.call();
    } catch (Exception | Error e) {
      report(e);
      return afterFailure;
    }
  }

  private void report(Throwable failure) {
    // A full heap ends the JVM at once, so this error means that the system has refused a thread.
    boolean passing = failure instanceof OutOfMemoryError;
    if (failure instanceof Error && !passing && halt != null) {
      // This call returns only if the node is stopping, or is the copy for a rehearsal.
      halt.accept("the task " + name + " failed", failure);
    }
    if (failure instanceof InterruptedException && interruptible) {
      Thread.currentThread().interrupt();
    }
    boolean ending = isClosed() || (interruptible && Thread.currentThread().isInterrupted());
    Level level = !ending && mayWarn() ? Level.WARNING : Level.DEBUG;
    System.getLogger(PeriodicTask.class.getName())
        .log(level, "the task " + name + " failed", failure);
  }

  private synchronized boolean mayWarn() {
    long now = System.nanoTime();
    boolean due = now - nextWarningNanos >= 0;
    if (due) {
      nextWarningNanos = now + BETWEEN_WARNINGS.toNanos();
    }
    return due;
  }

  public boolean isClosed() {
    return closed.getCount() == 0;
  }

  /** Starts no further run. Does not wait for a run that is in progress. */
  @Override
  public void close() {
    closed.countDown();
    Thread own = thread;
    if (interruptible && own != null) {
      own.interrupt();
    }
  }
}
