package toystore.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain;
import toystore.protocol.api.PoolUse;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.VerifyReport;

class PoolBackupTest {
  private static final SaleSetup POOL =
      new SaleSetup(true, List.of(), 5L, null, true, false, true, 0, 1, null, null, null, false);
  private static final SaleSetup USES =
      new SaleSetup(
          false,
          List.of(new PoolUse("Hall", 4)),
          null,
          null,
          true,
          false,
          false,
          0,
          0,
          0L,
          null,
          null,
          false);

  /** The catalog has sold more since the fence, and holds units. */
  private static final Stock HALL =
      new Stock("Hall", 0, 100, 76, 4, 20, 9, false, null, null, null, 6L, POOL);

  private static final Stock FAMILY =
      new Stock("Family", 900, 50, 44, 1, 5, 7, false, null, null, null, null, USES);

  private static List<Stock> atFence(Stock... rows) {
    return BackupCreator.afterOrders(
        List.of(rows),
        Map.of("Family", 3L),
        Map.of(
            "Family",
            new JournalChain.Units(1, 3, 1, false),
            "Hall",
            new JournalChain.Units(4, 12, 4, true)),
        true);
  }

  @Test
  @DisplayName("A pool has its terms, and the stock after exactly the journal of the backup")
  void computesPoolsAtTheFence() {
    assertThat(atFence(HALL, FAMILY))
        .containsExactly(
            new Stock("Hall", 0, 100, 88, 0, 8, 9, false, 4L, null, null, 6L, POOL),
            new Stock("Family", 900, 50, 47, 0, 2, 7, false, 1L, null, null, null, USES));
  }

  @Test
  @DisplayName("No backup is made if the catalog lacks a pool of the journal")
  void refusesWithoutPool() {
    assertThatThrownBy(() -> atFence(FAMILY))
        .isInstanceOf(ToyctlException.class)
        .hasMessageContaining("Hall");
  }

  private static List<String> differences(
      List<VerifyReport.Product> stock, List<VerifyReport.Product> pools) {
    return BackupCheck.differences(
        new BackupManifest.Orders(0, "", 0, List.of()),
        atFence(HALL, FAMILY),
        new VerifyReport(VerifyReport.Result.EQUAL, 1L, List.of(), List.of(), stock, pools));
  }

  @Test
  @DisplayName("The check of a backup notices a pool that has come back as a product")
  void checksPools() {
    var hall = new VerifyReport.Product("Hall", 100, 92, 0, 8, 12L, true, 0, 4L, 0);
    var family = new VerifyReport.Product("Family", 50, 48, 0, 2, 3L, true, 0, 1L, 0);

    assertThat(differences(List.of(family), List.of(hall))).isEmpty();
    assertThat(differences(List.of(family, hall), List.of()))
        .hasSize(2)
        .anyMatch(text -> text.endsWith("no pool"));
  }
}
