package toystore.tests.support.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import toystore.tests.support.random.Seeds;

/**
 * Code that reads bytes from the network or from a disk. It must survive every input: it may reject
 * the input, but it must end soon, and must not allocate memory for a length that the input only
 * claims.
 */
@FunctionalInterface
public interface FuzzTarget {
  /** No input of these tests is longer than a few kilobytes, so no call needs more than this. */
  long MAX_ALLOCATED_BYTES = 8 << 20;

  /** The maximum time of one call. It includes pauses of a busy machine. */
  Duration MAX_TIME = Duration.ofSeconds(10);

  /**
   * Reads an input, and handles the exceptions with which the code may reject it. Every other
   * exception is a bug.
   */
  void read(byte[] input) throws Exception;

  /**
   * Reads an input within the limits for time and memory. If the first attempt exceeds a limit, a
   * second one decides, because the first call also loads classes.
   *
   * @throws AssertionError if a limit is exceeded, or the target throws an exception
   */
  default void readWithinLimits(byte[] input) {
    if (measure(input) != null) {
      String excess = measure(input);
      if (excess != null) {
        throw new AssertionError("the input " + HexFormat.of().formatHex(input) + excess);
      }
    }
  }

  /** Reads an input. Returns null if the call stays within the limits. */
  private @Nullable String measure(byte[] input) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long allocated = threads.getCurrentThreadAllocatedBytes();
    long start = System.nanoTime();
    try {
      read(input.clone());
    } catch (Exception | Error e) {
      throw new AssertionError("the input " + HexFormat.of().formatHex(input) + " fails", e);
    }
    allocated = threads.getCurrentThreadAllocatedBytes() - allocated;
    long nanos = System.nanoTime() - start;
    return allocated > MAX_ALLOCATED_BYTES || nanos > MAX_TIME.toNanos()
        ? " allocates %d bytes and takes %d ms".formatted(allocated, nanos / 1_000_000)
        : null;
  }

  /**
   * Reads valid inputs, and then random changes of them. Prints the seed of the random numbers.
   *
   * @param count the number of changed inputs
   */
  default void readMutations(List<byte[]> valid, int count) {
    Random random = Seeds.random();
    valid.forEach(this::readWithinLimits);
    for (int i = 0; i < count; i++) {
      readWithinLimits(mutate(valid, random));
    }
  }

  private static byte[] mutate(List<byte[]> valid, Random random) {
    byte[] input = valid.get(random.nextInt(valid.size())).clone();
    for (int changes = random.nextInt(4); changes >= 0; changes--) {
      input = change(input, valid.get(random.nextInt(valid.size())), random);
    }
    return input;
  }

  /** Makes one random change. */
  private static byte[] change(byte[] input, byte[] other, Random random) {
    if (input.length == 0) {
      return other.clone();
    }
    byte[] changed = input.clone();
    int at = random.nextInt(input.length);
    int end = Math.min(input.length, at + 1 + random.nextInt(16));
    switch (random.nextInt(8)) {
      case 0 -> changed[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      case 1 -> changed[at] = (byte) random.nextInt();
      // Numbers at the limits of their types.
      case 2 -> Arrays.fill(changed, at, end, (byte) 0xff);
      case 3 -> {
        Arrays.fill(changed, at, end, (byte) 0xff);
        changed[at] = 0x7f;
      }
      case 4 -> Arrays.fill(changed, at, Math.min(input.length, at + 512), (byte) 0);
      case 5 -> changed = Arrays.copyOf(input, at);
      case 6 -> changed = joined(input, at, other, Math.min(at, other.length));
      default -> changed = joined(input, end, input, at);
    }
    return changed;
  }

  /** The first {@code end} bytes of one array and the bytes of another array from an offset on. */
  private static byte[] joined(byte[] one, int end, byte[] other, int start) {
    byte[] joined = Arrays.copyOf(one, end + other.length - start);
    System.arraycopy(other, start, joined, end, other.length - start);
    return joined;
  }
}
