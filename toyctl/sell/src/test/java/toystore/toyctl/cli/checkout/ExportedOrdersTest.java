package toystore.toyctl.cli.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.Price;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;

class ExportedOrdersTest {
  private static final FullOrder ORDER =
      new FullOrder(0, "Tux", 3, new Price(150), "2027-01-08T10:00:00Z", null, null, null, 0);

  @TempDir private Path directory = Path.of("");

  private CliHarness.Result export(FakeServer frontEnd) {
    CliHarness.Result result =
        new CliHarness(directory.resolve("data"), frontEnd.port() - 3)
            .run("order", "export", "--full", "--timeout=60");
    assertThat(result.exitCode()).as(result.err()).isZero();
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
  @DisplayName("The export reads past short pages of the feed, and ends although the feed grows")
  void endsDuringASale() throws IOException {
    AtomicInteger pages = new AtomicInteger();
    try (FakeServer frontEnd =
        new FakeServer(
            0,
            request -> {
              if (request.path().equals("/orders")) {
                return Reply.data(List.of(ORDER));
              }
              return String.valueOf(request.query()).contains("after=now")
                  ? Reply.page(List.of(), "1-3-f")
                  : Reply.data(
                      List.of(
                          new FeedEvent("1-" + pages.incrementAndGet() + "-f", "later.kind", "")));
            })) {
      assertThat(export(frontEnd).out()).endsWith(",0,,,4.50,0.00,4.50\n");
      assertThat(pages).hasValue(3);
    }
  }
}
