package toystore.backup.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.backup.BackupUpdater;
import toystore.backup.RestorePoint;
import toystore.internal.stored.backup.BackupManifest.OrderFile;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.LoggedOrder;
import toystore.protocol.api.CallOffState;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.DataWipe;

/** Follows fake replicas into a directory, one round at a time. */
@Tag("slow")
class BackupUpdaterTest extends FakeFollowedStore {
  @Test
  @DisplayName(
      "Each round adds what is new; an idle one writes nothing, and only glances at the store")
  void follows() throws Exception {
    product = "\"}\u2028{,🎫";
    price(1);
    BackupUpdater updater = updater();
    sell(updater, 7);
    LongStream.range(2, 7).forEach(this::price);
    append(new JournalEntry.Begun());
    RestorePoint last = sell(updater, 4);
    paths.clear();

    assertThat(updater.copy().name()).isEqualTo(last.name());
    assertThat(paths).containsExactly("GET /head?glance", "GET /edits?glance");
    assertThat(updater().copy().name()).as("after a crash").isEqualTo(last.name());
    assertHasAll(null);
    assertThat(read(find(base(last)))).hasSize(7);
    assertThat(backup("list").out()).contains(last.name(), last.time());
    assertThat(told).allMatch(text -> text.contains("reports its settings"));
  }

  @Test
  @DisplayName(
      "A restore point has each order from before its prices, and endless edits do not stop it")
  void consistent() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    afterHead =
        () -> {
          if (prices.size() < 2) {
            place(1, "a");
            price(prices.size() + 1L);
          }
        };
    sell(updater, 1);
    assertHasAll(null);

    TestClock clock = requireNonNull(TestClock.current());
    afterHead =
        () -> {
          price(9);
          clock.advance(Duration.ofMillis(200));
        };
    sell(updater, 1);
    assertHasAll(null);
  }

  @Test
  @DisplayName("The continuous backup outlasts a failover, and copies no damaged row")
  void failures() throws Exception {
    BackupUpdater updater = updater();
    RestorePoint first = sell(updater, 3);
    leader = "none";
    assertThatThrownBy(() -> sell(updater, 2)).hasMessageContaining("no leader answers");
    leader = "order-1";
    process = new UUID(2, 2);
    damaged.putAll(Map.of("order-1", 4, "order-2", 4, "order-3", 4));
    assertThatThrownBy(updater::copy).hasMessageContaining("no intact copy of order 4");
    damaged.remove("order-2");

    assertThat(updater.copy().name()).isEqualTo(base(first) + "+2");
    assertHasAll(null);
  }

  @Test
  @DisplayName("Two continuous backups write one history, and overwrite nothing")
  void twoFollowers() throws Exception {
    List<BackupUpdater> both = List.of(updater(), updater());
    Map<String, byte[]> written = new HashMap<>();
    for (int round = 0; round < 6; round++) {
      price(round + 1L);
      String file = file(sell(both.get(round % 2), 2));
      written.put(file, load(file));
    }

    assertThat(written).hasSize(6);
    for (var piece : written.entrySet()) {
      assertThat(load(piece.getKey())).isEqualTo(piece.getValue());
    }
    assertHasAll(null);
  }

  @Test
  @DisplayName("A restored store and the old host keep their histories apart, and a restore asks")
  void forks() throws Exception {
    BackupUpdater oldHost = updater();
    sell(oldHost, 1);
    RestorePoint lost = sell(oldHost, 2);
    append(new JournalEntry.Restored());
    place(2, "restored");
    process = new UUID(2, 2);
    RestorePoint restored = updater().copy();
    assertThat(base(restored)).isNotEqualTo(base(lost));
    assertHasAll(null);
    List<LoggedOrder> ofRestored = List.copyOf(orders);

    journal.removeLast();
    orders.subList(3, 5).clear();
    process = new UUID(3, 3);
    RestorePoint returned = sell(oldHost, 4);

    assertThat(base(returned)).isEqualTo(base(lost));
    assertHasAll(returned.name());
    assertThat(read(find(restored.name()))).isEqualTo(ofRestored);
    assertThat(backup("restore").err())
        .contains("lacks data of", restored.name(), "backup restore " + returned.name());
    assertThat(cli.data).doesNotExist();
  }

  @Test
  @DisplayName(
      "A catalog that was rolled back gets a new full backup, even with as many changes again")
  void restoredCatalog() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    price(1);
    RestorePoint before = sell(updater, 1);
    prices.clear();
    changedMs++;
    price(2);
    process = new UUID(2, 2);

    assertThat(base(sell(updater, 1))).isNotEqualTo(base(before));
    assertHasAll(null);
  }

  @Test
  @DisplayName("A restore of an earlier time lists what it drops, also from a later backup")
  void earlierTime() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    RestorePoint wanted = sell(updater, 2);
    var start = new PoolCalledOff.Start(1, true, 0, 0);
    append(
        new PoolCalledOff(
            "Hall", journal.size(), CallOffState.RUNNING, start, CallOffChoices.NONE, false));
    append(new PaidOut(new RequestKey(process, process), 0, 250, "cash", null));
    price(1);
    sell(updater, 1);
    assertThat(backup("create").exitCode()).isZero();
    assertThat(base(sell(updater, 2))).isNotEqualTo(base(wanted));

    for (String wrong :
        List.of("2001-01-01T00:00Z", "2999-01-01T00:00Z", "none", "2020-02-30T00:00")) {
      assertThat(backup("restore", "--at", wrong).exitCode()).as(wrong).isEqualTo(ExitCode.USAGE);
    }
    assertThat(backup("restore", base(wanted) + "+4").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(cli.data).doesNotExist();
    CliHarness.Result result = backup("restore", "--at", wanted.time(), "-o", "json");

    assertThat(result.err())
        .contains("drops 3 sales for 47.97 and 0 refunds", "1 payout for 2.50", "call-off of Hall")
        .doesNotContain("toystore-backup-files");
    assertThat(result.json().at("/backup/directory").asString())
        .isEqualTo(address() + "/" + wanted.name());
    assertThat(result.json().get("dropped").findValuesAsString("order"))
        .containsExactly("0", "3", "4", "5");
    assertThat(Files.readAllLines(cli.data.resolve(DataWipe.DROPPED_SALES))).hasSize(5);
    assertThat(find(wanted.name()).products().getFirst().priceCents()).isEqualTo(1599);
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "flipped", "cut", "swapped", "last"})
  @DisplayName(
      "A bad increment stops a restore, which names it, and a new full backup is made next")
  void badPiece(String fault) throws Exception {
    BackupUpdater updater = updater();
    RestorePoint intact = sell(updater, 1);
    String bad = file(sell(updater, 1));
    if (!fault.equals("last")) {
      sell(updater, 1);
    }
    updater.close();
    byte[] content = load(bad);
    switch (fault) {
      case "missing" -> delete(bad);
      case "cut" -> store(bad, Arrays.copyOf(content, content.length - 1));
      case "swapped" -> store(bad, load(file(intact)));
      default -> {
        content[content.length / 2] ^= 1;
        store(bad, content);
      }
    }

    CliHarness.Result refused = backup("restore");

    assertThat(refused.err()).contains(address() + "/" + bad, "backup restore " + intact.name());
    assertThat(refused.exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
    assertThat(cli.data).doesNotExist();
    assertThat(read(find(intact.name()))).hasSize(1);
    awaitNewBase(updater(), intact);
    assertHasAll(null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/products.csv", "/pieces", "/pieces/000000/000000001.jsonl.gz"})
  @DisplayName("A continuous backup notices that its files are gone, and makes a new full backup")
  void deleted(String part) throws Exception {
    BackupUpdater updater = updater();
    RestorePoint first = sell(updater, 2);
    sell(updater, 1);
    delete(base(first) + part);
    place(1, "a");

    awaitNewBase(updater, first);
    assertHasAll(null);
  }

  @Test
  @DisplayName(
      "Increments are joined without the store, and a backup with a kept restore point stays")
  void joins() throws Exception {
    BackupUpdater updater = updater(3);
    sell(updater, 6);
    price(3);
    sell(updater, 6);
    RestorePoint third = sell(updater, 1);
    requested.clear();

    RestorePoint joined = awaitNewBase(updater, third);

    assertThat(requested).allMatch(after -> after == 11 || after == -1);
    assertThat(joined.backup().manifest().orders().files())
        .map(OrderFile::count)
        .containsExactly(5L, 5L, 3L);
    assertHasAll(base(joined));
    assertThat(backup("create", "--keep-for=1h", "--keep-at-least=1").out())
        .doesNotContain("deleted");
    assertThat(backup("create", "--keep-for=1ms").out())
        .contains("old backup " + base(third), "old backup " + base(joined));
    assertThat(backup("list", "-o", "json").json()).hasSize(2);
    sell(updater, 1);
    assertHasAll(null);
  }

  @Test
  @DisplayName("An old backup stays for its young increments")
  void youngPieces() throws Exception {
    String young = base(sell(updater(), 1));
    String old = "20010101-000000-000";
    Files.createDirectories(backups().resolve(old + "/pieces/000000"));
    for (String file : List.of("manifest.json", "pieces/000000/000000001.jsonl.gz")) {
      store(old + "/" + file, load(young + "/" + file));
    }

    assertThat(backup("create", "--keep-for=1h", "--keep-at-least=1").out())
        .contains("created")
        .doesNotContain("deleted");
    delete(old + "/pieces");
    assertThat(backup("create", "--keep-for=1h", "--keep-at-least=1").out())
        .contains("deleted the old backup " + old);
  }
}
