package toystore.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.lab.check.ExpectedOrder.Outcome;
import toystore.lab.check.ExpectedOrder.Request;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SalesRow;
import toystore.protocol.api.TicketEvent;

class TicketLedgerTest {
  private static final Price PRICE = new Price(900);

  private final Violations violations = new Violations();
  private final TicketLedger ledger =
      new TicketLedger(
          new Venue("Hall", 0, Map.of(), Map.of("Pair", new Venue.Ticket(9, 9, Map.of("Hall", 2)))),
          violations);

  /** A call is its request, its outcome, its start and its end. The order has one ticket. */
  @ParameterizedTest
  @CsvSource({
    "admit ok 1 4; admit already_admitted 2 3, admit, ''",
    "admit ok 1 2; undo ok 3 4; admit ok 5 6; read in 7 8, admit undo admit, ''",
    "admit ok 1 4; admit ok 2 3, admit admit, rules give Refused[reason=already_admitted]",
    "admit already_admitted 1 2; admit ok 3 4, admit, got Refused[reason=already_admitted]",
    "admit ok 1 2, '', no event is left",
    "admit ok 1 2, admit undo, no request is left",
    "admit ok 1 2; read out 3 4, admit, got Shown",
    "admit wrong_place 1 2, '', got Refused[reason=wrong_place]",
    "replace ok 1 4; admit ok 2 3, admit replace, ''",
    "replace ok 1 2; admit ok 3 4, admit replace, the next event is Changed[type=ticket.admitted",
    "replace ok 1 2; admit ok 3 4, replace admit, rules give Refused[reason=replaced]",
    "refund ok 1 2; admit cancelled 3 4, refund, ''",
    "refund ok 1 3; admit ok 2 4, refund admit, rules give Refused[reason=cancelled]",
    "admit ok 1 2; undo ok 3 4; refund ok 5 6, admit undo refund, reason=already_admitted",
    "admit unknown 1 2; read out 3 4, '', ''",
    "admit unknown 1 2; read out 3 4; admit already_admitted 5 6, admit, ''",
    "admit unknown 1 2; admit ok 3 4; undo ok 5 6, admit undo admit, ''",
    "admit unknown 1 2; undo ok 3 4, admit undo admit, no request is left",
    "read in 1 2; admit unknown 3 4, admit, got Shown",
    "admit ok 1 2; admit already_admitted 3 4; undo ok 5 6, admit undo admit, no request is left"
  })
  @DisplayName("The ledger accepts a right history, and names what is wrong with each other one")
  void findsViolations(String calls, String feed, String finding) {
    see("placed " + feed);
    tell(calls);
    var _ = ledger.finish();
    assertThat(violations.first()).hasSize(finding.isEmpty() ? 0 : 1);
    assertThat(violations.first().toString()).contains(finding);
  }

  @Test
  @DisplayName("The ledger reports an order that has answers, but is not in the feed")
  void findsALostOrder() {
    tell("admit ok 1 2");
    var _ = ledger.finish();
    assertThat(violations.first()).containsExactly("order 7 is lost");
  }

  @Test
  @DisplayName("A cancellation during the sale counts without a request")
  void takesEarlierCancellations() {
    see("placed");
    ledger.sawDuringSale(event("refund"));
    tell("admit cancelled 1 2");
    assertThat(ledger.finish().refusals()).isEqualTo(Map.of("cancelled", 1L));
    assertThat(violations.first()).isEmpty();
    assertThat(ledger.wrongSums(List.of(), List.of(row("Pair", "9")))).isEmpty();
  }

  @Test
  @DisplayName("The counts of admissions and the report must have the sums of the feed")
  void comparesSums() {
    see("placed admit undo admit refund");
    List<AdmissionCount> right = List.of(new AdmissionCount("Hall", 1, 2));
    assertThat(ledger.wrongSums(right, List.of(row("Pair", "9.00"), row("Tux", "1")))).isEmpty();
    assertThat(ledger.wrongSums(right, List.of())).hasSize(2);
    assertThat(
            ledger.wrongSums(List.of(new AdmissionCount("Hall", 1, 1)), List.of(row("Pair", "3"))))
        .containsExactly(
            "the store counts 1 admitted seats at Hall, but the feed has 2",
            "the store counts 300 refunded cents of Pair, but the feed has 900");
  }

  private static SalesRow row(String name, String refunded) {
    return new SalesRow(
        null, name, 1, 1, PRICE.amount(), new BigDecimal(refunded), BigDecimal.ZERO);
  }

  private void see(String events) {
    for (String name : events.strip().split(" ", -1)) {
      ledger.saw(event(name));
    }
  }

  private static FeedEvent event(String name) {
    TicketEvent scan = new TicketEvent(7, 1, "Hall", 2, null, null);
    return switch (name) {
      case "admit" -> new FeedEvent("", FeedEvent.TICKET_ADMITTED, scan, null);
      case "undo" -> new FeedEvent("", FeedEvent.TICKET_UNDONE, scan, null);
      case "replace" ->
          new FeedEvent(
              "", FeedEvent.TICKET_REPLACED, new TicketEvent(7, 1, null, null, null, null), null);
      case "refund" ->
          new FeedEvent(
              "",
              FeedEvent.ORDER_CANCELLED,
              new Refund(
                  7,
                  1,
                  1,
                  true,
                  null,
                  0,
                  List.of(1),
                  true,
                  PRICE.amount(),
                  true,
                  null,
                  "",
                  null,
                  "Pair",
                  PRICE,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null),
              null);
      default ->
          new FeedEvent(
              "",
              FeedEvent.ORDER_PLACED,
              new Order(7, "Pair", 1, PRICE, "", null, null, null, null, null, null, null, null),
              null);
    };
  }

  private void tell(String calls) {
    for (String call : calls.split("; ", -1)) {
      String[] words = call.split(" ", -1);
      Request request =
          switch (words[0]) {
            case "read" -> new ExpectedOrder.Read(1);
            case "replace" -> new ExpectedOrder.Replace(1);
            case "refund" ->
                new ExpectedOrder.Cancel(RefundRequest.ofQuantity(1, true).onlyIfUnused());
            default -> new ExpectedOrder.Scan(1, 0, "Hall", words[0].equals("undo"));
          };
      FeedEvent event = event(words[0]);
      Outcome outcome =
          switch (words[1]) {
            case "unknown" -> null;
            case "in" -> new ExpectedOrder.Shown(false, List.of("Hall"));
            case "out" -> new ExpectedOrder.Shown(false, List.of());
            case "ok" ->
                event.data() instanceof Refund made
                    ? new ExpectedOrder.Refunded(made)
                    : new ExpectedOrder.Changed(event.type(), (TicketEvent) event.data());
            default ->
                new ExpectedOrder.Refused(
                    Refusal.Reason.valueOf(words[1].toUpperCase(Locale.ROOT)));
          };
      ledger.told(
          7,
          new TicketLedger.Call(
              request, outcome, Long.parseLong(words[2]), Long.parseLong(words[3])));
    }
  }
}
