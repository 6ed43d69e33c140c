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
 * Background work that a node repeats, with uniform handling of failures. Thread-safe.
 *
 * <p>If a run throws an exception, the task logs a warning (at most once a minute) and runs again
 * at the next scheduled time. The task does the same after an {@link OutOfMemoryError}, with which
 * the JVM reports that the operating system has refused to start a thread. Any other {@link Error}
 * halts the node.
 *
 * <p>There are two ways to use a task. {@link #start} runs the work on a new thread. Alternatively,
 * the owner of the task has its own timer, and calls {@link #run} for each run.
 */
public final class PeriodicTask implements AutoCloseable {
  private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

  /**
   * The callback that halts the node to which the current thread belongs. It is an inheritable
   * thread-local, because one process can contain several nodes, and the threads of each node
   * descend from the thread that started the node.
   */
  private static final ThreadLocal<BiConsumer<String, Throwable>> HALT =
      new InheritableThreadLocal<>();

  /**
   * The work that a task does in one run. A step should catch only the exceptions that it expects.
   * The {@link PeriodicTask} handles all other exceptions.
   */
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

  /**
   * Creates a task whose thread is never interrupted, not even by {@link #close}. Use this kind of
   * task for work that accesses H2, because such work must not be interrupted.
   */
  public static PeriodicTask named(String name) {
    return new PeriodicTask(name, false);
  }

  /**
   * Creates a task whose steps may be interrupted. If {@link #start} has created a thread for the
   * task, {@link #close} interrupts that thread. If the caller runs the steps on its own thread
   * with {@link #run}, the caller may interrupt that thread itself.
   */
  public static PeriodicTask interruptible(String name) {
    return new PeriodicTask(name, true);
  }

  /**
   * Sets the callback that halts the node after a fatal error in a task. The callback applies to
   * all tasks that are created afterwards by the current thread, or by threads that descend from
   * it.
   */
  public static void haltWith(BiConsumer<String, Throwable> halt) {
    HALT.set(halt);
  }

  /**
   * Starts a daemon thread that alternately pauses and runs the step, until this task is closed.
   * The thread begins with a pause.
   */
  public void start(Thread.Builder kind, Duration pause, Step step) {
    start(kind, pause, () -> pause, step);
  }

  /**
   * Starts a daemon thread that alternately pauses and runs the step, with pauses of varying
   * length. The first pause lasts for {@code first}, and {@code pause} supplies the length of each
   * later pause.
   */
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

  /**
   * Runs a step on the current thread. Never throws: a failure is logged or halts the node, as the
   * class comment describes.
   */
  public void run(Step step) {
    try {
      step.run();
    } catch (Exception | Error e) {
      report(e);
    }
  }

  /**
   * Runs a step like {@link #run}, and returns the step's result. Returns {@code afterFailure} if
   * the step fails.
   */
  public <T> T call(Callable<T> step, T afterFailure) {
    try {
      return step.call();
    } catch (Exception | Error e) {
      report(e);
      return afterFailure;
    }
  }

  private void report(Throwable failure) {
    // A node runs with -XX:+ExitOnOutOfMemoryError, so a full heap ends the JVM at once. An
    // OutOfMemoryError that arrives here therefore means that the operating system has refused to
    // start a thread.
    boolean threadRefused = failure instanceof OutOfMemoryError;
    if (failure instanceof Error && !threadRefused && halt != null) {
      // This call normally halts the process. It returns only if the node is already stopping, or
      // if the node is a throwaway copy that warms up the JVM before a sale (a rehearsal).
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

  /** Prevents further runs. Does not wait for a run that is in progress. */
  @Override
  public void close() {
    closed.countDown();
    Thread own = thread;
    if (interruptible && own != null) {
      own.interrupt();
    }
  }
}
