package toystore.toyctl.cluster.backup;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.backup.ChangesFile;
import toystore.protocol.backup.JournalFile;
import toystore.protocol.journal.JournalChain;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.message.Stock;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.OrderFence;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * Creates a backup of a running store. The backup contains all orders before one entry of the order
 * log, and the stock as it is after exactly these orders.
 *
 * <p>The entry is a fence, which the order leader appends first. The catalog reports its stock
 * after that, so this stock accounts for every order before the fence, as held or as sold. It also
 * accounts for purchases that came later or were never completed. Therefore the backup takes only
 * the quantity that was ever stocked from the catalog, and computes the sold and reserved
 * quantities from the orders and the journal. All other pieces are on hand.
 */
public final class BackupCreator {
  /** The number of orders in each file of a backup except the last one. */
  public static final int ORDERS_PER_FILE = 100_000;

  /** A replica that has not applied the fence after this time is not used as the source. */
  private static final Duration MAX_LAG = Duration.ofSeconds(5);

  private final StoreConfig config;
  private final NodeClient client;
  private final Duration timeout;
  private final int ordersPerFile;
  private final Consumer<String> progress;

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
   * Creates a backup. Copies only the orders that no earlier backup in the directory contains.
   *
   * @param archive provides the archived orders if no earlier backup has them
   * @throws ToyctlException if the store does not answer, or if neither directory has the archived
   *     orders
   */
  public BackupFiles create(BackupDirectory directory, BackupDirectory archive)
      throws IOException, InterruptedException {
    return create(directory, archive, config);
  }

  /** Creates a backup with the settings of another store, of which the running one is a copy. */
  public BackupFiles create(
      BackupDirectory directory, BackupDirectory archive, StoreConfig original)
      throws IOException, InterruptedException {
    Instant time = Instant.now();
    return directory.create(
        time, incomplete -> write(incomplete, directory, archive, time, original));
  }

  private void write(
      Path target,
      BackupDirectory directory,
      BackupDirectory archive,
      Instant time,
      StoreConfig original)
      throws IOException, InterruptedException {
    OrderFence fence = OrderFence.append(config, client, timeout, Deadline.in(timeout));
    StockReader catalog = new StockReader(config, client);
    Stock.Report stock = catalog.read(Deadline.in(timeout));
    if (stock == null) {
      throw ProductHistory.unanswered();
    }
    BackupManifest.Changes changes =
        ChangesFile.write(target, new ProductHistory(catalog, timeout).upTo(stock.stock()));
    List<Node> sources = sources(fence);
    long archived = client.archived(fence.leader(), timeout).count();
    BackupFiles base = base(directory.all(), sources, archived);
    if (base == null && archived > 0) {
      base = archivedBase(archive, sources, archived);
    }
    try (OrderCopy copy = new OrderCopy(client, sources, timeout, target, ordersPerFile)) {
      if (base != null) {
        copy.reuse(base, archived);
      }
      progress.accept(
          "copying "
              + (fence.orders() - copy.next())
              + " of "
              + fence.orders()
              + " orders"
              + (base == null ? "" : "; the others are in " + BackupDirectory.name(base)));
      copy.copyUpTo(fence.orders());
      JournalChain sales = new JournalChain();
      BackupManifest.Journal journal =
          fence.records() == 0
              ? null
              : JournalFile.write(target, fence.records(), from -> records(sources, from), sales);
      BackupManifest.Products products =
          BackupFiles.writeProducts(
              target,
              afterOrders(
                  stock.stock(), copy.sold(), sales.units(), stock.records() > fence.records()),
              stock.appliedIndex());
      BackupFiles.writeManifest(
          target,
          new BackupManifest(
              BackupManifest.FORMAT,
              time.truncatedTo(ChronoUnit.SECONDS).toString(),
              config.cluster(),
              new BackupManifest.Orders(fence.orders(), copy.hash(), fence.index(), copy.files()),
              products,
              changes,
              journal,
              BackupSettings.write(target, original, directory.warnings())));
    }
  }

  /**
   * The next records from the first replica that has them. One that fails is asked last from then
   * on.
   */
  private List<JournalRecord> records(List<Node> sources, long from)
      throws IOException, InterruptedException {
    IOException failure = new IOException("no replica has record " + from + " of the journal");
    for (int i = 0; i < sources.size(); i++) {
      try {
        List<JournalRecord> page = client.journal(sources.getFirst(), from, timeout);
        if (!page.isEmpty()) {
          return page;
        }
      } catch (IOException e) {
        failure = e;
      }
      Collections.rotate(sources, -1);
    }
    throw failure;
  }

  /**
   * The replicas that have all orders before the fence. The leader comes last, because it has more
   * work than the others.
   */
  private List<Node> sources(OrderFence fence) throws InterruptedException {
    List<Node> followers =
        config.nodes(Role.ORDER).stream().filter(node -> !node.equals(fence.leader())).toList();
    List<Node> sources = new ArrayList<>();
    fence
        .awaitApplied(followers, client, Deadline.in(MAX_LAG))
        .forEach(
            (node, state) -> {
              if (state.reached()) {
                sources.add(node);
              }
            });
    sources.add(fence.leader());
    return sources;
  }

  private BackupFiles archivedBase(BackupDirectory archive, List<Node> replicas, long archived)
      throws IOException, InterruptedException {
    BackupFiles base = base(archive.all(), replicas, archived);
    if (base == null) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "archive " + archive.path(),
          "the store has dropped its first "
              + archived
              + " orders, and this directory has no intact copy of them",
          "toyctl archive check --archive DIRECTORY");
    }
    return base;
  }

  /**
   * The newest intact backup whose orders are also the first orders of this store. Null if there is
   * none, or if no replica answers.
   */
  private @Nullable BackupFiles base(List<BackupFiles> earlier, List<Node> replicas, long archived)
      throws InterruptedException {
    for (Node replica : replicas) {
      try {
        return base(earlier, replica, archived);
      } catch (IOException e) {
        progress.accept(replica.name() + " does not return its orders: " + ErrorText.reason(e));
      }
    }
    return null;
  }

  private @Nullable BackupFiles base(List<BackupFiles> earlier, Node replica, long archived)
      throws IOException, InterruptedException {
    StoreHistory history = new StoreHistory(client, timeout);
    for (BackupFiles backup : earlier.reversed()) {
      if (history.beginsWith(backup.manifest().orders(), replica) && isUsable(backup, archived)) {
        return backup;
      }
    }
    return null;
  }

  /** Whether the parts of a backup that the store cannot replace are intact. */
  private boolean isUsable(BackupFiles backup, long archived) {
    try {
      for (BackupManifest.OrderFile file : backup.manifest().orders().files()) {
        if (file.first() < archived && !backup.isIntact(file)) {
          throw new IOException(
              backup.directory().resolve(file.name()) + " was changed or deleted");
        }
      }
      var _ = backup.journalUnits();
      return !backup.products().isEmpty();
    } catch (IOException e) {
      progress.accept("an earlier backup is damaged: " + ErrorText.reason(e));
      return false;
    }
  }

  /**
   * The stock after exactly the orders of the backup. The journal has all units of the pools.
   *
   * @param sold the quantity of each product in these orders
   * @param ahead whether the stock reflects later records. Units may then have returned and been
   *     written off, and are a shortfall in the backup
   */
  static List<Stock> afterOrders(
      List<Stock> stock,
      Map<String, Long> sold,
      Map<String, JournalChain.Units> journal,
      boolean ahead) {
    Set<String> unknown = new TreeSet<>(sold.keySet());
    unknown.addAll(journal.keySet());
    List<Stock> after = new ArrayList<>();
    for (Stock product : stock) {
      unknown.remove(product.name());
      JournalChain.Units units = journal.getOrDefault(product.name(), JournalChain.Units.NONE);
      long ordered =
          product.saleTerms().pool() ? units.ordered() : sold.getOrDefault(product.name(), 0L);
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
                + " pieces were sold");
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
