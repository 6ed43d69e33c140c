package toystore.spring;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import toystore.client.Feed;
import toystore.client.PlaceLostException;
import toystore.client.ToyStore;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;

/** Copies each sale and each refund from the feed into a table, and adds them up. */
@RestController
class ShopBooks {
  record Total(String product, long units, BigDecimal amount) {}

  private final ToyStore store;
  private final JdbcClient database;

  ShopBooks(ToyStore store, JdbcClient database) {
    this.store = store;
    this.database = database;
  }

  /** Runs until the shop stops. After an exception, Spring logs it and calls this method again. */
  @Scheduled(fixedDelay = 1_000)
  void follow() {
    while (true) {
      try {
        Feed feed = store.sales().feed(lastEvent());
        while (true) {
          book(feed.take());
        }
      } catch (PlaceLostException e) {
        if (e.archived()) {
          throw e;
        }
        // After a restore, the store no longer has the event that the shop booked last. Delete that
        // booking. The loop then tries to continue from the event before it.
        database.sql("DELETE FROM booking WHERE event = ?").param(lastEvent()).update();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void book(FeedEvent event) {
    if (event.data() instanceof Order order) {
      BigDecimal amount = order.unitPrice().amount().multiply(new BigDecimal(order.quantity()));
      insert(event, order.name(), order.quantity(), amount);
    } else if (event.data() instanceof Refund refund) {
      insert(event, refund.name(), -refund.quantity(), refund.amount().negate());
    }
  }

  private void insert(FeedEvent event, String product, int units, BigDecimal amount) {
    database
        .sql("INSERT INTO booking (event, product, units, amount) VALUES (?, ?, ?, ?)")
        .params(event.id(), product, units, amount)
        .update();
  }

  private @Nullable String lastEvent() {
    String newest = "SELECT event FROM booking ORDER BY position DESC LIMIT 1";
    return database.sql(newest).query(String.class).optional().orElse(null);
  }

  @GetMapping("/books")
  List<Total> totals() {
    return database
        .sql("SELECT product, SUM(units) units, SUM(amount) amount FROM booking GROUP BY product")
        .query(Total.class)
        .list();
  }
}
