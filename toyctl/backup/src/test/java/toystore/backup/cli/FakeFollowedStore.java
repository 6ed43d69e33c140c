package toystore.backup.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import toystore.backup.BackupCreator;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupNotes;
import toystore.backup.BackupUpdater;
import toystore.backup.RestorePoint;
import toystore.client.internal.ApiHttpClient;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.Json;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Restore;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.cli.TestStock;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Fake replicas that an updater can follow, one round at a time. */
abstract class FakeFollowedStore extends FakeBackupSource {
  final List<AutoCloseable> opened = new ArrayList<>();
  final List<Long> prices = new ArrayList<>();
  final List<String> paths = new CopyOnWriteArrayList<>();
  final List<String> told = new CopyOnWriteArrayList<>();
  UUID process = new UUID(1, 1);
  String leader = "order-3";
  final Map<Integer, Long> priceTimes = new HashMap<>();
  long changedMs;
  Runnable afterHead = () -> {};
  private int restores;

  String address() {
    return backups().toString();
  }

  @Nullable Path credentials() {
    return null;
  }

  byte[] load(String file) throws IOException {
    return Files.readAllBytes(backups().resolve(file));
  }

  void store(String file, byte[] content) throws IOException {
    Files.write(backups().resolve(file), content);
  }

  void delete(String file) throws IOException {
    DurableFiles.deleteTree(backups().resolve(file));
  }

  @BeforeEach
  void beginJournal() {
    append(new JournalEntry.Begun());
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
    opened.clear();
  }

  @Override
  synchronized Reply answer(String node, Request request) {
    paths.add(request.method() + " " + request.path() + "?" + request.query());
    boolean glance = request.query().equals("glance");
    var mark = new CatalogEdits.Mark(process, prices.size(), prices.size());
    return switch (request.path()) {
      case "/head" -> {
        if (!node.equals(leader)) {
          yield Reply.problem(421, "this replica does not lead");
        }
        var head =
            new OrderHead(
                orders.size() + journal.size(),
                orders.size(),
                orders.isEmpty() ? RunningHash.START : orders.getLast().hash(),
                journal.size(),
                journal.getLast().hash());
        if (!glance) {
          afterHead.run();
        }
        yield Reply.ok(head);
      }
      case "/going-back" -> {
        if (request.method().equals("POST")) {
          append(report(request).loss());
        }
        yield Reply.ok(goingBack());
      }
      case ApiPaths.RESTORES ->
          Reply.ok(
              journal.stream()
                  .filter(record ->
                      record.entry() instanceof JournalEntry.Restored
                          || (record.entry() instanceof WentBack loss && loss.accepted()))
                  .map(record -> new Restore(record.orders(), record.stamp().wallMs()))
                  .toList());
      case "/edits" -> {
        boolean whole = !request.query().contains(process.toString());
        List<Stock> rows = List.of(TestStock.plain(product, priceCents, STOCKED, STOCKED, 0, 0, 9));
        yield Reply.ok(
            glance
                ? mark
                : new CatalogEdits(
                    mark,
                    12,
                    whole,
                    whole || request.parameter("after", 0) < prices.size() ? rows : List.of()));
      }
      case ApiPaths.PRODUCT_CHANGES ->
          Reply.data(
              IntStream.range(0, prices.size())
                  .skip(request.parameter("after", -1) + 1)
                  .limit(2)
                  .mapToObj(
                      n -> priceChange(n, requireNonNull(priceTimes.get(n)), prices.get(n), 1))
                  .toList());
      default -> super.answer(node, request);
    };
  }

  private static WentBack.Report report(Request request) {
    try {
      return Json.fromJson(request.body(), WentBack.Report.class);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  synchronized WentBack.State goingBack() {
    WentBack.State state = new WentBack.State("", false);
    for (JournalRecord record : journal) {
      state =
          switch (record.entry()) {
            case WentBack loss when !loss.accepted() -> new WentBack.State(state.history(), true);
            case WentBack _, JournalEntry.Begun _, JournalEntry.Restored _ ->
                new WentBack.State(record.hash(), false);
            default -> state;
          };
    }
    return state;
  }

  /** The store continues from its first rows, as after a snapshot or a restore. */
  synchronized void goBack(int keptOrders, int keptRecords) {
    orders.subList(keptOrders, orders.size()).clear();
    journal.subList(keptRecords, journal.size()).clear();
    fence = keptOrders;
    process = UUID.randomUUID();
  }

  /** Waits for a later millisecond, and returns a time between the steps before and after. */
  static String pause() {
    long begun = System.currentTimeMillis();
    while (System.currentTimeMillis() < begun + 2) {
      Thread.onSpinWait();
    }
    return Instant.ofEpochMilli(begun + 1).toString().replaceFirst("(:..)Z", "$1.000Z");
  }

  /** Moves the data directory away, and runs {@code backup restore}. */
  CliHarness.Result restore(String... arguments) throws IOException {
    if (Files.exists(cli.data)) {
      Files.move(cli.data, directory.resolve("aside-" + restores++));
    }
    List<String> words = new ArrayList<>(List.of("restore", "-o", "json"));
    words.addAll(List.of(arguments));
    return backup(words.toArray(String[]::new)).succeeded();
  }

  @Override
  JournalRecord.Stamp nextStamp() {
    return new JournalRecord.Stamp(
        orders.size() + journal.size() + 1L, 1, System.currentTimeMillis());
  }

  synchronized void price(long cents) {
    priceCents = cents;
    priceTimes.put(prices.size(), System.currentTimeMillis() + changedMs);
    prices.add(cents);
  }

  BackupDirectory openPlace() throws IOException {
    return BackupDirectory.at(address(), credentials(), directory, told::add);
  }

  BackupUpdater updater() {
    return updater(1_000);
  }

  BackupUpdater updater(int pieces) {
    ApiHttpClient http = new ApiHttpClient();
    Duration timeout = Duration.ofSeconds(5);
    var updater =
        new BackupUpdater(
            new BackupUpdater.Environment() {
              @Override
              public StoreConfig connect() {
                return cli.config();
              }

              @Override
              public NodeClient client(StoreConfig config) {
                return new NodeClient(http, config);
              }

              @Override
              public BackupDirectory open() throws IOException {
                return openPlace();
              }

              @Override
              public BackupFiles create(BackupDirectory place, StoreConfig config)
                  throws IOException, InterruptedException {
                return new BackupCreator(config, client(config), timeout, ORDERS_PER_FILE, _ -> {})
                    .create(
                        place,
                        new BackupDirectory(directory.resolve("archive"), told::add),
                        config,
                        Long.MAX_VALUE);
              }

              @Override
              public void join(BackupDirectory place, BackupNotes.Work<BackupFiles> join)
                  throws IOException, InterruptedException {
                var _ = join.run();
              }

              @Override
              public void following(BackupDirectory place, RestorePoint moment) {}

              @Override
              public boolean compare(BackupDirectory place) {
                return true;
              }

              @Override
              public void warn(String text) {
                told.add(text);
              }
            },
            timeout,
            new BackupUpdater.Limits(pieces, Duration.ofDays(1), Duration.ZERO, ORDERS_PER_FILE));
    opened.addAll(List.of(http, updater));
    return updater;
  }

  RestorePoint sell(BackupUpdater updater, int count) throws Exception {
    place(count, "a");
    RestorePoint moment = updater.copy();
    while (System.currentTimeMillis() <= moment.state().timeMs()) {
      Thread.onSpinWait();
    }
    return moment;
  }

  BackupFiles find(@Nullable String name) throws Exception {
    BackupDirectory place = openPlace();
    opened.add(place);
    return place.find(name);
  }

  void assertHasAll(@Nullable String name) throws Exception {
    BackupFiles files = find(name);
    assertThat(read(files)).isEqualTo(orders);
    assertThat(records(files)).isEqualTo(journal);
    assertThat(files.products())
        .containsExactly(
            TestStock.plain(
                product, priceCents, STOCKED, STOCKED - orders.size(), 0, orders.size(), 9));
    try (ChangesFile changes = files.changes()) {
      assertThat(changes.nextPage()).map(ProductChangeLine::priceCents).isEqualTo(prices);
    }
  }

  static String base(RestorePoint moment) {
    return BackupDirectory.name(moment.backup());
  }

  static String file(RestorePoint moment) {
    return base(moment) + "/pieces/000000/00000000" + moment.increment() + ".jsonl.gz";
  }

  static RestorePoint awaitNewBase(BackupUpdater updater, RestorePoint old) {
    return await()
        .pollInSameThread()
        .ignoreExceptions()
        .until(updater::copy, moment -> !base(moment).equals(base(old)));
  }
}
