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
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Ticket;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.CheckoutStep;
import toystore.protocol.checkout.RefundRow;
import toystore.protocol.checkout.RefundTerms;
import toystore.protocol.checkout.RequestKey;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.journal.TicketEntry;
import toystore.protocol.journal.TicketSecret;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.message.RehearsalCheck;
import toystore.protocol.ticket.TicketStep;
import toystore.sales.message.TicketAnswer;
import toystore.sales.message.TicketCode;
import toystore.sales.message.TicketRequest;

/** Like {@link ReleasedPoolBytesTest}, for release 1.2.0 and {@code released-tickets.txt}. */
class ReleasedTicketBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final long NOW = 1_800_000_000_000L;

  private static final RequestKey KEY = new RequestKey(A, B);
  private static final TicketSecret SECRET = new TicketSecret(A, B);
  private static final TicketCode CODE = new TicketCode("0123456789ABC", 41, 2);
  private static final TicketRequest SCAN = new TicketRequest.Scan(A, CODE, NAME, true, "north");
  private static final TicketRequest REPLACE = new TicketRequest.Replace(A, 41, 2, null);
  private static final Ticket TICKET =
      new Ticket(
          CODE.text(),
          41,
          2,
          NAME,
          Ticket.State.VALID,
          List.of(new Ticket.Admission("Hall", "2027-01-08T19:00:00Z", "north")),
          4);
  private static final BoughtOrder BOUGHT =
      new BoughtOrder(
          new OrdersSince.Sale(41, A, NAME, 5, 3, 4), "ann", List.of(new PoolUse("Hall", 4)));
  private static final CheckoutRequest.Cancel CANCEL =
      new CheckoutRequest.Cancel(
          A, 41, 2, true, "ill", new RefundTerms(List.of(1, 3), true, 250L, false, "rain"), "shop");
  private static final Cancellation CANCELLATION = new Cancellation(41, 2, true, "ill", 3);
  private static final RefundRow REFUND =
      new RefundRow(
          1, List.of(1, 3), true, true, 250, 750, false, "rain", "shop", 5, 6, null, null);

  /** The keys have the digests of their requests, by which the store recognises a repetition. */
  private static final List<OrderLogCommand> COMMANDS =
      List.of(
          new OrderLogCommand.SetSecret(NOW, NOW + 1, SECRET),
          new OrderLogCommand.ChangeTickets(
              NOW,
              NOW + 1,
              List.of(
                  new TicketStep(
                      SCAN.key(), 41, 5, 2, new TicketStep.Scan(1, NAME, 4, true), "north"),
                  new TicketStep(REPLACE.key(), 41, 5, 2, null, null))),
          new OrderLogCommand.Sell(
              NOW, NOW + 1, List.of(new CheckoutStep(CANCEL, null, BOUGHT)), List.of()));

  private static final List<JournalEntry> ENTRIES =
      List.of(
          SECRET,
          new TicketEntry.TicketAdmitted(KEY, 41, 2, NAME, 4, "north"),
          new TicketEntry.TicketUndone(KEY, 41, 2, NAME, 4, null),
          new TicketEntry.TicketReplaced(KEY, 41, 2, "shop"),
          new OrderCancelled(KEY, BOUGHT, CANCELLATION, REFUND),
          new OrderCancelled(
              KEY,
              BOUGHT,
              new Cancellation(41, 0, false, null, 3),
              new RefundRow(2, null, false, false, 50, 700, true, null, null, 5, 6, null, null)));

  private static final List<Object> MESSAGES =
      List.of(
          new TicketRequest.Batch(900, List.of(SCAN, REPLACE)),
          new TicketAnswer.Batch(
              List.of(
                  new TicketAnswer.Done(TICKET, true),
                  new TicketAnswer.Refused(Refusal.Reason.ALREADY_ADMITTED, TICKET),
                  new TicketAnswer.Failed(new ApiProblem(404, "unknown")),
                  new TicketAnswer.Undecided("later"))),
          new CheckoutRequest.Batch(900, List.of(CANCEL)),
          new CheckoutAnswer.Batch(
              List.of(
                  new CheckoutAnswer.Refunded(CANCELLATION, BOUGHT, REFUND, NOW, true),
                  new CheckoutAnswer.NotRefunded(Refusal.Reason.TOO_MUCH, 2, 750))),
          new RehearsalCheck(9000),
          new RehearsalCheck.Answer(true, false, true, false));

  @Test
  @DisplayName("Commands, records and messages of tickets and refunds have the released bytes")
  void keepsReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released-tickets.txt"))) {
      assertThat(ReleasedPoolBytesTest.lines(COMMANDS, ENTRIES, MESSAGES))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
