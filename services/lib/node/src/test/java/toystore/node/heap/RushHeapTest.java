package toystore.node.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RushHeapTest {
  @Test
  @DisplayName("The heap grows once for a rush with short pauses, and shrinks once after it")
  void resizesOnce() {
    AtomicBoolean rush = new AtomicBoolean();
    List<String> steps = new ArrayList<>();
    RushHeap heap = new RushHeap(rush::get, () -> steps.add("grow"), () -> steps.add("shrink"));

    for (boolean busy : List.of(false, true, true, false, true)) {
      rush.set(busy);
      assertThat(heap.check()).isEqualTo(!steps.isEmpty());
    }
    rush.set(false);
    long large = IntStream.range(0, 50).filter(_ -> heap.check()).count();

    assertThat(large).isEqualTo(RushHeap.QUIET_CHECKS - 1);
    assertThat(steps).containsExactly("grow", "shrink");
  }
}
