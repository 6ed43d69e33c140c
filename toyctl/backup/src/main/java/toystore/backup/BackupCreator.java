package toystore.backup;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.CatalogComparison;
import toystore.toyctl.cluster.verify.OrderFence;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * Creates a full backup of a running store. The backup contains all orders before one entry of the
 * order replicas' Raft log, and the stock as it is after exactly these orders.
 *
 * <p>That entry is a fence: it changes no data, and only marks a position in the log. The order
 * leader appends the fence first, and the catalog reports its stock afterwards. So the reported
 * stock includes every order before the fence, as held or as sold units. But it also includes
 * purchases that came later or were never completed.
 *
 * <p>Therefore the backup takes only one quantity from the catalog: the number of units that were
 * ever stocked. It computes the sold and reserved quantities from the orders and the journal. All
 * remaining units are on hand.
 */
public final class BackupCreator {
  /** The number of orders, or of journal records, in each file of a backup except the last file. */
  public static final int ORDERS_PER_FILE = 100_000;

  /**
   * How long to wait for a replica to catch up with its leader. The backup does not read from an
   * order replica that has not applied the fence after this time.
   */
  private static final Duration MAX_LAG = Duration.ofSeconds(5);

  private final StoreConfig config;
  private final NodeClient client;
  private final Duration timeout;
  private final int ordersPerFile;
  private final Consumer<String> progress;
  private final RowProgress rows = new RowProgress();

  /**
   * @param timeout the time limit of each step, for example reading one page of orders
   * @param ordersPerFile {@link #ORDERS_PER_FILE}, or less in tests
   * @param progress receives a sentence about each step
   */
  public BackupCreator(
      StoreConfig config,
      NodeClient client,
      Duration timeout,
      int ordersPerFile,
      Consumer<String> progress) {
    this.config = config;
    this.client = client;
    this.timeout = timeout;
    this.ordersPerFile = ordersPerFile;
    this.progress = progress;
  }

  /**
   * Creates a backup, and reads it back to verify it. If an earlier backup in the directory has a
   * file with the same {@code ordersPerFile} orders or journal records, the new backup reuses that
   * file.
   *
   * @param archive provides the archived orders if no earlier backup has them
   * @param original the settings to save in the backup. If the running store is a temporary copy of
   *     stopped replicas, these are the settings of the original store
   * @param committedIndex if the running store is a temporary copy, the last index of the order
   *     replicas' Raft log that the original store is known to have committed. Otherwise {@link
   *     Long#MAX_VALUE}
   * @throws ToyctlException if the store does not answer, or if neither {@code directory} nor
   *     {@code archive} has the archived orders
   */
  public BackupFiles create(
      BackupDirectory directory, BackupDirectory archive, StoreConfig original, long committedIndex)
      throws IOException, InterruptedException {
    return directory.create(
        Instant.now(), target -> write(target, directory, archive, original, committedIndex));
  }

  /** Returns a short text that describes the progress of the backup. Thread-safe. */
  public String progress() {
    return rows.text();
  }

  private record Cut(OrderFence fence, Stock.Report stock, long timeMs) {}

  /**
   * Appends a fence and then reads the stock, so that the backup gets the products as they were at
   * the fence. Repeats both steps until two consecutive readings differ only by sales. That shows
   * that nobody edited a product between the two readings, and the last fence lies between them.
   *
   * <p>If the edits never pause, it uses the last attempt, whose products may be slightly newer
   * than the fence. {@link RestorePointReader} explains why that is safe.
   */
  private Cut cut(StockReader catalog) throws InterruptedException {
    List<Stock> before = List.of();
    Deadline patience = Deadline.in(RestorePointReader.PATIENCE);
    for (int tries = 1; ; tries++) {
      OrderFence fence = OrderFence.append(config, client, timeout, Deadline.in(timeout));
      Stock.Report stock = catalog.read(Deadline.in(timeout));
      if (stock == null) {
        throw ProductHistory.unanswered();
      }
      if (differOnlyBySales(before, stock.stock())
          || (tries >= RestorePointReader.TRIES && patience.passed())) {
        return new Cut(fence, stock, System.currentTimeMillis());
      }
      before = stock.stock();
    }
  }

  private static boolean differOnlyBySales(List<Stock> before, List<Stock> after) {
    return before.size() == after.size()
        && IntStream.range(0, before.size())
            .allMatch(i -> before.get(i).differsOnlyBySales(after.get(i)));
  }

  private Map<String, Path> write(
      Path target,
      BackupDirectory directory,
      BackupDirectory archive,
      StoreConfig original,
      long committedIndex)
      throws IOException, InterruptedException {
    Consumer<String> warnings = directory.warnings();
    // List the existing backups before appending the fence, so that no listed backup contains
    // orders or records from after the fence.
    List<BackupFiles> present = directory.all();
    CatalogCheck.requireAgreement(
        new CatalogComparison(config, client, Deadline.in(MAX_LAG)), warnings);
    StockReader catalog = new StockReader(config, client);
    Cut cut = cut(catalog);
    OrderFence fence = cut.fence();
    Stock.Report stock = cut.stock();
    ProductHistory edits = new ProductHistory(catalog, timeout);
    BackupManifest.Changes changes = ChangesFile.write(target, edits.upTo(stock.stock()));

    List<Node> replicas = sources(fence);
    StoreHistory history = new StoreHistory(client, timeout);
    List<BackupFiles> sameOrders =
        directory.reusable(history.withFirstOrders(present, replicas).reversed());
    List<BackupFiles> sameJournal =
        directory.reusable(history.ancestors(present, replicas).reversed());
    List<BackupFiles> copies = new ArrayList<>(sameOrders);
    long archived = client.archived(fence.leader(), timeout).count();
    if (archived > 0) {
      copies.addAll(history.withFirstOrders(archive.all(), replicas).reversed());
      if (copies.isEmpty()) {
        throw lostArchive(archive, archived);
      }
    }
    progress.accept("copying and checking " + fence.orders() + " orders");
    rows.begin(fence.orders() + fence.records());
    try (BackupWriter writer =
        new BackupWriter(
            target,
            ordersPerFile,
            new RowSources(warnings)
                .replicas(client, replicas, fence.orders(), fence.records(), timeout)
                .ordersOf(copies)
                .recordsOf(sameJournal),
            warnings,
            rows,
            true)) {
      // A second thread verifies each written file while this thread writes the next files. The
      // journal takes the longest to verify, so copy it before the orders.
      RowCopy.Copied records = writer.records(fence.records(), sameJournal);
      RowCopy.Copied orders = writer.orders(fence.orders(), sameOrders);

      Map<String, Long> orderedUnits = new HashMap<>();
      orders.units().forEach((name, units) -> orderedUnits.put(name, units.ordered()));
      List<Stock> products =
          afterOrders(
              stock.stock(), orderedUnits, records.units(), stock.records() > fence.records());
      var head =
          new OrderHead(
              fence.index(), fence.orders(), orders.hash(), fence.records(), records.hash());
      boolean confirmed = new OrderMajority(config.nodes(Role.ORDER), client).confirms(head);
      BackupMarks.noteUnconfirmed(target, confirmed ? committedIndex : 0);
      BackupWriter.writeManifest(
          target,
          new RestorePoint.State(
              cut.timeMs(), head, changes.count(), edits.lastOf(changes.count())),
          orders.files(),
          records.files(),
          new BackupWriter.Rest(
              config.cluster(),
              BackupFiles.writeProducts(target, products, stock.appliedIndex()),
              changes,
              BackupFiles.writeSettings(target, BackupSettings.text(original, warnings))));
      return writer.verify();
    }
  }

  /**
   * Returns the replicas to read from: the followers that have applied the fence and are not known
   * to have diverged, and then the leader. The leader comes last, because it is busier than the
   * followers.
   */
  private List<Node> sources(OrderFence fence) throws InterruptedException {
    List<Node> followers =
        config.nodes(Role.ORDER).stream().filter(node -> !node.equals(fence.leader())).toList();
    List<Node> sources = new ArrayList<>();
    fence
        .awaitApplied(followers, client, Deadline.in(MAX_LAG))
        .forEach((node, state) -> {
          if (state.reached() && !client.differs(node, MAX_LAG)) {
            sources.add(node);
          }
        });
    sources.add(fence.leader());
    return sources;
  }

  private static ToyctlException lostArchive(BackupDirectory archive, long archived) {
    return new ToyctlException(
        ExitCode.FAILED,
        "archive " + archive.path(),
        "the store has dropped its first "
            + archived
            + " orders, and this directory has no intact copy of them",
        "toyctl archive check --archive DIRECTORY");
  }

  /**
   * Returns the stock as it is after exactly the orders and journal records of the backup. The
   * ordered units of a product come from the orders, and those of a pool come from the journal.
   *
   * @param orderedUnits the ordered quantity of each product in the backup's orders
   * @param ahead whether {@code stock} may be newer than the backup's last journal record. After
   *     that record, buyers may have returned units, and staff may have removed them from the
   *     stock. The backup still counts these units as sold, so its sold quantity can exceed the
   *     stocked quantity in {@code stock}. If {@code ahead} is true, the result shows the excess as
   *     a shortfall. If it is false, an excess is an error
   */
  static List<Stock> afterOrders(
      List<Stock> stock,
      Map<String, Long> orderedUnits,
      Map<String, JournalChain.Units> journal,
      boolean ahead) {
    Set<String> unknown = new TreeSet<>(orderedUnits.keySet());
    unknown.addAll(journal.keySet());
    List<Stock> after = new ArrayList<>();
    for (Stock product : stock) {
      unknown.remove(product.name());
      JournalChain.Units units = journal.getOrDefault(product.name(), JournalChain.Units.NONE);
      long ordered =
          product.saleSetup().pool()
              ? units.ordered()
              : orderedUnits.getOrDefault(product.name(), 0L);
      long quantity = ordered - units.returned();
      long taken = quantity + units.reserved();
      long known = product.stocked() - requireNonNullElse(product.shortfall(), 0L);
      if (taken > product.stocked() && !ahead) {
        throw inconsistent(
            product.name()
                + " was stocked "
                + product.stocked()
                + " times, but "
                + quantity
                + " units were sold");
      }
      after.add(
          new Stock(
              product.name(),
              product.priceCents(),
              Math.max(known, taken),
              Math.max(0, known - taken),
              0,
              quantity,
              product.version(),
              product.retired(),
              units.reserved() == 0 ? null : units.reserved(),
              taken > known ? taken - known : null,
              product.restock(),
              product.limit(),
              product.terms()));
    }
    if (!unknown.isEmpty()) {
      throw inconsistent(
          "the catalog lacks ordered products or their pools: " + String.join(", ", unknown));
    }
    return after;
  }

  private static ToyctlException inconsistent(String why) {
    return new ToyctlException(
        ExitCode.VERIFICATION_FAILED,
        "the stock does not match the orders",
        why + "; no backup was created",
        "toyctl verify");
  }
}
