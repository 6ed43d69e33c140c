package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import toystore.client.Sales;
import toystore.client.StoreAccess;
import toystore.client.ToyStore;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.FullCancellation;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;

/**
 * Like {@link ReleasedShop}, for what the Java client of 1.1.0 has added. It reads the full feed
 * and the report after {@link TicketUpgrade} has admitted tickets and refunded amounts.
 */
public final class ReleasedBookkeeper {
  private ReleasedBookkeeper() {}

  public static void run(String frontEnd, Path authority, String secret)
      throws IOException, InterruptedException {
    try (ToyStore store =
        new ToyStore(
            List.of(frontEnd), Duration.ofMinutes(1), new StoreAccess(authority, secret))) {
      Sales sales = store.sales();
      // The buyers of the test still add events, so only this order marks the end.
      long last = store.buy("Tux", 1).orderNumber();
      sales.cancel(last, 1, true, null, "released end");
      List<FullCancellation> cancellations = new ArrayList<>();
      String after = null;
      while (cancellations.stream().noneMatch(made -> made.orderNumber() == last)) {
        List<FeedEvent> page = sales.fullEvents(after, 1_000);
        assertThat(page).isNotEmpty();
        for (FeedEvent event : page) {
          assertThat(event.type()).matches("checkout\\..*|order\\.(placed|cancelled)|pool\\.drawn");
          if (event.data() instanceof FullCancellation made) {
            cancellations.add(made);
          }
          after = event.id();
        }
      }
      cancellations.removeIf(made -> !made.name().equals(TicketUpgrade.PRODUCT));

      assertThat(sales.cancellations(cancellations.getLast().orderNumber()))
          .map(Cancellation::quantity)
          .containsExactly(2, 1, 1);
      assertThat(sales.report(new SalesQuery(SalesQuery.By.PRODUCT, null, null, ZoneOffset.UTC)))
          .filteredOn(row -> row.name().equals(TicketUpgrade.PRODUCT))
          .map(SalesRow::cancelled)
          .containsExactly(cancellations.stream().mapToLong(FullCancellation::quantity).sum());
    }
  }
}
