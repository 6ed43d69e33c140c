package toystore.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;
import toystore.toyctl.cluster.RowProgress;

/**
 * Writes a temporary backup from the data of other backups. It copies their orders, journal records
 * and changes of products from the beginning up to a given end. The temporary backup is deleted
 * when the {@link BackupDirectory} is closed. The same arguments always produce the same rows.
 *
 * @param rows the sources of the orders and records
 * @param catalog the backup that provides the changes of products
 * @param products the products to write. Their sold and reserved units are recomputed from the
 *     orders and records
 */
record PartialBackup(
    RowSources rows, BackupFiles catalog, List<Stock> products, @Nullable String settings) {

  /**
   * @param end where the new backup ends. Only its time, its log index and its counts are used, and
   *     its hashes are ignored
   */
  BackupFiles write(BackupDirectory directory, String name, RestorePoint.State end)
      throws IOException, InterruptedException {
    Path target = directory.joined().resolve(name);
    DurableFiles.deleteTree(target);
    Files.createDirectories(target);
    RowCopy.Copied orders;
    RowCopy.Copied records;
    try (var writer =
        new BackupWriter(
            target, BackupCreator.ORDERS_PER_FILE, rows, _ -> {}, new RowProgress(), false)) {
      orders = writer.orders(end.head().orders(), List.of());
      records = writer.records(end.head().records(), List.of());
    }
    Map<String, Long> orderedUnits = new HashMap<>();
    orders.units().forEach((product, units) -> orderedUnits.put(product, units.ordered()));
    List<ProductChangeLine> last = new ArrayList<>();
    BackupManifest.Changes changes;
    try (ChangesFile all = catalog.changes()) {
      changes =
          ChangesFile.write(
              target,
              _ -> {
                List<ProductChangeLine> page =
                    all.nextPage().stream().filter(line -> line.number() < end.changes()).toList();
                page.stream().filter(line -> line.number() == end.changes() - 1).forEach(last::add);
                return page;
              });
    }
    OrderHead head = end.head();
    BackupWriter.writeManifest(
        target,
        new RestorePoint.State(
            end.timeMs(),
            new OrderHead(
                head.index(), head.orders(), orders.hash(), head.records(), records.hash()),
            changes.count(),
            last.isEmpty() ? "" : last.getFirst().identity()),
        orders.files(),
        records.files(),
        new BackupWriter.Rest(
            catalog.manifest().store(),
            BackupFiles.writeProducts(
                target,
                BackupCreator.afterOrders(products, orderedUnits, records.units(), true),
                catalog.manifest().products().logIndex()),
            changes,
            settings == null ? null : BackupFiles.writeSettings(target, settings)));
    return BackupFiles.open(target);
  }
}
