package toystore.db.log.patience;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleSupplier;

/**
 * Supplies the current number of runnable threads per core of this machine. Only Linux provides
 * this number; on other systems the result is 0.
 *
 * <p>This class does not use the load average, which reacts too slowly. The load average needs a
 * minute to show that other programs have started. It also falls slowly: when a busy store loses
 * its leader and becomes idle, the load average still suggests an overloaded machine.
 */
final class RunQueue implements DoubleSupplier {
  private final Path proc;
  private volatile long cores;

  RunQueue(Path proc) {
    this.proc = proc;
  }

  @Override
  public double getAsDouble() {
    try {
      if (cores == 0) {
        // Count the cores of the whole machine, not those of this container, because /proc/loadavg
        // counts the threads of the whole machine.
        cores =
            Files.readAllLines(proc.resolve("stat")).stream()
                .filter(line -> line.startsWith("cpu") && !line.startsWith("cpu "))
                .count();
      }
      // The file contains, for example, "0.10 4.45 10.83 2/181 4711". The 2 before the slash is the
      // number of runnable threads.
      String text = Files.readString(proc.resolve("loadavg"));
      int slash = text.indexOf('/');
      int threads = Integer.parseInt(text, text.lastIndexOf(' ', slash) + 1, slash, 10);
      return cores == 0 ? 0 : (double) threads / cores;
    } catch (IOException | IndexOutOfBoundsException | NumberFormatException _) {
      return 0;
    }
  }
}
