package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.catalog.product.DatedRows;
import toystore.catalog.product.ProductRow;
import toystore.catalog.product.RowFilter;
import toystore.internal.stored.catalog.Description;
import toystore.node.http.EveningFilter;
import toystore.protocol.api.Availability;

/** An evening of five places, its public share, and a ticket for two. */
class DescribedRowsTest {
  private final Path file;
  @AutoClose private final CatalogFixture catalog;

  DescribedRowsTest(@TempDir Path directory) {
    file = directory.resolve("catalog");
    catalog = new CatalogFixture(file);
    catalog.edit(
        "add-pool Hall 5 starts=500 group=Macbteh, add-pool Public 9 part=Hall, add Pair 9 uses=Hall:2+Public:2 title=Couple");
  }

  private Description described(String name) {
    return catalog.row(name).saleSetup().described();
  }

  private @Nullable Availability availability() {
    return catalog.seen("Pair").full(null, false).availability();
  }

  @Test
  @DisplayName(
      "A description outlasts other changes, the clock and a restart, and touches no stock")
  void descriptionStays() {
    catalog.edit(
        "set Hall group=Macbeth closes=2000, set Pair uses=Hall:1, retire Pair, add Pair 0");
    catalog.passTo(3_000);
    catalog.close();
    try (CatalogFixture again = new CatalogFixture(file)) {
      assertThat(again.row("Hall").saleSetup().description())
          .isEqualTo(new Description(null, "Macbeth", null, 500L, null, null));
      assertThat(again.seen("Pair").full(null, false).title()).isEqualTo("Couple");
      assertThat(again.units("Hall")).isEqualTo("5 0 0 0");
    }
  }

  @Test
  @DisplayName(
      "A described product is bought like a plain one, and is plain again without its description")
  void plainProduct() {
    catalog.edit("add Fox 5 title=Plush group=Toys listed=false");
    assertThat(catalog.row("Fox").needsBasket()).isFalse();
    assertThat(catalog.row("Fox").refills()).isTrue();
    catalog.edit("set Fox title= group= listed=true");
    assertThat(catalog.row("Fox").terms()).isNull();
  }

  @Test
  @DisplayName("A door follows part_of until somebody sets it")
  void doorOfAShare() {
    assertThat(described("Public").hasDoor()).isFalse();
    catalog.edit("set Public part=");
    assertThat(described("Public").hasDoor()).isTrue();
    catalog.edit("set Public door=true, set Public part=Hall");
    assertThat(described("Public").hasDoor()).isTrue();
  }

  @Test
  @DisplayName("A product is all reserved only if released units would be enough for it")
  void availabilityFollowsThePools() {
    assertThat(availability())
        .as("the beginning has passed, and closes nothing")
        .isEqualTo(Availability.ON_SALE);
    var _ = catalog.hold("Pair:2").granted();
    assertThat(availability()).isEqualTo(Availability.ALL_RESERVED);
    catalog.edit("set Pair uses=Hall:6");
    assertThat(availability()).isEqualTo(Availability.SOLD_OUT);
    catalog.edit("set Hall opens=2000");
    assertThat(availability()).isEqualTo(Availability.UPCOMING);
    catalog.edit("set Pair closes=900");
    assertThat(availability()).isEqualTo(Availability.CLOSED);
  }

  private RowFilter filter(EveningFilter dates) {
    return new RowFilter(
        List.of(),
        Map.of(),
        null,
        null,
        new DatedRows(dates, catalog.state.products()::poolsAfter));
  }

  private List<String> twoPools(EveningFilter dates, @Nullable String after) {
    return filter(dates)
        .pools(catalog.state.products()::poolsAfter, after == null ? null : catalog.row(after), 2)
        .stream()
        .map(ProductRow::name)
        .toList();
  }

  @Test
  @DisplayName("Evenings are paged by their beginnings, and their tickets are told from goods")
  void listsByDate() {
    catalog.edit(
        "add-pool Late 5 starts=900, add-pool Twin 5 starts=500, add-pool Early 5 starts=100, add-pool Box 5, add Seat 1 uses=Public:1, add Mug 1 uses=Box:1, add Old 1 uses=Early:1");
    EveningFilter coming = new EveningFilter(null, 100L, null);
    assertThat(twoPools(coming, null)).containsExactly("Early", "Hall");
    assertThat(twoPools(coming, "Hall")).containsExactly("Twin", "Late");
    EveningFilter past = new EveningFilter(null, null, 900L);
    assertThat(twoPools(past, null)).containsExactly("Twin", "Hall");
    assertThat(twoPools(past, "Hall")).containsExactly("Early");
    EveningFilter undated = new EveningFilter(false, null, null);
    assertThat(twoPools(undated, null)).containsExactly("Box");

    RowFilter.Rows rows = catalog.state.products()::after;
    assertThat(filter(undated).page(rows, -1, 9)).map(ProductRow::name).containsExactly("Mug");
    assertThat(filter(new EveningFilter(null, 500L, 501L)).page(rows, -1, 9))
        .map(ProductRow::name)
        .containsExactly("Pair", "Seat");
    assertThat(filter(coming).page(rows, -1, 1)).map(ProductRow::name).containsExactly("Old");
    assertThat(filter(coming).page(rows, catalog.row("Old").listingPosition(), 9))
        .map(ProductRow::name)
        .containsExactly("Pair", "Seat");
    assertThat(filter(past).page(rows, -1, 1)).map(ProductRow::name).containsExactly("Pair");
  }
}
