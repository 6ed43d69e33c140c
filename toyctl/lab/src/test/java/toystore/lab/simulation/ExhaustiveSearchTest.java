package toystore.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.lab.simulation.ExhaustiveSearch.Bounds;
import toystore.lab.simulation.RaftSimulation.Mistake;

/**
 * Visits every state that three members can reach within small bounds. The system property {@code
 * raft.search} starts a search within other bounds: the numbers of terms, entries and crashes, for
 * example {@code 3,3,2}. See {@code docs/internals/correctness.md} for the command.
 *
 * <p>The usual bounds are 3 terms, 2 entries and 1 crash. The search omits pre-votes, clocks and
 * installs.
 */
class ExhaustiveSearchTest {
  @Test
  @Tag("slow")
  @DisplayName("Raft is safe in every state that three members can reach within small bounds")
  void everyStateIsSafe() {
    ExhaustiveSearch search = new ExhaustiveSearch(new Bounds(3, 2, 1), Mistake.NONE);
    search.run(() -> {});
    assertThat(search.stateCount()).isGreaterThan(100_000);
    assertThat(search.members().checkEncoding()).as("comparisons").isGreaterThan(10_000);
  }

  @Test
  @Tag("slow")
  @DisplayName("A search that omits no state finds the same logs and commit indexes")
  void omittedStatesHaveNoOtherLogs() {
    Bounds bounds = new Bounds(2, 2, 1);
    ExhaustiveSearch reduced = new ExhaustiveSearch(bounds, Mistake.NONE);
    ExhaustiveSearch complete = new ExhaustiveSearch(bounds, Mistake.NONE, false);
    reduced.run(() -> {});
    complete.run(() -> {});
    assertThat(reduced.logs()).isEqualTo(complete.logs());
    assertThat(complete.stateCount()).isGreaterThan(5 * reduced.stateCount());
  }

  @ParameterizedTest
  @EnumSource(names = {"FORGETS_VOTES", "ACKNOWLEDGES_BEFORE_SYNC", "COUNTS_OWN_LOG_BEFORE_SYNC"})
  @DisplayName("The search finds planted mistakes")
  void searchFindsPlantedMistakes(Mistake mistake) {
    ExhaustiveSearch search = new ExhaustiveSearch(new Bounds(2, 2, 1), mistake);
    assertThatThrownBy(() -> search.run(() -> {}))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(
            mistake == Mistake.FORGETS_VOTES ? "two leaders in a term" : "a minority has");
  }

  @Test
  @EnabledIfSystemProperty(named = "raft.search", matches = "[1-3],[1-3],[0-3]")
  @DisplayName("Raft is safe in every state within the bounds of the system property raft.search")
  void everyStateWithinOtherBoundsIsSafe() {
    int[] bounds =
        Arrays.stream(System.getProperty("raft.search").split(",", -1))
            .mapToInt(Integer::parseInt)
            .toArray();
    ExhaustiveSearch search =
        new ExhaustiveSearch(new Bounds(bounds[0], bounds[1], bounds[2]), Mistake.NONE);
    long start = System.nanoTime();
    Runnable report =
        () ->
            System.out.printf(
                "%,d states at depth %d after %d s%n",
                search.stateCount(), search.depth(), (System.nanoTime() - start) / 1_000_000_000);
    search.run(report);
    assertThat(search.members().checkEncoding()).isPositive();
  }
}
