package toystore.order.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.protocol.checkout.BasketHold;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutAnswer;
import toystore.protocol.checkout.CheckoutRequest;
import toystore.protocol.checkout.CheckoutRow;
import toystore.protocol.checkout.CheckoutStep;
import toystore.protocol.checkout.PoolChanges;
import toystore.protocol.checkout.PoolShare;
import toystore.protocol.checkout.QueueEntry;
import toystore.protocol.checkout.QueueRound;
import toystore.protocol.checkout.RequestKey;
import toystore.protocol.checkout.RevenuePage;
import toystore.protocol.codec.CborReader;
import toystore.protocol.codec.CborWriter;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.Extension;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.journal.PoolDrawn;
import toystore.protocol.message.MessageCodec;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.message.PurchaseRequest;
import toystore.protocol.message.Stock;
import toystore.protocol.pool.SaleTerms;

/**
 * The classes of release 1.1.0 wrote {@code released-pools.txt} from these values, which have the
 * kinds and fields that it has added. Each line begins with what it shows.
 */
public class ReleasedPoolBytesTest {
  private static final UUID A = UUID.fromString("01a216e7-597e-7001-8203-040506070809");
  private static final UUID B = UUID.fromString("f1a216e7-597e-7001-8203-0405060708ff");
  private static final String NAME = "Bär, \"🧸\"";
  private static final String SEED = "0f".repeat(32);
  private static final long NOW = 1_800_000_000_000L;

  private static final RequestKey KEY = new RequestKey(A, B);
  private static final Basket.Line LINE = new Basket.Line(NAME, 2);
  private static final List<PoolUse> USES = List.of(new PoolUse("Hall", 4));
  private static final PoolShare SHARE =
      new PoolShare("Hall", 8, List.of(new PoolShare.Part(0, 4)));
  private static final QueueEntry ENTRY = new QueueEntry("Hall", 60, 3198L, true);
  private static final CheckoutRequest.Create WAITS =
      new CheckoutRequest.Create(A, List.of(LINE), "ann", "cart", 60, 3198L, false, true);
  private static final CheckoutStep.Held HELD =
      new CheckoutStep.Held(
          A,
          NOW,
          B,
          List.of(new BasketHold.Terms(1599, 3, 9)),
          List.of(new BasketHold.PoolTerms(SHARE, 12)));
  private static final BoughtOrder BOUGHT =
      new BoughtOrder(new OrdersSince.Sale(1, A, NAME, 2, 3, 4), "ann", USES);

  private static final List<OrderLogCommand> COMMANDS =
      List.of(
          new OrderLogCommand.RaiseLevel(NOW, NOW + 1, 2),
          new OrderLogCommand.Sell(
              NOW,
              NOW + 1,
              List.of(
                  new CheckoutStep(new CheckoutRequest.Purchase(A, LINE, null, "shop"), HELD, null),
                  new CheckoutStep(new CheckoutRequest.Cancel(A, 1, 2, true, null), null, BOUGHT),
                  new CheckoutStep(
                      new CheckoutRequest.Retake(A), null, null, Refusal.Reason.CLOSED)),
              List.of()),
          new OrderLogCommand.Serve(
              NOW,
              NOW + 1,
              new QueueRound(
                  5,
                  List.of(new QueueRound.Opening("Hall", SEED, 1)),
                  List.of(6L),
                  List.of(
                      new QueueRound.Turn(7, HELD),
                      new QueueRound.Enter(WAITS, B, List.of(1599L), ENTRY),
                      new QueueRound.Pass(new CheckoutStep(WAITS, HELD, null), ENTRY)))));

  private static final List<JournalEntry> ENTRIES =
      List.of(
          new JournalEntry.LevelRaised(2),
          new Extension(KEY, 1, 2, 3, NOW, true),
          new CheckoutEntry.Waiting(KEY, checkout(Checkout.State.WAITING)),
          new PoolDrawn(new Draw("Hall", SEED, 3), 1),
          new CheckoutEntry.Turn(KEY, checkout(Checkout.State.RESERVED)),
          new CheckoutEntry.Left(checkout(Checkout.State.EXPIRED), true),
          new CheckoutEntry.Confirmed(checkout(Checkout.State.CONFIRMED)),
          new OrderCancelled(KEY, BOUGHT, new Cancellation(1, 2, true, "ill", 0)));

  /** What order replicas exchange with front ends and the catalog. */
  private static final List<Object> MESSAGES =
      List.of(
          new PurchaseRequest.Batch(900, List.of(new PurchaseRequest(A, NAME, 2, "shop"))),
          new PurchaseRequest.Answers(
              List.of(
                  new PurchaseRequest.OutOfStock(
                      0,
                      new PurchaseRequest.Why(
                          List.of(new Refusal.Line("Hall", 8, 1)),
                          Refusal.Reason.NOT_OPEN,
                          NAME,
                          NOW,
                          null)))),
          new CheckoutRequest.Batch(900, List.of(WAITS)),
          new CheckoutAnswer.Batch(
              List.of(
                  new CheckoutAnswer.Done(checkout(Checkout.State.WAITING), NOW, true, 5L),
                  new CheckoutAnswer.Ended(Checkout.State.EXPIRED, Refusal.Reason.RETIRED),
                  new CheckoutAnswer.NoRoom(),
                  new CheckoutAnswer.Barred(Refusal.Reason.QUEUE_FULL, "Hall", NOW))),
          new BasketHold.Answers(
              NOW, 1, List.of(new BasketHold.Granted(HELD.terms(), HELD.pools()))),
          new PoolChanges.Since(
              A, 1, true, List.of(NAME), false, List.of(new PoolChanges.Length("Hall", 2))),
          new PoolChanges.Page(
              A,
              1,
              true,
              List.of(
                  new Stock(
                      NAME,
                      1,
                      9,
                      2,
                      3,
                      4,
                      5,
                      false,
                      1L,
                      null,
                      null,
                      6L,
                      new SaleTerms(false, USES, NOW, NOW + 1, true, false, true, 600, 2, 7L))),
              List.of()),
          new RevenuePage(
              true, List.of(new RevenuePage.Line(1, NAME, 2, 3, 4)), "5-6-0f", false, null));

  private static CheckoutRow checkout(Checkout.State state) {
    boolean expired = state == Checkout.State.EXPIRED;
    return new CheckoutRow(
        A,
        B,
        state,
        expired,
        "ann",
        "cart",
        NOW,
        NOW + 60_000,
        state == Checkout.State.CONFIRMED ? 1 : -1,
        List.of(new CheckoutRow.Line(NAME, 2, 1599, 3)),
        List.of(SHARE),
        ENTRY,
        expired ? Refusal.Reason.CLOSED : null,
        null,
        null);
  }

  /** Also fails unless each value is read as it was written. */
  public static List<String> lines(
      List<OrderLogCommand> commands, List<JournalEntry> entries, List<Object> messages)
      throws IOException {
    HexFormat hex = HexFormat.of();
    List<String> lines = new ArrayList<>();
    for (OrderLogCommand command : commands) {
      lines.add("command " + hex.formatHex(command.encode()));
      assertThat(OrderLogCommand.decode(command.encode())).isEqualTo(command);
    }
    for (JournalEntry entry : entries) {
      var record = new JournalRecord(4, new JournalRecord.Stamp(1, NOW, NOW + 1), 1, entry, "");
      byte[] bytes = CborWriter.bytes(record);
      String json = new String(record.toJson(), UTF_8);
      lines.add("record " + hex.formatHex(bytes));
      lines.add("backup " + json);
      lines.add("move " + hex.formatHex(MessageCodec.toCbor(record.move())));
      assertThat(CborReader.read(bytes, 0, JournalRecord::read)).isEqualTo(record);
      assertThat(JournalRecord.fromJson(json)).isEqualTo(record);
    }
    for (Object message : messages) {
      byte[] bytes = MessageCodec.toCbor(message);
      lines.add("message " + hex.formatHex(bytes));
      assertThat(MessageCodec.fromCbor(bytes, message.getClass())).isEqualTo(message);
    }
    return lines;
  }

  @Test
  @DisplayName("Commands, records and messages of pools and queues have the released bytes")
  void keepsReleasedBytes() throws IOException {
    try (InputStream in = requireNonNull(getClass().getResourceAsStream("released-pools.txt"))) {
      assertThat(lines(COMMANDS, ENTRIES, MESSAGES))
          .containsExactlyElementsOf(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
