package toystore.backup;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.BackupManifest.OrderFile;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.JournalFileWriter;
import toystore.internal.stored.backup.OrderFileWriter;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain.Units;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.toyctl.cluster.RowProgress;

/**
 * Joins a full backup (the base) and its increments into one full backup, because the nodes cannot
 * read increments. The result is temporary, and refers to the large files of the base through
 * symbolic links. The same restore point always produces the same rows.
 *
 * <p>{@link #intoBase} copies the temporary result into a new permanent backup with files of the
 * usual size. Meanwhile, the continuous backup keeps adding increments to the old backup, and the
 * new backup lacks their rows. When the continuous backup switches to the new backup, it reads
 * these rows from the store again, and writes them into the new backup's first increment. So
 * neither backup depends on the other, and either can be deleted.
 */
final class IncrementJoin implements IncrementFile.Sink {
  private final Map<String, Stock> products = new LinkedHashMap<>();
  private final Map<String, Long> sold = new HashMap<>();
  private final Map<String, Units> units = new HashMap<>();
  private final List<ProductChangeLine> changes = new ArrayList<>();
  private final OrderFileWriter orders;
  private final JournalFileWriter records;
  private long catalogIndex;
  private @Nullable String settings;

  private IncrementJoin(BackupFiles base, OrderFileWriter orders, JournalFileWriter records)
      throws IOException {
    this.orders = orders;
    this.records = records;
    for (Stock row : base.products()) {
      products.put(row.name(), row);
      if (row.sold() + row.reservedUnits() > 0) {
        sold.put(row.name(), row.sold());
        units.put(
            row.name(), new Units(row.reservedUnits(), row.sold(), 0, row.saleSetup().pool()));
      }
    }
  }

  /**
   * Returns a restore point as a full backup. If the restore point has increments, the result is
   * temporary, and is deleted when the directory is closed.
   */
  static BackupFiles open(BackupDirectory directory, RestorePoint restorePoint)
      throws IOException, InterruptedException {
    BackupFiles base = directory.fetch(restorePoint.backup());
    return restorePoint.increment() == 0
        ? base
        : join(directory, BaseRepair.intact(directory, base), restorePoint);
  }

  /**
   * Joins the increments of a restore point with {@code base}, which is the restore point's full
   * backup or a repaired copy of it.
   */
  static BackupFiles join(BackupDirectory directory, BackupFiles base, RestorePoint restorePoint)
      throws IOException {
    if (restorePoint.increment() == 0) {
      return base;
    }
    Path target = directory.joined().resolve(restorePoint.name());
    DurableFiles.deleteTree(target);
    Files.createDirectories(target);
    OrderHead head = base.manifest().head();
    try (var orders = new OrderFileWriter(target, head.orders());
        var records = new JournalFileWriter(target, head.records())) {
      IncrementJoin join = new IncrementJoin(base, orders, records);
      RestorePoint reached =
          new Increments(directory, restorePoint.backup())
              .replay(
                  new RestorePoint(
                      restorePoint.backup(),
                      0,
                      RestorePoint.of(base).state(),
                      CatalogEdits.Mark.NONE),
                  restorePoint.increment(),
                  Long.MAX_VALUE,
                  join);
      join.finish(base, reached.state(), target);
    }
    return BackupFiles.open(target);
  }

  private void finish(BackupFiles base, RestorePoint.State state, Path target) throws IOException {
    BackupManifest stated = base.manifest();
    for (OrderFile file : RowKind.allFiles(stated)) {
      Path name = requireNonNull(Path.of(file.name()).getFileName());
      Files.createSymbolicLink(
          target.resolve(name), base.directory().resolve(name).toAbsolutePath());
    }
    BackupManifest.Changes allChanges;
    try (ChangesFile old = base.changes()) {
      allChanges =
          ChangesFile.write(
              target,
              last ->
                  last + 1 < stated.changes().count()
                      ? old.nextPage()
                      : last + 1 == stated.changes().count() ? changes : List.of());
    }
    List<Stock> stock =
        BackupCreator.afterOrders(List.copyOf(products.values()), sold, units, true);
    BackupWriter.writeManifest(
        target,
        state,
        orders.count() == 0
            ? stated.orders().files()
            : plus(stated.orders().files(), orders.finish()),
        plus(stated.journalFiles(), records.finish()),
        new BackupWriter.Rest(
            stated.store(),
            BackupFiles.writeProducts(target, stock, catalogIndex),
            allChanges,
            BackupFiles.writeSettings(
                target, requireNonNull(settings, "each first increment has settings"))));
  }

  private static List<OrderFile> plus(List<OrderFile> files, OrderFile last) {
    return last.count() == 0 ? files : Stream.concat(files.stream(), Stream.of(last)).toList();
  }

  /**
   * Writes a restore point as a new full backup in the directory. It reads only backups, and sends
   * no request to the store.
   */
  static BackupFiles intoBase(BackupDirectory directory, RestorePoint restorePoint, int rowsPerFile)
      throws IOException, InterruptedException {
    BackupFiles joined = open(directory, restorePoint);
    BackupManifest stated = joined.manifest();
    Set<OrderFile> own = Set.copyOf(RowKind.allFiles(stated));
    List<BackupFiles> earlier =
        directory.reusable(
            directory.all().reversed().stream()
                .filter(other ->
                    RowKind.allFiles(other.manifest()).stream()
                        .allMatch(file -> file.count() != rowsPerFile || own.contains(file)))
                .toList());
    RowSources rows =
        new RowSources(directory.warnings()).ordersOf(List.of(joined)).recordsOf(List.of(joined));
    return directory.create(
        Instant.now(),
        target -> {
          BackupMarks.noteUnconfirmed(target, BackupMarks.confirmedIndex(directory, restorePoint));
          for (String name :
              List.of(
                  stated.products().name(),
                  stated.changes().name(),
                  requireNonNull(stated.settings()).name())) {
            Files.copy(joined.directory().resolve(name), target.resolve(name));
          }
          try (BackupWriter writer =
              new BackupWriter(
                  target, rowsPerFile, rows, directory.warnings(), new RowProgress(), true)) {
            BackupWriter.writeManifest(
                target,
                restorePoint.state(),
                writer.orders(restorePoint.head().orders(), earlier).files(),
                writer.records(restorePoint.head().records(), earlier).files(),
                new BackupWriter.Rest(
                    stated.store(), stated.products(), stated.changes(), stated.settings()));
            return writer.verify();
          }
        });
  }

  @Override
  public void header(IncrementFile.Header header) {
    if (header.whole()) {
      products.clear();
    }
    catalogIndex = header.catalogIndex();
    settings = header.settings() == null ? settings : header.settings();
  }

  @Override
  public void product(Stock product) {
    products.put(product.name(), product);
  }

  @Override
  public void change(ProductChangeLine change) {
    changes.add(change);
  }

  @Override
  public void record(JournalRecord record) throws IOException {
    records.write(record);
  }

  @Override
  public void order(LoggedOrder order) throws IOException {
    orders.write(order);
  }

  @Override
  public void units(Map<String, Long> ordered, Map<String, Units> moved) {
    ordered.forEach((name, quantity) -> sold.merge(name, quantity, Long::sum));
    moved.forEach((name, more) -> units.merge(name, more, Units::plus));
  }
}
