package toystore.toyctl.cluster.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.Price;
import toystore.protocol.codec.Json;
import toystore.protocol.message.ProductChanges;
import toystore.protocol.message.ProductChanges.Recorded;
import toystore.protocol.message.Stock;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * Reads the changes of products that people have made.
 *
 * @param timeout the time limit for one page
 */
record ProductHistory(StockReader catalog, Duration timeout) {
  /**
   * The changes that this stock contains, oldest first. Each change raises the version of its
   * product, so a later change has a higher version than the product in this stock.
   *
   * @return null if the catalog does not answer
   */
  @Nullable List<Recorded> upTo(List<Stock> stock) throws InterruptedException {
    Map<String, Long> versions = new HashMap<>();
    stock.forEach(product -> versions.put(product.name(), product.version()));
    List<Recorded> changes = new ArrayList<>();
    while (true) {
      long last = changes.isEmpty() ? -1 : changes.getLast().number();
      List<Recorded> page =
          catalog.get(
              ApiPaths.PRODUCT_CHANGES + "?limit=" + ApiPaths.PRODUCT_PAGE + "&after=" + last,
              ProductHistory::page,
              Deadline.in(timeout));
      if (page == null) {
        return null;
      }
      for (Recorded change : page) {
        if (change.version() > versions.getOrDefault(change.change().name(), 0L)) {
          return changes;
        }
        changes.add(change);
      }
      if (page.size() < ApiPaths.PRODUCT_PAGE) {
        return changes;
      }
    }
  }

  private static List<Recorded> page(byte[] json) throws IOException {
    List<Recorded> page = new ArrayList<>();
    for (JsonNode change : Json.tree(json).path("data")) {
      JsonNode price = change.get("price");
      page.add(
          new Recorded(
              change.path("number").longValue(),
              change.path("time_ms").longValue(),
              change.path("user").textValue(),
              new ProductChanges.Change(
                  ProductChanges.Action.valueOf(
                      change.path("action").textValue().toUpperCase(Locale.ROOT)),
                  change.path("name").textValue(),
                  price == null ? 0 : Price.of(price.decimalValue()).cents(),
                  change.path("quantity").longValue()),
              change.path("version").longValue()));
    }
    return page;
  }
}
