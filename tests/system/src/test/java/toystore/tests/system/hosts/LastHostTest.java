package toystore.tests.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import toystore.client.StoreAccess;
import toystore.client.ToyStore;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.message.MessageFrames;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.settings.RecoveryFiles;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.Buyers;
import toystore.tests.system.Concert;
import toystore.tests.system.TestStore;
import toystore.tests.system.TlsProbe;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.sales.RandomCheckoutsTest;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.datadir.RunFiles;

/**
 * Recovers a store with the settings of {@code config init --hosts} from its second host. Each host
 * is a loopback address with a data directory of its own.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Isolated("nine nodes need both cores")
class LastHostTest {
  private static final Duration SOON = Duration.ofSeconds(90);
  private static final long STOCKED = 1_000_000;
  private static final int SURVIVOR = 2;

  @TempDir private Path temp = Path.of("");
  private final int portBase = TestPorts.storeBase();
  private String secret = "";

  private static String address(int host) {
    return "127.0.0." + host;
  }

  private Path data(int host) {
    return temp.resolve("data-" + host);
  }

  private ToyctlProcess.Outcome on(int host, String... command) {
    return new ToyctlInTest(
            List.of(
                "--data=" + data(host),
                "--config=" + temp.resolve("store.yaml"),
                "--port-base=" + portBase,
                "--timeout=60"))
        .run(command);
  }

  private ToyctlProcess.Outcome up(int host) {
    return on(
        host,
        "up",
        "--host=" + address(host),
        "--catalog=" + temp.resolve("products.csv"),
        "--skip-cache",
        "--wait-timeout=300");
  }

  private ToyStore client(Duration limit, int host) throws IOException {
    return new ToyStore(
        List.of("https://" + address(host) + ":" + (portBase + 3)),
        limit,
        new StoreAccess(temp.resolve("certificates/ca.pem"), secret));
  }

  private List<ProcessHandle> processes(int... hosts) throws IOException {
    List<ProcessHandle> processes = new ArrayList<>();
    for (int host : hosts) {
      RunFiles runs = new RunFiles(data(host));
      runs.nodes().forEach(node -> runs.process(node).ifPresent(processes::add));
    }
    return processes;
  }

  private void signal(String signal, int... hosts) throws IOException {
    processes(hosts).forEach(process -> TestStore.signal(process.pid(), signal));
  }

  private void kill(int... hosts) throws IOException {
    processes(hosts).forEach(ProcessHandle::destroyForcibly);
    awaitEnd(hosts);
  }

  private void awaitEnd(int... hosts) {
    await("the nodes end").atMost(SOON).until(() -> processes(hosts).isEmpty());
  }

  @AfterEach
  void endAllHosts() throws IOException {
    kill(1, 2, 3, 4);
  }

  private void startStore(String engine, String... settings)
      throws IOException, InterruptedException {
    new ToyctlInTest(List.of("--data=" + data(1)))
        .run(
            "config",
            "init",
            temp.resolve("store.yaml").toString(),
            "--hosts=127.0.0.1,127.0.0.2,127.0.0.3",
            "--restock=never",
            "--engine=" + engine)
        .succeeded();
    Files.write(temp.resolve("store.yaml"), List.of(settings), StandardOpenOption.APPEND);
    on(1, "certs", "init").succeeded();
    Files.writeString(temp.resolve("products.csv"), "name,price,quantity\nTux,1," + STOCKED + "\n");
    secret =
        on(1, "token", "create", "shop", "--role=sell", "-o", "json")
            .succeeded()
            .json()
            .get("secret")
            .asString();
    var _ = ParallelTasks.forEach(List.of(1, 2, 3), host -> up(host).succeeded());
  }

  private JsonNode recover() {
    return on(SURVIVOR, "recover", "--yes", "-o", "json").succeeded().json();
  }

  /** Returns the stock of the first product. */
  private JsonNode verify(int replicas) {
    JsonNode verified = on(SURVIVOR, "verify", "-o", "json").succeeded().json();
    assertThat(verified.get("result").asString()).isEqualTo("equal");
    assertThat(verified.get("replicas")).hasSize(replicas);
    assertThat(verified.get("stock"))
        .allSatisfy(product -> assertThat(product.get("exact").asBoolean()).isTrue());
    return verified.at("/stock/0");
  }

  private static Basket oneTux() {
    return Basket.of(new Basket.Line("Tux", 1));
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "With Apache Ratis, the last host keeps all that it has acknowledged, and refuses the old hosts")
  void ratisKeepsEverything() throws IOException, InterruptedException {
    keepEverything("ratis");
  }

  @Test
  @LongSuite.Hosts
  @DisplayName("With the built-in engine, the last host keeps all that it has acknowledged too")
  void builtinKeepsEverything() throws IOException, InterruptedException {
    keepEverything("builtin");
  }

  private void keepEverything(String engine) throws IOException, InterruptedException {
    startStore(engine, "storage: {flush-interval: 1h}");
    try (ToyStore client = client(SOON, SURVIVOR)) {
      var _ = client.buy("Tux", 1, "archived");
      var _ = client.buy("Tux", 1);
      on(3, "archive", "create", "--keep=1").succeeded();
      Checkout reserved = client.sales().create(oneTux(), "reserved");
      // Each further change needs the survivor for its majority.
      kill(1);
      assertThat(on(SURVIVOR, "recover", "--yes").err())
          .contains("not the last host", "order-3 on 127.0.0.3");
      Checkout paid = client.sales().create(oneTux().confirmedAtOnce(), "paid");
      var _ = client.sales().cancel(1, null, 1, true, null, "cancelled");
      // The survivor ends before its H2 file has this order.
      long last = client.buy("Tux", 5, "last").orderNumber();
      kill(SURVIVOR, 3);

      assertThat(on(SURVIVOR, "recover").err())
          .contains("are lost", "127.0.0.1 and 127.0.0.3", "recover --yes");
      interruptRecovery();
      JsonNode recovered = recover();
      assertThat(recovered.get("orders").asLong()).isEqualTo(last + 1);
      assertThat(recovered.get("closed_checkouts").findValuesAsString("id"))
          .as("also those that the interrupted call has closed")
          .containsExactly(reserved.id());
      assertThat(recovered.get("tokens")).map(JsonNode::asString).containsExactly("shop");

      assertThat(client.buy("Tux", 5, "last").orderNumber()).isEqualTo(last);
      assertThat(client.buy("Tux", 1, "archived").orderNumber()).isZero();
      assertThat(client.sales().checkout(paid.id()).state()).isEqualTo(Checkout.State.CONFIRMED);
      assertThat(client.sales().checkout(reserved.id()).state()).isEqualTo(Checkout.State.EXPIRED);
      assertThat(client.sales().tickets().refunds(1)).hasSize(1);
      assertThat(client.product("Tux").orElseThrow().quantity()).isEqualTo(STOCKED - 7);

      assertThat(answerToMessageOf("frontend-2")).contains("not a valid");
      assertThat(answerToMessageOf("frontend-3")).as("a node of a lost host").isEmpty();
      var _ =
          ParallelTasks.forEach(
              List.of(1, 3),
              host ->
                  assertThat(up(host).err())
                      .contains("recovered from another host", "move the data directory away"));
      awaitEnd(1, 3);
      assertThat(up(3).err()).as("a later start").contains("recovered from another host");
      assertThat(on(3, "recover", "--yes").err()).contains("recovered from another host");
      assertThat(client.buy("Tux", 1).orderNumber()).isEqualTo(last + 1);
    }
    assertThat(recover().get("lost")).as("a repetition").hasSize(6);
    assertThat(verify(1).get("sold").asLong()).isEqualTo(8);
  }

  private String answerToMessageOf(String node) throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(MessageFrames.preamble());
    message.writeBytes(MessageFrames.request("/purchases", new byte[0]));
    return TlsProbe.exchange(
        TlsProbe.with(new CertificateFiles(temp.resolve("certificates")), node),
        new Socket(InetAddress.ofLiteral(address(SURVIVOR)), portBase + 2),
        message.toByteArray());
  }

  /** A first attempt is refused. In the second, only the order replica gets its new log. */
  private void interruptRecovery() throws IOException {
    try (FileChannel owner =
            FileChannel.open(data(SURVIVOR).resolve("catalog-2/owner"), StandardOpenOption.WRITE);
        FileLock _ = owner.lock()) {
      assertThat(on(SURVIVOR, "recover", "--yes").err())
          .contains("catalog-2", "run the same command again");
    }
    assertThat(new RecoveryFiles(data(SURVIVOR)).hasPlan())
        .as("a refusal blocks no start")
        .isFalse();
    Path marker = data(SURVIVOR).resolve("members/catalog-2");
    Files.delete(marker);
    Files.createDirectory(marker);
    assertThat(on(SURVIVOR, "recover", "--yes").err())
        .contains("catalog-2", "run the same command again");
    Files.delete(marker);
    assertThat(up(SURVIVOR).err()).contains("recovery of this store was interrupted");
  }

  @Test
  @LongSuite.Hosts
  @DisplayName(
      "Two hosts go silent while clients buy; the store recovers, and grows to three hosts again")
  void ratisRecoversAndGrows() throws IOException, InterruptedException {
    recoverAndGrow("ratis");
  }

  @Test
  @LongSuite.Hosts
  @DisplayName("With the built-in engine, the store recovers under load and grows too")
  void builtinRecoversAndGrows() throws IOException, InterruptedException {
    recoverAndGrow("builtin");
  }

  private void recoverAndGrow(String engine) throws IOException, InterruptedException {
    startStore(engine);
    Map<String, Long> acknowledged = buyUntilHostsAreLost();
    long applied =
        on(SURVIVOR, "status", "-o", "json").json().findValues("orders").stream()
            .mapToLong(JsonNode::asLong)
            .max()
            .orElseThrow();
    long begin = System.nanoTime();
    JsonNode recovered = recover();
    long orders = recovered.get("orders").asLong();
    System.out.println(
        engine
            + ": "
            + acknowledged.size()
            + " orders acknowledged, "
            + applied
            + " applied by the survivor, "
            + orders
            + " recovered in "
            + Duration.ofNanos(System.nanoTime() - begin).toMillis()
            + " ms; "
            + acknowledged.values().stream().filter(number -> number >= orders).count()
            + " acknowledged orders lost; "
            + recovered.get("warnings"));
    assertThat(orders).isGreaterThanOrEqualTo(applied).isPositive();
    assertThat(verify(1).get("on_hand").asLong()).isEqualTo(STOCKED - orders);

    try (ToyStore client = client(SOON, SURVIVOR)) {
      for (Map.Entry<String, Long> order : acknowledged.entrySet()) {
        if (order.getValue() < orders) {
          assertThat(place(client, order.getKey())).isEqualTo(order.getValue());
        }
      }
      try (Buyers buyers =
          new Buyers(
              (name, quantity) -> client.buy(name, quantity).orderNumber(),
              List.of("Tux"),
              2,
              Duration.ofMillis(200))) {
        signal("CONT", 1, 3);
        awaitEnd(1, 3);
        // The key of the authority was lost with the first host.
        Files.delete(temp.resolve("certificates/ca-key.pem"));
        on(SURVIVOR, "certs", "replace-authority").succeeded();
        addHost(1, 4);
        DurableFiles.deleteTree(data(3));
        addHost(3, 3);
        buyers.awaitMore(10, "with three hosts");
        var _ = buyers.finish();
      }
    }
    var _ = verify(3);
    kill(SURVIVOR);
    try (ToyStore client = client(SOON, 4)) {
      assertThat(client.buy("Tux", 1).orderNumber()).isGreaterThan(orders);
    }
  }

  /** The hosts share their certificates, so nobody unpacks the archive. */
  private void addHost(int lost, int added) {
    on(
            SURVIVOR,
            "config",
            "pack",
            address(added),
            "--replaces=" + address(lost),
            "--certificates-only",
            "--directory=" + temp)
        .succeeded();
    on(added, "member", "replace", address(lost), address(added)).succeeded();
  }

  /** Buys one unit: directly, or with a reservation and its confirmation. */
  private static long place(ToyStore client, String key) throws InterruptedException {
    if (key.startsWith("buy")) {
      return client.buy("Tux", 1, key).orderNumber();
    }
    Checkout checkout = client.sales().confirm(client.sales().create(oneTux(), key).id(), false);
    return Objects.requireNonNull(checkout.lines().getFirst().orderNumber());
  }

  /** Returns the acknowledged order numbers by key. Each client ends with its first error. */
  private Map<String, Long> buyUntilHostsAreLost() throws IOException {
    Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    try (ToyStore client = client(Duration.ofSeconds(15), 3);
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 16; i++) {
        String kind = i % 2 == 0 ? "buy-" : "checkout-";
        var _ =
            clients.submit(() -> {
              while (true) {
                String key = kind + UUID.randomUUID();
                acknowledged.put(key, place(client, key));
              }
            });
      }
      try {
        await("orders").atMost(SOON).until(() -> acknowledged.size() >= 300);
      } finally {
        signal("STOP", 3, 1);
      }
    }
    return acknowledged;
  }

  @Test
  @LongSuite.Hosts
  @DisplayName(
      "A catalog that is ahead of the orders returns the units of lost orders, and says so")
  void catalogAhead() throws IOException, InterruptedException {
    startStore("ratis");
    on(1, "buy", "Tux", "2").succeeded();
    var _ = verify(3);
    on(SURVIVOR, "stop", "order-2").succeeded();
    on(1, "stop", "catalog").succeeded();
    on(1, "buy", "Tux", "3").succeeded();
    await("the catalog has settled the hold")
        .atMost(SOON)
        .until(() -> on(1, "product", "list", "-o", "wide").out().matches("(?s).*Tux.* 5 .*"));
    kill(1, 3);

    JsonNode recovered = recover();
    assertThat(recovered.get("orders").asLong()).isEqualTo(1);
    assertThat(recovered.get("warnings").toString()).contains("3 more units of Tux");
    assertThat(verify(1).get("on_hand").asLong()).isEqualTo(STOCKED - 2);
  }

  @Test
  @LongSuite.Hosts
  @DisplayName(
      "A stopped host gives a backup and stays unchanged, also if its catalog is behind the orders")
  void backupOfStoppedHost() throws IOException, InterruptedException {
    startStore("ratis");
    assertThat(on(SURVIVOR, "backup", "create", "--stopped").err()).contains("these replicas run");
    on(SURVIVOR, "stop", "catalog-2").succeeded();
    on(1, "stop", "order-1").succeeded();
    on(1, "product", "add", "Owl", "--price=3", "--quantity=9").succeeded();
    on(1, "buy", "Owl", "4").succeeded();
    on(1, "buy", "Tux", "3").succeeded();
    kill(1, SURVIVOR, 3);

    Map<Path, Long> before = modificationTimes(data(SURVIVOR).resolve("order-2"));
    ToyctlProcess.Outcome backup = on(SURVIVOR, "backup", "create", "--stopped").succeeded();
    assertThat(backup.out()).contains("2 orders and 2 products");
    assertThat(backup.err()).contains("shortfall of Owl: buyers have 4 units");
    assertThat(modificationTimes(data(SURVIVOR).resolve("order-2"))).isEqualTo(before);
    on(SURVIVOR, "backup", "check").succeeded();

    assertThat(recover().get("warnings").toString()).contains("shortfall of Owl");
    assertThat(verify(1).get("on_hand").asLong()).isEqualTo(STOCKED - 3);
    assertThat(up(3).err()).contains("recovered from another host");
    awaitEnd(3);
    assertThat(on(3, "backup", "create", "--stopped").succeeded().out())
        .as("a host that was left behind")
        .contains("2 orders");
  }

  @Test
  @LongSuite.Hosts
  @DisplayName(
      "A catalog that lacks a pool gets it from the journal, closed, and the waiting checkouts expire")
  void catalogLacksPool() throws Exception {
    startStore("builtin");
    try (ToyStore client = client(SOON, SURVIVOR)) {
      Concert concert =
          new Concert(client.sales(), command -> on(1, command.split(" ", -1)).succeeded());
      concert.addTicket();
      var _ = verify(3);
      on(SURVIVOR, "stop", "catalog-2").succeeded();
      on(1, "stop", "order-1").succeeded();
      concert.addHall();
      concert.joinHall();
      var _ = concert.sell(concert.draw(5).subList(0, 2));
      kill(1, 3);

      JsonNode recovered = recover();

      assertThat(recovered.get("ended_waiting").asLong()).isEqualTo(3);
      assertThat(recovered.get("warnings").toString()).contains("the pool Hall", "Ticket uses");
      Concert.assertVerified(on(SURVIVOR, "verify", "-o", "json").succeeded().json(), 0, 2);
      concert.assertQueue(List.of());
      RandomCheckoutsTest.expect("409 closed", () -> client.buy("Ticket", 1));
    }
  }

  @Test
  @LongSuite.Hosts
  @DisplayName("Of several stopped replicas on one host, a backup uses the one with the latest log")
  void backupUsesLatestReplica() throws IOException {
    ToyctlInTest toyctl =
        new ToyctlInTest(List.of("--data=" + data(1), "--port-base=" + portBase, "--timeout=60"));
    toyctl.run("up", "--wait-timeout=300").succeeded();
    assertThat(toyctl.run("recover", "--yes").err()).contains("nothing to recover");
    toyctl.run("stop", "order-1").succeeded();
    toyctl.run("buy", "Tux", "1").succeeded();
    kill(1);
    DurableFiles.deleteTree(data(1).resolve("order-3/raft"));

    ToyctlProcess.Outcome backup = toyctl.run("backup", "create", "--stopped").succeeded();
    assertThat(backup.out()).contains("with 1 orders");
    assertThat(backup.err()).contains("not used: order-3");
  }

  private static Map<Path, Long> modificationTimes(Path directory) throws IOException {
    return FileTrees.paths(directory).stream()
        .collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
  }
}
