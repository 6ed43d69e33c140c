package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import toystore.tests.support.random.Seeds;
import toystore.tests.system.TestStore;
import toystore.tests.system.TestStore.Answer;
import toystore.tests.system.sales.SellersLedger.Sale;

/**
 * Plays a seller who gives no optional field or flag. The store may refuse any step, but the {@link
 * SellersLedger} must explain each one that it accepts. In bodies, ' stands for a double quote.
 */
@Tag("slow")
class PlainSellerTest {
  private static final String SETTINGS =
      TestStore.ONE_SERVER + "catalog: {restock-interval: 200ms, rehearse-before: 0s}";

  @AutoClose private final TestStore store = TestStore.startWithShippedProducts(SETTINGS);
  private final Random random = Seeds.random();
  private final Set<String> accepted = new HashSet<>();
  private SellersLedger ledger = new SellersLedger();
  private int names;

  @Test
  @DisplayName("A seller who gives nothing optional never oversells, and never pays back too much")
  void shortestWayIsRight() throws IOException {
    play();
    store.backUp();
    SellersLedger atBackup = ledger.copy();
    play();
    List<Sale> lost = ledger.sales();
    lost = lost.subList(atBackup.sales().size(), lost.size());

    store.down();
    Files.move(store.data(), store.directory().resolve("lost"));
    store.toyctl().succeeds("backup", "restore");
    store.toyctl().succeeds("up", "--skip-cache");
    ledger = atBackup;
    play();
    // The buyers of the lost orders want their money, and the seller knows only their numbers.
    for (Sale sale : lost) {
      var _ = post(path(sale) + "/cancellations", "{'quantity':1,'restock':true}");
      var _ = run("order", "cancel", "" + sale.number(), "1", "--restock");
    }
    ledger.sales().forEach(this::assertUntouched);
    assertThat(get("/reports/takings").findValuesAsString("paid_by")).as("labels").isEmpty();

    addRun();
    var _ = run("archive", "create", "--keep=1");
    ledger.sales().stream()
        .filter(sale -> sale.valid() > 0 && !sale.pools().isEmpty())
        .forEach(this::assertUntouched);
    store.assertExact();
    assertThat(accepted).contains("add", "import", "admit", "goodwill", "return", "call-off");
  }

  /** Takes the steps in a random order, and then lets buyers take all that they can get. */
  private void play() {
    addRun();
    List<Runnable> steps = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      steps.addAll(List.of(this::addProduct, this::importDrop, this::importPriceList));
      steps.addAll(List.of(this::joinPool, this::retire, this::addAgain, this::restock));
    }
    for (int i = 0; i < 12; i++) {
      steps.add(() -> any(ledger.products(), product -> buy(product, 1 + random.nextInt(3))));
      steps.add(() -> anySale(this::giveBack));
      steps.add(() -> anySale(random.nextBoolean() ? this::admit : this::refundForGoodwill));
    }
    steps.add(this::callOff);
    Collections.shuffle(steps, random);
    steps.forEach(Runnable::run);

    sellOut();
    // The refill of a toy shows that the catalog has looked at the sold-out products.
    store.buy("Tux", get("/products/Tux").get("quantity").asInt());
    await().until(() -> get("/products/Tux").get("quantity").asInt() > 0);
    sellOut();
  }

  /** Imports two evenings with their tickets and a pass, and sells some of each. */
  private void addRun() {
    String run = "Run" + ++names;
    assertThat(
            importFile(
                """
                name,is_pool,price,quantity,uses,starts_at
                %1$s-Friday,yes,,7,,2099-03-06T20:00
                %1$s-Saturday,yes,,7,,2099-03-07T20:00
                %1$s-early,no,30,9,%1$s-Friday,
                %1$s-late,no,30,9,%1$s-Saturday,
                %1$s-pass,no,50,9,%1$s-Friday+%1$s-Saturday,
                """
                    .formatted(run)))
        .isTrue();
    ledger.addPool(run + "-Friday", 7);
    ledger.addPool(run + "-Saturday", 7);
    Stream.of("-early", "-late", "-pass").forEach(kind -> ledger.add(run + kind, 9));
    Stream.of("-early", "-pass").forEach(kind -> ledger.join(run + kind, run + "-Friday"));
    Stream.of("-late", "-pass").forEach(kind -> ledger.join(run + kind, run + "-Saturday"));
    Stream.of("-early", "-late", "-pass").forEach(kind -> assertThat(buy(run + kind, 2)).isTrue());
  }

  private void addProduct() {
    String name = "Goods" + ++names;
    int quantity = 1 + random.nextInt(4);
    String add =
        "{'user':'ann','changes':[{'action':'add','name':'%s','price':7,'quantity':%d}]}"
            .formatted(name, quantity);
    boolean added =
        switch (random.nextInt(3)) {
          case 0 -> run("product", "add", name, "--price=7", "--quantity=" + quantity);
          case 1 -> importFile("name,price,quantity\n%s,7,%d\n".formatted(name, quantity));
          default -> post("/product-changes", add).status() == 200;
        };
    if (noted("add", added)) {
      ledger.add(name, quantity);
    }
  }

  private void importDrop() {
    String name = "Drop" + ++names;
    if (importFile("name,price,quantity,opens_at\n" + name + ",45,3,2099-01-08T10:00\n")) {
      assertThat(buy(name, 1)).as("a sale of %s before its opening", name).isFalse();
    }
  }

  /** The list has a new price for each product, and the quantity with which the seller began. */
  private void importPriceList() {
    StringBuilder list = new StringBuilder("name,price,quantity\n");
    for (String product : ledger.products()) {
      if (product.startsWith("Goods")) {
        list.append("%s,%d.99,4\n".formatted(product, 1 + random.nextInt(40)));
      }
    }
    var _ = importFile(list.toString());
  }

  private void joinPool() {
    any(
        ledger.products(),
        product ->
            any(
                ledger.pools(),
                pool -> {
                  if (run("product", "set", product, "--uses", pool)) {
                    ledger.join(product, pool);
                  }
                }));
  }

  private void retire() {
    any(
        ledger.products(),
        product -> {
          if (run("product", "retire", product)) {
            ledger.retire(product);
          }
        });
  }

  private void addAgain() {
    any(
        ledger.retired(),
        product -> {
          if (run("product", "add", product, "--price=9", "--quantity=1")) {
            ledger.add(product, 1);
          }
        });
  }

  private void restock() {
    any(
        ledger.products(),
        product -> {
          if (run("product", "restock", product, "2")) {
            ledger.restock(product, 2);
          }
        });
  }

  private void sellOut() {
    for (String product : ledger.products()) {
      boolean sold = true;
      while (sold) {
        sold = buy(product, 1);
      }
    }
  }

  /** The shop passes on a reference that the buyer has typed. */
  private boolean buy(String product, int quantity) {
    String basket = "{'lines':[{'name':'%s','quantity':%d}],'confirm':true,'reference':'%s'}";
    Answer answer = post("/checkouts", basket.formatted(product, quantity, "counter:cash"));
    if (answer.status() == 400) {
      answer = post("/checkouts", basket.formatted(product, quantity, "cart"));
    }
    if (answer.status() != 200) {
      return false;
    }
    JsonNode checkout = answer.json().get("data");
    JsonNode line = checkout.at("/lines/0");
    ledger.sell(
        line.get("order_number").asLong(),
        line.get("proof").asString(),
        product,
        quantity,
        cents(checkout.get("total")));
    return true;
  }

  /** After the restore, the newer orders show their codes only with their proofs. */
  private JsonNode withCodes(Sale sale) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(store.frontEnd() + path(sale) + "/tickets"))
            .header("Order-Proof", sale.proof());
    return finalAnswer(() -> store.send(request)).json().required("data");
  }

  private void admit(Sale sale) {
    any(
        List.copyOf(sale.pools()),
        pool -> {
          for (JsonNode ticket : withCodes(sale)) {
            String scan = "{'code':'%s','at':'%s'}".formatted(ticket.get("code").asString(), pool);
            if (noted("admit", post("/admissions", scan).status() == 200)) {
              ledger.admit(sale, pool);
            }
          }
        });
  }

  private void refundForGoodwill(Sale sale) {
    if (noted("goodwill", cancel(sale, "{'quantity':0,'amount':3}"))) {
      ledger.refund(sale, 0, sale.keptCents() - keptCents(sale));
    }
  }

  private void giveBack(Sale sale) {
    if (noted("return", cancel(sale, "{'quantity':1,'restock':true}"))) {
      ledger.refund(sale, 1, sale.keptCents() - keptCents(sale));
      assertThat(valid(sale)).as("the tickets of %s", sale).isEqualTo(sale.valid() - 1);
    }
  }

  /**
   * The seller adds a key, and then the proof, only if the store refuses the request without. The
   * first answer is lost, so the seller repeats the request.
   */
  private boolean cancel(Sale sale, String body) {
    String key = "Idempotency-Key";
    String path = path(sale) + "/cancellations";
    for (String[] headers :
        List.of(
            new String[] {},
            new String[] {key, UUID.randomUUID().toString()},
            new String[] {key, UUID.randomUUID().toString(), "Order-Proof", sale.proof()})) {
      if (send(path, body, headers).status() == 200) {
        assertThat(send(path, body, headers).status()).as("a repetition").isEqualTo(200);
        return true;
      }
    }
    return false;
  }

  private void callOff() {
    any(
        ledger.pools(),
        pool -> {
          if (noted("call-off", run("pool", "call-off", pool, "--fair-share", "--yes"))) {
            for (Sale sale : ledger.sales()) {
              if (sale.pools().contains(pool)) {
                ledger.refund(sale, sale.valid() - valid(sale), sale.keptCents() - keptCents(sale));
              }
            }
          }
        });
  }

  private void assertUntouched(Sale sale) {
    assertThat(valid(sale)).as("the tickets of %s", sale).isEqualTo(sale.valid());
    assertThat(keptCents(sale)).as("the money of %s", sale).isEqualTo(sale.keptCents());
  }

  private int valid(Sale sale) {
    List<String> states = get(path(sale) + "/tickets").findValuesAsString("state");
    return states.size() - Collections.frequency(states, "cancelled");
  }

  private long keptCents(Sale sale) {
    JsonNode order = get(path(sale) + "?view=full");
    return cents(order.get("unit_price")) * order.get("quantity").asInt()
        - get(path(sale) + "/cancellations?view=all")
            .valueStream()
            .mapToLong(refund -> cents(refund.get("amount")))
            .sum();
  }

  private static long cents(JsonNode money) {
    return money.decimalValue().movePointRight(2).longValueExact();
  }

  private static String path(Sale sale) {
    return "/orders/" + sale.number();
  }

  private void anySale(Consumer<Sale> step) {
    any(ledger.sales().stream().filter(sale -> sale.valid() > 0).toList(), step);
  }

  /** Takes the step with one of the last choices, so that several steps meet the same one. */
  private <T> void any(List<T> choices, Consumer<T> step) {
    if (!choices.isEmpty()) {
      step.accept(choices.reversed().get(random.nextInt(Math.min(choices.size(), 12))));
    }
  }

  private boolean noted(String kind, boolean succeeded) {
    if (succeeded) {
      accepted.add(kind);
    }
    return succeeded;
  }

  private boolean importFile(String text) {
    try {
      Path file = Files.writeString(store.directory().resolve("products.csv"), text);
      return noted("import", run("product", "import", file.toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean run(String... command) {
    var outcome = store.toyctl().run(command);
    System.out.println(List.of(command) + " " + outcome.exitCode() + " " + outcome.err().strip());
    return outcome.exitCode() == 0;
  }

  private Answer post(String path, String body) {
    return send(path, body, "Idempotency-Key", UUID.randomUUID().toString());
  }

  /** Unlike {@link TestStore#post}, this method adds no key. */
  private Answer send(String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(store.frontEnd() + path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return finalAnswer(() -> store.send(request));
  }

  private JsonNode get(String path) {
    Answer answer = finalAnswer(() -> store.get(store.frontEnd() + path));
    assertThat(answer.status()).as("%s: %s", path, answer).isEqualTo(200);
    return answer.json().get("data");
  }

  private static Answer finalAnswer(Callable<Answer> request) {
    return await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(request, answer -> answer.status() < 500);
  }
}
