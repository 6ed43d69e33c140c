package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.RowChecksums;
import toystore.db.storage.WriteBehind;
import toystore.internal.id.Uuids;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.log.OrderFile;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestFeatures;
import toystore.order.log.report.TableIndex;
import toystore.order.log.report.TableSums;
import toystore.order.log.table.OrderLogScrub;
import toystore.order.log.table.OrderTables;
import toystore.protocol.api.Basket;
import toystore.replica.RowCheck;
import toystore.sales.order.queue.RandomHistory.Step;
import toystore.tests.support.disk.ChangedRows;
import toystore.tests.support.random.Seeds;

/** Changes the file of a stopped order replica that has a row in each table. */
@Tag("slow")
class DamagedRowTest {
  /** A replica repairs or ignores damage in these tables. */
  private static final List<String> HARMLESS =
      List.of(
          "ORDERS_SUMS",
          "JOURNAL_SUMS",
          "ORDERS_INDEX",
          "JOURNAL_INDEX",
          "SCHEMA_VERSION",
          "ROW_CHECKSUMS");

  private static final List<String> DERIVED =
      List.of(
          "ended_checkouts",
          "joined_draws",
          "journal_lists",
          "journal_orders",
          "journal_values",
          "open_checkouts",
          "refund_rows",
          "waiting_checkouts");

  private static final String AS_IN_2_0_0 =
      "DROP TABLE row_checksums; DELETE FROM schema_version WHERE version >= 14;";

  private static Path file = Path.of("");

  @BeforeAll
  static void fillEachTable(@TempDir Path directory) throws Exception {
    try (RandomHistory history = new RandomHistory(1, directory, List.of())) {
      RowChecksums.open(history.log.database());
      history.catalog.hall.onHand = 20;
      history.catalog.hall.pace = 0;
      history.catalog.hall.opensAtMs = null;
      take(history, Step.UPGRADE, Step.TOKEN, Step.PURCHASE, Step.PURCHASE, Step.ARCHIVE);
      while (history.state().journal().count() < 60) {
        take(history, Step.RESTOCK, Step.BUY, Step.CONFIRM, Step.SCAN, Step.REFUND);
      }
      take(history, Step.PAUSE, Step.ENTER, Step.ENTER_AS_RELEASED, Step.RESOLVE);
      fillBlocks(history);
      history.state().persist().join();
      file = history.log.database().file();
    }
    assertThat(ChangedRows.rows(file, "SELECT table_name FROM row_checksums"))
        .contains("ARCHIVED_ORDERS");
  }

  private static void take(RandomHistory history, Step... steps) throws Exception {
    for (Step step : steps) {
      history.next(step);
    }
  }

  /** The first block of orders has no sums, because some of its orders are archived. */
  private static void fillBlocks(RandomHistory history) {
    long now = history.state().nowMs();
    for (int i = 0; i < TableSums.BLOCK_ROWS / 256; i++) {
      List<OrderLogCommand.Entry> purchases =
          Stream.generate(() ->
                  new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 1, 1, 1, now))
              .limit(512)
              .toList();
      history.log.commit(new OrderLogCommand.Place(now, 1L, purchases));
      List<CheckoutStep> baskets = Stream.generate(() -> reservation(now)).limit(256).toList();
      history.log.commit(new OrderLogCommand.Sell(now, 1L, baskets, List.of()));
    }
  }

  private static CheckoutStep reservation(long now) {
    List<Basket.Line> lines = List.of(new Basket.Line("Tux", 1));
    return new CheckoutStep(
        new CheckoutRequest.Create(Uuids.fresh(), lines, null, null, 600, null, false),
        new CheckoutStep.Held(
            Uuids.fresh(), now, UUID.randomUUID(), List.of(new BasketHold.Quote(100, 1, 5))),
        null);
  }

  @Test
  @DisplayName("A start and the background check find a changed or deleted row of any table")
  void findsEachRow() throws Exception {
    Random random = Seeds.random();
    Map<String, Object> intact;
    try (Replica replica = new Replica(ChangedRows.copy(file))) {
      replica.checkInBackground();
      intact = answers(replica.start(), replica.database);
    }

    ChangedRows.inEachTable(
        file,
        random,
        (copy, table) -> {
          try (Replica replica = new Replica(copy)) {
            Throwable atStart = catchThrowable(replica::start);
            if (atStart != null) {
              assertThat(Database.isDamageAtOpening(atStart)).as("%s", atStart).isTrue();
              assertThatThrownBy(replica::checkInBackground).matches(Database::isDamageAtOpening);
            } else if (HARMLESS.contains(table)) {
              assertThat(answers(replica.log(), replica.database)).isEqualTo(intact);
            } else {
              // Only the other replicas can tell that the last order is missing.
              assertThat(table).isEqualTo("ORDERS");
              assertThat(replica.log().head()).isNotEqualTo(intact.get("orders"));
            }
          }
        });
  }

  /** What the tables without checksums can influence. */
  private static Map<String, Object> answers(OrderLog log, Database database) {
    Map<String, Object> answers = new TreeMap<>();
    answers.put("orders", log.head());
    answers.put("archived", log.archivedPrefix());
    answers.put("records", log.journal().count());
    answers.put("waiting", log.feature(QueueFeature.class).room().after(-1, 1_000));
    answers.put("sold", units(database, log.sums().orders(), log.archived(), log.head().orders()));
    answers.put("cancelled", units(database, log.sums().journal(), 0, log.journal().count()));
    while (log.index().fillNext()) {
      // Each call builds one missing block.
    }
    answers.put("takings", cents(log.index().orders(), TableSums.BLOCK_ROWS));
    answers.put("takings of records", cents(log.index().journal(), 0));
    return answers;
  }

  private static long units(Database database, TableSums sums, long first, long end) {
    long[] units = {0};
    for (long next = first; next < end; ) {
      long from = next;
      next =
          database.read(connection ->
              sums.read(connection, from, end, (_, _, _, sold, back) -> units[0] += sold - back));
    }
    return units[0];
  }

  private static List<Long> cents(TableIndex index, long first) {
    long[] cents = {0};
    long end =
        index.countTakings(
            first, Long.MAX_VALUE, (_, _, price, sold, back) -> cents[0] += price * (sold - back));
    return List.of(end, cents[0]);
  }

  @Test
  @DisplayName("The upgrade derives all rows again, so that no older damage gets a checksum")
  void upgradeDerivesTheRowsAgain() throws Exception {
    Path copy = ChangedRows.copy(file);
    ChangedRows.execute(copy, AS_IN_2_0_0 + "UPDATE journal_values SET number = 0");
    for (String table : DERIVED) {
      ChangedRows.execute(copy, "DELETE FROM " + table + " FETCH FIRST ROW ONLY");
    }
    // An unreadable record interrupts the first start after some transactions.
    ChangedRows.execute(copy, "UPDATE journal SET body = X'ff' || body WHERE number = 4000");
    try (Replica replica = new Replica(copy)) {
      assertThatThrownBy(replica::start).isInstanceOf(DamagedFileException.class);
    }
    assertThat(ChangedRows.rows(copy, "SELECT next_number > 0 FROM refund_backlog"))
        .containsExactly("TRUE");
    // The copy lacks the list of unsynced writes, by which a start would undo this repair.
    Path repaired = ChangedRows.copy(copy);
    ChangedRows.execute(
        repaired,
        "UPDATE journal SET body = SUBSTRING(body, 2) WHERE number = 4000;"
            + "DELETE FROM row_checksums WHERE table_name = 'JOURNAL'");

    try (Replica replica = new Replica(repaired)) {
      replica.start();
      replica.checkInBackground();
    }

    assertThat(derivedRows(repaired)).isEqualTo(derivedRows(file));
  }

  private static Map<String, List<String>> derivedRows(Path file) throws SQLException {
    Map<String, List<String>> rows = new TreeMap<>();
    for (String table : DERIVED) {
      rows.put(table, ChangedRows.rows(file, "SELECT * FROM " + table).stream().sorted().toList());
    }
    return rows;
  }

  /** Opens a file in the steps of a node. */
  private static final class Replica implements AutoCloseable {
    private static final int STEPS = 100;

    final Database database;
    private final RowChecksums checksums;
    private @Nullable OrderLog log;

    Replica(Path file) {
      database = Database.open(file, OrderTables.MIGRATIONS, new Database.Sizes(1024, 2), _ -> {});
      checksums = RowChecksums.open(database);
    }

    OrderLog start() {
      checksums.checkAtStart();
      return log();
    }

    OrderLog log() {
      if (log == null) {
        var policy = new WriteBehind.FlushPolicy(OrderFile.NEVER, 5_000, 20_000);
        log = new OrderLog(database, policy, OrderFile.NO_OTHER_REPLICA, TestFeatures::of);
      }
      return requireNonNull(log);
    }

    /** Throws what a whole pass finds. {@code verify} has the same rows checked, only faster. */
    void checkInBackground() {
      List<Throwable> found = new ArrayList<>();
      RowCheck check = new RowCheck(checksums, 100_000, found::add);
      for (int i = 0; i < STEPS && found.isEmpty(); i++) {
        check.step();
      }
      if (!found.isEmpty()) {
        throw (DamagedFileException) found.getFirst();
      }
      try (OrderLogScrub scrub =
          new OrderLogScrub(
              log().verification(), () -> 0, 100_000, Duration.ofHours(1), found::add)) {
        scrub.checkNextRows();
      }
    }

    @Override
    public void close() {
      database.close();
    }
  }
}
