package toystore.catalog.state;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.catalog.product.ProductRow;
import toystore.db.log.LogPosition;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.Uuids;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.StockMove;
import toystore.protocol.api.Product;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.SaleState;

/** Changes of pools, of their use and of sale times. The wall clock begins at 1000. */
class SetupRulesTest {

  private final Path directory;
  @AutoClose private final CatalogFixture catalog;

  SetupRulesTest(@TempDir Path directory) {
    this.directory = directory;
    catalog = new CatalogFixture(directory.resolve("catalog"));
    catalog.edit(
        "add-pool Hall 10 queue=true opens=2000 closes=3000, add-pool Bar 5, add Adult 9 uses=Hall:1+Bar:1, add Tux 5");
  }

  @Test
  @DisplayName(
      "A change that breaks a rule is refused with its reason, and its request changes nothing")
  void refusals() {
    catalog.edit("add-pool Tent 1, add Camper 1 uses=Tent:1, retire Camper, retire Tent");
    List<ProductRow> before = catalog.state.products().all();
"""
add-pool Hall 1                        | 409 the pool 'Hall' exists
add-pool hall 1                        | 409 the catalog contains 'Hall'
add-pool Camper 1                      | 409 the product 'Camper' has this name
add Tent 1                             | 409 the pool 'Tent' has this name
restock Tent 1                         | 410 the pool 'Tent' is retired
add Camper 1                           | 410 the pool 'Tent' is retired
set Tux uses=Tent:1                    | 410 the pool 'Tent' is retired
add New 1 uses=Yard:1, add-pool Yard 1 | 404 pool not found
set Tux uses=Adult:1                   | 400 'Adult' is a product
set Tux uses=Bar:1+Bar:2               | 400 'Tux' can use up to 32 pools
set Tux uses=Bar:0                     | 400 'Tux' can use up to 32 pools
price Hall                             | 400 only a product has the field price
set Hall restock=never                 | 400 only a product has the field restock
set Hall uses=                         | 400 only a product has the field uses
set Tux queue=false                    | 400 only a pool has the field queue
set Tux pace=1                         | 400 only a pool has the field pace
set Adult restock=auto                 | 400 restock must be never
add New 1 uses=Bar:1 restock=auto      | 400 restock must be never
set Hall closes=2000                   | 400 closes_at must be after opens_at
set Hall opens=3001                    | 400 closes_at must be after opens_at
add New 1 opens=5 closes=5             | 400 closes_at must be after opens_at
set Bar queue=true                     | 400 'Adult' would use the queues
add-pool Yard 1 queue=true, set Tux uses=Hall:1+Yard:1 | 400 'Tux' would use the queues
add-pool Yard 1, set Tux uses=Hall:1+Yard:1, set Yard queue=true | 400 'Tux' would use the queues
retire Adult, set Bar queue=true, add Adult 1 | 400 'Adult' would use the queues
retire Bar                             | 409 'Bar' is used by 'Adult'
retire Adult, set Tux uses=Bar:1, retire Bar | 409 'Bar' is used by 'Tux'
set Hall listed=false                  | 400 only a product has the field listed
set Tux starts=5                       | 400 only a pool has the field starts_at
set Tux door=false                     | 400 only a pool has the field door
set Bar part=Hall                      | 400 'Hall', which is no evening
set Bar part=Yard                      | 400 'Yard', which is no evening
set Bar starts=5 part=Bar              | 400 would be an evening and a share
set Hall starts=5, set Bar part=Hall, set Bar starts=5 | 400 would be an evening and a share
add-pool Yard 1 starts=5, retire Yard, set Bar part=Yard | 400 'Yard', which is no evening
adjust Bar -6                          | 409 has only 5 units
"""
        .lines()
        .map(line -> line.split(" *\\| "))
        .forEach(line -> {
          ApiProblem problem =
              requireNonNull(catalog.tryEdit("restock Tux 1," + line[0]).refusal(), line[0]);
          assertThat(problem.code() + " " + problem.message())
              .as(line[0])
              .startsWith(line[1].substring(0, 4))
              .contains(line[1].substring(4));
        });
    assertThat(catalog.tryEdit("retire Bar").reason()).isEqualTo(Refusal.Reason.IN_USE);
    assertThat(catalog.state.products().all()).isEqualTo(before);

    catalog.edit("add-pool Tent 2, add Camper 1, set Adult uses=Hall:1");
    catalog.edit("retire Bar");
    assertThat(catalog.seen("Camper").quantity()).isEqualTo(2);
    assertThat(catalog.state.products().poolsAfter(-1, 9))
        .extracting(ProductRow::name)
        .containsExactly("Hall", "Tent");
  }

  @Test
  @DisplayName("New pools that could oversell are refused, unless the request accepts that")
  void usesNeedConsent() {
    catalog.level = FeatureLevel.SAFE_DEFAULTS;
    catalog.edit("add-pool Yard 9, add Pair 9 uses=Bar:2, add Idle 9, add Kite 9, add Fox 9");
    var _ = catalog.hold("Tux:1").granted();
    catalog.follow(catalog.hold("Kite:1").move(StockMove.Way.HELD_TO_RESERVED));
    catalog.follow(catalog.hold("Fox:1").move(StockMove.Way.HELD_TO_SOLD));
    for (String change :
        List.of(
            "set Adult uses=Yard:1",
            "set Adult uses=",
            "set Pair uses=Bar:1",
            "retire Pair, add Pair 1 uses=Yard:1",
            "set Tux uses=Yard:1",
            "set Kite uses=Yard:1",
            "set Fox uses=Yard:1")) {
      assertThat(catalog.tryEdit(change, "Idle").reason())
          .as(change)
          .isEqualTo(Refusal.Reason.WOULD_OVERSELL);
    }
    assertThat(catalog.tryEdit("set Fox uses=Yard:1, set Adult uses=", "Fox", "Adult").refusal())
        .isNull();
    catalog.edit("set Idle uses=Yard:1, set Pair uses=Yard:1+Bar:3, set Fox uses=Yard:2");
    catalog.edit("retire Pair, retire Bar, add Pair 1 uses=Yard:1");
  }

  @ParameterizedTest
  @CsvSource({"6, 8", "7, 5"})
  @DisplayName("A retired product returns with only the new quantity, and older entries add to it")
  void retiredProductReturns(int level, int onHand) {
    catalog.level = level;
    CatalogFixture.Asked returning = catalog.hold("Tux:1");
    catalog.follow(returning.move(StockMove.Way.HELD_TO_RESERVED));
    catalog.follow(catalog.hold("Tux:1").move(StockMove.Way.HELD_TO_RESERVED));
    catalog.follow(catalog.hold("Tux:1").move(StockMove.Way.HELD_TO_SOLD));
    catalog.edit("retire Tux");
    catalog.follow(returning.move(StockMove.Way.RESERVED_TO_ON_HAND));

    catalog.edit("add Tux 5");

    assertThat(catalog.units("Tux")).isEqualTo(onHand + " 0 1 1");
  }

  private SaleState state() {
    return catalog.seen("Adult").state();
  }

  private long openings() {
    return catalog.row("Hall").saleSetup().openings();
  }

  @Test
  @DisplayName(
      "A product sells from its last opening until before its first close, and keeps its figures")
  void timesAreCheckedWhenUnitsAreTaken() {
    catalog.edit("set Hall queue=false, set Adult opens=2500");
    long version = catalog.seen("Adult").version();
    catalog.passTo(2499);
    assertThat(catalog.hold("Tux:1 Adult:99").denied())
        .isEqualTo(new CheckoutAnswer.Barred(Refusal.Reason.NOT_OPEN, "Adult", 2500L));
    assertThat(catalog.state.products().isDue(2499)).isFalse();
    assertThat(catalog.state.products().isDue(2500)).isTrue();
    catalog.passTo(2500);
    assertThat(catalog.seen("Adult").version()).isEqualTo(version);
    catalog.passTo(2999);
    var held = catalog.hold("Adult:2");
    catalog.follow(held.move(StockMove.Way.HELD_TO_RESERVED));

    catalog.passTo(3000);
    assertThat(catalog.hold("Adult:1").denied())
        .isEqualTo(new CheckoutAnswer.Barred(Refusal.Reason.CLOSED, "Hall", null));
    catalog.follow(held.move(StockMove.Way.RESERVED_TO_SOLD));
    assertThat(catalog.seen("Adult").full(null, true))
        .extracting(
            Product::state, Product::quantity, Product::sold, Product::opensAt, Product::closesAt)
        .containsExactly(SaleState.CLOSED, 3L, 2L, "1970-01-01T00:00:02.500Z", null);
    assertThat(catalog.state.products().isDue(Long.MAX_VALUE)).isFalse();
    assertThat(openings()).as("without a queue").isZero();
  }

  @Test
  @DisplayName(
      "A clock that goes back undoes nothing, a new time does, and each opening of a queue counts")
  void neverBack() {
    catalog.passTo(2000);
    catalog.passTo(0);
    catalog.edit("set Hall opens=2000 closes=3000 pace=5");
    assertThat(state()).isEqualTo(SaleState.OPEN);
    assertThat(openings()).isEqualTo(1);

    catalog.passTo(3000);
    catalog.passTo(2500);
    catalog.edit("set Hall closes=3000 opens=1999");
    assertThat(state()).isEqualTo(SaleState.CLOSED);
    catalog.edit("set Hall closes=none");
    assertThat(state()).isEqualTo(SaleState.OPEN);
    assertThat(openings()).isEqualTo(1);

    catalog.edit("set Hall opens=2501");
    assertThat(state()).isEqualTo(SaleState.UPCOMING);
    catalog.edit("set Hall opens=none, add-pool Yard 1 queue=true opens=1");
    assertThat(openings()).isEqualTo(2);
    assertThat(catalog.row("Yard").saleSetup().openings()).as("it starts open").isZero();
    assertThat(catalog.state.products().isDue(Long.MAX_VALUE)).isFalse();
  }

  @Test
  @DisplayName(
      "A sale setup and its change history survive a restart, after which a sale that is over never opens")
  void restart() {
    List<ProductRow> before = catalog.state.products().all();
    catalog.close();
    try (CatalogFixture again = new CatalogFixture(directory.resolve("catalog"))) {
      assertThat(again.state.products().all()).isEqualTo(before);
      assertThat(again.tryEdit("retire Bar").reason()).isEqualTo(Refusal.Reason.IN_USE);
      var history = again.state.file().changesAfter(-1, Long.MAX_VALUE, 99);
      assertThat(history)
          .extracting(row -> row.recorded().change())
          .contains(CatalogFixture.change("add Adult 9 uses=Hall:1+Bar:1"));
      assertThat(ProductChanges.Listed.of(history.getFirst().recorded(), Uuids.fresh()))
          .extracting(
              ProductChanges.Listed::action,
              ProductChanges.Listed::pool,
              ProductChanges.Listed::price,
              ProductChanges.Listed::opensAt,
              ProductChanges.Listed::queue)
          .containsExactly("add-pool", true, null, "1970-01-01T00:00:02Z", true);

      again.passTo(5000);
      assertThat(again.seen("Adult").state()).isEqualTo(SaleState.CLOSED);
      assertThat(again.row("Hall").saleSetup().openings()).isZero();
    }
  }

  @Test
  @DisplayName("After a restore, a product has the raised version once, however many pools it uses")
  void restoredVersions() throws IOException {
    var backup =
        CatalogPage.at(
            new LogPosition(1, 5),
            new CatalogRowChange.Time(0, CatalogStateMachine.RESTORED_HORIZON_MS, 0, null, null),
            new CatalogRowChange.Replaced(catalog.state.products().all(), List.of()),
            List.of());
    try (CatalogFixture restored = new CatalogFixture(directory.resolve("restored"), backup)) {
      restored.state.install("backup");
      restored.passTo(0);
      assertThat(Stream.of("Hall", "Adult", "Tux").map(name -> restored.seen(name).version()))
          .containsOnly(CatalogFixture.LOG_MS * 1_000);
    }
  }

  private PoolChanges.Page changesAfter(PoolChanges.@Nullable Page last) {
    return catalog
        .state
        .products()
        .poolChanges(
            new PoolChanges.Since(
                last == null ? null : last.epoch(),
                last == null ? 0 : last.last(),
                false,
                List.of("Tux", "Bar", "Yak"),
                false,
                null),
            UUID::randomUUID);
  }

  @Test
  @DisplayName(
      "The order leader gets each changed shared row once, in pages, and all again in a new epoch")
  void poolChanges() {
    PoolChanges.Page page = changesAfter(null);
    assertThat(page.rows()).extracting(Stock::name).containsExactly("Hall", "Bar", "Adult");
    assertThat(page.asked()).extracting(Stock::name).containsExactly("Tux");
    catalog.edit("restock Bar 1, restock Tux 1");
    catalog.passTo(2000);
    catalog.edit("restock Bar 1");
    page = changesAfter(page);
    assertThat(page.rows())
        .containsExactly(catalog.row("Hall").stock(), catalog.row("Bar").stock());
    assertThat(changesAfter(page).rows()).isEmpty();

    catalog.edit(
        IntStream.range(0, 500)
            .mapToObj(i -> "add-pool " + "P".repeat(120) + i + " 1")
            .collect(Collectors.joining(",")));
    PoolChanges.Page first = changesAfter(page);
    PoolChanges.Page second = changesAfter(first);
    assertThat(List.of(first.complete(), second.complete())).containsExactly(false, true);
    assertThat(first.asked()).isEmpty();
    assertThat(first.rows().size() + second.rows().size()).isEqualTo(500);

    catalog.state.replaceStock(1, catalog.state.products().after(-1, 4), 0, 0);
    page = changesAfter(second);
    assertThat(page.epoch()).isNotEqualTo(second.epoch());
    assertThat(page.rows()).hasSize(3);
  }
}
