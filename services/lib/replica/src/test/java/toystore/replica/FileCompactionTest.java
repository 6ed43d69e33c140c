package toystore.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.replica.FileCompaction.IDLE_STEPS;
import static toystore.replica.FileCompaction.LARGE_STEP_BYTES;
import static toystore.replica.FileCompaction.MAX_SMALL_STEPS;
import static toystore.replica.FileCompaction.SMALL_STEP_BYTES;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FileCompactionTest {
  /**
   * Returns the number of bytes that each call has allowed H2 to rewrite.
   *
   * @param rewrites whether the call with this number, from 1, rewrites anything
   */
  private static List<Integer> sizesOfSteps(int steps, IntPredicate rewrites) {
    List<Integer> sizes = new ArrayList<>();
    try (FileCompaction compaction =
        new FileCompaction(
            bytes -> {
              sizes.add(bytes);
              return CompletableFuture.completedFuture(rewrites.test(sizes.size()));
            },
            sizes::size)) {
      for (int step = 0; step < steps; step++) {
        compaction.step();
      }
    }
    return sizes;
  }

  @Test
  @DisplayName("After a large step without progress, the steps rest until the file changes")
  void restsUntilTheFileChanges() {
    AtomicLong commits = new AtomicLong();
    AtomicBoolean garbage = new AtomicBoolean();
    try (FileCompaction compaction =
        new FileCompaction(
            _ -> {
              commits.incrementAndGet();
              return CompletableFuture.completedFuture(garbage.getAndSet(false));
            },
            commits::get)) {
      for (Runnable change : List.<Runnable>of(commits::incrementAndGet, () -> garbage.set(true))) {
        for (int step = 0; step < IDLE_STEPS; step++) {
          compaction.step();
        }
        assertThat(compaction.step()).isFalse();

        change.run();

        assertThat(compaction.step()).isTrue();
        assertThat(compaction.step()).isTrue();
      }
    }
  }

  @Test
  @DisplayName("While small steps make progress from time to time, large steps wait")
  void stepsStaySmallWhileTheyMakeProgress() {
    assertThat(sizesOfSteps(5 * IDLE_STEPS, call -> call % IDLE_STEPS == 0))
        .containsOnly(SMALL_STEP_BYTES);
  }

  @Test
  @DisplayName("Even if small steps always make progress, a large step comes from time to time")
  void largeChunksDoNotWaitForever() {
    assertThat(sizesOfSteps(2 * MAX_SMALL_STEPS, call -> true))
        .filteredOn(bytes -> bytes == LARGE_STEP_BYTES)
        .hasSize(2);
  }

  @Test
  @DisplayName("If small steps rewrite nothing, large steps reach the large chunks")
  void largeStepFollowsStepsWithoutProgress() {
    assertThat(sizesOfSteps(3 * IDLE_STEPS, call -> false))
        .filteredOn(bytes -> bytes == LARGE_STEP_BYTES)
        .hasSize(3);
  }
}
