package toystore.order.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static toystore.order.log.OrderFile.NEVER;
import static toystore.order.log.OrderFile.NO_OTHER_REPLICA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.LogPosition;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.InterruptedCommit;
import toystore.db.storage.Migrations;
import toystore.db.storage.Sql;
import toystore.db.storage.StorageException;
import toystore.internal.codec.RunningHash;
import toystore.internal.id.Uuids;
import toystore.internal.message.ReplicaOrderPage;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.order.LoggedOrder;
import toystore.node.requestlog.RequestLog;
import toystore.order.log.OrderLogCommand.Duplicate;
import toystore.order.log.OrderLogCommand.Entry;
import toystore.order.log.OrderLogCommand.Numbered;
import toystore.order.log.OrderLogCommand.Outcome;
import toystore.order.log.OrderLogCommand.Voided;
import toystore.order.log.catchup.FetchedOrders;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.order.log.recovery.OrderCatchUp;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderFileDump;
import toystore.order.log.table.OrderLogScrub;
import toystore.order.log.table.OrderLookup;
import toystore.order.log.table.OrderRowChange;
import toystore.order.log.table.OrderTables;
import toystore.order.log.table.OrderVerification;
import toystore.replica.MissedStateFetcher;
import toystore.tests.support.random.Seeds;
import toystore.tests.support.suites.LongSuite;

class OrderLogTest {
  private static final long NOW = 1_800_000_000_000L;

  @TempDir private Path directory = Path.of("");
  private final List<Open> opened = new ArrayList<>();
  private Open orders;

  /** A log on an open file. The test itself applies entries to this log. */
  private static final class Open extends OrderFile {
    private long index;

    Open(
        Path file,
        Duration interval,
        MissedStateFetcher.Source<OrderPage.Key, OrderPage> otherReplicas) {
      super(file, interval, otherReplicas);
      index = log.recoveredPosition().index() + 1;
    }

    Object apply(OrderLogCommand command) {
      return log.apply(new LogPosition(1, index++), command.encode());
    }

    @SuppressWarnings("unchecked")
    List<Outcome> place(Entry... entries) {
      return (List<Outcome>) apply(new OrderLogCommand.Place(NOW, null, List.of(entries)));
    }

    Outcome placeOne(Entry entry) {
      return place(entry).getFirst();
    }

    Hold.Outcomes resolve(Hold.InDoubt... holds) {
      return ((Hold.Report) apply(new OrderLogCommand.Resolve(NOW, List.of(holds)))).outcomes();
    }

    void write() {
      log.persist().join();
      assertThat(fatal).isEmpty();
    }

    void execute(String sql) {
      execute(database, sql);
    }

    @Override
    public void close() {
      super.close();
      assertThat(fatal).isEmpty();
    }
  }

  private static Hold.InDoubt doubt(Entry entry) {
    return new Hold.InDoubt(entry.holdId(), entry.orderId());
  }

  /** A doubtful hold whose order was never placed. */
  private static Hold.InDoubt doubt(UUID holdId) {
    return new Hold.InDoubt(holdId, Uuids.fresh());
  }

  private Open open(
      String name,
      Duration interval,
      MissedStateFetcher.Source<OrderPage.Key, OrderPage> otherReplicas) {
    Open fresh = new Open(directory.resolve(name), interval, otherReplicas);
    opened.add(fresh);
    return fresh;
  }

  @BeforeEach
  void firstStart() {
    orders = open("orders", NEVER, NO_OTHER_REPLICA);
  }

  @AfterEach
  void close() {
    opened.forEach(Open::close);
  }

  /** Writes all rows, then closes the file and opens it again. */
  private Open reopen() {
    orders.write();
    orders.close();
    opened.remove(orders);
    firstStart();
    return orders;
  }

  private static Entry entry(UUID orderId, UUID holdId) {
    return new Entry(orderId, holdId, "Tux", 10, 1599, 2, NOW);
  }

  private static Entry fresh() {
    return entry(Uuids.fresh(), Uuids.fresh());
  }

  @Test
  @DisplayName("Order numbers start at 0 and have no gaps, across batches and restarts")
  void numbersAreDenseAcrossBatchesAndRestarts() {
    assertThat(orders.place(fresh(), fresh())).containsExactly(new Numbered(0), new Numbered(1));
    assertThat(orders.placeOne(fresh())).isEqualTo(new Numbered(2));
    reopen();

    assertThat(orders.placeOne(fresh())).isEqualTo(new Numbered(3));
    assertThat(orders.log.lookup().after(-1, 100))
        .extracting(LoggedOrder::number)
        .containsExactly(0L, 1L, 2L, 3L);
  }

  @Test
  @DisplayName("A search for orders after the newest one does not read the file")
  void searchAfterNewestOrderReadsNoFile() {
    var _ = orders.place(fresh(), fresh());
    orders.write();
    orders.execute("DROP TABLE orders");
    OrderLookup lookup = orders.log.lookup();

    assertThat(lookup.after(1, 100)).isEmpty();
    assertThat(lookup.after(Long.MAX_VALUE, 100)).isEmpty();
    assertThatThrownBy(() -> lookup.after(0, 100)).isInstanceOf(StorageException.class);
  }

  @ParameterizedTest(name = "written first: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("An order id becomes only one order, even if its entries refer to different holds")
  void ordersAnOrderIdOnce(boolean written) {
    Entry entry = fresh();
    orders.placeOne(entry);
    if (written) {
      reopen();
    }
    LoggedOrder row = Objects.requireNonNull(orders.log.lookup().byNumber(0));

    assertThat(orders.placeOne(entry)).isEqualTo(new Duplicate(row));
    assertThat(orders.placeOne(entry(entry.orderId(), Uuids.fresh())))
        .isEqualTo(new Duplicate(row));
    assertThat(orders.log.head().orders()).isEqualTo(1);
  }

  @Test
  @DisplayName(
      "An order is found in the file even if its id is derived from a key, or is older than all ids"
          + " in memory")
  void findsAnOrderInTheFileByAnyKindOfId() {
    UUID old = new UUID((System.currentTimeMillis() - 3_600_000) << 16 | 0x7000, Long.MIN_VALUE);
    List<Entry> entries =
        List.of(
            fresh(),
            entry(Uuids.fromIdempotencyKey("a"), Uuids.fresh()),
            entry(old, Uuids.fresh()),
            entry(Uuids.fromIdempotencyKey("b"), Uuids.fresh()),
            fresh());
    orders.place(entries.toArray(Entry[]::new));
    reopen();
    for (int i = 0; i < 20_000; i += 1_000) {
      orders.place(Stream.generate(OrderLogTest::fresh).limit(1_000).toArray(Entry[]::new));
    }

    for (Entry entry : entries) {
      assertThat(orders.placeOne(entry)).isInstanceOf(Duplicate.class);
      assertThat(orders.log.lookup().existing(List.of(entry.orderId()))).hasSize(1);
    }
  }

  /**
   * An entry can arrive after the replica has installed a state that contains the effects of the
   * entry.
   */
  @Test
  @DisplayName("An entry at or before the applied position changes nothing")
  void ignoresAnEntryUpToThePosition() {
    orders.placeOne(fresh());
    orders.placeOne(fresh());
    LogPosition reached = orders.log.applied();
    byte[] late = new OrderLogCommand.Place(NOW + 1, null, List.of(fresh())).encode();

    for (LogPosition at : List.of(reached, new LogPosition(1, reached.index() - 1))) {
      orders.log.apply(at, late);
      orders.log.skip(at);
    }
    reopen();

    assertThat(orders.log.applied()).isEqualTo(reached);
    assertThat(orders.log.head().orders()).isEqualTo(2);
  }

  @Test
  @DisplayName("A repetition within one batch is a duplicate")
  void findsADuplicateWithinABatch() {
    Entry entry = fresh();

    List<Outcome> outcomes = orders.place(entry, fresh(), entry);
    assertThat(outcomes.get(1)).isEqualTo(new Numbered(1));
    assertThat(outcomes.get(2))
        .isEqualTo(new Duplicate(Objects.requireNonNull(orders.log.lookup().byNumber(0))));
  }

  @ParameterizedTest(name = "written first: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("A doubtful hold is settled if an order refers to it")
  void settlesADoubtfulHoldThatAnOrderNames(boolean written) {
    Entry entry = fresh();
    orders.placeOne(entry);
    if (written) {
      reopen();
    }

    assertThat(orders.resolve(doubt(entry)))
        .isEqualTo(new Hold.Outcomes(List.of(entry.holdId()), List.of()));
    assertThat(orders.log.tombstones()).isZero();
  }

  @ParameterizedTest(name = "written first: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("The log resolves a doubtful hold that an older version made without an order id")
  void resolvesADoubtfulHoldWithoutOrderId(boolean written) {
    Entry entry = fresh();
    orders.placeOne(entry);
    if (written) {
      reopen();
    }

    UUID other = Uuids.fresh();
    assertThat(
            orders.resolve(new Hold.InDoubt(entry.holdId(), null), new Hold.InDoubt(other, null)))
        .isEqualTo(new Hold.Outcomes(List.of(entry.holdId()), List.of(other)));
  }

  @Test
  @DisplayName("For holds without an order id, all orders are searched")
  void searchesAllOrdersForHoldsWithoutOrderId() {
    Entry[] entries = Stream.generate(OrderLogTest::fresh).limit(2_001).toArray(Entry[]::new);
    orders.place(entries);
    reopen();
    List<UUID> named =
        IntStream.of(0, 999, 1_000, 2_000).mapToObj(i -> entries[i].holdId()).toList();
    UUID other = Uuids.fresh();

    Hold.Outcomes outcomes =
        orders.resolve(
            Stream.concat(named.stream(), Stream.of(other))
                .map(hold -> new Hold.InDoubt(hold, null))
                .toArray(Hold.InDoubt[]::new));
    assertThat(outcomes).isEqualTo(new Hold.Outcomes(named, List.of(other)));
  }

  @Test
  @DisplayName("The migration of a file of the first schema drops its indexes and keeps the rows")
  void migratesAFileOfTheFirstSchema() {
    Migrations before = new Migrations(OrderTables.class, List.of("V1__order_log.sql"));
    Database old =
        Database.open(directory.resolve("old"), before, new Database.Sizes(1024, 1), failure -> {});
    Entry entry = fresh();
    orders.placeOne(entry);
    LoggedOrder row = Objects.requireNonNull(orders.log.lookup().byNumber(0));
    old.write(
            transaction -> {
              OrderTables.write(transaction, List.of(new OrderRowChange.Placed(row)));
              return true;
            })
        .join();
    assertThat(indexes(old)).contains("ORDERS_BY_ID", "ORDERS_BY_HOLD");
    old.close();

    Open upgraded = open("old", NEVER, NO_OTHER_REPLICA);
    assertThat(indexes(upgraded.database)).doesNotContain("ORDERS_BY_ID", "ORDERS_BY_HOLD");
    assertThat(upgraded.log.lookup().byOrderIdForLog(entry.orderId())).isEqualTo(row);
    assertThat(upgraded.log.lookup().after(-1, 9)).containsExactly(row);
    assertThat(upgraded.resolve(new Hold.InDoubt(entry.holdId(), null)).settled())
        .containsExactly(entry.holdId());
  }

  private static List<String> indexes(Database database) {
    return database.read(connection -> {
      List<String> names = new ArrayList<>();
      try (var statement = connection.createStatement();
          var rows =
              statement.executeQuery(
                  "SELECT index_name FROM information_schema.indexes"
                      + " WHERE table_name = 'ORDERS'")) {
        while (rows.next()) {
          names.add(rows.getString(1));
        }
      }
      return names;
    });
  }

  @ParameterizedTest(name = "written first: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("A doubtful hold is released if the order of its purchase refers to another hold")
  void releasesADoubtfulHoldIfItsOrderNamesAnother(boolean written) {
    Entry entry = fresh();
    orders.placeOne(entry);
    if (written) {
      reopen();
    }

    UUID second = Uuids.fresh();
    assertThat(orders.resolve(new Hold.InDoubt(second, entry.orderId())).released())
        .containsExactly(second);
    assertThat(orders.placeOne(entry(Uuids.fresh(), second))).isEqualTo(new Voided());
  }

  @ParameterizedTest(name = "written first: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("If no order refers to a doubtful hold, no later order can refer to it either")
  void tombstonesADoubtfulHoldThatNoOrderNames(boolean written) {
    Entry late = fresh();
    assertThat(orders.resolve(doubt(late)))
        .isEqualTo(new Hold.Outcomes(List.of(), List.of(late.holdId())));
    if (written) {
      reopen();
    }

    assertThat(orders.placeOne(late)).isEqualTo(new Voided());
    assertThat(orders.log.head().orders()).isZero();
    assertThat(orders.resolve(doubt(late)).released()).containsExactly(late.holdId());
    assertThat(orders.log.tombstones()).isEqualTo(1);
    assertThat(orders.placeOne(entry(late.orderId(), Uuids.fresh())))
        .as("a fresh hold is accepted")
        .isEqualTo(new Numbered(0));
  }

  @Test
  @DisplayName(
      "Entries from before the prune horizon are voided, although the tombstones of their holds are"
          + " deleted")
  void voidsEntriesFromBeforeThePruneHorizon() {
    Entry early = fresh();
    orders.resolve(doubt(early));
    orders.apply(new OrderLogCommand.Prune(NOW, NOW + 1));
    reopen();

    assertThat(orders.log.tombstones()).isZero();
    assertThat(orders.placeOne(early)).isEqualTo(new Voided());
    Entry later = new Entry(early.orderId(), Uuids.fresh(), "Tux", 10, 1599, 2, NOW + 1);
    assertThat(orders.placeOne(later)).isEqualTo(new Numbered(0));
  }

  @Test
  @DisplayName("The prune horizon never moves back")
  void thePruneHorizonNeverMovesBack() {
    orders.apply(new OrderLogCommand.Prune(NOW, NOW + 1));
    orders.apply(new OrderLogCommand.Prune(NOW, NOW - 1));

    assertThat(orders.placeOne(fresh())).isEqualTo(new Voided());
  }

  @Test
  @DisplayName("A hold that is resolved again after its tombstone was pruned gets a new tombstone")
  void writesATombstoneAgainAfterAPrune() {
    UUID hold = Uuids.fresh();
    orders.resolve(doubt(hold));
    orders.write();
    // One transaction deletes the old tombstone of the hold and inserts the new one.
    orders.apply(new OrderLogCommand.Prune(NOW + 5, NOW + 1));
    orders.apply(new OrderLogCommand.Resolve(NOW + 6, List.of(doubt(hold))));
    orders.write();
    reopen();

    assertThat(orders.log.tombstones()).isEqualTo(1);
  }

  @Test
  @DisplayName("A fence returns the number of orders and changes nothing")
  void aFenceReturnsTheNumberOfOrders() {
    orders.place(fresh(), fresh());
    LogPrefix before = orders.log.head();

    assertThat(orders.apply(new OrderLogCommand.Fence(NOW))).isEqualTo(2L);
    assertThat(orders.log.head()).isEqualTo(before);
    assertThat(orders.log.applied()).isEqualTo(new LogPosition(1, 1));
  }

  @Test
  @DisplayName("A reopened file continues with the same hash")
  void aReopenedFileHasTheSameHash() {
    orders.place(fresh(), fresh());
    LogPrefix before = orders.log.head();
    reopen();

    assertThat(orders.log.head()).isEqualTo(before);
    assertThat(orders.log.recoveredPosition()).isEqualTo(new LogPosition(1, 0));
    assertThat(orders.log.logTimeMs()).isEqualTo(NOW);
  }

  @Test
  @DisplayName(
      "Replicas with the same entries have the same rows and hash, no matter when they write to H2")
  void replicasAreEqualWheneverTheyWrite() {
    Open other = open("other", Duration.ofMillis(1), NO_OTHER_REPLICA);
    for (int i = 0; i < 20; i++) {
      Entry entry = fresh();
      UUID hold = Uuids.fresh();
      for (Open replica : List.of(orders, other)) {
        replica.place(entry, entry);
        replica.resolve(doubt(hold), doubt(entry));
      }
    }
    other.write();

    assertThat(other.log.head()).isEqualTo(orders.log.head());
    assertThat(other.log.lookup().after(-1, 100)).isEqualTo(orders.log.lookup().after(-1, 100));
  }

  /**
   * Rows contain the time of the log, which never goes back. So if a command has an earlier time
   * than the previous command, its rows contain the time of the previous command, even if that
   * command changed no row.
   */
  @Test
  @DisplayName("Replicas stay equal if one restarts after an entry that only moved the time")
  void replicasAreEqualAfterATimeOnlyEntry() {
    Open steady = open("steady", NEVER, NO_OTHER_REPLICA);
    Entry first = fresh();
    Entry next = fresh();
    for (OrderLogCommand command :
        List.of(
            new OrderLogCommand.Place(NOW, null, List.of(first)),
            new OrderLogCommand.Place(NOW + 9, null, List.of(first)),
            new OrderLogCommand.Fence(NOW + 10))) {
      orders.apply(command);
      steady.apply(command);
      reopen();
    }
    OrderLogCommand late = new OrderLogCommand.Place(NOW + 1, null, List.of(next));
    orders.apply(late);
    steady.apply(late);

    assertThat(orders.log.lookup().after(-1, 10)).isEqualTo(steady.log.lookup().after(-1, 10));
    assertThat(orders.log.head()).isEqualTo(steady.log.head());
  }

  @Test
  @DisplayName("The running hash covers every column")
  void theHashCoversEveryColumn() {
    Entry base = fresh();
    List<Entry> variants =
        List.of(
            base,
            entry(Uuids.fresh(), base.holdId()),
            entry(base.orderId(), Uuids.fresh()),
            new Entry(base.orderId(), base.holdId(), "Fox", 10, 1599, 2, NOW),
            new Entry(base.orderId(), base.holdId(), "Tux", 11, 1599, 2, NOW),
            new Entry(base.orderId(), base.holdId(), "Tux", 10, 1600, 2, NOW),
            new Entry(base.orderId(), base.holdId(), "Tux", 10, 1599, 3, NOW));
    RunningHash hasher = new RunningHash();
    List<String> hashes =
        new ArrayList<>(
            variants.stream()
                .map(e -> e.order(hasher, 0, RunningHash.START, NOW, 0).hash())
                .toList());
    hashes.add(base.order(hasher, 1, RunningHash.START, NOW, 0).hash());
    hashes.add(base.order(hasher, 0, RunningHash.START, NOW + 1, 0).hash());
    hashes.add(base.order(hasher, 0, RunningHash.START, NOW, 1).hash());
    hashes.add(base.order(hasher, 0, hashes.getFirst(), NOW, 0).hash());

    assertThat(hashes).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE orders SET quantity = 11 WHERE number = 3",
        "UPDATE orders SET name = 'Fox' WHERE number = 3",
        "UPDATE orders SET hash = X'00000000000000000000000000000000' WHERE number = 4",
        "DELETE FROM orders WHERE number = 3",
      })
  @DisplayName("A start detects that a row was changed or deleted")
  void aStartFindsAChangedRow(String damage) {
    for (int i = 0; i < 5; i++) {
      orders.placeOne(fresh());
    }
    orders.write();
    orders.execute(damage);

    assertThatThrownBy(this::reopen)
        .isInstanceOf(StorageException.class)
        .hasMessageMatching("order [34] (does not match its running hash|is missing).*");
  }

  @Test
  @DisplayName("A start does not check rows that an earlier start has checked")
  void aStartDoesNotCheckRowsAgain() {
    orders.place(fresh(), fresh());
    reopen();
    orders.placeOne(fresh());
    reopen();
    var verified = orders.database.read(OrderVerification::verifiedAtStart);

    assertThat(verified).isEqualTo(new LogPrefix(3, orders.log.head().hash()));
  }

  @Test
  @DisplayName("A start accepts a file in which release 2.0.0 has checked half of a commit")
  void aStartForgetsTheCheckOfAnInterruptedCommit() throws Exception {
    orders.placeOne(fresh());
    orders.write();
    Entry[] many = Stream.generate(OrderLogTest::fresh).limit(60_000).toArray(Entry[]::new);
    orders.place(many);
    orders.write();
    byte[] file = Files.readAllBytes(directory.resolve("orders" + Database.FILE_SUFFIX));
    // H2 has appended several chunks for the commit, and a crash loses the last one.
    Files.write(
        directory.resolve("crashed" + Database.FILE_SUFFIX),
        Arrays.copyOf(file, file.length / 10 * 9));
    String url = "jdbc:h2:" + directory.resolve("crashed") + ";WRITE_DELAY=0";
    try (Connection old = DriverManager.getConnection(url, "sa", "")) {
      Sql.update(
          old,
          "MERGE INTO verified KEY(id)"
              + " SELECT 0, number + 1, hash FROM orders ORDER BY number DESC LIMIT 1");
      assertThat(OrderVerification.verifiedAtStart(old).orders()).isBetween(2L, 60_000L);
      Sql.update(old, "SHUTDOWN IMMEDIATELY");
    }

    Open crashed = open("crashed", NEVER, NO_OTHER_REPLICA);

    assertThat(crashed.placeOne(many[0])).isEqualTo(new Numbered(1));
    crashed.write();
    assertThat(crashed.database.read(InterruptedCommit::wasUndone)).isFalse();
  }

  @Test
  @DisplayName("A replica installs the orders that it missed and continues the log")
  void installsMissedOrders() throws IOException {
    Open behind = open("behind", NEVER, (leader, after) -> orders.log.missedAfter(after, 1_000));
    Entry early = fresh();
    orders.placeOne(early);
    behind.placeOne(early);
    UUID tombstoned = Uuids.fresh();
    for (int i = 0; i < 7; i++) {
      orders.placeOne(fresh());
      orders.resolve(doubt(tombstoned));
    }
    orders.write();
    Entry last = fresh();
    orders.placeOne(last);

    assertThat(behind.log.install("order-3")).isEqualTo(orders.log.applied());
    behind.index = orders.log.applied().index() + 1;
    assertThat(behind.log.head()).isEqualTo(orders.log.head());
    assertThat(behind.log.lookup().after(-1, 100)).isEqualTo(orders.log.lookup().after(-1, 100));
    assertThat(behind.placeOne(entry(Uuids.fresh(), tombstoned))).isEqualTo(new Voided());
    assertThat(behind.placeOne(last)).isInstanceOf(Duplicate.class);
    assertThat(behind.placeOne(fresh())).isEqualTo(new Numbered(9));
  }

  @Test
  @DisplayName("A replica logs each new order once, and says whether it led, followed or fetched")
  void ordersAreLogged() throws IOException {
    List<String> lines = new ArrayList<>();
    orders.log.logTo(RequestLog.to(lines::add));
    Entry repeated = fresh();
    orders.placeOne(repeated);
    orders.log.leadershipStarted(1);
    orders.place(repeated, fresh());
    Open behind = open("behind", NEVER, (leader, after) -> orders.log.missedAfter(after, 1_000));
    behind.log.logTo(RequestLog.to(lines::add)).install("order-3");

    assertThat(lines)
        .containsExactly(
            "applied order 0: 10 Tux",
            "committed order 1: 10 Tux",
            "fetched order 0: 10 Tux",
            "fetched order 1: 10 Tux");
  }

  @Test
  @DisplayName("The dump of a file that was never closed has the written orders, and no later one")
  void crashedFileIsDumped(@TempDir Path scratch) throws IOException {
    orders.place(fresh(), fresh(), fresh());
    orders.write();
    orders.placeOne(fresh());

    ReplicaOrderPage dumped = OrderFileDump.read(directory, scratch, 0, 1);

    assertThat(dumped).isEqualTo(new ReplicaOrderPage(3, 0, orders.log.lookup().after(0, 1)));
  }

  @Test
  @DisplayName("Installed orders survive a restart")
  void installedOrdersSurviveARestart() throws IOException {
    for (int i = 0; i < 3; i++) {
      orders.placeOne(fresh());
    }
    MissedStateFetcher.Source<OrderPage.Key, OrderPage> missed =
        (leader, after) -> orders.log.missedAfter(after, 1_000);
    Open behind = open("behind", NEVER, missed);
    behind.log.install("order-3");
    behind.close();
    opened.remove(behind);

    Open again = open("behind", NEVER, missed);
    assertThat(again.log.head()).isEqualTo(orders.log.head());
    assertThat(again.log.recoveredPosition()).isEqualTo(orders.log.applied());
  }

  /**
   * Returns pages of ten orders of another replica. A request fails if its first order has the
   * number {@code failFrom} or a higher one.
   */
  private final class FailingPages implements MissedStateFetcher.Source<OrderPage.Key, OrderPage> {
    final List<Long> requested = new ArrayList<>();
    long failFrom = Long.MAX_VALUE;

    @Override
    public OrderPage fetch(String member, OrderPage.Key known) throws IOException {
      requested.add(known.orders());
      if (known.orders() >= failFrom) {
        throw new IOException("planted");
      }
      return OrderPageCodec.decode(OrderPageCodec.encode(orders.log.missedAfter(known, 10)));
    }
  }

  @Test
  @DisplayName("An interrupted install continues after its last page")
  void resumesAnInterruptedInstall() throws IOException {
    for (int i = 0; i < 15; i++) {
      orders.place(fresh(), fresh(), fresh());
      orders.resolve(doubt(Uuids.fresh()));
    }
    FailingPages pages = new FailingPages();
    pages.failFrom = 20;
    Open behind = open("behind", NEVER, pages);

    assertThatThrownBy(() -> behind.log.install("order-3")).hasMessage("planted");
    assertThat(behind.log.recoveredPosition()).isEqualTo(LogPosition.NONE);
    assertThat(behind.log.head().orders()).isEqualTo(20);
    behind.close();
    opened.remove(behind);
    pages.failFrom = Long.MAX_VALUE;
    pages.requested.clear();
    Open again = open("behind", NEVER, pages);

    assertThat(again.log.head().orders()).isEqualTo(20);
    assertThat(again.log.install("order-3")).isEqualTo(orders.log.applied());
    assertThat(pages.requested).containsExactly(20L, 30L, 40L);
    assertThat(again.log.head()).isEqualTo(orders.log.head());
    assertThat(again.log.tombstones()).isEqualTo(15);
    assertThat(again.log.fetched()).containsExactly(new FetchedOrders.Range("order-3", 20, 44));
  }

  /**
   * The log of a new leader can begin with older entries than the log of the previous leader. Then
   * the leader sends entries whose rows the replica has already installed.
   */
  @Test
  @DisplayName("An entry changes nothing if an interrupted install has already written its rows")
  void ignoresEntriesWhoseRowsAreInstalled() throws IOException {
    List<OrderLogCommand> commands = new ArrayList<>();
    for (int i = 0; i < 15; i++) {
      Entry entry = fresh();
      UUID tombstoned = Uuids.fresh();
      commands.add(new OrderLogCommand.Place(NOW + i, null, List.of(entry, fresh())));
      commands.add(new OrderLogCommand.Resolve(NOW + i, List.of(doubt(tombstoned), doubt(entry))));
      commands.add(
          new OrderLogCommand.Place(
              NOW + i - 5, null, List.of(entry(Uuids.fresh(), tombstoned), fresh())));
      commands.add(new OrderLogCommand.Prune(NOW + i, NOW + i - 9));
    }
    commands.forEach(orders::apply);
    FailingPages pages = new FailingPages();
    pages.failFrom = 20;
    Open behind = open("behind", NEVER, pages);
    assertThatThrownBy(() -> behind.log.install("order-3")).hasMessage("planted");

    commands.forEach(behind::apply);
    behind.write();

    assertThat(behind.log.head()).isEqualTo(orders.log.head());
    assertThat(behind.log.lookup().after(-1, 100)).isEqualTo(orders.log.lookup().after(-1, 100));
    assertThat(behind.log.tombstones()).isEqualTo(orders.log.tombstones());
    assertThat(behind.log.applied()).isEqualTo(orders.log.applied());
    assertThat(behind.log.logTimeMs()).isEqualTo(orders.log.logTimeMs());
  }

  @Test
  @LongSuite.Faults
  @DisplayName("100,000 missed orders, and only those, are installed")
  void installs100000MissedOrders() throws IOException {
    int missed = 100_000;
    Entry early = fresh();
    Open behind =
        open(
            "behind",
            NEVER,
            (member, after) ->
                OrderPageCodec.decode(
                    OrderPageCodec.encode(
                        orders.log.missedAfter(after, MissedStateFetcher.PAGE_ROWS))));
    orders.placeOne(early);
    behind.placeOne(early);
    for (int i = 0; i < missed / 500; i++) {
      Entry[] batch = new Entry[500];
      Arrays.setAll(batch, n -> fresh());
      orders.place(batch);
    }
    orders.write();
    long begin = System.nanoTime();

    behind.log.install("order-3");

    long tookMs = (System.nanoTime() - begin) / 1_000_000;
    System.out.println(missed + " missed orders in " + tookMs + " ms");
    assertThat(behind.log.head()).isEqualTo(orders.log.head());
    assertThat(behind.log.fetched()).containsExactly(new FetchedOrders.Range("order-3", 1, missed));
  }

  @Test
  @DisplayName("A damaged page of missed orders is rejected")
  void rejectsADamagedPage() {
    orders.place(fresh(), fresh());
    byte[] page =
        OrderPageCodec.encode(OrderCatchUp.page(orders.log, new OrderCatchUp.Known(0, 0, 0)));

    assertThatThrownBy(() -> OrderPageCodec.decode(Arrays.copyOf(page, page.length - 3)))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> OrderPageCodec.decode(Arrays.copyOf(page, page.length + 1)))
        .isInstanceOf(IOException.class);
  }

  @Test
  @DisplayName("The scrub finds a changed row that a start no longer checks")
  void theScrubFindsAChangedOldRow() {
    for (int i = 0; i < 8; i++) {
      orders.placeOne(fresh());
    }
    reopen();
    orders.execute("UPDATE orders SET quantity = 11 WHERE number = 5");
    reopen();
    List<StorageException> found = new ArrayList<>();
    try (OrderLogScrub scrub =
        new OrderLogScrub(
            orders.log.verification(), () -> 0, 3, Duration.ofSeconds(1), found::add)) {
      scrub.checkNextRows();
      assertThat(scrub.reached()).isEqualTo(3);

      assertThatThrownBy(scrub::checkNextRows)
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining("order 5 does not match");
      await().untilAsserted(() -> assertThat(found).hasSize(1));
    }
  }

  @Test
  @DisplayName("The scrub continues after a step that has failed unexpectedly")
  void theScrubSurvivesAFailedStep() {
    AtomicLong calls = new AtomicLong();
    LongSupplier written =
        () -> {
          // The constructor makes the first call.
          if (calls.incrementAndGet() == 2) {
            throw new IllegalStateException("a planned failure");
          }
          return 0;
        };
    try (var _ = new OrderLogScrub(orders.log.verification(), written, 3, Duration.ZERO, _ -> {})) {
      await().until(() -> calls.get() > 2);
    }
  }

  /** The row and its hash are correct. Only the index entry is missing. */
  @Test
  @DisplayName("The scrub finds a row that the index of order ids has lost")
  void theScrubFindsALostIndexEntry() {
    for (int i = 0; i < 3; i++) {
      orders.placeOne(fresh());
    }
    orders.write();
    String hash = orders.log.head().hash();
    List<OrderRowChange> unindexed =
        List.of(new OrderRowChange.Placed(fresh().order(new RunningHash(), 3, hash, NOW, 9)));
    orders.database.write(transaction -> OrderTables.write(transaction, unindexed)).join();

    try (OrderLogScrub scrub =
        new OrderLogScrub(
            orders.log.verification(), () -> 0, 5, Duration.ofSeconds(1), found -> {})) {
      assertThatThrownBy(scrub::checkNextRows)
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining("lacks order 3");
    }
  }

  @Test
  @DisplayName("After the last row, the scrub continues with the first row")
  void theScrubRestartsAfterTheLastRow() {
    for (int i = 0; i < 5; i++) {
      orders.placeOne(fresh());
    }
    orders.write();
    try (OrderLogScrub scrub =
        new OrderLogScrub(
            orders.log.verification(), () -> 0, 3, Duration.ofSeconds(1), found -> {})) {
      scrub.checkNextRows();
      scrub.checkNextRows();
      assertThat(scrub.reached()).isZero();
    }
  }

  @Test
  @DisplayName("After the last row, the scrub pauses, and then finds new damage")
  void theScrubPausesAfterTheLastRow() {
    for (int i = 0; i < 5; i++) {
      orders.placeOne(fresh());
    }
    orders.write();
    List<StorageException> found = new ArrayList<>();
    try (OrderLogScrub scrub =
        new OrderLogScrub(orders.log.verification(), () -> 0, 6, Duration.ofHours(1), found::add)) {
      scrub.step();
      orders.execute("UPDATE orders SET quantity = 11 WHERE number = 3");

      for (int i = 0; i < OrderLogScrub.PAUSED_STEPS; i++) {
        scrub.step();
      }
      assertThat(found).isEmpty();
      scrub.step();
      assertThat(found).hasSize(1);
    }
  }

  @Test
  @DisplayName("While the log grows faster than the scrub reads, it takes only every tenth step")
  void theScrubYieldsToABusyLog() {
    for (int i = 0; i < 5; i++) {
      orders.placeOne(fresh());
    }
    orders.write();
    AtomicLong written = new AtomicLong();
    try (OrderLogScrub scrub =
        new OrderLogScrub(
            orders.log.verification(), written::get, 1, Duration.ofHours(1), found -> {})) {
      for (int i = 1; i <= 25; i++) {
        written.addAndGet(2);
        scrub.step();
        assertThat(scrub.reached()).isEqualTo(i / (OrderLogScrub.MAX_SKIPPED_STEPS + 1));
      }
      written.incrementAndGet();
      scrub.step();
      assertThat(scrub.reached()).isEqualTo(3);
    }
  }

  @Test
  @DisplayName("A start checks only the newest rows")
  void aStartChecksOnlyTheNewestRows() {
    for (int i = 0; i < 8; i++) {
      orders.placeOne(fresh());
    }
    orders.write();

    assertThat(orders.database.read(c -> OrderVerification.skippedAtStart(c, 3)).orders())
        .isEqualTo(5);
    assertThat(orders.database.read(c -> OrderVerification.skippedAtStart(c, 8)).orders()).isZero();
  }

  @Test
  @DisplayName("A start finds that rows are missing at the end")
  void aStartFindsMissingLastRows() {
    orders.place(fresh(), fresh(), fresh());
    reopen();
    orders.execute("DELETE FROM orders WHERE number = 2");

    assertThatThrownBy(this::reopen)
        .isInstanceOf(StorageException.class)
        .hasMessage("order 2 is missing; the last is 1");
  }

  @Test
  @DisplayName("An install changes nothing if the replica missed nothing")
  void anInstallWithoutMissedOrdersChangesNothing() throws IOException {
    orders.place(fresh(), fresh());
    Open same = open("same", NEVER, (leader, after) -> orders.log.missedAfter(after, 1_000));
    same.log.install("order-3");
    LogPrefix before = same.log.head();

    assertThat(same.log.install("order-3")).isEqualTo(orders.log.applied());
    assertThat(same.log.head()).isEqualTo(before);
  }

  @Test
  @DisplayName("Rows that do not continue the log are rejected")
  void rejectsRowsThatDoNotContinueTheLog() {
    orders.placeOne(fresh());
    orders.placeOne(fresh());
    Open diverged =
        open("diverged", NEVER, (leader, after) -> orders.log.missedAfter(after, 1_000));
    diverged.placeOne(fresh());
    LogPrefix before = diverged.log.head();

    assertThatThrownBy(() -> diverged.log.install("order-3"))
        .isInstanceOf(IOException.class)
        .hasMessage("order 1 does not continue this replica's log");
    assertThat(diverged.log.head()).isEqualTo(before);
  }

  @Test
  @DisplayName("A crash loses unwritten rows; the replay of their entries gives the same rows")
  void replayAfterACrashGivesTheSameRows() throws IOException {
    List<OrderLogCommand> commands = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      Entry entry = fresh();
      commands.add(new OrderLogCommand.Place(NOW + i, null, List.of(entry, fresh(), entry)));
      commands.add(
          new OrderLogCommand.Resolve(NOW + i, List.of(doubt(Uuids.fresh()), doubt(entry))));
    }
    for (int i = 0; i < commands.size(); i++) {
      orders.apply(commands.get(i));
      if (i == 25) {
        orders.write();
        Files.copy(directory.resolve("orders.mv.db"), directory.resolve("crashed.mv.db"));
      }
    }

    Open crashed = open("crashed", NEVER, NO_OTHER_REPLICA);
    assertThat(crashed.log.recoveredPosition().index()).isEqualTo(25);
    for (int i = 26; i < commands.size(); i++) {
      crashed.apply(commands.get(i));
    }
    assertThat(crashed.log.head()).isEqualTo(orders.log.head());
    assertThat(crashed.log.tombstones()).isEqualTo(orders.log.tombstones());
  }

  @Test
  @DisplayName("Readers find every row while it moves from memory to H2")
  void readersFindRowsWhileTheyAreWritten() throws Exception {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    Open busy = open("busy", Duration.ofMillis(1), NO_OTHER_REPLICA);
    AtomicBoolean done = new AtomicBoolean();
    AtomicInteger reads = new AtomicInteger();
    CompletableFuture<Void> reader =
        CompletableFuture.runAsync(() -> readUntil(done, reads, busy.log, new Random(seed + 1)));
    long begin = System.nanoTime();
    // On a busy machine the reader might need longer than half a second for its first reads.
    while (System.nanoTime() - begin
            < TimeUnit.MILLISECONDS.toNanos(reads.get() > 10 ? 500 : 60_000)
        && !reader.isDone()) {
      Entry[] batch = new Entry[1 + random.nextInt(20)];
      for (int i = 0; i < batch.length; i++) {
        batch[i] = fresh();
      }
      busy.place(batch);
    }
    done.set(true);

    reader.get(20, TimeUnit.SECONDS);
    assertThat(reads.get()).as("reads").isGreaterThan(10);
    // No pending rows would not be enough: the writer takes the rows before it commits them.
    busy.write();
    assertThat(busy.log.verification().scrub(LogPrefix.EMPTY, Integer.MAX_VALUE).orders())
        .isEqualTo(busy.log.head().orders());
  }

  /**
   * Reads orders from random positions of the log, until {@code done} is set. Each result must
   * contain, without gaps, all orders that had been applied when the read began.
   */
  private static void readUntil(
      AtomicBoolean done, AtomicInteger reads, OrderLog log, Random random) {
    while (!done.get()) {
      long orders = log.head().orders();
      if (orders == 0) {
        continue;
      }
      long from = random.nextLong(orders) - 1;
      int limit = 1 + random.nextInt(200);
      List<LoggedOrder> rows = log.lookup().after(from, limit);
      assertThat((long) rows.size()).isGreaterThanOrEqualTo(Math.min(limit, orders - from - 1));
      for (int i = 0; i < rows.size(); i++) {
        assertThat(rows.get(i).number()).isEqualTo(from + 1 + i);
      }
      long number = random.nextLong(orders);
      LoggedOrder row = log.lookup().byNumber(number);
      assertThat(row).as("order %d of %d", number, orders).isNotNull();
      UUID id = Objects.requireNonNull(row).orderId();
      assertThat(log.lookup().existing(List.of(id, Uuids.fresh()))).isEqualTo(Map.of(id, row));
      reads.incrementAndGet();
    }
  }

  @Test
  @DisplayName("During a read between entries, no thread of a connection applies an entry")
  void readMayBlockApplying() {
    OrderLog log = orders.log;

    assertThat(log.betweenEntries(log::applyMayBlock)).isTrue();
    assertThat(log.applyMayBlock()).isFalse();
  }
}
