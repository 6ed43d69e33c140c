package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.PastEvents;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/** Exchanges and the labels of payments on their way through each kind of copy of a store. */
@LongSuite.Rescues
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RescuedExchangeTest {
  private static final String EXCHANGE =
      "order exchange 1 Adult 1 --units=1 --paid-by=card --key=k";

  private static final List<String> READS =
      List.of(
          "checkout list --customer=ada",
          "order get 1 --cancellations",
          "ticket list 1",
          "ticket list 2",
          "ticket list 3",
          "order export --after=0",
          "product export",
          EXCHANGE);

  @AutoClose private final TestStore store = TestStore.startWithSettings("", "Tux");

  private String run(String command) {
    return store.toyctl().succeeds(command.split(" ", -1)).out();
  }

  private List<String> read(List<String> commands) {
    return commands.stream().map(command -> run(command + " -o json")).toList();
  }

  private void assertKept(List<String> commands, List<String> before) {
    store.assertExact();
    await().untilAsserted(() -> assertThat(read(commands)).isEqualTo(before));
  }

  @Test
  @DisplayName("Exchanges outlast both kinds of restore, an archive and a change of the engine")
  void exchangesAreCopiedWhole() throws Exception {
    // In this zone it is about noon, so the test has one day.
    String takings =
        "takings --zone=Etc/GMT%+d".formatted(LocalTime.now(ZoneOffset.UTC).getHour() - 12);
    run("buy Tux 1");
    run("pool add Hall --quantity=4 --queue --limit=4");
    run("product add Child --price=10 --quantity=9 --uses=Hall");
    run("product add Adult --price=20 --quantity=9 --uses=Hall");
    run("checkout create Child 4 --customer=ada --confirm --paid-by=cash");
    String waiting = run("checkout create Adult 1 --customer=bob --wait --quiet").strip();
    run("order cancel 1 0 --amount=8 --paid-by=cash");
    assertThat(run(EXCHANGE)).contains("worth 8.00; collect 12.00");
    run("pool draw Hall");
    run("checkout release " + waiting);
    String base = store.backUp();
    exchangeBesideAFollower();
    assertThat(run(takings + " -o csv").lines())
        .containsExactly(
            "paid_by,revenue,refunded,net",
            "card,20.00,8.00,12.00",
            "cash,50.00,32.00,18.00",
            ",9.99,0.00,9.99");
    assertThat(run("feed -o json")).contains("\"exchange_of\":1", "\"paid_by\":\"card\"");
    List<String> all = Stream.concat(READS.stream(), Stream.of(takings)).toList();
    store.assertExact();
    List<String> before = read(all);

    store.kill("catalog");
    Files.move(store.data().resolve("catalog"), store.directory().resolve("lost"));
    run("backup restore --catalog " + base);
    store.startNode("catalog");
    assertKept(all, before);

    run("down --wipe --yes");
    run("backup restore");
    run("up --skip-cache");
    assertKept(all, before);

    run("down");
    run("engine convert --to=ratis --skip-verify");
    run("up --skip-cache");
    assertKept(all, before);

    // The archive takes the old order, and leaves the new ones.
    List<String> young = List.of(READS.getFirst(), "ticket list 2", "product export", EXCHANGE);
    PastEvents.end(store.toyctl()::run);
    before = read(young);
    assertThat(run("archive create --keep=2")).endsWith("begins with order 2\n");
    run("archive check");
    assertKept(young, before);
    assertThat(run("order exchange 2 Child 2 --units=1 " + store.proofOption(2)))
        .contains("nothing to pay", "by card");
    assertLostPayoutIsNamed();
  }

  /** The store owes this money again, and would let the counter pay it twice. */
  private void assertLostPayoutIsNamed() {
    run("pool call-off Hall --cancel-others --yes");
    String owing = store.backUp();
    run("order payout 4 --paid-by=cash " + store.proofOption(4));
    store.assertExact();
    run("backup create");
    run("down --wipe --yes");
    assertThat(store.toyctl().succeeds("backup", "restore", owing).err())
        .contains("1 payout for 20.00");
    assertThat(store.data().resolve("dropped-by-restore.csv")).content().contains("payout,4,");
  }

  /** Only pieces have these changes. The exchange keeps a unit of its product too. */
  private void exchangeBesideAFollower() throws Exception {
    Process follower =
        new ToyctlProcess(store.toyctl().globalOptions().toArray(String[]::new))
            .start(store.directory().resolve("follower.log"), "backup", "follow");
    try {
      assertThat(
              run("order exchange 1 Child 1 --units=2,3 --paid-by=cash --expected-difference=-6"))
          .contains("return 6.00");
      assertThat(run("order cancel 1 1 --restock --paid-by=cash")).contains("refunded 8.00");
      long soldMs = System.currentTimeMillis();
      await("the copy").until(() -> LostServerTest.reportedMs(store.data()) > soldMs);
    } finally {
      follower.destroyForcibly().waitFor();
    }
  }
}
