package toystore.tests.system.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import toystore.client.Sales;
import toystore.client.ToyStore;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Order;
import toystore.protocol.api.SalesQuery;
import toystore.protocol.api.SalesRow;
import toystore.tests.support.http.EventReader;
import toystore.tests.system.FeedSums;
import toystore.tests.system.SharedStore;
import toystore.tests.system.TestStore;

/** The report of sales and the cancelled units of orders, through a whole store. */
@ExtendWith(SharedStore.class)
@ResourceLock(SharedStore.NAME)
class RevenueReportTest {
  private static final String NAME = "Kiwi";

  private static void change(TestStore store, String fields) {
    String body = "{'user':'ada','changes':[{'name':'" + NAME + "'," + fields + "}]}";
    assertThat(store.post("/product-changes", body.replace('\'', '"')).status()).isEqualTo(200);
  }

  private static void assertRow(
      Sales sales, long sold, long cancelled, String revenue, String refunded)
      throws InterruptedException {
    BigDecimal in = new BigDecimal(revenue);
    BigDecimal out = new BigDecimal(refunded);
    assertThat(sales.report(new SalesQuery(SalesQuery.By.PRODUCT, null, null, ZoneOffset.UTC)))
        .filteredOn(row -> row.name().equals(NAME))
        .containsExactly(new SalesRow(null, NAME, sold, cancelled, in, out, in.subtract(out)));
  }

  @Test
  @DisplayName(
      "Each acknowledged sale and refund counts at once at the price paid, and no event changes")
  void countsWhatWasPaid(TestStore store) throws Exception {
    change(store, "'action':'add','price':0.10,'quantity':20");
    try (ToyStore client = new ToyStore(List.of(store.frontEnd()), Duration.ofMinutes(1))) {
      Sales sales = client.sales();
      // The lists below begin after an order.
      store.buy("Marbles", 1);
      String start = sales.endOfFeed();
      long order = store.buy(NAME, 3);
      Basket basket = Basket.of(new Basket.Line(NAME, 2));
      String paid = sales.create(basket, "kiwi paid").id();
      sales.release(sales.create(basket, "kiwi left").id());
      assertRow(sales, 3, 0, "0.30", "0.00");
      assertThat(client.order(order).orElseThrow().cancelled()).isZero();

      change(store, "'action':'price','price':7.01");
      sales.confirm(paid, false);
      client.buyFor("kim", NAME, 1, "kiwi dear");
      assertRow(sales, 6, 0, "7.51", "0.00");
      change(store, "'action':'retire'");
      for (String key : List.of("kiwi 1", "kiwi 1", "kiwi 2")) {
        sales.cancel(order, null, 1, key.endsWith("1"), null, key);
      }

      assertThat(client.order(order).orElseThrow().cancelled()).isEqualTo(2);
      assertRow(sales, 6, 2, "7.51", "0.20");
      assertThat(client.orders(order - 1, 9)).map(Order::cancelled).containsExactly(2, 0, 0);
      assertThat(store.toyctl().succeeds("order", "export", "--after=" + (order - 1)).out())
          .containsPattern(
              "reference,cancelled,paid_by,exchange_of,revenue,refunded,net\n"
                  + order
                  + ",Kiwi,3,0.10,[^,]+,,,,2,,,0.30,0.20,0.10\n");
      assertThat(store.toyctl().succeeds("report", "--bookings").out())
          .startsWith("day,time,kind,order,name,")
          .contains(
              ",sale," + order + ",Kiwi,3,0,0.30,0.00,0.30,",
              ",refund," + order + ",Kiwi,0,1,0.00,0.10,-0.10,");
      assertThat(store.get(store.frontEnd() + "/orders/" + order).body())
          .doesNotContain("cancelled");
      assertThat(
              store
                  .get(store.frontEnd() + "/events?view=full&after=" + start)
                  .json()
                  .findValues("cancelled"))
          .isEmpty();
      try (HttpClient http = HttpClient.newHttpClient();
          EventReader stream =
              new EventReader(
                  http, store.frontEnd() + "/streams/orders?view=full&after=" + (order - 1))) {
        assertThat(stream.next("order")).contains("unit_price").doesNotContain("cancelled");
      }
    }
    FeedSums.assertReported(path -> store.get(store.frontEnd() + path));
  }
}
