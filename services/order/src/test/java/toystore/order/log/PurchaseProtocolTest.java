package toystore.order.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.order.log.PurchaseModel.Fault;
import toystore.order.log.PurchaseModel.Setup;
import toystore.tests.support.models.BreadthFirstSearch;
import toystore.tests.support.models.LongHashSet;
import toystore.tests.support.suites.LongSuite;

/**
 * Explores every sequence of messages, crashes, delays, repetitions and losses of a purchase,
 * breadth first. The purchase is described in docs/internals/design/purchase.md. The decisions of
 * the log are made by the production code.
 *
 * <p>The system property {@code purchase.search} starts a search within other bounds: the stock,
 * the holds that each leader may ask for, and whether messages can be removed, for example {@code
 * 2,3,false}. See {@code docs/internals/correctness.md} for the command.
 *
 * <p>The search with two units, two holds and lost messages has never been completed.
 */
class PurchaseProtocolTest {
  /** The result of a search. */
  private record Search(
      int states, int atRest, boolean ordered, boolean refused, @Nullable String violation) {}

  @Test
  @DisplayName("No sequence of messages violates an invariant, with one unit in stock")
  void noOrderOfMessagesViolatesAnInvariant() {
    assertNoViolation(1);
  }

  @Test
  @LongSuite.Models
  @DisplayName("No sequence of messages violates an invariant, with two units in stock")
  void noOrderOfMessagesViolatesAnInvariantWithTwoUnits() {
    assertNoViolation(2);
  }

  private static void assertNoViolation(int stock) {
    Search search = explore(new Setup(stock, 2, false, Fault.NONE));

    System.out.println("stock " + stock + ": " + search.states() + " states explored");
    assertThat(search.violation()).isNull();
    assertThat(search.states()).isGreaterThan(10_000);
  }

  @ParameterizedTest(name = "stock {0}")
  @CsvSource({"1", "2"})
  @DisplayName(
      "Once no hold is open, exactly the holds of orders are settled, even if messages were lost")
  void atRestTheSettledHoldsAreThoseOfOrders(int stock) {
    Search search = explore(new Setup(stock, 1, true, Fault.NONE));

    System.out.println(
        "stock "
            + stock
            + ": "
            + search.states()
            + " states explored, "
            + search.atRest()
            + " of them without messages in transit or open holds");
    assertThat(search.violation()).isNull();
    assertThat(search.ordered()).as("a run that ends with an order").isTrue();
    assertThat(search.refused()).as("a run that ends without an order").isTrue();
  }

  @Test
  @DisplayName("A refused purchase never becomes an order, however late its messages arrive")
  void refusalsAreFinal() {
    assertRefusalsAreFinal(1);
  }

  @Test
  @LongSuite.Models
  @DisplayName("A refused purchase never becomes an order, with two holds for each leader")
  void refusalsAreFinalWithTwoHolds() {
    assertRefusalsAreFinal(2);
  }

  private static void assertRefusalsAreFinal(int holdsEach) {
    AtomicInteger lateHolds = new AtomicInteger();
    BreadthFirstSearch.Result result =
        BreadthFirstSearch.explore(
            new PurchaseModel(new Setup(1, holdsEach, false, Fault.NONE, true)),
            state -> lateHolds.addAndGet(state.holdsAfterRefusal() ? 1 : 0));
    System.out.println("refusals: " + result.states() + " states explored");

    assertThat(result.violation()).isNull();
    assertThat(lateHolds).as("states in which a late message holds a unit").hasPositiveValue();
  }

  @Test
  @EnabledIfSystemProperty(named = "purchase.search", matches = "[1-3],[1-3],(true|false)")
  @DisplayName("No sequence of messages within the bounds of purchase.search violates an invariant")
  void noOrderOfMessagesWithinOtherBoundsViolatesAnInvariant() {
    String[] bounds = System.getProperty("purchase.search").split(",", -1);
    long start = System.nanoTime();
    Search search =
        explore(
            new Setup(
                Integer.parseInt(bounds[0]),
                Integer.parseInt(bounds[1]),
                Boolean.parseBoolean(bounds[2]),
                Fault.NONE));

    System.out.printf(
        "%,d states explored in %d s%n",
        search.states(), (System.nanoTime() - start) / 1_000_000_000);
    assertThat(search.violation()).isNull();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @DisplayName("The search finds each planted fault")
  void theSearchFindsAPlantedFault(Fault fault) {
    Search search =
        explore(
            fault.needsRefusals()
                ? new Setup(1, 1, false, fault, true)
                : new Setup(2, 2, false, fault));

    System.out.println(
        fault + " found after " + search.states() + " states:\n" + search.violation());
    assertThat(search.violation()).contains(fault.needsRefusals() ? "=> a refused purchase" : "=>");
  }

  @Test
  @DisplayName("Two states that differ only in the names of the leaders count as one")
  void mirrorImagesAreOneState() {
    LongHashSet seen = new LongHashSet();
    new PurchaseModel(new Setup(1, 2, false, Fault.NONE)).successors(next -> seen.add(next.key()));

    assertThat(seen.size()).isEqualTo(1);
  }

  private static Search explore(Setup setup) {
    AtomicInteger ordered = new AtomicInteger();
    AtomicInteger refused = new AtomicInteger();
    BreadthFirstSearch.Result result =
        BreadthFirstSearch.explore(
            new PurchaseModel(setup),
            state -> {
              if (state.atRest()) {
                (state.ordered() ? ordered : refused).incrementAndGet();
              }
            });
    return new Search(
        result.states(),
        ordered.get() + refused.get(),
        ordered.get() > 0,
        refused.get() > 0,
        result.violation());
  }
}
