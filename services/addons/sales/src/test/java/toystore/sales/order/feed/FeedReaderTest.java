package toystore.sales.order.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.internal.id.Uuids;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PoolDrawn;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.TicketEvent;
import toystore.sales.order.log.AppendingFeature;

/** The journal gets its entries from the test, not from the rules. */
class FeedReaderTest {
  private static final String TIME = "2027-01-08T09:00:00.120Z";
  private static final long WALL_MS = Instant.parse(TIME).toEpochMilli();
  private static final Draw DRAW = new Draw("Hall", "0f".repeat(32), 2);

  private final AppendingFeature feature = new AppendingFeature();
  private final InstantLog log;
  private final FeedGaps gaps;

  FeedReaderTest(@TempDir Path directory) {
    log = new InstantLog(directory, _ -> List.of(feature));
    gaps = new FeedGaps(log.state().journal());
  }

  @AfterEach
  void close() {
    gaps.close();
    log.close();
  }

  private void append(JournalEntry... entries) {
    feature.append(log, WALL_MS, entries);
  }

  private static RequestKey key() {
    return new RequestKey(Uuids.fresh(), Uuids.fresh());
  }

  private static CheckoutRow row(Checkout.State state) {
    var lines = List.of(new CheckoutRow.Line("Adult", 2, 1_250, 1));
    return new CheckoutRow(
        UUID.randomUUID(), Uuids.fresh(), state, false, "ann", null, 1, 1, -1, lines);
  }

  private static JournalEntry waiting() {
    return new CheckoutEntry.Waiting(key(), row(Checkout.State.WAITING));
  }

  private List<FeedEvent> page(@Nullable String after) {
    return new FeedReader(log.state(), gaps, after).next(FeedEvent.MAX_PAGE);
  }

  @Test
  @DisplayName("The feed has queues, draws and times, and the proof of each order")
  void hasEachChange() {
    append(
        waiting(),
        new PoolDrawn(DRAW, 1),
        new CheckoutEntry.Left(row(Checkout.State.RELEASED), false),
        new CheckoutEntry.Turn(key(), row(Checkout.State.RESERVED)),
        new CheckoutEntry.Left(row(Checkout.State.EXPIRED), false));
    var bought = new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 1, 1, 1, 1);
    log.commit(new OrderLogCommand.Place(1, WALL_MS, List.of(bought)));

    List<FeedEvent> full = page(null);

    assertThat(full)
        .allMatch(event -> TIME.equals(event.time()))
        .map(FeedEvent::type)
        .containsExactly(
            "checkout.waiting",
            "pool.drawn",
            "checkout.released",
            "checkout.reserved",
            "checkout.expired",
            "order.placed");
    assertThat(full.get(1).data()).isEqualTo(DRAW);
    assertThat(page(full.get(3).id())).isEqualTo(full.subList(4, 6));
    assertThat(((Order) full.getLast().data()).proof())
        .isEqualTo(log.state().lookup().after(-1, 1).getFirst().proof());
  }

  @Test
  @DisplayName(
      "A cancellation names its order's product, checkout, customer and proof, also once it is archived")
  void cancellationOutlivesItsOrder() {
    CheckoutRow paid = row(Checkout.State.CONFIRMED);
    append(
        new CheckoutEntry.Confirmed(paid),
        new CheckoutEntry.Purchased(key(), row(Checkout.State.CONFIRMED)));
    var bought = new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 1, 300, 1, 1);
    log.commit(new OrderLogCommand.Place(1, WALL_MS, List.of(bought)));
    List<LoggedOrder> orders = log.state().lookup().after(-1, 3);
    for (LoggedOrder order : orders) {
      var from = new BoughtOrder(order.sale(), order.number() < 2 ? "ann" : null);
      append(
          new OrderCancelled(
              key(), from, new Cancellation(order.number(), 1, true, "ill", 0), null));
    }
    log.commit(
        new OrderLogCommand.Place(
            1,
            WALL_MS,
            List.of(new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 1, 1, 1, 1))));
    append(new TicketEntry.TicketReplaced(key(), 0, 1, null, null));
    log.state().persist().join();
    log.commit(new OrderLogCommand.Archive(1, 0, 2, orders.get(1).hash()));
    log.state().persist().join();

    assertThat(log.state().archived()).isEqualTo(2);
    List<FeedEvent> events = page(null);
    assertThat(events.subList(1, 4))
        .map(event -> (Refund) event.data())
        .map(Refund::name, Refund::amount, Refund::checkout, Refund::customer, Refund::proof)
        .containsExactly(
            tuple(
                "Adult",
                new BigDecimal("12.50"),
                paid.id().toString(),
                "ann",
                orders.get(0).proof()),
            tuple("Adult", new BigDecimal("12.50"), null, "ann", orders.get(1).proof()),
            tuple("Tux", new BigDecimal("3.00"), null, null, orders.get(2).proof()));
    assertThat(events.getLast().data())
        .isEqualTo(new TicketEvent(0, 1, null, null, null, orders.get(0).proof()));
  }
}
