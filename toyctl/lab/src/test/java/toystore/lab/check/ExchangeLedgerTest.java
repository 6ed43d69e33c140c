package toystore.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Exchange;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.TicketEvent;

/**
 * Ada and Bob fill the hall with three children each, Eve waits, and Ada wants an adult's ticket.
 */
class ExchangeLedgerTest {
  private static final String CHILD = "Premiere child";
  private static final String ADULT = "Premiere adult";
  private static final ExchangeLedger.RequestedExchange WISH =
      new ExchangeLedger.RequestedExchange(0, 1, List.of(new Basket.Line(ADULT, 1)));

  private final Violations violations = new Violations();
  private final ExchangeLedger ledger = new ExchangeLedger(RandomExchanges.VENUE, violations);

  ExchangeLedgerTest() {
    sell("ada", CHILD, 3, 0, null);
    sell("bob", CHILD, 3, 1, null);
    checkout(Checkout.State.WAITING, "eve", CHILD, 1, 3, null);
  }

  private <T extends FeedEvent.Data> T feed(T data) {
    ledger.saw(new FeedEvent("", "", data, null));
    return data;
  }

  private Checkout checkout(
      Checkout.State state,
      String buyer,
      String product,
      int units,
      long order,
      @Nullable Long of) {
    var lines = List.of(new Checkout.Line(product, units, new Price(0), order, null));
    return feed(
        new Checkout(
            "c" + order, state, buyer, null, null, BigDecimal.ZERO, lines, null, null, of));
  }

  private Checkout sell(String buyer, String product, int units, long order, @Nullable Long of) {
    checkout(Checkout.State.RESERVED, buyer, product, units, order, of);
    return checkout(Checkout.State.CONFIRMED, buyer, product, units, order, of);
  }

  private Refund refund(
      long order, String amount, @Nullable String exchangedFor, Integer... units) {
    return feed(
        new Refund(
            order,
            1,
            units.length,
            true,
            null,
            0,
            List.of(units),
            true,
            new BigDecimal(amount),
            false,
            null,
            "",
            null,
            CHILD,
            new Price(1000),
            null,
            "ada",
            null,
            exchangedFor,
            null,
            null,
            null,
            null,
            null));
  }

  private Exchange exchange(String amount, String difference) {
    return new Exchange(
        refund(0, amount, "c2", 1), sell("ada", ADULT, 1, 2, 0L), new BigDecimal(difference));
  }

  private List<String> finish(String takings) {
    refund(0, "1", null, 2, 3);
    refund(1, "1", null, 1, 2, 3);
    refund(2, "1", null, 1);
    ledger.finish(new BigDecimal(takings));
    return violations.first();
  }

  private static void assertFound(List<String> findings, String text) {
    assertThat(findings).anyMatch(found -> found.contains(text));
  }

  @Test
  @DisplayName("An exchange at the ticket's value passes, and counts as one in a full hall")
  void rightExchange() {
    refund(0, "1.00", null);
    ledger.told(exchange("9.66", "10.34"));
    ledger.recordReads(new ExchangeLedger.ReadSequence(0, 1, true, List.of("c0"), false));
    ledger.recordReads(new ExchangeLedger.ReadSequence(0, 1, true, List.of("c0", "c2"), false));
    assertThat(finish("10.34")).isEmpty();
    assertThat(ledger.totals()).isEqualTo(new ExchangeLedger.Totals(1, 1, Map.of()));
  }

  @Test
  @DisplayName("New tickets without the cancellation of the old ones are found")
  void bothValid() {
    sell("ada", "Matinee adult", 1, 2, 0L);
    assertFound(violations.first(), "both the old and the new");
  }

  @Test
  @DisplayName("A cancellation without its new tickets is found")
  void neitherValid() {
    refund(0, "10", "c2", 1);
    assertFound(finish("0"), "neither the old nor the new");
  }

  @ParameterizedTest
  @CsvSource({"true, c2, saw both", "false, c0, saw neither"})
  @DisplayName("A read of half an exchange is found, although the feed is right")
  void halfIsSeen(boolean valid, String checkout, String finding) {
    ledger.told(exchange("10", "10"));
    ledger.recordReads(new ExchangeLedger.ReadSequence(0, 1, valid, List.of(checkout), valid));
    assertFound(finish("10"), finding);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A refused exchange may take effect only through an attempt without an answer")
  void refusedTakesEffect(boolean unanswered) {
    if (unanswered) {
      ledger.undecided(WISH);
    }
    ledger.refused(WISH, CHILD, Refusal.Reason.PRICE_CHANGED);
    exchange("10", "10");
    assertThat(finish("10"))
        .isEqualTo(
            unanswered ? List.of() : List.of("order 0: a refused exchange has taken effect"));
  }

  @Test
  @DisplayName("A kept seat that the queue gets too is found, as is a refusal for want of it")
  void keptPlaceIsLost() {
    ledger.refused(WISH, CHILD, Refusal.Reason.OTHERS_WAITING);
    ledger.told(exchange("10", "10"));
    sell("eve", CHILD, 1, 3, null);
    assertFound(violations.first(), "needs no further seat");
    assertFound(violations.first(), "Premiere is oversold");
  }

  @ParameterizedTest
  @CsvSource({"10, 10, 10", "9, 10, 11", "9, 11, 10"})
  @DisplayName("A wrong amount, a wrong difference and wrong takings are each found")
  void wrongMoney(String amount, String difference, String takings) {
    refund(0, "3", null);
    ledger.told(exchange(amount, difference));
    assertThat(finish(takings)).singleElement().asString().contains("wrong money");
  }

  @Test
  @DisplayName("An exchange and an admission of the same ticket are found in either order")
  void admittedAndExchanged() {
    feed(new TicketEvent(0, 1, "Premiere", 1, null, null));
    exchange("10", "10");
    feed(new TicketEvent(0, 1, "Premiere", 1, null, null));
    assertFound(violations.first(), "an admitted ticket was exchanged");
    assertFound(violations.first(), "a cancelled ticket was admitted");
  }
}
