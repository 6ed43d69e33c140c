package toystore.catalog.hold;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.catalog.product.ProductRow;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.protocol.api.Basket;

/** The catalog has five Tux at 15.99, two Gnu at 1.00 with a limit, and a retired Dodo. */
class BasketRulesTest {
  private static final UUID HOLD = new UUID(0x7000, 0x100);
  private static final UUID KEY = new UUID(1, 1);

  private final MapInventory inventory = new MapInventory(5);

  BasketRulesTest() {
    inventory.put(ProductRow.added("Gnu", 1, 100, 2).withRules(null, 3L), false);
    inventory.put(ProductRow.added("Dodo", 2, 100, 2).retire(), false);
  }

  /** Lines such as {@code Tux:2 Gnu:1}. */
  private BasketHold.Answer hold(String lines, boolean customer, @Nullable Long total) {
    List<Basket.Line> parsed =
        Stream.of(lines.split(" "))
            .map(line -> line.split(":"))
            .map(line -> new Basket.Line(line[0], Integer.parseInt(line[1])))
            .toList();
    return BasketRules.hold(
        inventory,
        new BasketHold(HOLD, KEY, parsed, customer, total),
        1_000,
        FeatureLevel.NEWEST,
        new ByteBudget());
  }

  /** The units of Tux on hand, held, reserved and sold. */
  private String tux() {
    ProductRow row = inventory.tux();
    return row.onHand() + " " + row.held() + " " + row.reservedUnits() + " " + row.sold();
  }

  @ParameterizedTest(name = "{0}, customer {1}, total {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Tux:1 Yak:1  | true  |      | NoProduct[name=Yak]
          Tux:1 Dodo:1 | true  |      | NoProduct[name=Dodo]
          Tux:1 Gnu:1  | false |      | code=400
          Tux:1 Gnu:3  | true  |      | OutOfStock[lines=[Line[name=Gnu, wanted=3, available=2]]]
          Tux:6 Gnu:3  | true  | 1    | wanted=6, available=4], Line[name=Gnu
          Tux:5 Gnu:1  | true  |      | Undecided
          Tux:5 Gnu:3  | true  |      | OutOfStock
          Tux:2 Gnu:1  | true  | 3297 | PriceChanged[totalCents=3298,
          """)
  @DisplayName("A basket that is denied holds nothing; while a purchase holds a Tux it may wait")
  void deniesWholeBaskets(String lines, boolean customer, @Nullable Long total, String why) {
    HoldRules.hold(inventory, new Hold(new UUID(0x7000, 1), "Tux", 1, null), 1_000);

    assertThat(hold(lines, customer, total))
        .isInstanceOf(BasketHold.Denied.class)
        .asString()
        .contains(why);
    assertThat(inventory.open).hasSize(1);
    assertThat(tux()).isEqualTo("4 1 0 0");
  }

  @Test
  @DisplayName("A repeated basket gets its first quotes again, until one of its holds has ended")
  void repeatsItsTerms() {
    var granted =
        new BasketHold.Granted(
            List.of(new BasketHold.Quote(1599, 2, 0), new BasketHold.Quote(100, 2, 3)), null);
    assertThat(hold("Tux:5 Gnu:1", true, 8095L)).isEqualTo(granted);

    inventory.put(inventory.tux().withPrice(1), true);
    assertThat(hold("Tux:5 Gnu:1", true, 8095L)).isEqualTo(granted);
    assertThat(tux()).isEqualTo("0 5 0 0");

    HoldRules.release(inventory, HOLD);
    assertThat(hold("Tux:5 Gnu:1", true, null)).asString().contains("Undecided");
    assertThat(tux()).isEqualTo("5 0 0 0");
  }

  private long follow(long followed, long from, String ways) {
    var lines = List.of(new CheckoutRow.Line("Tux", 2, 1599, 2));
    List<StockMove> moves =
        Stream.of(ways.split(" "))
            .map(way -> new StockMove(StockMove.Way.valueOf(way), HOLD, 0, lines, null, null))
            .toList();
    return BasketRules.follow(inventory, followed, 0, new StockMove.Page(from, moves, 9));
  }

  @ParameterizedTest(name = "{2} from {1} after {0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | 0 | HELD_TO_RESERVED                     | 1 | 3 0 2 0
          0 | 0 | HELD_TO_RESERVED RESERVED_TO_SOLD    | 2 | 3 0 0 2
          0 | 0 | HELD_TO_RESERVED RESERVED_TO_ON_HAND | 2 | 5 0 0 0
          0 | 0 | HELD_TO_SOLD SOLD_TO_ON_HAND         | 2 | 5 0 0 0
          0 | 1 | HELD_TO_RESERVED                     | 0 | 3 2 0 0
          1 | 0 | HELD_TO_RESERVED HELD_TO_SOLD        | 2 | 3 0 0 2
          5 | 0 | HELD_TO_RESERVED                     | 5 | 3 2 0 0
          """)
  @DisplayName("The stock follows each move of two held units once, and only in its turn")
  void followsMoves(long followed, long from, String ways, long after, String stock) {
    hold("Tux:2", false, null);

    assertThat(follow(followed, from, ways)).isEqualTo(after);
    assertThat(tux()).isEqualTo(stock);
  }

  @Test
  @DisplayName("Older files take the units of a hold that they lack, and note what is missing")
  void followsWithoutTheHold() {
    inventory.olderFiles = true;
    inventory.put(inventory.tux().restockTo(1), true);

    follow(0, 0, "HELD_TO_RESERVED");
    assertThat(tux()).isEqualTo("0 0 2 0");
    assertThat(inventory.tux().shortfall()).isEqualTo(1);

    follow(1, 1, "RESERVED_TO_ON_HAND");
    assertThat(tux()).isEqualTo("1 0 0 0");
    assertThat(inventory.tux().shortfall()).isNull();
  }

  @Test
  @DisplayName("A cancellation that overtakes the report of its purchase settles that hold first")
  void cancellationSettlesItsPurchase() {
    HoldRules.hold(inventory, new Hold(HOLD, "Tux", 3, null), 1_000);
    var order = new OrdersSince.Sale(0, HOLD, "Tux", 3, 1599, 2);
    var move =
        new StockMove(
            StockMove.Way.SOLD_TO_ON_HAND,
            null,
            1,
            List.of(new CheckoutRow.Line("Tux", 1, 1599, 2)),
            order,
            null);

    BasketRules.follow(inventory, 0, 0, new StockMove.Page(0, List.of(move), 1));

    assertThat(tux()).isEqualTo("3 0 0 2");
  }

  @ParameterizedTest(name = "{0} wanted, {1} owned, {2} pending, limit {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | 0 | 0 | 1 | OverLimit[lines=[Line[name=Gnu, wanted=2, available=1]]]
          2 | 2 | 0 | 3 | OverLimit[lines=[Line[name=Gnu, wanted=2, available=1]]]
          1 | 5 | 1 | 3 | OverLimit[lines=[Line[name=Gnu, wanted=1, available=0]]]
          3 | 3 | 0 | 3 | OutOfStock
          1 | 1 | 2 | 3 | Undecided
          1 | 1 | 1 | 3 | Granted
          2 | 9 | 9 | 0 | Granted
          """)
  @DisplayName("A basket holds nothing if the customer's other units leave no room under a limit")
  void checksLimitsBeforeItHolds(int wanted, long owned, long pending, long limit, String answer) {
    inventory.put(ProductRow.added("Gnu", 1, 100, 2).withRules(null, limit), false);
    var lines = List.of(new Basket.Line("Tux", 5), new Basket.Line("Gnu", wanted));
    List<BasketHold.Claim> claims =
        owned == 0 ? List.of() : List.of(new BasketHold.Claim(1, owned, pending));

    assertThat(
            BasketRules.hold(
                inventory,
                new BasketHold(HOLD, KEY, lines, true, null, claims, null, false, null, null),
                1,
                FeatureLevel.NEWEST,
                new ByteBudget()))
        .asString()
        .contains(answer);
    assertThat(inventory.visibleChanges).isEqualTo(answer.equals("Granted") ? 2 : 0);
  }

  @Test
  @DisplayName("A basket without claims, as older versions log it, is held even above a limit")
  void leavesLimitsOfOlderEntriesToTheOrderLog() {
    inventory.put(inventory.tux().withRules(null, 1L), false);

    assertThat(hold("Tux:2", true, null)).isInstanceOf(BasketHold.Granted.class);
  }
}
