package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeNode;
import toystore.toyctl.cli.FakeNodesFixture;
import toystore.toyctl.cluster.ExitCode;

/** Restarts real processes, and changes their group. Each is a {@link FakeNode}. */
@Order(1)
@Tag("slow")
class ChangedProcessesTest extends FakeNodesFixture {
  @Test
  @Tag("slow")
  @DisplayName("A store remembers its number of catalog replicas, and refuses to change it")
  void numberOfCatalogReplicasIsRemembered() throws IOException {
    String three = config("catalog:\n  replicas: 3\n").toString();
    assertThat(cli.run("up", "--config", three, "-o", "json").json().get("started")).hasSize(7);
    cli.succeeds("stop", "catalog-2");

    for (String command : List.of("start catalog-2", "restart catalog-3", "up")) {
      assertThat(cli.run(command.split(" ", -1))).as(command).matches(r -> r.exitCode() == 0);
    }

    CliHarness.Result status = cli.runWithoutPauses("status", "-o", "json");
    assertThat(status.json().get("health").asString()).isEqualTo("healthy");
    assertThat(status.json().get("catalog_leader").asString()).isEqualTo("catalog-3");
    assertThat(states(status)).containsEntry("catalog-2", "ready");
    String one = config("catalog:\n  replicas: 1\n").toString();
    cli.succeeds("stop", "catalog-2");
    for (String command : List.of("up", "start catalog-2", "restart catalog", "heal catalog")) {
      CliHarness.Result refused = cli.run((command + " --config " + one).split(" ", -1));
      assertThat(refused.exitCode()).as(command).isEqualTo(ExitCode.IN_USE);
      assertThat(refused.err())
          .contains("the catalog has 3 replicas, but the settings say 1 replica")
          .contains("remove the setting 'catalog.replicas'");
    }
    assertThat(states(cli.runWithoutPauses("status", "-o", "json")))
        .containsEntry("catalog-2", "stopped");
    cli.succeeds("down", "--wipe");
    assertThat(cli.data).isEmptyDirectory();
  }

  @Test
  @DisplayName("Single nodes can be stopped, killed, started and restarted")
  void singleNodesCanBeStoppedAndStarted() throws Exception {
    assertThat(cli.run("start", "order-3", "order-1").out())
        .contains("order-1 is ready")
        .contains("missed no orders");

    assertThat(cli.run("stop", "order-1").out()).contains("stopped order-1");
    assertThat(states(cli.runWithoutPauses("status", "-o", "json")))
        .containsEntry("order-1", "stopped");
    assertThat(cli.run("stop", "order-1").out()).contains("not running: order-1");

    kill("order-3");
    CliHarness.Result crashed = cli.runWithoutPauses("status", "-o", "json");
    assertThat(states(crashed)).containsEntry("order-3", "crashed");
    assertThat(crashed.json().get("health").asString()).isEqualTo("down");

    cli.succeeds("start", "order-3");
    Map<String, Long> before = pids();
    cli.succeeds("restart", "order-3");
    assertThat(pids()).isNotEqualTo(before);

    assertThat(cli.run("stop", "--kill", "order-3").out()).contains("killed order-3");
    assertThat(states(cli.runWithoutPauses("status", "-o", "json")))
        .containsEntry("order-3", "stopped");
  }

  @Test
  @Tag("slow")
  @DisplayName("A rolling restart stops at a node that does not come back; the others continue")
  void rollingRestartStopsAtABrokenNode() throws IOException {
    cli.succeeds("start", "order-1", "order-2", "order-3");
    assertThat(cli.run("restart", "--rolling", "order-1", "order-2").out())
        .containsSubsequence("order-2 is ready", "order-1 is ready")
        .containsOnlyOnce("order-2 is ready");
    Path broken = config("jvm:\n  order: -Dfake.exit=1\n");

    CliHarness.Result restart =
        cli.run("restart", "--rolling", "order-1", "order-2", "--config", broken.toString())
            .exitedWith(ExitCode.FAILED);

    assertThat(restart.err())
        .contains("the rolling restart has stopped at order-2")
        .contains("cannot start for a reason")
        .contains("not restarted: order-1");
    assertThat(states(cli.runWithoutPauses("status", "-o", "json")))
        .containsEntry("order-1", "ready")
        .containsEntry("order-3", "ready");
    CliHarness.Result again = cli.runWithoutPauses("restart", "--rolling", "order-1");
    assertThat(again.err()).contains("order-2 is not ready").contains("toyctl start order-2");
    assertThat(cli.run("restart").err()).contains("restart --rolling");
  }

  @Test
  @DisplayName("A change of the members that is impossible is refused, and the message says why")
  void impossibleChangesOfTheMembersAreRefused() {
    assertThat(cli.runWithoutPauses("member", "add", "order-4").err())
        .contains("no store was started");
    cli.succeeds("start", "order-1", "order-3");

    assertThat(cli.runWithoutPauses("member", "list").out())
        .containsPattern("order-2 +2 .* voting +down")
        .containsPattern("order-3 +3 .* voting +ready, leads");
    assertThat(cli.runWithoutPauses("member", "add", "order-1").err()).contains("already a member");
    assertThat(cli.runWithoutPauses("member", "add", "replica").err())
        .contains("toyctl member add order-4");
    assertThat(cli.runWithoutPauses("member", "add", "order-4").err())
        .contains("toyctl start order-2");
    assertThat(cli.runWithoutPauses("member", "add", "catalog").err()).contains("catalog replicas");
    assertThat(cli.runWithoutPauses("member", "remove", "order-1").err())
        .contains("not ready: order-2");
    assertThat(cli.runWithoutPauses("member", "remove", "order-7").err())
        .contains("no node 'order-7'");
  }

  /** The simulated replica order-3 always leads. */
  @Test
  @DisplayName("A transfer of leadership waits for the new leader, and says why it failed")
  void leaderTransferWaitsForTheLeader() {
    cli.succeeds("start", "order-1", "order-3", "catalog");

    assertThat(cli.run("leader", "transfer", "order-3").out()).contains("order-3 already leads");
    CliHarness.Result late =
        cli.runWithoutPauses("leader", "transfer", "order-1", "--wait-timeout", "1")
            .exitedWith(ExitCode.TIMED_OUT);
    assertThat(late.err()).contains("order-1 does not lead").contains("order-3 leads");
    assertThat(cli.run("leader", "transfer", "order-2").err()).contains("toyctl start order-2");
    assertThat(cli.run("leader", "transfer", "catalog").err()).contains("it always leads");
    assertThat(cli.run("leader", "transfer", "frontend").err()).contains("have no leader");
  }

  @Test
  @Tag("slow")
  @DisplayName("Each kind of restart kills a node that does not stop in time, and starts it again")
  void restartAlwaysStartsTheNode() throws IOException {
    String config = config("jvm:\n  catalog: -Dfake.stubborn=true\n").toString();
    cli.succeeds("start", "catalog", "--config", config);

    for (String kind : new String[] {"--rolling=false", "--rolling"}) {
      Map<String, Long> before = pids();
      CliHarness.Result restart =
          cli.succeeds("restart", "catalog", kind, "--timeout", "0.3", "--config", config);

      assertThat(restart.out() + restart.err()).contains("catalog did not stop in time");
      assertThat(pids()).containsKey("catalog").isNotEqualTo(before);
    }
  }
}
