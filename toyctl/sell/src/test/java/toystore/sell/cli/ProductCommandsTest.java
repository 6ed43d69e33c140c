package toystore.sell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.protocol.api.Price;
import toystore.protocol.api.Product;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.RestockPolicy;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeStore;
import toystore.toyctl.cli.FakeStoreFixture;
import toystore.toyctl.cluster.ExitCode;

/** Tests the commands for products, and what they share with others, on a {@link FakeStore}. */
class ProductCommandsTest extends FakeStoreFixture {
  @Test
  @DisplayName("If a front end is down, commands use the next one")
  void nextFrontEndIsUsedIfOneIsDown() throws IOException {
    CliHarness two = twoFrontEnds(null);

    two.succeeds("product", "get", "Tux");
    assertThat(two.run("buy", "Tux", "2").out()).contains("order 0: 2 Tux");
    two.succeeds("order", "get", "0");
  }

  @Test
  @DisplayName("A product that cannot refill as asked names the store's setting")
  void refillsThatAreOffAreExplained() throws IOException {
    Price price = Price.of(BigDecimal.ONE);
    serve(request ->
        request.path().equals(ApiPaths.PRODUCT_CHANGES)
            ? Reply.data(
                List.of(
                    Map.of(
                        "name", "Cap", "price", 1, "quantity", 2, "version", 1, "retired", false)))
            : Reply.data(
                new Product(
                    "Cap",
                    price,
                    2,
                    0,
                    0,
                    RestockPolicy.NEVER,
                    0,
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
                    null)));

    CliHarness.Result auto = cli.run("product", "set", "Cap", "--restock", "auto").succeeded();
    CliHarness.Result never = cli.run("product", "set", "Cap", "--restock", "never").succeeded();

    assertThat(auto.out() + auto.err()).contains("catalog.restock-to is 0");
    assertThat(never.out() + never.err()).contains("never restocked").doesNotContain("restock-to");
  }

  @ParameterizedTest
  @CsvSource({"Europe/Berlin, '09:00:00Z, which is 2099-01-01T10:00:00+01:00'", "UTC, 09:00:00Z"})
  @DisplayName("A purchase before the opening shows that time in the store's zone")
  void openingIsInTheStoresZone(String zone, String ending) throws IOException {
    String opening = "2099-01-01T09:00:00Z";
    serve(request ->
        request.method().equals("POST")
            ? Reply.refused(
                "the sale of 'Tux' opens at " + opening,
                new Refusal(Refusal.Reason.NOT_OPEN, null, null, null, opening, null, null, null))
            : Reply.data(new Seller(null, zone)));

    assertThat(cli.run("buy", "Tux", "1").exitedWith(ExitCode.FAILED).err())
        .contains(ending + "\n");
  }

  @Test
  @DisplayName("product list shows all products")
  void productsAreListed() {
    assertThat(cli.run("product", "list").out()).contains("Tux").contains("15.99").contains("100");
    assertThat(cli.run("product", "list", "-o", "json").json().at("/0/price").asDouble())
        .isEqualTo(15.99);
  }

  @Test
  @DisplayName("A product is found even if its name contains special characters")
  void productNameMayContainAnyCharacter() {
    CliHarness.Result result = cli.run("product", "get", "Käpt'n Blau/Bär", "-o", "json");

    assertThat(result.json().get("quantity").asLong()).isEqualTo(5);
    assertThat(result.json().get("version").asLong()).isEqualTo(17);
  }

  @Test
  @DisplayName("If a product or order does not exist, the command fails with the store's message")
  void missingProductOrOrderIsAFailure() {
    CliHarness.Result product = cli.run("product", "get", "Unicorn");
    CliHarness.Result order = cli.run("order", "get", "7");

    assertThat(product.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(product.err())
        .startsWith("toyctl: product Unicorn: product not found\n  try: toyctl product list ");
    assertThat(order.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(order.err()).contains("order not found");
  }

  @ParameterizedTest
  @DisplayName("For a mistyped product, the message suggests the product with a similar name")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          product,get,Tuxx          | Tux               | toyctl product get Tux
          product,get,tux           | Tux               | toyctl product get Tux
          product,retire,Tuxx       | Tux               | toyctl product get Tux
          buy,Tx,2                  | Tux               | toyctl buy Tux 2
          buy,Käptn Blau/Bär,1      | Käpt'n Blau/Bär   | toyctl buy 'Käpt'\\''n Blau/Bär' 1
          """)
  void mistypedProductIsSuggested(String command, String product, String hint) {
    assertThat(cli.run(command.split(",", -1)).exitedWith(ExitCode.FAILED).err())
        .contains("did you mean " + product + "?")
        .contains("try: " + hint);
  }

  @Test
  @DisplayName("A long history is printed while it is read, as one document with every change")
  void printsALongHistoryInParts() throws IOException {
    serve(request ->
        Reply.data(
            IntStream.range((int) request.parameter("after", -1) + 1, 3_000)
                .limit(request.parameter("limit", 0))
                .mapToObj(n -> Map.of("number", n, "name", n < 2_500 ? "Tux" : "Fox"))
                .toList()));

    String json = cli.run("product", "history", "-o", "json").out();

    assertThat(json.lines().count()).isOne();
    assertThat(json).endsWith("]\n");
    assertThat(Json.mapper().readTree(json).findValuesAsString("number"))
        .isEqualTo(IntStream.range(0, 3_000).mapToObj(String::valueOf).toList());
    assertThat(cli.run("product", "history", "Tux", "-o", "csv").out().lines()).hasSize(2_501);
    assertThat(cli.run("product", "history", "Owl", "-o", "json").out()).isEqualTo("[]\n");
  }

  @Test
  @DisplayName(
      "The CSV of a long history has the fields of all its rows, in the order of their appearance")
  void historyHasTheColumnsOfItsRows() throws IOException {
    AtomicInteger size = new AtomicInteger(2_001);
    serve(request -> {
      // After its end was read, the history grows by a change with another field.
      int after = (int) request.parameter("after", -1);
      List<Map<String, Object>> page = new ArrayList<>();
      for (int n = after + 1; n < size.get() && page.size() < request.parameter("limit", 0); n++) {
        page.add(new LinkedHashMap<>(Map.of("number", n)));
        page.getLast().put(n < 2_000 ? "version" : n == 2_000 ? "price" : "reason", 7);
      }
      if (after + page.size() == 2_000) {
        size.set(2_002);
      }
      return Reply.data(page);
    });

    assertThat(cli.run("product", "history", "-o", "csv").out().lines().toList())
        .startsWith("number,version,price", "0,7,")
        .endsWith("1999,7,", "2000,,7");
  }

  /** Serves a store that makes the first request for changes, and answers the others so. */
  private CliHarness.Result importOf300Products(Reply others, String... options)
      throws IOException {
    AtomicInteger requests = new AtomicInteger();
    serve(request ->
        !request.path().equals(ApiPaths.PRODUCT_CHANGES)
            ? store.handle(request)
            : switch (requests.incrementAndGet()) {
              case 1 -> Reply.problem(503, "not decided yet");
              case 2 -> Reply.data(List.of());
              default -> others;
            });
    String products =
        IntStream.range(0, 300)
            .mapToObj(i -> "Toy " + i + ",1.5,3\n")
            .collect(Collectors.joining());
    Path file =
        Files.writeString(directory.resolve("toys.csv"), "name,price,quantity\n" + products);
    return cli.run(
        Stream.concat(Stream.of("product", "import", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  @DisplayName("An import that fails in the middle says how many changes are made")
  void failedImportSaysWhatIsDone() throws IOException {
    CliHarness.Result result =
        importOf300Products(Reply.problem(409, "the catalog is full")).exitedWith(ExitCode.FAILED);

    assertThat(result.err())
        .contains(
            "import: the catalog is full; 200 of 300 changes are made; a repeated import makes"
                + " only those that are missing");
  }

  @Test
  @DisplayName("An import without an answer says which changes may be made")
  void undecidedImportSaysWhatMayBeDone() throws IOException {
    CliHarness.Result result =
        importOf300Products(Reply.problem(503, "not decided yet"), "--timeout", "4")
            .exitedWith(ExitCode.TIMED_OUT);

    assertThat(result.err())
        .contains("200 of 300 changes are made, the next 100 may be made; a repeated import");
  }

  @Test
  @DisplayName(
      "An import with a name that differs only in case from an existing one changes nothing")
  void importWithOtherCaseIsRefused() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("toys.csv"), "name,price,quantity\nOwl,1.5,3\ntux,1.5,3\n");

    assertThat(cli.run("product", "import", file.toString()).exitedWith(ExitCode.USAGE).err())
        .contains("'Tux'", "'tux'", "nothing was changed");
  }

  @ParameterizedTest
  @DisplayName("A command that the store cannot serve names what the store lacks")
  @ValueSource(
      strings = {
        "buy Tux 1",
        "buy Tux 1 --customer ann",
        "checkout create Tux 1",
        "product add Owl --price 1 --quantity 1",
        "product get Tux",
        "order get 0"
      })
  void whatTheStoreLacksIsNamed(String command) throws IOException {
    String reason = "the order replicas have no majority (2 of 3 do not answer)";
    serve(request ->
        request.path().equals("/cluster")
            ? Reply.data(Map.of("verdict", Map.of("can_buy", false, "reason", reason)))
            : Reply.problem(503, "try again"));

    CliHarness.Result result = cli.run((command + " --timeout 1").split(" ", -1));

    assertThat(result.exitCode()).isIn(ExitCode.TIMED_OUT, ExitCode.FAILED);
    assertThat(result.err()).containsOnlyOnce("; " + reason);
  }

  @Test
  @DisplayName("For a malformed answer, an error message without a stack trace is printed")
  void malformedAnswerIsAFailure() throws IOException {
    serve(_ -> Reply.ok(List.of("something", "else")));

    assertThat(cli.run("product", "list").exitedWith(ExitCode.FAILED).err())
        .startsWith("toyctl: products: the answer does not conform to the API of the store");
  }

  @Test
  @DisplayName("An argument that would arrive changed is a usage error, and nothing is sent")
  void argumentsAreNeverChanged() throws IOException {
    AtomicInteger sent = new AtomicInteger();
    serve(request -> {
      sent.addAndGet(request.path().equals("/status") ? 0 : 1);
      return store.handle(request);
    });
    Map.of(
            List.of("buy", "Tux", "1", "--key", "k "), "begin or end with a space",
            // A JVM decodes the byte of an accented letter of Latin-1 in this way.
            List.of("buy", "Tux", "1", "--customer", "b\ufffdr"), "not valid UTF-8",
            List.of("product", "get", ""), "must not be empty",
            List.of("checkout", "confirm", ""), "must not be empty")
        .forEach((command, reason) -> {
          CliHarness.Result refused = cli.run(command.toArray(String[]::new));
          assertThat(refused.err()).contains(reason);
          assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
        });
    assertThat(sent).hasValue(0);
  }
}
