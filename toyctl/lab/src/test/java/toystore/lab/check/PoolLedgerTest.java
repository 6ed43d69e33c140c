package toystore.lab.check;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;

class PoolLedgerTest {
  /** With this seed, the lots of the checkouts are in the order c, a, b. */
  private static final String SEED = "03";

  private static final Map<String, String> KINDS =
      Map.of("A", "Adult", "F", "Family", "T", "Trip", "R", "Ride");

  private final Violations violations = new Violations();
  private final PoolLedger ledger =
      new PoolLedger(
          new Venue(
              "Hall",
              0,
              Map.of("Hall", new Venue.Capacity(5, 4), "Bus", new Venue.Capacity(1, 0)),
              Map.of(
                  "Adult", new Venue.Ticket(1, 100, Map.of("Hall", 1)),
                  "Family", new Venue.Ticket(1, 100, Map.of("Hall", 3)),
                  "Trip", new Venue.Ticket(1, 100, Map.of("Hall", 1, "Bus", 1)),
                  "Ride", new Venue.Ticket(1, 100, Map.of("Bus", 1)))),
          violations);
  private final Map<String, Basket> baskets = new HashMap<>();
  private long nowMs = 1;

  /**
   * A checkout's name begins with the letter of its customer. {@code 2A} is two adult tickets. The
   * hall has five places and a limit of four, and the bus has one.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a waits 1A, b waits 1A, c waits 1A, open, draw 3, d waits 1A, c reserved, a reserved, b reserved, d reserved |
          a waits 1A, b waits 1A, c waits 1A, open, draw 3, a reserved | a had its turn before checkout c
          a waits 1A, open, draw 1, d waits 1A, d reserved | d had its turn before checkout a
          a waits 1A, c waits 1A, c released, open, draw 1, a reserved |
          a waits 1A, c waits 1A, open, draw 1 | has 1 entries, but 2 waited
          a waits 1A, open, a reserved | before the draw
          open, draw 0, draw 0 | a draw without an opening
          draw 0 | a draw without an opening
          a waits 1A, a2 waits 1A | two positions
          open, draw 0, a waits 1F, b waits 1A, b reserved | b had its turn before checkout a
          open, draw 0, x reserved 1F, a waits 1F, b waits 1A, b reserved |
          open, draw 0, x reserved 1F, a waits 1F, b waits 1A, x expired, b reserved |
          open, draw 0, x reserved 1R, a waits 1T, b waits 1A, b reserved |
          open, draw 0, a waits 1A, a2 reserved 1A | did not wait, and has passed checkout a
          open, draw 0, a2 reserved 1F, a waits 2A, a2 released, b reserved 2A, a expired |
          open, draw 0, x reserved 4A, a waits 2A, x expired, b reserved 1F | did not wait
          open, draw 0, x reserved 4A, a waits 2A, x expired, x confirmed | did not wait
          open, draw 0, a waits 1A, buy 1A | order 0 did not wait
          open, draw 0, a reserved 1F, b reserved 1F | Hall is oversold: 6 of 5
          open, draw 0, a reserved 1T, buy 1R | Bus is oversold
          open, draw 0, a reserved 1F, a expired, b reserved 1F, a confirmed | Hall is oversold
          open, draw 0, a reserved 1F, a confirmed, b waits 1F, b expired, c reserved 1F | Hall is oversold
          open, draw 0, buy 1F, cancel true, a reserved 1F |
          open, draw 0, buy 1F, cancel false, a reserved 1F | Hall is oversold
          open, draw 0, a reserved 1F, a2 reserved 2A | a has 5 of Hall, more than the limit
          a reserved 1R | before the opening
          buy 1R | before the opening
          open, draw 0, close, a reserved 1R | while the sale was closed
          open, draw 0, a reserved 1R, a expired, close, a pays, a confirmed | while the sale was closed
          open, draw 0, a reserved 1R, close, a pays, a confirmed |
          open, draw 0, a waits 1A, close, a reserved |
          open, draw 0, close, a waits 1A, c waits 1A, open, draw 2, c reserved, a reserved |
          open, draw 0, close, a waits 1A, open, a reserved | before the draw
          open, draw 0, a reserved 1F, close, restock, open, draw 0, b reserved 1F |
          open, draw 0, a waits 1A, a ahead 3, a ahead 3, a ahead 0 |
          open, draw 0, a waits 1A, a ahead 3, a ahead 4 | had 3 ahead, and then 4
          a waits 1A, a ahead 0 | has a position before its draw
          open, draw 0, acknowledge 1A | order 0 is lost
          """)
  @DisplayName(
      "The ledger of pools accepts each right history, and names the fault of each other one")
  void findsViolations(String history, @Nullable String finding) {
    for (String step : history.split(", ", -1)) {
      play(step.split(" ", -1));
      nowMs++;
    }
    var _ = ledger.finish();

    if (finding == null) {
      assertThat(violations.first()).isEmpty();
    } else {
      assertThat(violations.first()).anyMatch(found -> found.contains(finding));
    }
  }

  private void play(String[] words) {
    switch (words[0]) {
      case "open" -> ledger.opensAt(nowMs);
      case "close" -> ledger.closed();
      case "restock" -> ledger.restocked(1);
      case "draw" -> feed(new Draw("Hall", SEED, Integer.parseInt(words[1])));
      case "acknowledge" -> ledger.bought(0, line(words[1]), 0);
      case "buy" -> {
        Basket.Line line = line(words[1]);
        feed(
            new Order(
                0,
                line.name(),
                line.quantity(),
                new Price(1),
                "",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
      }
      case "cancel" ->
          feed(
              new Refund(
                  0,
                  1,
                  1,
                  Boolean.parseBoolean(words[1]),
                  null,
                  0,
                  null,
                  true,
                  new Price(1).amount(),
                  true,
                  null,
                  "",
                  null,
                  "Family",
                  new Price(1),
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null,
                  null));
      default -> playCheckout(words[0], words[1], words[words.length - 1]);
    }
  }

  private void playCheckout(String id, String verb, String last) {
    if (!baskets.containsKey(id)) {
      Basket basket = Basket.of(line(last)).forCustomer(id.substring(0, 1)).withReference(id);
      baskets.put(id, basket);
      ledger.requested(basket);
    }
    switch (verb) {
      case "waits" -> feed(checkout(id, "waiting", null));
      case "ahead" -> ledger.told(checkout(id, "waiting", Long.valueOf(last)));
      case "pays" -> ledger.unpaid(checkout(id, "reserved", null));
      default -> feed(checkout(id, verb, null));
    }
  }

  private static Basket.Line line(String text) {
    return new Basket.Line(requireNonNull(KINDS.get(text.substring(1))), text.charAt(0) - '0');
  }

  private Checkout checkout(String id, String state, @Nullable Long ahead) {
    Basket basket = requireNonNull(baskets.get(id));
    Basket.Line line = basket.lines().getFirst();
    return new Checkout(
        id,
        Checkout.State.valueOf(state.toUpperCase(Locale.ROOT)),
        basket.customer(),
        id,
        null,
        BigDecimal.ONE,
        List.of(new Checkout.Line(line.name(), line.quantity(), new Price(1), null, null)),
        ahead,
        null,
        null);
  }

  private void feed(FeedEvent.Data data) {
    ledger.saw(new FeedEvent("", "", data, Instant.ofEpochMilli(nowMs).toString()));
  }
}
