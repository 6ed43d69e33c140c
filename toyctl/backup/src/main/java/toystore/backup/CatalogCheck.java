package toystore.backup;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.CatalogComparison;
import toystore.toyctl.cluster.verify.VerifyReport;

/**
 * Looks for damage in the products that go into a backup. Unlike orders and journal records,
 * products have no hash chain that would reveal it.
 */
final class CatalogCheck {
  private CatalogCheck() {}

  /**
   * Fails if more catalog replicas differ from their leader than agree with it. If fewer differ,
   * only warns.
   */
  static void requireAgreement(CatalogComparison comparison, Consumer<String> warnings)
      throws InterruptedException {
    List<VerifyReport.Result> results =
        comparison.compare().stream().map(VerifyReport.Catalog::result).toList();
    int diverged = Collections.frequency(results, VerifyReport.Result.DIVERGED);
    if (diverged > Collections.frequency(results, VerifyReport.Result.EQUAL)) {
      throw new ToyctlException(
          ExitCode.VERIFICATION_FAILED,
          "the leader of the catalog is damaged",
          String.join("; ", comparison.findings()) + "; no backup was created",
          "toyctl verify");
    }
    if (diverged > 0) {
      comparison.findings().forEach(warnings);
    }
  }

  /**
   * Warns if the price of a product differs from the last price in its change history. It does not
   * fail the backup, because either of the two prices may be the damaged one, and the orders must
   * be saved in any case.
   */
  static void comparePrices(BackupFiles backup, Consumer<String> warnings) throws IOException {
    Map<String, Long> prices = new HashMap<>();
    try (ChangesFile changes = backup.changes()) {
      for (var page = changes.nextPage(); !page.isEmpty(); page = changes.nextPage()) {
        for (ProductChangeLine line : page) {
          ProductChanges.Action action = line.recorded().change().action();
          if (action == ProductChanges.Action.ADD || action == ProductChanges.Action.PRICE) {
            prices.put(line.name(), line.priceCents());
          }
        }
      }
    }
    for (Stock product : backup.products()) {
      long set = prices.getOrDefault(product.name(), product.priceCents());
      if (set != product.priceCents()) {
        warnings.accept(
            "the price of %s is %d cents, but its last change says %d; set the price again"
                .formatted(product.name(), product.priceCents(), set));
      }
    }
  }
}
