package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.sales.order.checkout.CheckoutRules;
import toystore.sales.order.report.StoreTakings;
import toystore.sales.order.ticket.TicketValues;
import toystore.tests.support.random.Seeds;

/** Promise P17: money goes back the way it came. */
class SameWayBackTest {
  /** It begins with the rules of release 1.3.0. */
  @AutoClose private final PlayedSeason season;

  SameWayBackTest(@TempDir Path directory) {
    season = new PlayedSeason(directory, FeatureLevel.SEASONS);
  }

  private MoneyLedger ledger(int unitCents) {
    long seed = Seeds.printed();
    season.leadWithUnit(unitCents);
    return new MoneyLedger(season, seed, unitCents);
  }

  private void playRandomly() throws Exception {
    play(ledger(1), 600);
  }

  private static void play(MoneyLedger ledger, int steps) throws Exception {
    for (int i = 0; i < steps; i++) {
      ledger.step();
    }
    ledger.callEverythingOff();
  }

  @Test
  @Tag("slow")
  @DisplayName("After random sales, exchanges and refunds, a call-off leaves everybody at zero")
  void everybodyEndsAtZero() throws Exception {
    season.upgrade();
    playRandomly();
  }

  @Test
  @DisplayName("In a store with yen, each amount of such a random season is whole")
  void yenStayWhole() throws Exception {
    season.upgrade();
    play(ledger(100), 200);
  }

  @Test
  @DisplayName("A store that has divided yen in cents loses none of them once it divides in yen")
  void fractionsOfEarlierEntriesAddUp() throws Exception {
    season.upgrade();
    MoneyLedger ledger = ledger(1);
    for (int i = 0; i < 60; i++) {
      ledger.step();
    }
    season.leadWithUnit(100);
    play(ledger, 100);
  }

  @ParameterizedTest
  @CsvSource({
    "false, 1000.00 shop + 9666.66 shop + 6666.66 shop",
    "true , 1000.00 shop + 9666.00 shop + 6666.00 shop"
  })
  @DisplayName("Values and fair shares are whole yen only from feature level 8 on")
  void unitNeedsItsLevel(boolean upgraded, String expected) throws Exception {
    season.submit(new OrderLogCommand.RaiseLevel(season.nowMs(), 1, FeatureLevel.SAFE_DEFAULTS));
    if (upgraded) {
      season.upgrade();
    }
    season.leadWithUnit(100);
    season.sell("Pass", 3, 1_000_000);

    season.refund(0, 0, 100_000, null);
    var made =
        (CheckoutAnswer.Refunded)
            season.cancel(0, 1, new RefundDetails(List.of(1), true, null, true, null));
    season.callOff("Sat fair");

    assertThat(parts(0)).isEqualTo(expected);
    assertThat(made.forFrontEnd(true).from().unitCents()).as("for an older front end").isNull();
  }

  @Test
  @DisplayName("A refund in cents keeps its effect on the values when the leader has yen")
  void storedValuesStay() throws Exception {
    season.upgrade();
    season.sell("Pass", 3, 200_000);
    season.refund(0, 0, 100_000, null);

    season.leadWithUnit(100);
    season.refund(0, 0, 10_000, null);

    var values = new TicketValues(season.journal(), season.bought(0).order());
    assertThat(List.of(1, 2, 3)).map(values::of).containsExactly(163_266L, 163_367L, 163_367L);
  }

  @ParameterizedTest
  @DisplayName("The part by card is a refund of its own, and leaves the other ticket its value")
  @CsvSource({
    "card, 1,     , 18.00 cash + 12.00 card, 3000",
    "free, 1,     , 8.00 cash + 12.00 card + 10.00 free, 3000",
    "card, 0, 2000, 8.00 cash + 12.00 card, 4000"
  })
  void partByCard(String difference, int tickets, @Nullable Long cents, String expected, long left)
      throws Exception {
    upgradeTickets("cash", difference);

    season.cancel(
        1, tickets, new RefundDetails(null, false, cents, false, null, "cash", false, 1_200L));

    assertThat(parts(1)).isEqualTo(expected);
    assertThat(new TicketValues(season.journal(), season.bought(1).order()).sum()).isEqualTo(left);
  }

  @Test
  @DisplayName("A part by card that leaves nothing for the request's own label changes nothing")
  void partByCardIsTooLarge() throws Exception {
    upgradeTickets("cash", "card");
    season.cancel(1, 1, RefundDetails.DEFAULT);
    long records = season.journal().count();
    var refusal = new CheckoutAnswer.Failed(new ApiProblem(400, PaidBy.TOO_MUCH_BY_CARD));
    var all = new RefundDetails(null, false, null, false, null, "cash", false, 3_000L);

    assertThat(season.cancel(1, 1, all)).isEqualTo(refusal);
    assertThat(season.exchange(1, List.of(1), tickets("Adult", 1, 2_000), "cash", 1_000L))
        .isEqualTo(refusal);
    assertThatThrownBy(() -> payOut(1, 3_000)).hasMessage(PaidBy.TOO_MUCH_BY_CARD);
    assertThat(season.journal().count()).isEqualTo(records);
  }

  @Test
  @DisplayName("A payout with a part by card waits until all replicas know it")
  void payoutByCardNeedsItsLevel() throws Exception {
    season.sell(tickets("Adult", 1, 2_000), "cash");
    season.callOff("Fri cancel");

    assertThatThrownBy(() -> payOut(0, 500)).hasMessageContaining("needs all replicas upgraded");
    season.upgrade();
    payOut(0, 500);

    assertThat(StoreTakings.net(season.log.state())).isEqualTo(Map.of("cash", 500L, "card", -500L));
  }

  private void payOut(long order, long byCard) throws Exception {
    var payouts = new Payouts(season.log.state(), season.log.proposer(), PlayedSeason.TIMEOUT);
    var _ = payouts.pay(new PayoutMessage(Uuids.fresh(), order, "cash", null, byCard));
  }

  @Test
  @DisplayName("The same ledger finds wrong money under the rules of release 1.3.0")
  void releasedRulesFail() {
    assertThatThrownBy(this::playRandomly)
        .isInstanceOf(AssertionError.class)
        .hasMessageMatching("(?s).*\\[what .*");
  }

  @Test
  @DisplayName("Exchanges of release 1.3.0 keep their takings, and are then paid back rightly")
  void storedExchanges() throws Exception {
    MoneyLedger ledger = ledger(1);
    for (int i = 0; i < 40; i++) {
      ledger.sellAndUpgrade();
    }
    Map<String, Long> before = StoreTakings.net(season.log.state());
    season.failOver();
    season.upgrade();

    assertThat(StoreTakings.net(season.log.state())).isEqualTo(before);
    for (int i = 0; i < 100; i++) {
      ledger.step();
    }
    ledger.callEverythingOff();
  }

  private static List<CheckoutRow.Line> tickets(String product, int quantity, long cents) {
    return List.of(new CheckoutRow.Line(product, quantity, cents, 1));
  }

  /** Order 1 has two passes at 30.00, for which the buyer gave back two tickets at 20.00. */
  private void upgradeTickets(@Nullable String sale, String difference) throws Exception {
    season.upgrade();
    season.sell(tickets("Adult", 2, 2_000), sale);
    season.exchange(0, List.of(1, 2), tickets("Pass", 2, 3_000), difference);
  }

  private List<Refund> refundsOf(long order) {
    return season.journal().list(OrderCancelled.indexId(order), -1, 100).stream()
        .map(number -> requireNonNull(season.journal().record(number)))
        .map(record -> new FullOrders(season.journal()).refund(record, null))
        .toList();
  }

  private String parts(long order) {
    return String.join(
        " + ",
        refundsOf(order).stream()
            .map(made -> made.amount() + " " + (made.payBack() ? "shop" : made.countsUnder()))
            .toList());
  }

  @ParameterizedTest
  @DisplayName("A cancellation goes back the way it came, unless the request names who pays")
  @CsvSource({
    "    , cash, default,     , 20.00 shop + 10.00 owed",
    "    , free, default,     , 20.00 shop + 10.00 free",
    "    , Free, default,     , 20.00 shop + 10.00 free",
    "free, cash, default,     , 10.00 owed + 20.00 free",
    "cash, card, default,     , 30.00 owed",
    "free, free, default,     , 30.00 free",
    "    , cash, default, 1500, 10.00 shop + 5.00 owed",
    "    , free, default, 1500, 15.00 shop + 10.00 free",
    "    , cash, shop   ,     , 30.00 shop",
    "    , cash, card   ,     , 30.00 card",
    "    , free, cash   ,     , 20.00 cash + 10.00 free",
    "    , free, cash   , 3000, 30.00 cash",
    "    , cash, free   ,     , 30.00 free"
  })
  void cancellation(
      @Nullable String sale, String difference, String payer, @Nullable Long cents, String expected)
      throws Exception {
    upgradeTickets(sale, difference);
    boolean divides = payer.equals("default");
    String label = divides || payer.equals("shop") ? null : payer;

    season.cancel(
        1, 1, new RefundDetails(null, false, cents, label == null, null, label, divides, null));

    assertThat(parts(1)).isEqualTo(expected);
    assertThat(new TicketValues(season.journal(), season.bought(1).order()).sum()).isEqualTo(3_000);
  }

  @ParameterizedTest
  @DisplayName("What one ticket got back does not change what was paid for the other")
  @CsvSource({
    "true , 1500, 15.00 shop + 10.00 free + 20.00 shop + 10.00 free",
    "true , 0   , 0.00 free + 10.00 free + 20.00 shop + 10.00 free",
    "false, 2000, 20.00 counter + 10.00 free + 20.00 shop + 10.00 free",
    "false,     , 20.00 counter + 10.00 free + 20.00 shop + 10.00 free"
  })
  void otherTicketKeepsItsPayment(boolean payBack, @Nullable Long cents, String expected)
      throws Exception {
    upgradeTickets(null, "free");

    season.cancel(1, 1, new RefundDetails(null, false, cents, payBack, null, null, payBack, null));
    season.callOff("Fri cancel");

    assertThat(parts(1)).isEqualTo(expected);
  }

  @Test
  @DisplayName("The answer says what is owed, and an older front end gets the released fields")
  void answer() throws Exception {
    upgradeTickets(null, "cash");

    var made = (CheckoutAnswer.Refunded) season.cancel(1, 1, RefundDetails.DEFAULT);

    assertThat(made.forFrontEnd(true).view().owed()).isEqualByComparingTo("10");
    assertThat(made.forFrontEnd(false).row().parts()).isNull();
    assertThat(made.forFrontEnd(false).from().paid()).isNull();
    assertThat(refundsOf(1)).extracting(Refund::partOf).containsExactly(null, 1);
  }

  @ParameterizedTest
  @DisplayName("An exchange for cheaper tickets returns only what the buyer has paid")
  @CsvSource({
    "    , 2500, 0   , 25.00 free + 5.00 free",
    "    , 1500, -500, 20.00 cash + 10.00 free",
    "free, 1500, 0   , 15.00 free + 15.00 free"
  })
  void cheaperTickets(@Nullable String sale, long price, long difference, String expected)
      throws Exception {
    upgradeTickets(sale, "free");

    var done =
        (CheckoutAnswer.Done) season.exchange(1, List.of(1), tickets("Adult", 1, price), "cash");

    assertThat(price - requireNonNull(done.exchanged()).row().cents()).isEqualTo(difference);
    assertThat(parts(1)).isEqualTo(expected);
  }

  @Test
  @DisplayName("The label free cannot keep a difference that the buyer should get")
  void freeReturnsNothing() throws Exception {
    upgradeTickets(null, "cash");
    long records = season.journal().count();

    var refused =
        (CheckoutAnswer.Failed) season.exchange(1, List.of(1), tickets("Adult", 1, 2_000), "free");

    assertThat(refused.problem().message()).startsWith("the buyer gets 10.00 back");
    assertThat(season.journal().count()).isEqualTo(records);
  }

  @Test
  @DisplayName(
      "A call-off and its dry run name each part, and the fair share is one of what was paid")
  void callOff() throws Exception {
    upgradeTickets(null, "free");
    season.exchange(1, List.of(1, 2), tickets("Pass", 2, 6_000), "cash");

    CallOff preview = season.callOff("Sat fair dry");
    CallOff made = season.callOff("Sat fair");

    assertThat(parts(2)).isEqualTo("13.33 shop + 20.00 owed + 6.67 free");
    assertThat(refundsOf(2)).extracting(Refund::calledOff).containsOnly("Sat");
    assertThat(List.of(preview, made))
        .map(sums -> sums.orders() + " " + sums.amount() + " " + sums.owed() + " " + sums.free())
        .containsOnly("1 40.00 20.00 6.67");
  }

  @Test
  @DisplayName("The fair share warns of a pass whose other doors have no date")
  void undatedEvenings() throws Exception {
    season.sell("Pass", 1, 7_500);
    assertThat(season.callOff("Sat fair dry").warnings()).isEmpty();

    season.evenings.retainAll(List.of("Sat"));

    assertThat(season.callOff("Sat fair dry").warnings())
        .singleElement()
        .asString()
        .startsWith("tickets of Pass also get in at Fri; Sun,");
    assertThat(season.callOff("Sat Pass=2500 dry").warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, 40.00 shop + 60.00 shop", "true, 40.00 shop + 40.00 shop"})
  @DisplayName("A returned pass gets its value after a call-off, and its price in an older log")
  void returnAfterCallOff(boolean upgraded, String expected) throws Exception {
    if (upgraded) {
      season.upgrade();
    }
    season.sell("Pass", 2, 6_000);
    season.callOff("Sat fair");

    season.cancel(0, 1, null);

    assertThat(parts(0)).isEqualTo(expected);
  }

  @Test
  @DisplayName("A refund of an older client keeps its outcome when today's client repeats it")
  void storedRefundRepeats() throws Exception {
    season.sell("Pass", 2, 6_000);
    season.refund(0, 0, 4_000, null);
    UUID key = Uuids.fresh();
    var old = new CheckoutRequest.Cancel(key, 0, 1, true, null, RefundDetails.DEFAULT, null, null);
    season.decide(new CheckoutStep(old, null, season.bought(0)));
    season.upgrade();

    RefundDetails terms =
        RefundDetails.DEFAULT.ifUnused(RefundRequest.ofQuantity(1, true).ifUnused());
    var again = new CheckoutRequest.Cancel(key, 0, 1, true, null, terms, null, false);
    var other = new CheckoutRequest.Cancel(key, 0, 1, false, null, terms, null, false);

    assertThat(terms.ifUnused()).isTrue();
    assertThat((CheckoutAnswer.Refunded) season.decide(new CheckoutStep(again, null, null)))
        .returns(true, CheckoutAnswer.Refunded::replayed)
        .returns(6_000L, made -> made.row().cents());
    assertThat(season.decide(new CheckoutStep(other, null, null)))
        .isEqualTo(CheckoutRules.OTHER_BODY);
  }
}
