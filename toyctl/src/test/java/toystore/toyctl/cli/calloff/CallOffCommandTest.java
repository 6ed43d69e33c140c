package toystore.toyctl.cli.calloff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.SaleState;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** Calls off a {@link FakeEvent} that has sold two of Adult, three of Pass, and one of Adult. */
class CallOffCommandTest {
  /** From {@code printf Friday | sha256sum}. The box office sends the same. */
  private static final String LABEL = "call-off:e21f3f372a46d4be7b49f6809fc91bae";

  private static final String CHOICES = "Friday --cancel Adult --refund Pass=10";
  private static final String AGREED = CHOICES + " --yes";

  @TempDir private Path directory = Path.of("");
  private final FakeEvent event = new FakeEvent();

  @BeforeEach
  void sell() {
    event.sell("Adult", 2);
    event.sell("Pass", 3);
    event.sell("Adult", 1);
  }

  private CliHarness.Result run(String arguments, int exitCode) throws IOException {
    CliHarness cli = CliHarness.onFreePorts(directory);
    try (FakeServer _ = new FakeServer(cli.portBase + 1, event);
        FakeServer _ = new FakeServer(cli.portBase + 3, event)) {
      CliHarness.Result result =
          cli.runWithoutPauses(("pool call-off " + arguments).split(" ", -1));
      assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
      return result;
    }
  }

  /** The quantity and the amount of each cancellation with the label, by order. */
  private List<String> refunded() {
    return event.orders.stream()
        .flatMap(order -> event.refunds(order.number()).stream())
        .filter(made -> LABEL.equals(made.once()))
        .map(made -> made.orderNumber() + ": " + made.quantity() + " for " + made.amount())
        .toList();
  }

  private void before(String request, Runnable action) {
    event.before.put(
        request,
        () -> {
          action.run();
          return null;
        });
  }

  @Test
  @DisplayName("The pool closes, then its reservations end, and then each order is refunded once")
  void callsOff() throws IOException {
    event.reserve("cart", "Pass", "exchange:7");
    event.reserve("other", "Tux", null);

    CliHarness.Result first = run(AGREED, ExitCode.OK);

    assertThat(event.writes).startsWith("/product-changes", "/checkouts/cart/release").hasSize(5);
    assertThat(refunded()).containsExactly("0: 2 for 60.00", "1: 0 for 30.00", "2: 1 for 30.00");
    assertThat(event.refunds(0).getFirst())
        .extracting(Refund::reason, Refund::restock, Refund::payBack)
        .containsExactly("called off", true, true);
    assertThat(first.out())
        .contains("refunded 90.00 for 2 orders of 3")
        .endsWith("released 1 reservation, and refunded 120.00 for 3 orders\n");
    assertThat(first.err()).contains("the unfinished exchange:7 was released");

    JsonNode again = run("Friday --cancel-others --yes -o json", ExitCode.OK).json();

    assertThat(event.writes).hasSize(5);
    assertThat(again.path("orders").asInt()).isZero();
    assertThat(again.findValuesAsText("earlier_orders")).containsExactly("2", "1");
  }

  @Test
  @DisplayName("A dry run shows the sums that the call-off then refunds, and changes nothing")
  void previewIsExact() throws IOException {
    event.reserve("cart", "Adult", null);
    var _ = event.refund(0, RefundRequest.ofAmount(new BigDecimal("45")));
    var _ = event.refund(1, RefundRequest.ofQuantity(1, true).withAmount(new BigDecimal("75")));
    var _ = event.refund(2, RefundRequest.ofQuantity(1, true).withAmount(BigDecimal.ZERO));

    assertThat(run(CHOICES + " --dry-run", ExitCode.OK).out())
        .containsPattern("Adult +- +cancel +1 +2 +15.00 +-\n")
        .containsPattern("Pass +Saturday +refund 10.00 each +1 +2 +15.00 +-\n")
        .contains(
            "releases 1 reservation, ends 3 waiting checkouts, and refunds 30.00 for 2 orders");
    assertThat(event.writes).isEmpty();

    assertThat(run(AGREED, ExitCode.OK).out()).contains("refunded 30.00 for 2 orders\n");
    assertThat(refunded()).containsExactly("0: 2 for 15.00", "1: 0 for 15.00");
  }

  @ParameterizedTest
  @DisplayName("Nothing changes without a valid choice for each product, and a confirmation")
  @CsvSource(
      delimiter = '|',
      value = {
        "Friday --cancel Adult --yes                  | 2 | --refund for Pass;",
        "Friday --refund Pas=10 --cancel-others --yes | 2 | did you mean Pass?",
        "Friday --cancel Tux --cancel-others --yes    | 2 | no product of this pool",
        "Friday --cancel Pass --refund Pass=1 --yes   | 2 | two choices",
        "Friday --refund Pass --yes                   | 2 | as in Pass=20",
        "Friday --refund Pass=-1 --yes                | 2 | from 0",
        "Friday --refund Pass=0.0001 --yes            | 2 | two decimal places",
        "Friday --cancel-others                       | 2 | refunds 180.00 for 3 orders",
        "Fridya --cancel-others --yes                 | 1 | did you mean Friday?"
      })
  void refusesBeforeAnyChange(String arguments, int exitCode, String why) throws IOException {
    assertThat(run(arguments, exitCode).err()).contains(why);
    assertThat(event.writes).isEmpty();
  }

  @Test
  @DisplayName("An upgraded store can cancel tickets, but refunds no amount without its setting")
  void amountsNeedTheSetting() throws IOException {
    event.allowsAmounts = false;

    assertThat(run(AGREED, ExitCode.FAILED).err()).contains("office.amounts");
    assertThat(event.writes).isEmpty();

    var _ = run("Friday --refund Pass=0 --cancel-others --yes", ExitCode.OK);
    assertThat(refunded()).containsExactly("0: 2 for 60.00", "2: 1 for 30.00");
  }

  @Test
  @DisplayName("The seller learns what the shop cannot pay back, and a guest is paid nothing")
  void knowsTheCounter() throws IOException {
    event.sell("Adult", 1, "counter:cash:7");
    event.sell("Pass", 1, "exchange:2");
    event.sell("Adult", 1, "counter:free");

    assertThat(run(AGREED, ExitCode.OK).err()).contains("40.00 were paid at the counter");
    assertThat(event.refunds(5).getFirst().payBack()).isFalse();
    assertThat(run(AGREED + " -o json", ExitCode.OK).out()).contains("\"by_hand\":40.00");
  }

  @Test
  @DisplayName("The seller is warned of refunds from the call-off of another pool")
  void warnsOfAnotherPool() throws IOException {
    assertThat(run(CHOICES + " --dry-run", ExitCode.OK).err()).isEmpty();
    var _ = event.refund(1, RefundRequest.ofAmount(BigDecimal.TEN).onlyOnce("call-off:0123"));

    assertThat(run(CHOICES + " --dry-run", ExitCode.OK).err())
        .contains("the call-off of another pool has already refunded orders of Pass;");
  }

  @ParameterizedTest
  @DisplayName("The seller is warned of a choice that differs from that of an earlier call-off")
  @CsvSource({
    "--cancel-others, Pass",
    "--refund Pass=11 --cancel Adult, Pass",
    "--refund Pass=10 --refund Adult=5, Adult"
  })
  void warnsOfAnotherChoice(String choices, String product) throws IOException {
    var _ = run(AGREED, ExitCode.OK);

    assertThat(run(CHOICES + " --dry-run", ExitCode.OK).err()).isEmpty();
    assertThat(run("Friday " + choices + " --dry-run", ExitCode.OK).err())
        .contains("an earlier call-off chose otherwise for " + product + ";");
  }

  @Test
  @DisplayName("An amount above the price gets a warning")
  void warnsOfATypo() throws IOException {
    assertThat(run("Friday --cancel Adult --refund Pass=1000 --dry-run", ExitCode.OK).err())
        .contains("more than some buyers paid for Pass;");
  }

  @Test
  @DisplayName("A store that is not upgraded yet keeps selling")
  void needsTheUpgrade() throws IOException {
    event.before.put("GET /refund-options", () -> Reply.problem(404, "not found"));

    assertThat(run("Friday --cancel-others --yes", ExitCode.FAILED).err())
        .contains("older version");
    assertThat(event.writes).isEmpty();
  }

  @Test
  @DisplayName("Orders are refunded that come before the close, before a release, or from a hold")
  void refundsWhatArrivesMeanwhile() throws IOException {
    event.reserve("paid", "Adult", null);
    event.held = 1;
    before("POST /product-changes", () -> event.sell("Adult", 4));
    before(
        "POST /checkouts/paid/release",
        () -> {
          event.reserved.remove("paid");
          event.sell("Adult", 1);
          before(
              "GET /checkouts",
              () -> {
                event.held = 0;
                event.sell("Pass", 1);
                event.reserve("late", "Adult", null);
              });
        });

    var _ = run(AGREED, ExitCode.OK);

    assertThat(refunded()).endsWith("3: 4 for 120.00", "4: 1 for 30.00", "5: 0 for 10.00");
    assertThat(event.reserved).isEmpty();
  }

  @Test
  @DisplayName(
      "Another seller's call-off or cancellation in the same moment costs no second refund")
  void yieldsToOthers() throws IOException {
    before(
        "POST /orders/0/cancellations", () -> event.refund(0, RefundRequest.ofQuantity(1, true)));
    before(
        "POST /orders/1/cancellations",
        () -> event.refund(1, RefundRequest.ofAmount(BigDecimal.ONE).onlyOnce(LABEL)));

    assertThat(run(AGREED, ExitCode.OK).out()).endsWith("refunded 60.00 for 2 orders\n");
    assertThat(refunded()).containsExactly("0: 1 for 30.00", "1: 0 for 1.00", "2: 1 for 30.00");
  }

  @Test
  @DisplayName("A short outage delays a call-off, and after a failure it can be continued")
  void continuesAfterFailures() throws IOException {
    event.before.put("GET /orders/1/cancellations", () -> Reply.problem(503, "no leader"));
    event.before.put("POST /orders/2/cancellations", () -> Reply.problem(500, "broken"));

    assertThat(run(AGREED, ExitCode.TIMED_OUT).err())
        .contains("at least 90.00 for 2 orders", "refunds no order twice");
    assertThat(run(AGREED, ExitCode.OK).out()).endsWith("refunded 30.00 for 1 order\n");
    assertThat(refunded()).hasSize(3);
  }

  @Test
  @DisplayName("The command fails if units can still become orders, or orders got no refund")
  void saysWhatIsLeft() throws IOException {
    event.reserve("cart", "Moved", null);
    assertThat(run(AGREED, ExitCode.TIMED_OUT).err()).contains("1 unit is still held, or reserved");
    assertThat(refunded()).hasSize(3);

    event.reserved.clear();
    event.state = SaleState.OPEN;
    before("POST /product-changes", () -> event.sell("Child", 1));
    assertThat(run(AGREED, ExitCode.FAILED).err()).contains("orders of Child came meanwhile");
    assertThat(refunded()).hasSize(3);
  }

  @Test
  @DisplayName("A sale that has not opened is closed long ago, so that no slow clock opens it")
  void closesAnUpcomingSale() throws IOException {
    event.state = SaleState.UPCOMING;
    event.opensAtMs = Instant.parse("2999-01-01T00:00:00Z").toEpochMilli();

    var _ = run(AGREED, ExitCode.OK);

    JsonNode change = event.changes.getFirst();
    assertThat(change.path("opens_at").asText()).isEqualTo("none");
    assertThat(Instant.parse(change.path("closes_at").asText()))
        .isBefore(Instant.now().minus(Duration.ofHours(1)));
  }

  @Test
  @DisplayName("The orders after the archived ones are refunded")
  void passesOverTheArchive() throws IOException {
    event.archived = 2;

    assertThat(run("Friday --cancel-others --yes", ExitCode.OK).err())
        .contains("the orders before 2 are archived");
    assertThat(refunded()).containsExactly("2: 1 for 30.00");
  }
}
