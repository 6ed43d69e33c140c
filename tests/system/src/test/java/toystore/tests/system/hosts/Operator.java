package toystore.tests.system.hosts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import toystore.client.StoreAccess;
import toystore.client.ToyStore;
import toystore.db.log.files.DurableFiles;
import toystore.settings.NodeChanges;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.tests.support.files.FileTrees;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess.Outcome;
import toystore.tests.system.hosts.OperatorPlan.Hosts;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.datadir.NodeLog;

/** Carries out a plan on loopback addresses, follows the advice of {@code status}, and checks. */
final class Operator implements AutoCloseable {
  private static final Pattern ADVICE =
      Pattern.compile("(?:On 127[.]0[.]0[.](\\d+), run )?'(toyctl [^']+)'");

  private static final Pattern PACK = Pattern.compile("toyctl config pack 127[.]0[.]0[.](\\d+)");

  /** A list covers the time up to its end. Without one, the period begins with the moment. */
  private static final List<Pattern> LOST_SINCE =
      List.of(
          Pattern.compile("the list ends at (\\S+), .*; later sales are in no backup"),
          Pattern.compile("the store has no sales after (\\S+);"));

  private record Advice(int host, String line) {}

  private final OperatorPlan plan;
  private final String engine;
  private final boolean encrypted;
  private final Path temp;
  private final DeployedHosts.Loopback network;
  private final Receipts receipts = new Receipts();
  private final Map<Integer, String> moments = new HashMap<>();
  private final Instant begun = Instant.now();
  private String secret = "";
  private int index;

  /** Only Ratis gets certificates, because hosts refuse each other in another way with them. */
  Operator(OperatorPlan plan, String engine, Path temp) {
    this.plan = plan;
    this.engine = engine;
    this.encrypted = engine.equals("ratis");
    this.temp = temp;
    this.network = new DeployedHosts.Loopback(temp);
  }

  void play() throws IOException, InterruptedException {
    note(engine + " in " + temp + ": " + plan);
    open();
    check(plan.before(0));
    for (OperatorPlan.Step step : plan.steps()) {
      Hosts before = plan.before(index);
      Hosts after = plan.before(index + 1);
      note("step " + index + ": " + step);
      keepForLater(before);
      take(step, before, after);
      check(after);
      index++;
    }
    note("passed");
  }

  private void open() throws IOException, InterruptedException {
    StringBuilder yaml =
        new StringBuilder(
            """
            port-base: %d
            catalog: {replicas: 3, restock-to: 0, rehearse-before: 0s}
            replication: {engine: %s}
            jvm: {one-process: true}
            security: {certificates: '%s'}
            nodes:
            """
                .formatted(network.portBase(), engine, encrypted ? temp.resolve("keys") : ""));
    for (int host = 1; host <= 3; host++) {
      int offset = 1;
      for (String role : List.of("catalog", "order", "frontend")) {
        yaml.append(
            "  - {name: %s, role: %s, id: %d, host: %s, port-offset: %d}\n"
                .formatted(node(role, host), role, host, network.address(host), offset++));
      }
    }
    String config = "--config=" + Files.writeString(temp.resolve("store.yaml"), yaml);
    Path products = temp.resolve("products.csv");
    Files.writeString(products, "name,price,quantity\nTux,1,1000000\n");
    if (encrypted) {
      on(1, config, "certs", "init").succeeded();
      Outcome token = on(1, config, "token", "create", "shop", "--role=sell", "-ojson");
      secret = token.succeeded().json().get("secret").asString();
    }
    var _ =
        ParallelTasks.forEach(
            List.of(1, 2, 3), host -> on(host, "up", config, "--catalog=" + products).succeeded());
    for (int host : plan.hosts()) {
      receipts.buyAt(host, client(host, Duration.ofSeconds(1)));
    }
  }

  /** Makes the backup and the copies that this step or a later one needs. */
  private void keepForLater(Hosts hosts) throws IOException {
    for (OperatorPlan.Step later : plan.steps()) {
      if (later instanceof OperatorPlan.Restore restore
          && restore.moment() == index
          && !moments.containsKey(index)) {
        moments.put(index, backUp(hosts));
      } else if (later instanceof OperatorPlan.OldCopy(int host, int copy)
          && copy == index
          && Files.notExists(copyOf(host, copy))) {
        // Like the snapshot of a virtual machine.
        network.setSilent(host, true);
        FileTrees.copy(data(host), copyOf(host, copy));
        network.setSilent(host, false);
        awaitSales(hosts);
      }
    }
  }

  /** Returns the name of the moment, when the store has sold more. */
  private String backUp(Hosts hosts) {
    Outcome backup = on(hosts.current().getFirst(), "backup", "create", backups(), "-ojson");
    awaitSales(hosts);
    return backup.succeeded().json().findValue("name").asString();
  }

  private void take(OperatorPlan.Step step, Hosts before, Hosts after)
      throws IOException, InterruptedException {
    switch (step) {
      case OperatorPlan.Off(int host, boolean killed) -> {
        if (killed) {
          network.kill(host);
        } else {
          on(host, "down").succeeded();
        }
      }
      case OperatorPlan.On(int host) when before.lost().contains(host) -> {
        assertThat(on(host, "up", "--wait-timeout=60").err()).contains("recovered from another");
        network.kill(host);
      }
      case OperatorPlan.On(int host) when after.sell() && before.late() == after.late() ->
          on(host, "up").succeeded();
      case OperatorPlan.On(int host) -> launch(host);
      case OperatorPlan.OldCopy(int host, int copy) -> {
        moveAway(host);
        FileTrees.copy(copyOf(host, copy), data(host));
        launch(host);
      }
      case OperatorPlan.Restore restore -> restore(restore, before);
      case OperatorPlan.Recover(int host) -> {
        kill(plan.hosts().stream().filter(other -> other != host).toList());
        Instant now = Instant.now();
        JsonNode recovered = on(host, "recover", "--yes", "-ojson").succeeded().json();
        receipts.reportedAsLost(Instant.parse(recovered.get("last_order").asString()), now);
      }
      case OperatorPlan.Replace(int old, int host) -> replace(old, host, after);
      case OperatorPlan.Heal(int host) -> {
        network.kill(host);
        DurableFiles.deleteTree(data(host).resolve(node("order", host)));
        DurableFiles.deleteTree(data(host).resolve(node("catalog", host)));
        on(host, "heal", node("order", host), node("catalog", host)).succeeded();
        on(host, "up").succeeded();
      }
    }
  }

  /** Starts a host that may not get ready by itself, and waits until its nodes answer or end. */
  private void launch(int host) {
    var _ = on(host, "up", "--wait-timeout=1");
    await(() ->
        assertThat(toyctl(host, "status", "-ojson").json().get("nodes"))
            .as("nodes that run without an answer")
            .noneMatch(node -> node.hasNonNull("pid") && !node.hasNonNull("uptime_s")));
  }

  /**
   * Every loopback address is local, so one command restores the replicas of all hosts, each in a
   * process of its own. Each host then gets the files that the command would have written there.
   */
  private void restore(OperatorPlan.Restore step, Hosts before)
      throws IOException, InterruptedException {
    if (step.savesFirst()) {
      var _ = backUp(before);
    }
    kill(plan.hosts());
    for (int host : step.restored()) {
      moveAway(host);
    }
    Instant now = Instant.now();
    int first = step.restored().getFirst();
    String moment = requireNonNull(moments.get(step.moment()));
    Outcome restored = on(first, "backup", "restore", moment, backups(), "-ojson").succeeded();
    for (JsonNode row : restored.json().get("dropped")) {
      receipts.listed(row.get("order").asLong(), Instant.parse(row.get("time").asString()));
    }
    LOST_SINCE.stream()
        .flatMap(pattern -> pattern.matcher(restored.err()).results())
        .findFirst()
        .ifPresent(since -> receipts.reportedAsLost(Instant.parse(since.group(1)), now));
    for (int host : step.restored().reversed()) {
      if (host != first) {
        FileTrees.copy(data(first), data(host));
      }
      for (JsonNode replica : restored.json().get("replicas")) {
        if (!List.of(node("order", host), node("catalog", host)).contains(replica.asString())) {
          DurableFiles.deleteTree(data(host).resolve(replica.asString()));
          Files.deleteIfExists(data(host).resolve("members").resolve(replica.asString()));
          Files.deleteIfExists(NodeLog.path(data(host), replica.asString()));
        }
      }
    }
    var _ = ParallelTasks.forEach(step.started(), host -> on(host, "up").succeeded());
  }

  private void replace(int old, int host, Hosts after) throws IOException {
    int packer = after.on().getFirst();
    String from = network.address(old);
    String to = network.address(host);
    if (encrypted) {
      String into = "--directory=" + temp;
      on(packer, "config", "pack", to, "--replaces=" + from, "--certificates-only", into)
          .succeeded();
    }
    unpack(packer, host);
    on(host, "member", "replace", from, to).succeeded();
  }

  /** The hosts share their programs and keys, so an empty one needs only the rest of its pack. */
  private void unpack(int packer, int host) throws IOException {
    moveAway(host);
    Files.createDirectory(data(host));
    Path source = data(packer);
    for (Path file :
        List.of(
            RecordedSettings.file(source),
            NodeChanges.file(source),
            RememberedSettings.pointer(source),
            RememberedSettings.restored(source))) {
      if (Files.exists(file)) {
        Files.copy(file, data(host).resolve(file.getFileName()));
      }
    }
  }

  private void check(Hosts hosts) throws IOException, InterruptedException {
    Set<Advice> followed = new HashSet<>();
    while (true) {
      List<Advice> fresh = new ArrayList<>();
      await(() -> look(hosts, followed, fresh));
      if (fresh.isEmpty()) {
        break;
      }
      for (Advice advice : fresh) {
        followed.add(advice);
        follow(advice, hosts);
      }
    }
    awaitSales(hosts);
    if (hosts.sell()) {
      int witness = hosts.current().get(index % hosts.current().size());
      try (ToyStore client = client(witness, DeployedStore.SOON)) {
        receipts.assertKeptOrTold(client);
      }
      if (hosts.allRun()) {
        on(witness, "verify").succeeded();
      }
    }
  }

  /** Asks the running hosts until one has fresh advice. Otherwise all must be as the model says. */
  private void look(Hosts hosts, Set<Advice> followed, List<Advice> fresh) {
    Map<Integer, JsonNode> reports = new HashMap<>();
    for (int host : hosts.on()) {
      JsonNode status = toyctl(host, "status", "-ojson").json();
      reports.put(host, status);
      advice(host, status).stream().filter(one -> !followed.contains(one)).forEach(fresh::add);
      if (!fresh.isEmpty()) {
        note("status on " + host + ": " + summary(status));
        return;
      }
    }
    for (int host : hosts.sell() ? hosts.on() : List.<Integer>of()) {
      JsonNode status = requireNonNull(reports.get(host));
      String shown = "status on " + host + ": " + summary(status);
      assertThat(advice(host, status)).as("advice that has not helped; %s", shown).isEmpty();
      assertThat(status.get("health").asString())
          .as("%s", shown)
          .isEqualTo(hosts.allRun() ? "healthy" : "degraded");
    }
  }

  private static List<Advice> advice(int host, JsonNode status) {
    return Stream.of(
            status.get("warnings").valueStream(),
            status.get("nodes").findValues("reason").stream(),
            status.path("backup").path("failures").valueStream())
        .flatMap(texts -> texts)
        .flatMap(text -> ADVICE.matcher(text.asString()).results())
        // Of the two ways for a store that was rolled back, this operator keeps the store.
        .filter(found -> !found.group(2).startsWith("toyctl backup restore"))
        .map(found ->
            new Advice(
                found.group(1) == null ? host : Integer.parseInt(found.group(1)), found.group(2)))
        .distinct()
        .toList();
  }

  private static String summary(JsonNode status) {
    StringBuilder text = new StringBuilder(status.get("health").asString());
    for (JsonNode node : status.get("nodes")) {
      if (!node.get("state").asString().equals("ready")) {
        text.append(
            "\n  %s %s %s".formatted(node.get("node"), node.get("state"), node.get("reason")));
      }
    }
    return text + "\n  " + status.get("warnings") + status.path("backup").path("failures");
  }

  /** Without a majority, a command may refuse, and is advised again after a later step. */
  private void follow(Advice advice, Hosts hosts) throws IOException {
    Matcher pack = PACK.matcher(advice.line);
    if (pack.matches()) {
      int host = Integer.parseInt(pack.group(1));
      unpack(hosts.on().stream().filter(other -> other != host).findFirst().orElseThrow(), host);
      return;
    }
    assertThat(hosts.on()).as("the host for %s", advice).contains(advice.host);
    for (String command : advice.line.split(" && ", -1)) {
      assertThat(command).startsWith("toyctl ");
      Outcome outcome = on(advice.host, command.substring("toyctl ".length()).split(" ", -1));
      if (outcome.exitCode() != 0 && !hosts.sell()) {
        return;
      }
      outcome.succeeded();
    }
  }

  private void awaitSales(Hosts hosts) {
    Instant now = Instant.now();
    if (hosts.sell()) {
      await(() ->
          assertThat(hosts.current())
              .as("the hosts that must sell")
              .allMatch(host -> receipts.hasSold(host, now)));
    }
  }

  private static void await(ThrowingRunnable check) {
    Awaitility.await()
        .atMost(DeployedStore.SOON)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(check);
  }

  private Outcome on(int host, String... command) {
    Outcome outcome = toyctl(host, command);
    String out = List.of(command).contains("-ojson") ? "" : outcome.out();
    note(host + "$ toyctl " + String.join(" ", command) + "\n" + (out + outcome.err()).indent(4));
    return outcome;
  }

  /** Adds what a real host knows by itself: its data directory and its address. */
  private Outcome toyctl(int host, String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    if (words.getFirst().equals("up")) {
      words.addAll(network.upOptions(host));
      words.add("--skip-cache");
    }
    if (words.stream().noneMatch(word -> word.startsWith("--data"))) {
      words.addAll(network.options(host));
    }
    return new ToyctlInTest(List.of("--timeout=60")).run(words.toArray(String[]::new));
  }

  private void note(String text) {
    System.out.println(Duration.between(begun, Instant.now()).toSeconds() + " s: " + text.strip());
  }

  private ToyStore client(int host, Duration limit) throws IOException {
    String address = "://" + network.address(host) + ":" + (network.portBase() + 3);
    return encrypted
        ? new ToyStore(
            List.of("https" + address), limit, new StoreAccess(temp.resolve("keys/ca.pem"), secret))
        : new ToyStore(List.of("http" + address), limit);
  }

  private static String node(String role, int host) {
    return host == 1 && !role.equals("order") ? role : role + "-" + host;
  }

  private Path data(int host) {
    return network.data(host);
  }

  private Path copyOf(int host, int step) {
    return temp.resolve("copy-of-" + host + "-before-step-" + step);
  }

  private String backups() {
    return "--dir=" + temp.resolve("backups");
  }

  /** Kills a host, and keeps its logs for whoever reads a failure. */
  private void moveAway(int host) throws IOException {
    network.kill(host);
    if (Files.exists(data(host))) {
      Path kept = Files.createTempDirectory(temp, "until-step-" + index + "-");
      Files.move(data(host), kept.resolve(data(host).getFileName()));
    }
  }

  private void kill(Collection<Integer> hosts) throws IOException {
    for (int host : hosts) {
      network.kill(host);
    }
  }

  @Override
  public void close() throws IOException {
    receipts.close();
    kill(plan.hosts());
  }
}
