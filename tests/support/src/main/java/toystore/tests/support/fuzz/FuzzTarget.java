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
 * Code under a fuzz test, which parses bytes from the network or from a disk. The code may reject
 * an input, but it must finish quickly for every input. It must also not allocate a large buffer
 * just because a length field in the input asks for one.
 */
@FunctionalInterface
public interface FuzzTarget {
  /**
   * The maximum number of bytes that one call of {@link #read} may allocate. No input of these
   * tests is longer than a few kilobytes, so correct code never needs more.
   */
  long MAX_ALLOCATED_BYTES = 8 << 20;

  /** The maximum duration of one call of {@link #read}. It allows for pauses on a busy machine. */
  Duration MAX_TIME = Duration.ofSeconds(10);

  /**
   * Passes an input to the code under test. The implementation must catch the exceptions with which
   * that code rejects invalid input. Every exception that escapes is reported as a bug.
   */
  void read(byte[] input) throws Exception;

  /**
   * Reads an input, and checks the limits for time and memory. If the first attempt exceeds a
   * limit, this method tries again and uses only the second result, because the first attempt may
   * include class loading.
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

  /**
   * Reads an input once. Returns null if the call stays within the limits, and otherwise a text
   * that says how much memory and time it used.
   */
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
   * Reads the valid inputs, and then random mutations of them. Prints the random seed.
   *
   * @param count the number of mutated inputs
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

  /**
   * Returns a copy of {@code input} with one random mutation, which may take bytes from {@code
   * other}.
   */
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
      // The next two cases produce extreme numbers: all bits set, and the largest signed value.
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

  /**
   * Returns the first {@code end} bytes of {@code one}, followed by the bytes of {@code other} from
   * index {@code start} on.
   */
  private static byte[] joined(byte[] one, int end, byte[] other, int start) {
    byte[] joined = Arrays.copyOf(one, end + other.length - start);
    System.arraycopy(other, start, joined, end, other.length - start);
    return joined;
  }
}
