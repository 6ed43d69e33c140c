package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.http.ApiException;
import toystore.internal.id.Uuids;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.recovery.OrderRecovery;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Payout;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.sales.message.CallOffMessage;
import toystore.settings.RecoveryFiles;

/** Order 0 has two of Adult at 30.00, and order 1 three of Pass at 100.00. Both cost more today. */
class CallOffServiceTest {
  /** From {@code printf Friday | sha256sum}, as release 1.2.0 has stored it. */
  private static final String RELEASED_LABEL = "call-off:e21f3f372a46d4be7b49f6809fc91bae";

  @AutoClose private final PlayedSeason season;

  CallOffServiceTest(@TempDir Path directory) throws Exception {
    season = new PlayedSeason(directory);
    season.sell("Adult", 2, 3_000);
    season.sell("Pass", 3, 10_000);
  }

  private Payouts payouts() {
    return new Payouts(season.log.state(), season.log.proposer(), PlayedSeason.TIMEOUT);
  }

  private static String sums(CallOff answer) {
    return "%d orders, %s, owed %s, by hand %s"
        .formatted(answer.orders(), answer.amount(), answer.owed(), answer.byHand());
  }

  @ParameterizedTest
  @DisplayName("Nothing changes without a valid choice for each product")
  @CsvSource({
    "Fri Adult=1, 400, choose for Pass",
    "Fri Pas=1 cancel, 400, did you mean Pass?",
    "Sat Adult=1 cancel dry, 400, no product of this pool",
    "Public fair, 400, only for an evening",
    "Adult cancel, 404, pool not found"
  })
  void refuses(String request, int status, String why) {
    long records = season.journal().count();
    assertThatThrownBy(() -> season.callOff(request))
        .hasMessageContaining(why)
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(status));
    assertThat(season.journal().count()).isEqualTo(records);
  }

  @Test
  @DisplayName("A rolled-back store neither calls off nor pays out, but repeats a payout")
  void waitsDuringStop() throws Exception {
    for (int i = 0; i < 2; i++) {
      season.confirm(season.reserve("Adult", 1, 3_000, "counter:cash"));
    }
    season.callOff("Fri fair");
    var paid = new PayoutMessage(Uuids.fresh(), 2, "cash", null, null);
    var waiting = new PayoutMessage(Uuids.fresh(), 3, "cash", null, null);
    var _ = payouts().pay(paid);
    String history = season.journal().rollbackState().history();
    season.log.proposer().noteLoss(new WentBack.Report(history, new WentBack(4, false)));
    long records = season.journal().count();

    assertThatThrownBy(() -> payouts().pay(waiting)).hasMessage(WentBack.WHY);
    assertThatThrownBy(() -> season.callOff("Sat fair")).hasMessage(WentBack.WHY);
    assertThat(payouts().pay(paid).replayed()).isTrue();
    assertThat(season.callOff("Sat fair dry").orders()).isEqualTo(1);
    assertThat(season.journal().count()).isEqualTo(records);

    season.log.proposer().noteLoss(new WentBack.Report("", new WentBack(4, true)));
    assertThat(payouts().pay(waiting).replayed()).isFalse();
  }

  @Test
  @DisplayName("A dry run changes nothing, and has the values that the call-off then refunds")
  void dryRun() throws Exception {
    season.refund(0, 0, 1_000, null);
    season.refund(0, 1, 0, null);
    season.refund(1, 0, 28_499, null);
    season.reserve("Adult", 1, 3_000, null);
    long records = season.journal().count();

    assertThat(season.callOff("Fri dry").products())
        .map(row -> row.name() + " " + row.otherPools() + " " + row.tickets() + " " + row.amount())
        .containsExactly("Adult [] 1 0.00", "Pass [Public, Sat, Sun] 3 0.00");
    CallOff preview = season.callOff("Fri Pass=1000 cancel dry");
    assertThat(season.journal().count()).isEqualTo(records);

    CallOff made = season.callOff("Fri Pass=1000 cancel");
    assertThat(season.refunded()).containsExactly("0: 1 for 25.00", "1: 0 for 15.01");
    assertThat(made)
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes("dryRun", "number", ".*refunded.*")
        .isEqualTo(preview);
    assertThat(season.refunds().getFirst())
        .extracting(Refund::reason, Refund::restock, Refund::payBack, Refund::by, Refund::calledOff)
        .containsExactly("called off", true, true, "ann", "Fri");
  }

  @Test
  @DisplayName("The fair share is of the price that was paid, and the last evening leaves no cent")
  void fairShare() throws Exception {
    for (String evening : List.of("Fri", "Sun", "Sat")) {
      assertThat(season.callOff(evening + " fair").warnings()).isEmpty();
    }
    assertThat(season.refunded())
        .containsExactly("0: 2 for 60.00", "1: 0 for 99.99", "1: 0 for 99.99", "1: 3 for 100.02");
  }

  @Test
  @DisplayName("An evening counts as called off by its mark alone, or by the order's label alone")
  void otherEvenings() throws Exception {
    season.callOff("Sat Pass=0");
    season.refund(1, 0, 3_000, PoolCalledOff.label("Sun"));
    season.callOff("Fri fair");
    assertThat(season.refunded()).endsWith("1: 3 for 270.00");
  }

  @Test
  @DisplayName("A refund for a share lowers the fair share of its evening")
  void shareLowers() throws Exception {
    season.callOff("Public Pass=2000");
    assertThat(season.callOff("Fri Pass=10001 cancel dry").warnings().toString())
        .contains(
            "another pool has already refunded orders of Pass;",
            "more than some buyers paid for Pass;");
    season.callOff("Fri fair");
    assertThat(season.refunded()).endsWith("1: 0 for 39.99");
  }

  @ParameterizedTest
  @CsvSource({"3332, 1: 0 for 99.99", "3333, 1: 3 for 100.02"})
  @DisplayName("An evening counts as called off once its shares have refunded its whole part")
  void shareCallsOff(int cents, String last) throws Exception {
    season.callOff("Public Pass=" + cents);
    season.callOff("Sat fair");
    season.callOff("Sun fair");
    assertThat(season.refunded()).endsWith(last);
  }

  @Test
  @DisplayName("It reaches a product that has left the pool, and names the orders that it skips")
  void reach() throws Exception {
    season.uses.put("Child", List.of("Sat"));
    season.sell("Child", 1, 500);
    var plain =
        new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Child", 1, 500, 1, season.nowMs());
    season.submit(new OrderLogCommand.Place(season.nowMs(), 1L, List.of(plain)));
    season.sell("Child", 1, 500);
    season.refund(4, 1, 500, null);
    season.uses.putAll(Map.of("Child", List.of("Fri"), "Pass", List.of()));
    season.sell("Child", 1, 500);
    season.archive(1);

    season.callOff("Fri dry");
    assertThatThrownBy(() -> season.callOff("Fri Adult=1 Child=1"))
        .hasMessageEndingWith("for Pass");
    assertThat(season.callOff("Fri Pass=100 cancel").warnings())
        .containsExactly(
            "the orders before 1 are archived, so these get no refund: 0",
            "these orders of Child took no units of this pool, and get no refund: 2; 3");
    assertThat(season.refunded()).containsExactly("1: 0 for 3.00", "5: 1 for 5.00");
  }

  @Test
  @DisplayName("It closes first, releases reservations, and waits for held units and their orders")
  void endsTheSale() throws Exception {
    UUID paid = season.reserve("Adult", 1, 100, null);
    UUID pass = season.reserve("Pass", 1, 100, null);
    season.uses.put("Other", List.of("Sat"));
    UUID other = season.reserve("Other", 1, 100, null);
    season.held = 2;
    season.step("Fri cancel");
    assertThat(season.marks).containsEntry("Fri", CallOffState.RUNNING);
    season.confirm(paid);
    season.stepUntil("Fri", answer -> answer.orders() == 3);
    assertThat(season.step("Fri")).returns(false, CallOff::done).returns(2L, CallOff::held);

    season.sell("Adult", 1, 200);
    UUID late = season.reserve("Adult", 1, 100, null);
    season.held = 0;
    CallOff done = season.callOff("Fri");
    assertThat(season.refunded()).endsWith("2: 1 for 1.00", "3: 1 for 2.00");
    assertThat(done.released()).isEqualTo(2);
    assertThat(List.of(season.confirm(pass), season.confirm(late)))
        .hasOnlyElementsOfType(CheckoutAnswer.Ended.class);
    assertThat(season.confirm(other)).isInstanceOf(CheckoutAnswer.Done.class);
  }

  @Test
  @DisplayName("A new leader keeps the first choices, and a later request can add a product")
  void keepsChoices() throws Exception {
    season.step("Fri Adult=0 Pass=1000");
    assertThat(season.marks).containsKey("Fri");
    season.uses.put("Child", List.of("Fri"));
    season.sell("Child", 1, 500);
    season.failOver();

    assertThatThrownBy(() -> season.callOff("Fri"))
        .hasMessageContaining("orders of Child have no choice");
    assertThat(season.callOff("Fri Pass=2000 cancel").warnings().toString())
        .contains("chose otherwise for Adult; Pass; that choice stays");
    assertThat(season.refunded()).containsExactly("1: 0 for 30.00", "2: 1 for 5.00");
  }

  @Test
  @DisplayName(
      "Callers that share no memory refund each order once, and with the same refund details")
  void concurrentCallers() throws Exception {
    for (int i = 0; i < 400; i++) {
      season.sell("Pass", 3, 10_000);
    }
    List<Callable<CallOff>> callers = new ArrayList<>();
    for (int cents = 1; cents <= 4; cents++) {
      CallOffMessage request = season.request("Sat Pass=" + cents);
      callers.add(() -> season.newLeader().work(request, PlayedSeason.TIMEOUT));
    }
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<CallOff> answer : threads.invokeAll(callers)) {
        assertThat(answer.get()).returns(true, CallOff::done).returns(401L, CallOff::orders);
      }
    }
    assertThat(season.refunds()).map(Refund::orderNumber).hasSize(401).doesNotHaveDuplicates();
    assertThat(season.refunds().stream().map(Refund::amount).distinct()).hasSize(1);
  }

  @Test
  @DisplayName("It continues a call-off of release 1.2.0, and warns of other refund details")
  void continuesReleased() throws Exception {
    assertThat(PoolCalledOff.label("Friday")).isEqualTo(RELEASED_LABEL);
    season.refund(1, 0, 3_000, PoolCalledOff.label("Fri"));
    assertThat(season.callOff("Fri Pass=1000 cancel dry").warnings()).isEmpty();
    assertThat(season.callOff("Fri fair dry").warnings().toString())
        .contains("chose otherwise for Pass; its refunds stay");

    CallOff done = season.callOff("Fri cancel");
    assertThat(done.warnings().toString()).contains("chose otherwise for Pass; its refunds stay");
    assertThat(done.amount()).isEqualTo("90.00");
    assertThat(season.refunded()).containsExactly("0: 2 for 60.00");
  }

  @Test
  @DisplayName("A reopened pool ignores late steps of its call-off, and can be called off anew")
  void reopens() throws Exception {
    season.callOff("Fri Adult=0 Pass=1000");
    long records = season.journal().count();
    season.callOff("Fri cancel");
    season.marks.clear();
    List.copyOf(season.log.commands()).stream()
        .filter(OrderLogCommand.RefundPool.class::isInstance)
        .forEach(season::submit);
    assertThat(season.journal().count()).isEqualTo(records);

    season.callOff("Fri cancel");
    assertThat(season.refunded()).containsExactly("1: 0 for 30.00", "0: 2 for 60.00");
  }

  @ParameterizedTest
  @DisplayName("After a reopening, a call-off warns of the orders that the first one left valid")
  @CsvSource({
    "Adult=500 Pass=1000, cancel, Adult; Pass",
    "Adult=500 Pass=1000, fair, Adult; Pass",
    "Adult=500 Pass=1000, Adult=500 Pass=2000, Pass",
    "fair, cancel, Pass",
    "fair, fair,",
    "cancel, fair,",
    "Adult=9999 cancel, Adult=9999 cancel,"
  })
  void warnsAfterReopening(String first, String second, @Nullable String products)
      throws Exception {
    season.callOff("Fri " + first);
    List<String> refunded = season.refunded();
    season.marks.clear();

    for (String request : List.of(second + " dry", second, second + " dry")) {
      assertThat(season.callOff("Fri " + request).warnings())
          .filteredOn(warning -> warning.contains("chose otherwise"))
          .map(warning -> warning.replaceAll(".* for (.*); its refunds stay.*", "$1"))
          .containsExactlyElementsOf(Stream.ofNullable(products).toList());
      season.failOver();
    }
    assertThat(season.refunded()).isEqualTo(refunded);
  }

  @Test
  @DisplayName(
      "An exchange is refused if a call-off came after its hold, but not after a reopening")
  void exchange() throws Exception {
    CheckoutStep.Held early = season.hold("Adult", 1, 3_000);
    var exchange =
        new CheckoutRequest.Exchange(
            Uuids.fresh(),
            0,
            List.of(1),
            List.of(new Basket.Line("Adult", 1)),
            null,
            null,
            true,
            null,
            null);
    var closed = new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, "Fri", null);
    season.step("Fri Adult=0 cancel");
    assertThat(season.decide(new CheckoutStep(exchange, early, season.bought(0))))
        .isEqualTo(closed);
    season.callOff("Fri");
    assertThat(season.decide(new CheckoutStep(exchange, early, season.bought(0))))
        .isEqualTo(closed);

    season.submit(new OrderLogCommand.Fence(season.nowMs() + 1));
    assertThat(
            season.decide(
                new CheckoutStep(exchange, season.hold("Adult", 1, 3_000), season.bought(0))))
        .isInstanceOf(CheckoutAnswer.Done.class);
  }

  @Test
  @DisplayName("A repetition mends a mark that a backup has taken a moment too early")
  void mendsTheMark() throws Exception {
    season.callOff("Fri Adult=0 cancel");
    season.marks.put("Fri", CallOffState.RUNNING);
    season.callOff("Fri");
    assertThat(season.marks).containsEntry("Fri", CallOffState.DONE);
    assertThat(season.refunded()).hasSize(1);
  }

  @Test
  @DisplayName("A repetition closes a pool whose backup missed the close, and refunds its sales")
  void mendsTheClose() throws Exception {
    season.step("Fri cancel");
    season.marks.clear();
    season.sell("Adult", 1, 100);
    season.failOver();

    season.stepUntil("Fri", _ -> season.marks.containsKey("Fri"));
    assertThat(season.refunded()).as("the refunds before the close").isEmpty();
    season.callOff("Fri");
    assertThat(season.refunded())
        .containsExactly("0: 2 for 60.00", "1: 3 for 300.00", "2: 1 for 1.00");
  }

  @Test
  @DisplayName("Cash is owed until one payout, even if the order is archived during the call-off")
  void owed() throws Exception {
    season.confirm(season.reserve("Pass", 1, 9_000, "counter:cash:7"));
    season.confirm(season.reserve("Adult", 1, 3_000, "counter:free"));
    season.callOff("Sat fair");
    String expected = "4 orders, 219.99, owed 30.00, by hand 30.00";
    assertThat(sums(season.callOff("Fri fair dry"))).isEqualTo(expected);
    season.step("Fri fair");
    String proof = requireNonNull(season.log.state().lookup().byNumber(2)).proof();
    season.archive(3);
    season.failOver();
    assertThat(sums(season.callOff("Fri"))).isEqualTo(expected);
    assertThat(season.refunds())
        .map(made -> made.payBack() + " " + made.paidBy())
        .endsWith("true null", "false owed", "false null");
    assertThat(payouts().account(2).owed()).isEqualTo("60.00");

    var request = new PayoutMessage(Uuids.fresh(), 2, "card", "bo", null);
    PayoutMessage.Answer paid = payouts().pay(request);
    season.failOver();
    assertThat(paid.replayed()).isFalse();
    assertThat(paid.payout().amount()).isEqualTo("60.00");
    assertThat(payouts().pay(request)).isEqualTo(new PayoutMessage.Answer(paid.payout(), true));
    assertThat(payouts().account(2))
        .isEqualTo(new Payout.Account(2, new BigDecimal("0.00"), List.of(paid.payout()), proof));
    for (long order : List.of(1L, 2L, 3L)) {
      assertThatThrownBy(
              () -> payouts().pay(new PayoutMessage(Uuids.fresh(), order, "cash", null, null)))
          .hasMessageContaining("nothing is owed");
    }
  }

  @Test
  @DisplayName("A repeated payout does not settle what a later call-off has added")
  void repeatedPayout() throws Exception {
    season.confirm(season.reserve("Pass", 1, 9_000, "counter:card"));
    var request = new PayoutMessage(Uuids.fresh(), 2, "card", null, null);
    season.callOff("Sat fair");
    payouts().pay(request);
    season.callOff("Sun cancel");
    assertThat(payouts().pay(request).payout().amount()).isEqualTo("30.00");
    assertThat(payouts().account(2).owed()).isEqualTo("60.00");
  }

  @Test
  @DisplayName("An old call-off refunds the price as release 1.2.0 did, and owes nothing")
  void withoutAmounts() throws Exception {
    season.refund(0, 0, 1_000, null);
    season.refund(0, 1, 0, null);
    season.confirm(season.reserve("Adult", 1, 500, "counter:cash"));
    season.confirm(season.reserve("Adult", 1, 700, "counter:free"));
    var oldRules = new PoolCalledOff.Start(1, /* amounts= */ false, 0, 3);
    var choices = season.request("Fri Pass=0 cancel").choices();
    var begun = new PoolCalledOff("Fri", 0, CallOffState.RUNNING, oldRules, choices, false);
    season.submit(new OrderLogCommand.RefundPool(season.nowMs(), 1, null, begun, List.of(), "ann"));

    assertThat(sums(season.callOff("Fri"))).isEqualTo("3 orders, 42.00, owed 0.00, by hand 5.00");
    assertThat(season.refunds()).map(Refund::payBack).containsExactly(true, true, false);
  }

  @Test
  @DisplayName("The leader also reads a request without the flag that release 2.0.0 needs")
  void readsPlainRequest() throws Exception {
    CallOffMessage request = season.request("Fri cancel");
    byte[] plain =
        CborWriter.bytes(out -> {
          RecordCodec.write(out.array(6).text("Fri").number(3), request.choices());
          out.flag(true).text("ann").number(900);
        });

    assertThat(MessageCodec.fromCbor(plain, CallOffMessage.class))
        .isEqualTo(new CallOffMessage("Fri", 3L, request.choices(), true, "ann", 900));
  }

  @Test
  @DisplayName("A request can be repeated after one of its products has left the pool unsold")
  void productLeaves() throws Exception {
    season.uses.put("Child", List.of("Fri"));
    season.step("Fri Child=0 cancel");
    season.uses.put("Child", List.of("Sat"));
    assertThat(season.callOff("Fri Child=0 cancel").orders()).isEqualTo(2);
  }

  @Test
  @DisplayName("A caller that sleeps through the end and a reopening begins no second call-off")
  void sleepingCaller() throws Exception {
    Long number = season.step("Fri cancel").number();
    season.callOff("Fri");
    season.marks.clear();
    season.sell("Adult", 1, 100);
    season.number = requireNonNull(number);
    assertThat(season.callOff("Fri cancel").orders()).isEqualTo(2);
    assertThatThrownBy(() -> season.callOff("Sat cancel")).hasMessageContaining("newest call-off");
    assertThat(season.marks).isEmpty();
  }

  @Test
  @DisplayName("A restore and a recovery tell the catalog the marks that its files may lack")
  void rescues(@TempDir Path data) throws Exception {
    season.callOff("Sat cancel");
    season.callOff("Fri cancel");
    season.sell("Adult", 1, 100);
    season.step("Sun cancel");
    season.marks.clear();
    var files = new RecoveryFiles(data);
    new OrderRecovery().apply(season.log.state(), 1, RecoveryFiles.Task.STORE, files);

    assertThat(files.sales().marks().entrySet())
        .map(mark -> mark.getKey() + " " + mark.getValue().state())
        .containsExactlyInAnyOrder("Fri null", "Sat done", "Sun running");
    assertThat(season.journal().endsWithRestore()).isTrue();
    season.callOff("Public dry");
    assertThat(season.marks).isEqualTo(Map.of("Sun", CallOffState.RUNNING));
    assertThat(season.callOff("Sun").done()).isTrue();
  }
}
