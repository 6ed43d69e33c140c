package toystore.sell.cli.productfile;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ShortProduct;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.order.LoggedOrder;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** What {@code product import} sends to a fake front end and catalog, and what it says. */
class ImportCommandTest {
  private static final String HEADER = "name,price,quantity\n";
  private static final String SET = "--set-quantities";
  private static final Price PRICE = new Price(2000);
  private static final long RECORDS = 5;

  @TempDir private Path directory = Path.of("");

  private final List<Stock> stock = new CopyOnWriteArrayList<>();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final List<FakeServer> servers = new ArrayList<>();
  private CliHarness cli = new CliHarness(directory, 1);
  private volatile List<ChangedProduct> answer = List.of();
  private volatile RestockPolicy restock = RestockPolicy.NEVER;
  private volatile long limit = 4;
  private final AtomicInteger reads = new AtomicInteger();

  /** The catalog's answer to the first, second and each further read. */
  private volatile IntFunction<Stock.Report> catalog = _ -> new Stock.Report(1, stock, RECORDS);

  @BeforeEach
  void serve() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    servers.add(new FakeServer(cli.portBase + 3, this::frontEnd));
    servers.add(
        new FakeServer(cli.portBase + 1, _ -> Reply.ok(catalog.apply(reads.incrementAndGet()))));
    servers.add(
        new FakeServer(cli.portBase + 2, _ -> Reply.ok(new LoggedOrder.Fence(9, 0, RECORDS))));
  }

  @AfterEach
  void close() {
    servers.forEach(FakeServer::close);
  }

  private Reply frontEnd(FakeServer.Request request) throws IOException {
    if (request.path().equals(ApiPaths.PRODUCT_CHANGES)) {
      for (var change : Json.mapper().readTree(request.text()).get("changes")) {
        sent.add(
            String.join(
                    " ",
                    Stream.of("action", "name", "quantity")
                        .map(field -> change.path(field).asString())
                        .toList())
                .strip());
      }
      return Reply.data(answer);
    }
    if (request.path().equals("/seller")) {
      return Reply.data(new Seller(null, "UTC"));
    }
    if (request.path().equals(ApiPaths.POOLS)) {
      return Reply.data(List.of());
    }
    Stream<Stock> onSale = stock.stream().filter(s -> !s.retired());
    if (!request.path().equals(ApiPaths.PRODUCTS)) {
      return stock.stream().anyMatch(s -> s.retired() && request.path().endsWith("/" + s.name()))
          ? Reply.problem(410, "retired")
          : Reply.problem(404, "product not found");
    }
    return request.query().contains("view=full")
        ? Reply.data(onSale.map(this::full).toList())
        : Reply.data(onSale.map(s -> new ShortProduct(s.name(), PRICE, s.onHand())).toList());
  }

  private Product full(Stock s) {
    return new Product(
        s.name(),
        PRICE,
        s.onHand(),
        s.reservedUnits(),
        0,
        restock,
        limit,
        1,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Adds a product that costs 20.00, has the limit 4, and does not refill itself. */
  private void has(String name, long onHand, long reserved, boolean retired) {
    long all = onHand + reserved;
    stock.add(
        new Stock(
            name,
            2000,
            all,
            onHand,
            0,
            0,
            1,
            retired,
            reserved,
            null,
            RestockPolicy.NEVER,
            4L,
            null));
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("f.csv"), text).toString();
  }

  private CliHarness.Result imports(String text, String... options) throws IOException {
    sent.clear();
    return cli.runWithoutPauses(
        Stream.concat(Stream.of("product", "import", file(text)), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  @DisplayName("Reserved units are part of the file's quantity, also those of a retired product")
  void reservedUnitsCount() throws IOException {
    has("Stalls", 6, 4, false);
    has("Gallery", 6, 4, true);
    has("Box", 6, 4, false);
    has("Lawn", 6, 4, false);

    String err =
        imports(HEADER + "Stalls,20,10\nGallery,20,10\nBox,20,12\nLawn,20,3\n", SET, "--reopen")
            .err();

    assertThat(sent).containsExactly("add Gallery 6", "restock Box 2", "adjust Lawn -6");
    assertThat(err)
        .contains("'Stalls' has 4 reserved, so 6 can be bought")
        .contains("'Lawn' has 4 reserved, but the file has 3")
        .contains("'Gallery' has 4 reserved");
  }

  @Test
  @DisplayName("An export keeps the stock, whether its reservations are still open or released")
  void exportCarriesReservedUnits() throws IOException {
    has("Stalls", 6, 4, false);
    String exported = cli.run("product", "export", "--with-reserved").out();

    assertThat(imports(exported, SET).out()).contains("1 product unchanged");
    stock.clear();
    has("Stalls", 10, 0, false);
    assertThat(imports(exported, SET).out()).contains("1 product unchanged");
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("Reservations change no column of an export, but cause a warning")
  void exportKeepsItsColumns() {
    has("Stalls", 6, 4, false);
    assertThat(cli.run("product", "export").out().lines())
        .containsExactly("name,price,quantity,restock,limit", "Stalls,20.00,6,never,4");

    restock = RestockPolicy.AUTO;
    limit = 0;
    CliHarness.Result plain = cli.run("product", "export");
    assertThat(plain.out()).isEqualTo("name,price,quantity,restock,limit\nStalls,20.00,6,auto,0\n");
    assertThat(plain.err()).contains(SET, "'Stalls' has 4 reserved", "export --with-reserved");
    assertThat(cli.run("product", "export", "-o", "json").json().get(0).propertyNames().iterator())
        .toIterable()
        .containsExactly("name", "price", "quantity", "restock", "limit");

    CliHarness.Result asked = cli.run("product", "export", "--with-reserved");
    assertThat(asked.out())
        .isEqualTo("name,price,quantity,restock,limit,plus_reserved\nStalls,20.00,6,auto,0,4\n");
    assertThat(asked.err()).isEmpty();
    assertThat(cli.run("product", "export", "--with-reserved", "-o", "json").out())
        .contains("\"quantity\":6,\"restock\":\"auto\",\"limit\":0,\"plus_reserved\":4}");
  }

  @Test
  @DisplayName(
      "A file with fewer units than the store is refused, until an option says which count")
  void fewerUnits() throws IOException {
    has("Poster", 10, 0, false);
    String text = HEADER + "Poster,21,4\nKite,5,3\n";

    assertThat(imports(text).exitedWith(ExitCode.USAGE).err())
        .contains("f.csv:2: 'Poster' has 10, but the file has only 4", "--keep-quantities")
        .contains(SET + " --dry-run");
    assertThat(sent).isEmpty();
    assertThat(imports(text, "--dry-run").succeeded().err()).contains("refused without --dry-run");
    imports(text, SET, "--keep-quantities").exitedWith(ExitCode.USAGE);

    assertThat(imports(text, "--keep-quantities").succeeded().err()).isEmpty();
    assertThat(sent).containsExactly("price Poster", "add Kite 3");
    imports(text, SET).succeeded();
    assertThat(sent).containsExactly("price Poster", "adjust Poster -6", "add Kite 3");
  }

  @Test
  @DisplayName("A fresh export needs no option, although it lacks the reserved units")
  void exportHasNoFewerUnits() throws IOException {
    has("Stalls", 6, 4, false);

    assertThat(imports(cli.run("product", "export").out()).succeeded().err())
        .doesNotContain("--set-", "keep their stock");
    imports(HEADER + "Stalls,20,8\n").exitedWith(ExitCode.USAGE);
  }

  @Test
  @DisplayName("An old export turns refills on again only with consent")
  void refillsNeedConsent() throws IOException {
    has("Poster", 10, 0, false);
    String text = "name,price,quantity,restock\nPoster,20,10,auto\nKite,5,3,auto\n";

    assertThat(imports(text).exitedWith(ExitCode.USAGE).err())
        .contains("'Poster' would refill itself", "--allow-oversell")
        .doesNotContain("Kite", "--set-totals");
    assertThat(sent).isEmpty();
    imports(text, "--allow-oversell").succeeded();
    assertThat(sent).containsExactly("set Poster", "add Kite 3");
  }

  @Test
  @DisplayName("The quantity 0 is refused for a product that the store would refill at once")
  void noneOfARefillingProduct() throws IOException {
    restock = RestockPolicy.AUTO;
    has("Poster", 10, 0, false);

    assertThat(imports(HEADER + "Poster,20,0\n", SET).exitedWith(ExitCode.USAGE).err())
        .contains("would refill it at once");
    imports("name,price,quantity,restock\nPoster,20,0,never\n", SET).succeeded();
    assertThat(sent).containsExactly("set Poster", "adjust Poster -10");
  }

  @Test
  @DisplayName("The ways out of a column with future dates work as the message gives them")
  void futureDates() throws IOException {
    String text = "name,price,quantity,Best before\nTea,4,3,2099-12-31\n";

    assertThat(imports(text).exitedWith(ExitCode.USAGE).err()).contains("--columns 'Best before='");
    imports(text, "--columns", "Best before=").succeeded();
    assertThat(sent).containsExactly("add Tea 3");
  }

  /** The stock of a product that had 50 units, of which 40 are on hand. */
  private static Stock taken(String name, long held, long reserved) {
    long sold = 10 - held - reserved;
    return new Stock(name, 2000, 50, 40, held, sold, 1, false, reserved, null, null, null, null);
  }

  @Test
  @DisplayName("Units that were sold just before an import are not taken from the file's quantity")
  void importWaitsForPurchases() throws IOException {
    has("Tux", 40, 0, false);
    catalog =
        read ->
            new Stock.Report(
                1, List.of(taken("Tux", read < 3 ? 10 : 0, 0), taken("Busy", 1, 0)), RECORDS);

    assertThat(imports(HEADER + "Tux,20,100\n", SET).err()).doesNotContain("Tux");
    assertThat(sent).containsExactly("restock Tux 60");
    assertThat(reads).as("no wait for a product that the file lacks").hasValue(3);
  }

  @Test
  @DisplayName("A checkout that was confirmed just before an import does not count as reserved")
  void importWaitsForTheJournal() throws IOException {
    has("Tux", 40, 10, false);
    catalog =
        read ->
            read < 3
                ? new Stock.Report(1, List.of(taken("Tux", 0, 10)), RECORDS - 1)
                : new Stock.Report(2, List.of(taken("Tux", 0, 0)), RECORDS);

    assertThat(imports(HEADER + "Tux,20,100\n", SET).err()).isEmpty();
    assertThat(sent).containsExactly("restock Tux 60");
  }

  @Test
  @DisplayName("A product that always has holds never gets more than the file says, with a warning")
  void busyProductStaysWithinTheFile() throws IOException {
    has("Tux", 40, 0, false);
    catalog = _ -> new Stock.Report(1, List.of(taken("Tux", 3, 0)), RECORDS);

    assertThat(imports(HEADER + "Tux,20,100\n", SET).err())
        .contains("purchases in progress", "'Tux' has 3 held, so 97 can be bought")
        .doesNotContain("reserv");
    assertThat(sent).containsExactly("restock Tux 57");
  }

  @ParameterizedTest
  @DisplayName("A name that looks like that of a product means this product, with a warning")
  @ValueSource(
      strings = {"Day\u00a0pass", "Day\u202fpass", "Day  pass", "Da\u200dy pass", "Day pass\ufe0f"})
  void lookalikeMeansTheProduct(String name) throws IOException {
    has("Day pass", 5, 0, false);

    assertThat(imports(HEADER + name + ",12,5\n").err()).contains("look the same", "'Day pass'");
    assertThat(sent).containsExactly("price Day pass");
  }

  @Test
  @DisplayName(
      "Stored products that look the same are each reached by the exact name, and no other")
  void storedLookalikesStayReachable() throws IOException {
    has("Day pass", 5, 0, false);
    has("Day\u00a0pass", 5, 0, false);

    assertThat(imports(HEADER + "Day\u00a0pass,12,5\nDay pass,20,5\n").err()).isEmpty();
    assertThat(sent).containsExactly("price Day\u00a0pass");
    assertThat(imports(HEADER + "Day\u2009pass,12,5\n").exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("All names that would make a twin are refused at once, also by up")
  void twinsAreRefused() throws IOException {
    has("Tux", 5, 0, false);
    String text = HEADER + "Day pass,1,5\nDay\u00a0pass,2,7\ntux,4,1\n";

    assertThat(imports(text).err()).contains("f.csv:3: 'Day\\u00a0pass'", "line 2", "f.csv:4: ");
    assertThat(sent).isEmpty();
    assertThat(cli.run("up", "--catalog", file(text)).err()).contains("f.csv:3: 'Day\\u00a0pass'");
  }

  @Test
  @DisplayName("A file beyond the size of a catalog is refused before any of it is sent")
  void oversizedFileIsRefused() throws IOException {
    var uses =
        new SetupChange(List.of(new PoolUse("x".repeat(1_000_000), 1)), null, null, null, null);
    Map<String, StoredProduct> full = new HashMap<>();
    for (int i = 0; i < 50; i++) {
      var item = new ProductCsv.Item("Stay " + i, new Price(100), 5, null, null, false, uses);
      full.put(item.name(), StoredProduct.unsold(item));
    }
    full.put("Kite", StoredProduct.unsold(new ProductCsv.Item("Kite", new Price(100), 5)));
    var mode = new ImportPlan.Mode(ImportPlan.Quantities.KEPT, false, false, false, UTC);
    var added =
        ProductCsv.read(Path.of(file(HEADER + "Tux,1,5\n")), Map.of(), 9, ProductCsv.Store.in(UTC));
    var repriced =
        ProductCsv.read(
            Path.of(file(HEADER + "Kite,2,5\n")), Map.of(), 9, ProductCsv.Store.in(UTC));

    assertThatThrownBy(() -> new ImportPlan("f.csv", added, full, mode))
        .hasMessageContaining("at most 50000000");
    assertThatCode(() -> new ImportPlan("f.csv", repriced, full, mode)).doesNotThrowAnyException();
  }

  @Test
  @DisplayName("Each edit that has no effect, or one that does not last, gets a warning")
  void editsWithoutEffectAreNamed() throws IOException {
    Stream.of("A", "B", "Old name").forEach(name -> has(name, 5, 0, false));

    CliHarness.Result result =
        imports(
            """
            name,price,quantity,restock,limit,
            A,20,6,never,,
            B,20,7,,4,note
            New\u00a0name,20,0,,,
            """);

    assertThat(sent).containsExactly("add New\u00a0name 0");
    assertThat(result.err().lines())
        .anyMatch(line -> line.matches(".*empty limit.*'A' keeps 4"))
        .anyMatch(line -> line.matches(".*'A' has 5, not the file's 6.*'B' has 5.*"))
        .anyMatch(line -> line.matches(".*stay on sale.*'Old name'"))
        .noneMatch(line -> line.contains("refill"))
        .anyMatch(line -> line.contains("'New\\u00a0name'"))
        .anyMatch(line -> line.endsWith("not read: column 6"));
  }

  @Test
  @DisplayName("An empty cell gets a warning if it leaves a product refilling")
  void emptyRuleKeepsAuto() throws IOException {
    restock = RestockPolicy.AUTO;
    has("A", 5, 0, false);

    assertThat(imports("name,price,quantity,restock\nA,20,5,").err()).contains("'A' keeps auto");
  }

  @Test
  @DisplayName("The rule auto gets a warning in a store that restocks nothing")
  void autoWithoutRestocks() throws IOException {
    has("A", 5, 0, false);
    Path settings = Files.writeString(directory.resolve("s.yaml"), "catalog: {restock-to: 0}");

    assertThat(
            imports(
                    "name,price,quantity,restock\nA,20,5,auto",
                    "--allow-oversell",
                    "--config=" + settings)
                .err())
        .contains("catalog.restock-to is 0");
  }

  @Test
  @DisplayName("A refused file shows each bad row in a line of its own, with its hidden characters")
  void badRowsAreShown() throws IOException {
    CliHarness.Result result =
        imports(HEADER + "Day\u200bpass,1,1\nB,,1\n\"C\nD\",1,1\n").exitedWith(ExitCode.USAGE);

    assertThat(result.err().lines().filter(line -> line.contains("f.csv:")))
        .satisfiesExactly(
            line -> assertThat(line).contains(":2: ", "Day\\u200bpass"),
            line -> assertThat(line).contains(":3: ", "the cell is empty"),
            line -> assertThat(line).contains(":4: ", "C\\u000aD"));
  }

  @ParameterizedTest
  @DisplayName("The import of a shop's export names what it leaves out, also with --columns")
  @ValueSource(strings = {"--timeout=60", "--columns=price=Regular price,quantity=Stock"})
  void leftOutProductsAreNamed(String option) throws IOException {
    CliHarness.Result result =
        imports(
            """
            Type,Name,Published,Stock,Regular price
            simple,Mug,1,5,8
            variable,Apron,1,,
            variation,Apron - Red,1,-3,15
            simple,Gift note,1,,1
            simple,Jug,-1,2,9
            """,
            option);

    assertThat(sent).containsExactly("add Mug 5", "add Apron - Red 0");
    assertThat(result.err())
        .contains("export of WooCommerce", "no stock figure: 'Gift note'", "published: 'Jug'")
        .contains("'Apron - Red' has -3")
        .doesNotContain("'Apron'");
  }

  @Test
  @DisplayName(
      "A price list leaves a retired product retired, also if no catalog answers this host")
  void retiredStaysRetired() throws IOException {
    has("Owl", 7, 0, true);
    String list = HEADER + "Owl,20,20\nKite,20,3\n";

    assertThat(imports(list).succeeded().err()).contains("stay retired", "'Owl'");
    assertThat(sent).containsExactly("add Kite 3");

    servers.get(1).close();
    assertThat(imports(list, "--timeout=2s").succeeded().err()).contains("stay retired", "'Owl'");
    assertThat(sent).containsExactly("add Kite 3");
  }

  @Test
  @DisplayName("Commands show the hidden characters of a name where they matter")
  void hiddenCharactersAreShown() {
    has("Day\u00a0pass", 5, 0, false);
    answer = List.of(new ChangedProduct("Bus\u00a0pass", PRICE, 0, 1, false));

    assertThat(cli.run("product", "add", "Bus\u00a0pass", "--price=20").err())
        .contains("'Bus\\u00a0pass'");
    assertThat(cli.run("product", "get", "Day pass").err())
        .contains("did you mean Day\\u00a0pass?");
  }
}
