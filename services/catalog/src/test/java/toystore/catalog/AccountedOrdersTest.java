package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.http.ApiException;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.order.OrdersSince;

class AccountedOrdersTest {
  private final AccountedOrders accounted = new AccountedOrders();

  private static UUID hold(long number) {
    return new UUID(0x7000, number);
  }

  private void settled(long... numbers) {
    for (long number : numbers) {
      accounted.settled(List.of(new Hold.Settled(hold(number), number)), Set.of());
    }
  }

  @Test
  @DisplayName("Orders can be reported in any sequence, twice, or without a number")
  void countsOrdersWithoutAGap() {
    accounted.begin(3).complete(null);
    settled(4, 6, 1, 4, Hold.Settled.UNKNOWN);
    assertThat(accounted.below()).isEqualTo(3);
    settled(3);
    assertThat(accounted.below()).isEqualTo(5);
    settled(5);
    assertThat(accounted.below()).isEqualTo(7);
  }

  @Test
  @DisplayName("The stock does not yet account for an order whose hold is unknown")
  void leavesAGapForAnUnknownHold() {
    accounted.begin(0).complete(null);
    accounted.settled(List.of(new Hold.Settled(hold(0), 0)), Set.of(hold(0)));
    settled(1);
    assertThat(accounted.below()).isZero();
    assertThat(accounted.missing(List.of(sale(0), sale(1), sale(2))))
        .containsExactly(sale(0), sale(2));
    accounted.accountedBelow(1);
    assertThat(accounted.below()).isEqualTo(2);
    accounted.accountedBelow(1);
    assertThat(accounted.below()).isEqualTo(2);
  }

  private static OrdersSince.Sale sale(long number) {
    return new OrdersSince.Sale(number, hold(number), "Tux", 1, 1599, 1);
  }

  @Test
  @DisplayName("The number of remembered orders after a gap in the order numbers is bounded")
  void remembersABoundedNumberOfOrders() {
    accounted.begin(0).complete(null);
    for (long number = AccountedOrders.MAX_AFTER_GAP + 5L; number > 0; number--) {
      settled(number);
    }
    long last = AccountedOrders.MAX_AFTER_GAP;
    assertThat(accounted.missing(List.of(sale(1), sale(last), sale(last + 1), sale(last + 5))))
        .containsExactly(sale(last + 1), sale(last + 5));
    settled(0);
    assertThat(accounted.below()).isEqualTo(last + 1);
  }

  @Test
  @DisplayName("In each leadership, holds wait until the stock was compared with the order log")
  void waitsUntilTheStockWasCompared() throws Exception {
    Duration atOnce = Duration.ofMillis(1);
    assertThatThrownBy(() -> accounted.awaitCompared(atOnce)).isInstanceOf(ApiException.class);
    CompletableFuture<Void> first = accounted.begin(0);
    CompletableFuture<Void> second = accounted.begin(0);
    assertThat(first).isCompletedExceptionally();
    assertThatThrownBy(() -> accounted.awaitCompared(atOnce)).isInstanceOf(ApiException.class);
    second.complete(null);
    accounted.awaitCompared(atOnce);
  }
}
