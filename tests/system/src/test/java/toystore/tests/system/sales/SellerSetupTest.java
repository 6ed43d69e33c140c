package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import toystore.tests.system.TestStore;

/** What a seller reads while setting up a sale with {@code toyctl}. */
@Tag("slow")
class SellerSetupTest {
  private static final String SETTINGS = TestStore.ONE_SERVER + "catalog: {rehearse-before: 0s}";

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
    assertThat(store.quantities()).containsEntry("Adult", 2L);
    assertThat(store.get(store.frontEnd() + "/products").body())
        .contains("Adult")
        .doesNotContain("Guest");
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
    assertThat(store.toyctl().run("doctor").out()).contains("'Season' can take the seats");
    store.assertExact();
  }

  @Test
  @DisplayName("Nobody gets in at a called-off evening or at its shares, until it opens again")
  void calledOffEveningAdmitsNobody() throws IOException {
    String file =
        """
        name,is_pool,price,quantity,uses,starts_at,part_of,door
        Fri,yes,,5,,2099-03-06T20:00Z,,
        Sat,yes,,5,,2099-03-07T20:00Z,,no
        Box,yes,,5,,,Sat,yes
        Sun,yes,,5,,2099-03-08T20:00Z,,
        Quota,yes,,5,,,,
        Pass,no,30,5,Fri+Sat+Box+Sun,,,
        Single,no,30,5,Fri+Quota,,,
        """;
    says("product", "import", write(file));
    String pass = code(store.buy("Pass", 1));
    String single = code(store.buy("Single", 1));

    says("pool", "call-off", "Fri", "--fair-share", "--refund=Single=5", "--yes");
    says("pool", "call-off", "Sat", "--fair-share", "--yes");

    awaitScan(pass, "Box", "wrong_place");
    assertThat(List.of(scan(pass, "Fri"), scan(single, "Fri"), scan(single, "Quota")))
        .containsOnly("wrong_place");
    assertThat(scan(pass, "Sun")).isEqualTo("admitted");

    says("pool", "set", "Fri", "--closes-at=none");
    awaitScan(pass, "Fri", "admitted");
  }

  @Test
  @DisplayName("An import of many requests makes a stored pool a share, and moves a door to it")
  void longImportMakesAShare() throws IOException {
    says("product", "import", write(season(250, ",,", ",,", "Stalls")));

    String share = season(250, "2099-03-06T20:00Z,,", ",Hall,", "Stalls+Hall");
    assertThat(says("product", "import", write(share))).contains("252 rules changed");

    String entrance = season(250, "2099-03-06T20:00Z,,no", ",Hall,yes", "Stalls+Hall");
    assertThat(says("product", "import", write(entrance))).contains("2 rules changed");
  }

  /** A file with two pools, of which each has the cells starts_at, part_of and door. */
  private static String season(int seats, String hall, String stalls, String uses) {
    return "name,is_pool,price,quantity,uses,starts_at,part_of,door\n"
        + "Stalls,yes,,300,,%s\nHall,yes,,400,,%s\n".formatted(stalls, hall)
        + IntStream.range(0, seats)
            .mapToObj(seat -> "Seat %d,no,30,1,%s,,,\n".formatted(seat, uses))
            .collect(Collectors.joining());
  }

  @Test
  @DisplayName("An unchanged export with reserved units gets no warning and no advice")
  void exportWithReservedUnits() throws IOException {
    says("product", "import", write(season(3, ",,", ",,", "Stalls")));
    store.buy("Seat 0", 1);
    String basket = "{\"lines\":[{\"name\":\"Seat 1\",\"quantity\":1}]}";
    assertThat(store.post("/checkouts", basket, "Idempotency-Key", "basket").status())
        .isEqualTo(200);
    await().until(() -> says("product", "export").contains("'Stalls' has 1 reserved"));

    String export = store.toyctl().succeeds("product", "export").out();

    assertThat(says("product", "import", write(export)))
        .doesNotContain("--set-", "warning")
        .contains("2 pools unchanged");
  }

  private String code(long order) {
    String tickets = store.frontEnd() + "/orders/" + order + "/tickets";
    return store.get(tickets).json().at("/data/0/code").asString();
  }

  private String scan(String code, String at) {
    String body = "{\"code\":\"%s\",\"at\":\"%s\"}".formatted(code, at);
    var answer = store.post("/admissions", body, "Idempotency-Key", UUID.randomUUID().toString());
    return answer.status() == 200 ? "admitted" : answer.json().at("/error/reason").asString();
  }

  /** The doors learn of a change of a pool within two seconds. */
  private void awaitScan(String code, String at, String outcome) {
    await().until(() -> scan(code, at), outcome::equals);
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
