package toystore.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.time.Deadline;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * Reads the change history of the products from the catalog.
 *
 * @param timeout the time limit for one page
 */
record ProductHistory(StockReader catalog, Duration timeout) {
  /**
   * Returns the changes that are already reflected in {@code stock}, oldest first. Each change
   * raises the version of its product. So the result ends before the first change whose version is
   * higher than that of its product in {@code stock}.
   */
  ChangesFile.Pages<InterruptedException> upTo(List<Stock> stock) {
    Map<String, Long> versions = new HashMap<>();
    stock.forEach(product -> versions.put(product.name(), product.version()));
    return last ->
        after(last, ApiPaths.PRODUCT_PAGE).stream()
            .takeWhile(change -> change.version() <= versions.getOrDefault(change.name(), 0L))
            .toList();
  }

  /**
   * Returns the {@link ProductChangeLine#identity} of the change with the number {@code count - 1},
   * or an empty string if the catalog has no such change.
   */
  String lastOf(long count) throws InterruptedException {
    List<ProductChangeLine> last = count == 0 ? List.of() : after(count - 2, 1);
    return last.isEmpty() ? "" : last.getFirst().identity();
  }

  List<ProductChangeLine> after(long last, long limit) throws InterruptedException {
    var next = new CatalogCalls.ChangesAfter(last, (int) Math.min(limit, ApiPaths.PRODUCT_PAGE));
    Encoded<?> page = catalog.ask(CatalogCalls.PRODUCT_CHANGES.with(next), Deadline.in(timeout));
    if (page == null) {
      throw unanswered();
    }
    try {
      return page(page.bytes());
    } catch (IOException _) {
      throw unanswered();
    }
  }

  static ToyctlException unanswered() {
    return new ToyctlException(
        ExitCode.STATE_UNKNOWN,
        "backup",
        "the catalog did not report its products",
        "toyctl status");
  }

  private static List<ProductChangeLine> page(byte[] json) throws IOException {
    List<ProductChangeLine> page = new ArrayList<>();
    for (JsonNode change : Json.tree(json).path("data")) {
      JsonNode price = change.get("price");
      ObjectNode line = (ObjectNode) change.deepCopy();
      line.put("price_cents", price == null ? 0 : Price.of(price.decimalValue()).cents());
      line.put("quantity", change.path("quantity").asLong());
      line.set("terms", Json.mapper().valueToTree(setup(change)));
      page.add(Json.lenient(line, ProductChangeLine.class));
    }
    return page;
  }

  /**
   * Returns the changes of the sale setup in one entry of the catalog's JSON response, or null if
   * the entry does not change the setup.
   */
  private static @Nullable SetupChange setup(JsonNode change) throws IOException {
    var setup =
        new SetupChange(
            change.has("uses") ? List.of(Json.lenient(change.path("uses"), PoolUse[].class)) : null,
            time(change, "opens_at"),
            time(change, "closes_at"),
            flag(change, "queue"),
            change.has("pace") ? change.path("pace").intValue() : null,
            new Description(
                change.path("title").stringValue(null),
                change.path("group").stringValue(null),
                flag(change, "listed"),
                time(change, "starts_at"),
                change.path("part_of").stringValue(null),
                flag(change, "door")));
    return setup.equals(SetupChange.NONE) ? null : setup;
  }

  private static @Nullable Boolean flag(JsonNode change, String field) {
    return change.has(field) ? change.path(field).booleanValue() : null;
  }

  private static @Nullable Long time(JsonNode change, String field) {
    return change.has(field) ? SaleTimes.parse(field, change.path(field).asString()) : null;
  }
}
