package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.sales.order.checkout.CheckoutFeature;

/** Exchanges in a full hall for which Bob waits. Ann has paid 1.00 by card for each of 4 places. */
class ExchangeInQueueTest {

  private final PlayedCatalog catalog = new PlayedCatalog();
  @AutoClose private final InstantLog log;
  private final PlayedLeader leader;
  private final UUID bob;

  ExchangeInQueueTest(@TempDir Path directory) throws Exception {
    log = new InstantLog(directory);
    leader = new PlayedLeader(log, catalog);
    catalog.hall.onHand = 4;
    catalog.hall.limit = 4;
    catalog.row("Family").priceCents = 300;
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.SEASONS));
    leader.settle();
    done(
        new CheckoutRequest.Create(
            Uuids.fresh(), lines("Adult", 4), "ann", null, 600, null, true, false, "card"));
    bob =
        done(new CheckoutRequest.Create(
                Uuids.fresh(), lines("Adult", 1), "bob", null, 600, null, false, true, "cash"))
            .checkout()
            .id();
  }

  private static List<Basket.Line> lines(String name, int quantity) {
    return List.of(new Basket.Line(name, quantity));
  }

  private static CheckoutRequest exchange(
      int tickets, String name, @Nullable Long expected, @Nullable String paidBy) {
    return new CheckoutRequest.Exchange(
        Uuids.fresh(),
        0,
        IntStream.rangeClosed(1, tickets).boxed().toList(),
        lines(name, 1),
        expected,
        paidBy,
        true,
        null,
        null);
  }

  private CheckoutAnswer decide(CheckoutRequest request) throws Exception {
    CheckoutAnswer answer = leader.decide(request).getFirst();
    leader.settle();
    assertThat(catalog.openHolds()).isZero();
    return answer;
  }

  private CheckoutAnswer.Done done(CheckoutRequest request) throws Exception {
    return (CheckoutAnswer.Done) decide(request);
  }

  private CheckoutRow bob() {
    return requireNonNull(log.state().feature(CheckoutFeature.class).book().checkout(bob));
  }

  @Test
  @DisplayName("Kept seats pass the queue and the limit, and a repetition gets the same answer")
  void keptPlacesNeverReachTheQueue() throws Exception {
    CheckoutRequest exchange = exchange(4, "Family", -100L, "cash");

    CheckoutAnswer.Done made = done(exchange);

    assertThat(made.view())
        .returns("ann", Checkout::customer)
        .returns("cash", Checkout::paidBy)
        .returns(0L, Checkout::exchangeOf);
    assertThat(requireNonNull(made.exchanged()).view())
        .returns(new BigDecimal("4.00"), Refund::amount)
        .returns(false, Refund::payBack)
        .returns(made.view().id(), Refund::exchangedFor);
    assertThat(bob().state()).isEqualTo(Checkout.State.WAITING);
    assertThat(done(exchange))
        .returns(true, CheckoutAnswer.Done::replayed)
        .returns(made.view(), CheckoutAnswer.Done::view)
        .returns(made.exchanged(), CheckoutAnswer.Done::exchanged);
  }

  @Test
  @DisplayName("A seat that is given back goes to the queue, whose checkout keeps its label")
  void otherPlacesGoBackOnSale() throws Exception {
    done(exchange(2, "Adult", null, "cash"));

    assertThat(bob())
        .returns(Checkout.State.RESERVED, CheckoutRow::state)
        .returns("cash", CheckoutRow::paidBy);
    assertThat(catalog.hall.onHand).isZero();
  }

  @Test
  @DisplayName("Without a difference, the old label stays")
  void labelStays() throws Exception {
    assertThat(done(exchange(1, "Adult", 0L, "cash")).view().paidBy()).isEqualTo("card");
  }

  @Test
  @DisplayName("Each refusal leaves the journal and the stock as they were")
  void refusalsChangeNothing() throws Exception {
    long records = log.state().journal().count();

    assertThat(decide(exchange(3, "Family", null, null)))
        .isEqualTo(new CheckoutAnswer.Barred(Refusal.Reason.OTHERS_WAITING, "Hall", null));
    assertThat(decide(exchange(4, "Family", 0L, "cash")))
        .isEqualTo(new CheckoutAnswer.PriceChanged(300, -100L));
    assertThat(decide(exchange(4, "Family", null, null)))
        .asString()
        .contains("400", "-1.00", "paid_by");
    assertThat(decide(exchange(5, "Family", null, "cash")))
        .isEqualTo(new CheckoutAnswer.TooMany(4));
    catalog.row("Family").closed = true;
    assertThat(decide(exchange(4, "Family", null, "cash")))
        .isEqualTo(new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, "Family", null));

    assertThat(log.state().journal().count()).isEqualTo(records);
    assertThat(catalog.row("Family").onHand).isEqualTo(1_000_000);
  }
}
