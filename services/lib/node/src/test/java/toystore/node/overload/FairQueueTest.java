package toystore.node.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FairQueueTest {
  private static final int LARGE = 600_000;

  private final FairQueue<String> queue = new FairQueue<>(400);
  private final List<String> dropped = new ArrayList<>();

  private void add(int count, String subject, int bytes) {
    for (int i = 0; i < count; i++) {
      assertThat(queue.offer(subject, new Cost(subject, bytes))).isTrue();
    }
  }

  private List<String> take(int count) {
    return Stream.generate(() -> queue.poll(item -> !item.equals("late"), dropped::add, _ -> true))
        .limit(count)
        .toList();
  }

  @Test
  @DisplayName("A small item passes a crowd of large ones, even if their class is full")
  void smallItemPasses() {
    for (int i = 0; i < 400; i++) {
      add(1, "large " + i, LARGE);
    }
    assertThat(queue.offer("more", new Cost("more", LARGE))).isFalse();
    assertThat(take(2)).containsExactly("large 0", "large 1");

    add(1, "medium", 20_000);
    add(1, "small", 200);

    assertThat(take(3)).containsExactly("small", "medium", "large 2");
  }

  @Test
  @DisplayName("A large item waits for no more than its own bytes of small ones")
  void largeItemDoesNotStarve() {
    add(400, "small", 1_000);
    assertThat(take(200)).containsOnly("small");

    add(2, "large", 100_000);

    assertThat(take(200).indexOf("large")).isEqualTo(100);
  }

  @Test
  @DisplayName("Subjects of the same size take turns, and unwanted items use up no turn")
  void subjectsTakeTurns() {
    add(50, "late", LARGE);
    add(300, "repeated", LARGE);
    add(1, "other", LARGE);

    assertThat(take(3)).containsExactly("repeated", "other", "repeated");
    assertThat(dropped).isEqualTo(Collections.nCopies(50, "late"));
    assertThat(queue.poll(_ -> true, dropped::add, bytes -> bytes < LARGE)).isNull();
    assertThat(queue.removeAll()).hasSize(298);
  }

  @Test
  @DisplayName("Items without a cost keep their order")
  void itemsWithoutCostKeepTheirOrder() {
    List.of("c", "a", "b").forEach(item -> queue.offer(item, Cost.NONE));
    assertThat(take(3)).containsExactly("c", "a", "b");
  }
}
