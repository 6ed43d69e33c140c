package toystore.backup.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.backup.BackupNotes;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.CopyNote;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.ClusterFile;

/** What {@code status} and {@code doctor} say about backups. */
@Tag("slow")
class BackupAgeTest extends FakeBackupSource {
  @BeforeEach
  void claimDirectory() throws IOException {
    ClusterFile.claim(Files.createDirectories(cli.data), cli.config());
  }

  private JsonNode status() {
    return cli.run("status", "-o", "json").json().path("backup");
  }

  private static long hoursAgo(long hours) {
    return Instant.now().minus(Duration.ofHours(hours)).toEpochMilli();
  }

  private static BackupState.Job good(String backup, long hours) {
    return new BackupState.Job(backup, hoursAgo(hours), null, null, List.of());
  }

  @Test
  @DisplayName("status tells of the last good backup and a later failure, without their directory")
  void ageAndFailure() throws IOException {
    int exitCode = cli.run("status").exitCode();
    JsonNode made = backup("create", "-o", "json").json();
    assertThat(cli.run("doctor").out()).containsPattern("backups +ok +the last good backup is ");
    fence = 1;
    backup("create");
    DurableFiles.deleteTree(backups());

    assertThat(status().path("directory")).isEqualTo(made.get("directory"));
    assertThat(status().path("created")).isEqualTo(made.get("created"));
    assertThat(cli.run("status").out()).contains("the last backup failed", "lacks order 0");
    cli.run("status").exitedWith(exitCode);
    assertThat(cli.run("doctor").out()).containsPattern("backups +warning");
    fence = 0;
    backup("create");
    assertThat(status().get("failures")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"25, false", "27, true", "-9000, true"})
  @DisplayName("A backup is overdue after 26 hours, and a date in the future does not hide that")
  void overdue(long hours, boolean overdue) throws IOException {
    Files.write(BackupState.createFile(cli.data), Json.toJson(good("/b", hours)));

    assertThat(status().get("overdue").asBoolean()).isEqualTo(overdue);
  }

  @Test
  @DisplayName("Jobs that never end are reported, although none has ever succeeded")
  void neverEnds() {
    for (BackupNotes notes :
        List.of(BackupNotes.ofCreate(cli.data, _ -> {}), BackupNotes.ofCheck(cli.data, _ -> {}))) {
      assertThatThrownBy(() ->
              notes.attempt(() -> {
                throw new InterruptedException();
              }))
          .isInstanceOf(InterruptedException.class);
    }

    BackupState state = BackupState.read(cli.data);
    assertThat(cli.run("status").out())
        .contains("no good backup is known")
        .doesNotContain("overdue", "check failed");
    assertThat(state.ageSeconds(hoursAgo(-27)) / 3600).isBetween(27.0, 28.0);
    assertThat(state.checkFailure(hoursAgo(-27))).contains("has not finished");
  }

  @Test
  @DisplayName("The newest backup of all hosts counts, and so does a failed check on any host")
  void otherHost() throws IOException {
    Files.write(BackupState.createFile(cli.data), Json.toJson(good("/here", 90)));
    var failed = new BackupState.Job(null, null, 1L, "a bad file", List.of());
    Reply state = Reply.ok(new BackupState(good("/there", 3), failed, List.of(), null));
    servers.put(
        "observe",
        new FakeServer(cli.config().observePort(cli.config().node("order-2")), _ -> state));

    assertThat(cli.run("status").out())
        .contains("3 hours old (/there)", "check failed: a bad file")
        .doesNotContain("overdue");
  }

  @Test
  @DisplayName("If no host knows of backups, one is overdue when the store has run for 26 hours")
  void nobodyKnows() {
    assertThat(cli.run("status").out()).doesNotContain("backup");
    uptimeS = 27 * 3600;
    assertThat(cli.run("status").out()).contains("a backup is overdue: no good backup is known");
  }

  @Test
  @DisplayName("A check takes the store's own backup among others, and status tells if it fails")
  void failedCheck() throws Exception {
    place(1, "a");
    Path own = Path.of(backup("create", "-o", "json").json().get("directory").asString());
    orders.clear();
    place(2, "another store");
    var _ = create();
    Files.writeString(own.resolve("settings.yaml"), "");

    cli.run("backup", "check", "--dir=mistyped");
    assertThat(status().get("failures")).isEmpty();
    assertThat(backup("check").exitCode()).isEqualTo(ExitCode.FAILED);
    backup("create");
    assertThat(cli.run("status").out()).contains("the last backup check failed: " + own);
  }

  @Test
  @DisplayName("A restored store has the age of its backup, and a wiped one has none")
  void afterRestore() {
    JsonNode made = backup("create", "-o", "json").json();
    closeStore();
    cli.succeeds("down", "--wipe", "--yes");
    assertThat(cli.run("status").out()).doesNotContain("backup");

    backup("restore");

    assertThat(status().path("created")).isEqualTo(made.get("created"));
  }

  @Test
  @DisplayName("No backup goes to the store's disk because another disk is no longer mounted")
  void unmounted() throws IOException {
    // Another file system, to which nothing is written.
    Files.createSymbolicLink(backups(), Path.of("/dev"));
    BackupNotes.ofCreate(cli.data, _ -> {}).expect(backups().toString());
    Files.delete(backups());
    cli.succeeds("backup", "create");

    assertThat(backup("create").err()).contains("not mounted");
    assertThat(backup("create", "--stopped").err()).contains("not mounted");
    assertThat(backups()).doesNotExist();
  }

  @Test
  @DisplayName("status says how far each copy is behind, and no archive overtakes one")
  void followers() {
    place(5, "a");
    BackupNotes notes = BackupNotes.ofCreate(cli.data, _ -> {});
    notes.note(new CopyNote("s3://near", 3_600_000, System.currentTimeMillis(), 99, null));
    assertThat(cli.run("status").out()).containsPattern("the copy in s3://near is \\d+ s behind");
    assertThat(status().get("overdue").asBoolean()).isFalse();

    CopyNote late = new CopyNote("/far", 1_000, hoursAgo(1), 2, null);
    notes.note(late);

    assertThat(status().get("overdue").asBoolean()).isTrue();
    assertThat(cli.run("status").out())
        .contains("the copy in /far is not up to date", late.fileName());
    assertThat(cli.run("archive", "create", "--keep=1", "--timeout=1").err())
        .contains("the copy in /far has only 2 orders");
    assertThat(directory.resolve("data-archive")).doesNotExist();
  }
}
