package toystore.backup;

import static java.math.BigDecimal.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DroppedSalesTest {
  @Test
  @DisplayName(
      "A list ends with its last row, because a sale before the restore point can be missing")
  void endsWithLastRow() {
    Instant sold = Instant.parse("2030-01-31T10:00:00.801Z");
    Instant moment = sold.plusMillis(192);
    MoneyRows.Row row =
        new MoneyRows.Row("sale", 60, sold.toString(), "Tux", 1, ONE, null, null, ONE, "shop", "b");
    DroppedSales list = new DroppedSales(List.of(row), 0, Set.of(), List.of(), Set.of());

    assertThat(list.completeUntil(moment.toEpochMilli())).isEqualTo(sold);
    assertThat(DroppedSales.NONE.completeUntil(moment.toEpochMilli())).isEqualTo(moment);
  }
}
