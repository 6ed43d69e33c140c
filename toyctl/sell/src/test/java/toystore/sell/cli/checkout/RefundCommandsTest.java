package toystore.sell.cli.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.Json;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Seller;
import toystore.protocol.api.TicketEvent;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** What the commands for cancellations and refunds send to a fake front end, and print. */
class RefundCommandsTest {
  private static final String TIME = "2027-01-08T18:02:11Z";
  private static final Refund REFUND =
      new Refund(
          41,
          1,
          2,
          true,
          "ill",
          1,
          List.of(1, 3),
          true,
          new BigDecimal("12.50"),
          false,
          "case-7",
          TIME,
          "counter-1",
          "Adult",
          new Price(3000),
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null);
  private static final Order ORDER =
      new Order(
          41, "Family", 3, new Price(1_000), TIME, null, null, null, 2, null, null, null, null);
  private static final List<FeedEvent> NEW_EVENTS =
      List.of(
          new FeedEvent("1", FeedEvent.ORDER_CANCELLED, REFUND, TIME),
          new FeedEvent(
              "2", FeedEvent.TICKET_ADMITTED, new TicketEvent(41, 2, "Hall", 1, null, null), TIME),
          new FeedEvent("3", "later.kind", new FeedEvent.Unknown(Map.of("field", 7)), TIME));

  @TempDir private Path directory = Path.of("");
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private volatile BigDecimal owed = BigDecimal.ZERO;

  private Reply answer(FakeServer.Request request) throws IOException {
    if (request.method().equals("POST")) {
      sent.add(request.text());
      return Reply.data(((ObjectNode) Json.tree(Json.toJson(REFUND))).put("owed", owed));
    }
    boolean all = !request.query().contains("after=");
    return switch (request.path()) {
      case "/orders/41/cancellations" -> Reply.data(all ? List.of(REFUND) : List.of());
      case "/orders/41" -> Reply.data(ORDER);
      case "/orders" -> Reply.data(List.of(ORDER));
      case "/seller" -> Reply.data(new Seller("EUR", "UTC"));
      case "/restores" -> Reply.data(List.of());
      case "/events" -> Reply.data(all ? NEW_EVENTS : List.of());
      default -> Reply.problem(404, "not found");
    };
  }

  private CliHarness.Result run(String command) throws IOException {
    return CliHarness.runAgainst(this::answer, directory, command);
  }

  @Test
  @DisplayName("Without options, a cancellation sends the short body, and prints the amount")
  void plainCancellation() throws IOException {
    assertThat(run("order cancel 41 2 --restock --reason ill").out())
        .startsWith("order 41: cancelled 2 (units 1,3), back in stock; refunded 12.50");
    assertThat(sent).containsExactly("{\"quantity\":2,\"restock\":true,\"reason\":\"ill\"}");
  }

  @Test
  @DisplayName("Without a payer, the store chooses, and the cashier learns what staff owe")
  void storeChoosesThePayer() throws IOException {
    assertThat(run("order cancel 41 2 --restock --units 1,3").err()).isEmpty();
    owed = new BigDecimal("10.00");

    assertThat(run("order cancel 41 2 --restock").err())
        .contains("staff owe this buyer 10.00", "toyctl order payout 41");
    assertThat(sent).hasSize(2).noneMatch(body -> body.contains("pay_back"));
  }

  @ParameterizedTest
  @DisplayName("Each of the options sends its field")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 --restock --units 1,3   | "units":[1,3]
          2 --restock --if-unused   | "if_unused":true
          2 --restock --units 1,3   | "if_unused":true
          2 --restock --even-if-used | "if_unused":false
          2 --restock --amount 0    | "amount":0
          0 --amount 12,50          | "amount":12.50
          2 --restock --no-pay-back | "pay_back":false
          2 --restock --once case-7 | "once":"case-7"
          2 --restock --paid-by cash | "pay_back":false,"paid_by":"cash"
          """)
  void sendsTheField(String arguments, String field) throws IOException {
    assertThat(run("order cancel 41 " + arguments).out())
        .isEqualTo(
            "order 41: cancelled 2 (units 1,3), back in stock; refunded 12.50, which the shop does"
                + " not pay; 1 left\n");
    assertThat(sent).singleElement().asString().contains(field);
  }

  @ParameterizedTest
  @DisplayName("Only a refund without tickets needs no word about the stock")
  @ValueSource(strings = {"1 --amount 5", "0 --once x", "0 --amount 5 --restock --no-restock"})
  void needsOneRestockOption(String arguments) throws IOException {
    assertThat(run("order cancel 41 " + arguments).exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("order get lists the cancellations with all their fields")
  void listsCancellations() throws IOException {
    assertThat(run("order get 41 --cancellations").out())
        .containsPattern("2 +1,3 +yes +12.50 +no +1 +counter-1 +ill +case-7\\b");
    assertThat(run("order get 41 --cancellations -o json").out())
        .contains("\"amount\":12.50", "\"if_unused\":true");
  }

  @Test
  @DisplayName("order get and order list show what is cancelled and refunded, without an option")
  void ordersShowTheirCancellations() throws IOException {
    assertThat(run("order get 41").out())
        .containsPattern("QUANTITY +CANCELLED +REFUNDED\\s+41 +Family +3 +2 +12.50");
    assertThat(run("order get 41 -o json").out()).contains("\"cancelled\":2,\"refunded\":12.50");
    assertThat(run("order list").out()).containsPattern("CANCELLED\\s+41 +Family +3 +2");
    assertThat(run("order list -o csv").out().lines())
        .containsExactly("number,name,quantity,cancelled", "41,Family,3,2");
  }

  @Test
  @DisplayName("The feed has every event, and passes on those that it does not know")
  void feedHasEveryEvent() throws IOException {
    assertThat(run("feed").out())
        .contains("\"amount\":12.50", "2  " + TIME + "  ticket.admitted", "{\"field\":7}");
    assertThat(run("feed -o csv").out()).startsWith("id,type,data,time").hasLineCount(4);
  }
}
