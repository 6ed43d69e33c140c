package toystore.sales.order.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.ReleasedPoolBytesTest;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;
import toystore.protocol.calloff.CallOffChoices;
import toystore.protocol.calloff.CallOffChoices.Choice;
import toystore.protocol.calloff.PayoutMessage;
import toystore.protocol.calloff.PoolOrder;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.CheckoutRow;
import toystore.protocol.checkout.CheckoutStep;
import toystore.protocol.checkout.ExchangeLink;
import toystore.protocol.checkout.PoolShare;
import toystore.protocol.checkout.RefundRow;
import toystore.protocol.checkout.RefundTerms;
import toystore.protocol.checkout.RequestKey;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.journal.PaidOut;
import toystore.protocol.journal.PoolCalledOff;
import toystore.protocol.message.OrdersSince;
import toystore.sales.message.CallOffMessage;

/** Like {@link ReleasedPoolBytesTest}, for release 1.3.0 and {@code released-seasons.txt}. */
class ReleasedSeasonBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final RequestKey KEY = new RequestKey(A, B);
  private static final BoughtOrder BOUGHT =
      new BoughtOrder(
          new OrdersSince.Sale(41, A, NAME, 5, 3, 4),
          "ann",
          List.of(new PoolUse("Hall", 4)),
          "cash",
          null);

  private static final CheckoutRequest.Swap SWAP =
      new CheckoutRequest.Swap(
          A, 41, List.of(1, 3), List.of(new Basket.Line("Box", 2)), -50L, "card", true, "bo");
  private static final ExchangeLink LINK =
      new ExchangeLink(41, B, List.of(new Basket.Line("Hall", 2)));
  private static final Cancellation CANCELLATION = new Cancellation(41, 2, true, "exchange", 3);
  private static final RefundRow REFUND =
      new RefundRow(1, List.of(1, 3), true, true, 250, 750, false, null, "bo", 5, 6, "card", LINK);
  private static final CheckoutRow EXCHANGED =
      new CheckoutRow(
          B,
          A,
          Checkout.State.CONFIRMED,
          false,
          "ann",
          null,
          NOW,
          NOW + 60_000,
          42,
          List.of(new CheckoutRow.Line("Box", 2, 100, 3)),
          List.of(new PoolShare("Hall", 2, List.of(new PoolShare.Part(0, 1)))),
          null,
          null,
          "card",
          LINK);

  private static final CallOffChoices CHOICES =
      new CallOffChoices(
          List.of(
              new CallOffChoices.Named(NAME, Choice.each(250)),
              new CallOffChoices.Named("Box", Choice.CANCEL)),
          Choice.FAIR_SHARE);
  private static final PoolCalledOff RUNNING =
      new PoolCalledOff(
          "Hall", 3, CallOffState.RUNNING, new PoolCalledOff.Start(NOW, true, 7, 9), CHOICES, true);
  private static final PoolCalledOff DONE = RUNNING.with(CallOffState.DONE, CHOICES);
  private static final PayoutMessage PAYOUT = new PayoutMessage(A, 41, "cash", "bo");

  private static final List<OrderLogCommand> COMMANDS =
      List.of(
          new OrderLogCommand.Sell(
              NOW, NOW + 1, List.of(new CheckoutStep(SWAP, null, BOUGHT)), List.of()),
          new OrderLogCommand.RefundPool(
              NOW,
              NOW + 1,
              RUNNING,
              DONE,
              List.of(
                  new PoolOrder(
                      BOUGHT,
                      "cash",
                      List.of(new PoolOrder.Evening("Hall", true, List.of("Public"))))),
              "bo"),
          new OrderLogCommand.PayOut(NOW, NOW + 1, PAYOUT));

  /** Two keys have the digests of their requests, by which the store recognises a repetition. */
  private static final List<JournalEntry> ENTRIES =
      List.of(
          new OrderCancelled(KEY, BOUGHT, CANCELLATION, REFUND),
          new CheckoutEntry.Reserved(SWAP.key(), EXCHANGED),
          new CheckoutEntry.Confirmed(EXCHANGED),
          RUNNING,
          DONE,
          new PaidOut(PAYOUT.key(), 41, 250, "cash", "bo"));

  private static final List<Object> MESSAGES =
      List.of(
          new CheckoutRequest.Batch(900, List.of(SWAP)),
          new CheckoutAnswer.Batch(
              List.of(
                  new CheckoutAnswer.Done(
                      EXCHANGED,
                      NOW,
                      false,
                      null,
                      new CheckoutAnswer.Refunded(CANCELLATION, BOUGHT, REFUND, NOW, false)),
                  new CheckoutAnswer.PriceChanged(200, -50L))),
          new CallOffMessage("Hall", 3L, CHOICES, true, true, "bo", 900),
          PAYOUT,
          new CheckoutRequest.Batch(
              900,
              List.of(
                  new CheckoutRequest.Create(
                      A, SWAP.lines(), "ann", null, 60, null, true, null, "cash"),
                  new CheckoutRequest.Cancel(
                      B,
                      41,
                      1,
                      true,
                      null,
                      new RefundTerms(null, false, 250L, false, null, "card", null),
                      "bo"))));

  @Test
  @DisplayName("Commands, records and messages of exchanges and call-offs have the released bytes")
  void keepsReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released-seasons.txt"))) {
      assertThat(ReleasedPoolBytesTest.lines(COMMANDS, ENTRIES, MESSAGES))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
