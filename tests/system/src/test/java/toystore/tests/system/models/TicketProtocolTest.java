package toystore.tests.system.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;
import toystore.lab.check.ExpectedOrder;

/** Explores every state of the {@link TicketModel}, with and without planted faults. */
class TicketProtocolTest extends SaleProtocolSuite {
  private static final String DOOR = "sales/order/ticket/TicketRules.java";
  private static final String REFUNDS = "sales/order/ticket/RefundRules.java";
  private static final String TICKETS = "sales/order/ticket/OrderTickets.java";

  TicketProtocolTest() {
    super(TicketModel.class);
  }

  @Test
  @DisplayName(
      "No sequence of admissions, undos, replacements and refunds breaks a rule of tickets")
  void noSequenceBreaksARule() {
    Set<String> refusals = new TreeSet<>();
    for (TicketModel.Setup setup : TicketModel.SETUPS) {
      assertHolds(
          setup.quantity() + " tickets",
          new TicketModel(
              setup,
              outcome -> {
                if (outcome instanceof ExpectedOrder.Refused refused) {
                  refusals.add(refused.reason().toString());
                }
              }),
          _ -> {});
    }
    assertThat(String.join(" ", refusals))
        .isEqualTo(
            "already_admitted already_refunded cancelled not_admitted replaced too_many too_much wrong_place");
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        fault(
            DOOR,
            "scan != null && ticket.isAdmitted(scan.at(), null)",
            "false",
            "=already_admitted]"),
        fault(DOOR, "scan.replacements() != ticket.replacements().size()", "false", "=replaced]"),
        fault(DOOR, "if (ticket.cancelled())", "if (false)", "=cancelled]"),
        fault(DOOR, "if (first != null)", "if (false)", "key 0: Scan"),
        fault(TICKETS, "each -> each.at().equals(made.at())", "each -> true", "ticket 1 is wrong"),
        fault(TICKETS, "used ? allFrom() : unusedFrom()", "unusedFrom()", "ticket 2 is wrong"),
        fault("sales/order/ticket/TicketIndex.java", "-made.places()", "-1", "the count at Friday"),
        fault(
            REFUNDS,
            "used == 0 && ticket.used()",
            "used == 0 && !ticket.admissions().isEmpty()",
            "=already_admitted]"),
        fault(REFUNDS, "if (details.ifUnused()) {", "if (false) {", "=already_admitted]"),
        fault(REFUNDS, "once != null &&", "false &&", "=already_refunded]"),
        fault(REFUNDS, "remainingCents - cents", "remainingCents", "instead of"),
        fault(
            "internal/stored/checkout/RefundRow.java",
            "unitPriceCents * made.remaining()",
            "unitPriceCents * (made.remaining() + made.quantity())",
            "=too_much]"));
  }
}
