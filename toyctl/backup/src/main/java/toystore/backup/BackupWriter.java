package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.BackupManifest.OrderFile;
import toystore.internal.stored.backup.JournalFileWriter;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.backup.OrderFileWriter;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.toyctl.cluster.RowProgress;

/**
 * Writes the orders, the journal records and the manifest of a new backup, and reads them back to
 * verify them. A second thread reads each file while the next file is written.
 */
final class BackupWriter implements AutoCloseable {
  private final BackupIntegrity integrity = new BackupIntegrity();
  private final Map<String, Path> reused = new HashMap<>();
  private final ExecutorService reader = Executors.newSingleThreadExecutor();
  private final RowProgress progress;
  private final boolean verifies;
  private final Path target;
  private final int rowsPerFile;
  private final RowSources sources;
  private final Consumer<String> warnings;

  /**
   * @param verifies whether the caller will call {@link #verify}
   */
  BackupWriter(
      Path target,
      int rowsPerFile,
      RowSources sources,
      Consumer<String> warnings,
      RowProgress progress,
      boolean verifies) {
    this.verifies = verifies;
    this.progress = progress;
    this.target = target;
    this.rowsPerFile = rowsPerFile;
    this.sources = sources;
    this.warnings = warnings;
  }

  RowCopy.Copied orders(long all, List<BackupFiles> earlier)
      throws IOException, InterruptedException {
    try (CheckedRows<LoggedOrder> rows = sources.orders()) {
      return copy(
          RowKind.ORDERS,
          all,
          earlier,
          (first, hash, count) -> {
            OrderChain chain = new OrderChain(first, hash);
            try (OrderFileWriter file = new OrderFileWriter(target, first)) {
              while (file.count() < count) {
                file.write(rows.read(chain.next(), chain::add));
                progress.add(1);
              }
              return new RowKind.Span(file.finish(), chain);
            }
          });
    }
  }

  RowCopy.Copied records(long all, List<BackupFiles> earlier)
      throws IOException, InterruptedException {
    try (CheckedRows<JournalRecord> rows = sources.records()) {
      return copy(
          RowKind.RECORDS,
          all,
          earlier,
          (first, hash, count) -> {
            JournalChain chain = new JournalChain(first, hash);
            try (JournalFileWriter file = new JournalFileWriter(target, first)) {
              while (chain.next() < first + count) {
                file.write(rows.read(chain.next(), chain::add));
                progress.add(1);
              }
              return new RowKind.Span(file.finish(), chain.hash(), chain.units());
            }
          });
    }
  }

  private RowCopy.Copied copy(
      RowKind kind, long all, List<BackupFiles> earlier, RowCopy.NewFile file)
      throws IOException, InterruptedException {
    RowCopy.NewFile readBack =
        (first, hash, count) -> {
          RowKind.Span span = file.write(first, hash, count);
          // The result can be ignored. If this read fails, verify() reads the file again and throws
          // the exception.
          var _ = reader.submit(() -> integrity.read(kind, target, span.file(), hash));
          return span;
        };
    RowCopy.Copied copied =
        new RowCopy(kind, target, rowsPerFile, integrity, warnings, progress)
            .copy(all, earlier, verifies ? readBack : file);
    reused.putAll(copied.reused());
    return copied;
  }

  /**
   * Verifies the whole backup, whose manifest must already be written. Returns a map from the name
   * of each reused file to its source, as {@link BackupDirectory.Writer} requires.
   */
  Map<String, Path> verify() throws IOException {
    reader.close();
    BackupFiles written = BackupFiles.open(target);
    integrity.require(written);
    CatalogCheck.comparePrices(written, warnings);
    return reused;
  }

  /**
   * Stops the reading thread, and waits for it. The caller may delete the backup next, and deleting
   * a file frees no disk space while the file is open.
   */
  @Override
  public void close() {
    reader.shutdownNow();
    reader.close();
  }

  /** The parts of a manifest besides the orders and records. */
  record Rest(
      String store,
      BackupManifest.Products products,
      BackupManifest.Changes changes,
      BackupManifest.@Nullable Settings settings) {}

  static void writeManifest(
      Path target,
      RestorePoint.State state,
      List<OrderFile> orders,
      List<OrderFile> records,
      Rest rest)
      throws IOException {
    OrderHead head = state.head();
    BackupFiles.writeManifest(
        target,
        new BackupManifest(
            BackupManifest.FORMAT,
            Instant.ofEpochSecond(state.timeMs() / 1000).toString(),
            rest.store(),
            new BackupManifest.Orders(head.orders(), head.orderHash(), head.index(), orders),
            rest.products(),
            rest.changes(),
            records.isEmpty() ? null : BackupManifest.Journal.of(records, head.recordHash()),
            rest.settings(),
            new BackupManifest.Taken(
                state.timeMs(),
                state.lastChange(),
                BackupHistory.storeId(target, orders, records))));
  }
}
