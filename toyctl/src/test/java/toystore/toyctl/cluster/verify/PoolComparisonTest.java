package toystore.toyctl.cluster.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain;

class PoolComparisonTest {
  private static final SaleSetup POOL =
      new SaleSetup(true, List.of(), null, null, true, false, false, 0, 0, null, null, null, false);
  private static final Stock FAMILY =
      new Stock("Family", 900, 50, 47, 0, 2, 1, false, 1L, null, null, null, null);

  /**
   * A family takes four places. Three were ordered, one of them was returned, and one is reserved.
   */
  private static final Map<String, JournalChain.Units> JOURNAL =
      Map.of(
          "Family",
          new JournalChain.Units(1, 3, 1, false),
          "Hall",
          new JournalChain.Units(4, 12, 4, true));

  private final StockComparison comparison = new StockComparison(JOURNAL, JOURNAL, JOURNAL);

  private static Stock hall(long onHand, long reserved, long sold) {
    return new Stock("Hall", 0, 100, onHand, 0, sold, 1, false, reserved, null, null, null, POOL);
  }

  private VerifyReport verify(Stock... rows) {
    var report = new Stock.Report(1, List.of(rows), null);
    return VerifyReport.of(
        1L,
        List.of(),
        List.of(),
        comparison.compare(report, report, Map.of("Family", 3L)),
        comparison.comparePools(report, report, true),
        true);
  }

  @Test
  @DisplayName("A pool is listed like a product, but apart from the products")
  void listsPoolsApart() {
    VerifyReport report = verify(hall(88, 4, 8), FAMILY);

    assertThat(report.result()).isEqualTo(VerifyReport.Result.EQUAL);
    assertThat(report.stock()).map(VerifyReport.Product::name).containsExactly("Family");
    assertThat(report.pools())
        .containsExactly(new VerifyReport.Product("Hall", 100, 88, 0, 8, 12L, true, 4, 4L, 0));
    assertThat(report.text())
        .containsPattern("(?s)PRODUCT .*Family .*POOL .*Hall +100 +88 +0 +8 +12 +yes");
  }

  @Test
  @DisplayName("A pool with other sold or reserved units than the journal fails the verification")
  void findsWrongPools() {
    for (Stock wrong : List.of(hall(89, 4, 7), hall(87, 4, 9), hall(92, 0, 8), hall(89, 4, 8))) {
      assertThat(verify(wrong, FAMILY).result())
          .as("%s", wrong)
          .isEqualTo(VerifyReport.Result.DIVERGED);
    }
    assertThat(comparison.findings()).hasSize(4).allMatch(finding -> finding.contains("pool Hall"));
  }

  @Test
  @DisplayName("A pool that only the journal knows fails the verification")
  void findsMissingPools() {
    assertThat(verify(FAMILY).result()).isEqualTo(VerifyReport.Result.DIVERGED);
    assertThat(comparison.findings()).singleElement().asString().contains("Hall", "does not have");
  }

  @Test
  @DisplayName("Without the journal, a pool is neither exact nor wrong")
  void needsTheJournal() {
    var report = new Stock.Report(1, List.of(hall(89, 4, 7)), null);

    assertThat(comparison.comparePools(report, report, false))
        .map(VerifyReport.Product::exact)
        .containsOnlyNulls();
    assertThat(comparison.findings()).isEmpty();
  }
}
