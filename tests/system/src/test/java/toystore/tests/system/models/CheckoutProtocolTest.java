package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.models.BreadthFirstSearch;
import toystore.tests.support.simulation.PlantedFault;
import toystore.tests.support.simulation.ReplacingLoader;
import toystore.tests.support.suites.LongSuite;

/** Explores every state of the {@link CheckoutModel}, with and without planted faults. */
class CheckoutProtocolTest {
  private static final String RULES = "sales/order/checkout/CheckoutRules.java";
  private static final String DEMAND = "protocol/checkout/Demand.java";
  private static final String STOCK = "catalog/hold/BasketRules.java";

  @Test
  @DisplayName("No sequence of messages and crashes breaks a promise of checkouts")
  void noSequenceBreaksAPromise() {
    Set<Class<?>> reached = new HashSet<>();
    for (CheckoutModel.Setup setup : CheckoutModel.SETUPS) {
      var result =
          BreadthFirstSearch.explore(
              new CheckoutModel(setup),
              state -> reached.add(requireNonNull(state.log.last()).entry().getClass()));
      System.out.println(setup + ": " + result.states() + " states");
      assertThat(result.violation()).isNull();
    }
    assertThat(reached)
        .map(Class::getSimpleName)
        .contains("Confirmed", "Released", "Expired", "Retaken", "Closed", "OrderCancelled");
  }

  @Test
  @LongSuite.Models
  @DisplayName("No longer sequence breaks a promise of pools")
  void noLongerSequenceBreaksAPromise() {
    for (CheckoutModel.Setup setup : CheckoutModel.LONG_SETUPS) {
      var result = BreadthFirstSearch.explore(new CheckoutModel(setup));
      System.out.println(setup + ": " + result.states() + " states");
      assertThat(result.violation()).isNull();
    }
  }

  @Test
  @DisplayName("A refused basket never becomes a checkout, however late its messages arrive")
  void refusalsAreFinal() {
    for (CheckoutModel.Setup setup : CheckoutModel.refusals(CheckoutModel.Fault.NONE)) {
      Set<Boolean> lateHolds = new HashSet<>();
      var result =
          BreadthFirstSearch.explore(
              new CheckoutModel(setup), state -> lateHolds.add(state.holdsAfterRefusal()));
      System.out.println(setup + ": " + result.states() + " states");

      assertThat(result.violation()).isNull();
      assertThat(lateHolds).contains(true);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LATE_CALL_HAS_NO_STAMP, 0",
    "LATE_CALL_HAS_NO_STAMP, 1",
    "REFUSAL_IGNORES_EARLIER_ENTRY, 0"
  })
  @DisplayName("The search finds each planted fault that lets a refused basket become a checkout")
  void findsARefusalThatIsNotFinal(CheckoutModel.Fault fault, int setup) {
    var result =
        BreadthFirstSearch.explore(new CheckoutModel(CheckoutModel.refusals(fault).get(setup)));
    System.out.println(
        fault + " found after " + result.states() + " states:\n" + result.violation());

    assertThat(result.violation()).endsWith("a refused request has a checkout");
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        Arguments.of(
            PlantedFault.in(RULES, "        book.mayRetake(checkout)\n", "        false\n"),
            "two outcomes"),
        Arguments.of(
            PlantedFault.in(RULES, "if (!book.mayRetake(checkout))", "if (false)"), "two outcomes"),
        Arguments.of(PlantedFault.in(RULES, "repeated != null", "false"), "two checkouts"),
        Arguments.of(PlantedFault.in(RULES, "&& isVoid(held)", "&& false"), "exists twice"),
        Arguments.of(
            PlantedFault.in(RULES, "checkout.deadlineMs() <= writer.timeMs()", "true"), "early"),
        Arguments.of(PlantedFault.in(RULES, "available < each.units()", "available < 0"), "limit"),
        Arguments.of(
            PlantedFault.in(
                "sales/order/ticket/RefundRules.java",
                "if (cancel.quantity() > tickets.remaining())",
                "if (false)"),
            "exists twice"),
        Arguments.of(
            PlantedFault.in(RULES, "new RequestKey(checkout.id(), held.holdId())", "null"),
            "exists twice"),
        Arguments.of(PlantedFault.in(STOCK, ".skip(followed - page.from())", ""), "at rest"),
        Arguments.of(
            PlantedFault.in(STOCK, "      return followed;", "followed = page.from();"), "at rest"),
        Arguments.of(
            PlantedFault.in(RULES, "held.holds()", "held.holds().subList(0, 1)"),
            "Hall exists twice"),
        Arguments.of(PlantedFault.in(RULES, "held.pools() != null", "false"), "limit"),
        Arguments.of(
            PlantedFault.in("order/journal/JournalBook.java", " + move.shares().size()", ""),
            "Hall exists twice"),
        Arguments.of(
            PlantedFault.in(
                STOCK,
                "i < move.shares().size()",
                "move.way().taken() >= 0 && i < move.shares().size()"),
            "at rest"),
        Arguments.of(
            PlantedFault.in(DEMAND, "if (terms.closed())", "if (false)"),
            "outside the sale's times"),
        Arguments.of(
            PlantedFault.in(DEMAND, "!terms.opened() &&", "false &&"), "outside the sale's times"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @LongSuite.Models
  @DisplayName("The search finds each fault that is planted in the production rules")
  void findsAPlantedFault(PlantedFault fault, String violation, @TempDir Path directory)
      throws Exception {
    assertThat(searchWith(fault, CheckoutModel.Search.class, directory)).contains(violation);
  }

  /** Runs a search with a fault in the production rules, and returns the violation. */
  static String searchWith(
      PlantedFault fault, Class<? extends Supplier<String>> search, Path directory)
      throws Exception {
    Class<?> faulty =
        new ReplacingLoader(fault.classFiles(directory), List.of("toystore."), Map.of())
            .loadClass(search.getName());
    return String.valueOf(((Supplier<?>) faulty.getConstructor().newInstance()).get());
  }
}
