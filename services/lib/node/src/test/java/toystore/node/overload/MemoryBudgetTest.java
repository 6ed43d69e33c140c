package toystore.node.overload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  @Test
  @DisplayName(
      "The longest data leaves a quarter of the budget to others, and short data needs none")
  void longDataLeavesRoom() {
    MemoryBudget budget = new MemoryBudget(400_000);
    assertThat(budget.tryReserve(300_000)).isTrue();
    assertThat(budget.tryReserve(100_000)).isFalse();
    assertThat(budget.tryReserve(60_000)).isTrue();
    assertThat(budget.tryReserve(40_000)).isTrue();
    assertThat(budget.tryReserve(5_000)).isFalse();
    assertThat(budget.tryReserve(MemoryBudget.SHORT_BYTES)).isTrue();

    budget.release(300_000);

    assertThat(budget.tryReserve(200_000)).isTrue();
  }

  @Test
  @DisplayName("An answer that exceeds the budget can be sent, but only one at a time")
  void oversizedAnswerFitsOnce() {
    MemoryBudget budget = new MemoryBudget(400_000);
    assertThat(budget.tryReserve(budget.capped(500_000))).isTrue();
    assertThat(budget.tryReserve(budget.capped(500_000))).isFalse();
    assertThat(budget.capped(60_000)).isEqualTo(60_000);
  }
}
