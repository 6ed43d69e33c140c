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
import toystore.protocol.api.Cancellation;
import toystore.protocol.calloff.PayoutMessage;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.CheckoutStep;
import toystore.protocol.checkout.Paid;
import toystore.protocol.checkout.RefundRow;
import toystore.protocol.checkout.RefundTerms;
import toystore.protocol.checkout.RequestKey;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.OrderProof;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.message.PurchaseRequest;
import toystore.sales.message.TicketRequest;

/** Like {@link ReleasedPoolBytesTest}, for release 1.4.0 and {@code released-refunds.txt}. */
class ReleasedRefundBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final long NOW = 1_800_000_000_000L;

  private static final OrderProof PROOF = new OrderProof(41, OrderProof.ofHold(A));
  private static final BoughtOrder BOUGHT =
      new BoughtOrder(new OrdersSince.Sale(41, A, "Box", 2, 600, 4), "ann", null, "cash", null);
  private static final CheckoutRequest.Cancel CANCEL =
      new CheckoutRequest.Cancel(
          B, 41, 1, true, null, new RefundTerms(null, false, null, true, "rain", null, true), "bo");
  private static final RefundRow FIRST_PART =
      new RefundRow(
          1,
          List.of(2),
          false,
          false,
          200,
          1000,
          true,
          "rain",
          "bo",
          2,
          2,
          null,
          null,
          new Paid(200, 300, 100),
          null);

  private static final List<OrderLogCommand> COMMANDS =
      List.of(
          new OrderLogCommand.Sell(
              NOW,
              NOW + 1,
              List.of(
                  new CheckoutStep(CANCEL, null, BOUGHT.paidWith("cash", new Paid(400, 600, 200)))),
              List.of()));

  private static final List<JournalEntry> ENTRIES =
      List.of(
          new OrderCancelled(
              CANCEL.key(), BOUGHT, new Cancellation(41, 1, true, null, 1), FIRST_PART),
          new OrderCancelled(
              new RequestKey(A, B),
              BOUGHT,
              new Cancellation(41, 0, false, null, 1),
              FIRST_PART.rest("owed", 300)));

  private static final List<Object> MESSAGES =
      List.of(
          new CheckoutRequest.Batch(900, List.of(CANCEL), List.of(PROOF)),
          new TicketRequest.Batch(
              900, List.of(new TicketRequest.Replace(B, 41, 1, "bo")), List.of(PROOF)),
          new PayoutMessage.Proven(new PayoutMessage(B, 41, "cash", "bo"), PROOF),
          new PurchaseRequest.Placed(41, 4, false, PROOF.text()),
          new LoggedOrder.Fence(7, 42, 9L));

  @Test
  @DisplayName(
      "Commands, records and messages of refunds in parts and proofs have the released bytes")
  void keepsReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released-refunds.txt"))) {
      assertThat(ReleasedPoolBytesTest.lines(COMMANDS, ENTRIES, MESSAGES))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
