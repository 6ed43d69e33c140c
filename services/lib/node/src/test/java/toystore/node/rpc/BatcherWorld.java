package toystore.node.rpc;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import toystore.tests.support.simulation.SimulatedProcess;
import toystore.tests.support.simulation.Simulation;

/**
 * A {@link Batcher} that several simulated threads use at the same time. Each item must be sent
 * once, get its own answer, and wait no longer than the batches in flight and the maximum delay
 * explain. The seed decides everything that happens.
 */
public final class BatcherWorld implements LongFunction<Simulation> {
  private static final int MAX_SEND_MS = 3;
  private static final int MAX_DELAY_MS = 5;
  private static final int ITEMS = 20;

  private final Set<Integer> sent = ConcurrentHashMap.newKeySet();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger nextItem = new AtomicInteger();
  private final AtomicInteger runningThreads = new AtomicInteger();
  private int lanes;
  private int maxBatch;
  private int threads;

  /** Runs one world. Call this method once for each object. */
  @Override
  public Simulation apply(long seed) {
    Simulation simulation = new Simulation(seed);
    Random random = simulation.random();
    simulation.preempt(1 + random.nextInt(100));
    lanes = 1 + random.nextInt(3);
    maxBatch = 1 + random.nextInt(4);
    threads = 1 + random.nextInt(6);
    SimulatedProcess process = simulation.newProcess(1);
    simulation.start(process, "world", () -> run(simulation, process));
    simulation.run();
    return simulation;
  }

  private void run(Simulation simulation, SimulatedProcess process) {
    Batcher<Integer, Integer> batcher =
        new Batcher<>(
            "test",
            new BatchLimit<>(maxBatch, null),
            1000,
            lanes,
            Duration.ofMillis(MAX_DELAY_MS),
            item -> true,
            this::send);
    runningThreads.set(threads);
    for (int i = 0; i < threads; i++) {
      simulation.start(process, "client", () -> submitItems(batcher));
    }
    while (runningThreads.get() > 0) {
      sleep(10);
    }
    batcher.close();
    simulation.end();
  }

  private List<Integer> send(List<Integer> items) {
    int batches = inFlight.incrementAndGet();
    require(batches <= lanes, batches + " batches are in flight, but the maximum is " + lanes);
    require(items.size() <= maxBatch, "a batch has " + items.size() + " items");
    items.forEach(item -> require(sent.add(item), "item " + item + " was sent twice"));
    sleep(Simulation.current().random().nextInt(MAX_SEND_MS + 1));
    inFlight.decrementAndGet();
    return items.stream().map(item -> -item).toList();
  }

  private void submitItems(Batcher<Integer, Integer> batcher) {
    Random random = Simulation.current().random();
    for (int i = 0; i < ITEMS; i++) {
      int item = nextItem.incrementAndGet();
      List<Integer> items = List.of(item);
      CompletableFuture<Integer> answer =
          (random.nextBoolean() ? batcher.submitAll(items) : batcher.sendAll(items)).getFirst();
      require(get(answer) == -item, "item " + item + " has the answer to another item");
      sleep(random.nextInt(4));
    }
    runningThreads.decrementAndGet();
  }

  /** All other threads may have an item in the queue, and each of them may need a batch. */
  private int get(CompletableFuture<Integer> answer) {
    long limitMs = MAX_DELAY_MS + (long) (threads + 1) * (MAX_SEND_MS + 1);
    try {
      return answer.get(limitMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("an item has no answer after " + limitMs + " ms", e);
    } catch (ExecutionException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static void require(boolean condition, String violation) {
    if (!condition) {
      throw new AssertionError(violation);
    }
  }

  private static void sleep(int millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
