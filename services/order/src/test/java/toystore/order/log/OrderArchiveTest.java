package toystore.order.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.LogPosition;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.Migrations;
import toystore.db.storage.StorageException;
import toystore.internal.id.OrderProof;
import toystore.internal.id.Uuids;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.order.log.OrderLogCommand.Duplicate;
import toystore.order.log.OrderLogCommand.Entry;
import toystore.order.log.catchup.OrderPage;
import toystore.order.log.catchup.OrderPageCodec;
import toystore.order.log.table.LogPrefix;
import toystore.order.log.table.OrderTables;
import toystore.replica.MissedStateFetcher;

/** Drops archived orders from real files. The test itself is the replicated log. */
@Timeout(60)
class OrderArchiveTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final Database.Sizes SIZES = new Database.Sizes(1024, 2);

  /** The migrations of the last version that did not know archives. */
  private static final Migrations PREVIOUS =
      new Migrations(OrderTables.class, OrderTables.MIGRATIONS.scripts().subList(0, 3));

  @TempDir private Path directory = Path.of("");
  private final List<Copy> copies = new ArrayList<>();
  private final List<OrderLogCommand> commands = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();
  private int pagesUntilFailure = Integer.MAX_VALUE;

  /** One replica. It writes rows only when it archives, or when the test requests it. */
  private final class Copy extends OrderFile {
    final String name;

    Copy(String name, MissedStateFetcher.Source<OrderPage.Key, OrderPage> source) {
      super(directory.resolve(name), NEVER, source);
      this.name = name;
      copies.add(this);
    }

    /** Adds a command to the log, and applies it. */
    Object commit(OrderLogCommand command) {
      commands.add(command);
      return log.apply(new LogPosition(1, commands.size()), command.encode());
    }

    void applyLog() {
      for (int i = 0; i < commands.size(); i++) {
        var _ = log.apply(new LogPosition(1, i + 1), commands.get(i).encode());
      }
    }

    /** Places orders of 1, 2, 3, … pieces. Every second one has an idempotency key. */
    void place(int count) {
      for (int i = 0; i < count; i++) {
        int number = entries.size();
        var id = number % 2 == 0 ? Uuids.fresh() : Uuids.fromIdempotencyKey("key-" + number);
        entries.add(new Entry(id, Uuids.fresh(), "Tux", number + 1, 1599, number + 7, NOW));
        var _ = commit(new OrderLogCommand.Place(NOW, NOW, List.of(entries.getLast())));
      }
    }

    String hash(long number) {
      return Objects.requireNonNull(log.lookup().byNumber(number)).hash();
    }

    Object archive(long end) {
      return commit(new OrderLogCommand.Archive(NOW, log.archived(), end, hash(end - 1)));
    }

    void execute(String sql) {
      log.persist().join();
      execute(database, sql);
    }

    LogPrefix scrub() {
      log.persist().join();
      return log.verification().scrub(LogPrefix.EMPTY, 1_000);
    }

    @Override
    public void close() {
      super.close();
      copies.remove(this);
    }

    Copy restart() {
      log.persist().join();
      close();
      return new Copy(name, NO_OTHER_REPLICA);
    }
  }

  private Copy open(String name) {
    return new Copy(name, OrderFile.NO_OTHER_REPLICA);
  }

  /** Each page contains one range or five orders. */
  private Copy follower(Copy leader) {
    return new Copy(
        "follower",
        (member, known) -> {
          if (pagesUntilFailure-- <= 0) {
            throw new IOException("planted");
          }
          return OrderPageCodec.decode(OrderPageCodec.encode(leader.log.missedAfter(known, 5)));
        });
  }

  @AfterEach
  void close() {
    List.copyOf(copies).forEach(Copy::close);
  }

  private void assertKnowsAllIds(Copy copy) {
    for (int number = 0; number < entries.size(); number++) {
      Entry entry = entries.get(number);
      PlacedOrder order =
          Objects.requireNonNull(
              copy.log.lookup().existing(List.of(entry.orderId())).get(entry.orderId()),
              "order " + number);
      String proof = OrderProof.ofHold(entry.holdId());
      assertThat(replay(order, entry, "Tux", number + 1))
          .isEqualTo(new PurchaseRequest.Placed(number, number + 7, true, proof));
      assertThat(copy.log.lookup().keptOrArchived(number))
          .extracting(PlacedOrder::proof)
          .isEqualTo(proof);
      assertThat(List.of(replay(order, entry, "Tux", 999), replay(order, entry, "Fox", number + 1)))
          .containsOnly(new PurchaseRequest.OrderIdReused(number));
    }
  }

  private static PurchaseRequest.Answer replay(
      PlacedOrder order, Entry entry, String name, int quantity) {
    return OrderNumbering.replay(order, new PurchaseRequest(entry.orderId(), name, quantity));
  }

  private void assertEqual(Copy follower, Copy leader) {
    assertThat(follower.log.archiveSummary()).isEqualTo(leader.log.archiveSummary());
    assertThat(follower.scrub()).isEqualTo(leader.log.head()).isEqualTo(follower.log.head());
    assertThat(follower.log.lookup().after(-1, 100)).isEqualTo(leader.log.lookup().after(-1, 100));
    assertKnowsAllIds(follower);
  }

  @Test
  @DisplayName("Archived orders lose their rows, and their hash and their quantities remain")
  void dropsRowsAndKeepsTheirSummary() {
    Copy copy = open("leader");
    copy.place(10);
    String hash = copy.hash(6);

    assertThat(copy.archive(4)).isEqualTo(4L);
    assertThat(copy.archive(7)).isEqualTo(7L);
    ArchivedOrders summary = copy.log.archiveSummary();
    Copy restarted = copy.restart();
    restarted.place(1);

    assertThat(summary)
        .isEqualTo(new ArchivedOrders(7, hash, summary.checksum(), Map.of("Tux", 28L)));
    assertThat(restarted.log.archiveSummary()).isEqualTo(summary);
    assertThat(restarted.log.lookup().after(-1, 100))
        .extracting(LoggedOrder::number)
        .containsExactly(7L, 8L, 9L, 10L);
    assertThat(restarted.scrub()).isEqualTo(restarted.log.head());
    assertThatThrownBy(() -> restarted.log.lookup().requireKept(6))
        .hasMessage("order 6 is archived; the first order in the store is 7");
  }

  @ParameterizedTest(name = "restarted: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("The log still recognises the id and the hold of an archived order (P2, P3)")
  void recognisesArchivedOrders(boolean restarted) {
    Copy first = open("leader");
    first.place(10);
    var _ = first.archive(9);
    Copy copy = restarted ? first.restart() : first;
    Entry entry = entries.get(2);
    Hold.InDoubt other = new Hold.InDoubt(Uuids.fresh(), entry.orderId());
    List<Hold.InDoubt> holds =
        List.of(
            new Hold.InDoubt(entry.holdId(), entry.orderId()),
            new Hold.InDoubt(entries.get(3).holdId(), null),
            other);

    assertKnowsAllIds(copy);
    assertThat((List<?>) copy.commit(new OrderLogCommand.Place(NOW, NOW, entries)))
        .hasOnlyElementsOfType(Duplicate.class);
    assertThat(copy.commit(new OrderLogCommand.Resolve(NOW, holds)))
        .isEqualTo(
            new Hold.Report(
                List.of(
                    new Hold.Settled(entry.holdId(), 2),
                    new Hold.Settled(entries.get(3).holdId(), Hold.Settled.UNKNOWN)),
                List.of(other.holdId())));
  }

  @Test
  @DisplayName("An entry with a wrong hash, a gap or the newest order drops nothing")
  void refusesWrongEntries() {
    Copy copy = open("leader");
    copy.place(10);

    assertThat(copy.commit(new OrderLogCommand.Archive(NOW, 0, 5, copy.hash(3)))).isEqualTo(0L);
    assertThat(copy.commit(new OrderLogCommand.Archive(NOW, 2, 5, copy.hash(4)))).isEqualTo(0L);
    assertThat(copy.archive(10)).isEqualTo(0L);
    assertThat(copy.restart().log.lookup().after(-1, 100)).hasSize(10);
  }

  @Test
  @DisplayName(
      "A replica that applies the log drops the same orders, even if it has not written them")
  void dropsOrdersThatAreNotWrittenYet() {
    Copy leader = open("leader");
    leader.place(10);
    var _ = leader.archive(6);
    Copy follower = open("follower");

    follower.applyLog();

    assertEqual(follower, leader);
  }

  @ParameterizedTest(name = "the replica has {0} orders")
  @ValueSource(ints = {0, 2, 6, 20})
  @DisplayName("A replica fetches the archived orders that it missed, however many rows it has")
  void fetchesArchivedOrders(int known) throws IOException {
    Copy leader = open("leader");
    Copy follower = follower(leader);
    leader.place(known);
    follower.applyLog();
    leader.place(20 - known);
    var _ = leader.archive(4);
    var _ = leader.archive(9);

    assertThat(follower.log.install("leader")).isEqualTo(leader.log.applied());

    assertEqual(follower, leader);
    assertEqual(follower.restart(), leader);
  }

  @ParameterizedTest(name = "after {0} pages")
  @ValueSource(ints = {1, 2, 3})
  @DisplayName("After an interrupted fetch and a restart, a replica can continue with the log")
  void appliesTheLogAfterAnInterruptedFetch(int pages) {
    Copy leader = open("leader");
    leader.place(6);
    var _ = leader.archive(4);
    leader.place(14);
    var _ = leader.archive(9);
    Copy follower = follower(leader);
    pagesUntilFailure = pages;
    assertThatThrownBy(() -> follower.log.install("leader")).hasMessage("planted");

    Copy restarted = follower.restart();
    restarted.applyLog();

    assertEqual(restarted, leader);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE archived_orders SET purchase_digest = 1 WHERE number = 5",
        "DELETE FROM archived_orders WHERE number = 6",
        "DELETE FROM archived_orders WHERE number >= 4",
        "DELETE FROM archived_ranges WHERE end_number = 4",
        "UPDATE archived_ranges SET quantities = X'80' WHERE end_number = 7"
      })
  @DisplayName("The scrub finds damage in what remains of archived orders, and nobody copies it")
  void findsDamageInArchivedOrders(String damage) {
    Copy leader = open("leader");
    leader.place(10);
    var _ = leader.archive(4);
    var _ = leader.archive(7);

    leader.execute(damage);

    assertThatThrownBy(leader::scrub).isInstanceOf(DamagedFileException.class);
    assertThatThrownBy(() -> follower(leader).log.install("leader"))
        .hasMessageContaining("do not continue");
  }

  @Test
  @DisplayName("A file from before the index of ids gets one for its archived and other orders")
  void indexesAnOlderFile() {
    Copy old = open("leader");
    old.place(3_000);
    var _ = old.archive(900);
    old.execute(
        """
        DROP TABLE order_id_hashes;
        DELETE FROM schema_version WHERE version = 6;
        CREATE UNIQUE INDEX orders_by_id ON orders(order_id);
        CREATE UNIQUE INDEX archived_orders_by_id ON archived_orders(order_id)
        """);

    Copy copy = old.restart();

    assertThat(entries.stream().map(entry -> copy.log.lookup().byOrderIdForLog(entry.orderId())))
        .map(order -> Objects.requireNonNull(order).number())
        .isEqualTo(LongStream.range(0, 3_000).boxed().toList());
    String indexes = "SELECT COUNT(*) FROM information_schema.indexes WHERE index_name LIKE '%ID'";
    assertThat(copy.database.<Long>read(c -> Database.queryNumber(c, indexes))).isZero();
  }

  @Test
  @DisplayName("A replica reports a damaged row instead of archiving it")
  void doesNotArchiveADamagedRow() {
    Copy copy = open("leader");
    copy.place(10);
    copy.execute("UPDATE orders SET quantity = 99 WHERE number = 1");

    assertThatThrownBy(() -> copy.archive(5)).isInstanceOf(DamagedFileException.class);
    assertThat(copy.fatal).singleElement().matches(Database::isDamage);
  }

  @Test
  @DisplayName("A version from before archives refuses a file whose orders were archived")
  void changesFormatsOnlyWithTheFirstArchiving() {
    Copy before = open("leader");
    before.place(10);

    before.log.persist().join();
    before.close();
    Path file = directory.resolve("leader");

    Copy after = open("leader");
    var _ = after.archive(5);

    after.close();

    assertThatThrownBy(() -> Database.open(file, PREVIOUS, SIZES, after.fatal::add))
        .isExactlyInstanceOf(StorageException.class)
        .hasMessageContaining("schema version " + OrderTables.MIGRATIONS.scripts().size());
  }
}
