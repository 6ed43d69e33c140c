package toystore.internal.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.internal.call.Encoding.json;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.http.ApiException;

class ParametersTest {
  record Sample(
      String name,
      @IfAbsent(-1) long after,
      @IfAbsent(100) int limit,
      @Nullable Long sinceMs,
      @Nullable UUID id,
      @Nullable List<Long> orders,
      boolean full) {}

  private static final Call<Sample, String> CALL =
      Call.get("/samples/{name}/rows?view=all", Sample.class, json(String.class));

  private static Sample read(Map<String, String> parameters) {
    return new Parameters<>(Sample.class).read(parameters::get);
  }

  @Test
  @DisplayName("An address has each field that differs from its default, and a text stays text")
  void writesAddresses() {
    UUID id = new UUID(1, 2);

    assertThat(CALL.with(new Sample("Tux", -1, 100, null, null, null, false)).address())
        .isEqualTo("/samples/Tux/rows?view=all");
    assertThat(
            CALL.with(new Sample("a/{limit}?b&c d", 0, 5, 0L, id, List.of(1L, 2L), true))
                .ifCheap()
                .address())
        .isEqualTo(
            "/samples/a%2F%7Blimit%7D%3Fb%26c%20d/rows?view=all&after=0&limit=5&since_ms=0&id="
                + id
                + "&orders=1%2C2&full=true&if_cheap=true");
  }

  @Test
  @DisplayName("A request is read from the same names, and a missing field has its default")
  void readsRequests() {
    assertThat(read(Map.of("name", "Tux")))
        .isEqualTo(new Sample("Tux", -1, 100, null, null, null, false));
    assertThat(
            read(
                Map.of(
                    "name",
                    "",
                    "after",
                    "-1",
                    "limit",
                    "99999999999",
                    "since_ms",
                    "7",
                    "orders",
                    "1,2",
                    "full",
                    "")))
        .isEqualTo(new Sample("", -1, Integer.MAX_VALUE, 7L, null, List.of(1L, 2L), true));
  }

  @ParameterizedTest
  @DisplayName("An invalid value gets status 400, with the name of its parameter")
  @CsvSource({"after, -2", "limit, -1", "limit, ten", "since_ms, 1.5", "id, 7", "orders, '1,,2'"})
  void refusesInvalidValues(String name, String value) {
    assertThatThrownBy(() -> read(Map.of("name", "Tux", name, value)))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(400))
        .hasMessageStartingWith(name + " must be");
  }

  @Test
  @DisplayName("A field without a default must be given")
  void refusesMissingValues() {
    assertThatThrownBy(() -> read(Map.of())).hasMessage("name is missing");
  }

  @Test
  @DisplayName("A node of release 2.0.0 gets no limit beside newest, and keeps a position of -1")
  void addressesOfOrders() {
    assertThat(
            OrderCalls.FULL_ORDERS
                .with(new OrderCalls.OrderRange(null, 100, 3, true, true))
                .address())
        .isEqualTo("/full/orders?newest=3&buyers=true&cancelled=true");
    assertThat(OrderCalls.ORDERS.with(new OrderCalls.OrderRange(-1L, 5, 0, false, false)).address())
        .isEqualTo("/orders?after=-1&limit=5");
  }
}
