package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.config.RecoveryFiles;
import toystore.config.RecoveryFiles.Units;
import toystore.protocol.api.RestockPolicy;

class CatalogRecoveryTest {
  private static final long LATER = CatalogBackup.VERSIONS_AFTER_BACKUP;

  /** Ten were stocked: three are on hand, two held and five sold. */
  private static final ProductRow TUX = new ProductRow("Tux", 0, 100, 10, 3, 2, 5, 7);

  private final List<String> warnings = new ArrayList<>();

  private List<ProductRow> recounted(ProductRow known, Map<String, Units> units) {
    return CatalogRecovery.recounted(
        List.of(known), new RecoveryFiles.Sales(1, 1, 0, units), warnings::add);
  }

  @Test
  @DisplayName("Held units are sold if an order has them, and are otherwise on hand")
  void holdsEnd() {
    assertThat(recounted(TUX, Map.of("Tux", new Units(6, 0, 100))))
        .containsExactly(new ProductRow("Tux", 0, 100, 10, 4, 0, 6, 7 + LATER));
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("Units that only the catalog counts as sold are on hand again, with a warning")
  void catalogAhead() {
    assertThat(recounted(TUX, Map.of()))
        .containsExactly(new ProductRow("Tux", 0, 100, 10, 10, 0, 0, 7 + LATER));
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
}
