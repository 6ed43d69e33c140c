package toystore.db.log.patience;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleSupplier;

/**
 * The number of threads that want to run on each core of this machine at this moment. Only Linux
 * tells; elsewhere the number is 0.
 *
 * <p>A load average would not do. It needs a minute to show that other programs have begun, and it
 * still shows the store's own work when a lost leader has stopped that work.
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
        // The threads are those of the whole machine, so a container's own cores would mislead.
        cores =
            Files.readAllLines(proc.resolve("stat")).stream()
                .filter(line -> line.startsWith("cpu") && !line.startsWith("cpu "))
                .count();
      }
      // For example "0.10 4.45 10.83 2/181 4711", where 2 threads want to run.
      String text = Files.readString(proc.resolve("loadavg"));
      int slash = text.indexOf('/');
      int threads = Integer.parseInt(text, text.lastIndexOf(' ', slash) + 1, slash, 10);
      return cores == 0 ? 0 : (double) threads / cores;
    } catch (IOException | IndexOutOfBoundsException | NumberFormatException _) {
      return 0;
    }
  }
}
