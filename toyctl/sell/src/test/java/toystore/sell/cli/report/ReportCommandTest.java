package toystore.sell.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.Seller;
import toystore.protocol.api.Takings;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

class ReportCommandTest {
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  @AutoClose private final FakeServer frontEnd;
  private final CliHarness cli;

  ReportCommandTest(@TempDir Path directory) throws IOException {
    frontEnd =
        new FakeServer(
            0,
            request -> {
              asked.add(request.path() + "?" + request.query());
              if (request.path().equals("/seller")) {
                return Reply.data(new Seller(null, "Asia/Kolkata"));
              }
              return replies.size() > 1 ? replies.remove() : replies.element();
            });
    cli = new CliHarness(directory.resolve("data"), frontEnd.port() - 3);
  }

  private static SalesRow row(@Nullable String day, String name, String revenue, String refunded) {
    BigDecimal in = new BigDecimal(revenue);
    BigDecimal out = new BigDecimal(refunded);
    return new SalesRow(day, name, 3, 1, in, out, in.subtract(out));
  }

  private CliHarness.Result run(String options) {
    return cli.run(("report --timeout=60 " + options).split(" "));
  }

  @Test
  @DisplayName("Every format has the exact money, and only the table has a total")
  void formats() {
    replies.add(Reply.problem(503, "the report is not ready yet"));
    replies.add(
        Reply.data(
            List.of(
                row("2027-01-08", "=Tux", "99999999999999999.90", "0.00"),
                row("2027-01-09", "Fox", "1.00", "2.50"))));

    assertThat(
            run("--from 2027-01-08 --to 2027-01-09 --zone Asia/Kolkata")
                .out()
                .replaceAll(" +", " ")
                .lines())
        .containsExactly(
            "DAY NAME ORDERED CANCELLED REVENUE REFUNDED NET",
            "2027-01-08 =Tux 3 1 99999999999999999.90 0.00 99999999999999999.90",
            "2027-01-09 Fox 3 1 1.00 2.50 -1.50",
            " (total) 6 2 100000000000000000.90 2.50 99999999999999998.40",
            "Days are those of the time zone Asia/Kolkata.");
    assertThat(asked)
        .contains("/reports/sales?by=day&from=2027-01-08&to=2027-01-09&zone=Asia/Kolkata");
    assertThat(run("-o wide").out()).contains("(total)");
    assertThat(run("-o csv").out().lines())
        .containsExactly(
            "day,name,sold,cancelled,revenue,refunded,net",
            "2027-01-08,\"'=Tux\",3,1,99999999999999999.90,0.00,99999999999999999.90",
            "2027-01-09,Fox,3,1,1.00,2.50,-1.50");
    assertThat(run("-o semicolon").out().lines())
        .containsExactly(
            "\ufeffday;name;sold;cancelled;revenue;refunded;net",
            "\"2027-01-08\";\"'=Tux\";3;1;99999999999999999,90;0,00;99999999999999999,90",
            "\"2027-01-09\";Fox;3;1;1,00;2,50;-1,50");
    assertThat(run("-o csv").err()).contains("time zone Asia/Kolkata");
    assertThat(run("--by product -q").out()).contains("time zone Asia/Kolkata");
    assertThat(run("-o json").out().replace('"', '\''))
        .contains("'revenue':99999999999999999.90,")
        .endsWith(
            "},{'day':'2027-01-09','name':'Fox','sold':3,'cancelled':1,'revenue':1.00,'refunded':2.50,'net':-1.50}]\n");
    assertThat(run("-o yaml").out())
        .startsWith("- day: \"2027-01-08\"\n")
        .contains("revenue: 99999999999999999.90\n")
        .endsWith("net: -1.50\n");
  }

  @Test
  @DisplayName("A long report by product is one document without days")
  void longReport() {
    replies.add(Reply.data(Collections.nCopies(1_001, row(null, "Tux", "1.00", "0.00"))));

    assertThat(run("--by product -o json").json()).hasSize(1_001).noneMatch(row -> row.has("day"));
    assertThat(run("--by product -o csv").out()).startsWith("name,sold,").hasLineCount(1_002);
    assertThat(run("--by product -o semicolon").out()).containsOnlyOnce("\ufeff");
  }

  @ParameterizedTest
  @DisplayName(
      "A range that the store refuses fails, with the command for the days that can be had")
  @CsvSource({
    "410, first_day, --to 2027-02-01, --from 2027-01-09 --to 2027-02-01",
    "410, first_day, --to 2027-01-01, --from 2027-01-09",
    "400, last_day, --from 2027-01-01, --from 2027-01-01 --to 2027-01-09"
  })
  void refusedRanges(int status, String field, String given, String possible) {
    replies.add(
        new Reply(
            status, Map.of("error", Map.of("message", "because", field, "2027-01-09")), Map.of()));

    CliHarness.Result result = run(given).exitedWith(ExitCode.FAILED);

    assertThat(result.out()).isEmpty();
    assertThat(result.err())
        .contains("report: because", " report --by day " + possible + " --zone Asia/Kolkata");
  }

  @Test
  @DisplayName("A misspelt zone is corrected, and nothing is sent")
  void invalidOption() {
    assertThat(run("--zone Asia/Tokio").exitedWith(ExitCode.USAGE).err())
        .contains("--zone must be the name of an IANA", "--zone Asia/Tokyo");
    assertThat(asked).isEmpty();
  }

  @Test
  @DisplayName("The takings use the seller's zone, name the shop, and keep their columns in CSV")
  void takings() {
    BigDecimal money = new BigDecimal("12.50");
    Takings shop = new Takings(null, money, money, new BigDecimal("0.00"));
    replies.add(Reply.data(List.of(new Takings("cash", money, shop.net(), money), shop)));

    CliHarness.Result shown = cli.run("takings", "--day=2027-01-08", "--timeout=60");
    assertThat(shown.out().replaceAll(" +", " ").lines())
        .as(shown.err())
        .containsExactly(
            "PAID BY REVENUE REFUNDED NET",
            "cash 12.50 0.00 12.50",
            "(shop) 12.50 12.50 0.00",
            "The day is 2027-01-08 in Asia/Kolkata.");
    assertThat(asked).endsWith("/reports/takings?day=2027-01-08&zone=Asia/Kolkata");
    replies.clear();
    replies.add(Reply.data(List.of(shop)));
    assertThat(cli.run("takings", "--zone=UTC", "-o", "csv", "--timeout=60").out().lines())
        .containsExactly("paid_by,revenue,refunded,net", ",12.50,12.50,0.00");
    assertThat(cli.run("takings", "--zone=UTC", "--day=today").err())
        .contains("--day must be a date");
  }
}
