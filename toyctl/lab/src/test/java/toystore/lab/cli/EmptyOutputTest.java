package toystore.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.Checkout;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;

/** Output without rows keeps its form. */
@Tag("slow")
class EmptyOutputTest {
  private static final String CHECKOUT = "id,state,customer,reference,expires_in,total,lines";

  @TempDir private Path directory = Path.of("");

  private CliHarness cli(FakeServer frontEnd) {
    return new CliHarness(directory.resolve("data"), frontEnd.port() - 3);
  }

  private static String out(CliHarness cli, String command) {
    CliHarness.Result result = cli.succeeds(command.split(" ", -1));
    return result.out();
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("Without rows, CSV and tables have their header, and JSON and YAML an empty list")
  @CsvSource(
      delimiter = '|',
      value = {
        // The commands without a list in JSON print one object on each line.
        "order list          | NUMBER   | [] | number,name,quantity,cancelled",
        "order export        | number   | '' | number,name,quantity,unit_price,placed_at,checkout,customer,reference,cancelled",
        "report              | DAY      | [] | day,name,sold,cancelled,revenue,refunded,net",
        "report --by product | NAME     | [] | name,sold,cancelled,revenue,refunded,net",
        "product list        | NAME     | [] | name,price,quantity",
        "product export      | name     | [] | name,price,quantity",
        "product history     | TIME     | [] | number,time_ms,user,action,name,price,quantity,version,",
        "pool list           | NAME     | [] | name,quantity,reserved,sold,limit,",
        "feed                | ''       | '' | id,type,data,time",
        "checkout list       | CHECKOUT | [] | " + CHECKOUT,
        "ticket list 0       | ORDER    | [] | code,order_number,unit,name,state,admissions",
        "order get 0 --cancellations | NUMBER | [] | order_number,number,quantity,",
        "backup list         | NAME     | [] | name,directory,created,store,orders,products,store_id",
        "events              | ''       | '' | time,node,level,text",
        "logs catalog        | ''       | '' | time,node,text",
      })
  void keepsItsForm(String command, String table, String json, String csv) throws IOException {
    try (FakeServer frontEnd =
        new FakeServer(
            0,
            request ->
                Reply.data(
                    request.path().equals("/seller") ? Map.of("currency", "EUR") : List.of()))) {
      CliHarness cli = cli(frontEnd);
      Files.createFile(Files.createDirectories(cli.data.resolve("logs")).resolve("catalog.log"));

      assertThat(out(cli, command + " -o csv")).startsWith(csv).hasLineCount(1);
      assertThat(out(cli, command + " -o semicolon"))
          .startsWith("\ufeff" + csv.replace(',', ';'))
          .hasLineCount(1);
      assertThat(out(cli, command + " -o yaml")).isEqualTo("[]\n");
      assertThat(out(cli, command + " -o json")).isEqualTo(json.isEmpty() ? "" : json + "\n");
      assertThat(out(cli, command))
          .startsWith(table)
          .hasLineCount(table.isEmpty() ? 0 : command.startsWith("report") ? 2 : 1);
    }
  }

  @Test
  @DisplayName("With rows, CSV has only the fields that they have, as in earlier releases")
  void rowsDecideTheColumns() throws IOException {
    Checkout plain =
        new Checkout(
            "c",
            Checkout.State.RELEASED,
            null,
            "cart",
            null,
            BigDecimal.ONE,
            List.of(),
            null,
            null,
            null);
    try (FakeServer frontEnd = new FakeServer(0, _ -> Reply.data(List.of(plain)))) {
      assertThat(out(cli(frontEnd), "checkout list --reference cart -o csv").lines())
          .containsExactly("id,state,reference,total,lines", "c,released,cart,1,[]");
    }
  }
}
