package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;
import toystore.tests.support.suites.LongSuite;

/** Explores every state of the {@link QueueModel}, with and without planted faults. */
class QueueProtocolTest extends SaleProtocolSuite {
  private static final String RULES = "sales/order/queue/QueueRules.java";
  private static final String PLANNER = "sales/order/queue/RoundPlanner.java";

  QueueProtocolTest() {
    super(QueueModel.class);
  }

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
      assertHolds(
          setup,
          new QueueModel(setup, QueueModel.Fault.NONE),
          state -> reached.add(lastKind(state.log)));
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
        fault(
            RULES, revision, "round.draws().isEmpty() && " + revision, "a draw without an opening"),
        fault(RULES, revision, "false", "has passed"),
        fault(RULES, "|| sales.isVoid(held)", "", "Hall exists twice"),
        fault(RULES, "held != null && CheckoutRules.releases(held, answer)", "false", "has passed"),
        fault(
            RULES,
            "waiting(book, turn.number())",
            "CheckoutBook.checkoutIn(book.journal().record(turn.number()))",
            "waits no more"),
        fault(PLANNER, "openings > drawn", "openings >= drawn", "about the draw"),
        fault(PLANNER, "return Obstacle.OPEN_HOLDS;", "return null;", "has passed"),
        fault(
            "sales/order/queue/PoolQueue.java",
            "from + order[i]",
            "from + order[order.length - 1 - i]",
            "does not serve"));
  }
}
