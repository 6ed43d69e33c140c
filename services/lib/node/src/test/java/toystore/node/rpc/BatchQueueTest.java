package toystore.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.node.overload.Cost;

/** Checks when a batch is due for a sender that prefers large batches. */
class BatchQueueTest {
  private static final int MAX_BATCH = 20;
  private static final long DELAY = 1_000;

  private final BatchQueue<String, String> queue =
      new BatchQueue<>(
          new BatchLimit<>(MAX_BATCH, null), 100, 2, Duration.ofNanos(DELAY), true, item -> true);

  private void add(int items, long nowNanos) {
    for (int i = 0; i < items; i++) {
      assertThat(
              queue.offer(
                  new PendingItem<>("item", new CompletableFuture<>(), nowNanos), Cost.NONE))
          .isTrue();
    }
  }

  @Test
  @DisplayName("The next batch waits for three quarters of the answered and the waiting items")
  void waitsForTheExpectedItems() {
    add(4, 0);
    queue.expectMore(12, 10, Long.MAX_VALUE);

    add(7, 20);
    assertThat(queue.isDue(20)).isFalse();
    add(1, 30);
    assertThat(queue.isDue(30)).isTrue();
  }

  @Test
  @DisplayName("The wait ends with the maximum delay, also for items that arrive during the wait")
  void waitEndsWithTheDelay() {
    queue.expectMore(12, 10, Long.MAX_VALUE);
    add(1, 500);

    assertThat(queue.dueNanos()).isEqualTo(10 + DELAY);
    assertThat(queue.isDue(9 + DELAY)).isFalse();
    assertThat(queue.isDue(10 + DELAY)).isTrue();
  }

  @Test
  @DisplayName("Slow batches lengthen the delay within a limit, and fast ones shorten it again")
  void delayFollowsTheTimeOfBatches() {
    add(1, 0);
    queue.batchTook(1_000 * DELAY);
    assertThat(queue.dueNanos()).isEqualTo(DELAY);
    IntStream.range(0, 100).forEach(_ -> queue.batchTook(1_000 * DELAY));
    assertThat(queue.dueNanos()).isBetween(5 * DELAY, 6 * DELAY);
    IntStream.range(0, 100).forEach(_ -> queue.batchTook(1));
    assertThat(queue.dueNanos()).isEqualTo(DELAY);
  }

  @Test
  @DisplayName(
      "A patient queue waits longer, and for nearly all clients, only while batches are slow")
  void slowBatchesWaitForNearlyAllClients() {
    add(14, 0);
    IntStream.range(0, 100).forEach(_ -> queue.batchTook(DELAY));
    queue.waitLongerIfSlow();
    queue.expectMore(4, 0, DELAY / 2);
    assertThat(queue.isDue(0)).isTrue();

    IntStream.range(0, 100).forEach(_ -> queue.batchTook(4 * DELAY));
    queue.waitLongerIfSlow();
    queue.expectMore(4, 0, 4 * DELAY);
    assertThat(queue.dueNanos()).isBetween(11 * DELAY, 12 * DELAY);
    queue.expectMore(4, 0, DELAY);
    assertThat(queue.dueNanos()).isEqualTo(3 * DELAY);
    assertThat(queue.isDue(0)).isFalse();
    add(2, 0);
    assertThat(queue.isDue(0)).isTrue();
  }

  @Test
  @DisplayName("A patient queue lets no second batch overlap one of the usual time, within a limit")
  void slowBatchesAreNotSplit() {
    IntStream.range(0, 100).forEach(_ -> queue.batchTook(1_000 * DELAY));
    queue.waitLongerIfSlow();
    queue.batchStarted(10);
    add(5, 0);

    assertThat(queue.isDue(17 * DELAY)).isFalse();
    assertThat(queue.isDue(18 * DELAY)).isTrue();
  }

  @Test
  @DisplayName("A sender can end the wait before the maximum delay")
  void waitEndsWhenTheSenderWants() {
    add(1, 0);
    queue.expectMore(12, 10, 100);

    assertThat(queue.isDue(109)).isFalse();
    assertThat(queue.isDue(110)).isTrue();
  }

  @Test
  @DisplayName("After a small batch, a single item is due at once")
  void smallBatchEndsTheWaiting() {
    queue.expectMore(12, 10, Long.MAX_VALUE);
    queue.expectMore(3, 20, Long.MAX_VALUE);
    add(1, 30);

    assertThat(queue.isDue(30)).isTrue();
  }

  @Test
  @DisplayName("A full batch waits for no further items")
  void fullBatchIsDue() {
    add(MAX_BATCH, 0);
    queue.expectMore(MAX_BATCH, 10, Long.MAX_VALUE);

    assertThat(queue.isDue(10)).isTrue();
  }

  @Test
  @DisplayName("A second batch overlaps a slow one only after the maximum delay")
  void overlapsOnlyASlowBatch() {
    queue.batchStarted(1);
    add(5, 10);

    assertThat(queue.isDue(9 + DELAY)).isFalse();
    assertThat(queue.isDue(10 + DELAY)).isTrue();
  }

  private void offer(String item, int bytes) {
    assertThat(
            queue.offer(
                new PendingItem<>(item, new CompletableFuture<>(), 0), new Cost(item, bytes)))
        .isTrue();
  }

  private List<String> take() {
    List<PendingItem<String, String>> batch = new ArrayList<>();
    queue.take(batch, new ArrayList<>(), false);
    return batch.stream().map(PendingItem::item).toList();
  }

  @Test
  @DisplayName("Items that fill a batch alone take turns with a trickle of small ones")
  void itemThatDidNotFitOpensTheNextBatch() {
    IntStream.range(0, 50).forEach(i -> offer("large " + i, 600_000));
    List<String> batches = new ArrayList<>();

    for (int i = 0; i < 5; i++) {
      offer("small " + i, 200);
      batches.add(String.join(", ", take()));
    }

    assertThat(batches)
        .containsExactly("small 0", "large 0", "small 1, small 2", "large 1", "small 3, small 4");
  }

  @Test
  @DisplayName("A small item that arrives during the batch of a large one is in the next batch")
  void largeItemsDoNotReserveBatchAfterBatch() {
    IntStream.range(0, 50).forEach(i -> offer("large " + i, 600_000));
    assertThat(take()).containsExactly("large 0");

    offer("small", 200);

    assertThat(take()).containsExactly("small");
  }
}
