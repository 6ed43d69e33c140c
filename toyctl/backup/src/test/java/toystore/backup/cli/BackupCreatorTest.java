package toystore.backup.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.internal.message.NodeDetails;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.journal.JournalEntry;
import toystore.runtime.cluster.NodeSettings;
import toystore.settings.StoreConfig;
import toystore.tests.support.files.FileTrees;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.TestStock;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** What a backup contains, and where it takes it from. */
@Tag("slow")
class BackupCreatorTest extends FakeBackupSource {
  @Test
  @DisplayName("Only its owner can read a backup, or a file that is copied out of it")
  void onlyTheOwnerReads() throws IOException, InterruptedException {
    place(7, "a");
    fence = 7;

    for (Path file : FileTrees.paths(create().directory())) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .as(file.toString())
          .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
    }
  }

  @Test
  @DisplayName("A backup contains the orders before the fence, and the stock after these orders")
  void containsOneMoment() throws IOException, InterruptedException {
    place(12, "a");
    fence = 11;

    BackupFiles backup = create();

    assertThat(backup.manifest().format()).as("one that release 1.1.0 refuses").isGreaterThan(3);
    assertThat(read(backup)).isEqualTo(orders.subList(0, 11));
    assertThat(backup.products())
        .containsExactly(TestStock.plain("Tux", 1599, STOCKED, STOCKED - 11, 0, 11, 9));
    List<ProductChangeLine> changes;
    try (ChangesFile file = backup.changes()) {
      changes = file.nextPage();
    }
    assertThat(changes)
        .extracting(ProductChangeLine::recorded)
        .containsExactly(
            new ProductChanges.Recorded(
                0,
                7,
                "ada",
                new ProductChanges.Change(ProductChanges.Action.PRICE, "Tux", 1599, 0),
                9,
                false));
    BackupManifest.Orders described = backup.manifest().orders();
    assertThat(described.count()).isEqualTo(11);
    assertThat(described.hash()).isEqualTo(orders.get(10).hash());
    assertThat(described.files())
        .extracting(BackupManifest.OrderFile::count)
        .containsExactly(5L, 5L, 1L);
  }

  @Test
  @DisplayName("A backup takes archived orders from the archive or an earlier backup, or fails")
  void containsArchivedOrders() throws IOException, InterruptedException {
    place(19, "a");
    fence = 6;
    var _ = create();
    fence = 14;
    BackupFiles archive = create("archive");
    archived = 12;
    fence = 19;

    BackupFiles fromArchive = create();
    Files.writeString(archive.directory().resolve("orders-000000000000.csv.gz"), "damaged");
    BackupFiles fromBackup = create();

    assertThat(read(fromArchive)).isEqualTo(orders);
    assertThat(read(fromBackup)).isEqualTo(orders);
    assertThat(fromArchive.products().getFirst().sold()).isEqualTo(19);
    assertThatThrownBy(() -> create("other")).hasMessageContaining("no intact copy");
  }

  @Test
  @DisplayName("A later backup copies only orders that are in no full file, and is complete")
  void reusesFullFiles() throws IOException, InterruptedException {
    place(12, "a");
    fence = 12;
    BackupFiles first = create();
    place(5, "a");
    fence = 17;
    BackupFiles second = create();

    assertThat(read(second)).isEqualTo(orders);
    assertThat(second.products().getFirst().sold()).isEqualTo(17);
    // The request after order 10 compares the last order of the first backup with the store.
    assertThat(requested).contains(9L, 10L).allMatch(after -> after >= 9);
    Path file = Path.of(first.manifest().orders().files().getFirst().name());
    assertThat(
            Files.isSameFile(first.directory().resolve(file), create().directory().resolve(file)))
        .isTrue();

    // A damaged file is copied again.
    Files.write(first.directory().resolve(file), new byte[] {1});
    Files.write(second.directory().resolve(file), new byte[] {1});
    BackupFiles third = create();
    assertThat(read(third)).isEqualTo(orders);
    assertThat(third.products().getFirst().sold()).isEqualTo(17);
  }

  @Test
  @DisplayName("A backup of a store with another history reuses nothing")
  void doesNotMixHistories() throws IOException, InterruptedException {
    place(12, "a");
    fence = 12;
    var _ = create();
    orders.clear();
    place(14, "b");
    fence = 14;

    assertThat(read(create())).isEqualTo(orders);
  }

  @Test
  @DisplayName("If a replica fails, another one provides the orders")
  void usesAnotherReplica() throws IOException, InterruptedException {
    place(12, "a");
    fence = 12;
    broken = "order-1";

    assertThat(read(create())).isEqualTo(orders);
    // Now an earlier backup exists, with which the store is compared.
    assertThat(read(create())).isEqualTo(orders);
  }

  @Test
  @DisplayName("If an order is missing or was not in stock, no backup is created")
  void refusesInconsistentStores() throws IOException, InterruptedException {
    place(3, "a");
    fence = 4;
    assertThatThrownBy(this::create)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("lacks order 3")
        .hasMessageContaining("no backup was created in " + directory.resolve("backups"));
    place((int) STOCKED, "a");
    fence = orders.size();
    assertThatThrownBy(this::create)
        .isInstanceOf(ToyctlException.class)
        .hasMessageContaining("Tux was stocked 100 times, but 103 units were sold");

    CliHarness.Result listed =
        cli.run("backup", "list", "--dir", directory.resolve("backups").toString(), "-o", "json");
    assertThat(listed.json()).isEmpty();
  }

  @Test
  @DisplayName(
      "A backup has the settings with which the nodes run, each from the role that uses it")
  void containsRunningSettings() throws IOException, InterruptedException {
    Map<String, Map<String, String>> running =
        Map.of(
            "catalog", Map.of("catalog.restock-to", "0", "security.anonymous", "buy"),
            "frontend", Map.of("catalog.restock-to", "7", "security.anonymous", "read"));
    for (String node : running.keySet()) {
      Reply settings = Reply.ok(new NodeSettings(requireNonNull(running.get(node)), null));
      servers.put(
          node + " observe",
          new FakeServer(cli.config().observePort(cli.config().node(node)), _ -> settings));
    }

    CliHarness.Result result = cli.run("backup", "create", "-o", "json");

    BackupFiles backup = BackupFiles.open(Path.of(result.json().get("directory").asString()));
    assertThat(StoreConfig.loadOnly(requireNonNull(backup.settings())).sharedValues())
        .containsEntry("catalog.restock-to", "0")
        .containsEntry("security.anonymous", "read");
    assertThat(result.err()).contains("the nodes differ in catalog.restock-to");
  }

  @Test
  @DisplayName("Archiving writes and drops nothing if a disk is too full for all its replicas")
  void archivingNeedsSpace() {
    place(3, "a");
    fence = 3;
    storage = new NodeDetails.Storage(100 << 20, 0, 500 << 20);

    CliHarness.Result result = cli.run("archive", "create", "--keep=1").exitedWith(ExitCode.FAILED);

    assertThat(result.err()).contains("needs 600 MiB", "order-2", "500 MiB are free");
    assertThat(directory.resolve("data-archive")).doesNotExist();
  }

  @Test
  @DisplayName("Commands on a running store take its own newest backup, whatever the others are")
  void runningStoreChoosesItsOwnBackup() throws IOException, InterruptedException {
    place(3, "a");
    fence = 3;
    Path own = create().directory();
    Files.move(own, own.resolveSibling("0-own"));
    orders.clear();
    place(4, "b");
    fence = 4;
    var _ = create();
    orders.clear();
    place(5, "a");
    String backups = directory.resolve("backups").toString();

    assertThat(cli.run("archive", "check", "--archive", backups, "-o", "json").out())
        .contains("0-own");
    assertThat(cli.run("backup", "restore", "--catalog", "--dir", backups).out())
        .contains("products from 0-own");
  }

  @Test
  @DisplayName("A restore never replaces a store")
  void restoreReplacesNothing() throws IOException, InterruptedException {
    var _ = create();
    Path order = Files.createDirectories(cli.data.resolve("order-1")).resolve("orders.mv.db");
    Files.writeString(order, "some");

    CliHarness.Result result =
        cli.run("backup", "restore", "--dir", directory.resolve("backups").toString())
            .exitedWith(ExitCode.IN_USE);

    assertThat(result.err()).contains("it contains order-1/orders.mv.db");
    assertThat(order).hasContent("some");

    // A data directory can be a symbolic link, and can contain symbolic links to other disks.
    Path link = Files.createSymbolicLink(directory.resolve("link"), cli.data);
    Path partly = Files.createDirectories(directory.resolve("partly"));
    Files.createSymbolicLink(partly.resolve("order-1"), cli.data.resolve("order-1"));
    for (Path data : List.of(link, partly)) {
      CliHarness.plain(
              "backup",
              "restore",
              "--data",
              data.toString(),
              "--dir",
              directory.resolve("backups").toString())
          .exitedWith(ExitCode.IN_USE);
      assertThat(order).hasContent("some");
    }
  }

  @Test
  @DisplayName("A later backup asks the store only for records that are in no full file")
  void reusesTheJournal() throws IOException, InterruptedException {
    IntStream.range(0, 12).forEach(_ -> append(new JournalEntry.Begun()));
    var _ = create();
    IntStream.range(0, 5).forEach(_ -> append(new JournalEntry.Begun()));

    BackupFiles second = create();

    assertThat(requested).isNotEmpty().allMatch(after -> after >= 9);
    assertThat(records(second)).isEqualTo(journal);

    journal.subList(7, 17).clear();
    IntStream.range(0, 12).forEach(_ -> append(new JournalEntry.Restored()));
    assertThat(records(create())).as("the same orders with another journal").isEqualTo(journal);
  }

  @Test
  @DisplayName("A backup has no price that was set after an order which it lacks")
  void hasNoLaterChange() throws IOException, InterruptedException {
    duringBackup =
        () -> {
          if (orders.isEmpty()) {
            place(1, "a");
            priceCents = 5;
          }
        };

    assertThat(read(create())).hasSize(1);
  }
}
