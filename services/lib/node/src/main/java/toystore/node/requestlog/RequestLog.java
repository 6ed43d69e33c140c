package toystore.node.requestlog;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import toystore.internal.text.ProductName;

/**
 * Logs a line for each step of a request, if the setting {@code logs.requests} is on. The rate is
 * limited to a burst of 500 lines and then 20 lines a second. Further lines are dropped, and only
 * their number is logged. Thread-safe.
 *
 * <p>Operators share log files with other people. So a line must never contain an access token, an
 * idempotency key, the code of a ticket, the id of a checkout or of a customer, or any text from a
 * client that could be one of these.
 */
public final class RequestLog implements AutoCloseable {
  /** Logs nothing. */
  public static final RequestLog OFF = new RequestLog(false, _ -> {}, () -> 0, _ -> {});

  private static final int BURST = 500;
  private static final long NANOS_PER_LINE = Duration.ofSeconds(1).dividedBy(20).toNanos();
  private static final Duration COUNT_DELAY = Duration.ofSeconds(1);

  private final boolean on;
  private final Consumer<String> out;
  private final LongSupplier clock;
  private final Executor later;
  private final AtomicLong leftOut = new AtomicLong();

  /**
   * The state of the rate limit. Each line moves this time forward by {@link #NANOS_PER_LINE},
   * starting from now if the time is in the past. A line is dropped if it would move the time more
   * than {@link #BURST} such steps into the future.
   */
  private final AtomicLong paidUntil;

  /**
   * @param clock a monotonic clock in nanoseconds
   * @param later runs the task that logs how many lines were left out
   */
  RequestLog(boolean on, Consumer<String> out, LongSupplier clock, Executor later) {
    this.on = on;
    this.out = out;
    this.clock = clock;
    this.later = later;
    this.paidUntil = new AtomicLong(clock.getAsLong());
  }

  /** Returns a request log that writes to the node's log file. */
  public static RequestLog ofNode() {
    System.Logger log = System.getLogger("toystore.requests");
    return to(line -> log.log(Level.INFO, line));
  }

  /** Returns a request log that passes each line to a consumer. */
  public static RequestLog to(Consumer<String> out) {
    return new RequestLog(true, out, System::nanoTime, RequestLog::afterDelay);
  }

  /**
   * Runs the task on a new thread after a delay. A new thread inherits the log file of the current
   * node. A pooled thread could belong to another node in this process, and would write to that
   * node's log file.
   */
  private static void afterDelay(Runnable task) {
    Thread.startVirtualThread(() -> {
      try {
        Thread.sleep(COUNT_DELAY);
      } catch (InterruptedException _) {
        // Run the task early. The number of dropped lines that it logs is still correct.
      }
      task.run();
    });
  }

  public boolean isOn() {
    return on;
  }

  /**
   * Logs a line, unless the rate limit drops it. The supplier is called only if the line is
   * written, so a dropped line costs almost nothing.
   */
  public void write(Supplier<String> line) {
    if (!on) {
      return;
    }
    if (hasRoom()) {
      out.accept(inOneLine(line.get()));
    } else if (leftOut.getAndIncrement() == 0) {
      later.execute(this::writeCount);
    }
  }

  private boolean hasRoom() {
    long now = clock.getAsLong();
    while (true) {
      long before = paidUntil.get();
      long after = (before - now > 0 ? before : now) + NANOS_PER_LINE;
      if (after - now > BURST * NANOS_PER_LINE) {
        return false;
      }
      if (paidUntil.compareAndSet(before, after)) {
        return true;
      }
    }
  }

  private static String inOneLine(String text) {
    StringBuilder line = new StringBuilder(text.length());
    text.codePoints().forEach(c -> line.appendCodePoint(ProductName.isUnprintable(c) ? '?' : c));
    return line.toString();
  }

  private void writeCount() {
    long count = leftOut.getAndSet(0);
    if (count > 0) {
      out.accept("left out " + count + (count == 1 ? " line" : " lines") + " about requests");
    }
  }

  /** Logs the number of dropped lines that have not been reported yet. */
  @Override
  public void close() {
    writeCount();
  }
}
