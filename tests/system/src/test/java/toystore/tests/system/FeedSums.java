package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;

/** Adds up the feed, as a shop without the report would. */
public final class FeedSums {
  private static final ZoneId ZONE = ZoneId.of("Pacific/Chatham");

  private FeedSums() {}

  /**
   * Fails unless the report of a store at rest has the sums of its feed.
   *
   * @param get sends a request for a path
   */
  public static void assertReported(Function<String, TestStore.Answer> get) throws IOException {
    Map<String, BigDecimal> expected = new HashMap<>();
    String path = "/events?view=all&limit=1000";
    for (JsonNode page = data(get, path); !page.isEmpty(); ) {
      page.forEach(event -> add(expected, event));
      page = data(get, path + "&after=" + page.get(page.size() - 1).get("id").asString());
    }
    Map<String, BigDecimal> reported = new HashMap<>();
    for (JsonNode row : data(get, "/reports/sales?zone=" + ZONE)) {
      for (String field : List.of("sold", "cancelled", "revenue", "refunded", "net")) {
        String key = row.get("day").asString() + " " + row.get("name").asString() + " " + field;
        assertThat(reported.put(key, row.get(field).decimalValue())).as(key).isNull();
      }
    }
    for (JsonNode row : data(get, "/reports/days?zone=" + ZONE)) {
      reported.put(row.get("day").asString(), row.get("net").decimalValue());
    }
    List.of(expected, reported).forEach(sums -> sums.values().removeIf(sum -> sum.signum() == 0));
    assertThat(reported).isNotEmpty().isEqualTo(expected);
  }

  private static void add(Map<String, BigDecimal> sums, JsonNode event) {
    String type = event.get("type").asString();
    if (type.startsWith("order.")) {
      boolean sold = type.equals("order.placed");
      JsonNode data = event.get("data");
      LocalDate day = LocalDate.ofInstant(Instant.parse(event.get("time").asString()), ZONE);
      String row = day + " " + data.get("name").asString() + " ";
      BigDecimal units = data.get("quantity").decimalValue();
      BigDecimal money =
          sold
              ? units.multiply(data.get("unit_price").decimalValue())
              : data.get("amount").decimalValue();
      sums.merge(row + (sold ? "sold" : "cancelled"), units, BigDecimal::add);
      sums.merge(row + (sold ? "revenue" : "refunded"), money, BigDecimal::add);
      for (String net : List.of(row + "net", day.toString())) {
        sums.merge(net, sold ? money : money.negate(), BigDecimal::add);
      }
    }
  }

  /** A store that has just started can answer with status 503. */
  private static JsonNode data(Function<String, TestStore.Answer> get, String path)
      throws IOException {
    TestStore.Answer answer =
        await(path)
            .pollDelay(Duration.ZERO)
            .pollInSameThread()
            .until(() -> get.apply(path), found -> found.status() != 503);
    assertThat(answer.status()).as("%s: %s", path, answer).isEqualTo(200);
    return Json.tree(answer.body().getBytes(StandardCharsets.UTF_8)).required("data");
  }
}
