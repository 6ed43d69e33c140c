package toystore.toyctl.cluster.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import toystore.config.Topology.Node;
import toystore.protocol.api.ProductName;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.backup.OrderFileReader;
import toystore.protocol.backup.OrderFileWriter;
import toystore.protocol.journal.JournalChain;
import toystore.protocol.message.ArchivedOrders;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.Stock;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.LogCursor;

/**
 * Copies orders from the replicas of a store to the files of a backup. Memory use does not depend
 * on the number of orders.
 */
final class OrderCopy implements Closeable {
  private final NodeClient client;
  private final Deque<Node> sources;
  private final Duration timeout;
  private final Path target;
  private final int ordersPerFile;
  private final ExecutorService fetcher = Executors.newVirtualThreadPerTaskExecutor();
  private final List<BackupManifest.OrderFile> files = new ArrayList<>();
  private final Map<String, Long> sold = new HashMap<>();
  private String hash = ArchivedOrders.NONE.hash();
  private @Nullable LogCursor cursor;

  /** Reads the orders before {@link #archived} that are in no reused file. */
  private @Nullable OrderFileReader baseOrders;

  private long archived;

  /** The number of the first order that no file contains yet. */
  private long next;

  /** The quantities of all orders before this one are in {@link #sold}. */
  private long counted;

  /**
   * @param sources the replicas from which to read. If one fails, the next one is used
   * @param timeout the limit for reading one page
   * @param target the directory of the backup
   * @param ordersPerFile the number of orders in each file except the last one
   */
  OrderCopy(
      NodeClient client, List<Node> sources, Duration timeout, Path target, int ordersPerFile) {
    this.client = client;
    this.sources = new ArrayDeque<>(sources);
    this.timeout = timeout;
    this.target = target;
    this.ordersPerFile = ordersPerFile;
  }

  long next() {
    return next;
  }

  /** The files with the orders that were copied or reused. */
  List<BackupManifest.OrderFile> files() {
    return files;
  }

  /** The quantity of each product in all orders of the backup. */
  Map<String, Long> sold() {
    return sold;
  }

  /** The running hash of the last order. */
  String hash() {
    return hash;
  }

  /**
   * Takes the full files of an earlier backup, whose orders must be the first orders of the store.
   * Two backups in one directory share the space of these files if the file system has hard links.
   * A backup never shares files with the archive, because it is the second copy of these orders.
   *
   * @param archived the number of orders that the store has dropped; the earlier backup must have
   *     them
   */
  void reuse(BackupFiles base, long archived) throws IOException {
    for (BackupManifest.OrderFile file : base.manifest().orders().files()) {
      if (file.count() < ordersPerFile || !base.isIntact(file)) {
        break;
      }
      Path from = base.directory().resolve(file.name());
      if (Objects.equals(base.directory().getParent(), target.getParent())) {
        linkOrCopy(from, target.resolve(file.name()));
      } else {
        Files.copy(from, target.resolve(file.name()));
      }
      files.add(file);
      next += file.count();
    }
    Map<String, JournalChain.Units> journal = base.journalUnits();
    for (Stock product : base.products()) {
      if (!product.saleTerms().pool()) {
        sold.put(
            product.name(),
            product.sold()
                + journal.getOrDefault(product.name(), JournalChain.Units.NONE).returned());
      }
    }
    this.archived = archived;
    baseOrders = base.ordersFrom(next);
    counted = base.manifest().orders().count();
    hash = base.manifest().orders().hash();
  }

  private static void linkOrCopy(Path from, Path to) throws IOException {
    try {
      Files.createLink(to, from);
    } catch (FileSystemException | UnsupportedOperationException _) {
      Files.copy(from, to);
    }
  }

  /**
   * Copies all further orders before the given number.
   *
   * @throws IOException if the files cannot be written, or if no replica provides the orders
   */
  void copyUpTo(long end) throws IOException, InterruptedException {
    while (next < end) {
      try (OrderFileWriter file = new OrderFileWriter(target, next)) {
        while (next < end && file.count() < ordersPerFile) {
          add(nextOrder(), file);
        }
        files.add(file.finish());
      }
    }
  }

  private @Nullable LoggedOrder nextOrder() throws IOException, InterruptedException {
    if (next < archived && baseOrders != null) {
      return baseOrders.next();
    }
    while (true) {
      LogCursor rows =
          cursor == null
              ? new LogCursor(client, sources.getFirst(), next - 1, timeout, fetcher)
              : cursor;
      cursor = rows;
      try {
        return rows.next();
      } catch (IOException e) {
        if (sources.size() == 1) {
          throw e;
        }
        sources.removeFirst();
        cursor = null;
      }
    }
  }

  private void add(@Nullable LoggedOrder order, OrderFileWriter file) throws IOException {
    if (order == null || order.number() != next) {
      throw new IOException(
          sources.getFirst().name()
              + " lacks order "
              + next
              + (order == null ? "" : "; the next one is " + order.number()));
    }
    file.write(order);
    if (next >= counted) {
      var _ = sold.merge(ProductName.canonical(order.name()), (long) order.quantity(), Long::sum);
      counted = next + 1;
      hash = order.hash();
    }
    next++;
  }

  @Override
  public void close() throws IOException {
    fetcher.shutdownNow();
    if (baseOrders != null) {
      baseOrders.close();
    }
  }
}
