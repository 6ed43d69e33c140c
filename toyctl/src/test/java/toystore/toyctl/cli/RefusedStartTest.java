package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.datadir.RunFile;

/** Starts that cannot succeed, and the reasons that they give. */
class RefusedStartTest extends FakeNodesFixture {
  private static final String ONE_CATALOG =
      """
      nodes:
        - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1, role: order, id: 1, host: 127.0.0.2, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  private void createLog(String node, int id) throws IOException {
    Files.createDirectories(cli.data.resolve(node, "raft", new UUID(id, 0).toString()));
  }

  @Test
  @DisplayName("A replica with the logs of two histories is named with both, and nothing starts")
  void twoHistories() throws IOException {
    createLog("order-3", 1);
    createLog("order-3", 2);
    assertThat(cli.run("up").exitedWith(ExitCode.FAILED).err())
        .contains(new UUID(1, 0).toString(), new UUID(2, 0).toString())
        .contains("order-3.old && toyctl start order-1 order-2 && toyctl heal order-3");

    createLog("order-2", 1);
    createLog("order-2", 2);
    assertThat(cli.run("start", "catalog").exitedWith(ExitCode.FAILED).err())
        .contains("mv " + cli.data + " ", "restore a backup")
        .doesNotContain("toyctl heal");
    assertThat(cli.runs().nodes()).isEmpty();
  }

  @Test
  @DisplayName(
      "A store on several hosts does not begin with one catalog, but an existing one opens")
  void onlyCatalog() throws IOException {
    String settings = "--config=" + config(ONE_CATALOG);
    assertThat(cli.run("up", settings).exitedWith(ExitCode.USAGE).err())
        .contains("needs catalog replicas on several hosts");
    assertThat(cli.run("up", "--config=" + config(ONE_CATALOG + "catalog: {replicas: 3}")).err())
        .contains("needs catalog replicas on several hosts");
    assertThat(cli.data.resolve("cluster.json")).doesNotExist();

    createLog("catalog", 1);
    cli.succeeds("start", "catalog", "--config=" + config(ONE_CATALOG));
  }

  @Test
  @DisplayName("up names a replica of another history at once, also if it has started all nodes")
  void otherHistory() throws IOException {
    Files.createFile(Files.createDirectories(cli.data.resolve("order-1")).resolve("outsider"));

    assertThat(cli.run("up").err())
        .contains("another history", "toyctl heal order-1")
        .doesNotContain("elected");
  }

  @Test
  @DisplayName("A replica that joins a group which began without it names the replica it waits for")
  void lateReplica() throws Exception {
    cli.succeeds("start", "order-3");
    Path marker = Files.createDirectories(cli.data.resolve("members")).resolve("order-1");
    Files.writeString(marker, "order-1 has no files, and joins its group\n");
    // Such a replica does not listen yet, so this process can stand for it.
    cli.runs().write(RunFile.of("order-1", ProcessHandle.current(), "", 0));
    String reason =
        "order-1 joins its group, and waits for all other order replicas; order-2 does not run";
    try {
      assertThat(cli.runWithoutPauses("start", "order-1", "--wait-timeout=2").err())
          .contains(reason)
          .doesNotContain("nothing listens");
      CliHarness.Result status = cli.runWithoutPauses("status");
      assertThat(status.out() + status.err()).contains(reason);
    } finally {
      cli.runs().delete("order-1");
    }
  }
}
