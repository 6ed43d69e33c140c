package toystore.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.http.ShortOrder;

class OrderReadCheckerTest {
  private final Violations violations = new Violations();
  private final OrderReadChecker reads = new OrderReadChecker(violations);

  @Test
  @DisplayName("A read may miss an order that no client had observed before the read began")
  void unobservedOrderMayBeMissing() {
    boolean mustExist = reads.isKnown(7);
    reads.observed(new ShortOrder(7, "Tux", 1));

    reads.notFound(7, mustExist);

    assertThat(violations.first()).isEmpty();
  }

  @Test
  @DisplayName("A read that begins after a client observed the order must find it")
  void observedOrderMustBeFound() {
    reads.observed(new ShortOrder(7, "Tux", 1));

    reads.notFound(7, reads.isKnown(7));

    assertThat(violations.first())
        .containsExactly("order 7 was not found after a client had observed it");
  }

  @Test
  @DisplayName("It is a violation if clients observe different contents of the same order")
  void changedOrderIsAViolation() {
    reads.observed(new ShortOrder(7, "Tux", 1));
    reads.observed(new ShortOrder(7, "Tux", 1));
    assertThat(violations.first()).isEmpty();

    reads.observed(new ShortOrder(7, "Tux", 2));

    assertThat(violations.count()).isEqualTo(1);
  }

  @Test
  @DisplayName("The newest order is the one with the highest number, whenever it was observed")
  void knowsTheNewestOrder() {
    OrderReadChecker orders = new OrderReadChecker(new Violations());
    orders.observed(new ShortOrder(9, "Tux", 1));
    orders.observed(new ShortOrder(4, "Tux", 1));

    assertThat(orders.newest()).isEqualTo(9);
  }
}
