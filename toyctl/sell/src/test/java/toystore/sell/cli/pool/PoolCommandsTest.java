package toystore.sell.cli.pool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ShortProduct;
import toystore.protocol.api.AdmissionCount;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Pool;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.SaleState;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** What the commands for pools, sale times and queues send to a fake front end, and print. */
class PoolCommandsTest {
  private static final String NINE = "2030-01-31T09:00:00Z";
  private static final String SEED = "ab".repeat(32);
  private static final Price PRICE = new Price(3950);
  private static final Pool HALL =
      new Pool(
          "Hall",
          3,
          0,
          4,
          6,
          NINE,
          null,
          SaleState.UPCOMING,
          true,
          0,
          2,
          9,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null);
  private static final Pool GALA =
      new Pool(
          "Gala",
          3,
          0,
          4,
          0,
          null,
          null,
          SaleState.OPEN,
          false,
          0,
          0,
          9,
          null,
          null,
          NINE,
          null,
          true,
          null,
          null,
          null);
  private static final Product ADULT =
      new Product(
          "Adult",
          PRICE,
          3,
          0,
          4,
          RestockPolicy.NEVER,
          0,
          14,
          96L,
          5L,
          List.of(new PoolUse("Hall", 1)),
          null,
          null,
          SaleState.UPCOMING,
          null,
          null,
          null,
          null);

  @TempDir private Path directory = Path.of("");
  private final List<JsonNode> sent = new CopyOnWriteArrayList<>();
  private final List<FeedEvent> feed = new CopyOnWriteArrayList<>();
  private String now = "2020-01-31T09:00:00Z";
  private final Queue<Pool> lagging = new ConcurrentLinkedQueue<>();
  private volatile Product adult = ADULT;
  private volatile long admitted;
  private volatile int statusOfFirstOrder = 404;

  private Reply answer(FakeServer.Request request) throws IOException {
    if (request.path().equals("/seller")) {
      return Reply.data(new Seller(null, "Asia/Tokyo"));
    }
    if (request.method().equals("POST")) {
      sent.add(Json.tree(request.body()));
    }
    return switch (request.path()) {
      case "/pools" -> Reply.data(List.of(Objects.requireNonNullElse(lagging.poll(), HALL)));
      case "/pools/Hall" -> Reply.data(HALL);
      case "/pools/Gala" -> Reply.data(GALA);
      case "/admissions" -> Reply.data(new AdmissionCount("Gala", admitted, admitted));
      case "/products" ->
          Reply.data(
              request.query().contains("view=full")
                  ? List.of(adult)
                  : List.of(new ShortProduct("Adult", PRICE, 3)));
      case "/products/Adult" -> Reply.data(adult);
      case "/product-changes" ->
          Reply.data(
              List.of(new ChangedProduct("Hall", new Price(0), 3, 1, false, null, null, true)));
      case "/checkouts" ->
          new Reply(
              409,
              Map.of(
                  "error",
                  Map.of("code", 409, "message", "others wait", "reason", "others_waiting")),
              Map.of());
      case "/orders/0" -> Reply.problem(statusOfFirstOrder, "no such order");
      case "/events" ->
          new Reply(
              200,
              Map.of("data", request.query().contains("after=") ? List.of() : feed),
              Map.of("Link", "</events?after=end>"));
      default -> Reply.problem(404, "not found");
    };
  }

  private CliHarness.Result run(String command) throws IOException {
    return CliHarness.runAgainst(this::answer, directory, command);
  }

  @Test
  @DisplayName(
      "A time without an offset is in the store's zone, is sent in UTC, and is printed with its offset")
  void localTimeIsPrintedBack() throws IOException {
    String local = "2030-01-31T18:00:00+09:00";
    assertThat(
            run("pool add Hall --quantity 3 --no-queue --opens-at " + local.substring(0, 16)).out())
        .contains("pool Hall: 3 free", "opens_at " + local);
    assertThat(sent.getFirst().at("/changes/0"))
        .isEqualTo(
            Json.mapper()
                .valueToTree(
                    Map.of(
                        "action",
                        "add-pool",
                        "name",
                        "Hall",
                        "quantity",
                        3,
                        "queue",
                        false,
                        "opens_at",
                        NINE)));
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("A wrong command changes nothing, and says why")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pool retire Adult                      | no pool has this name
          product set Adult --uses Hal           | did you mean Hall?
          product set Adult --uses Hall=x        | uses must be like
          pool set Hall --queue --no-queue       | cannot be combined
          pool set Hall                          | no option says what to set
          pool set Hall --closes-at 1/2/2030     | is not a time like
          """)
  void wrongCommandIsRefused(String command, String why) throws IOException {
    CliHarness.Result result = run(command);
    assertThat(result.err()).contains(why, "try: ");
    assertThat(result.exitCode()).isNotZero();
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("An export has the pools and the own stock, and importing it changes nothing")
  void exportReturnsUnchanged() throws IOException {
    String text = run("product export").out();
    assertThat(text.lines())
        .containsExactly(
            "name,price,quantity,restock,limit,is_pool,uses,opens_at,closes_at,queue,pace",
            "Hall,,3,,6,yes,," + NINE + ",none,yes,0",
            "Adult,39.50,96,never,0,no,Hall=1,none,none,,");
    CliHarness.Result again =
        run("product import " + Files.writeString(directory.resolve("f"), text));
    assertThat(again.out() + again.err())
        .isEqualTo("0 products added, 0 prices changed, 1 pool unchanged, 1 product unchanged\n");
    String semicolons = run("product export -o semicolon").out();
    assertThat(semicolons).startsWith("\ufeffname;price;").contains("\nAdult;39,50;96;never;0;no;");
    assertThat(run("product import " + Files.writeString(directory.resolve("f"), semicolons)))
        .isEqualTo(again);
    assertThat(sent).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @Tag("slow")
  @DisplayName("A command warns if nobody can buy a product under the settings that it leaves")
  @ValueSource(
      strings = {
        "pool set Hall --limit 6",
        "pool add Hall --quantity 3",
        "pool adjust Hall -1",
        "product set Adult --uses Hall=7",
        "product add Adult --price 1 --quantity 5 --uses Hall=7"
      })
  void unbuyableProductIsNamed(String command) throws IOException {
    assertThat(run(command).err()).doesNotContain("nobody can buy");
    var uses = List.of(new PoolUse("Hall", 7));
    adult =
        new Product(
            "Adult",
            PRICE,
            0,
            0,
            0,
            RestockPolicy.NEVER,
            0,
            1,
            5L,
            1L,
            uses,
            null,
            null,
            SaleState.UPCOMING,
            null,
            null,
            null,
            null);
    assertThat(run(command).err())
        .contains(
            "nobody can buy", "'Adult' needs 7 units of 'Hall', whose limit for a customer is 6");
  }

  @Test
  @DisplayName("A new beginning warns of the tickets that are admitted, and says what helps")
  void postponementNamesAdmittedTickets() throws IOException {
    String postpone = "pool set Gala --starts-at 2030-02-07T09:00Z";
    assertThat(run(postpone).err()).isEmpty();
    admitted = 2;
    assertThat(run(postpone).err()).contains("already admitted 2 tickets", "--undo --at Gala");
    assertThat(run("pool set Gala --starts-at " + NINE).err()).isEmpty();
  }

  @Test
  @DisplayName("A pool that sells out as it opens is not taken for one without units")
  void laggingSalesCauseNoWarning() throws IOException {
    lagging.add(
        new Pool(
            "Hall",
            0,
            0,
            0,
            6,
            NINE,
            null,
            SaleState.OPEN,
            true,
            0,
            2,
            9,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null));
    assertThat(run("pool set Hall --opens-at now").err()).isEmpty();
    assertThat(lagging).isEmpty();
  }

  @Test
  @DisplayName("People see the state and pools of a product, and programs only if they ask")
  void listShowsTerms() throws IOException {
    assertThat(run("product list").out()).containsPattern("Adult +39.50 +3 +upcoming +Hall=1");
    assertThat(run("product list -o csv").out()).isEqualTo("name,price,quantity\nAdult,39.50,3\n");
    assertThat(run("product list --full -o json").json().at("/0/own_version").asInt()).isEqualTo(5);
  }

  @Test
  @DisplayName("A basket that others keep out gets the hint to wait, and --wait is sent")
  void refusalHasAHint() throws IOException {
    assertThat(run("checkout create Adult 1").err()).contains("others wait", "--wait joins");
    var _ = run("checkout create Adult 1 --customer c --wait");
    assertThat(sent).extracting(body -> body.has("wait")).containsExactly(false, true);
  }

  private void event(String type, String id) {
    var lines = List.of(new Checkout.Line("Adult", 1, PRICE, null, null));
    feed.add(
        new FeedEvent(
            "e" + feed.size(),
            "checkout." + type,
            new Checkout(
                id,
                Checkout.State.WAITING,
                id,
                null,
                null,
                PRICE.amount(),
                lines,
                null,
                null,
                null),
            now));
  }

  @Test
  @DisplayName("pool draw has an exit code for a cut feed, and one for a wrong turn")
  void drawHasExitCodes() throws IOException {
    event("waiting", "a");
    event("waiting", "b");
    assertThat(run("pool draw Hall").exitCode()).isZero();
    statusOfFirstOrder = 410;
    assertThat(run("pool draw Hall").exitedWith(ExitCode.STATE_UNKNOWN).out())
        .contains("archiving has cut");
    event("reserved", "b");
    assertThat(run("pool draw Hall").exitedWith(ExitCode.VERIFICATION_FAILED).out())
        .contains("checkout b had its turn before checkout a");
  }

  private void draw(int entries) {
    feed.add(
        new FeedEvent(
            "e" + feed.size(),
            "pool.drawn",
            new Draw("Hall", SEED, entries),
            "2020-01-31T09:00:00Z"));
  }

  @Test
  @DisplayName("pool draw says how many turns a draw has decided, and what it cannot show")
  void drawClaimsOnlyDrawnTurns() throws IOException {
    event("waiting", "a");
    event("reserved", "a");
    assertThat(run("pool draw Hall -o json").out()).contains("no_draw");
    assertThat(run("pool draw Hall").out()).contains("there was no draw");
    feed.clear();
    event("waiting", "a");
    draw(1);
    assertThat(run("pool draw Hall").out()).endsWith("nobody has had a turn\n");
    event("reserved", "a");
    assertThat(run("pool draw Hall").out())
        .contains("can draw again", "only for the pool's present opens_at")
        .endsWith("the turns followed the draw\n");
    event("waiting", "late");
    event("reserved", "late");
    assertThat(run("pool draw Hall").out())
        .endsWith("1 turn followed the draw; 1 without a draw followed the sequence of entry\n");
  }

  @Test
  @DisplayName("pool draw names the entries that stood before a draw, and exits with a finding")
  void drawNamesEarlierEntries() throws IOException {
    event("waiting", "friend");
    event("waiting", "a");
    draw(1);
    event("reserved", "friend");
    assertThat(run("pool draw Hall").exitedWith(ExitCode.VERIFICATION_FAILED).out())
        .contains("checkout friend stood before draw 1, and had its turn")
        .doesNotContain("followed the draw");
  }

  @Test
  @DisplayName("pool draw doubts a turn without a draw for somebody who came before the opening")
  void drawMissesTheDrawOfAnOpening() throws IOException {
    draw(0);
    event("waiting", "first");
    now = "2030-01-31T09:00:01Z";
    event("reserved", "first");
    assertThat(run("pool draw Hall").exitedWith(ExitCode.STATE_UNKNOWN).out())
        .contains("checkout first entered before the opening at " + NINE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "json", "csv"})
  @DisplayName("pool draw --lots has no checkout's id, not even in a finding")
  void lotsCanBePublished(String format) throws Exception {
    List.of("secret-friend", "secret-a", "secret-b").forEach(id -> event("waiting", id));
    draw(2);
    List.of("secret-a", "secret-outsider").forEach(id -> event("reserved", id));

    CliHarness.Result result = run("pool draw Hall --lots -o " + format);

    List<String> lots = Stream.of("a", "b").map(id -> sha256(SEED + ":secret-" + id)).toList();
    assertThat(result.out() + result.err())
        .doesNotContain("secret-")
        .contains(SEED)
        .containsSubsequence(
            sha256(":secret-friend"), Collections.min(lots), Collections.max(lots));
    assertThat(result.exitCode()).isEqualTo(ExitCode.VERIFICATION_FAILED);
    assertThat(run("pool draw Hall --places -o " + format).err()).contains("secrets", "--lots");
    assertThat(run("pool draw Hall --places --lots").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}
