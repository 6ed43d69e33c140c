package toystore.tests.system.rescues;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import toystore.client.StoreException;
import toystore.client.Tickets;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.ExchangeRequest;
import toystore.protocol.api.RefundRequest;
import toystore.tests.support.programs.Programs;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlProcess;

/**
 * Sells while the store is rolled back again and again, and keeps its own book of all sales. Each
 * lost sale must have been on a list, or within a time of which the operator was told.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class TimeTravelTest {
  private static final Pattern SUGGESTED = Pattern.compile("backup restore (\\d{8}-\\S+)");
  private static final Pattern KEPT_UNTIL = Pattern.compile("no sales(?: after ([^;]+))?;");

  private record Sale(String customer, String checkout, long order, String proof, long soldMs) {}

  /** A shop's request about a sale, which it repeats with the same key. */
  private record Request(Sale sale, boolean exchanges) {}

  private final long seed = Long.getLong("seed", System.nanoTime());
  private final Random random = new Random(seed);
  private final TestStore store = TestStore.startWithSettings(TestStore.ONE_SERVER, "Tux");
  private final ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1));
  private final long begunMs = System.currentTimeMillis();

  private final List<Sale> sales = new ArrayList<>();
  private final List<Request> requests = new ArrayList<>();
  private final List<Path> oldCopies = new ArrayList<>();
  private final Set<Sale> copied = new HashSet<>();
  private final Set<String> listed = new HashSet<>();
  private List<Sale> live = new ArrayList<>();
  private long startedMs = begunMs;
  private boolean hasRestored;
  private @Nullable Process follower;

  @AfterEach
  void stop() throws InterruptedException {
    if (follower != null) {
      follower.destroyForcibly().waitFor();
    }
    client.close();
    store.close();
  }

  @Test
  @Tag("slow")
  @DisplayName("After an old copy and a restore, the operator knows each lost sale")
  void fewRounds() throws Exception {
    play(2);
  }

  @Test
  @LongSuite.Backups
  @DisplayName("After many old copies and restores, the operator knows each lost sale")
  void manyRounds() throws Exception {
    play(6 * Integer.getInteger("repetitions", 1));
  }

  private void play(int rounds) throws Exception {
    System.out.println("TimeTravelTest: -Dseed=" + seed);
    store.toyctl().succeeds("pool", "add", "Hall", "--quantity=10000");
    for (String product : List.of("Seat", "Box")) {
      store
          .toyctl()
          .succeeds("product", "add", product, "--price=20", "--quantity=10000", "--uses=Hall");
    }
    follow();
    copyRunningStore();
    for (int round = 0; round < rounds; round++) {
      work();
      // The first rounds make sure that each run has both ways back, and a copy after a restore.
      if (round == 0 || round == 2 || (round > 2 && random.nextInt(3) == 0)) {
        returnToOldCopy();
      } else {
        restore();
      }
      repeatRequests();
    }
    store.assertExact();
  }

  private void work() throws Exception {
    sell();
    send(new Request(live.getLast(), false));
    send(new Request(live.getLast(), true));
    awaitCopy();
    for (int step = random.nextInt(4, 9); step > 0; step--) {
      switch (random.nextInt(7)) {
        case 0 -> send(new Request(live.get(random.nextInt(live.size())), random.nextBoolean()));
        case 1 -> {
          if (follower == null) {
            follow();
          } else {
            endFollower();
          }
        }
        default -> sell();
      }
    }
  }

  private void sell() throws InterruptedException {
    String customer = "buyer-" + sales.size();
    Basket basket = Basket.of(new Basket.Line("Seat", 2)).forCustomer(customer).confirmedAtOnce();
    Checkout made = client.sales().create(basket, customer);
    Checkout.Line line = made.lines().getFirst();
    var sale =
        new Sale(
            customer,
            made.id(),
            requireNonNull(line.orderNumber()),
            requireNonNull(line.proof()),
            System.currentTimeMillis());
    sales.add(sale);
    live.add(sale);
  }

  /** A refund takes the first ticket of an order, and an exchange the second one. */
  private void send(Request request) throws InterruptedException {
    Sale sale = request.sale();
    Tickets tickets = client.sales().tickets();
    String key = sale.customer() + "-" + request.exchanges();
    if (!requests.contains(request)) {
      requests.add(request);
    }
    try {
      if (request.exchanges()) {
        tickets.exchange(
            sale.order(),
            sale.proof(),
            ExchangeRequest.of(List.of(2), new Basket.Line("Box", 1)),
            key);
      } else {
        tickets.refund(sale.order(), sale.proof(), RefundRequest.ofUnits(List.of(1), true), key);
      }
      assertThat(live).as("the request of %s has hit another buyer's order", sale).contains(sale);
    } catch (StoreException e) {
      assertThat(live).as("%s is refused: %s", request, e.getMessage()).doesNotContain(sale);
    }
  }

  /** New buyers get the numbers of the lost orders first. */
  private void repeatRequests() throws InterruptedException {
    long highest =
        requests.stream().mapToLong(request -> request.sale().order()).max().orElseThrow();
    do {
      sell();
    } while (live.getLast().order() < highest);
    if (!hasRestored) {
      Tickets tickets = client.sales().tickets();
      assertThatExceptionOfType(StoreException.class)
          .as("a write without a proof after an accepted loss")
          .isThrownBy(() -> tickets.replace(live.getLast().order(), null, 1, "unproven"))
          .returns(428, StoreException::status);
    }
    for (Request request : List.copyOf(requests)) {
      send(request);
    }
  }

  private void follow() throws Exception {
    follower =
        new ToyctlProcess(store.toyctl().globalOptions().toArray(String[]::new))
            .start(store.directory().resolve("follower.log"), "backup", "follow", "--every=100ms");
    awaitCopy();
  }

  private void awaitCopy() {
    long askedMs = System.currentTimeMillis();
    await("the copy").until(() -> LostServerTest.reportedMs(store.data()) > askedMs);
    copied.addAll(live);
  }

  /** A follower that is stopped copies once more, and one that is killed does not. */
  private void endFollower() throws InterruptedException {
    if (follower != null) {
      boolean killed = random.nextBoolean();
      if (killed) {
        follower.destroyForcibly().waitFor();
      } else {
        follower.destroy();
        assertThat(follower.waitFor()).isEqualTo(143);
        copied.addAll(live);
      }
      follower = null;
    }
  }

  /** Like the snapshot of a virtual machine. */
  private void copyRunningStore() throws Exception {
    Path copy = store.directory().resolve("snapshot");
    long[] pids = {store.status("order-1").get("pid").asLong(), requireNonNull(follower).pid()};
    LongStream.of(pids).forEach(pid -> TestStore.signal(pid, "STOP"));
    try {
      Programs.run("cp", "-a", store.data().toString(), copy.toString());
    } finally {
      LongStream.of(pids).forEach(pid -> TestStore.signal(pid, "CONT"));
    }
    oldCopies.add(copy);
  }

  private void moveStoreAway() throws Exception {
    endFollower();
    store.down();
    oldCopies.add(Files.move(store.data(), store.directory().resolve("old-" + sales.size())));
  }

  private void returnToOldCopy() throws Exception {
    Path copy = oldCopies.remove(random.nextInt(oldCopies.size()));
    moveStoreAway();
    Files.move(copy, store.data());
    ToyctlProcess.Outcome up = store.toyctl().run("up", "--skip-cache");
    // Each run has copied a new sale, so even a copy from before a restore stops the store.
    assertStopped(up);
    List<Sale> lost = start();
    assertThat(lost).as("a stop has a loss").isNotEmpty();
    if (lost.stream()
        .anyMatch(sale -> copied.contains(sale) && !listed.contains(sale.customer()))) {
      await("the warning of status")
          .untilAsserted(() ->
              assertThat(store.status().at("/backup/losses/0").asString())
                  .contains("lists them all"));
      Matcher file =
          Pattern.compile("(\\S+) lists them all")
              .matcher(store.status().at("/backup/losses/0").asString());
      assertThat(file.find()).isTrue();
      Pattern.compile("(?m)^sale,.*(buyer-\\d+)")
          .matcher(Files.readString(Path.of(file.group(1))))
          .results()
          .forEach(found -> listed.add(found.group(1)));
      assertListed(lost);
    }
    long acceptedMs = System.currentTimeMillis();
    note(store.toyctl().succeeds("backup", "compare", "--accept", "-o", "json").json());
    long firstLost = lost.stream().mapToLong(Sale::order).min().orElseThrow();
    await("the accepted loss")
        .untilAsserted(() ->
            assertThat(client.restores())
                .anyMatch(one -> one.timeMs() >= acceptedMs && one.firstOrder() <= firstLost));
  }

  private void assertStopped(ToyctlProcess.Outcome up) {
    assertThat(up.exitCode()).as(up.err()).isEqualTo(11);
    TestStore.Answer refused = store.post("/orders", TestStore.purchase("Tux", 1));
    assertThat(refused.status()).isEqualTo(503);
    TestStore.Answer callOff = store.post("/pools/Hall/call-off", "{\"cancel_others\":true}");
    assertThat(callOff.status()).isEqualTo(503);
    ToyctlProcess.Outcome status = store.toyctl().run("status");
    assertThat(status.exitCode()).isEqualTo(11);
    assertThat(List.of(up.err(), refused.body(), callOff.body(), status.out()))
        .allSatisfy(
            text -> assertThat(text).contains("rolled back", "backup restore", "compare --accept"));
  }

  private void restore() throws Exception {
    hasRestored = true;
    // Half of the times are from the store's last run, and the others from any history.
    long atMs =
        random.nextLong(
            random.nextBoolean() ? startedMs : sales.getFirst().soldMs(),
            System.currentTimeMillis());
    long lastRunMs = startedMs;
    moveStoreAway();
    ToyctlProcess.Outcome restored =
        store
            .toyctl()
            .run("backup", "restore", "-o", "json", "--at", Instant.ofEpochMilli(atMs).toString());
    Matcher other = SUGGESTED.matcher(restored.err());
    boolean isAtTime = !other.find();
    restored =
        isAtTime
            ? restored.succeeded()
            : store.toyctl().succeeds("backup", "restore", "-o", "json", other.group(1));
    store.toyctl().succeeds("up", "--skip-cache");
    List<Sale> lost = start();
    List<String> dropped = note(restored.json().get("dropped"));
    assertListed(lost);
    Matcher told = KEPT_UNTIL.matcher(restored.err());
    assertThat(told.find()).as(restored.err()).isTrue();
    long toldMs = told.group(1) == null ? 0 : Instant.parse(told.group(1)).toEpochMilli();
    JsonNode periods = store.get(store.frontEnd() + "/lost-periods").json().get("data");
    JsonNode period = periods.get(periods.size() - 1);
    assertThat(period.get("from_ms").asLong())
        .as("the start of what staff are told")
        .isGreaterThanOrEqualTo(toldMs);
    for (Sale sale : lost.stream().filter(one -> one.soldMs() >= lastRunMs).toList()) {
      assertThat(sale.soldMs())
          .as("%s is from the time that was named", sale)
          .isBetween(period.get("from_ms").asLong(), period.get("until_ms").asLong());
      if (copied.contains(sale)) {
        assertThat(dropped).contains(sale.customer());
        assertThat(!isAtTime || sale.soldMs() >= atMs).as("%s is from after --at", sale).isTrue();
      }
    }
    assertThat(store.toyctl().succeeds("backup", "compare", "-o", "json").json())
        .as("unlisted losses")
        .isEmpty();
  }

  /** Starts the follower, and returns the sales that the store has lost. */
  private List<Sale> start() throws Exception {
    List<Sale> before = live;
    live = new ArrayList<>(sales);
    live.removeIf(
        sale -> store.get(store.frontEnd() + "/checkouts/" + sale.checkout()).status() == 404);
    follow();
    startedMs = System.currentTimeMillis();
    List<Sale> lost = before.stream().filter(sale -> !live.contains(sale)).toList();
    System.out.println(
        "kept " + live.size() + " of " + sales.size() + " sales, and lost " + lost.size());
    return lost;
  }

  /**
   * Returns the buyers of a list that the operator has got. None of them may still have the order.
   */
  private List<String> note(JsonNode rows) {
    List<String> buyers =
        rows.valueStream()
            .filter(row -> row.get("kind").asString().equals("sale"))
            .map(row -> row.get("customer").asString())
            .toList();
    assertThat(live).map(Sale::customer).noneMatch(buyers::contains);
    listed.addAll(buyers);
    return buyers;
  }

  private void assertListed(List<Sale> lost) {
    assertThat(listed)
        .containsAll(lost.stream().filter(copied::contains).map(Sale::customer).toList());
  }
}
