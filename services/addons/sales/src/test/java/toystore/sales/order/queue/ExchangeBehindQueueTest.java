package toystore.sales.order.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;

/**
 * Exchanges in a show whose evenings share the queue of the pool Hall. Ann has a Child ticket for
 * Saturday, so each exchange keeps her unit of that pool. Sunday has one place left. The pace has
 * just given a turn, so whoever enters must wait.
 */
class ExchangeBehindQueueTest {
  private static final CheckoutAnswer OTHERS_WAITING =
      new CheckoutAnswer.Barred(Refusal.Reason.OTHERS_WAITING, "Hall", null);

  private final PlayedCatalog catalog = new PlayedCatalog();
  @AutoClose private final InstantLog log;
  private PlayedLeader leader;

  ExchangeBehindQueueTest(@TempDir Path directory) throws Exception {
    log = new InstantLog(directory);
    leader = new PlayedLeader(log, catalog);
    addPool("Saturday", 100);
    addPool("Sunday", 1);
    use("Child", "Saturday", "Hall");
    use("Adult", "Saturday", "Hall");
    use("Sunday ticket", "Sunday", "Hall");
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.SEASONS));
    leader.settle();
    assertState(
        decide(
            new CheckoutRequest.Create(
                Uuids.fresh(), lines("Child"), "ann", null, 600, null, true)),
        Checkout.State.CONFIRMED);
    assertState(decide(entry("first", "Child", 1)), Checkout.State.RESERVED);
    catalog.hall.pace = 1;
  }

  private void addPool(String name, int places) {
    catalog.row(name).pool = true;
    catalog.row(name).onHand = places;
  }

  private void use(String product, String... pools) {
    catalog.row(product).uses = Stream.of(pools).map(pool -> new PoolUse(pool, 1)).toList();
  }

  private static List<Basket.Line> lines(String... products) {
    return Stream.of(products).map(product -> new Basket.Line(product, 1)).toList();
  }

  private static CheckoutRequest entry(String customer, String product, int quantity) {
    var lines = List.of(new Basket.Line(product, quantity));
    return new CheckoutRequest.Create(
        Uuids.fresh(), lines, customer, null, 600, null, false, true, null);
  }

  private static CheckoutRequest exchangeFor(String... products) {
    return new CheckoutRequest.Exchange(
        Uuids.fresh(), 0, List.of(1), lines(products), null, "cash", true, null, null);
  }

  private CheckoutAnswer decide(CheckoutRequest request) throws Exception {
    return leader.decide(request).getFirst();
  }

  private static void assertState(CheckoutAnswer answer, Checkout.State state) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            CheckoutAnswer.Done.class,
            done -> assertThat(done.checkout().state()).isEqualTo(state));
  }

  private void waitFor(String customer, String product, int quantity) throws Exception {
    assertState(decide(entry(customer, product, quantity)), Checkout.State.WAITING);
  }

  private void assertExchanged(String... products) throws Exception {
    assertState(decide(exchangeFor(products)), Checkout.State.CONFIRMED);
  }

  @Test
  @DisplayName("An exchange does not take the last seat of another evening from a buyer who waits")
  void lastPlaceOfAnotherEvening() throws Exception {
    waitFor("bob", "Sunday ticket", 1);
    long records = log.state().journal().count();

    assertThat(decide(exchangeFor("Sunday ticket"))).isEqualTo(OTHERS_WAITING);

    assertThat(log.state().journal().count()).isEqualTo(records);
    assertThat(catalog.row("Sunday").onHand).isOne();
  }

  @Test
  @DisplayName("A further seat is refused like a checkout, also if there are many or none")
  void furtherPlaceIsLikeACheckout() throws Exception {
    waitFor("bob", "Sunday ticket", 1);

    for (int places : List.of(50, 0)) {
      catalog.row("Sunday").onHand = places;
      assertThat(decide(exchangeFor("Sunday ticket"))).isEqualTo(OTHERS_WAITING);
    }
  }

  @Test
  @DisplayName("A basket that does not fit stops no exchange")
  void nobodyBlocks() throws Exception {
    waitFor("bob", "Sunday ticket", 2);

    assertExchanged("Sunday ticket");
  }

  @Test
  @DisplayName("An exchange leaves as much of a product's own stock as the queue wants")
  void ownStockThatTheQueueWants() throws Exception {
    waitFor("bob", "Adult", 2);
    waitFor("cy", "Adult", 2);

    catalog.row("Adult").onHand = 4;
    assertThat(decide(exchangeFor("Adult"))).isEqualTo(OTHERS_WAITING);
    catalog.row("Adult").onHand = 5;
    assertExchanged("Adult");
  }

  @Test
  @DisplayName("Child becomes Adult if the evening runs out before the product's own stock")
  void ownStockThatTheQueueCannotUse() throws Exception {
    catalog.row("Saturday").onHand = 2;
    catalog.row("Adult").onHand = 3;
    waitFor("bob", "Adult", 2);
    waitFor("cy", "Adult", 2);

    assertExchanged("Adult");
  }

  @Test
  @DisplayName("A buyer whose turn comes in the same round is not counted twice")
  void turnInTheSameRound() throws Exception {
    catalog.row("Adult").onHand = 2;
    waitFor("bob", "Adult", 1);
    waitFor("cy", "Sunday ticket", 1);
    // Bob gets his turn, and an open hold keeps Cy waiting.
    catalog.hall.pace = 0;
    var _ = catalog.holdForNobody("Sunday", 1);

    assertExchanged("Adult");
    assertThat(catalog.row("Adult").onHand).isZero();
  }

  @Test
  @DisplayName("An exchange does not pass a buyer who enters earlier in the same round")
  void entryInTheSameRound() throws Exception {
    catalog.row("Adult").onHand = 1;

    assertThat(leader.decide(entry("bob", "Adult", 1), exchangeFor("Adult")).getLast())
        .isEqualTo(OTHERS_WAITING);
  }

  @Test
  @DisplayName("An exchange stays undecided while open holds decide whether a waiting buyer fits")
  void openHolds() throws Exception {
    catalog.hall.pace = 0;
    catalog.row("Sunday").onHand = 2;
    var _ = catalog.holdForNobody("Sunday", 1);
    waitFor("bob", "Sunday ticket", 2);

    assertThat(decide(exchangeFor("Sunday ticket"))).isInstanceOf(CheckoutAnswer.Undecided.class);
  }

  @Test
  @DisplayName("A further ticket of another show does not bring an exchange behind the first queue")
  void eachQueueForItsOwnLines() throws Exception {
    addPool("Opera", 5);
    catalog.row("Opera").queue = true;
    use("Opera ticket", "Opera");
    waitFor("bob", "Sunday ticket", 1);

    assertExchanged("Adult", "Opera ticket");
  }

  @Test
  @DisplayName("A leader that has not read the pools yet gives a returned seat to the queue")
  void newLeader() throws Exception {
    catalog.hall.pace = 0;
    waitFor("bob", "Sunday ticket", 2);
    catalog.row("Sunday").onHand = 2;
    leader = new PlayedLeader(log, catalog);

    assertThat(decide(exchangeFor("Sunday ticket"))).isNotInstanceOf(CheckoutAnswer.Done.class);
    assertThat(log.state().feature(QueueFeature.class).room().length("Hall")).isZero();
  }

  @Test
  @DisplayName("An exchange does not come between an opening and its draw")
  void beforeTheDraw() throws Exception {
    catalog.hall.opensAtMs = 5L;
    waitFor("bob", "Sunday ticket", 1);
    catalog.open();
    leader = new PlayedLeader(log, catalog);

    assertThat(decide(exchangeFor("Sunday ticket"))).isEqualTo(OTHERS_WAITING);
  }

  @Test
  @DisplayName("An exchange is planned again if its product gets other pools before the hold")
  void otherPoolsAfterThePlan() throws Exception {
    waitFor("bob", "Sunday ticket", 1);
    catalog.beforeHolds = () -> use("Adult", "Sunday", "Hall");
    CheckoutRequest exchange = exchangeFor("Adult");

    assertThat(decide(exchange)).isInstanceOf(CheckoutAnswer.Undecided.class);
    assertThat(catalog.openHolds()).isZero();
    assertThat(decide(exchange)).isEqualTo(OTHERS_WAITING);
  }

  @Test
  @DisplayName("A checkout is planned again if one of its products joins the queue before the hold")
  void checkoutWithOtherPoolsAfterThePlan() throws Exception {
    addPool("Opera", 5);
    catalog.row("Opera").queue = true;
    use("Opera ticket", "Opera");
    waitFor("bob", "Sunday ticket", 1);
    catalog.beforeHolds = () -> use("Opera ticket", "Sunday", "Hall");
    var checkout =
        new CheckoutRequest.Create(
            Uuids.fresh(), lines("Opera ticket"), "cy", null, 600, null, true);

    assertThat(decide(checkout)).isInstanceOf(CheckoutAnswer.Undecided.class);
    assertThat(decide(checkout)).isEqualTo(OTHERS_WAITING);
  }
}
