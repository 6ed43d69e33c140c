package toystore.sales.order.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.FullCancellation;
import toystore.protocol.api.Price;
import toystore.protocol.api.Uuids;
import toystore.protocol.checkout.BoughtOrder;
import toystore.protocol.checkout.CheckoutRow;
import toystore.protocol.checkout.RequestKey;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.journal.PoolDrawn;
import toystore.protocol.message.LoggedOrder;
import toystore.sales.order.log.AppendingFeature;

/** The journal gets its entries from the test, not from the rules. */
class FeedViewTest {
  private static final String TIME = "2027-01-08T09:00:00.120Z";
  private static final long WALL_MS = Instant.parse(TIME).toEpochMilli();
  private static final Draw DRAW = new Draw("Hall", "0f".repeat(32), 2);

  private final AppendingFeature feature = new AppendingFeature();
  private final InstantLog log;
  private final FeedGaps gaps;

  FeedViewTest(@TempDir Path directory) {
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

  private List<FeedEvent> page(FeedView view, @Nullable String after) {
    return new FeedReader(log.state(), gaps, view, after).next(FeedEvent.MAX_PAGE);
  }

  @Test
  @DisplayName("Only the full view has queues, draws and times, and each id works in both views")
  void viewsShareTheirPlaces() {
    append(
        waiting(),
        new PoolDrawn(DRAW, 1),
        new CheckoutEntry.Left(row(Checkout.State.RELEASED), false),
        new CheckoutEntry.Turn(key(), row(Checkout.State.RESERVED)),
        new CheckoutEntry.Left(row(Checkout.State.EXPIRED), false));
    var bought = new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 1, 1, 1, 1);
    log.commit(new OrderLogCommand.Place(1, WALL_MS, List.of(bought)));

    List<FeedEvent> full = page(FeedView.FULL, null);
    List<FeedEvent> plain = page(FeedView.PLAIN, null);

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
    assertThat(plain)
        .isEqualTo(
            Stream.of(full.get(3), full.get(5))
                .map(event -> new FeedEvent(event.id(), event.type(), event.data()))
                .toList());
    assertThat(page(FeedView.PLAIN, full.getFirst().id())).isEqualTo(plain);
    assertThat(page(FeedView.FULL, plain.getFirst().id())).isEqualTo(full.subList(4, 6));
  }

  @Test
  @DisplayName(
      "A full cancellation names its product, price, checkout and customer, also once its order is archived")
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
    log.state().persist().join();
    log.commit(new OrderLogCommand.Archive(1, 0, 2, orders.get(1).hash()));
    log.state().persist().join();

    assertThat(log.state().archived()).isEqualTo(2);
    assertThat(page(FeedView.FULL, null).subList(1, 4))
        .map(FeedEvent::data)
        .containsExactly(
            new FullCancellation(
                0, 1, true, "ill", 0, "Adult", new Price(1_250), paid.id().toString(), "ann"),
            new FullCancellation(1, 1, true, "ill", 0, "Adult", new Price(1_250), null, "ann"),
            new FullCancellation(2, 1, true, "ill", 0, "Tux", new Price(300), null, null));
    assertThat(page(FeedView.PLAIN, null).get(1).data())
        .isEqualTo(new Cancellation(0, 1, true, "ill", 0));
  }

  @Test
  @DisplayName("One plain page passes a long queue, of which the full view misses no entry")
  void queueIsAGapOnlyInThePlainView() {
    int entries = 1_500;
    for (int i = 0; i < entries; i += 100) {
      append(Stream.generate(FeedViewTest::waiting).limit(100).toArray(JournalEntry[]::new));
    }
    append(new CheckoutEntry.Turn(key(), row(Checkout.State.RESERVED)));
    gaps.search();

    assertThat(page(FeedView.PLAIN, null))
        .map(FeedEvent::type)
        .containsExactly("checkout.reserved");
    int seen = 0;
    for (var page = page(FeedView.FULL, null);
        !page.isEmpty();
        page = page(FeedView.FULL, page.getLast().id())) {
      seen += page.size();
    }
    assertThat(seen).isEqualTo(entries + 1);
  }
}
