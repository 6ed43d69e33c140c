package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static toystore.tests.system.sales.RandomCheckoutsTest.expect;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.Tickets;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** A shop repeats its requests after a restore has given their numbers to other orders. */
@LongSuite.Rescues
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ReusedNumbersTest {
  private static final RefundRequest REFUND = RefundRequest.ofUnits(List.of(1), true);
  private static final ExchangeRequest EXCHANGE =
      ExchangeRequest.of(List.of(1), new Basket.Line("Box", 1));

  private final TestStore store = TestStore.startWithSettings("", "Tux");
  private final ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1));
  private final Sales sales = client.sales();
  private final Tickets tickets = sales.tickets();

  @AfterEach
  void stop() {
    client.close();
    store.close();
  }

  private String run(String command) {
    return store.toyctl().succeeds(command.split(" ", -1)).out();
  }

  private Checkout.Line sell(String customer) throws InterruptedException {
    Basket basket = Basket.of(new Basket.Line("Seat", 1)).forCustomer(customer);
    return sales.create(basket.confirmedAtOnce().withPaidBy("cash"), customer).lines().getFirst();
  }

  private static void assertWrongOrder(ThrowingCallable write) {
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(write)
        .extracting(StoreException::refusal)
        .isEqualTo(Refusal.of(Refusal.Reason.WRONG_ORDER));
  }

  @Test
  @DisplayName("After the restore to an earlier point, a stolen code and a used ticket stay out")
  void endedCodesStayEnded() throws Exception {
    long order = store.buy("Tux", 2);
    List<Ticket> sold = tickets.ofOrder(order);
    String moment = store.backUp();
    String own = tickets.replace(order, null, 1, "stolen").code();
    tickets.admit(sold.getLast().code(), "Tux", "first");
    List<Ticket> before = tickets.ofOrder(order);
    run("backup create");

    for (int restores = 0; restores < 2; restores++) {
      run("down --wipe --yes");
      run("backup restore " + moment);
      run("up --skip-cache");
      expect("409 replaced", () -> tickets.admit(sold.getFirst().code(), "Tux", "thief"));
      expect("409 already_admitted", () -> tickets.admit(sold.getLast().code(), "Tux", "copy"));
      assertThat(tickets.ofOrder(order)).isEqualTo(before);
      run("backup create");
    }
    assertThat(tickets.admit(own, "Tux", "buyer").admissions()).hasSize(1);
    store.assertExact();
  }

  @Test
  @DisplayName("A refund and an exchange with old keys and proofs leave the new buyers' tickets")
  void repeatsHitNoStranger() throws Exception {
    run("pool add Hall --quantity=9");
    run("product add Seat --price=20 --quantity=9 --uses=Hall");
    run("product add Box --price=20 --quantity=9 --uses=Hall");
    String kept = sell("kept").proof();
    run("backup create");
    String ada = sell("ada").proof();
    String bob = sell("bob").proof();
    tickets.refund(1, ada, REFUND, "refund");
    tickets.exchange(2, bob, EXCHANGE, "exchange");

    run("down --wipe --yes");
    run("backup restore");
    run("up --skip-cache");
    assertWrongOrder(() -> tickets.refund(1, ada, REFUND, "refund"));
    String stranger = sell("cy").proof();
    sell("di");

    assertWrongOrder(() -> tickets.refund(1, ada, REFUND, "refund"));
    assertWrongOrder(() -> tickets.exchange(2, bob, EXCHANGE, "exchange"));
    for (ThrowingCallable unproven :
        List.<ThrowingCallable>of(
            () -> tickets.refund(1, null, REFUND, "refund"),
            () -> tickets.exchange(2, null, EXCHANGE, "exchange"),
            () -> tickets.replace(1, null, 1, "replace"),
            () -> tickets.payOut(1, null, "cash", "payout"))) {
      assertThatExceptionOfType(StoreException.class)
          .isThrownBy(unproven)
          .returns(428, StoreException::status);
    }
    assertThat(store.toyctl().run("order", "cancel", "1", "1", "--restock").err())
        .contains("1 Seat", "to cy", "--proof");
    assertThat(tickets.replace(0, null, 1, "older than the restore").unit()).isOne();
    assertThat(List.of(tickets.ofOrder(1).getFirst(), tickets.ofOrder(2).getFirst()))
        .extracting(Ticket::state)
        .containsOnly(Ticket.State.VALID);
    assertWrongOrder(() -> tickets.ofOrder(1, ada));
    assertThat(tickets.ofOrder(1).getFirst().code()).isEmpty();
    assertThat(tickets.ofOrder(1, stranger).getFirst().code()).isNotEmpty();

    // The shop repeats a lost sale with its key, and goes on with the new number and proof.
    Checkout.Line again = sell("ada");
    assertThat(again.orderNumber()).isEqualTo(3);
    tickets.refund(3, again.proof(), REFUND, "refund");

    // An order keeps its proof through a restore and in the archive.
    assertThat(client.order(0).orElseThrow().proof()).isEqualTo(kept);
    run("pool call-off Hall --cancel-others --yes");
    assertWrongOrder(() -> tickets.payOut(1, ada, "cash", "payout"));
    assertThat(tickets.payOut(1, stranger, "cash", "payout").amount()).isEqualByComparingTo("20");
    assertThat(store.toyctl().run("order", "payout", "0", "--paid-by=cash", "--proof=" + ada).err())
        .contains("order 0 is not the order of this Order-Proof");
    assertThat(run("order payout 0 --paid-by=cash --proof=" + kept)).contains("paid out 20.00");
    assertThat(run("archive create --keep=1")).contains("order 2 is still owed money");
    assertThat(tickets.payouts(1).proof()).isEqualTo(stranger);
    assertWrongOrder(() -> tickets.payOut(1, ada, "cash", "payout"));
  }
}
