package toystore.sell.cli.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;

class ExportedOrdersTest {
  private static final Order ORDER =
      new Order(
          0,
          "Tux",
          3,
          new Price(150),
          "2027-01-08T10:00:00Z",
          null,
          null,
          null,
          0,
          null,
          null,
          null,
          null);

  @TempDir private Path directory = Path.of("");

  private CliHarness.Result export(FakeServer frontEnd) {
    CliHarness.Result result =
        new CliHarness(directory.resolve("data"), frontEnd.port() - 3)
            .run("order", "export", "--timeout=60")
            .succeeded();
    return result;
  }

  @Test
  @DisplayName("A role that may not read refunds gets empty cells and a warning, never a wrong 0")
  void unknownRefundsStayEmpty() throws IOException {
    try (FakeServer frontEnd =
        new FakeServer(
            0,
            request ->
                request.path().equals("/orders")
                    ? Reply.data(List.of(ORDER))
                    : Reply.problem(403, "this needs the role sell"))) {
      CliHarness.Result result = export(frontEnd);

      assertThat(result.out()).endsWith(",0,,,4.50,,\n");
      assertThat(result.err()).contains("refunded and net stay empty", "role sell");
    }
  }

  @Test
  @DisplayName("The export reads past empty pages, and asks for nothing but its orders")
  void readsOnlyOrders() throws IOException {
    var paid =
        new Order(
            7,
            "Tux",
            3,
            new Price(150),
            "",
            null,
            null,
            null,
            0,
            null,
            "cash",
            2L,
            new BigDecimal("1.00"));
    try (FakeServer frontEnd =
        new FakeServer(
            0,
            request ->
                switch (request.path() + "?" + request.query()) {
                  case "/reports/orders?after=-1" -> Reply.page(List.of(), "6");
                  case "/reports/orders?after=6" -> Reply.data(List.of(paid));
                  default ->
                      request.path().equals("/orders")
                          ? Reply.data(List.of(ORDER))
                          : Reply.problem(400, "unexpected");
                })) {
      assertThat(export(frontEnd).out())
          .startsWith("number,")
          .endsWith(",0,cash,2,4.50,1.00,3.50\n");
    }
  }
}
