package toystore.backup.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupNotes;
import toystore.backup.BackupUpdater;
import toystore.backup.RestorePoint;
import toystore.backup.RestorePointChoice;
import toystore.internal.codec.Sha256;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.WentBack;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.LossNote;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.Topology.Node;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.random.Seeds;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.TestStock;
import toystore.toyctl.cluster.ExitCode;

/** What an operator learns about sales that a store has lost, or that a restore drops. */
@Tag("slow")
class LostSalesTest extends FakeFollowedStore {
  private static List<String> dropped(CliHarness.Result restore, String column) throws IOException {
    return restore.json().get("dropped").findValuesAsString(column);
  }

  private BackupFiles at(String time) throws Exception {
    BackupDirectory place = openPlace();
    opened.add(place);
    return new RestorePointChoice(place)
        .choose(null, Instant.parse(time).toEpochMilli(), all -> all)
        .files();
  }

  @Test
  @DisplayName(
      "A store that was rolled back says what it lacks, until the operator accepts the loss")
  void wentBack() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 2);
    restore();
    RestorePoint lost = sell(updater, 3);
    Instant lastSale = Instant.ofEpochMilli(orders.getLast().placedAtMs());
    goBack(2, 1);
    place(4, "again");

    assertThat(backup("create").err())
        .contains("was rolled back or replaced", "3 sales for 47.97", "after " + lastSale)
        .contains(
            "backup create --stopped", "backup restore " + lost.name(), "backup compare --accept");
    assertThat(Files.readAllLines(cli.data.resolve("missing-sales-" + base(lost) + ".csv")))
        .hasSize(4);
    assertThat(cli.run("status", "-o", "json").json().at("/backup/failures/0").asString())
        .contains("3 sales");
    assertThat(cli.run("doctor").out()).containsPattern("backups +problem +.*3 sales");
    CliHarness.Result compared = backup("compare", "-o", "json");
    assertThat(compared.json().findValuesAsString("order")).containsExactly("2", "3", "4");
    assertThat(compared.exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);

    assertThat(journal.getLast().entry()).isEqualTo(new WentBack(2, false));
    assertThat(backup("compare", "--accept").exitCode()).isZero();
    assertThat(journal.getLast().entry()).isEqualTo(new WentBack(2, true));
    assertThat(backup("create").err()).doesNotContain("rolled back");
    assertThat(cli.run("status", "-o", "json").json().at("/backup/failures")).isEmpty();
  }

  /** A store that was rolled back, and has said so. */
  private void warnOfLoss() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 2);
    restore();
    sell(updater, 3);
    goBack(2, 1);
    assertThat(backup("compare").exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
    assertThat(goingBack().stopped()).isTrue();
  }

  /** Makes a backup that of a copy of the data directory, which runs beside the store. */
  private void moveToOtherPorts(BackupFiles backup) throws IOException {
    Path settings = requireNonNull(backup.settings());
    Path manifest = backup.directory().resolve(BackupFiles.MANIFEST);
    String hash = Sha256.hex(Files.readAllBytes(settings));
    Files.writeString(settings, "port-base: " + (cli.portBase - 1000));
    Files.writeString(
        manifest,
        Files.readString(manifest).replace(hash, Sha256.hex(Files.readAllBytes(settings))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"trial", "copy", "new store", "damage"})
  @DisplayName("Backups that prove no lost sale of this store warn, and do not stop it")
  void noProof(String why) throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 2);
    restore();
    switch (why) {
      case "trial" -> {
        append(new JournalEntry.Restored());
        append(new JournalEntry.Begun());
        place(3, "trial");
        var _ = create();
      }
      case "copy" -> {
        place(3, "copy");
        moveToOtherPorts(create());
      }
      case "damage" -> {
        RestorePoint damagedEnd = sell(updater, 1);
        sell(updater, 2);
        store(file(damagedEnd), new byte[9]);
      }
      default -> sell(updater, 3);
    }
    if (why.equals("new store")) {
      goBack(0, 0);
      append(new JournalEntry.Begun());
    } else {
      goBack(2, 1);
    }

    assertThat(backup("compare").exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
    assertThat(goingBack().stopped()).isFalse();
  }

  @Test
  @DisplayName(
      "One acceptance on a host without the backups ends the stop, and they cause no other")
  void acceptedElsewhere() throws Exception {
    warnOfLoss();
    Files.delete(LossNote.file(cli.data));

    cli.succeeds("backup", "compare", "--accept", "--dir=" + directory.resolve("none"));

    assertThat(backup("compare").err()).contains("3 sales");
    assertThat(goingBack().stopped()).isFalse();
  }

  @Test
  @DisplayName("A store that returns to the same old copy after an accepted loss stops again")
  void secondLoss() throws Exception {
    warnOfLoss();
    assertThat(backup("compare", "--accept").exitCode()).isZero();
    place(1, "since");
    assertThat(backup("create").exitCode()).isZero();
    goBack(2, 1);

    assertThat(backup("create").err()).contains("1 sale");
    assertThat(goingBack().stopped()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  @DisplayName("A restore without a name suggests the lost history, and not the stopped store's")
  void wayBack(int soldSince) throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 2);
    restore();
    RestorePoint lost = sell(updater, 3);
    goBack(2, 1);
    place(soldSince, "again");
    pause();
    assertThat(backup("create").err()).contains("rolled back");
    var _ = updater().copy();
    Files.move(cli.data, directory.resolve("stopped"));

    assertThat(backup("restore").err()).contains("backup restore " + lost.name());
  }

  @Test
  @DisplayName(
      "A continuous backup makes sales wait while no leader answers, and compares when one does")
  void followerOutlastsStore() throws Throwable {
    sell(updater(), 2);
    restore();
    Path pending = LossNote.pendingFile(cli.data);
    following(
        "--keep-for=30d",
        () -> {
          await().until(() -> !Files.exists(pending));
          for (boolean goesBack : List.of(false, true)) {
            synchronized (this) {
              leader = "none";
            }
            await().until(() -> Files.exists(pending));
            synchronized (this) {
              if (goesBack) {
                goBack(1, 1);
              }
              leader = "order-3";
            }
            await().until(() -> !Files.exists(pending));
            assertThat(goingBack().stopped()).isEqualTo(goesBack);
          }
        });
  }

  @Test
  @DisplayName("Only a comparison that reads rows prolongs the wait of the first sales")
  void keepsWaitFresh() throws Exception {
    sell(updater(), 2);
    restore();
    goBack(1, 1);
    BackupNotes notes = BackupNotes.ofCreate(cli.data, _ -> {});
    notes.expectComparison();
    Path pending = LossNote.pendingFile(cli.data);
    FileTime old = FileTime.fromMillis(1_000);
    Files.setLastModifiedTime(pending, old);

    notes.expectComparison();
    assertThat(Files.getLastModifiedTime(pending)).isEqualTo(old);
    assertThat(backup("compare").err()).contains("1 sale");
    assertThat(Files.getLastModifiedTime(pending)).isGreaterThan(old);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("An acceptance requires proofs and says so, unless a trial's backup was moved away")
  void acceptsTrial(boolean moved) throws Exception {
    sell(updater(), 2);
    restore();
    append(new JournalEntry.Restored());
    append(new JournalEntry.Begun());
    place(3, "trial");
    Path trial = create().directory();
    goBack(2, 1);
    String warning = backup("compare").err();
    if (moved) {
      Files.move(trial, directory.resolve("trial"));
    }

    String accepted = backup("compare", "--accept").succeeded().err();

    assertThat(backup("compare").exitCode()).isZero();
    assertThat(journal).hasSize(moved ? 1 : 2);
    assertThat(accepted.contains("order 2 or a later one needs its proof")).isEqualTo(!moved);
    assertThat(warning).contains("trial, move it away");
  }

  private boolean warns() {
    return BackupState.read(cli.data).loss() != null;
  }

  private CliHarness.Result createElsewhere() {
    CliHarness.Result result =
        cli.succeeds("backup", "create", "--dir=" + directory.resolve("second"));
    return result;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A warning whose backups are gone stays until the operator accepts the loss")
  void backupsGone(boolean newBackup) throws Exception {
    warnOfLoss();
    Files.move(backups(), directory.resolve("away"));
    if (newBackup) {
      assertThat(backup("create").err()).contains("rolled back");
    }
    createElsewhere();
    assertThat(backup("compare").err()).contains("3 sales", "no longer", "--accept");
    assertThat(warns()).isTrue();

    assertThat(cli.succeeds("backup", "compare", "--accept").err())
        .contains("no longer", "not mounted");
    assertThat(warns()).isFalse();
    assertThat(cli.run("backup", "compare", "--dir=" + directory.resolve("away")).err())
        .as("the backups were only out of sight")
        .contains("3 sales");
  }

  @Test
  @DisplayName("A disk that is known not to be mounted ends no warning, and the way out is named")
  void backupsUnmounted() throws Exception {
    warnOfLoss();
    Files.move(backups(), directory.resolve("away"));
    // Another file system, to which nothing is written.
    Files.createSymbolicLink(backups(), Path.of("/dev"));
    BackupNotes.ofCreate(cli.data, _ -> {}).expect(backups().toString());
    Files.delete(backups());

    CliHarness.Result refused = backup("compare", "--accept");

    assertThat(goingBack().stopped()).isFalse();
    assertThat(backup("compare", "--accept").exitCode()).isNotZero();
    assertThat(refused.err()).contains("not mounted", "delete " + LossNote.file(cli.data));
    assertThat(warns()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"restore", "accept"})
  @DisplayName("Sales that an operator has got on a list are no news in a second target")
  void secondPlace(String listedBy) throws Exception {
    BackupUpdater updater = updater();
    RestorePoint kept = sell(updater, 2);
    restore();
    sell(updater, 1);
    createElsewhere();
    sell(updater, 2);
    // The second target also has a backup that ends later, with a record that is no sale.
    append(new JournalEntry.Begun());
    createElsewhere();
    goBack(2, 1);
    if (listedBy.equals("restore")) {
      assertThat(dropped(restore(kept.name()), "order")).containsExactly("2", "3", "4");
      append(new JournalEntry.Restored());
    } else {
      assertThat(backup("compare", "--accept").err()).contains("3 sales");
    }

    assertThat(createElsewhere().err()).doesNotContain("rolled back");
    assertThat(warns()).isFalse();
  }

  @Test
  @DisplayName("A sale that only a second target has stops the store after a restore")
  void secondPlaceHasMore() throws Exception {
    BackupUpdater updater = updater();
    RestorePoint kept = sell(updater, 2);
    sell(updater, 1);
    place(1, "a");
    createElsewhere();
    assertThat(dropped(restore(kept.name()), "order")).containsExactly("2");
    goBack(2, 1);
    pause();
    append(new JournalEntry.Restored());

    assertThat(createElsewhere().err()).contains("rolled back");
    assertThat(goingBack().stopped()).as("the restore has not seen that target").isTrue();
  }

  /** Runs {@code backup follow} during some steps. */
  private CliHarness.Result following(String option, ThrowingCallable steps) throws Throwable {
    var command = new FutureTask<>(() -> backup("follow", "--every=10ms", option));
    Thread thread = Thread.ofPlatform().start(command);
    try {
      await().until(() -> command.isDone() || !BackupState.read(cli.data).followers().isEmpty());
      steps.call();
    } finally {
      thread.interrupt();
      thread.join();
    }
    assertThat(command.get().exitCode()).as(command.get().err()).isZero();
    return command.get();
  }

  @Test
  @DisplayName("A continuous backup with an age of zero warns, copies, and deletes nothing")
  void followerWithZeroAge() throws Throwable {
    List<Path> old = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      place(1, "a");
      old.add(create().directory());
    }
    restore();
    // After this record, the updater makes a new backup, and would then delete.
    append(new JournalEntry.Restored());

    assertThat(following("--keep-for=0d", () -> place(1, "a")).err()).contains("for ever");

    assertThat(read(find(null))).hasSize(4);
    assertThat(old).allMatch(Files::exists);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "A restored store has the nodes that have replaced others beside a continuous backup")
  void replacedNodes(boolean meanwhile) throws Throwable {
    sell(updater(), 1);
    restore();
    Node old = cli.config().node("frontend");
    Node successor = cli.config().topology().successor(old, "127.0.0.4");
    NodeChanges changes = NodeChanges.adding(successor).and(NodeChanges.removing(old));
    if (!meanwhile) {
      changes.recordIn(cli.data);
      place(1, "a");
    }
    following("--keep-for=30d", () -> changes.recordIn(cli.data));

    restore();

    assertThat(requireNonNull(RecordedSettings.read(cli.data)).nodes())
        .contains(successor)
        .doesNotContain(old);
  }

  @Test
  @DisplayName("A restore says if its settings can be from before the replacement of a host")
  void outdatedHosts() throws Exception {
    sell(updater(), 1);
    restore();
    Node old = cli.config().node("frontend");
    NodeChanges.adding(cli.config().topology().successor(old, "127.0.0.4")).recordIn(cli.data);
    String early = backup("create", "-o", "json").json().get("name").asString();
    place(1, "a");
    assertThat(backup("create").exitCode()).isZero();
    Path file = Files.writeString(directory.resolve("old.yaml"), "cache: {size: 7}");

    assertThat(restore().err()).doesNotContain("127.0.0.4");
    assertThat(restore("--config=" + file).err()).contains("127.0.0.4", "without --config");
    assertThat(restore(early).err()).contains("127.0.0.4", "replaced a host since");
  }

  @Test
  @DisplayName("A new store in the place of one with sales is a loss, and of one without is none")
  void replaced() throws Exception {
    assertThat(backup("create").exitCode()).isZero();
    for (int sales : List.of(0, 1)) {
      place(sales, "old");
      assertThat(backup("create").exitCode()).isZero();
      goBack(0, 0);
      pause();
      append(new JournalEntry.Begun());
      assertThat(backup("create").err().contains("1 sale for 15.99")).isEqualTo(sales == 1);
      assertThat(backup("compare").exitCode() == 0).isEqualTo(sales == 0);
    }
  }

  @Test
  @DisplayName(
      "Each restore lists the sales of the store as it last ran, and a trial changes nothing")
  void secondRestore() throws Exception {
    BackupUpdater first = updater();
    RestorePoint early = sell(first, 1);
    RestorePoint tooLate = sell(first, 1);
    RestorePoint abandoned = sell(first, 6);
    for (int trial = 0; trial < 2; trial++) {
      assertThat(dropped(restore(tooLate.name()), "order"))
          .containsExactly("2", "3", "4", "5", "6", "7");
    }
    goBack(2, 1);
    append(new JournalEntry.Restored());
    assertThat(backup("compare", "--accept").exitCode()).isZero();
    assertThat(abandoned.backup().directory().resolve("dropped")).doesNotExist();
    assertThat(backup("create").err()).as("a listed loss is no news").doesNotContain("rolled back");
    place(2, "since");
    RestorePoint since = updater().copy();

    assertThat(find(null).manifest().head().hasSameRows(since.head()))
        .as("the history that ran last")
        .isTrue();
    CliHarness.Result further = restore("--at", early.time());
    assertThat(dropped(further, "order")).containsExactly("1", "2", "3");
    assertThat(dropped(further, "backup")).containsOnly(since.name());
    assertThat(further.err())
        .contains(
            "no sales after " + Instant.ofEpochMilli(orders.getFirst().placedAtMs()),
            "ends at " + dropped(further, "time").getLast() + ", with " + since.name());
    assertThat(dropped(restore(abandoned.name()), "order")).containsExactly("2", "3");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  @DisplayName("A time after a restore means the restored store, also before its first backup")
  void timeAfterRestore(int mistakenSales) throws Exception {
    BackupUpdater first = updater();
    sell(first, 2);
    price(1);
    RestorePoint abandoned = sell(first, mistakenSales);
    String beforeRestore = pause();
    pause();
    goBack(2, 1);
    prices.clear();
    priceCents = 1599;
    append(new JournalEntry.Restored());
    append(new JournalEntry.Begun());
    place(2, "since");
    String time = pause();
    pause();
    place(1, "since");
    var _ = updater().copy();

    BackupFiles files = at(time);
    assertThat(read(files)).isEqualTo(orders.subList(0, 4));
    assertThat(files.products().getFirst().priceCents()).isEqualTo(1599);
    assertThat(files.manifest().changes().count()).isZero();
    assertThat(find(BackupDirectory.name(files)).manifest()).isEqualTo(files.manifest());
    assertThat(BackupDirectory.name(at(beforeRestore))).isEqualTo(abandoned.name());
  }

  @Test
  @DisplayName("A history whose loss was accepted is restored only by its name")
  void acceptedLoss() throws Exception {
    RestorePoint lost = sell(updater(), 2);
    goBack(1, 1);
    assertThat(backup("compare", "--accept").err()).contains("backup create");

    assertThat(backup("restore").err()).contains("has given up", "backup restore " + lost.name());
    assertThat(cli.data).doesNotExist();
  }

  @Test
  @DisplayName("A host that sells on after its history was given up is noticed")
  void oldHostReturns() throws Exception {
    BackupUpdater oldHost = updater();
    RestorePoint kept = sell(oldHost, 1);
    sell(oldHost, 1);
    restore(kept.name());
    sell(oldHost, 1);
    goBack(1, 1);
    append(new JournalEntry.Restored());

    assertThat(backup("create").err()).contains("2 sales for 31.98");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "A continuous backup that is stopped after a failed round copies once more, or else fails")
  void lastCopy(boolean recovers) throws Exception {
    sell(updater(), 1);
    restore();
    place(3, "a");
    damaged.putAll(Map.of("order-1", 2, "order-2", 2, "order-3", 2));
    var stopped = new FutureTask<>(() -> backup("follow", "--every=1d"));
    Thread thread = Thread.ofPlatform().start(stopped);
    await()
        .until(() ->
            BackupState.read(cli.data).followers().stream()
                .anyMatch(note -> note.failure() != null));
    if (recovers) {
      damaged.clear();
    }
    thread.interrupt();

    assertThat(stopped.get().exitCode())
        .as(stopped.get().err())
        .isEqualTo(recovers ? ExitCode.OK : ExitCode.FAILED);
    assertThat(read(find(null))).hasSize(recovers ? 4 : 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A time within an increment, or between two backups, keeps all that came before it")
  void withinPause(boolean followed) throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    place(5, "a");
    String time = pause();
    pause();
    price(1);
    place(2, "a");
    if (followed) {
      var _ = updater.copy();
    } else {
      assertThat(backup("create").exitCode()).isZero();
    }

    BackupFiles files = at(time);
    assertThat(read(files)).isEqualTo(orders.subList(0, 6));
    assertThat(files.products())
        .containsExactly(TestStock.plain(product, 1599, STOCKED, STOCKED - 6, 0, 6, 9));
    assertThat(find(BackupDirectory.name(files)).manifest()).isEqualTo(files.manifest());
    CliHarness.Result result = restore("--at", time);
    assertThat(dropped(result, "order")).containsExactly("6", "7");
    assertThat(result.err()).doesNotContain("from before --at");
  }

  @Test
  @DisplayName(
      "If a product changed on both sides of a time, the restore says that it drops earlier sales")
  void changedTwice() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    place(1, "a");
    pause();
    price(1);
    place(2, "a");
    String time = pause();
    pause();
    price(2);
    var _ = updater.copy();

    assertThat(at(time).products().getFirst().priceCents()).isEqualTo(1599);
    CliHarness.Result result = restore("--at", time);
    assertThat(dropped(result, "order")).containsExactly("2", "3");
    assertThat(result.err()).contains("2 lines from before --at");
  }

  @Test
  @DisplayName(
      "A time is read as the lists and the pages show it: to the second, and in the store's zone")
  void shownTimes() throws Exception {
    place(1, "a");
    BackupFiles made = create();
    assertThat(backup("restore", "--at", made.manifest().created()).exitCode()).isZero();

    ZoneId zone = ZoneId.of("Pacific/Kiritimati");
    Path manifest = made.directory().resolve(BackupFiles.MANIFEST);
    String settings = Files.readString(requireNonNull(made.settings())) + "zone: " + zone + "\n";
    Files.writeString(
        manifest,
        Files.readString(manifest)
            .replace(
                requireNonNull(made.manifest().settings()).sha256(),
                BackupFiles.writeSettings(made.directory(), settings).sha256()));
    String onPage =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
            .format(Instant.parse(made.manifest().created()).atZone(zone));
    assertThat(restore("--at", onPage).err()).contains("+14:00 in the store's zone");
  }

  @Test
  @DisplayName(
      "No flipped bit in a full backup costs its increments while the one before has the rows")
  void flippedBit() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 3);
    price(1);
    RestorePoint old = sell(updater, 4);
    assertThat(backup("create").exitCode()).isZero();
    RestorePoint nightly = sell(updater, 1);
    assertThat(base(nightly)).isNotEqualTo(base(old));
    Random random = Seeds.random();
    List<Path> files;
    files =
        FileTrees.children(nightly.backup().directory()).stream()
            .filter(Files::isRegularFile)
            .filter(file -> !file.endsWith("README.txt"))
            .sorted()
            .toList();
    for (Path file : files) {
      byte[] intact = Files.readAllBytes(file);
      for (int round = 0; round < Integer.getInteger("repetitions", 1) * 8; round++) {
        byte[] content = intact.clone();
        content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
        Files.write(file, content);
        assertHasAll(null);
      }
      Files.write(file, intact);
    }
    assertThat(told)
        .anyMatch(text -> text.contains("is damaged") && text.contains("taken from " + old.name()));
  }
}
