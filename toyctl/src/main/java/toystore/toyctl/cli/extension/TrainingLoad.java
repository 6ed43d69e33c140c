package toystore.toyctl.cli.extension;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The load on a store that runs only to create AOT caches. */
public interface TrainingLoad {
  /** The products of that store, which never sell out. */
  List<String> PRODUCTS = List.of("Tux", "Whale", "Fox", "Lego");

  /** Work that runs while the store is under load. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs the work under load, and continues the load until the JVMs have profiles.
   *
   * @param timeout the time limit for each request
   */
  void run(String frontEnd, Duration timeout, Work work) throws IOException, InterruptedException;
}
