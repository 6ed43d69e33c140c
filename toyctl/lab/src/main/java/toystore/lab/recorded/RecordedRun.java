package toystore.lab.recorded;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ShortOrder;

/**
 * The recording of an experiment with the reference system, an earlier toy store whose answers this
 * store must reproduce. It contains the steps of the experiment, and the orders and stock that the
 * reference system had at the end.
 *
 * @param startCatalog the products at the beginning, as CSV text
 * @param finalStock the quantity of each product at the end
 */
public record RecordedRun(
    String startCatalog,
    List<Step> steps,
    List<ShortOrder> finalOrders,
    Map<String, Long> finalStock) {

  /** One step of the experiment. */
  public sealed interface Step {}

  /** A client buys a product and gets the given order number. */
  public record Buy(String name, int quantity, long number) implements Step {}

  /** An order replica is killed. */
  public record Kill(String node, String why) implements Step {}

  /** An order replica is started, and the experiment waits until the replica answers requests. */
  public record Start(String node, String why) implements Step {}

  public RecordedRun {
    steps = List.copyOf(steps);
    finalOrders = List.copyOf(finalOrders);
    finalStock = Map.copyOf(finalStock);
  }

  /** Reads the recording from the resource {@code recorded-run.json}. */
  public static RecordedRun load() {
    try (InputStream in = RecordedRun.class.getResourceAsStream("recorded-run.json")) {
      return read(Json.tree(in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException("the recorded experiment cannot be read", e);
    }
  }

  private static RecordedRun read(JsonNode run) {
    List<Step> steps = new ArrayList<>();
    run.get("steps").forEach(step -> steps.add(step(step)));
    List<ShortOrder> orders = new ArrayList<>();
    run.get("final_orders")
        .forEach(order ->
            orders.add(
                new ShortOrder(
                    order.get("number").asLong(),
                    order.get("name").asString(),
                    order.get("quantity").asInt())));
    Map<String, Long> stock = new TreeMap<>();
    run.get("final_catalog")
        .properties()
        .forEach(product -> stock.put(product.getKey(), product.getValue().asLong()));
    // The reference system restocked all products automatically. So add the column "restock" to the
    // CSV text, with the value "auto" for every product.
    String catalog =
        run.get("start_catalog")
            .asString()
            .replace("\n", ",auto\n")
            .replaceFirst("auto", "restock");
    return new RecordedRun(catalog, steps, orders, stock);
  }

  private static Step step(JsonNode step) {
    if (step.has("buy")) {
      return new Buy(
          step.get("buy").asString(),
          step.get("quantity").asInt(),
          step.get("expect_order_number").asLong());
    }
    String why = step.path("why").asString();
    return step.has("crash")
        ? new Kill(step.get("crash").asString(), why)
        : new Start(step.get("start").asString(), why);
  }
}
