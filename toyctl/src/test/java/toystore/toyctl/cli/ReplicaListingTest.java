package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.order.LoggedOrder;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** {@code order list --replica} with replicas that answer. FiveTerminalsTest reads real files. */
class ReplicaListingTest {
  private final CliHarness cli;
  private final List<FakeServer> servers = new ArrayList<>();

  ReplicaListingTest(@TempDir Path directory) {
    cli = CliHarness.onFreePorts(directory);
  }

  @AfterEach
  void close() {
    servers.forEach(FakeServer::close);
  }

  private void serve(String replica, long archived, long count, String product) throws IOException {
    NodeStatus status = cli.status("order-3", replica, 9, 9, count, "hash", 1.0);
    UUID id = new UUID(1, 1);
    servers.add(
        new FakeServer(
            cli.config().httpPort(cli.config().node(replica)),
            request ->
                switch (request.path()) {
                  case ApiPaths.STATUS -> Reply.ok(status);
                  case "/archive" -> Reply.ok(new ArchivedOrders(archived, "", 0, Map.of()));
                  case "/log" -> {
                    long first = request.parameter("after", -1) + 1;
                    List<LoggedOrder> rows =
                        LongStream.range(first, count)
                            .limit(Math.min(2_000, request.parameter("limit", 0)))
                            .mapToObj(n -> new LoggedOrder(n, id, id, product, 2, 1, 1, 1, n, ""))
                            .toList();
                    yield first < archived ? Reply.problem(410, "archived") : Reply.orders(rows);
                  }
                  default -> Reply.problem(404, "no such path");
                }));
  }

  private CliHarness.Result list(String options) {
    return cli.runWithoutPauses(("order list --replica " + options).split(" ", -1));
  }

  @Test
  @DisplayName("The replicas stand side by side, and a missing order differs from an archived one")
  void missingOrdersAreMarked() throws IOException {
    serve("order-1", 0, 4, "Tux");
    serve("order-2", 0, 2, "Tux");
    serve("order-3", 1, 4, "Tux");

    CliHarness.Result all = list("all --limit 3").succeeded();

    assertThat(all.out().lines())
        .containsExactly(
            "NUMBER  order-1  order-2  order-3",
            "     0  2 Tux    2 Tux    archived",
            "     1  2 Tux    2 Tux    2 Tux",
            "     2  2 Tux    missing  2 Tux",
            "",
            "order-1 has 4 orders",
            "order-2 has 2 orders; it lacks orders 2 to 3",
            "order-3 has 4 orders (1 archived)");
    assertThat(all.err()).contains("try: toyctl order list --replica all --after 2 --limit 3");
    assertThat(list("all --after 2 -o csv").out().lines())
        .containsExactly(
            "number,replica,state,name,quantity",
            "3,order-1,present,Tux,2",
            "3,order-2,missing,,",
            "3,order-3,present,Tux,2");
  }

  @Test
  @DisplayName("One replica's list has the fields of the store's, also across several pages")
  void oneReplicaIsListed() throws IOException {
    serve("order-2", 5, 4_500, "Tux");

    CliHarness.Result one = list("order-2 --limit 9000 -o json");

    assertThat(one.err()).isEmpty();
    assertThat(one.json()).hasSize(4_495);
    assertThat(one.json().get(0)).hasToString("{\"number\":5,\"name\":\"Tux\",\"quantity\":2}");
    assertThat(list("order-2 --after " + Long.MAX_VALUE + " -o json").json()).isEmpty();
  }

  @Test
  @DisplayName("A replica that cannot be read is named, and is not shown as an empty one")
  void unreadableReplicaIsNamed() throws IOException {
    serve("order-1", 0, 1, "Tux");
    serve("order-3", 0, 1, "Tux");

    CliHarness.Result all = list("all").exitedWith(ExitCode.STATE_UNKNOWN);

    assertThat(all.out()).contains("order-1", "order-3").doesNotContain("order-2");
    assertThat(all.err()).contains("order-2: there is no file");
  }

  @Test
  @DisplayName("Different orders under one number are marked, and the command fails")
  void differenceIsMarked() throws IOException {
    serve("order-1", 0, 1, "Tux");
    serve("order-2", 0, 1, "Fox");
    serve("order-3", 0, 1, "Tux");

    CliHarness.Result all = list("all").exitedWith(ExitCode.VERIFICATION_FAILED);

    assertThat(all.out()).contains("2 Fox (differs)");
    assertThat(all.err()).contains("try: toyctl verify");
  }

  @ParameterizedTest
  @DisplayName("An unknown node, another kind of node and a replica without files get clear errors")
  @CsvSource({
    "ordr-1, 2, did you mean order-1?",
    "catalog, 2, catalog is not an order replica",
    "order-1, 3, the replica has never served here"
  })
  void wrongReplicaIsRefused(String replica, int exitCode, String reason) {
    assertThat(list(replica).exitedWith(exitCode).err()).contains(reason, "try: toyctl");
    assertThat(cli.data).doesNotExist();
  }
}
