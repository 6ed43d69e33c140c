package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.catalog.recovery.CatalogBackup;
import toystore.catalog.recovery.CatalogRecovery;
import toystore.catalog.times.Setups;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;
import toystore.settings.RecoveryFiles;
import toystore.settings.RecoveryFiles.Units;

class CatalogRecoveryTest {
  private static final long LATER = CatalogBackup.VERSIONS_AFTER_BACKUP;

  /** Ten were stocked: three are on hand, two held and five sold. */
  private static final ProductRow TUX =
      new ProductRow("Tux", 0, 100, 10, 3, 2, 5, 7, null, null, null, null, null);

  private final List<String> warnings = new ArrayList<>();

  private List<ProductRow> recounted(ProductRow known, Map<String, Units> units) {
    return CatalogRecovery.recounted(
        List.of(known),
        0,
        new RecoveryFiles.Sales(1, 1, 0, units, Map.of(), Map.of(), Map.of()),
        warnings::add);
  }

  @Test
  @DisplayName("Held units are sold if an order has them, and are otherwise on hand")
  void holdsEnd() {
    assertThat(recounted(TUX, Map.of("Tux", new Units(6, 0, 100))))
        .containsExactly(
            new ProductRow("Tux", 0, 100, 10, 4, 0, 6, 7 + LATER, null, null, null, null, null));
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("Units that only the catalog counts as sold are on hand again, with a warning")
  void catalogAhead() {
    assertThat(recounted(TUX, Map.of()))
        .containsExactly(
            new ProductRow("Tux", 0, 100, 10, 10, 0, 0, 7 + LATER, null, null, null, null, null));
    assertThat(warnings).singleElement().asString().contains("5 more units of Tux");
  }

  @Test
  @DisplayName("A catalog that is behind invents no stock, also if it counts again")
  void catalogBehind() {
    Map<String, Units> units = Map.of("Tux", new Units(11, 2, 100), "Owl", new Units(4, 0, 300));
    List<ProductRow> products = recounted(TUX, units);

    assertThat(products)
        .containsExactly(
            new ProductRow("Tux", 0, 100, 13, 0, 0, 11, 7 + LATER, 2L, 3L, null, null, null),
            new ProductRow(
                "Owl", 1, 300, 4, 0, 0, 4, LATER, null, 4L, RestockPolicy.NEVER, null, null));
    assertThat(warnings).hasSize(2).allMatch(warning -> warning.startsWith("shortfall"));
    assertThat(recounted(products.getFirst(), units).getFirst().shortfall()).isEqualTo(3);
  }

  private static final List<PoolUse> TWO_PLACES = List.of(new PoolUse("Hall", 2));

  /**
   * Five were sold and one is reserved, each with two places. Record 3 is the last that took any.
   */
  private List<ProductRow> withHall(long followed, ProductRow... known) {
    var sales =
        new RecoveryFiles.Sales(
            1,
            4,
            0,
            Map.of("Tux", new Units(5, 1, 100)),
            Map.of("Hall", new Units(10, 2, 0)),
            Map.of("Tux", new RecoveryFiles.Uses(3, TWO_PLACES)),
            Map.of());
    return CatalogRecovery.recounted(List.of(known), followed, sales, warnings::add);
  }

  private static EffectiveProduct tux(List<ProductRow> rows) {
    return EffectiveProduct.of(rows.getFirst(), _ -> rows.getLast());
  }

  @Test
  @DisplayName(
      "A pool is recounted, and a product that has joined it since sells no more than the pool allows")
  void catalogLacksUses() {
    ProductRow hall = ProductRow.added("Hall", 1, 0, 15).withSetup(Setups.newPool(false));

    List<ProductRow> rows = withHall(3, TUX, hall);

    assertThat(rows.getLast())
        .isEqualTo(
            new ProductRow(
                "Hall",
                1,
                0,
                15,
                3,
                0,
                10,
                1 + LATER,
                2L,
                null,
                RestockPolicy.NEVER,
                null,
                Setups.newPool(false)));
    assertThat(tux(rows).quantity()).isEqualTo(1);
    assertThat(tux(rows).version()).isEqualTo(7 + LATER);
    assertThat(rows.getFirst().restock()).isEqualTo(RestockPolicy.NEVER);
    assertThat(warnings).singleElement().asString().contains("Tux uses", "Hall");
    assertThat(withHall(4, TUX, hall).getFirst().terms())
        .as("a product that has left the pool since")
        .isNull();
  }

  @Test
  @DisplayName("A pool that the catalog lacks comes back as a closed pool without free units")
  void catalogLacksPool() {
    List<ProductRow> rows = withHall(0, TUX);

    assertThat(rows).map(ProductRow::pool).containsExactly(false, true);
    assertThat(rows.getLast().shortfall()).isEqualTo(12);
    assertThat(tux(rows).state()).isEqualTo(SaleState.CLOSED);
    assertThat(tux(rows).quantity()).isZero();
    assertThat(warnings).anyMatch(warning -> warning.contains("lacked the pool Hall"));
  }

  @Test
  @DisplayName(
      "A catalog that has missed a call-off closes the pool, but one that has reopened it does not")
  void catalogLacksCallOff() throws Exception {
    var hall = List.of(ProductRow.added("Hall", 0, 0, 15).withSetup(Setups.newPool(false)));
    var marks = Map.of("Hall", new RecoveryFiles.Mark(3, CallOffState.DONE, 500));
    var sales = new RecoveryFiles.Sales(0, 4, 0, Map.of(), Map.of(), Map.of(), marks);

    assertThat(CatalogRecovery.recounted(hall, 3, sales, warnings::add).getFirst().saleSetup())
        .returns(SaleState.CLOSED, SaleSetup::state)
        .returns(CallOffState.DONE, SaleSetup::calledOff);
    assertThat(CatalogRecovery.recounted(hall, 4, sales, warnings::add).getFirst().terms())
        .isEqualTo(Setups.newPool(false));
  }
}
