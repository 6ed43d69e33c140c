package toystore.catalog.recovery;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogPage;
import toystore.catalog.state.CatalogRowChange;
import toystore.catalog.state.CatalogStateMachine;
import toystore.catalog.state.OtherCatalogs;
import toystore.db.log.LogPosition;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;

/** Reads the products of a backup for a catalog that is being restored. */
public final class CatalogBackup implements OtherCatalogs {
  /**
   * The number that a restore adds to the version of each product. Each version must stand for
   * exactly one state of the product, with its price and quantity. After the backup was made, the
   * store went on to higher versions, which clients may have seen. The restored store skips those
   * versions, so that it does not reuse them for different states.
   *
   * <p>The first command after the restore raises the versions a second time, to a number that
   * comes from the wall clock ({@link CatalogStateMachine#isJustRestored}). This constant ensures
   * that the used versions are skipped even if that clock is wrong.
   */
  public static final long VERSIONS_AFTER_BACKUP = 1_000_000_000;

  private final Path directory;
  private @Nullable ChangesFile changes;

  /**
   * Creates a reader for the backup in a directory. The files are opened only when they are read.
   */
  public CatalogBackup(Path directory) {
    this.directory = directory;
  }

  /**
   * Returns all products in one page. Their stock reflects exactly the orders in the backup. If the
   * order replicas have later orders, the catalog counts their units as sold before it sells again.
   */
  @Override
  public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
    BackupFiles backup = BackupFiles.open(directory);
    BackupManifest manifest = backup.manifest();
    List<ProductRow> products = new ArrayList<>();
    for (Stock stock : backup.products()) {
      ProductRow product =
          new ProductRow(
              stock.name(),
              products.size(),
              stock.priceCents(),
              stock.stocked(),
              stock.onHand(),
              stock.held(),
              stock.sold(),
              stock.version() + VERSIONS_AFTER_BACKUP,
              stock.reserved(),
              stock.shortfall(),
              stock.restock(),
              stock.limit(),
              stock.terms());
      products.add(stock.retired() ? product.retire() : product);
    }
    return CatalogPage.at(
        new LogPosition(1, manifest.products().logIndex()),
        new CatalogRowChange.Time(
            0,
            CatalogStateMachine.RESTORED_HORIZON_MS,
            manifest.orders().count(),
            manifest.journal() == null ? null : manifest.journal().count(),
            null),
        new CatalogRowChange.Replaced(products, List.of()),
        List.of());
  }

  /**
   * Returns the next page of the products' change history. The backup's file can only be read
   * sequentially, so it stays open between calls.
   *
   * <p>A backup of format 1 does not contain the ids of the requests. After the restore of such a
   * backup, the catalog cannot recognize a retry of an earlier request, and applies it a second
   * time.
   */
  @Override
  public List<ProductChangeRow> changes(String member, long after, long maxLogIndex)
      throws IOException {
    ChangesFile file = changes == null ? BackupFiles.open(directory).changes() : changes;
    List<ProductChangeLine> page;
    do {
      page = file.nextPage();
    } while (!page.isEmpty() && page.getLast().number() <= after);
    if (page.isEmpty()) {
      file.close();
    }
    changes = page.isEmpty() ? null : file;
    return page.stream()
        .filter(change -> change.number() > after)
        .map(change ->
            new ProductChangeRow(
                maxLogIndex,
                requireNonNullElse(change.changeId(), new UUID(0, change.number())),
                change.recorded()))
        .toList();
  }
}
