package toystore.sales.order.log;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.LogPosition;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.internal.codec.CborWriter;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.QueueRound;
import toystore.order.log.OrderFile;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.order.log.recovery.OrderRecovery;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;
import toystore.replica.MissedStateFetcher;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.checkout.CheckoutIndex;
import toystore.sales.order.feed.FeedGaps;
import toystore.sales.order.feed.FeedReader;
import toystore.sales.order.queue.QueueFeature;
import toystore.settings.RecoveryFiles;
import toystore.tests.support.random.Seeds;
import toystore.tests.support.suites.LongSuite;

/** Applies checkouts to real files. The test itself is the replicated log. */
@Timeout(120)
@Tag("slow")
class JournalReplicaTest {
  private static final long NOW = 1_800_000_000_000L;

  @TempDir private Path directory = Path.of("");
  private final Map<String, Database> databases = new HashMap<>();
  private final List<byte[]> entries = new ArrayList<>();

  private OrderLog open(String name, MissedStateFetcher.Source<OrderPage.Key, OrderPage> source) {
    Stream.ofNullable(databases.get(name)).forEach(Database::close);
    OrderFile file = new OrderFile(directory.resolve(name), OrderFile.NEVER, source);
    databases.put(name, file.database);
    return file.log;
  }

  private OrderLog leader() {
    return open("leader", OrderFile.NO_OTHER_REPLICA);
  }

  @AfterEach
  void close() {
    databases.values().forEach(Database::close);
  }

  private Object commit(OrderLog log, OrderLogCommand command) {
    entries.add(command.encode());
    return log.apply(new LogPosition(1, entries.size()), entries.getLast());
  }

  private Object sell(OrderLog log, long ms, CheckoutStep... steps) {
    return ((List<?>)
            commit(log, new OrderLogCommand.Sell(NOW + ms, NOW, List.of(steps), List.of())))
        .getFirst();
  }

  private static CheckoutStep basket(int lines, int seconds, String customer) {
    var request =
        new CheckoutRequest.Create(
            UUID.randomUUID(),
            IntStream.range(0, lines)
                .mapToObj(i -> new Basket.Line("x".repeat(60) + i, 1))
                .toList(),
            customer,
            null,
            seconds,
            null,
            false);
    return new CheckoutStep(
        request,
        new CheckoutStep.Held(
            Uuids.fresh(),
            NOW,
            UUID.randomUUID(),
            Collections.nCopies(lines, new BasketHold.Quote(100, 1, 5))),
        null);
  }

  private static CheckoutStep step(CheckoutRequest request) {
    return new CheckoutStep(request, null, null);
  }

  @Test
  @DisplayName("Stored pages have the bytes of the records, and end at their budget and at a gap")
  void passesOnStoredRecords() {
    OrderLog log = leader();
    for (int i = 0; i < 60; i++) {
      sell(log, 0, basket(100, 60, "c" + i));
    }
    log.persist().join();
    assertThat(log.journal().stored(log.journal().count())).isEmpty();

    List<byte[]> pages = new ArrayList<>(log.journal().stored(0));
    assertThat(pages.stream().mapToInt(body -> body.length).sum())
        .isBetween(ByteBudget.BYTES / 2, ByteBudget.BYTES);
    pages.addAll(log.journal().stored(pages.size()));
    assertThat(pages)
        .containsExactlyElementsOf(
            log.journal().between(0, log.journal().count()).map(CborWriter::bytes).toList());

    OrderFile.execute(
        requireNonNull(databases.get("leader")), "DELETE FROM journal WHERE number = 5");
    assertThat(log.journal().stored(3)).hasSize(2);
    assertThat(log.journal().stored(5)).isEmpty();
  }

  @Test
  @DisplayName("A list continues after any number, in a file from before the index of names too")
  void pagesThroughLists() {
    OrderLog old = leader();
    List<Long> numbers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      var done = (CheckoutAnswer.Done) sell(old, 0, basket(1, 60, "a"), basket(1, 60, "b"));
      numbers.add(done.checkout().number());
    }
    old.persist().join();
    OrderFile.execute(
        requireNonNull(databases.get("leader")),
        """
        ALTER TABLE journal_lists RENAME TO copy;
        CREATE TABLE journal_lists(name UUID, number BIGINT, PRIMARY KEY(name, number));
        INSERT INTO journal_lists SELECT * FROM copy ORDER BY _ROWID_;
        DELETE FROM schema_version WHERE version = 6
        """);

    OrderLog log = leader();
    for (boolean written : List.of(true, false)) {
      numbers.add(((CheckoutAnswer.Done) sell(log, 0, basket(1, 60, "a"))).checkout().number());
      if (written) {
        log.persist().join();
      }
    }

    for (long number = -1; number <= log.journal().count(); number++) {
      long after = number;
      assertThat(log.journal().list(CheckoutIndex.withCustomer("a"), after, 3))
          .isEqualTo(numbers.stream().filter(next -> next > after).limit(3).toList());
    }
    assertThat(log.verification().scrubJournal(0, 1_000)).isZero();
  }

  @Test
  @DisplayName(
      "A catch-up that ends after any page, followed by the entries, gives the same replica")
  void interruptedCatchUpConverges() {
    interruptCatchUps(12, 50);
  }

  @Test
  @LongSuite.Faults
  @DisplayName("The same holds if the journal alone needs several pages")
  void longInterruptedCatchUpConverges() {
    interruptCatchUps(100, 200);
  }

  private void interruptCatchUps(int rounds, int pageRows) {
    Random random = Seeds.random();
    OrderLog leader = leader();
    for (long ms = 0; ms < rounds * 1_000L; ms += 1_000) {
      if (ms == rounds / 2 * 1_000L) {
        commit(leader, new OrderLogCommand.RaiseLevel(NOW, NOW, FeatureLevel.NEWEST));
      }
      if (sell(
              leader,
              ms,
              basket(1 + random.nextInt(20), 1 + random.nextInt(3), "c" + random.nextInt(30)),
              basket(1, 9, "same"))
          instanceof CheckoutAnswer.Done done) {
        UUID id = done.checkout().id();
        sell(
            leader, ms, step(new CheckoutRequest.Extend(Uuids.fresh(), id, 1 + random.nextInt(3))));
        sell(
            leader,
            ms + 1_000,
            step(
                random.nextInt(4) == 0
                    ? new CheckoutRequest.Release(id)
                    : new CheckoutRequest.Confirm(id, false)));
      }
      commit(
          leader,
          new OrderLogCommand.Place(
              NOW,
              NOW,
              List.of(
                  new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 1, 1, 1, NOW))));
    }
    commit(
        leader,
        new OrderLogCommand.Archive(
            NOW, 0, rounds / 2, requireNonNull(leader.lookup().byNumber(rounds / 2 - 1)).hash()));

    boolean complete = false;
    for (int pages = 1; !complete; pages++) {
      AtomicInteger left = new AtomicInteger(pages);
      MissedStateFetcher.Source<OrderPage.Key, OrderPage> source =
          (_, known) -> {
            if (left.getAndDecrement() == 0) {
              throw new IOException("planted");
            }
            return OrderPageCodec.decode(
                OrderPageCodec.encode(leader.missedAfter(known, pageRows)));
          };
      try {
        complete = open("follower" + pages, source).install("leader").equals(leader.applied());
      } catch (IOException e) {
        assertThat(e).hasMessage("planted");
      }
      OrderLog follower = open("follower" + pages, source);
      for (int i = 0; i < entries.size(); i++) {
        var _ = follower.apply(new LogPosition(1, i + 1), entries.get(i));
      }
      assertThat(follower.head()).isEqualTo(leader.head());
      assertThat(follower.journal().last()).isEqualTo(leader.journal().last());
      assertThat(follower.feature(CheckoutFeature.class).openCount()).isEqualTo(5);
      assertThat(new FeedReader(follower, new FeedGaps(follower.journal()), null).next(1_000))
          .isEqualTo(new FeedReader(leader, new FeedGaps(leader.journal()), null).next(1_000));
    }
  }

  /** Commits a round that rests on the newest record, which must be one of a queue. */
  private List<CheckoutAnswer> serve(
      OrderLog log, List<QueueRound.Opening> draws, List<QueueRound.Step> steps) {
    JournalRecord last = requireNonNull(log.journal().last());
    long revision = last.entry() instanceof JournalEntry.LevelRaised ? 0 : last.number();
    var round =
        new OrderLogCommand.Serve(NOW, NOW, new QueueRound(revision, draws, List.of(), steps));
    var outcome = (QueueRound.Outcome) ((List<?>) commit(log, round)).getFirst();
    assertThat(outcome.asPlanned()).isTrue();
    return outcome.answers();
  }

  private List<CheckoutRow> enter(OrderLog log, int count, boolean early) {
    List<QueueRound.Step> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      UUID key = UUID.randomUUID();
      var create =
          new CheckoutRequest.Create(
              key,
              List.of(new Basket.Line("Family", 1)),
              "c" + key,
              null,
              600,
              null,
              false,
              true,
              null);
      steps.add(
          new QueueRound.Enter(
              create, UUID.randomUUID(), List.of(100L), new QueueEntry("Hall", 600, null, early)));
    }
    return serve(log, List.of(), steps).stream()
        .map(answer -> ((CheckoutAnswer.Done) answer).checkout())
        .toList();
  }

  /**
   * Plays an event: twenty are drawn, ten come later, one of the drawn has a turn of four places,
   * one leaves, and five wait for the next opening. Returns those who still wait.
   */
  private List<CheckoutRow> playEvent(OrderLog log) {
    commit(log, new OrderLogCommand.RaiseLevel(NOW, NOW, FeatureLevel.POOLS));
    List<CheckoutRow> waiting = new ArrayList<>(enter(log, 20, true));
    serve(log, List.of(new QueueRound.Opening("Hall", "5e".repeat(32), 1)), List.of());
    waiting.addAll(enter(log, 10, false));
    var places = new PoolShare("Hall", 4, List.of(new PoolShare.Part(0, 4)));
    var held =
        new CheckoutStep.Held(
            Uuids.fresh(),
            NOW,
            UUID.randomUUID(),
            List.of(new BasketHold.Quote(100, 1, 0)),
            List.of(new BasketHold.HeldPool(places, 0)));
    CheckoutRow served = waiting.remove(7);
    serve(log, List.of(), List.of(new QueueRound.Turn(served.number(), held)));
    waiting.addAll(enter(log, 5, true));
    sell(
        log,
        0,
        step(new CheckoutRequest.Confirm(served.id(), false)),
        step(new CheckoutRequest.Release(waiting.remove(3).id())));
    return waiting;
  }

  private static List<@Nullable Long> places(OrderLog log, List<CheckoutRow> waiting) {
    return waiting.stream()
        .<@Nullable Long>map(log.feature(QueueFeature.class).room()::ahead)
        .toList();
  }

  @Test
  @DisplayName(
      "A replica that catches up from any entry has the same positions in a queue, also after a restart")
  void catchUpKeepsPlaces() throws IOException {
    OrderLog leader = leader();
    List<CheckoutRow> waiting = playEvent(leader);
    List<@Nullable Long> places = places(leader, waiting);
    assertThat(places.subList(0, 28))
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 28).boxed().toList());
    assertThat(places.subList(28, 33)).containsOnlyNulls();
    MissedStateFetcher.Source<OrderPage.Key, OrderPage> source =
        (_, known) -> OrderPageCodec.decode(OrderPageCodec.encode(leader.missedAfter(known, 7)));

    for (int applied : List.of(0, 2, 5)) {
      OrderLog follower = open("follower" + applied, source);
      for (int i = 0; i < applied; i++) {
        var _ = follower.apply(new LogPosition(1, i + 1), entries.get(i));
      }
      assertThat(follower.install("leader")).isEqualTo(leader.applied());

      assertThat(follower.journal().last()).isEqualTo(leader.journal().last());
      assertThat(places(follower, waiting)).isEqualTo(places);
      assertThat(places(open("follower" + applied, source), waiting)).isEqualTo(places);
    }
  }

  @Test
  @DisplayName(
      "A recovery counts pools apart from products, and ends the waiting checkouts, also if it is repeated")
  void recoveryCountsPools() throws IOException {
    OrderLog log = leader();
    List<CheckoutRow> waiting = playEvent(log);
    RecoveryFiles files = new RecoveryFiles(directory);

    for (long term = 2; term <= 3; term++) {
      new OrderRecovery().apply(log, term, RecoveryFiles.Task.STORE, files);

      assertThat(files.sales().products())
          .isEqualTo(Map.of("Family", new RecoveryFiles.Units(1, 0, 100)));
      assertThat(files.sales().pools()).isEqualTo(Map.of("Hall", new RecoveryFiles.Units(4, 0, 0)));
      assertThat(files.sales().uses())
          .hasEntrySatisfying(
              "Family", uses -> assertThat(uses.pools()).containsExactly(new PoolUse("Hall", 4)));
      assertThat(files.effects().waiting()).isEqualTo(waiting.size());
    }
    CheckoutBook book = log.feature(CheckoutFeature.class).book();
    assertThat(waiting)
        .map(each -> requireNonNull(book.checkout(each.id())))
        .allMatch(now -> now.state() == Checkout.State.EXPIRED && now.closed());
  }

  @Test
  @DisplayName("An extension never shortens a reservation, and ends 24 hours after its start")
  void extendsWithinItsBounds() {
    OrderLog log = leader();
    UUID id = ((CheckoutAnswer.Done) sell(log, 0, basket(1, 600, "ann"))).checkout().id();
    for (int[] seconds : new int[][] {{5, 600}, {700, 800}, {86_400, 86_400}}) {
      CheckoutStep extend = step(new CheckoutRequest.Extend(UUID.randomUUID(), id, seconds[0]));
      var done = (CheckoutAnswer.Done) sell(log, 100_000, extend);
      assertThat(sell(log, 100_000, extend))
          .isEqualTo(new CheckoutAnswer.Done(done.checkout(), done.nowMs(), true));
      assertThat(done.checkout().deadlineMs()).isEqualTo(NOW + seconds[1] * 1_000L);
    }
    assertThat(sell(log, 86_400_000, step(new CheckoutRequest.Extend(UUID.randomUUID(), id, 5))))
        .isEqualTo(new CheckoutAnswer.Ended(Checkout.State.EXPIRED));
  }

  @Test
  @DisplayName("The scrub finds a record that is missing in the middle of the journal")
  void scrubFindsDamage() {
    OrderLog log = leader();
    sell(log, 0, basket(1, 9, "ann"), basket(1, 9, "bob"));
    log.persist().join();
    assertThat(log.verification().scrubJournal(0, 100)).isZero();
    requireNonNull(databases.get("leader"))
        .write(c -> c.createStatement().executeUpdate("DELETE FROM journal WHERE number = 1"))
        .join();

    assertThatThrownBy(() -> log.verification().scrubJournal(0, 100))
        .isInstanceOf(DamagedFileException.class);
  }

  @Test
  @DisplayName("A follower whose clock is ahead of a restarted leader takes that leader's time")
  void followerAdoptsTheTimeOfANewLeader() {
    OrderLog follower = leader();
    follower.clock().observe(NOW);
    var _ = follower.apply(new LogPosition(1, 1), new OrderLogCommand.Fence(NOW).encode());
    await().until(() -> follower.nowMs() > NOW + 300);

    long begun = System.nanoTime();
    var _ = follower.apply(new LogPosition(2, 2), new OrderLogCommand.Fence(NOW).encode());

    assertThat(follower.nowMs() - NOW)
        .isLessThanOrEqualTo((System.nanoTime() - begun) / 1_000_000 + 1);
  }

  @Test
  @DisplayName("A limit counts the same before and after a customer's sums are stored")
  void countsALongHistory() {
    OrderLog log = leader();
    sell(
        log, 0, basket(1, 9, "ann"), basket(2, 9, "ann"), basket(1, 9, "ann"), basket(1, 9, "ann"));
    for (int round = 0; round < 20; round++) {
      UUID fifth = ((CheckoutAnswer.Done) sell(log, 0, basket(1, 9, "ann"))).checkout().id();
      assertThat(sell(log, 0, basket(2, 9, "ann")))
          .isEqualTo(
              new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("x".repeat(60) + 0, 1, 0))));
      if (round % 3 == 0) {
        sell(log, 0, step(new CheckoutRequest.Release(fifth)));
        log.persist().join();
        log = leader();
      } else {
        long order =
            ((CheckoutAnswer.Done) sell(log, 0, step(new CheckoutRequest.Confirm(fifth, false))))
                .checkout()
                .firstOrder();
        var bought = new BoughtOrder(requireNonNull(log.lookup().byNumber(order)).sale(), "ann");
        sell(
            log,
            0,
            new CheckoutStep(
                new CheckoutRequest.Cancel(
                    UUID.randomUUID(), order, 1, round % 2 == 0, null, null, null, null),
                null,
                bought));
      }
    }
  }

  @Test
  @DisplayName("A small basket adds few rows, whatever its customer has bought before")
  void smallBasketStaysSmall() {
    OrderLog log = leader();
    sell(log, 0, basket(200, 9, "ann"));
    for (int round = 0; round < 20; round++) {
      log.persist().join();
      UUID id = ((CheckoutAnswer.Done) sell(log, 0, basket(1, 9, "ann"))).checkout().id();
      assertThat(log.pendingRows()).isLessThan(20);
      sell(log, 0, step(new CheckoutRequest.Release(id)));
    }
  }
}
