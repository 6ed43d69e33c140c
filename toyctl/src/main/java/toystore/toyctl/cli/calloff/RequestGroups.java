package toystore.toyctl.cli.calloff;

import java.util.List;
import java.util.stream.Gatherers;
import toystore.toyctl.cluster.ParallelTasks;

/** Sends requests a few at a time, so that they share writes of the log but crowd no buyer out. */
final class RequestGroups {
  private static final int AT_ONCE = 8;

  private RequestGroups() {}

  /** The requests for one item. */
  @FunctionalInterface
  interface Step<T> {
    void run(T item) throws InterruptedException;
  }

  /** Stops at the first failure, and throws it. */
  static <T> void forEach(List<T> items, Step<T> step) throws InterruptedException {
    for (List<T> group : items.stream().gather(Gatherers.<T>windowFixed(AT_ONCE)).toList()) {
      var _ =
          ParallelTasks.forEach(
              group,
              item -> {
                step.run(item);
                return true;
              });
    }
  }
}
