package toystore.sell.cli.productfile;

import static java.time.ZoneOffset.UTC;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.productfile.ProductCsv;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.ProductChange;

/** What an import of pools and sale times sends to a store. */
class EventImportTest {
  private static final String HEADER =
      "name,price,quantity,is_pool,uses,opens_at,closes_at,queue\n";
  private static final String EVENT =
      HEADER
          + "Adult,40,9,,Hall + Bar,,,\nHall,,5,yes,,2020-01-31T10:00+01:00,,yes\nBar,,7,yes,,,,\n";

  @TempDir private Path directory = Path.of("");
  private final Map<String, StoredProduct> store = new LinkedHashMap<>();

  private ProductCsv.Content content(String text) throws IOException {
    return ProductCsv.read(
        Files.writeString(directory.resolve("f"), text), Map.of(), 1000, ProductCsv.Store.in(UTC));
  }

  private void has(String text) throws IOException {
    for (Item item : content(text).items()) {
      store.put(item.name(), StoredProduct.unsold(item));
    }
  }

  private ImportPlan plan(String text) throws IOException {
    return new ImportPlan(
        "f",
        content(text),
        store,
        new ImportPlan.Mode(ImportPlan.Quantities.UNSOLD, true, true, false, UTC));
  }

  private List<String> sent(String text) throws IOException {
    return RepeatedShopImportTest.sent(plan(text));
  }

  @Test
  @DisplayName("Pools are added before the products that use them, whatever the order of the rows")
  void poolsComeFirst() throws IOException {
    assertThat(sent(EVENT))
        .containsExactly(
            "{action=add-pool, name=Bar, quantity=7}",
            "{action=add-pool, name=Hall, opens_at=2020-01-31T09:00:00Z, quantity=5, queue=true}",
            "{action=add, name=Adult, price=40.00, quantity=9, uses="
                + List.of(new PoolUse("Hall", 1), new PoolUse("Bar", 1))
                + "}");
  }

  @Test
  @DisplayName("The same event changes nothing, and an edit sends only the field that differs")
  void onlyDifferencesAreSent() throws IOException {
    has(EVENT);
    assertThat(sent(EVENT.replace("Hall + Bar", "Bar=1+Hall").replace("10:00+01:00", "09:00Z")))
        .isEmpty();
    assertThat(sent(EVENT.replace(",,yes\n", ",,no\n")))
        .containsExactly("{action=set, name=Hall, queue=false}");
    assertThatThrownBy(() -> plan(EVENT.replace("2020", "9020")))
        .hasMessageContaining("'Hall' has opened, but the file lets it wait until 9020");
    assertThat(plan(EVENT.replace("Hall + Bar", "")).warnings())
        .singleElement()
        .asString()
        .contains("'Adult' keeps uses Hall=1 + Bar=1");
  }

  @Test
  @DisplayName("A difference shows no old rule that the file leaves alone")
  void keptRulesAreNotShown() throws IOException {
    has("name,price,quantity,restock,limit\nMug,3,4,never,2\n");
    assertThat(plan("name,price,quantity,restock\nMug,3,4,auto\n").differences())
        .extracting(ImportPlan.Difference::from)
        .containsExactly("restock never");
    assertThat(plan("name,price,quantity,limit\nMug,3,4,5\n").differences())
        .extracting(ImportPlan.Difference::from)
        .containsExactly("limit 2");
  }

  @Test
  @DisplayName("A pool gets its queue only after its products have left their other queue")
  void noProductHasTwoQueuesMeanwhile() throws IOException {
    has(EVENT);
    assertThat(sent(HEADER + "Bar,,7,yes,,,,yes\nAdult,40,9,,Bar,,,\n"))
        .endsWith(
            "{action=set, name=Adult, uses=" + List.of(new PoolUse("Bar", 1)) + "}",
            "{action=set, name=Bar, queue=true}");
    assertThat(sent(HEADER + "Bar,,7,yes,,,,yes\nHall,,5,yes,,,,no\n"))
        .containsExactly(
            "{action=set, name=Hall, queue=false}", "{action=set, name=Bar, queue=true}");
  }

  /** Evenings whose shares have these products. Only a described file ties them together. */
  private static String season(int evenings, int seats, boolean described) {
    StringBuilder file = new StringBuilder("name,price,quantity,is_pool,uses,starts_at,part_of\n");
    for (int e = 0; e < evenings; e++) {
      file.append("E%d,,9,yes,,%s,\n".formatted(e, described ? "2099-03-06T20:00Z" : ""));
      file.append("S%d,,9,yes,,,%s\n".formatted(e, described ? "E" + e : ""));
    }
    for (int seat = 0; seat < evenings * seats; seat++) {
      String uses = (described ? "S%1$d+E%1$d" : "S%d").formatted(seat % evenings);
      file.append("T%d,5,9,,%s,,\n".formatted(seat, uses));
    }
    return file.toString();
  }

  @Test
  @DisplayName("The store accepts each request of a long import that makes stored pools shares")
  void noRequestBringsARisk() throws IOException {
    has(season(300, 5, false));
    Map<String, StoredProduct> now = new LinkedHashMap<>(store);
    String file = season(300, 5, true) + "New,5,9,,S0+E0,,\n";
    var requests = plan(file).requests(65_536);
    has(file);

    assertThat(requests).hasSizeGreaterThan(10);
    for (List<ProductChange> request : requests) {
      SetupRisks before = StoredProduct.risks(List.copyOf(now.values()));
      List<String> names = request.stream().map(ProductChange::name).toList();
      names.forEach(name -> now.put(name, requireNonNull(store.get(name))));
      assertThat(StoredProduct.risks(now.values()).since(before, names)).isEmpty();
    }
    assertThat(now).isEqualTo(store);
  }

  @Test
  @DisplayName("A share whose products exceed one request is refused first, with a way that works")
  void tooManyTiedChanges() throws IOException {
    has(season(1, 1_000, false));
    String file = season(1, 1_000, true);

    assertThatThrownBy(() -> plan(file).requests(1_000_000))
        .hasMessageContaining("1002 changes")
        .hasMessageContaining("first import only the rows of the products");

    String products = file.replaceAll("(?m)^[ES]0,.*\n", "");
    assertThat(sent(products)).hasSize(1_000);
    has(products);
    assertThat(sent(file)).hasSize(2);
  }

  @ParameterizedTest(name = "{1}")
  @DisplayName("A row is checked together with what the store has")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Bar,,7,yes,,,,yes                     | only one
          Bar,3,7,,,,,                          | the store has a pool
          Hall,,5,yes,,,2019-01-31T10:00+01:00, | not after its opening
          """)
  void conflictIsRefused(String row, String why) throws IOException {
    has(EVENT);
    assertThatThrownBy(() -> plan(HEADER + row))
        .hasMessageStartingWith("f:2: ")
        .hasMessageContaining(why);
  }

  @Test
  @DisplayName(
      "A column that would be passed over is refused if the sale would go wrong without it")
  void passedOverColumnsAreRefused() throws IOException {
    String vip = "name,price,quantity,uses\nVIP,80,20,Hall\n";
    assertThatThrownBy(() -> plan(vip)).hasMessageContaining("'Hall', which is unknown");
    has(EVENT);
    assertThat(sent(vip)).singleElement().asString().contains("Hall");
    assertThatThrownBy(() -> content(EVENT.replace("opens_at", "open_at")))
        .hasMessageContaining("open_at is not read, but looks like opens_at");
  }
}
