package toystore.lab.grade.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.lab.grade.judge.HistoryBuilder.ERROR;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurvivorReadsTest {
  private final HistoryBuilder store = new HistoryBuilder();

  /** Orders 0 to 2 have been read, so a cache may have them. Order 3 has not. */
  SurvivorReadsTest() {
    for (int number = 0; number < 3; number++) {
      store.sold(number, "Tux", 1).shows(number, "Tux", 1);
    }
    store.sold(3, "Tux", 1).kill("order-2");
  }

  private SurvivorReads reads() {
    return new SurvivorReads(
        store.history(), store.history().sales().subList(0, 4), List.of("order-1"));
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "++++,           true,  false, all are there",
    "---- ++++,      true,  false, the store is only slow",
    "---- ----,      false, false, the store needs a majority",
    "+-++ +-++,      false, true,  an earlier order comes meanwhile",
    "---+ ---+,      false, false, a cache has kept the last purchase",
    "---+$ ---+$,    false, true,  the store sells meanwhile",
    "+++-$ +++-$,    false, true,  the store sells without its last order",
    "---+$ ---+,     false, false, the store stops selling",
    "--+- --+-,      false, false, a small cache answers",
    "+++- +++-,      false, false, a large cache answers",
    "+--- ----,      false, false, the store stops answering"
  })
  @DisplayName("An order is missing only if the replica has shown that it answers")
  void judgesMissingOrders(String rounds, boolean all, boolean missing, String story) {
    for (String round : rounds.split(" ", -1)) {
      for (int number = 0; number < round.length(); number++) {
        var _ =
            switch (round.charAt(number)) {
              case '+' -> store.shows(number, "Tux", 1);
              case '$' -> store.sold(store.history().sales().size(), "Tux", 4);
              default -> store.order(number, ERROR);
            };
      }
    }

    assertThat(reads().allOrdersReturned()).as(story).isEqualTo(all);
    assertThat(reads().missingOrders()).as(story).hasSize(missing ? 1 : 0);
    assertThat(reads().wrongOrders()).isEmpty();
  }

  @Test
  @DisplayName("A wrong order needs no witness")
  void findsWrongOrder() {
    store.shows(1, "Fox", 2);

    assertThat(reads().wrongOrders())
        .extracting(GradeFinding::sentence)
        .containsExactly(
            "Order 1 (Tux, 1) was acknowledged, and is Fox, 2 when only order-1 was left.");
  }
}
