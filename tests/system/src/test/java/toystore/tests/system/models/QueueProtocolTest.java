package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.models.BreadthFirstSearch;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.suites.LongSuite;

/** Explores every state of the {@link QueueModel}, with and without planted faults. */
class QueueProtocolTest {
  private static final String RULES = "sales/order/queue/QueueRules.java";
  private static final String PLANNER = "sales/order/queue/RoundPlanner.java";

  @Test
  @DisplayName("No sequence of rounds, releases and lost leaders makes a turn unfair")
  void noSequenceIsUnfair() {
    assertThat(explore(QueueModel.SETUPS))
        .contains("PoolDrawn", "Waiting", "Turn", "Reserved", "Released", "Left");
  }

  @Test
  @DisplayName("No exchange passes a checkout, although it keeps its unit of the queue's pool")
  void noExchangePasses() {
    assertThat(explore(QueueModel.EXCHANGE_SETUPS)).contains("Waiting", "Turn", "Exchanged");
  }

  @Test
  @LongSuite.Models
  @DisplayName("No longer sequence makes a turn unfair")
  void noLongerSequenceIsUnfair() {
    assertThat(explore(QueueModel.LONG_SETUPS)).contains("Turn");
  }

  /** Only an exchange cancels an order in this model. */
  private static String lastKind(ModelJournal log) {
    return log.cancelled(0) > 0
        ? "Exchanged"
        : requireNonNull(log.last()).entry().getClass().getSimpleName();
  }

  /** Returns the kinds of the records that the search has reached. */
  private static Set<String> explore(List<QueueModel.Setup> setups) {
    Set<String> reached = new HashSet<>();
    for (QueueModel.Setup setup : setups) {
      var result =
          BreadthFirstSearch.explore(
              new QueueModel(setup, QueueModel.Fault.NONE),
              state -> reached.add(lastKind(state.log)));
      System.out.println(setup + ": " + result.states() + " states");
      assertThat(result.violation()).isNull();
    }
    return reached;
  }

  @Test
  @DisplayName("The search finds a leader that plans before the catalog has the returned units")
  void findsAPlanFromOldStock() {
    assertThat(QueueModel.search(QueueModel.Fault.PLAN_BEFORE_RETURNS))
        .endsWith("has passed a checkout that fits");
  }

  @Test
  @LongSuite.Models
  @DisplayName("The search finds a leader that goes on after a denied hold")
  void findsATurnAfterADeniedHold() {
    assertThat(QueueModel.search(QueueModel.Fault.TURN_AFTER_DENIED_HOLD))
        .endsWith("has passed a checkout that fits");
  }

  static Stream<Arguments> faults() {
    String revision = "round.revision() != book.journal().value(WaitingRoom.REVISION)";
    return Stream.of(
        Arguments.of(
            PlantedFault.in(RULES, revision, "round.draws().isEmpty() && " + revision),
            "a draw without an opening"),
        Arguments.of(PlantedFault.in(RULES, revision, "false"), "has passed"),
        Arguments.of(PlantedFault.in(RULES, "|| sales.isVoid(held)", ""), "Hall exists twice"),
        Arguments.of(
            PlantedFault.in(RULES, "held != null && CheckoutRules.releases(held, answer)", "false"),
            "has passed"),
        Arguments.of(
            PlantedFault.in(
                RULES,
                "waiting(book, turn.number())",
                "CheckoutBook.checkoutIn(book.journal().record(turn.number()))"),
            "waits no more"),
        Arguments.of(
            PlantedFault.in(PLANNER, "openings > drawn", "openings >= drawn"), "about the draw"),
        Arguments.of(
            PlantedFault.in(PLANNER, "return Obstacle.OPEN_HOLDS;", "return null;"), "has passed"),
        Arguments.of(
            PlantedFault.in(
                "sales/order/queue/PoolQueue.java",
                "from + order[i]",
                "from + order[order.length - 1 - i]"),
            "does not serve"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @LongSuite.Models
  @DisplayName("The search finds each fault that is planted in the production rules")
  void findsAPlantedFault(PlantedFault fault, String violation, @TempDir Path directory)
      throws Exception {
    assertThat(CheckoutProtocolTest.searchWith(fault, QueueModel.Search.class, directory))
        .contains(violation);
  }
}
