package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.protocol.api.Checkout.State.EXPIRED;
import static toystore.protocol.api.Checkout.State.RELEASED;
import static toystore.protocol.api.Checkout.State.RESERVED;
import static toystore.protocol.api.Checkout.State.WAITING;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.NotLeaderException;
import toystore.internal.id.Uuids;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolDrawn;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.QueueRound;
import toystore.internal.time.Deadline;
import toystore.order.journal.JournalReplay;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestFeatures;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.sales.order.checkout.CheckoutAttempt;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;

/** The rules of the queue, between a catalog that the test plays and a real order log. */
class QueueServiceTest {

  private final PlayedCatalog catalog = new PlayedCatalog();
  @AutoClose private final InstantLog log;
  private final CheckoutBook book;
  private final WaitingRoom room;
  private final PlayedLeader leader;
  private final QueueService queues;

  QueueServiceTest(@TempDir Path directory) throws Exception {
    log = new InstantLog(directory);
    leader = new PlayedLeader(log, catalog);
    queues = leader.queues;
    book = log.state().feature(CheckoutFeature.class).book();
    room = log.state().feature(QueueFeature.class).room();
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.POOLS));
    settle();
  }

  private void settle() throws Exception {
    leader.settle();
  }

  private List<CheckoutAnswer> decide(CheckoutRequest... requests) throws Exception {
    return leader.decide(requests);
  }

  private CheckoutRow done(CheckoutRequest request) throws Exception {
    return ((CheckoutAnswer.Done) decide(request).getFirst()).checkout();
  }

  private Refusal.Reason barred(CheckoutRequest request) throws Exception {
    return ((CheckoutAnswer.Barred) decide(request).getFirst()).reason();
  }

  private static CheckoutRequest.Create waits(String customer, String product, int units) {
    return waits(customer, product, units, null);
  }

  private static CheckoutRequest.Create waits(
      String customer, String product, int units, @Nullable Long cents) {
    return new CheckoutRequest.Create(
        Uuids.fresh(),
        List.of(new Basket.Line(product, units)),
        customer,
        null,
        600,
        cents,
        false,
        true,
        null);
  }

  private static CheckoutRequest buys(String customer, String product, int units) {
    return new CheckoutRequest.Create(
        Uuids.fresh(), List.of(new Basket.Line(product, units)), customer, null, 600, null, false);
  }

  private void assertUndecided(CheckoutRequest request) throws Exception {
    assertThat(decide(request)).singleElement().isInstanceOf(CheckoutAnswer.Undecided.class);
  }

  /** Logs a round that an earlier leader has planned. */
  private void letAnnEnter() {
    var entry = new QueueEntry("Hall", 600, null, false);
    var enter = new QueueRound.Enter(waits("ann", "Adult", 1), Uuids.fresh(), List.of(100L), entry);
    log.commit(
        new OrderLogCommand.Serve(1, 1, new QueueRound(0, List.of(), List.of(), List.of(enter))));
  }

  private CheckoutRow now(CheckoutRow checkout) {
    return requireNonNull(book.checkout(checkout.id()));
  }

  private List<Checkout.State> states(CheckoutRow... checkouts) {
    return Stream.of(checkouts).map(each -> now(each).state()).toList();
  }

  private <T> List<T> entries(Class<T> kind) {
    return log.state()
        .journal()
        .between(0, book.journal().count())
        .map(JournalRecord::entry)
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  private List<CheckoutRow> enter(String prefix, int count) throws Exception {
    return decide(
            IntStream.range(0, count)
                .mapToObj(i -> waits(prefix + i, "Adult", 1))
                .toArray(CheckoutRequest[]::new))
        .stream()
        .map(answer -> ((CheckoutAnswer.Done) answer).checkout())
        .toList();
  }

  private static List<CheckoutRow> byLot(PoolDrawn drawn, List<CheckoutRow> checkouts) {
    return checkouts.stream()
        .sorted(
            Comparator.comparing(
                each -> HexFormat.of().formatHex(drawn.draw().lot(each.id().toString()))))
        .toList();
  }

  @Test
  @DisplayName("A new leader asks for the doors before it admits, and its polls keep them current")
  void newLeaderKnowsTheDoors() throws Exception {
    catalog.hall.door = false;
    assertThat(queues.doors().apply("Hall").admits()).isFalse();
    catalog.hall.door = true;
    settle();
    assertThat(queues.doors().apply("Hall").admits()).isTrue();
  }

  @Test
  @DisplayName("Without the catalog, the last known door counts, and only the first admission asks")
  void doorsWithoutTheCatalog() throws Exception {
    catalog.hall.door = false;
    settle();
    queues.follow();
    catalog.down = true;
    catalog.asked.clear();
    assertThat(queues.doors().apply("Hall").admits()).isFalse();
    assertThat(queues.doors().apply("Unknown").admits()).isTrue();
    assertThat(catalog.asked).hasSize(1);
  }

  @Test
  @DisplayName(
      "Turns follow the draw, then the sequence of entry, then the next draw, over several rounds")
  void turnsFollowTheDraws() throws Exception {
    catalog.hall.onHand = 0;
    catalog.hall.opensAtMs = 5L;
    List<CheckoutRow> early = enter("early", 300);
    assertThat(room.ahead(early.getFirst())).isNull();
    catalog.open();
    List<CheckoutRow> late = enter("late", 5);
    catalog.hall.opensAtMs = 6L;
    List<CheckoutRow> next = enter("next", 20);
    catalog.open();
    settle();

    List<PoolDrawn> draws = entries(PoolDrawn.class);
    assertThat(draws).map(each -> each.draw().entries()).containsExactly(300, 20);
    List<CheckoutRow> order =
        Stream.of(byLot(draws.get(0), early), late, byLot(draws.get(1), next))
            .flatMap(List::stream)
            .toList();
    List<Long> places = LongStream.range(0, order.size()).boxed().toList();
    assertThat(order).map(room::ahead).isEqualTo(places);
    log.state().journalWritten(0).get(1, TimeUnit.MINUTES);
    assertThat(order)
        .as("after a restart")
        .map(log.restarted().feature(QueueFeature.class).room()::ahead)
        .isEqualTo(places);

    catalog.hall.onHand = 320;
    settle();
    assertThat(entries(CheckoutEntry.Turn.class))
        .map(turn -> turn.checkout().id())
        .isEqualTo(order.stream().limit(320).map(CheckoutRow::id).toList());
    assertThat(room.ahead(order.get(320))).isZero();
    assertThat(catalog.openHolds()).isZero();
    log.state().journalWritten(0).get(1, TimeUnit.MINUTES);
    assertThat(log.restarted().feature(QueueFeature.class).room().length()).isEqualTo(5);
  }

  @Test
  @DisplayName("A request does not hold up its batch while a large draw is sorted")
  void largeDrawIsSortedApart() throws Exception {
    catalog.hall.onHand = 1;
    catalog.hall.opensAtMs = 5L;
    for (int batch = 0; room.length() <= QueueService.MAX_SORTED_IN_ROUND; batch++) {
      enter(batch + "-", 500);
    }
    catalog.open();
    catalog.row("Shirt").priceCents = 5;
    assertThat(decide(waits("late", "Adult", 1), buys("ann", "Shirt", 1)))
        .hasExactlyElementsOfTypes(CheckoutAnswer.Undecided.class, CheckoutAnswer.Done.class);
    assertThat(room.unsortedLots()).isEqualTo(room.length());
    settle();
    assertThat(room.ahead(done(waits("late", "Adult", 1)))).isEqualTo(room.length() - 1);
    assertThat(entries(CheckoutEntry.Turn.class)).hasSize(1);
  }

  @Test
  @DisplayName(
      "An opening is drawn even without entries, and a catalog with older files draws only new ones")
  void oneDrawForEachOpening() throws Exception {
    catalog.hall.onHand = 0;
    for (int time = 0; time < 2; time++) {
      openAsIfForTheFirstTime(0);
    }
    assertThat(entries(PoolDrawn.class))
        .singleElement()
        .satisfies(drawn -> assertThat(drawn.draw().seed()).matches("[0-9a-f]{64}"));

    CheckoutRow placed = done(waits("ann", "Adult", 1));
    List<CheckoutRow> early = openAsIfForTheFirstTime(20);

    assertThat(entries(PoolDrawn.class)).map(each -> each.draw().entries()).containsExactly(0, 20);
    assertThat(room.ahead(placed)).isZero();
    assertThat(byLot(entries(PoolDrawn.class).getLast(), early))
        .map(room::ahead)
        .isEqualTo(LongStream.rangeClosed(1, 20).boxed().toList());
  }

  private List<CheckoutRow> openAsIfForTheFirstTime(int entries) throws Exception {
    catalog.hall.openings = 0;
    catalog.hall.opensAtMs = 5L;
    settle();
    List<CheckoutRow> early = enter("early", entries);
    catalog.open();
    settle();
    return early;
  }

  /** Lets three checkouts enter as 1.1.0 did after a restore, behind one that then leaves. */
  private List<CheckoutRow> joinADraw() throws Exception {
    catalog.hall.opensAtMs = 5L;
    CheckoutRow first = done(waits("ann", "Adult", 1));
    var entry = new QueueEntry("Hall", 600, null, false);
    List<CheckoutRow> joined = new ArrayList<>();
    for (String customer : List.of("bob", "cy", "di")) {
      joined.add(
          serve(
              new QueueRound.Enter(
                  waits(customer, "Adult", 1), Uuids.fresh(), List.of(100L), entry)));
    }
    done(new CheckoutRequest.Release(first.id()));
    return joined;
  }

  private CheckoutRow serve(QueueRound.Step step) throws Exception {
    long revision = book.journal().value(WaitingRoom.REVISION);
    var round = new QueueRound(revision, List.of(), List.of(), List.of(step));
    return ((CheckoutAnswer.Done)
            log.proposer().serve(round, Duration.ofMinutes(1)).answers().getFirst())
        .checkout();
  }

  /**
   * Checks the queue after a restart, and after the first and the second start of an older file.
   */
  private void assertAfterStarts(Consumer<WaitingRoom> check) {
    for (int start = 0; start < 3; start++) {
      log.restart();
      check.accept(log.state().feature(QueueFeature.class).room());
      if (start == 0) {
        log.execute(
            """
            DROP TABLE joined_draws;
            RUNSCRIPT FROM 'classpath:/toystore/order/log/table/V10__joined_draws.sql';
            RUNSCRIPT FROM 'classpath:/toystore/order/log/table/V14__row_checksums.sql'
            """);
      } else {
        log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.POOLS + start));
      }
    }
  }

  @Test
  @DisplayName("An upgrade sorts the draws that it replays, so that the queues can shrink")
  void upgradeSortsTheDraws() throws Exception {
    catalog.hall.onHand = 0;
    openAsIfForTheFirstTime(3);
    log.restart();
    log.execute("RUNSCRIPT FROM 'classpath:/toystore/order/log/table/V14__row_checksums.sql'");
    List<OrderFeature> replayed = new ArrayList<>();

    JournalReplay.finish(
        log.database(),
        journal -> {
          replayed.addAll(TestFeatures.of(journal));
          return replayed;
        });

    assertThat(replayed)
        .filteredOn(QueueFeature.class::isInstance)
        .singleElement()
        .extracting("room.queues.Hall.unsorted", InstanceOfAssertFactories.COLLECTION)
        .isEmpty();
  }

  @Test
  @DisplayName("A start knows who has joined a draw, although the cause has left")
  void startKnowsWhoJoinedADraw() throws Exception {
    List<CheckoutRow> joined = joinADraw();

    assertAfterStarts(started -> assertThat(joined).map(started::ahead).containsOnlyNulls());
  }

  @Test
  @DisplayName("A turn shows that a restarted leader of 1.1.0 has given positions without a draw")
  void turnShowsThatNobodyAwaitsADraw() throws Exception {
    List<CheckoutRow> joined = joinADraw();
    var held =
        new CheckoutStep.Held(
            Uuids.fresh(), Long.MAX_VALUE, Uuids.fresh(), List.of(new BasketHold.Quote(100, 1, 0)));

    serve(new QueueRound.Turn(joined.getFirst().number(), held));

    assertAfterStarts(
        started -> assertThat(joined.subList(1, 3)).map(started::ahead).containsExactly(0L, 1L));
  }

  @Test
  @DisplayName("A draw of 1.1.0 that counts fewer entries has drawn the last ones")
  void drawShowsWhoAwaitedIt() throws Exception {
    List<CheckoutRow> joined = joinADraw();
    var drawn = new PoolDrawn(new Draw("Hall", "5e".repeat(32), 2), 1);
    var record = new JournalRecord(99, new JournalRecord.Stamp(1, 1, 1), 0, drawn, "");

    log.state().feature(QueueFeature.class).add(record);

    assertThat(room.ahead(joined.getFirst())).isZero();
    assertThat(byLot(drawn, joined.subList(1, 3))).map(room::ahead).containsExactly(1L, 2L);
  }

  @Test
  @DisplayName("A basket that never fits costs no purchase and no late payment, whatever the pace")
  void paceDoesNotCountWhatNeverFits() throws Exception {
    catalog.hall.onHand = 1_000;
    catalog.hall.pace = 1;
    log.commit(new OrderLogCommand.Fence(1_000_000));
    CheckoutRow lapsed =
        done(
            new CheckoutRequest.Create(
                Uuids.fresh(), List.of(new Basket.Line("Adult", 1)), "ann", null, 0, null, false));
    done(waits("greedy", "Adult", 5_000));

    for (int i = 0; i < 5; i++) {
      assertThat(done(buys("c" + i, "Adult", 1)).state()).isEqualTo(RESERVED);
    }
    assertThat(done(waits("bob", "Adult", 1)).state()).isEqualTo(RESERVED);
    decide(new CheckoutRequest.Confirm(lapsed.id(), true));
    assertThat(done(new CheckoutRequest.Retake(lapsed.id())).state())
        .isEqualTo(Checkout.State.CONFIRMED);
  }

  private CheckoutRequest.Create waitsForSeats(String customer, int seats, int units) {
    List<Basket.Line> lines = new ArrayList<>();
    for (int i = 0; i < seats; i++) {
      catalog.row("Seat " + i).uses = List.of(new PoolUse("Hall", 1));
      catalog.row("Seat " + i).onHand = 1;
      lines.add(new Basket.Line("Seat " + i, i == seats - 1 ? units : 1));
    }
    return new CheckoutRequest.Create(
        Uuids.fresh(), lines, customer, null, 600, null, false, true, null);
  }

  @Test
  @DisplayName("A checkout can wait with 250 lines, and a longer one is told that limit")
  void longBasketCannotWait() throws Exception {
    assertThat(done(waitsForSeats("ann", NewRequests.MAX_LINES, 2)).state()).isEqualTo(WAITING);
    assertThat(decide(waitsForSeats("bob", NewRequests.MAX_LINES + 1, 2)))
        .singleElement()
        .isInstanceOfSatisfying(
            CheckoutAnswer.Failed.class,
            failed -> assertThat(failed.problem().message()).contains("at most 250 lines"));
  }

  @Test
  @DisplayName("A round looks at one row of a basket that did not fit, and notices when it fits")
  void roundDoesNotReadEveryBasket() throws Exception {
    List<CheckoutRow> greedy = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      greedy.add(done(waitsForSeats("c" + i, 50, 2 + i)));
    }
    var rows =
        new SharedRows(catalog)
            .refresh(true, List.of(), false, null, Deadline.in(Duration.ofMinutes(1)));
    List<String> read = new ArrayList<>();
    Function<String, @Nullable Article> counted =
        name -> {
          read.add(name);
          return rows.apply(name);
        };
    for (int round = 0; round < 2; round++) {
      read.clear();
      new RoundPlanner(room, book, counted, rows, new Pace(book.journal()), 0).serve(0);
    }
    assertThat(read).hasSize(greedy.size());

    settle();
    catalog.row("Seat 49").onHand = 2;
    settle();
    assertThat(states(greedy.get(0), greedy.get(1))).containsExactly(RESERVED, WAITING);
  }

  @Test
  @DisplayName("The leader's copy has each use of a pool once, however many products name it")
  void rowsShareTheirUses() throws Exception {
    for (String product : List.of("A", "B")) {
      catalog.row(product).uses = List.of(new PoolUse("Hall", 1), new PoolUse(product, 1));
    }
    SharedRows rows = new SharedRows(catalog);
    var _ = rows.refresh(true, List.of(), false, null, Deadline.in(Duration.ofMinutes(1)));

    assertThat(rows.uses("A").getFirst()).isSameAs(rows.uses("B").getFirst());
  }

  @Test
  @DisplayName("Returned units go to the queue first, and a basket that does not fit stops nobody")
  void nobodyPassesAndNobodyBlocks() throws Exception {
    catalog.hall.onHand = 3;
    CheckoutRow first = done(waits("ann", "Adult", 2));
    CheckoutRow family = done(waits("bob", "Family", 1));
    CheckoutRow passer = done(buys("cy", "Adult", 1));
    CheckoutRow pair = done(waits("di", "Adult", 2));
    assertThat(states(first, family, passer, pair))
        .containsExactly(RESERVED, WAITING, RESERVED, WAITING);
    assertThat(barred(buys("ed", "Adult", 1))).isEqualTo(Refusal.Reason.OTHERS_WAITING);

    done(new CheckoutRequest.Release(first.id()));
    assertThat(
            barred(
                new CheckoutRequest.Purchase(
                    Uuids.fresh(), new Basket.Line("Adult", 1), null, null)))
        .isEqualTo(Refusal.Reason.OTHERS_WAITING);
    assertThat(states(family, pair)).containsExactly(WAITING, RESERVED);
  }

  @Test
  @DisplayName("A unit that fits nobody causes no entry, and no further round")
  void idleIfNobodyFits() throws Exception {
    catalog.hall.onHand = 0;
    done(waits("ann", "Family", 1));
    catalog.hall.onHand = 3;
    int commands = log.commands().size();
    settle();
    catalog.asked.clear();
    settle();
    assertThat(log.commands()).hasSize(commands);
    assertThat(catalog.asked)
        .isNotEmpty()
        .noneMatch(PoolChanges.Since::current)
        .allMatch(since -> List.of(new PoolChanges.Length("Hall", 1)).equals(since.lengths()));
  }

  @Test
  @DisplayName(
      "Entry is refused for a later product, a second position, a limit, a total, a foreign line and a close")
  void refusalsAtEntry() throws Exception {
    catalog.hall.opensAtMs = 5L;
    catalog.hall.limit = 4;
    catalog.row("Family").opensAtMs = 6L;
    catalog.row("Shirt").priceCents = 5;
    assertThat(
            decide(
                waits("ann", "Family", 1),
                buys("ann", "Adult", 1),
                waits("ann", "Adult", 5),
                waits("ann", "Adult", 1, 101L)))
        .containsExactly(
            new CheckoutAnswer.Barred(Refusal.Reason.NOT_OPEN, "Family", 6L),
            new CheckoutAnswer.Barred(Refusal.Reason.NOT_OPEN, "Hall", 5L),
            new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("Hall", 5, 4))),
            new CheckoutAnswer.PriceChanged(100, null));
    assertThat(decide(waits("ann", "Shirt", 1)))
        .singleElement()
        .isInstanceOfSatisfying(
            CheckoutAnswer.Failed.class,
            failed -> assertThat(failed.problem().code()).isEqualTo(400));

    CheckoutRequest entry = waits("ann", "Adult", 1);
    assertThat(decide(entry, waits("ann", "Adult", 2)))
        .hasExactlyElementsOfTypes(CheckoutAnswer.Done.class, CheckoutAnswer.Barred.class);
    assertThat(barred(waits("ann", "Adult", 2))).isEqualTo(Refusal.Reason.ALREADY_WAITING);
    assertThat(done(entry).state()).as("a repetition").isEqualTo(WAITING);
    catalog.hall.closed = true;
    assertThat(barred(waits("bob", "Adult", 1))).isEqualTo(Refusal.Reason.CLOSED);
  }

  @Test
  @DisplayName("A customer who has left can enter again, however long the history is")
  void leavingGivesUpThePlace() throws Exception {
    catalog.hall.onHand = 0;
    for (int i = 0; i < 20; i++) {
      CheckoutRow waiting = done(waits("ann", "Adult", 1));
      assertThat(barred(waits("ann", "Adult", 1))).isEqualTo(Refusal.Reason.ALREADY_WAITING);
      assertThat(barred(new CheckoutRequest.Confirm(waiting.id(), true)))
          .isEqualTo(Refusal.Reason.WAITING);
      assertThat(barred(new CheckoutRequest.Extend(Uuids.fresh(), waiting.id(), 5)))
          .isEqualTo(Refusal.Reason.WAITING);
      assertThat(done(new CheckoutRequest.Release(waiting.id())).state()).isEqualTo(RELEASED);
    }
    assertThat(room.queues()).isEmpty();
  }

  @Test
  @DisplayName(
      "A turn has the prices of its moment, and ends a checkout that would pass its total or a limit")
  void termsAtTheTurn() throws Exception {
    catalog.hall.onHand = 0;
    CheckoutRow dearer = done(waits("ann", "Adult", 1, 100L));
    CheckoutRow greedy = done(waits("bob", "Adult", 5));
    CheckoutRow cheaper = done(waits("cy", "Family", 1, 100L));
    CheckoutRow any = done(waits("di", "Adult", 1));
    catalog.row("Adult").priceCents = 101;
    catalog.row("Family").priceCents = 99;
    catalog.hall.limit = 4;
    catalog.hall.onHand = 5;
    settle();
    assertThat(states(dearer, greedy, cheaper, any))
        .containsExactly(EXPIRED, EXPIRED, RESERVED, RESERVED);
    assertThat(List.of(now(cheaper).totalCents(), now(any).totalCents()))
        .containsExactly(99L, 101L);
    assertThat(decide(new CheckoutRequest.Confirm(dearer.id(), true)))
        .containsExactly(new CheckoutAnswer.Ended(EXPIRED));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pool closes",
        "product closes",
        "product retires",
        "queue ends",
        "product leaves"
      })
  @DisplayName(
      "Waiting checkouts expire, all of them even if the change is undone after the first round")
  void endsForGood(String change) throws Exception {
    catalog.hall.onHand = 0;
    List<CheckoutRow> waiting = enter("c", 300);
    PlayedCatalog.Row adult = catalog.row("Adult");
    List<PoolUse> uses = adult.uses;
    catalog.hall.closed = change.equals("pool closes");
    adult.closed = change.equals("product closes");
    adult.retired = change.equals("product retires");
    catalog.hall.queue = !change.equals("queue ends");
    adult.uses = change.equals("product leaves") ? List.of() : uses;
    assertThat(queues.poll()).as("more rounds are needed").isTrue();

    catalog.hall.closed = false;
    adult.closed = false;
    adult.retired = false;
    catalog.hall.queue = true;
    adult.uses = uses;
    CheckoutRow later = done(waits("later", "Adult", 1));
    settle();
    assertThat(waiting).map(this::now).allMatch(each -> each.state() == EXPIRED && each.closed());
    assertThat(states(later)).containsExactly(WAITING);
  }

  @Test
  @DisplayName("Turns go on while many checkouts of a closed product expire")
  void endsDoNotStopTurns() throws Exception {
    catalog.hall.onHand = 0;
    enter("c", 300);
    CheckoutRow family = done(waits("ann", "Family", 1));
    catalog.row("Adult").closed = true;
    catalog.hall.onHand = 4;
    assertThat(queues.poll()).as("more rounds are needed").isTrue();
    assertThat(states(family)).containsExactly(RESERVED);
  }

  @Test
  @DisplayName(
      "A replica that leads again does not end checkouts for a close that was undone meanwhile")
  void marksEndWithTheLeadership() throws Exception {
    catalog.hall.onHand = 0;
    List<CheckoutRow> waiting = enter("c", 300);
    catalog.hall.closed = true;
    assertThat(queues.poll()).isTrue();
    queues.follow();
    catalog.hall.closed = false;
    settle();
    assertThat(states(waiting.getLast())).containsExactly(WAITING);
  }

  @Test
  @DisplayName("A departure during the planning does not hide a checkout that the pace holds back")
  void departureDuringThePlan() throws Exception {
    catalog.hall.onHand = 0;
    CheckoutRow leaving = done(waits("ann", "Family", 1));
    done(waits("bob", "Adult", 1));
    catalog.row("Family").closed = true;
    catalog.hall.onHand = 1;
    catalog.hall.pace = 1;
    RoundPlanner plan = plan(0);
    done(new CheckoutRequest.Release(leaving.id()));
    assertThat(new NewRequests(plan).decide(attempt(buys("cy", "Adult", 1))))
        .isInstanceOf(NewRequests.Refuse.class);
  }

  @Test
  @DisplayName("Refusals that name many pools do not overfill the answer to a batch")
  void refusalsAreBounded() throws Exception {
    catalog.row("Adult").uses =
        Stream.concat(Stream.of("Hall"), IntStream.range(0, 7).mapToObj(i -> "x".repeat(60) + i))
            .map(name -> new PoolUse(name, 1))
            .toList();
    catalog
        .row("Adult")
        .uses
        .forEach(use -> {
          catalog.row(use.name()).pool = true;
          catalog.row(use.name()).onHand = 0;
        });
    settle();
    List<CheckoutAnswer> answers =
        decide(
            IntStream.range(0, 500)
                .mapToObj(i -> buys("c" + i, "Adult", 1))
                .toArray(CheckoutRequest[]::new));
    assertThat(answers.getFirst()).isInstanceOf(CheckoutAnswer.OutOfStock.class);
    assertThat(answers.getLast()).isInstanceOf(CheckoutAnswer.NoRoom.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"checkouts", "queues", "baskets"})
  @DisplayName(
      "The last position within each bound is given, and a queue full of baskets leaves room for others")
  void boundsOfTheQueues(String bound) throws Exception {
    catalog.hall.opensAtMs = 5L;
    long places =
        switch (bound) {
          case "checkouts" -> NewRequests.MAX_WAITING;
          case "queues" -> NewRequests.MAX_QUEUES;
          default ->
              NewRequests.MAX_WEIGHT
                  / 2
                  / WantedBasket.weight(List.of(new Basket.Line("Adult", 1)));
        };
    WaitingRoom full = new WaitingRoom();
    UUID random = Uuids.fresh();
    for (int i = 1; i < places; i++) {
      var line = new CheckoutRow.Line("Adult", bound.equals("baskets") ? i + 1 : 2, 100, 0);
      var entry = new QueueEntry(bound.equals("queues") ? "other " + i : "Hall", 60, null, true);
      var checkout =
          new CheckoutRow(
              CheckoutIds.checkout(random, i),
              CheckoutRow.NO_HOLD,
              WAITING,
              false,
              "c",
              null,
              0,
              0,
              -1,
              List.of(line),
              null,
              entry,
              null,
              null,
              null);
      full.add(
          new JournalRecord(
              i,
              new JournalRecord.Stamp(1, 1, 1),
              0,
              new CheckoutEntry.Waiting(new RequestKey(random, random), checkout),
              ""));
    }
    PlayedCatalog.Row club = catalog.row("Club");
    club.pool = true;
    club.queue = true;
    club.opensAtMs = 5L;
    catalog.row("Guest").uses = List.of(new PoolUse("Club", 1));
    var rows =
        new SharedRows(catalog)
            .refresh(true, List.of(), false, null, Deadline.in(Duration.ofMinutes(1)));
    NewRequests newRequests =
        new NewRequests(new RoundPlanner(full, book, rows, rows, new Pace(book.journal()), 0));

    assertThat(newRequests.decide(attempt(waits("ann", "Adult", 1))))
        .isInstanceOf(NewRequests.Wait.class);
    boolean own = bound.equals("baskets");
    assertThat(
            newRequests.decide(attempt(own ? waits("bob", "Family", 1) : waits("bob", "Guest", 1))))
        .isEqualTo(
            new NewRequests.Refuse(
                new CheckoutAnswer.Barred(Refusal.Reason.QUEUE_FULL, own ? "Hall" : "Club", null)));
    if (own) {
      assertThat(List.of(waits("cy", "Guest", 1), waits("di", "Adult", 2)))
          .as("another queue, and a basket that waits already")
          .map(request -> newRequests.decide(attempt(request)))
          .hasOnlyElementsOfType(NewRequests.Wait.class);
    }
  }

  private RoundPlanner plan(long nowMs) throws IOException {
    Function<String, @Nullable Article> rows =
        new SharedRows(catalog)
            .refresh(true, List.of(), false, null, Deadline.in(Duration.ofMinutes(1)));
    RoundPlanner plan = new RoundPlanner(room, book, rows, rows, new Pace(book.journal()), nowMs);
    plan.serve(0);
    return plan;
  }

  private static CheckoutAttempt attempt(CheckoutRequest request) {
    CheckoutRequest.Create create = (CheckoutRequest.Create) request;
    CheckoutAttempt attempt = new CheckoutAttempt(create);
    attempt.want(
        new BasketHold(Uuids.fresh(), create.keyId(), create.lines(), true, null),
        create.customer());
    return attempt;
  }

  @Test
  @DisplayName("Nobody passes a checkout for which the holds of a dead leader would be enough")
  void openHoldsStopTheQueue() throws Exception {
    catalog.hall.onHand = 0;
    CheckoutRow family = done(waits("ann", "Family", 1));
    CheckoutRow single = done(waits("bob", "Adult", 1));
    catalog.hall.onHand = 4;
    UUID hold = catalog.holdForNobody("Hall", 3);
    settle();
    assertUndecided(buys("cy", "Adult", 1));
    assertThat(catalog.asked.getLast().contended()).isTrue();
    catalog.release(hold);
    settle();
    assertThat(states(family, single)).containsExactly(RESERVED, WAITING);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "If a turn fails, in the log or at the catalog, the steps that counted on it are planned again")
  void failedTurnVoidsTheRest(boolean inTheLog) throws Exception {
    catalog.hall.onHand = 0;
    CheckoutRow first = done(waits("ann", "Family", 1));
    CheckoutRow second = done(waits("bob", "Adult", 5));
    CheckoutRow third = done(waits("cy", "Adult", 1));
    catalog.hall.onHand = 5;
    var leaves =
        new OrderLogCommand.Sell(
            1,
            1,
            List.of(new CheckoutStep(new CheckoutRequest.Release(first.id()), null, null)),
            List.of());
    catalog.beforeHolds =
        inTheLog ? () -> log.commit(leaves) : () -> catalog.row("Family").onHand = 0;
    assertUndecided(buys("di", "Adult", 1));
    settle();
    assertThat(states(second, third)).containsExactly(RESERVED, WAITING);
    assertThat(catalog.openHolds()).isZero();
  }

  @Test
  @DisplayName(
      "A round has no effect if an earlier one, whose outcome was unknown, is logged before it")
  void lateRound() throws Exception {
    catalog.hall.onHand = 1;
    catalog.beforeHolds = this::letAnnEnter;
    assertUndecided(buys("bob", "Adult", 1));
    settle();
    assertThat(entries(CheckoutEntry.Turn.class))
        .map(turn -> turn.checkout().customer())
        .containsExactly("ann");
  }

  @Test
  @DisplayName("A round that only refuses adds nothing to the log")
  void refusesWithoutAnEntry() throws Exception {
    catalog.hall.onHand = 0;
    int commands = log.commands().size();
    assertThat(decide(buys("ann", "Adult", 1)))
        .singleElement()
        .isInstanceOf(CheckoutAnswer.OutOfStock.class);
    CheckoutRow waiting = done(waits("bob", "Adult", 1));

    assertThat(barred(buys("cy", "Adult", 1))).isEqualTo(Refusal.Reason.OTHERS_WAITING);
    assertThat(barred(waits("bob", "Adult", 1))).isEqualTo(Refusal.Reason.ALREADY_WAITING);
    assertThat(barred(new CheckoutRequest.Confirm(waiting.id(), false)))
        .isEqualTo(Refusal.Reason.WAITING);

    assertThat(log.commands()).hasSize(commands + 1);
  }

  @Test
  @DisplayName("A round refuses nobody if the queue or the leader has changed since its plan")
  void refusalNeedsTheStateOfItsPlan() throws Exception {
    catalog.hall.onHand = 0;

    log.atBarrier(() -> log.setLeads(true));
    assertThatThrownBy(() -> decide(buys("bob", "Adult", 1)))
        .isInstanceOf(NotLeaderException.class);
    log.atBarrier(this::letAnnEnter);
    assertUndecided(buys("bob", "Adult", 1));
  }

  @Test
  @DisplayName("A late payment does not pass the queue, and every repetition learns the cause")
  void latePaymentBehindTheQueue() throws Exception {
    catalog.hall.onHand = 1;
    CheckoutRow lapsed =
        done(
            new CheckoutRequest.Create(
                Uuids.fresh(), List.of(new Basket.Line("Adult", 1)), "ann", null, 0, null, false));
    CheckoutRow waiting = done(waits("bob", "Adult", 1));
    decide(new CheckoutRequest.Confirm(lapsed.id(), true));
    var refused = new CheckoutAnswer.Ended(EXPIRED, Refusal.Reason.OTHERS_WAITING);
    done(waits("cy", "Adult", 1));
    assertThat(decide(new CheckoutRequest.Retake(lapsed.id()))).containsExactly(refused);
    assertThat(decide(new CheckoutRequest.Confirm(lapsed.id(), true))).containsExactly(refused);
    assertThat(states(waiting)).containsExactly(RESERVED);
  }

  @Test
  @DisplayName("A cancellation returns the pool's units as they were taken, and frees its limit")
  void cancellationReturnsPoolUnits() throws Exception {
    catalog.hall.queue = false;
    catalog.hall.onHand = 10;
    catalog.hall.limit = 8;
    settle();
    CheckoutRow paid =
        done(new CheckoutRequest.Confirm(done(buys("ann", "Family", 2)).id(), false));
    assertThat(decide(buys("ann", "Adult", 1)))
        .containsExactly(new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("Hall", 1, 0))));
    catalog.row("Family").uses = List.of();
    decide(
        new CheckoutRequest.Cancel(
            Uuids.fresh(), paid.firstOrder(), 1, true, null, null, null, null));
    assertThat(catalog.hall.onHand).isEqualTo(6);
    assertThat(done(buys("ann", "Adult", 4)).state()).isEqualTo(RESERVED);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 60, 6_000})
  @DisplayName(
      "No minute has more turns than the pace, and a leader that looks ten times a second nearly reaches it")
  void paceSpreadsTurns(int perMinute) {
    var setup =
        new SaleSetup(
            true, List.of(), null, null, true, false, true, perMinute, 0, null, null, null, false);
    Article pool = new Stock("Hall", 0, 0, 0, 0, 0, 1, false, null, null, null, null, setup);
    Pace pace = new Pace(log.state().journal());
    List<Long> turns = new ArrayList<>();
    for (long nowMs = 1_000_000; nowMs < 1_125_000; nowMs += 103) {
      while (pace.dueMs(pool, nowMs) <= nowMs) {
        pace.take(pool, nowMs);
        turns.add(nowMs);
      }
    }
    assertThat(turns).hasSizeGreaterThan(2 * perMinute);
    assertThat(IntStream.range(perMinute, turns.size()))
        .allMatch(i -> turns.get(i) - turns.get(i - perMinute) >= 60_000);
  }

  @Test
  @DisplayName("While the pace keeps a checkout waiting, nobody takes the free units")
  void paceKeepsOthersOut() throws Exception {
    catalog.hall.pace = 1;
    catalog.hall.onHand = 10;
    NewRequests newRequests = new NewRequests(plan(1_000_000));
    List<NewRequests.Verdict> verdicts =
        Stream.of(
                waits("ann", "Adult", 1),
                buys("bob", "Adult", 1),
                waits("cy", "Adult", 1),
                buys("di", "Adult", 1))
            .map(request -> newRequests.decide(attempt(request)))
            .toList();
    assertThat(verdicts)
        .hasExactlyElementsOfTypes(
            NewRequests.Serve.class,
            NewRequests.Serve.class,
            NewRequests.Wait.class,
            NewRequests.Refuse.class);
  }
}
