package toystore.sell.cli.calloff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.Pool;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** A played front end has three orders of 10.00 for Friday, of which one was refunded earlier. */
class CallOffCommandTest {
  private static final String AGREED = "Friday --cancel Adult --refund Pass=10 --fair-share --yes";

  @TempDir private Path directory = Path.of("");
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  private final List<JsonNode> changes = new CopyOnWriteArrayList<>();
  private final Queue<Reply> previews =
      new ConcurrentLinkedQueue<>(
          List.of(answer(true, false, 2, "cancel"), answer(true, true, 3, "cancel")));

  private static Reply answer(boolean dryRun, boolean done, int orders, @Nullable String choice) {
    BigDecimal ten = new BigDecimal("10.00");
    BigDecimal amount = ten.multiply(BigDecimal.valueOf(orders));
    int refunded = dryRun ? 1 : orders;
    var row =
        new CallOff.Row(
            "Pass",
            null,
            List.of("Saturday"),
            choice,
            null,
            orders,
            orders,
            amount,
            refunded,
            refunded,
            dryRun ? ten : amount);
    return Reply.data(
        new CallOff(
            "Friday",
            7L,
            dryRun,
            done,
            orders,
            amount,
            ten,
            ten,
            1,
            3,
            0,
            List.of(row),
            List.of("mind the gap"),
            null));
  }

  private Reply handle(FakeServer.Request request) throws IOException {
    Pool pool =
        new Pool(
            "Friday",
            9,
            0,
            0,
            0,
            null,
            null,
            SaleState.OPEN,
            true,
            0,
            3,
            1,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return switch (request.path()) {
      case "/seller" -> Reply.data(new Seller("EUR", "UTC"));
      case "/pools" -> Reply.data(List.of(pool));
      case "/pools/Friday" -> Reply.data(pool);
      case "/pools/Friday/call-off" -> {
        JsonNode body = Json.tree(request.body());
        if (body.path("dry_run").asBoolean()) {
          yield previews.remove();
        }
        changes.add(body);
        yield replies.remove();
      }
      default -> Reply.problem(404, "not found");
    };
  }

  private CliHarness.Result run(String arguments, int exitCode) throws IOException {
    CliHarness cli = CliHarness.onFreePorts(directory);
    try (FakeServer _ = new FakeServer(cli.portBase + 3, this::handle)) {
      CliHarness.Result result =
          cli.runWithoutPauses(("pool call-off " + arguments).split(" ", -1)).exitedWith(exitCode);
      return result;
    }
  }

  @Test
  @DisplayName("The command repeats its choices until it is done, and reports what is new")
  void callsOff() throws Exception {
    replies.addAll(
        List.of(
            answer(false, false, 2, "cancel"),
            Reply.problem(503, "no leader"),
            answer(false, false, 0, "cancel"),
            answer(false, true, 3, "cancel")));
    CliHarness.Result result = run(AGREED, ExitCode.OK);

    assertThat(changes).map(body -> body.path("number").asLong()).containsExactly(0L, 7L, 7L, 7L);
    assertThat(changes.getLast().toString().replace('"', '\''))
        .contains("{'name':'Adult','cancel':true},{'name':'Pass','amount':10", "'fair_share':true");
    assertThat(result.out())
        .contains("refunded 10.00 for 1 order of 2")
        .doesNotContain("-10.00")
        .endsWith("released 1 reservation, and refunded 20.00 for 2 orders\n");
    assertThat(result.err())
        .containsOnlyOnce("warning: mind the gap")
        .contains("10.00 were paid at the counter", "order payout");
  }

  @Test
  @DisplayName("A dry run shows the complete sums, and changes nothing")
  void dryRun() throws Exception {
    assertThat(run(AGREED + " --dry-run", ExitCode.OK).out())
        .containsPattern("Pass +Saturday +cancel +2 +2 +20.00 +10.00\n")
        .contains(
            "releases 1 reservation, ends 3 waiting checkouts, and refunds 20.00 for 2 orders");
    assertThat(changes).isEmpty();
  }

  @ParameterizedTest
  @DisplayName("Nothing changes without valid choices and a confirmation")
  @CsvSource(
      delimiter = '|',
      value = {
        "Friday --cancel-others --fair-share --yes | 2 | give one",
        "Friday --refund Pass --yes                | 2 | as in Pass=20",
        "Friday --refund Pass=-1 --yes             | 2 | from 0",
        "Friday --refund Pass=0.0001 --yes         | 2 | two decimal places",
        "Friday --refund Pass=0 --cancel-others    | 2 | refunds 20.00 for 2 orders",
        "Fridya --cancel-others --yes              | 1 | did you mean Friday?"
      })
  void refusesBeforeAnyChange(String arguments, int exitCode, String why) throws IOException {
    assertThat(run(arguments, exitCode).err()).contains(why);
    assertThat(changes).isEmpty();
  }

  @Test
  @DisplayName("A missing or wrong choice stops the command at the preview")
  void previewStops() throws Exception {
    previews.clear();
    previews.addAll(List.of(answer(true, true, 3, null), Reply.problem(400, "two choices")));
    assertThat(run("Friday --yes", ExitCode.USAGE).err()).contains("--refund for Pass;");
    assertThat(run(AGREED, ExitCode.USAGE).err()).contains("two choices");

    assertThat(changes).isEmpty();
  }

  @ParameterizedTest
  @DisplayName("After a failure, the command says how far it has come")
  @CsvSource({"500, 5, refunds no order twice", "400, 1, Child came meanwhile"})
  void failsMidway(int status, int exitCode, String advice) throws IOException {
    replies.addAll(
        List.of(
            answer(false, false, 2, "cancel"),
            Reply.problem(status, "orders of Child came meanwhile")));
    assertThat(run(AGREED, exitCode).err()).contains("at least 10.00 for 1 order", advice);
  }
}
