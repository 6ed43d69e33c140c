package toystore.node.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import toystore.node.failure.OverloadedException;
import toystore.tests.support.simulation.RaceScenario;

/**
 * Three threads give items to a {@link Batcher} with one or two lanes. In some variants, a fourth
 * thread closes the batcher. Each item must either be sent once and get its own answer, or be
 * refused and never be sent.
 */
public final class BatcherScenario extends RaceScenario {
  private static final int MAX_BATCH = 2;

  private final List<Integer> sent = new ArrayList<>();
  private final AtomicInteger inFlight = new AtomicInteger();
  private int lanes;
  private boolean closes;

  @Override
  protected void run(Random random) throws InterruptedException {
    lanes = 1 + random.nextInt(2);
    closes = random.nextBoolean();
    // No item may need the maximum delay, because each batch in flight ends at once.
    Duration maxDelay = Duration.ofMinutes(1);
    Batcher<Integer, Integer> batcher =
        new Batcher<>(
            "lane",
            new BatchLimit<>(MAX_BATCH, null),
            100,
            lanes,
            maxDelay,
            item -> true,
            this::send);
    race(
        () -> await(List.of(1, 2, 3), batcher.submitAll(List.of(1, 2, 3))),
        () -> await(List.of(4, 5), batcher.sendAll(List.of(4, 5))),
        () -> await(List.of(6), List.of(batcher.submit(6))),
        () -> {
          if (closes) {
            batcher.close();
          }
        });
    if (!closes) {
      batcher.close();
    }
    List<Integer> first = sent().stream().filter(item -> item <= 3).toList();
    check(
        lanes > 1 || first.equals(List.of(1, 2, 3).subList(0, first.size())),
        "one lane has sent items out of order");
  }

  private List<Integer> send(List<Integer> items) {
    check(inFlight.incrementAndGet() <= lanes, "more batches than lanes are in flight");
    check(items.size() <= MAX_BATCH, "a batch is too large");
    synchronized (sent) {
      check(items.stream().noneMatch(sent::contains), "an item was sent twice");
      sent.addAll(items);
    }
    inFlight.decrementAndGet();
    return items.stream().map(item -> -item).toList();
  }

  private List<Integer> sent() {
    synchronized (sent) {
      return List.copyOf(sent);
    }
  }

  private void await(List<Integer> items, List<CompletableFuture<Integer>> answers) {
    for (int i = 0; i < items.size(); i++) {
      int item = items.get(i);
      try {
        check(answers.get(i).join() == -item, "an item has the answer of another item");
      } catch (CompletionException e) {
        if (!(closes && e.getCause() instanceof OverloadedException)) {
          throw e;
        }
        check(!sent().contains(item), "a refused item was sent");
      }
    }
  }
}
