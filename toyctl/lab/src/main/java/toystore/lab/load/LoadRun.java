package toystore.lab.load;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * Runs several {@link LoadClient}s at the same time.
 *
 * @param frontEnds the URLs of the front ends, over which the clients are distributed
 * @param names the products that the clients query and buy
 * @param buyProbability the probability that a client buys a product that it found in stock
 * @param seed the seed of the random choices
 * @param timeout the time limit of one request, including its retries
 */
public record LoadRun(
    List<String> frontEnds,
    List<String> names,
    int clients,
    double buyProbability,
    long seed,
    Duration timeout) {
  public LoadRun {
    frontEnds = List.copyOf(frontEnds);
    names = List.copyOf(names);
  }

  /**
   * Runs all clients while {@code shouldContinue} is true, and then lets them check their orders
   * while {@code shouldCheck} is true.
   *
   * @param trace receives a line for the outcome of each request
   * @return the first error of each client, without duplicates
   */
  public List<String> run(
      LoadStatistics statistics,
      BooleanSupplier shouldContinue,
      BooleanSupplier shouldCheck,
      Consumer<String> trace)
      throws InterruptedException {
    List<Integer> ids = IntStream.range(0, clients).boxed().toList();
    return ParallelTasks.forEach(
            ids, id -> client(id, statistics, shouldContinue, shouldCheck, trace))
        .values()
        .stream()
        .filter(error -> !error.isEmpty())
        .distinct()
        .toList();
  }

  private String client(
      int id,
      LoadStatistics statistics,
      BooleanSupplier shouldContinue,
      BooleanSupplier shouldCheck,
      Consumer<String> trace)
      throws InterruptedException {
    // Each client uses its own connections, as a separate process would.
    try (ApiHttpClient http = new ApiHttpClient()) {
      String error =
          new LoadClient(
                  new Transport(http, frontEnds, id % frontEnds.size()),
                  statistics,
                  names,
                  buyProbability,
                  timeout,
                  new Random(seed + id),
                  line -> trace.accept("client " + (id + 1) + ": " + line))
              .run(shouldContinue, shouldCheck);
      return error == null ? "" : error;
    }
  }
}
