package toystore.sales.order.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.CheckedLogFiles;
import toystore.db.storage.Database;
import toystore.db.storage.RowChecksums;
import toystore.internal.id.Uuids;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestBackup;
import toystore.order.log.recovery.OrderRecovery;
import toystore.order.log.table.OrderTables;
import toystore.order.log.table.RemainingRows;
import toystore.protocol.api.Basket;
import toystore.replica.ReplicaRebuild;
import toystore.runtime.notes.Rescues;
import toystore.tests.support.disk.ChangedRows;

/** Rebuilds the only order replica from a backup, a damaged H2 file and a part of its log. */
class OrderRebuildTest {
  private static final long ALL = Long.MAX_VALUE;

  @TempDir private Path directory = Path.of("");
  private final List<InstantLog> opened = new ArrayList<>();
  private long nowMs = 1_800_000_000_000L;
  private String said = "";

  @AfterEach
  void close() {
    opened.forEach(InstantLog::close);
  }

  private InstantLog empty() throws IOException {
    opened.add(new InstantLog(Files.createTempDirectory(directory, "log")));
    return opened.getLast();
  }

  private void buy(InstantLog log, UUID hold) {
    var entry = new OrderLogCommand.Entry(Uuids.fresh(), hold, "Tux", 1, 1, 1, nowMs);
    log.commit(new OrderLogCommand.Place(++nowMs, nowMs, List.of(entry)));
  }

  private CheckoutStep basket() {
    return new CheckoutStep(
        new CheckoutRequest.Create(
            Uuids.fresh(), List.of(new Basket.Line("Fox", 1)), null, null, 60, null, true),
        new CheckoutStep.Held(
            Uuids.fresh(), nowMs, Uuids.fresh(), List.of(new BasketHold.Quote(100, 1, 0))),
        null);
  }

  /** Each round has one entry with a purchase, and one with two checkouts of one order. */
  private InstantLog sell(InstantLog log, int rounds) {
    for (int i = 0; i < rounds; i++) {
      buy(log, Uuids.fresh());
      log.commit(new OrderLogCommand.Sell(++nowMs, nowMs, List.of(basket(), basket()), List.of()));
    }
    return log;
  }

  private Path backUp(InstantLog log) throws Exception {
    Path files = Files.createTempDirectory(directory, "backup");
    OrderLog state = log.state();
    long records = state.journal().count();
    TestBackup.write(
        files,
        state.lookup().after(-1, 100_000),
        state.head().orders(),
        state.head().hash(),
        state.applied().index(),
        TestBackup.journal(files, state.journal().between(0, records).toList()));
    return files;
  }

  /** Ends as a recovery does, with the rest of the log. */
  private OrderLog rebuild(Path backup, @Nullable Database file, CheckedLogFiles.Intact log)
      throws IOException {
    InstantLog target = empty();
    ReplicaRebuild.Outcome outcome =
        new OrderRecovery().rebuild(target.state(), backup, file, _ -> log);
    said = String.join("; ", outcome.warnings());
    target.restart();
    if (outcome.logContinues()) {
      log.readTo((position, command) -> {
        var _ = target.state().apply(position, command);
        return true;
      });
    }
    new OrderRecovery().check(target.state(), true);
    return target.state();
  }

  private void assertEqual(OrderLog rebuilt, InstantLog original) {
    assertThat(rebuilt.head()).isEqualTo(original.state().head());
    assertThat(rebuilt.journal().last()).isEqualTo(original.state().journal().last());
    assertThat(said).doesNotContain("lost", "cost");
  }

  /** The backup has 6 orders and 9 records, the file 12 and 17, and the log 15 and 21. */
  @ParameterizedTest(name = "{0}, with the log from {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE orders SET quantity = 3 WHERE number = 0    | 9  | 15
          UPDATE orders SET hash = X'00' WHERE number = 5    | 9  | 15
          UPDATE journal SET body = X'00' WHERE number = 8   | 9  | 15
          UPDATE orders SET quantity = 3 WHERE number = 7    | 9  | 15
          UPDATE orders SET quantity = 3 WHERE number = 9    | 6  | 15
          UPDATE journal SET body = X'00' WHERE number = 16  | 8  | 15
          UPDATE journal SET number = -8 WHERE number = 16   | 8  | 15
          DROP TABLE tombstones                              | 8  | 15
          DROP TABLE journal                                 | 4  | 15
          UPDATE orders SET quantity = 3 WHERE number = 9    | 9  | 9
          UPDATE journal SET body = X'00' WHERE number = 16  | 9  | 10
          UPDATE orders SET quantity = 3 WHERE number = 0    | 10 | 12
          """)
  @DisplayName("A rebuild keeps all up to the first change that no source has, and names the rest")
  void keepsWhatAnySourceHas(String damage, long firstEntry, long kept) throws Exception {
    InstantLog store = sell(empty(), 2);
    Path backup = backUp(store);
    sell(store, 2).restart();
    sell(store, 1).execute(damage);

    OrderLog rebuilt = rebuild(backup, store.database(), store.files(firstEntry, ALL));

    assertThat(rebuilt.head().orders()).isEqualTo(kept);
    if (kept == 15) {
      assertEqual(rebuilt, store);
    } else {
      assertThat(said).contains("entries " + firstEntry + " to 10 of the Raft log are lost");
      assertThat(said.contains("had 12 orders and 17 journal records, of which " + kept))
          .isEqualTo(kept < 12);
    }
  }

  @Test
  @DisplayName("Unreadable old pages cost nothing")
  void readsAroundOldPages() throws Exception {
    InstantLog store = sell(empty(), 100);
    Path backup = backUp(store);
    sell(store, 100).restart();
    opened.removeLast().close();
    Path file = Path.of(store.database().file() + Database.FILE_SUFFIX);
    byte[] bytes = Files.readAllBytes(file);
    String text = new String(bytes, ISO_8859_1);
    for (int at : List.of(text.indexOf("Tux"), text.indexOf("Fox"))) {
      // No value of H2 has this type. After a valid one, H2 could take a random hash for a length.
      Arrays.fill(bytes, at - 40, at + 200, (byte) 0xff);
    }
    Files.write(file, bytes);

    try (Database old =
        Database.open(
            store.database().file(),
            OrderTables.MIGRATIONS,
            new Database.Sizes(1024, 1),
            _ -> {})) {
      assertThat(new RemainingRows(old).order(1)).isEmpty();
      assertEqual(rebuild(backup, old, store.files(-1, -1)), store);
    }
  }

  @Test
  @DisplayName(
      "Without the H2 file, the log continues the backup, and a refused purchase stays refused")
  void recallsTombstones() throws Exception {
    InstantLog store = sell(empty(), 1);
    UUID released = Uuids.fresh();
    store.commit(
        new OrderLogCommand.Resolve(nowMs, List.of(new Hold.InDoubt(released, Uuids.fresh()))));
    Path backup = backUp(sell(store, 1));
    buy(store, released);
    sell(store, 1);

    assertEqual(rebuild(backup, null, store.files(3, ALL)), store);
    assertThatThrownBy(() -> rebuild(backup, null, store.files(7, ALL)))
        .hasMessageEndingWith(Rescues.RESTORE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM tombstones",
        "UPDATE log_position SET index = index + 3",
        "UPDATE log_time SET now_ms = now_ms + 1000"
      })
  @DisplayName("A rebuild copies no tombstones, position or time that differ from their checksums")
  void copiesNoDamagedProgress(String damage) throws Exception {
    InstantLog store = empty();
    RowChecksums.open(store.database());
    Path backup = backUp(sell(store, 1));
    UUID released = Uuids.fresh();
    store.commit(
        new OrderLogCommand.Resolve(nowMs, List.of(new Hold.InDoubt(released, Uuids.fresh()))));
    sell(store, 1).restart();
    assertThat(new RemainingRows(store.database()).progress()).isPresent();
    buy(store, released);
    sell(store, 1);
    opened.removeLast().close();
    Path file = store.database().file();
    ChangedRows.execute(file, damage);

    try (Database old =
        Database.open(file, OrderTables.MIGRATIONS, new Database.Sizes(1024, 1), _ -> {})) {
      assertEqual(rebuild(backup, old, store.files(0, ALL)), store);
      assertThat(opened.getLast().unhashed()).isEqualTo(store.unhashed());
    }
  }

  @Test
  @DisplayName("A backup that is ahead of the files is kept whole")
  void keepsANewerBackup() throws Exception {
    InstantLog store = sell(empty(), 1);
    store.restart();
    Path backup = backUp(sell(store, 2));
    BackupManifest manifest = BackupFiles.open(backup).manifest();

    assertThat(new OrderRecovery().contains(store.state(), manifest)).isTrue();
    assertThat(new OrderRecovery().contains(store.restarted(), manifest)).isFalse();
    assertEqual(rebuild(backup, store.database(), store.files(-1, -1)), store);
    assertEqual(rebuild(backup, store.database(), store.files(0, 3)), store);
    assertEqual(rebuild(backup, store.database(), sell(store, 1).files(3, ALL)), store);
  }

  @Test
  @DisplayName("Archived orders stay archived, and a backup that lacks some is refused")
  void archivesAgain() throws Exception {
    InstantLog store = sell(empty(), 1);
    Path early = backUp(store);
    Path archive = backUp(sell(store, 2));
    String hash = store.state().head().hash();
    sell(store, 1).commit(new OrderLogCommand.Archive(nowMs, 0, 9, hash));
    store.restart();
    store.execute("DELETE FROM archived_orders WHERE number = 2");

    OrderLog rebuilt = rebuild(archive, store.database(), store.files(-1, -1));

    assertEqual(rebuilt, store);
    assertThat(rebuilt.archiveSummary()).isEqualTo(store.state().archiveSummary());
    assertThatThrownBy(() -> rebuild(early, store.database(), store.files(-1, -1)))
        .hasMessageContaining("lacks archived orders");
  }

  @Test
  @DisplayName("A backup of another store, or from the other side of a restore, is refused")
  void refusesAnotherHistory() throws Exception {
    InstantLog store = sell(empty(), 1);
    Path common = backUp(store);
    buy(store, Uuids.fresh());
    store.restart();
    InstantLog restored = empty();
    restored.restore(common);
    Path foreign = backUp(sell(empty(), 1));

    assertOtherHistory(foreign, store.database(), store.files(-1, -1));
    assertOtherHistory(foreign, null, store.files(0, ALL));
    assertOtherHistory(backUp(store), restored.database(), store.files(-1, -1));
    assertOtherHistory(backUp(restored), store.database(), store.files(-1, -1));
    sell(restored, 2).restart();
    assertOtherHistory(backUp(store), restored.database(), store.files(-1, -1));
    assertOtherHistory(backUp(restored), store.database(), store.files(-1, -1));
    assertEqual(rebuild(common, restored.database(), restored.files(3, ALL)), restored);
  }

  private void assertOtherHistory(
      Path backup, @Nullable Database file, CheckedLogFiles.Intact log) {
    assertThatThrownBy(() -> rebuild(backup, file, log)).hasMessageContaining("another store");
  }

  @Test
  @DisplayName("A damaged backup is refused")
  void refusesADamagedBackup() throws Exception {
    InstantLog store = sell(empty(), 1);
    Path backup = backUp(store);
    Files.writeString(
        backup.resolve(BackupFiles.open(backup).manifest().orders().files().getFirst().name()),
        "x");

    assertThatThrownBy(() -> rebuild(backup, store.database(), store.files(0, ALL)))
        .hasMessageStartingWith("the backup is damaged")
        .hasMessageEndingWith(Rescues.OTHER_BACKUP);
  }
}
