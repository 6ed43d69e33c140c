package toystore.backup.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupUpdater;
import toystore.backup.RestorePoint;
import toystore.internal.http.ApiPaths;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.CallOffState;
import toystore.tests.support.files.FileTrees;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.cluster.ExitCode;

/**
 * Which backups stop the sales of a store that lacks their rows, and which only cause a warning.
 */
class ProofOfLossTest extends FakeFollowedStore {
  /** Whether the followers fall silent when the comparison comes to the restores. */
  private volatile boolean silentAfterRestores;

  private volatile boolean silent;
  private volatile boolean withoutOrders;

  @Override
  synchronized Reply answer(String node, Request request) {
    silent |= silentAfterRestores && request.path().equals(ApiPaths.RESTORES);
    return (silent && !node.equals(leader)) || (withoutOrders && request.path().equals("/log"))
        ? Reply.problem(500, "busy")
        : super.answer(node, request);
  }

  private void payOut() {
    UUID key = new UUID(1, journal.size());
    append(new PaidOut(new RequestKey(key, key), 0, 100, "cash", null));
  }

  private void beginAgain() {
    pause();
    append(new JournalEntry.Restored());
    append(new JournalEntry.Begun());
    pause();
  }

  /** Returns the warning of a comparison that finds something missing. */
  private String compare() {
    CliHarness.Result result = backup("compare");
    assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.VERIFICATION_FAILED);
    return result.err();
  }

  @ParameterizedTest
  @ValueSource(strings = {"payout", "call-off"})
  @DisplayName("A loss without an order stops the store, and later order numbers count as reused")
  void noOrderLost(String lost) throws Exception {
    place(2, "a");
    if (lost.equals("payout")) {
      payOut();
    } else {
      var start = new PoolCalledOff.Start(1, true, 0, 0);
      var choices = new CallOffChoices(List.of(), null);
      append(new PoolCalledOff("Gala", 1, CallOffState.DONE, start, choices, false));
    }
    var _ = create();
    goBack(2, 1);

    compare();
    assertThat(journal.getLast().entry()).isEqualTo(new WentBack(2, false));
    backup("compare", "--accept").succeeded();
    assertThat(journal.getLast().entry()).isEqualTo(new WentBack(2, true));
  }

  @ParameterizedTest
  @CsvSource({"same directory, true", "trial, false", "accepted, false", "new store, false"})
  @DisplayName("A copy from before a restore stops if the restored store has sold in its directory")
  void oldCopyReturns(String story, boolean stops) throws Exception {
    place(2, "a");
    beginAgain();
    place(3, "restored");
    Path data = story.equals("trial") ? directory.resolve("trial") : cli.data;
    new CliHarness(data, cli.portBase).succeeds("backup", "create", "--dir=" + backups());
    goBack(2, 1);
    pause();
    if (story.equals("accepted")) {
      append(new WentBack(2, true));
    } else if (story.equals("new store")) {
      goBack(0, 0);
      append(new JournalEntry.Begun());
    }

    compare();
    assertThat(goingBack().stopped()).isEqualTo(stops);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"unseen, true", "recovered since, false", "accepted before, false", "trial, false"})
  @DisplayName("A restore covers no backup that it has not seen, but any other rescue does")
  void unseenByRestore(String story, boolean stops) throws Exception {
    place(2, "a");
    var _ = create();
    Path hidden = null;
    if (story.equals("trial")) {
      // The original sells on, on another machine that has the same addresses.
      restore();
      pause();
      place(1, "a");
      var _ = create();
    } else {
      place(1, "a");
      hidden = create("hidden").directory();
      goBack(2, 1);
      if (story.equals("accepted before")) {
        pause();
        append(new WentBack(2, true));
        var _ = create();
      }
      restore();
    }
    goBack(2, journal.size());
    beginAgain();
    if (story.equals("recovered since")) {
      beginAgain();
    }
    if (hidden != null) {
      Files.move(hidden, backups().resolve(hidden.getFileName()));
    }

    compare();
    assertThat(goingBack().stopped()).isEqualTo(stops);
  }

  @Test
  @Tag("slow")
  @DisplayName("The backup of a trial that the restore has seen stops nothing")
  void trialSeenByRestore() throws Exception {
    place(2, "a");
    beginAgain();
    place(1, "trial");
    var _ = create();
    goBack(2, 1);
    place(5, "a");
    String newest = BackupDirectory.name(create());

    // A restore without a name lists nothing, so it must refuse to choose.
    assertThat(backup("restore").err()).contains("lacks data of");
    assertThat(restore(newest).err()).contains("drops 1 sale");
    beginAgain();

    backup("compare").succeeded();
    assertThat(goingBack().stopped()).isFalse();
  }

  @Test
  @Tag("slow")
  @DisplayName("If too few replicas answer to prove a loss, the next comparison tries again")
  void silentMajority() throws Exception {
    place(2, "a");
    var _ = create();
    place(1, "a");
    Path hidden = create("hidden").directory();
    restore();
    goBack(2, 1);
    beginAgain();
    Files.move(hidden, backups().resolve(hidden.getFileName()));

    silentAfterRestores = true;
    String warning = compare();
    assertThat(goingBack().stopped()).isFalse();
    silentAfterRestores = false;
    silent = false;

    backup("create").succeeded();
    assertThat(goingBack().stopped()).isTrue();
    assertThat(warning).contains("sales were not stopped");
  }

  @Test
  @Tag("slow")
  @DisplayName("A host that has missed a second restore takes nothing for unseen")
  void missedSecondRestore() throws Exception {
    place(2, "a");
    var _ = create();
    restore();
    goBack(1, 1);
    beginAgain();

    compare();
    assertThat(goingBack().stopped()).isFalse();
  }

  @Test
  @DisplayName("Neither a continuous nor a full backup copies a record that a majority contradicts")
  void differingLeader() throws Exception {
    BackupUpdater updater = updater();
    RestorePoint agreed = sell(updater, 2);
    List<Path> files = FileTrees.paths(backups());
    payOut();
    lacking.putAll(Map.of("order-1", 1, "order-2", 1));

    assertThatIOException().isThrownBy(updater::copy).withMessageContaining("contradict");
    assertThatIOException().isThrownBy(this::create).withMessageContaining("contradict");
    assertThat(FileTrees.paths(backups())).containsExactlyInAnyOrderElementsOf(files);

    goBack(2, 1);
    backup("compare").succeeded();
    assertThat(base(sell(updater, 1))).isEqualTo(base(agreed));
  }

  @Test
  @DisplayName("A record that only a differing leader lacks is not lost")
  void leaderLacksRecord() throws Exception {
    payOut();
    var _ = create();
    lacking.put("order-3", 1);

    backup("compare").succeeded();
    assertThat(goingBack().stopped()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"silent", "behind", "backup"})
  @DisplayName("What no majority confirms is copied, but stops nothing and is not recommended")
  void unconfirmed(String why) throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 2);
    sell(updater, 1);
    payOut();
    lacking.putAll(Map.of("order-1", 1, "order-2", 1));
    if (why.equals("silent")) {
      broken = "order-2";
      lacking.remove("order-2");
    } else {
      applied = 0;
    }
    if (why.equals("backup")) {
      var _ = create();
    } else {
      var _ = updater.copy();
    }
    assertHasAll(null);
    goBack(3, 1);

    assertThat(compare())
        .contains("1 payout", "never have been acknowledged", "--accept")
        .doesNotContain("rolled back", "backup restore");
    backup("compare", "--accept").succeeded();
    backup("compare").succeeded();
    assertThat(journal).hasSize(1);
  }

  @Test
  @DisplayName("An unconfirmed end does not hide the loss of the rows before it")
  void confirmedBeginning() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    sell(updater, 2);
    payOut();
    lacking.putAll(Map.of("order-1", 1, "order-2", 1));
    applied = 0;
    var _ = updater.copy();
    lacking.clear();
    goBack(2, 1);

    assertThat(compare()).contains("rolled back", "1 sale", "1 payout");
    assertThat(goingBack().stopped()).isTrue();
  }

  @Test
  @DisplayName("An unconfirmed end proves nothing after its increments were joined either")
  void joinedUnconfirmed() throws Exception {
    BackupUpdater updater = updater(2);
    sell(updater, 2);
    payOut();
    lacking.putAll(Map.of("order-1", 1, "order-2", 1));
    applied = 0;
    var _ = updater.copy();
    await().until(() -> openPlace().all().size() == 2);
    goBack(2, 1);

    assertThat(compare()).contains("never have been acknowledged");
    assertThat(goingBack().stopped()).isFalse();
  }

  @Test
  @DisplayName(
      "A confirmed increment is proof, also if an unconfirmed one with its number has failed")
  void failedUnconfirmed() throws Exception {
    BackupUpdater updater = updater();
    sell(updater, 1);
    place(1, "a");
    withoutOrders = true;
    assertThatException().isThrownBy(updater::copy);
    withoutOrders = false;
    var _ = updater.copy();
    goBack(1, 1);

    assertThat(compare()).contains("rolled back");
    assertThat(goingBack().stopped()).isTrue();
  }
}
