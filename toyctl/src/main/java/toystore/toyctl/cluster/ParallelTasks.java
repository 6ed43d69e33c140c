package toystore.toyctl.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import toystore.internal.text.FailureText;

/** Runs a task for each element of a list in parallel. Each element has its own virtual thread. */
public final class ParallelTasks {
  private ParallelTasks() {}

  /** Computes the result for one element. */
  @FunctionalInterface
  public interface Task<K, V> {
    V apply(K key) throws Exception;
  }

  /**
   * Runs the task for all elements and waits for all results. If the task fails for one element,
   * this method interrupts the other tasks and rethrows the failure. A checked exception other than
   * an interrupt is wrapped in a {@link ToyctlException}.
   *
   * @return a map from each element to its result, in the order of the list
   */
  public static <K, V> Map<K, V> forEach(List<K> keys, Task<K, V> task)
      throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      ExecutorCompletionService<V> completion = new ExecutorCompletionService<>(threads);
      List<Future<V>> futures = new ArrayList<>();
      for (K key : keys) {
        futures.add(completion.submit(() -> task.apply(key)));
      }
      try {
        for (int done = 0; done < keys.size(); done++) {
          completion.take().get();
        }
        Map<K, V> results = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
          results.put(keys.get(i), futures.get(i).get());
        }
        return results;
      } catch (ExecutionException e) {
        throw unchecked(e);
      } finally {
        threads.shutdownNow();
      }
    }
  }

  /**
   * Waits for one task and returns its result. Rethrows a failure of the task in the same way as
   * {@link #forEach}.
   */
  public static <V> V resultOf(Future<V> task) throws InterruptedException {
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  private static RuntimeException unchecked(ExecutionException e) throws InterruptedException {
    return switch (e.getCause()) {
      case RuntimeException failure -> failure;
      case Error failure -> throw failure;
      case InterruptedException _ -> throw new InterruptedException();
      case null -> new IllegalStateException(e);
      case Throwable failure ->
          new ToyctlException(
              ExitCode.FAILED, "failed", FailureText.reasonWithPath(failure), null, e);
    };
  }
}
