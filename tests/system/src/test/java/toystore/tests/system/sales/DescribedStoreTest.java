package toystore.tests.system.sales;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.client.Sales;
import toystore.client.ToyStore;
import toystore.internal.codec.Json;
import toystore.protocol.api.Product;
import toystore.protocol.api.Seller;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** Descriptions on their way through a whole store. */
@Tag("slow")
class DescribedStoreTest {
  /** The share comes before its evening, which has a queue. */
  private static final String SEASON =
      """
      name,is_pool,price,quantity,uses,queue,title,group,listed,starts_at,part_of
      Public,yes,,8,,,,Macbteh,,,Hall
      Hall,yes,,10,,yes,,Macbteh,,2030-01-31T20:00+01:00,
      A1,no,20,10,Hall+Public,,Élève <b>,Macbteh,,,
      G1,no,0,10,Hall,,'=Guest,Macbteh,no,,
      """;

  private static String toyctl(TestStore store, String... words) {
    return store.toyctl().succeeds(words).out();
  }

  private static TestStore.Answer scan(TestStore store, String code, String at) {
    return store.post(
        "/admissions",
        "{\"code\":\"%s\",\"at\":\"%s\"}".formatted(code, at),
        "Idempotency-Key",
        UUID.randomUUID().toString());
  }

  @Test
  @LongSuite.Rescues
  @DisplayName("A season takes the same way on Ratis")
  void seasonOnRatis() throws Exception {
    season("ratis");
  }

  @Test
  @DisplayName(
      "A season is imported, corrected, found, exported and restored, and its shares admit nobody")
  void seasonOnTheBuiltinEngine() throws Exception {
    season("builtin");
  }

  private static void season(String engine) throws Exception {
    try (TestStore store =
            TestStore.startWithShippedProducts(
                "zone: Europe/Berlin\n" + TestStore.engineSetting(engine));
        ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1))) {
      Sales sales = client.sales();
      Path file = store.directory().resolve("season.csv");
      toyctl(store, "product", "import", Files.writeString(file, SEASON).toString());
      toyctl(
          store,
          "product",
          "import",
          Files.writeString(file, SEASON.replace("Macbteh", "Macbeth")).toString());
      toyctl(store, "pool", "set", "Hall", "--starts-at=2030-02-01T19:00Z");
      toyctl(store, "product", "set", "Tux", "--title=Penguin", "--no-listed");
      toyctl(store, "product", "set", "Tux", "--title=");

      assertThat(sales.seller()).isEqualTo(new Seller(null, "Europe/Berlin"));
      assertThat(client.productsOf("Macbeth"))
          .map(p -> p.title() + " " + p.listed() + " " + p.availability())
          .containsExactly("Élève <b> true on_sale", "=Guest false on_sale");
      assertThat(sales.poolsOf("Macbeth"))
          .map(p -> p.startsAt() + " " + p.partOf() + " " + p.door())
          .containsExactly("2030-02-01T19:00:00Z null true", "null Hall false");
      assertThat(sales.poolsOf("Macbteh")).isEmpty();
      assertThat(client.product("Tux").orElseThrow())
          .returns(null, Product::title)
          .returns(false, Product::listed);
      assertThat(store.get(store.frontEnd() + "/products?search=eleve+macbeth").body())
          .contains("A1")
          .doesNotContain("G1");
      assertThat(store.get(store.frontEnd() + "/products?group=Macbeth&limit=1").header("Link"))
          .contains("group=Macbeth");

      String history = toyctl(store, "product", "history");
      assertThat(history).contains("part_of: Hall", "group: Macbteh");
      long order = client.buy("A1", 1).orderNumber();
      String export = toyctl(store, "product", "export");
      assertThat(export).contains("'=Guest\",Macbeth,no");
      toyctl(store, "product", "import", Files.writeString(file, export).toString());

      String backups = "--dir=" + store.directory().resolve("backups");
      toyctl(store, "backup", "create", backups);
      toyctl(store, "down", "--wipe", "--yes");
      toyctl(store, "backup", "restore", backups);
      toyctl(store, "up", "--skip-cache");
      assertThat(toyctl(store, "product", "export")).isEqualTo(export);
      assertThat(toyctl(store, "product", "history")).isEqualTo(history);
      store.assertExact();

      String tickets = store.get(store.frontEnd() + "/orders/" + order + "/tickets").body();
      String code = Json.tree(tickets.getBytes(UTF_8)).at("/data/0/code").asString();
      assertThat(scan(store, code, "Public").body()).contains("wrong_place");
      store.kill("catalog");
      assertThat(scan(store, code, "Public").body()).contains("wrong_place");
      assertThat(scan(store, code, "Hall").status()).isEqualTo(200);
    }
  }
}
