package toystore.backup.cli;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import toystore.backup.BackupCreator;
import toystore.backup.BackupDirectory;
import toystore.client.internal.ApiHttpClient;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.JournalFile;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.backup.OrderFileWriter;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.settings.Topology;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.cli.TestStock;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * Fake replicas for the tests of backups. Each file that {@link #create} writes has at most five
 * orders.
 */
@ExtendWith(TestClock.class)
public abstract class FakeBackupSource {
  static final int ORDERS_PER_FILE = 5;
  private static final int PAGE = 3;
  static final long STOCKED = 100;

  @TempDir public Path directory = Path.of("");
  public CliHarness cli = new CliHarness(directory, 1);
  final Map<String, FakeServer> servers = new HashMap<>();

  /** The orders of all replicas. The fence comes after the first {@link #fence} orders. */
  final List<LoggedOrder> orders = new ArrayList<>();

  int fence;

  final List<JournalRecord> journal = new ArrayList<>();

  /** For a replica, the number of the order and of the record in which it has a wrong bit. */
  final Map<String, Integer> damaged = new ConcurrentHashMap<>();

  /** For a replica, the number of the first record that it lacks although the others have it. */
  final Map<String, Integer> lacking = new ConcurrentHashMap<>();

  /** The index up to which all replicas say that they have applied the log. */
  long applied = 30;

  final List<String> warnings = new ArrayList<>();
  String product = "Tux";
  String user = "ada";
  double uptimeS = 1;
  long priceCents = 1599;

  /** Runs while a backup is incomplete. */
  Runnable duringBackup = () -> {};

  /** The number of orders that the replicas have dropped. */
  int archived;

  /** The numbers after which pages were requested. */
  final ConcurrentLinkedQueue<Long> requested = new ConcurrentLinkedQueue<>();

  /** A replica that answers no request for orders. */
  String broken = "none";

  NodeDetails.@Nullable Storage storage;

  @BeforeEach
  void openStore() throws IOException {
    cli = CliHarness.onFreePorts(directory);
    for (Topology.Node node : cli.config().nodes()) {
      servers.put(
          node.name(),
          new FakeServer(cli.config().httpPort(node), request -> answer(node.name(), request)));
    }
  }

  @AfterEach
  void closeStore() {
    servers.values().forEach(FakeServer::close);
  }

  synchronized Reply answer(String node, Request request) {
    return switch (request.path()) {
      case ApiPaths.STATUS -> Reply.ok(status(node));
      case "/fence" ->
          node.equals("order-3")
              ? Reply.ok(new LoggedOrder.Fence(30, fence, (long) journal.size()))
              : Reply.problem(421, "this replica does not lead");
      case "/log" -> node.equals(broken) ? Reply.problem(500, "broken") : page(node, request);
      case "/journal" -> records(node, request);
      case "/archive/check" -> Reply.ok(List.of());
      case "/archive" ->
          Reply.ok(
              archived == 0
                  ? ArchivedOrders.NONE
                  : new ArchivedOrders(archived, orders.get(archived - 1).hash(), 0, Map.of()));
      case "/stock" -> {
        duringBackup.run();
        long sold = orders.size();
        // One piece is held for a purchase that has not become an order.
        yield Reply.ok(
            new Stock.Report(
                12,
                List.of(
                    TestStock.plain(product, priceCents, STOCKED, STOCKED - sold - 1, 1, sold, 9)),
                null));
      }
      // The second change came after the catalog had reported its stock.
      case ApiPaths.PRODUCT_CHANGES ->
          Reply.data(
              Stream.of(priceChange(0, 7, 1599, 9), priceChange(1, 7, 1599, 10))
                  .skip(request.parameter("after", -1) + 1)
                  .toList());
      default -> Reply.problem(404, "no such path");
    };
  }

  Map<String, Object> priceChange(long number, long timeMs, long cents, long version) {
    return Map.of(
        "number",
        number,
        "time_ms",
        timeMs,
        "user",
        user,
        "action",
        "price",
        "name",
        product,
        "price",
        BigDecimal.valueOf(cents, 2),
        "version",
        version);
  }

  private Reply page(String node, Request request) {
    long after = request.parameter("after", -1);
    requested.add(after);
    if (after + 1 < archived) {
      return Reply.problem(410, "archived");
    }
    long limit = Math.min(PAGE, request.parameter("limit", PAGE));
    return Reply.orders(
        orders.stream()
            .filter(o -> o.number() > after)
            .limit(limit)
            .map(o -> isDamaged(node, o.number()) ? flipped(o) : o)
            .toList());
  }

  private NodeStatus status(String node) {
    return plainStatus(node)
        .withDetails(
            new NodeDetails(null, null, null, null, storage, null, null, null, null, null, null));
  }

  private NodeStatus plainStatus(String node) {
    return cli.status("order-3", node, applied, applied, orders.size(), "hash", uptimeS);
  }

  /** Places orders, which have other hashes than those of another history. */
  synchronized void place(int count, String history) {
    for (int i = 0; i < count; i++) {
      int number = orders.size();
      String before = number == 0 ? RunningHash.START : orders.getLast().hash();
      UUID id = new UUID(history.hashCode(), number);
      JournalRecord.Stamp stamp = nextStamp();
      var order =
          new LoggedOrder(
              number, id, id, product, 1, 1599, 1, stamp.wallMs(), stamp.logIndex(), "");
      orders.add(with(order, 1599, order.hashAfter(new RunningHash(), before)));
    }
    fence = orders.size();
  }

  /**
   * The entry of the next row. With this one, each history has the same rows whenever it is made.
   */
  JournalRecord.Stamp nextStamp() {
    return new JournalRecord.Stamp(1, 1, 1);
  }

  private static LoggedOrder with(LoggedOrder o, long price, String hash) {
    return new LoggedOrder(
        o.number(),
        o.orderId(),
        o.holdId(),
        o.name(),
        1,
        price,
        1,
        o.placedAtMs(),
        o.logIndex(),
        hash);
  }

  /** The order with one wrong bit in its price. */
  LoggedOrder flipped(LoggedOrder order) {
    return with(order, order.unitPriceCents() ^ 1, order.hash());
  }

  synchronized void append(JournalEntry entry) {
    String before = journal.isEmpty() ? RunningHash.START : journal.getLast().hash();
    journal.add(
        new JournalRecord(journal.size(), nextStamp(), 0, entry, "")
            .after(new RunningHash(), before));
  }

  private Reply records(String node, Request request) {
    requested.add(request.parameter("from", 0) - 1);
    List<JournalRecord> page =
        journal.stream()
            .limit(lacking.getOrDefault(node, Integer.MAX_VALUE))
            .skip(request.parameter("from", 0))
            .limit(PAGE)
            .map(r ->
                isDamaged(node, r.number())
                    ? new JournalRecord(r.number(), r.stamp(), 1, r.entry(), r.hash())
                    : r)
            .toList();
    return Reply.ok(CborWriter.bytes(new JournalRecord.Page(page)));
  }

  private boolean isDamaged(String node, long number) {
    return damaged.getOrDefault(node, -1) == number;
  }

  public Path backups() {
    return directory.resolve("backups");
  }

  /** Runs {@code toyctl backup} on the directory of {@link #create}. */
  CliHarness.Result backup(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addFirst("backup");
    words.add("--dir=" + backups());
    return cli.run(words.toArray(String[]::new));
  }

  /** Damages the first order as release 1.2.0 could: the manifest has the hash of the bad file. */
  void copyDamageInto(Path backup) throws IOException {
    BackupManifest.OrderFile good = BackupFiles.open(backup).manifest().orders().files().getFirst();
    try (OrderFileWriter file = new OrderFileWriter(backup, 0)) {
      for (LoggedOrder order : orders.subList(0, (int) good.count())) {
        file.write(order.number() == 0 ? flipped(order) : order);
      }
      Path manifest = backup.resolve("manifest.json");
      Files.writeString(
          manifest, Files.readString(manifest).replace(good.sha256(), file.finish().sha256()));
    }
  }

  BackupFiles create() throws IOException, InterruptedException {
    return create("backups");
  }

  BackupFiles create(String name) throws IOException, InterruptedException {
    requested.clear();
    try (ApiHttpClient http = new ApiHttpClient()) {
      return new BackupCreator(
              cli.config(),
              new NodeClient(http, cli.config()),
              Duration.ofSeconds(60),
              ORDERS_PER_FILE,
              progress -> {})
          .create(
              new BackupDirectory(directory.resolve(name), warnings::add),
              new BackupDirectory(directory.resolve("archive"), warning -> {}),
              cli.config(),
              Long.MAX_VALUE);
    }
  }

  static List<LoggedOrder> read(BackupFiles backup) throws IOException {
    List<LoggedOrder> read = new ArrayList<>();
    try (OrderFileReader rows = backup.orders()) {
      for (LoggedOrder row = rows.next(); row != null; row = rows.next()) {
        read.add(row);
      }
    }
    return read;
  }

  static List<JournalRecord> records(BackupFiles backup) throws IOException {
    List<JournalRecord> read = new ArrayList<>();
    try (var file =
        new JournalFile(backup.directory(), requireNonNull(backup.manifest().journal()))) {
      file.forEach(read::add);
    }
    return read;
  }
}
