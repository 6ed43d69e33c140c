package toystore.lab.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Records when each purchase began and when the purchase was acknowledged. Uses these records to
 * compute latencies and times to recovery.
 */
public final class AcknowledgementTimes {
  private static final int INITIAL_SIZE = 1 << 12;

  private long[] ends = new long[INITIAL_SIZE];
  private long[] begins = new long[INITIAL_SIZE];
  private int count;

  /**
   * Records a purchase that began at the given {@link System#nanoTime} and was acknowledged just
   * now.
   */
  public synchronized void add(long beginNanos) {
    add(beginNanos, System.nanoTime());
  }

  /** Records a purchase with the given times. Calls must come in the order of {@code endNanos}. */
  public synchronized void add(long beginNanos, long endNanos) {
    if (count == ends.length) {
      ends = Arrays.copyOf(ends, 2 * count);
      begins = Arrays.copyOf(begins, 2 * count);
    }
    begins[count] = beginNanos;
    ends[count] = endNanos;
    count++;
  }

  /** Returns the number of acknowledged purchases. */
  public synchronized long count() {
    return count;
  }

  /**
   * A period in which no client received an acknowledgement.
   *
   * @param lastNanos the time of the last acknowledgement before the gap
   * @param firstNanos the time of the first acknowledgement after the gap
   */
  public record Gap(long lastNanos, long firstNanos) {
    public Duration length() {
      return Duration.ofNanos(firstNanos - lastNanos);
    }
  }

  /**
   * Returns the longest gap that overlaps the given window of time. The gap may begin before the
   * window and end after the window.
   */
  public synchronized Gap longestGap(long fromNanos, long toNanos) {
    int i = firstAfter(fromNanos);
    long last = i == 0 ? fromNanos : ends[i - 1];
    Gap longest = new Gap(last, last);
    while (last < toNanos) {
      long next = i < count ? ends[i] : toNanos;
      if (next - last > longest.length().toNanos()) {
        longest = new Gap(last, next);
      }
      last = next;
      i++;
    }
    return longest;
  }

  /** Returns the latency of the slowest purchase that was in progress at any time in the window. */
  public synchronized Duration slowest(long fromNanos, long toNanos) {
    long slowest = 0;
    for (int i = firstAfter(fromNanos); i < count; i++) {
      if (begins[i] < toNanos) {
        slowest = Math.max(slowest, ends[i] - begins[i]);
      }
    }
    return Duration.ofNanos(slowest);
  }

  private int firstAfter(long nanos) {
    int at = Arrays.binarySearch(ends, 0, count, nanos);
    return at >= 0 ? at + 1 : -at - 1;
  }

  /**
   * Returns the number of acknowledgements in each second. The first second begins at the given
   * time.
   */
  public List<Integer> perSecond(long fromNanos) {
    return steps(fromNanos, lastNanos(fromNanos - 1), Duration.ofSeconds(1)).stream()
        .map(Step::count)
        .toList();
  }

  /** Returns the time of the last acknowledgement, or the given time if there was none. */
  public synchronized long lastNanos(long otherwise) {
    return count == 0 ? otherwise : ends[count - 1];
  }

  /**
   * The purchases that were acknowledged in one step of a chart.
   *
   * @param medianMs the median latency, or 0 if no purchase was acknowledged
   * @param slowestMs the longest latency, or 0 if no purchase was acknowledged
   */
  public record Step(int count, double medianMs, double slowestMs) {
    private static Step of(long[] latencies) {
      Arrays.sort(latencies);
      int last = latencies.length - 1;
      return last < 0
          ? new Step(0, 0, 0)
          : new Step(last + 1, ms(latencies[last / 2]), ms(latencies[last]));
    }

    private static double ms(long nanos) {
      return nanos / 1e6;
    }
  }

  /**
   * Divides a window of time into steps of equal length, and returns a summary of the purchases
   * that were acknowledged in each step. The last step is the one that contains {@code toNanos}.
   */
  public synchronized List<Step> steps(long fromNanos, long toNanos, Duration length) {
    List<Step> steps = new ArrayList<>();
    int next = firstAfter(fromNanos - 1);
    for (long end = fromNanos; end <= toNanos; ) {
      end += length.toNanos();
      int first = next;
      while (next < count && ends[next] < end) {
        next++;
      }
      long[] latencies = new long[next - first];
      Arrays.setAll(latencies, i -> ends[first + i] - begins[first + i]);
      steps.add(Step.of(latencies));
    }
    return steps;
  }

  /** Returns the latencies of all purchases. */
  public synchronized LatencySummary latencies() {
    LatencySummary.Collector times = new LatencySummary.Collector();
    for (int i = 0; i < count; i++) {
      times.add(Duration.ofNanos(ends[i] - begins[i]));
    }
    return times.summary();
  }
}
