package toystore.sell.cli.productfile;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.productfile.ProductCsv;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.Seller;
import toystore.sell.cli.setup.SetupWords;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** Imports into a fake store that has sold 8 of the 10 units of Barn, and 8 of 500 seats. */
class EditedEventTest {
  private static final String HEADER =
      "name,is_pool,price,quantity,uses,opens_at,closes_at,limit,queue\n";
  private static final List<PoolUse> USES = List.of(new PoolUse("Barn", 1));

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final Path file;
  private final CliHarness cli;
  @AutoClose final FakeServer frontEnd;
  @AutoClose private final FakeServer catalog;
  private volatile @Nullable String opens = "2020-06-01T10:00:00Z";
  private volatile @Nullable String closes;
  private volatile boolean seatIsRetired;
  private final List<Stock> others = new CopyOnWriteArrayList<>();

  EditedEventTest(@TempDir Path directory) throws IOException {
    file = directory.resolve("f.csv");
    cli = CliHarness.onFreePorts(directory);
    frontEnd = new FakeServer(cli.portBase + 3, this::answer);
    catalog =
        new FakeServer(
            cli.portBase + 1,
            _ ->
                Reply.ok(
                    new Stock.Report(
                        1, Stream.concat(stock().stream(), others.stream()).toList(), null)));
  }

  private List<Stock> stock() {
    return List.of(
        new Stock(
            "Barn",
            0,
            10,
            2,
            0,
            8,
            1,
            false,
            null,
            null,
            null,
            null,
            setup(true, List.of(), opens, closes)),
        new Stock(
            "Seat",
            2000,
            500,
            492,
            0,
            8,
            1,
            seatIsRetired,
            null,
            null,
            RestockPolicy.NEVER,
            null,
            setup(false, USES, null, null)));
  }

  private static SaleSetup setup(
      boolean pool, List<PoolUse> uses, @Nullable String opens, @Nullable String closes) {
    return new SaleSetup(
        pool,
        uses,
        opens == null ? null : SetupWords.ms(opens),
        closes == null ? null : SetupWords.ms(closes),
        true,
        false,
        pool,
        0,
        0,
        null,
        null,
        null,
        false);
  }

  private Reply answer(FakeServer.Request request) throws IOException {
    if (request.path().equals("/product-changes")) {
      for (JsonNode change : Json.tree(request.body()).get("changes")) {
        sent.add(
            "%s %s %s%s"
                .formatted(
                    change.get("action").asString(),
                    change.get("name").asString(),
                    change.path("quantity").asString(),
                    change.path("opens_at").asString())
                .strip());
      }
      return Reply.data(List.of());
    }
    if (request.path().equals("/seller")) {
      return Reply.data(new Seller(null, "UTC"));
    }
    var barn =
        new Pool(
            "Barn",
            2,
            0,
            8,
            0,
            opens,
            closes,
            SaleState.OPEN,
            true,
            0,
            0,
            1,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    var seat =
        new Product(
            "Seat",
            new Price(2000),
            2,
            0,
            8,
            RestockPolicy.NEVER,
            0,
            1,
            492L,
            1L,
            USES,
            null,
            null,
            SaleState.OPEN,
            null,
            null,
            null,
            null);
    return Reply.data(
        request.path().equals("/pools")
            ? List.of(barn)
            : seatIsRetired ? List.of() : List.of(seat));
  }

  /** A slash separates the rows, and the empty cells at their ends are left out. */
  private CliHarness.Result run(String command, String rows) throws IOException {
    StringBuilder text = new StringBuilder(HEADER);
    for (String row : rows.split("/", -1)) {
      text.append(row).append(",".repeat(9 - row.split(",", -1).length)).append('\n');
    }
    Files.writeString(file, text);
    sent.clear();
    return cli.runWithoutPauses((command + " " + file).split(" +", -1));
  }

  private CliHarness.Result imports(String rows, String options) throws IOException {
    return run("product import " + options, rows);
  }

  private void assertRefused(CliHarness.Result result, String... words) {
    assertThat(sent).isEmpty();
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("nothing was changed").contains(words);
  }

  @Test
  @DisplayName("A new price in the file of an event says nothing of the units that were sold since")
  void soldUnitsAreNoEdit() throws IOException {
    assertThat(imports("Barn,yes,,10,,2020-06-01T10:00Z,,,yes/Seat,no,22,500,Barn", "").err())
        .isEmpty();
    assertThat(sent).containsExactly("price Seat");
  }

  @Test
  @DisplayName("A larger hall gets the file's units in all, by the option that the import suggests")
  void largerHall() throws IOException {
    String rows = "Barn,yes,,12/Seat,no,20,500,Barn";
    assertThat(imports(rows, "").err())
        .contains("'Barn' has 10 in all, 8 of them sold, not the file's 12", "--set-totals")
        .doesNotContain("--set-quantities");

    assertThat(imports(rows, "--set-totals").out())
        .contains("'Barn' gets 12 units in all (so far 10): 8 sold, 4 free");
    assertThat(sent).containsExactly("restock Barn 2");
  }

  @Test
  @DisplayName("A hall that is smaller than its sales loses only its free units, with a warning")
  void smallerHall() throws IOException {
    assertThat(imports("Barn,yes,,5/Seat,no,20,500", "--set-totals").err())
        .contains("'Barn' has 8 sold or reserved, but the file has 5");
    assertThat(sent).containsExactly("adjust Barn -2");
  }

  @ParameterizedTest
  @DisplayName(
      "A smaller hall is refused without an option, also if it has room for the free units")
  @ValueSource(ints = {0, 1, 2, 5, 9})
  void smallerHallNeedsAnOption(int units) throws IOException {
    String rows = "Barn,yes,,%d,,2020-06-01T10:00Z,,,yes/Seat,no,22,500,Barn".formatted(units);
    assertRefused(
        imports(rows, ""),
        "'Barn' has 10 in all, 8 of them sold, but the file has only " + units,
        "--keep-quantities",
        "--set-totals --dry-run");

    assertThat(imports(rows, "--keep-quantities").succeeded().err()).isEmpty();
    assertThat(sent).containsExactly("price Seat");
  }

  @Test
  @DisplayName("A file that lets an open sale wait is refused, and names the command that pauses")
  void laterOpening() throws IOException {
    assertRefused(
        imports("Barn,yes,,10,,2098-06-01T10:00Z/Seat,no,22,500", ""),
        "empty its opens_at",
        "toyctl pool set Barn --opens-at 2098-06-01T10:00:00Z");
  }

  @Test
  @DisplayName("Totals are not set from the front end's number of sold units, which may lag")
  void totalsNeedTheCatalog() throws IOException {
    catalog.close();
    assertThat(imports("Barn,yes,,12", "--set-totals --timeout=1").err())
        .contains("no catalog answers");
    assertThat(sent).isEmpty();
  }

  @ParameterizedTest(name = "{2}")
  @DisplayName("A file that would oversell is refused until an option allows it")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Barn,yes,,12                      | --set-quantities | 'Barn' would have 20 units in all
          Barn,yes,,1                       | --set-quantities | 'Barn' would have 9 units in all
          Seat,no,20,500                    | --set-quantities | 'Seat' would have 508 units in all
          Loft,yes,,12/Seat,no,20,500,Loft  | ""               | 'Loft', which does not count the 8
          Seat,no,20,500,none               | ""               | it would leave the pool 'Barn'
          """)
  void oversellingNeedsAnOption(String rows, String option, String why) throws IOException {
    assertRefused(imports(rows, option), "f.csv:", why, "--allow-oversell");

    assertThat(imports(rows, option + " --dry-run").succeeded().err()).contains(why);
    assertThat(sent).isEmpty();

    assertThat(imports(rows, option + " --allow-oversell").exitCode()).isZero();
    assertThat(sent).isNotEmpty();
  }

  @ParameterizedTest(name = "{2}")
  @DisplayName(
      "A file that would reopen a closed or paused sale is refused until an option allows it")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                               | 2021-06-01T10:00:00Z | Barn,yes,,10,,,2099-06-01T10:00Z/Seat,no,22,500
                               | 2021-06-01T10:00:00Z | Barn,yes,,10,,,none
                               | 2021-06-01T10:00:00Z | Seat,no,20,500,none
          2098-06-01T10:00:00Z |                      | Barn,yes,,10,,2020-06-01T10:00Z
          2098-06-01T10:00:00Z |                      | Barn,yes,,10,,none
          """)
  void reopeningNeedsAnOption(@Nullable String opensAt, @Nullable String closesAt, String rows)
      throws IOException {
    opens = opensAt;
    closes = closesAt;
    assertRefused(imports(rows, ""), "f.csv:2: ", "--reopen");

    assertThat(imports(rows, "--reopen --allow-oversell").out()).contains("opens at once");
    assertThat(sent).isNotEmpty();
  }

  /** Adds a row of which 8 of 10 units are sold. */
  private void has(String name, RestockPolicy restock, @Nullable SaleSetup setup) {
    others.add(
        new Stock(
            name,
            setup != null && setup.pool() ? 0 : 100,
            10,
            2,
            0,
            8,
            1,
            false,
            null,
            null,
            restock,
            null,
            setup));
  }

  @Test
  @DisplayName("The count of a shelf needs no option, although the file has pools")
  void shelfBesideAnEvent() throws IOException {
    has("Kite", RestockPolicy.NEVER, null);

    assertThat(imports("Kite,no,1,40", "--set-quantities").exitCode()).isZero();
    assertThat(sent).containsExactly("restock Kite 38");
  }

  @Test
  @DisplayName("A pool that a restore has closed opens only with an option")
  void poolThatARestoreHasClosed() throws IOException {
    var closed =
        new SaleSetup(
            true, List.of(), null, null, true, true, false, 0, 0, null, null, null, false);
    has("Loft", RestockPolicy.NEVER, closed);

    assertRefused(imports("Loft,yes,,10,,,2099-06-01T10:00Z", ""), "'Loft' is closed", "--reopen");
    assertThat(imports("Loft,yes,,10", "").exitCode()).isZero();
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("A ticket with a sale time does not refill itself unnoticed")
  void timedTicketThatRefills() throws IOException {
    has("Tour", RestockPolicy.NEVER, setup(false, List.of(), opens, null));
    has("Talk", RestockPolicy.AUTO, setup(false, List.of(), opens, null));

    assertThat(imports("Talk,no,1,12", "--set-totals").err()).contains("has no total", "Talk");
    Files.writeString(file, "name,price,quantity,restock\nTour,1,10,auto\n");
    sent.clear();
    assertRefused(
        cli.runWithoutPauses("product", "import", file.toString()), "would refill itself");
  }

  @Test
  @DisplayName("A retired ticket returns only with an option, and without its sold units")
  void retiredTicket() throws IOException {
    seatIsRetired = true;
    assertThat(imports("Seat,no,22,500", "").succeeded().err()).contains("stay retired", "'Seat'");
    assertRefused(imports("Seat,no,22,500", "--reopen"), "508 units in all");

    assertThat(imports("Seat,no,22,500", "--reopen --set-totals").exitCode()).isZero();
    assertThat(sent).containsExactly("add Seat 492");
  }

  @Test
  @DisplayName("A closed sale that gets new times waits for its new opening")
  void newTimesOfAClosedSale() throws IOException {
    closes = "2021-06-01T10:00:00Z";
    assertThat(imports("Barn,yes,,10,,2098-06-01T10:00Z,2099-06-01T10:00Z", "--reopen").out())
        .containsPattern("'Barn' opens at 2098.* and closes at 2099.*so far: closed at 2021");
    assertThat(sent).containsExactly("set Barn 2098-06-01T10:00:00Z");
  }

  @Test
  @DisplayName("A product with sales takes more of its pool only with consent")
  void takingMoreNeedsConsent() throws IOException {
    String row = "Seat,no,20,500,Barn=2";

    assertThat(imports(row, "").exitedWith(ExitCode.USAGE).err())
        .contains("does not count the further 8");
    assertThat(sent).isEmpty();
    assertThat(imports(row, "--allow-oversell").out())
        .contains("'Seat' takes Barn=2 from now on (so far Barn=1)");
  }

  @ParameterizedTest(name = "{1}")
  @DisplayName("An import names what it does to a sale")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Loft,yes,,30                     | 'Loft' gets 30 units in all
          Loft,yes,,30,,2098-06-01T10:00Z  | 'Loft' opens at 2098
          Barn,yes,,10,,,2099-06-01T10:00Z | 'Barn' is open and closes at 2099
          Barn,yes,,10,,,2021-06-01T10:00Z | 'Barn' closes at once, and its waiting checkouts expire
          Barn,yes,,10,,,,,no              | 'Barn' loses its queue, and its waiting checkouts expire
          Barn,yes,,10,,,,4                | 'Barn' gets a limit of 4 for each customer (so far none)
          """)
  void consequencesAreNamed(String rows, String words) throws IOException {
    assertThat(imports(rows, "").out()).contains(words);
    assertThat(imports(rows, "--dry-run -o json").err()).contains(words);
  }

  @ParameterizedTest(name = "{1}")
  @DisplayName("A file gets a warning if nobody can buy a product of it")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Loft,yes,,30,,,,3/Box,no,9,5,Loft=4  | needs 4 units of 'Loft', whose limit for a customer is 3
          Loft,yes,,3/Box,no,9,5,Loft=4        | needs 4 units of 'Loft', which has 3 in all
          Loft,yes,,3/Box,no,9,0,Loft          | has no units of its own
          Loft,yes,,3,,,2098-06-01T10:00Z/Box,no,9,5,Loft,2099-06-01T10:00Z            | cannot open before 2099
          Loft,yes,,3,,2099-06-01T10:00Z/Box,no,9,5,Loft,,2098-06-01T10:00Z            | cannot open before 2099
          A,yes,,3,,,2098-06-01T10:00Z/B,yes,,3,,2099-06-01T10:00Z/Box,no,9,5,A + B    | cannot open before 2099
          Loft,yes,,3,,,2021-06-01T10:00Z/Box,no,9,5,Loft                              | is new, but closed at 2021
          """)
  void unbuyableProductIsNamed(String rows, String why) throws IOException {
    assertThat(imports(rows, "").err()).contains("nobody can buy", "'Box' " + why);
    assertThat(sent).isNotEmpty();
  }

  @Test
  @DisplayName(
      "A quantity that equals the free units changes nothing, and the import says what stays")
  void freeUnitsAreNoTotal() throws IOException {
    assertThat(imports("Barn,yes,,2", "--set-quantities").out())
        .contains("'Barn' keeps 10 units in all, 8 of them sold");
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("A dry run with semicolons has decimal commas in its prices")
  void dryRunWithSemicolons() throws IOException {
    assertThat(imports("Seat,no,22.05,500", "--dry-run -o semicolon").out())
        .contains("Seat;price;\"20,00\";\"22,05\"");
  }

  @Test
  @DisplayName("The file of a new store gets the same warning")
  void newStoreIsChecked() throws IOException {
    Files.writeString(
        file, HEADER + "Loft,yes,,3,,,,,\nBox,no,9,5,Loft=4,,,,\nStool,no,9,5,Loft=3,,,,\n");
    assertThat(Unbuyable.inNewStore(ProductCsv.read(file, UTC), UTC))
        .singleElement()
        .asString()
        .endsWith("'Box' needs 4 units of 'Loft', which has 3 in all");
  }
}
