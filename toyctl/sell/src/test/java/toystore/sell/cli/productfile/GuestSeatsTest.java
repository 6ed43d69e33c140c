package toystore.sell.cli.productfile;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;

/** The refusals and warnings that changes and imports give about the places of guests. */
class GuestSeatsTest {
  private static final PoolUse FRIDAY = new PoolUse("Friday", 1);

  private final Map<String, StoredProduct> store = new LinkedHashMap<>();

  private void pool(String name, long places, @Nullable String title, @Nullable String partOf) {
    var setup = SetupChange.NONE.with(new Description(title, null, null, null, partOf, null));
    store.put(
        name, StoredProduct.unsold(new Item(name, new Price(0), places, null, null, true, setup)));
  }

  /** A product that costs nothing is not listed. */
  private void product(String name, long cents, PoolUse... uses) {
    var described = new Description(null, null, cents > 0, null, null, null);
    var setup = new SetupChange(List.of(uses), null, null, null, null, described);
    store.put(
        name, StoredProduct.unsold(new Item(name, new Price(cents), 5, null, null, false, setup)));
  }

  private List<SetupRisks.Risk> risks(String product) {
    return StoredProduct.risks(store.values()).of(product);
  }

  private String warnings(String changed) {
    return String.join("\n", Unbuyable.warnings(store, Set.of(changed), _ -> false, UTC));
  }

  @Test
  @DisplayName("A product that takes less of the public's share than of its evening is named")
  void productPassesTheShare() {
    pool("Friday", 30, null, null);
    pool("Open", 25, "Public", "Friday");
    product("Guest", 0, FRIDAY);
    product("Adult", 2000, FRIDAY, new PoolUse("Open", 1));
    product("Season", 8000, FRIDAY);
    product("Family", 6000, new PoolUse("Friday", 4), new PoolUse("Open", 1));
    assertThat(risks("Season"))
        .singleElement()
        .asString()
        .contains("for guests, unless it also uses 'Open=1'");
    assertThat(warnings("Open")).contains("'Season'", "'Family'", "unless it also uses 'Open=4'");
    assertThat(warnings("Guest") + warnings("Adult") + warnings("Friday")).isEmpty();
  }

  @Test
  @DisplayName("A share of any name is the public's only if it leaves exactly the guests' seats")
  void balconyIsNotThePublicsShare() {
    pool("Friday", 30, null, null);
    pool("Balcony", 10, null, "Friday");
    product("Guest", 0, FRIDAY);
    product("Season", 8000, FRIDAY);
    assertThat(risks("Season")).isEmpty();
    pool("Sale", 25, null, "Friday");
    assertThat(risks("Season")).singleElement().asString().contains("'Sale=1'");
  }

  @Test
  @DisplayName("An evening that has shrunk without its public share is named")
  void eveningShrinksAlone() {
    pool("Friday", 27, null, null);
    pool("Friday, public", 25, null, "Friday");
    product("Guest", 0, FRIDAY);
    assertThat(warnings("Friday"))
        .contains("holds 2 seats back for 5 guests, unless you take 3 from 'Friday, public'");
    pool("Friday", 5, null, null);
    pool("Friday, public", 3, null, "Friday");
    assertThat(warnings("Friday")).isEmpty();
  }
}
