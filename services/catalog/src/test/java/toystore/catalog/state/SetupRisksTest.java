package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.catalog.pool.PoolIndex;
import toystore.catalog.pool.SetupRules;
import toystore.catalog.product.ProductRow;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Door;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;

/** Friday has 5 places, of which the public may buy 3. One Adult, Tux and Camper are taken. */
class SetupRisksTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  @AutoClose private final CatalogFixture catalog;

  SetupRisksTest(@TempDir Path directory) {
    catalog = new CatalogFixture(directory.resolve("catalog"));
    catalog.level = FeatureLevel.NEWEST;
    catalog.edit(
        """
        add-pool Fri 5 starts=5000, add-pool Sat 5 starts=6000, add-pool Run unlimited,
        add-pool Open 3 part=Fri title=Public, add-pool Box 2 part=Sat, add-pool Tent 9,
        add Adult unlimited uses=Fri:1+Open:1, add Guest 2 uses=Fri:1 listed=false,
        add Tux 5, add Camper 5 uses=Tent:1, add Late 5 uses=Sat:1\
        """);
    catalog.hold("Adult:1 Tux:1 Camper:1").granted();
  }

  private String refusal(String changes, String... accepted) {
    ApiProblem problem = catalog.tryEdit(changes, accepted).refusal();
    return problem == null ? "none" : problem.code() + " " + problem.message();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          add Seat 2 uses=Box:1                      | Seat   | it must also use 'Sat=1'
          add Seat 2 uses=Box:2+Sat:1                | Seat   | it must also use 'Sat=2'
          set Tent part=Sat                          | Camper | it must also use 'Sat=1'
          set Open part=Sat                          | Adult  | it must also use 'Sat=1'
          add Air unlimited                          | Air    | needs a pool that counts
          add Air unlimited uses=Run:1               | Air    | needs a pool that counts
          set Adult uses=Run:1                       | Adult  | needs a pool that counts
          count Tux unlimited                        | Tux    | needs a pool that counts
          set Run starts=5000                        | Run    | counts no seats
          set Run door=true                          | Run    | counts no seats
          add-pool Rest unlimited part=Sat           | Rest   | counts no seats
          count Run 5                                | Run    | cannot change between
          count Sat unlimited                        | Sat    | counts no seats
          restock Adult 5                            | Adult  | never runs out
          adjust Run -5                              | Run    | never runs out
          """)
  @DisplayName("A set-up that cannot work is refused, also with consent")
  void impossible(String changes, String name, String fact) {
    List<ProductRow> before = catalog.state.products().all();

    assertThat(refusal(changes, name)).startsWith("400 '" + name + "' ").contains(fact);
    assertThat(catalog.state.products().all()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          add Season 5 uses=Fri:1+Sat:1                  | Season | holds back for guests
          add Pair 5 uses=Fri:2+Open:1                   | Pair   | unless it also uses 'Open=2'
          set Guest listed=true                          | Guest  | holds back for guests
          set Tux uses=Sat:1                             | Tux    | join the pool 'Sat'
          set Camper uses=Tent:3                         | Camper | the further 2
          set Camper uses=                               | Camper | leave the pool 'Tent'
          retire Camper, set Tent part=Sat               | Tent   | may not count 1
          """)
  @DisplayName("A set-up that can oversell needs consent for that product or pool")
  void risky(String changes, String name, String fact) {
    assertThat(refusal(changes, "Other")).startsWith("409 '" + name + "' ").contains(fact);
    assertThat(catalog.tryEdit(changes).reason()).isEqualTo(Refusal.Reason.WOULD_OVERSELL);
    assertThat(refusal(changes, name)).isEqualTo("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          set Tux uses=Run:1
          set Adult uses=Fri:1+Open:1+Run:1, set Adult uses=Fri:1+Open:1+Run:2
          add Season 5 uses=Fri:1+Open:1+Sat:1
          add Press 1 uses=Fri:1+Run:1 listed=false
          add Seat 2 uses=Box:1, set Seat uses=Box:1+Sat:1
          count Adult 2, restock Adult 1
          count Camper unlimited
          set Open door=true, set Fri door=false
          set Sat door=false, set Box door=true, add-pool Row 2 part=Sat door=true
          set Tent door=true, add Dinner 2 uses=Sat:1+Tent:1
          """)
  @DisplayName("Only the set-up at the end of a request counts, and a safe one needs no consent")
  void safe(String changes) {
    assertThat(refusal(changes)).isEqualTo("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          price Tux                                    | set Open door=true           | Adult
          set Box door=true                            | add Seat 2 uses=Sat:1+Box:1  | Seat
          set Fri door=false, set Open door=true       | set Fri door=true            | Adult
          add Seat 2 uses=Sat:1+Box:1, set Sat starts=none | set Box door=true        | Seat
          add-pool Bar 5 door=true, add Seat 2 uses=Sat:1+Bar:1 \
              | set Bar part=Sat | Seat
          set Sat door=false, set Box door=true, add-pool Row 2 part=Sat door=true \
              | add Seat 2 uses=Sat:1+Box:1+Row:1 | Seat
          retire Adult                                 | set Open door=true           | Open
          set Fri door=false, set Open door=true, retire Adult, retire Open | set Fri door=true | Fri
          """)
  @DisplayName("A second door on one evening needs consent, also for the tickets of past products")
  void secondDoor(String before, String change, String name) {
    catalog.edit(before);

    assertThat(refusal(change)).startsWith("409 '" + name + "' ").contains("twice on one evening");
    assertThat(refusal(change, change.split(" ", -1)[1])).isEqualTo("none");
  }

  @Test
  @DisplayName("The rows that a request reads do not grow with the pools that it does not concern")
  void readsOnlyItsOwnPools() {
    catalog.edit("add Seat 2 uses=Fri:1+Open:1");
    ProductTable table = new ProductTable();
    catalog.state.products().all().stream()
        .filter(row -> !row.name().equals("Seat"))
        .forEach(table::put);
    Set<String> read = new HashSet<>();
    var watched =
        new SetupRules.Rows() {
          @Override
          public @Nullable ProductRow get(String name) {
            read.add(name);
            return table.get(name);
          }

          @Override
          public @Nullable String similarPool(String name) {
            return null;
          }

          @Override
          public PoolIndex shared() {
            return table.shared();
          }
        };

    assertThat(new SetupRules(watched, Map.of("Seat", catalog.row("Seat"))).newRisks()).isEmpty();
    assertThat(read).containsExactlyInAnyOrder("Seat", "Fri", "Open");
  }

  @Test
  @DisplayName("The name of a retired pool is free only if the pool has no sales")
  void retiredPool() {
    catalog.edit("retire Camper, retire Tent, retire Box");

    assertThat(refusal("add-pool Tent 9")).contains("409 'Tent' is a retired pool with sales");
    assertThat(refusal("add-pool Box 9")).isEqualTo("none");
    assertThat(refusal("add-pool Tent 9", "Tent")).isEqualTo("none");
  }

  @Test
  @DisplayName("An unlimited product sells what its pools have")
  void unlimitedProduct() {
    assertThat(catalog.seen("Adult").quantity()).isEqualTo(2);

    catalog.edit("restock Fri 10, restock Open 10");

    assertThat(catalog.seen("Adult").quantity()).isEqualTo(12);
  }

  @Test
  @DisplayName("A stored set-up keeps its uses, times and doors, and stops no other change")
  void stored() {
    catalog.level = FeatureLevel.SAFE_DEFAULTS;
    catalog.edit("add Seat 2 uses=Box:1, add-pool Sun 5 starts=7000, add-pool Stalls 5");
    catalog.level = FeatureLevel.NEWEST;

    assertThat(refusal("price Seat, restock Seat 1, set Box title=Box, set Sun title=Sunday"))
        .isEqualTo("none");
    assertThat(close("Sun")).isNull();
    assertThat(List.of(door("Stalls"), door("Tent")))
        .containsExactly(Door.FOR_ALL, Door.WITHOUT_EVENING);
    assertThat(refusal("add Twice 1 uses=Sun:1+Stalls:1")).contains("once more at 'Stalls'");
    assertThat(refusal("set Stalls door=true, add Twice 1 uses=Sun:1+Stalls:1")).isEqualTo("none");
  }

  @Test
  @DisplayName("The consent for a pool covers the risk that its change brings for a product")
  void consentOfAPool() {
    catalog.level = FeatureLevel.SAFE_DEFAULTS;
    catalog.edit("add-pool Hall 5, add-pool Season 5, add Seat 2 uses=Hall:1+Season:1");
    catalog.level = FeatureLevel.NEWEST;

    assertThat(refusal("set Hall starts=7000")).startsWith("409 'Seat' gets in at its evening");
    assertThat(refusal("set Hall starts=7000", "Hall")).isEqualTo("none");
  }

  @Test
  @DisplayName("An evening that admits at its share is still the evening of its tickets")
  void eveningWithoutDoor() {
    catalog.level = FeatureLevel.SAFE_DEFAULTS;
    catalog.edit("add-pool Season 5");
    catalog.level = FeatureLevel.NEWEST;
    catalog.edit("set Sat door=false, set Box door=true");

    var uses = List.of(new PoolUse("Sat", 1), new PoolUse("Box", 1), new PoolUse("Tent", 1));
    assertThat(Door.doorsOfTicket("Seat", uses, this::door)).containsExactly(new PoolUse("Box", 1));
    assertThat(refusal("add Seat 1 uses=Sat:1+Box:1+Season:1")).contains("once more at 'Season'");
  }

  @Test
  @DisplayName("Sections that fill an evening hold nothing back, whatever the number of guests")
  void sections() {
    catalog.edit("add-pool Stalls 3 part=Sat, add Friend 2 uses=Sat:1 listed=false, price Friend");

    assertThat(refusal("add Seat 2 uses=Sat:1+Box:1")).isEqualTo("none");
  }

  @Test
  @DisplayName("A new or moved evening closes a day after its beginning, unless told otherwise")
  void defaultClose() {
    assertThat(close("Fri")).isEqualTo(5_000 + DAY_MS);

    catalog.edit("set Fri starts=9000, set Sat starts=9000 closes=none, set Tent closes=4000");
    catalog.edit("set Tent starts=5000, set Sat starts=9000");
    assertThat(close("Fri")).isEqualTo(9_000 + DAY_MS);
    assertThat(close("Sat")).isNull();
    assertThat(close("Tent")).isEqualTo(4_000);

    catalog.edit("set Tent starts=8000, set Fri closes=" + 9 * DAY_MS + ", set Fri starts=2000");
    assertThat(close("Tent")).as("a sale that the seller has ended stays so").isEqualTo(4_000);
    assertThat(close("Fri")).isEqualTo(2_000 + DAY_MS);

    catalog.edit("set Fri closes=" + 9 * DAY_MS + ", set Fri starts=3000");
    assertThat(close("Fri")).as("a festival that begins later").isEqualTo(9 * DAY_MS);
  }

  private @Nullable Long close(String pool) {
    return catalog.row(pool).saleSetup().closesAtMs();
  }

  private Door door(String pool) {
    ProductRow row = catalog.row(pool);
    return Door.of(row.stocked(), row.saleSetup());
  }
}
