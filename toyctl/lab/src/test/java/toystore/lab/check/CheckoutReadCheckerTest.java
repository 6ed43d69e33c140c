package toystore.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Ticket;

class CheckoutReadCheckerTest {
  private final Violations violations = new Violations();

  @ParameterizedTest
  @CsvSource({
    "RESERVED, RESERVED, 0",
    "RESERVED, EXPIRED, 0",
    "RESERVED, , 1",
    "CONFIRMED, CONFIRMED, 0",
    "CONFIRMED, RESERVED, 1",
    "CONFIRMED, EXPIRED, 1",
    "RELEASED, RELEASED, 0",
    "RELEASED, RESERVED, 1"
  })
  @DisplayName("A read of a checkout shows what its shopper was told, or a reservation's expiry")
  void findsAStaleState(Checkout.State told, Checkout.@Nullable State shown, long findings) {
    CheckoutLedger ledger = new CheckoutLedger(violations, Map.of());
    ledger.requested(Basket.of(new Basket.Line("Tux", 2)).withReference("cart"));
    ledger.told(checkout(told));

    ledger.readChecker(checkout(told)).checkCheckout(shown == null ? null : checkout(shown));

    assertThat(violations.count()).isEqualTo(findings);
  }

  @Test
  @DisplayName("Tickets that are missing, or valid after their cancellation, are stale")
  void findsStaleTickets() {
    CheckoutReadChecker checker = afterOneCancelledUnit();
    checker.checkTickets(tickets(Ticket.State.VALID, Ticket.State.CANCELLED));
    checker.checkTickets(tickets(Ticket.State.VALID, Ticket.State.VALID));
    checker.checkTickets(tickets());
    checker.checkTickets(null);

    assertThat(violations.first())
        .containsExactly(
            "stale read of the valid tickets of checkout id: 2 instead of 1",
            "stale read of the valid tickets of checkout id: 0 instead of 1",
            "stale read of the valid tickets of checkout id: not found instead of 1");
  }

  @Test
  @DisplayName("An order that is missing, or lacks an acknowledged cancellation, is stale")
  void findsAStaleOrder() {
    CheckoutReadChecker checker = afterOneCancelledUnit();
    Order order =
        new Order(7, "Tux", 2, new Price(50), "", "id", null, null, 0, null, null, null, null);
    checker.checkOrder(order.withCancelled(1));
    checker.checkOrder(order);
    checker.checkOrder(null);

    assertThat(violations.first())
        .containsExactly(
            "stale read of the cancelled units of checkout id: 0 instead of 1",
            "stale read of the cancelled units of checkout id: not found instead of 1");
  }

  private CheckoutReadChecker afterOneCancelledUnit() {
    Checkout.State confirmed = Checkout.State.CONFIRMED;
    return new CheckoutReadChecker(violations, checkout(confirmed), confirmed, 1);
  }

  private static List<Ticket> tickets(Ticket.State... states) {
    return Stream.of(states)
        .map(state -> new Ticket("", 7, 1, "Tux", state, List.of(), null, null, null, null, null))
        .toList();
  }

  private static Checkout checkout(Checkout.State state) {
    var line = new Checkout.Line("Tux", 2, new Price(50), 7L, null);
    return new Checkout(
        "id", state, "ann", "cart", null, BigDecimal.ONE, List.of(line), null, null, null);
  }
}
