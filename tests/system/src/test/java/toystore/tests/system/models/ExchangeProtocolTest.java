package toystore.tests.system.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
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

/** Explores every state of the {@link ExchangeModel}, with and without planted faults. */
class ExchangeProtocolTest {

  private static final String RULES = "sales/order/checkout/ExchangeRules.java";

  @Test
  @DisplayName(
      "After any sequence, the buyer has the old or the new tickets, and the stock is exact")
  void oldOrNew() {
    for (ExchangeModel.Setup setup : ExchangeModel.SETUPS) {
      Set<Long> exchanges = new HashSet<>();
      var result =
          BreadthFirstSearch.explore(
              new ExchangeModel(setup), state -> exchanges.add(state.exchanges()));
      System.out.println(setup + ": " + result.states() + " states");

      assertThat(result.violation()).isNull();
      assertThat(exchanges).containsOnly(0L, 1L);
    }
  }

  private static Arguments fault(String file, String right, String wrong, String violation) {
    return Arguments.of(PlantedFault.in(file, right, wrong), violation);
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        fault(RULES, "kept(brought, wanted))", "List.of())", "the stock at rest is wrong"),
        fault(
            RULES, "writer.append(new CheckoutEntry.Confirmed(confirmed));", "", "not exactly one"),
        fault(RULES, "held, brought)", "held, null)", "may not keep"),
        fault(RULES, "!over.isEmpty()", "false", "passed the limit"),
        fault("protocol/checkout/BasketHold.java", ".less(brought)", "", "may not keep"),
        fault(
            "sales/order/ticket/RefundRules.java",
            "used > 0 && terms.ifUnused()",
            "false",
            "a used ticket"),
        fault(
            "sales/order/ticket/RefundRules.java",
            "if (ticket.cancelled()) {",
            "if (false) {",
            "not exactly one"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @LongSuite.Models
  @DisplayName("The search finds each fault that is planted in the production rules")
  void findsAPlantedFault(PlantedFault fault, String violation, @TempDir Path directory)
      throws Exception {
    assertThat(CheckoutProtocolTest.searchWith(fault, ExchangeModel.Search.class, directory))
        .contains(violation);
  }
}
