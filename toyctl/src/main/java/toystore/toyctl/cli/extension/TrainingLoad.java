package toystore.toyctl.cli.extension;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Generates requests for the temporary store that runs only to create the JVM's ahead-of-time (AOT)
 * caches.
 */
public interface TrainingLoad {
  /** The products of the temporary store. Their stock is so large that they never sell out. */
  List<String> PRODUCTS = List.of("Tux", "Whale", "Fox", "Lego");

  /** Work that runs while the store is under load. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Puts the store under load, and runs {@code work} while the load lasts. After {@code work} has
   * ended, the load continues long enough for the JVMs to collect the method profiles that go into
   * the caches.
   *
   * @param timeout the time limit for each request
   */
  void run(String frontEnd, Duration timeout, Work work) throws IOException, InterruptedException;
}
