package toystore.sell.cli.productfile;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.client.internal.ApiJson;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.ProductChange;
import toystore.sell.cli.productfile.ImportPlan.Quantities;

/** What the export of another shop does to the products that a store has already. */
class RepeatedShopImportTest {
  private static final String STOCK =
      "Handle,Title,Variant Price,Variant Inventory Tracker,Variant Inventory Qty,Variant Inventory Policy\n";
  private static final String NAMES = "Handle,Title,Variant Price,Variant Inventory Qty,Status\n";

  @TempDir private Path directory = Path.of("");
  private final Map<String, StoredProduct> store = new LinkedHashMap<>();

  private ProductCsv.Content content(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("f"), text);
    return ProductCsv.read(file, Map.of(), ProductCsv.MAX_QUANTITY, ProductCsv.Store.in(UTC));
  }

  private void has(String text) throws IOException {
    content(text).items().forEach(item -> store.put(item.name(), StoredProduct.unsold(item)));
  }

  private ImportPlan plan(String text, Quantities quantities) throws IOException {
    return new ImportPlan(
        "f", content(text), store, new ImportPlan.Mode(quantities, true, true, false, UTC));
  }

  static List<String> sent(ImportPlan plan) {
    return plan.requests(100_000).stream()
        .flatMap(List::stream)
        .map(RepeatedShopImportTest::fields)
        .toList();
  }

  private static String fields(ProductChange change) {
    Map<String, Object> fields = new TreeMap<>();
    ApiJson.fields(change)
        .properties()
        .forEach(field -> fields.put(field.getKey(), field.getValue().asString("")));
    fields.computeIfPresent("uses", (_, _) -> change.uses());
    return fields.toString();
  }

  @ParameterizedTest
  @DisplayName("Only a new product gets the stock that stands for no limit")
  @EnumSource(Quantities.class)
  void finiteGoodsStayFinite(Quantities quantities) throws IOException {
    has("name,price,quantity,restock\nMug,1,3,never\nPin,1,0,never\nOld,1,2,never");
    store.computeIfPresent("Mug", (_, p) -> new StoredProduct(p.product(), false, 1, 1, 4, 0, 1));
    store.computeIfPresent("Old", (_, p) -> new StoredProduct(p.product(), true, 0, 0, 0, 0, 1));
    has("name,price,quantity,is_pool,uses\nHall,,5,yes,\nSeat,1,5,,Hall");
    String rows = "s,Seat,1,,,\nm,Mug,2,,0,deny\np,Pin,1,,0,continue\no,Old,1,,,\nn,New,1,,0,deny";

    ImportPlan plan = plan(STOCK + rows, quantities);

    assertThat(sent(plan))
        .containsExactly(
            "{action=price, name=Mug, price=2.00}",
            "{action=add, name=Old, price=1.00, quantity=2, restock=never}",
            "{action=add, name=New, price=1.00, quantity=1000000, restock=never}");
    assertThat(plan.offered()).isEmpty();
    assertThat(String.join("\n", plan.warnings()))
        .contains("product restock", "'Mug' has 3; 'Pin' is sold out; 'Old' has 2");
  }

  private static List<String> objections(ImportPlan plan) {
    return plan.effects().objections().stream().map(ImportEffects.Objection::text).toList();
  }

  @Test
  @DisplayName(
      "When the shop begins to limit a product, the made-up stock neither stays nor falls unasked")
  void limitReplacesPlenty() throws IOException {
    has("name,price,quantity,restock\nMug,1,1000000,never");
    String text = STOCK + "m,Mug,1,shopify,3,deny";

    assertThat(objections(plan(text, Quantities.KEPT)))
        .singleElement()
        .asString()
        .contains("'Mug' has 1000000, but the file has only 3");
    assertThat(sent(plan(text, Quantities.UNSOLD)))
        .containsExactly("{action=adjust, name=Mug, quantity=-999997, reason=import}");
  }

  @Test
  @DisplayName(
      "A product that has become a draft counts as sold out, unless a namesake is published")
  void draftOfAStoredProduct() throws IOException {
    has("name,price,quantity,restock\nMug,1,5,auto\nCap,1,5,never");
    String text = NAMES + "m,Mug,2,5,draft\na,Cap,1,5,archived\nc,Cap,1,5,active\nn,New,1,5,draft";

    assertThat(objections(plan(text, Quantities.KEPT)))
        .singleElement()
        .asString()
        .contains("'Mug' has 5, but the file does not publish it");
    assertThat(sent(plan(text, Quantities.UNSOLD)))
        .containsExactly(
            "{action=set, name=Mug, restock=never}",
            "{action=adjust, name=Mug, quantity=-5, reason=import}");
  }

  @Test
  @DisplayName("A product that WooCommerce sells only singly is named, unless it has a limit")
  void soldIndividually() throws IOException {
    String text =
        """
        ID,Type,Name,Published,Stock,Regular price,Sold individually?,Parent,limit
        1,simple,Print,1,5,1,1,,
        2,simple,Mug,1,5,1,0,,
        3,simple,Book,1,5,1,1,,2
        4,simple,Draft,-1,5,1,1,,
        5,variable,Shoe,1,,,1,,
        6,variation,Shoe - 42,1,5,1,,id:5,
        """;

    assertThat(content(text).warnings())
        .anyMatch(line -> line.contains("--limit") && line.endsWith(": 'Print'; 'Shoe - 42'"));
  }

  @Test
  @DisplayName("The seller's own columns change a product that the shop does not track")
  void ownColumnsCount() throws IOException {
    has("name,price,quantity,restock\nMug,1,3,never\nPin,1,0,never");
    String text =
        "Type,Name,Regular price,In stock?,quantity,restock\nsimple,Mug,1,1,,auto\nsimple,Pin,1,1,5,";

    assertThat(sent(plan(text, Quantities.UNSOLD)))
        .containsExactly(
            "{action=set, name=Mug, restock=auto}", "{action=restock, name=Pin, quantity=5}");
  }

  @ParameterizedTest
  @DisplayName("A product keeps the handle in its name when its namesake leaves the export")
  @ValueSource(strings = {"Cap", "Cap of merino wool, knitted by hand, with a bobble on its top"})
  void handleStays(String title) throws IOException {
    String first = "cap,\"" + title + "\",1,1,";
    String second = NAMES + "cap-1,\"" + title + "\",2,2,active\n";
    has(second + first + "active");

    for (String other : List.of(first + "active", "")) {
      assertThat(sent(plan(second + other, Quantities.UNSOLD))).isEmpty();
    }
    assertThat(sent(plan(second + first + "draft", Quantities.UNSOLD)))
        .as("only the draft is sold out")
        .isNotEmpty()
        .allMatch(change -> change.contains("name=" + title + ", "));
  }

  @Test
  @DisplayName("A new namesake is refused, because either handle may be the store's product")
  void newNamesake() throws IOException {
    String text = NAMES + "cap-1,Cap,2,2,active\ncap,Cap,1,1,";
    has(text + "draft");

    assertThatThrownBy(() -> plan(text + "active", Quantities.KEPT))
        .hasMessageContainingAll("'Cap'", "another title");
  }
}
