package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.hold.BasketRules;
import toystore.catalog.product.EffectiveProduct;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;
import toystore.node.requestlog.RequestLog;
import toystore.protocol.api.Availability;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;
import toystore.tests.support.random.Seeds;

/** Adult takes one of the ten places of Hall, and Family takes four. Tux uses no pool. */
class PoolStockTest {
  private static final String EVENT =
      "add-pool Hall 10, add Adult 100 uses=Hall:1, add Family 100 uses=Hall:4, add Tux 5";

  private final Path directory;
  @AutoClose private final CatalogFixture catalog;

  PoolStockTest(@TempDir Path directory) {
    this.directory = directory;
    catalog = new CatalogFixture(directory.resolve("catalog"));
    catalog.edit(EVENT);
  }

  @Test
  @DisplayName("The log names each sale with what buyers can still get, but no replayed entry")
  void salesAreLogged() {
    List<String> lines = new ArrayList<>();
    catalog.state.logTo(RequestLog.to(lines::add), catalog.state.recoveredPosition().index() + 2);
    catalog.follow(catalog.hold("Tux:1").move(StockMove.Way.HELD_TO_SOLD));
    var held = catalog.hold("Tux:1 Adult:3");
    catalog.follow(held.move(StockMove.Way.HELD_TO_RESERVED));
    assertThat(lines).isEmpty();

    catalog.follow(held.move(StockMove.Way.RESERVED_TO_SOLD));

    assertThat(lines).containsExactly("sold 1 Tux, 3 left", "sold 3 Adult, 7 left");
  }

  private static CheckoutAnswer lacks(String name, int wanted, long available) {
    return new CheckoutAnswer.OutOfStock(List.of(new Refusal.Line(name, wanted, available)));
  }

  @Test
  @DisplayName(
      "A basket is added up for each pool, takes all or none, and a short pool blocks only its products")
  void allOrNone() {
    assertThat(catalog.hold("Tux:1 Adult:3 Family:2").denied()).isEqualTo(lacks("Hall", 11, 10));
    assertThat(catalog.state.holds().openCount()).isZero();

    var held = catalog.hold("Tux:1 Adult:2 Family:2");
    assertThat(held.shares())
        .containsExactly(
            new PoolShare("Hall", 10, List.of(new PoolShare.Part(1, 1), new PoolShare.Part(2, 4))));
    assertThat(held.granted().lines())
        .extracting(BasketHold.Quote::version)
        .containsExactly(2L, catalog.seen("Adult").version(), catalog.seen("Family").version());
    assertThat(catalog.hold("Adult:1").answer()).matches(BasketRules::isContended);

    catalog.follow(held.move(StockMove.Way.HELD_TO_RESERVED));
    assertThat(catalog.units("Hall")).isEqualTo("0 0 10 0");
    assertThat(catalog.hold("Adult:1").denied()).isEqualTo(lacks("Hall", 1, 0));
    assertThat(catalog.hold("Tux:1").granted().pools()).isNull();
    assertThat(catalog.hold("Hall:1").denied()).isEqualTo(new CheckoutAnswer.NoProduct("Hall"));
  }

  @Test
  @DisplayName(
      "A product shows the least of its own stock and its pools, and a count concerns its own")
  void effectiveQuantity() {
    assertThat(catalog.seen("Family").quantity()).isEqualTo(2);
    assertThat(catalog.seen("Family").version()).isEqualTo(1);
    catalog.hold("Adult:3").granted();
    assertThat(catalog.seen("Family").full(null, true))
        .isEqualTo(
            new Product(
                "Family",
                new Price(100),
                1,
                0,
                0,
                RestockPolicy.NEVER,
                0,
                2,
                100L,
                1L,
                CatalogFixture.uses("Hall:4"),
                null,
                null,
                SaleState.OPEN,
                null,
                null,
                true,
                Availability.ON_SALE));

    assertThat(catalog.tryEdit("count Family 0 version=2").reason())
        .isEqualTo(Refusal.Reason.VERSION_CHANGED);
    assertThat(catalog.edit("count Family 0 version=1, restock Hall 1, restock Tux 1"))
        .containsExactly(
            new ChangedProduct("Family", new Price(100), 0, 4, false, 0L, 2L, false),
            new ChangedProduct("Hall", new Price(0), 8, 3, false, null, null, true),
            new ChangedProduct("Tux", new Price(100), 6, 2, false));

    catalog.edit("set Family uses=, set Tux uses=");
    assertThat(catalog.seen("Family").version()).isEqualTo(5);
    assertThat(catalog.row("Tux").terms()).isNull();
  }

  @Test
  @DisplayName("Neither a pool nor its products refill themselves")
  void nothingRefills() {
    catalog.edit("set Tux uses=Hall:2, adjust Tux -5, adjust Hall -10, add Fox 0");
    assertThat(catalog.apply(new CatalogCommand.Restock(CatalogFixture.LOG_MS, 100, 10)).visible())
        .containsOnlyKeys("Fox");
    catalog.edit("set Tux uses= restock=auto");
    assertThat(catalog.row("Tux").refills()).isTrue();
  }

  @Test
  @DisplayName("Units return to the pools that they came from, and new uses count no earlier sale")
  void unitsReturn() {
    var held = catalog.hold("Family:2");
    catalog.follow(held.move(StockMove.Way.HELD_TO_RESERVED));
    catalog.edit("add-pool Tent 3, set Family uses=Tent:1, retire Adult, retire Hall");
    assertThat(catalog.seen("Family").quantity()).isEqualTo(3);

    catalog.follow(held.move(StockMove.Way.RESERVED_TO_ON_HAND));
    assertThat(Stream.of("Hall", "Tent", "Family").map(catalog::units))
        .containsExactly("10 0 0 0", "3 0 0 0", "100 0 0 0");
  }

  @Test
  @DisplayName("The limit of a pool counts its units over all products, and needs a customer")
  void limitOfPool() {
    catalog.edit("set Hall limit=6");
    BasketHold five = CatalogFixture.basket("Adult:1 Family:1");
    assertThat(
            catalog
                .hold(new BasketHold(five.holdId(), five.keyId(), five.lines(), false, null))
                .denied())
        .asString()
        .contains("code=400", "Hall");
    assertThat(catalog.hold("Adult:3 Family:1").denied())
        .isEqualTo(new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("Hall", 7, 6))));
    assertThat(catalog.hold(claiming(five, 2, 0)).denied())
        .isEqualTo(new CheckoutAnswer.OverLimit(List.of(new Refusal.Line("Hall", 5, 4))));
    assertThat(catalog.hold(claiming(five, 1, 1)).denied())
        .isInstanceOf(CheckoutAnswer.Undecided.class);
    assertThat(catalog.hold(claiming(five, 1, 0)).granted().pools())
        .extracting(BasketHold.HeldPool::limit)
        .containsExactly(6L);
  }

  private static BasketHold claiming(BasketHold basket, long owned, long pending) {
    return basket.withClaims(List.of(), List.of(new BasketHold.PoolClaim("Hall", owned, pending)));
  }

  @Test
  @DisplayName(
      "No hold passes pools, times or a queue: neither a plain one, nor one of an order log that is behind")
  void everyWayObeys() {
    catalog.edit("add Timed 5 closes=9000, add Few 5 limit=1 uses=Hall:1");
    List<Hold> holds =
        Stream.of("Adult", "Timed", "Few", "Hall")
            .map(name -> new Hold(Uuids.fresh(), name, 1, null))
            .toList();
    assertThat(
            catalog
                .apply(
                    new CatalogCommand.Change(CatalogFixture.LOG_MS, holds, Hold.Outcomes.NONE, 0))
                .answers())
        .containsExactly(
            new Hold.NeedsBasket(),
            new Hold.NeedsBasket(),
            new Hold.NeedsCustomer(),
            new Hold.NoSuchProduct());

    catalog.level = FeatureLevel.POOLS - 1;
    assertThat(catalog.hold("Adult:1").denied()).isInstanceOf(CheckoutAnswer.Undecided.class);
    assertThat(catalog.hold("Timed:1").denied()).isInstanceOf(CheckoutAnswer.Undecided.class);
    catalog.hold("Tux:1").granted();

    catalog.level = FeatureLevel.POOLS;
    catalog.edit("set Hall queue=true");
    assertThat(catalog.hold("Adult:11").answer()).isEqualTo(new BasketHold.NotInTurn());
    BasketHold turn = CatalogFixture.basket("Adult:1");
    turn = new BasketHold(turn.holdId(), turn.keyId(), turn.lines(), true, 101L).withTurn();
    assertThat(catalog.hold(turn).denied()).isEqualTo(new CheckoutAnswer.PriceChanged(100, null));
    catalog.hold(turn.orCheaper()).granted();
  }

  @Test
  @DisplayName(
      "A repeated basket gets its first answer, unless its pools have changed or been released")
  void repeats() {
    var first = catalog.hold("Adult:2");
    catalog.hold("Family:2").granted();
    assertThat(catalog.hold(first.basket())).isEqualTo(first);
    catalog.edit("add-pool Tent 9");
    for (String uses : List.of("Hall:2", "Tent:1", "Hall:1+Tent:1", "")) {
      catalog.edit("set Adult uses=" + uses);
      assertThat(catalog.hold(first.basket()).denied())
          .isInstanceOf(CheckoutAnswer.Undecided.class);
    }
    catalog.edit("set Adult uses=Hall:1");
    catalog.baskets(List.of(), List.of(first.holds().getLast()), List.of());
    assertThat(catalog.hold(first.basket()).denied()).isInstanceOf(CheckoutAnswer.Undecided.class);
    assertThat(catalog.units("Hall")).isEqualTo("2 8 0 0");
  }

  @Test
  @DisplayName(
      "The pools in the answers to one command are bounded, and a basket without room holds nothing")
  void boundsItsAnswers() {
    String pool = "P".repeat(128);
    catalog.edit("add-pool " + pool + " 1000, add Pass 1000 uses=" + pool + ":1");
    List<BasketHold> baskets =
        Stream.generate(() -> CatalogFixture.basket("Pass:1")).limit(700).toList();
    List<BasketHold.Answer> answers = catalog.baskets(List.of(), List.of(), baskets);
    long granted = answers.stream().takeWhile(BasketHold.Granted.class::isInstance).count();
    assertThat(granted).isBetween(1L, 699L).isEqualTo(catalog.row(pool).held());
    assertThat(answers.stream().skip(granted))
        .containsOnly(new BasketHold.Denied(new CheckoutAnswer.NoRoom()));
  }

  @Test
  @DisplayName(
      "Older files keep an unknown pool closed, and their products join the pools of later sales")
  void olderFiles() {
    var beforeJoining = catalog.hold("Tux:1");
    catalog.edit("add-pool Tent 9, set Tux uses=Tent:2+Hall:1");
    var late = catalog.hold("Tux:2");
    try (CatalogFixture older = new CatalogFixture(directory.resolve("older"))) {
      older.edit(EVENT);
      older.follow(late.move(StockMove.Way.HELD_TO_RESERVED));
      older.follow(beforeJoining.move(StockMove.Way.HELD_TO_SOLD));

      assertThat(Stream.of("Hall", "Tent", "Tux").map(older::units))
          .containsExactly("8 0 2 0", "0 0 4 0", "2 0 2 1");
      assertThat(older.seen("Tux").quantity()).isZero();
      assertThat(older.seen("Tux").version())
          .isGreaterThan(late.granted().lines().getFirst().version());
      assertThat(older.row("Tux").refills()).isFalse();
      assertThat(older.hold("Tent:1").denied()).isEqualTo(new CheckoutAnswer.NoProduct("Tent"));
      older.edit("count Tent 5, set Tent limit=9 queue=false");
      assertThat(older.hold("Tux:1").denied())
          .isEqualTo(new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, "Tent", null));
      older.edit("set Tent closes=none");
      older.hold("Tux:1").granted();
      assertThat(older.units("Tent")).isEqualTo("3 2 4 0");
    }
  }

  @Test
  @DisplayName(
      "In random histories each pool adds up, and a product's version grows with its quantity's changes")
  void randomHistories() {
    long seed = Seeds.printed();
    Random random = new Random(seed);
    catalog.edit("add-pool Tent 30, restock Hall 20, restock Tux 50");
    List<String> products = List.of("Adult", "Family", "Tux");
    List<String> uses = List.of("", "Hall:1", "Tent:3", "Hall:2+Tent:1");
    Map<String, Long> stocked = new HashMap<>(Map.of("Hall", 30L, "Tent", 30L));
    List<CatalogFixture.Asked> held = new ArrayList<>();
    List<CatalogFixture.Asked> reserved = new ArrayList<>();
    List<CatalogFixture.Asked> sold = new ArrayList<>();
    for (int step = 0; step < 500; step++) {
      List<EffectiveProduct> before = products.stream().map(catalog::seen).toList();
      String product = products.get(random.nextInt(3));
      switch (random.nextInt(9)) {
        case 0 -> catalog.edit("set " + product + " uses=" + uses.get(random.nextInt(4)));
        case 1 -> {
          String pool = random.nextBoolean() ? "Hall" : "Tent";
          long units = random.nextInt(-3, 6);
          if (catalog.tryEdit("adjust " + pool + " " + units).refusal() == null) {
            stocked.merge(pool, units, Long::sum);
          }
        }
        case 2 ->
            take(random, held)
                .ifPresent(basket -> catalog.baskets(List.of(), basket.holds(), List.of()));
        case 3 -> move(take(random, held), StockMove.Way.HELD_TO_RESERVED, reserved);
        case 4 -> move(take(random, reserved), StockMove.Way.RESERVED_TO_SOLD, sold);
        case 5 ->
            move(take(random, reserved), StockMove.Way.RESERVED_TO_ON_HAND, new ArrayList<>());
        case 6 -> move(take(random, sold), StockMove.Way.SOLD_TO_ON_HAND, new ArrayList<>());
        default -> {
          int units = random.nextInt(1, 4);
          var asked = catalog.hold(product + ":" + units);
          boolean fits = before.get(products.indexOf(product)).quantity() >= units;
          assertThat(asked.answer() instanceof BasketHold.Granted)
              .as("seed %d", seed)
              .isEqualTo(fits);
          if (fits) {
            held.add(asked);
          }
        }
      }
      stocked.forEach((pool, units) -> {
        List<Long> taken = Stream.of(held, reserved, sold).map(all -> unitsOf(pool, all)).toList();
        long free = units - taken.get(0) - taken.get(1) - taken.get(2);
        assertThat(catalog.units(pool))
            .as("seed %d", seed)
            .isEqualTo(free + " " + taken.get(0) + " " + taken.get(1) + " " + taken.get(2));
      });
      for (EffectiveProduct was : before) {
        EffectiveProduct now = catalog.seen(was.own().name());
        assertThat(now.version())
            .as("seed %d", seed)
            .isGreaterThanOrEqualTo(was.version() + (now.quantity() == was.quantity() ? 0 : 1));
      }
    }
  }

  private static Optional<CatalogFixture.Asked> take(
      Random random, List<CatalogFixture.Asked> from) {
    return from.isEmpty()
        ? Optional.empty()
        : Optional.of(from.remove(random.nextInt(from.size())));
  }

  private void move(
      Optional<CatalogFixture.Asked> basket, StockMove.Way way, List<CatalogFixture.Asked> to) {
    basket.ifPresent(moved -> {
      catalog.follow(moved.move(way));
      to.add(moved);
    });
  }

  private static long unitsOf(String pool, List<CatalogFixture.Asked> baskets) {
    return baskets.stream()
        .flatMap(basket -> basket.shares().stream())
        .filter(share -> share.name().equals(pool))
        .mapToLong(PoolShare::units)
        .sum();
  }

  @Test
  @DisplayName("A catalog halts at an entry with a feature level above its newest")
  void haltsAtNewerLevel() {
    catalog.edit("add Mug 1");
    catalog.level = FeatureLevel.NEWEST + 1;

    assertThatThrownBy(() -> catalog.hold("Mug:1"))
        .hasMessageContaining("the store has feature level " + catalog.level);
  }
}
