package toystore.lab.store;

import java.io.IOException;
import java.time.Duration;
import toystore.toyctl.cluster.process.Distribution;

/**
 * An experiment that checks whether a {@link ThrowawayStore} keeps the store's promises (its
 * documented guarantees).
 */
@FunctionalInterface
public interface StoreExperiment {
  /** Runs the experiment, and returns whether all promises held. */
  boolean holds(ThrowawayStore store) throws IOException, InterruptedException;

  /**
   * Starts a store, runs an experiment on the store, and deletes the store. If a promise does not
   * hold or the experiment fails, this method keeps the store's data and log files, and prints
   * their path. If the thread is interrupted, this method deletes the store.
   *
   * @param shutdownGrace how long the experiment may continue after this JVM has begun to shut
   *     down. After this time, a shutdown hook closes the store
   * @return whether all promises held
   */
  static boolean run(
      ThrowawayStorePlan plan,
      Distribution distribution,
      Duration shutdownGrace,
      StoreExperiment experiment)
      throws IOException, InterruptedException {
    try (ThrowawayStore store = ThrowawayStore.start(plan, distribution, shutdownGrace)) {
      store.keepFiles(true);
      try {
        boolean holds = experiment.holds(store);
        store.keepFiles(!holds);
        return holds;
      } catch (InterruptedException e) {
        store.keepFiles(false);
        throw e;
      }
    }
  }
}
