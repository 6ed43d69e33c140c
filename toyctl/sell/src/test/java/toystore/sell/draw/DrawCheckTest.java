package toystore.sell.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.sell.draw.DrawCheck.Verdict;

class DrawCheckTest {
  private static final String SEED = "ab".repeat(32);

  /** The ids a to d, in the order of their SHA-256 with the seed. */
  private static final List<String> DRAWN = List.of("b", "d", "a", "c");

  private final DrawCheck check =
      new DrawCheck(
          "Hall",
          Map.of(
              "Adult", List.of(new PoolUse("Hall", 1)),
              "Box", List.of(new PoolUse("Hall", 4), new PoolUse("Balcony", 1)),
              "Boat", List.of(new PoolUse("Lake", 1))));

  private Instant now = Instant.EPOCH;

  private void event(String type, String id, String product, int quantity) {
    var lines = List.of(new Checkout.Line(product, quantity, new Price(100), null, null));
    var checkout =
        new Checkout(
            id, Checkout.State.WAITING, id, null, null, BigDecimal.ONE, lines, null, null, null);
    check.accept(new FeedEvent("0", "checkout." + type, checkout, now.toString()));
  }

  private void adults(String type, String... ids) {
    Stream.of(ids).forEach(id -> event(type, id, "Adult", 1));
  }

  private void draw(String pool, int entries) {
    check.accept(new FeedEvent("0", "pool.drawn", new Draw(pool, SEED, entries), null));
  }

  private void drawFour() {
    adults("waiting", "a", "b", "c", "d");
    draw("Hall", 4);
  }

  @Test
  @DisplayName(
      "The sequence is: earlier positions, the draw, later entries; other pools do not count")
  void rightOrderIsFollowed() {
    adults("waiting", "old", "a", "gone", "b");
    event("waiting", "boat", "Boat", 1);
    adults("waiting", "c", "d");
    adults("released", "gone");
    draw("Lake", 1);
    draw("Hall", 4);
    adults("waiting", "late", "last");
    adults("reserved", "old");
    DRAWN.forEach(id -> adults("reserved", id));
    adults("confirmed", "a");
    adults("reserved", "late");
    assertThat(check.report())
        .isEqualTo(
            new DrawCheck.Report(
                "Hall",
                Verdict.PRECEDED,
                List.of(new Draw("Hall", SEED, 4)),
                8,
                6,
                1,
                0,
                0,
                false,
                List.of("checkout old stood before draw 1, and had its turn"),
                4,
                1,
                0));
    assertThat(check.positions())
        .filteredOn(place -> place.draw() != null)
        .extracting(DrawCheck.Place::checkout)
        .isEqualTo(DRAWN);
  }

  @Test
  @DisplayName("Turns in the sequence of entry violate the draw")
  void orderOfEntryIsFound() {
    drawFour();
    adults("reserved", "a", "b", "c", "d");
    assertThat(check.report().verdict()).isEqualTo(Verdict.VIOLATED);
  }

  @Test
  @DisplayName("A later entry that is served before a drawn one is named, also after the close")
  void lateEntryIsFound() {
    drawFour();
    adults("waiting", "late");
    adults("reserved", "late");
    now = now.plusSeconds(3600);
    adults("expired", "a", "b", "c", "d");
    assertThat(check.report().findings())
        .containsExactly("checkout late had its turn before checkout " + DRAWN.getFirst());
  }

  @Test
  @DisplayName("A basket that may not have fitted is skipped, and a smaller one is passed")
  void onlyCertainFitsCount() {
    event("waiting", "large", "Adult", 3);
    event("waiting", "box", "Box", 1);
    adults("waiting", "one", "two");
    adults("reserved", "one", "two");
    assertThat(check.report().verdict()).isEqualTo(Verdict.NO_DRAW);
    assertThat(check.report().skipped()).isEqualTo(2);
    event("waiting", "larger", "Adult", 4);
    event("reserved", "larger", "Adult", 4);
    assertThat(check.report().findings()).singleElement().asString().endsWith("checkout large");
  }

  @Test
  @DisplayName("A buyer who does not wait and a late payment pass those who wait")
  void outsidersAreFound() {
    adults("reserved", "slow");
    adults("waiting", "a");
    adults("expired", "slow");
    adults("confirmed", "slow");
    adults("reserved", "quick");
    assertThat(check.report().violations()).isEqualTo(2);
  }

  @Test
  @DisplayName("Nobody passes a checkout that the store is ending, and it hides no other one")
  void endingCheckoutIsSkipped() {
    adults("waiting", "over the limit", "a", "b", "c");
    adults("reserved", "a", "c");
    adults("expired", "over the limit");
    assertThat(check.report().findings())
        .containsExactly("checkout c had its turn before checkout b");
    assertThat(check.report().skipped()).isEqualTo(1);
  }

  @Test
  @DisplayName("A newcomer who is served while a long queue ends gets no verdict")
  void endingQueueIsDoubtful() {
    adults("waiting", "a", "b", "c", "d");
    adults("expired", "a");
    adults("reserved", "newcomer");
    for (String id : List.of("b", "c", "d")) {
      now = now.plusSeconds(20);
      adults(id.equals("d") ? "released" : "expired", id);
    }
    assertThat(check.report().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  @DisplayName("A run of expiries does not excuse passing a checkout that outlasts it")
  void endedRunExcusesNothing() {
    adults("waiting", "a", "b");
    adults("expired", "a");
    adults("reserved", "newcomer");
    now = now.plusSeconds(31);
    adults("expired", "b");
    assertThat(check.report().verdict()).isEqualTo(Verdict.VIOLATED);
  }

  @Test
  @DisplayName("A checkout that was passed over just now may still end")
  void recentPassIsDoubtful() {
    now = Instant.now();
    adults("waiting", "a");
    adults("reserved", "newcomer");
    assertThat(check.report().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  @DisplayName("A second draw must not change a position")
  void secondDrawIsFound() {
    drawFour();
    adults("waiting", "e");
    draw("Hall", 1);
    assertThat(check.report().violations()).isZero();
    draw("Hall", 1);
    assertThat(check.report().verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(check.report().findings()).startsWith("draw 3 changed the position of checkout e");
  }

  @Test
  @DisplayName("The entries of an earlier draw stand before a later one, unless they leave")
  void earlierDrawPrecedes() {
    adults("waiting", "friend");
    draw("Hall", 1);
    draw("Hall", 0);
    assertThat(check.report().verdict()).isEqualTo(Verdict.FOLLOWED);
    drawFour();
    assertThat(check.report().findings())
        .containsExactly("checkout friend stood before draw 3, and still waits");
    adults("released", "friend");
    assertThat(check.report().verdict()).isEqualTo(Verdict.FOLLOWED);
  }

  @Test
  @DisplayName("Baskets that took units before the first draw are counted")
  void earlierSalesAreCounted() {
    adults("reserved", "friend");
    adults("confirmed", "friend");
    drawFour();
    adults("reserved", DRAWN.getFirst());
    assertThat(check.report().servedBeforeDraw()).isOne();
  }

  @Test
  @DisplayName("A late entry needs no draw, even if the order leader's clock is a little behind")
  void drawNearTheOpeningCounts() {
    check.expectDrawAt(now.plusSeconds(2));
    draw("Hall", 0);
    adults("waiting", "late");
    now = now.plusSeconds(3);
    adults("reserved", "late");
    assertThat(check.report().verdict()).isEqualTo(Verdict.FOLLOWED);
  }

  @Test
  @DisplayName("A cut feed proves only the draws whose entries it has")
  void cutFeedIsNamed() {
    check.markFeedAsCut();
    assertThat(check.report().verdict()).isEqualTo(Verdict.UNKNOWN);
    drawFour();
    assertThat(check.report().verdict()).isEqualTo(Verdict.FOLLOWED);
    adults("reserved", "entered before the cut");
    assertThat(check.report().verdict()).isEqualTo(Verdict.UNKNOWN);
    draw("Hall", 9);
    assertThat(check.report().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(check.report().findings()).singleElement().asString().contains("archiving");
  }

  @Test
  @DisplayName("A pool whose products waited in another queue gets no verdict")
  void otherQueueIsNamed() {
    event("waiting", "a", "Box", 1);
    draw("Balcony", 1);
    assertThat(check.report().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  @DisplayName("In a long queue behind baskets that never fit, one wrong turn is found")
  void longQueue() {
    int half = Integer.getInteger("draw.entries", 10_000) / 2;
    IntStream.range(0, half).forEach(i -> event("waiting", "large" + i, "Adult", 2 + i % 5));
    IntStream.range(0, half).forEach(i -> adults("waiting", "small" + i));
    draw("Hall", half);
    List<DrawCheck.Place> turns = new ArrayList<>(check.positions().subList(half, 2 * half));
    Collections.swap(turns, 70, 71);
    turns.forEach(place -> adults("reserved", place.checkout()));
    assertThat(check.report().violations()).isEqualTo(1);
    assertThat(check.report().skipped()).isEqualTo(half);
  }

  @Test
  @DisplayName("An exchange passes nobody, because its buyer has the seats already")
  void exchangeIsNoOutsider() {
    adults("waiting", "a");
    var lines = List.of(new Checkout.Line("Adult", 1, new Price(100), 1L, null));
    for (Checkout.State state : List.of(Checkout.State.RESERVED, Checkout.State.CONFIRMED)) {
      var made = new Checkout("x", state, "x", null, null, BigDecimal.ONE, lines, null, null, 0L);
      check.accept(new FeedEvent("0", "checkout." + state, made, now.toString()));
    }
    assertThat(check.report().findings()).isEmpty();
  }
}
