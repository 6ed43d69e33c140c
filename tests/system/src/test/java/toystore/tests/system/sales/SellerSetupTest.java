package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.tests.system.TestStore;

/** What a seller reads while setting up a sale with {@code toyctl}. */
@Tag("slow")
class SellerSetupTest {
  private static final String SETTINGS =
      """
      catalog: {rehearse-before: 0s}
      jvm: {one-process: true}
      nodes:
        - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1, role: order, id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  @AutoClose private final TestStore store = TestStore.startWithShippedProducts(SETTINGS);

  @Test
  @DisplayName("Stock is entered once, and toyctl names each close, empty pool and stored risk")
  void setsUpAShow() throws IOException {
    String file =
        write(
            """
            name,is_pool,price,quantity,uses,starts_at,closes_at,part_of,title,listed
            Gala,yes,,3,,2099-03-06T20:00Z,,,,
            Open,yes,,2,,,,Gala,Public,
            Run,yes,,Unlimited,,,,,,
            Adult,no,30,unlimited,Gala+Open+Run,,,,,
            Guest,no,0,1,Gala,,,,,no
            """);
    assertThat(says("product", "import", file)).contains("closes at 2099-03-07T20:00");
    assertThat(store.quantities()).containsEntry("Adult", 2L).doesNotContainKey("Guest");
    assertThat(says("product", "list", "-o", "csv")).contains("Guest");
    store.buy("Adult", 2);
    assertThat(says("product", "import", file))
        .doesNotContain("warning")
        .contains("2 products unchanged");
    String exported = says("product", "export");
    assertThat(exported).contains("Run,,unlimited,", "Adult,30.00,unlimited,");
    assertThat(says("product", "import", write(exported), "--set-quantities", "--dry-run"))
        .doesNotContain("quantity changed", "rule changed");

    String postponed = write(exported.replace("2099-03-06T20:00", "2099-03-20T20:00"));
    assertThat(says("product", "import", postponed)).contains("closes at 2099-03-21T20:00");

    String capped = write("name,price,quantity\nAdult,30,0\n");
    assertThat(store.toyctl().run("product", "import", capped).err())
        .contains("'Adult' has unlimited");
    says("product", "import", capped, "--set-quantities");
    assertThat(says("product", "restock", "Adult", "5")).contains("the pool 'Open' is empty");
    assertThat(says("pool", "set", "Gala", "--starts-at", "2099-04-01T20:00Z"))
        .contains("closes_at 2099-04-02T20:00");

    String[] season = {
      "product", "add", "Season", "--price=9", "--quantity=unlimited", "--uses=Gala"
    };
    assertThat(store.toyctl().run(season).err()).contains("holds back for guests");
    assertThat(store.toyctl().run("doctor").out()).contains("would accept each set-up");
    says(Stream.concat(Stream.of(season), Stream.of("--allow-oversell")).toArray(String[]::new));
    assertThat(store.toyctl().run("doctor").out()).contains("'Season' can take the places");
    store.assertExact();
  }

  private String write(String text) throws IOException {
    return Files.writeString(Files.createTempFile(store.directory(), "products", ".csv"), text)
        .toString();
  }

  private String says(String... command) {
    var outcome = store.toyctl().run(command);
    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    return outcome.out() + outcome.err();
  }
}
