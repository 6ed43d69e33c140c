package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import toystore.client.internal.ApiHttpClient;
import toystore.deploy.change.ReplicaChange;
import toystore.internal.message.GroupMembers;
import toystore.internal.time.Deadline;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.tests.support.suites.LongSuite;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.ClusterFile;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.process.Cluster;

/** Removes a replica from simulated nodes. At first, order-3 leads. */
class ReplicaChangeTest {
  @RegisterExtension private final TestClock clock = new TestClock();
  @TempDir private Path directory = Path.of("");

  private final List<FakeServer> servers = new ArrayList<>();
  private final ApiHttpClient http = new ApiHttpClient();

  /** The changes of the members that the leader was asked for. */
  private final List<String> changes = new CopyOnWriteArrayList<>();

  private CliHarness cli = new CliHarness(directory, 0);
  private List<String> members = List.of("order-1", "order-2", "order-3");

  /** The number of changes that the leader accepts before it refuses the others. */
  private int accepted = Integer.MAX_VALUE;

  /** The number of changes that the leader answers before it falls silent. */
  private int answered = Integer.MAX_VALUE;

  /** The replica that leads from the first request for a change on. */
  private String laterLeader = "order-3";

  @BeforeEach
  void createFiles() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    Files.createDirectories(file("order-1").getParent());
    Files.writeString(file("order-1"), "orders");
    ClusterFile.claim(cli.data, cli.config());
  }

  @AfterEach
  void stop() {
    servers.forEach(FakeServer::close);
    http.close();
  }

  private Path file(String node) {
    return cli.data.resolve(node).resolve("orders.mv.db");
  }

  private void start(String... nodes) throws IOException {
    for (String node : nodes) {
      int port = cli.config().httpPort(cli.config().node(node));
      servers.add(new FakeServer(port, request -> answer(node, request)));
    }
  }

  private Reply answer(String node, Request request) {
    if (request.path().equals("/leadership")) {
      return Reply.ok(List.of());
    }
    if (request.path().equals("/members")) {
      if (request.method().equals("POST")) {
        changes.add(node + " " + request.query());
        if (!node.equals(laterLeader)) {
          return Reply.problem(409, node + " does not lead");
        }
        if (changes.size() > answered) {
          clock.staySilent();
        }
        if (changes.size() > accepted) {
          return Reply.problem(409, "not committed");
        }
      }
      return Reply.ok(new GroupMembers(members));
    }
    return Reply.ok(cli.statusUnder(changes.isEmpty() ? "order-3" : laterLeader, node));
  }

  private List<String> remove(String node, Duration timeout)
      throws IOException, InterruptedException {
    StoreConfig config = cli.config();
    NodeClient client = new NodeClient(http, config);
    Cluster cluster =
        new Cluster(
            config,
            cli.data,
            () -> {
              throw new AssertionError("no node starts");
            },
            client);
    return new ReplicaChange(config, cli.data, client, cluster, step -> {})
        .remove(config.node(node), Deadline.in(timeout));
  }

  private List<String> recorded() {
    return Objects.requireNonNull(ClusterFile.read(cli.data)).nodes().stream()
        .map(Topology.Node::name)
        .toList();
  }

  @Test
  @DisplayName("The files are deleted after the leader has confirmed the removal of a stopped node")
  void stoppedReplicaIsRemoved() throws IOException, InterruptedException {
    start("order-2", "order-3");

    assertThat(remove("order-1", Duration.ofSeconds(60))).isEqualTo(members);

    assertThat(changes).containsExactly("order-3 remove=order-1", "order-3 remove=order-1");
    assertThat(file("order-1")).doesNotExist();
    assertThat(recorded()).contains("order-2", "order-3").doesNotContain("order-1");
  }

  @Test
  @DisplayName("If the leader does not confirm the removal of the stopped node, its files remain")
  void filesRemainWithoutConfirmation() throws IOException {
    accepted = 1;
    start("order-2", "order-3");

    assertThatThrownBy(() -> remove("order-1", Duration.ofSeconds(2)))
        .isInstanceOf(ToyctlException.class);

    assertThat(changes).hasSizeGreaterThan(1);
    assertThat(file("order-1")).exists();
    assertThat(recorded()).contains("order-1");
  }

  @Test
  @DisplayName("A change that a former leader refuses goes to the new leader")
  void changeFollowsTheLeader() throws IOException, InterruptedException {
    laterLeader = "order-2";
    start("order-2", "order-3");

    assertThat(remove("order-1", Duration.ofSeconds(60))).isEqualTo(members);

    assertThat(changes).startsWith("order-3 remove=order-1", "order-2 remove=order-1");
  }

  @Test
  @DisplayName("At the deadline the error has the reason that the leader gave")
  void errorHasTheLeadersReason() throws IOException {
    accepted = 0;
    answered = 1;
    start("order-2", "order-3");

    assertThatThrownBy(() -> remove("order-1", Duration.ofSeconds(10)))
        .hasMessageContaining("not committed");
  }

  @Test
  @DisplayName("The files of a replica that runs again are not deleted")
  void filesOfRunningReplicaRemain() throws IOException {
    start("order-1", "order-2", "order-3");

    assertThatThrownBy(() -> remove("order-1", Duration.ofSeconds(60)))
        .isInstanceOf(ToyctlException.class)
        .hasMessageContaining("started this replica again");

    assertThat(file("order-1")).exists();
    assertThat(recorded()).contains("order-1");
  }

  @Test
  @LongSuite.Members
  @DisplayName("A replica without a certificate is not recorded, and gets one before it is added")
  void newReplicaNeedsCertificate() throws IOException {
    Path settings = directory.resolve("settings.yaml");
    Files.writeString(
        settings, "security: {certificates: " + directory.resolve("certificates") + "}");
    String[] add = {"member", "add", "order-4", "--config", settings.toString()};
    cli.succeeds("certs", "init", "--config", settings.toString());
    ClusterFile.claim(cli.data, StoreConfig.load(settings).withPortBase(cli.portBase));

    assertThat(cli.run(add).err()).contains("toyctl certs issue order-4");
    assertThat(recorded()).doesNotContain("order-4");

    cli.succeeds("certs", "issue", "order-4", "--config", settings.toString());
    assertThat(cli.run(add).err()).contains("all others are ready");
    assertThat(recorded()).doesNotContain("order-4");
  }

  @Test
  @DisplayName("No order replica is added on a second host while the catalog has only one")
  void secondHostNeedsCatalog() throws IOException {
    ClusterFile.claim(cli.data, cli.config());
    Path settings =
        Files.writeString(
            directory.resolve("settings.yaml"),
            """
            nodes:
              - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
              - {name: order-1, role: order, id: 1, host: 127.0.0.1, port-offset: 2}
              - {name: order-4, role: order, id: 4, host: 127.0.0.2, port-offset: 2}
              - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
            """);

    assertThat(cli.run("member", "add", "order-4", "--config=" + settings).err())
        .contains("needs catalog replicas on several hosts", "member join");
    assertThat(recorded()).doesNotContain("order-4");
  }

  @Test
  @DisplayName("Only members count, not all replicas that the settings name")
  void twoMembersRemain() throws IOException {
    members = List.of("order-2", "order-3");
    start("order-1", "order-2", "order-3");

    assertThatThrownBy(() -> remove("order-2", Duration.ofSeconds(60)))
        .isInstanceOf(ToyctlException.class)
        .hasMessageContaining("at least 2 order replicas");

    assertThat(changes).isEmpty();
  }
}
