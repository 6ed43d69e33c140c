package toystore.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;

class JsonBindingTest {
  private static final NodeStatus FRONT_END =
      NodeStatus.withoutLog("frontend", "frontend", "ready", "c", null, 7, 0.5, 1_800_000_000_000L);

  private static final NodeStatus LEADER =
      new NodeStatus(
          "order-3",
          "leader",
          "ready",
          "c \"quoted\"",
          "order-3",
          3L,
          5_000_000_000L,
          17L,
          0L,
          "00ff",
          "no orders",
          List.of(
              new NodeStatus.PeerLag("order-1", 0),
              new NodeStatus.PeerLag("order-2", 9L, 31L, 0.25)),
          123_456,
          12,
          0,
          new NodeDetails(
              "builtin",
              1_800_000_000_000L,
              25L,
              "order-1 lacks 3 entries",
              new NodeDetails.Storage(1, 2, 3),
              new NodeDetails.Cache(1, 8, true, 4, 5, 6),
              new NodeDetails.Restock(7, 8, 100, List.of("Tux", "Fox")),
              new NodeDetails.Purchases(9, 10.5),
              null,
              null,
              null));

  private static NodeStatus read(String json) throws IOException {
    return Json.fromJson(json.getBytes(UTF_8), NodeStatus.class);
  }

  @Test
  @DisplayName("A status has the released fields in the released order, also those that are null")
  void statusKeepsItsText() {
    assertThat(Json.toJson(FRONT_END))
        .asString(UTF_8)
        .isEqualToIgnoringNewLines(
            """
            {"node":"frontend","role":"frontend","state":"ready","cluster":"c","leader":null,
            "term":null,"commit_index":null,"applied_index":null,"orders":null,"hash":null,
            "missed":null,"peers":null,"pid":7,"uptime_s":0.5,"clock_ms":1800000000000,
            "details":{"engine":null,"leader_since_ms":null,"heartbeat_age_ms":null,
            "transfer_obstacle":null,"storage":null,"cache":null,"restock":null,"purchases":null}}
            """);
  }

  @Test
  @DisplayName("A status that was written as JSON is read back unchanged")
  void statusMatchesItsRecord() throws IOException {
    assertThat(Json.fromJson(Json.toJson(FRONT_END), NodeStatus.class)).isEqualTo(FRONT_END);
    assertThat(Json.fromJson(Json.toJson(LEADER), NodeStatus.class)).isEqualTo(LEADER);
  }

  @ParameterizedTest
  @DisplayName("A missing, unknown, repeated or wrongly typed field is rejected")
  @CsvSource({
    "'\"pid\":123456', '\"pid\":\"123456\"', must be a whole number",
    "'\"pid\":123456', '\"pid\":1.5', must be a whole number",
    "'\"pid\":123456', '\"pid\":{}', must be a whole number",
    "'\"leader\":\"order-3\"', '\"leader\":{}', must be a string",
    "'\"pid\":123456', '\"pid\":null', must not be null",
    "'\"pid\":123456', '\"pid\":99999999999999999999', range",
    "'\"pid\":123456', '\"pid\":1,\"pid\":2', Duplicate Object property",
    "'\"pid\":123456,', '', 'pid'' is missing'",
    "'\"term\":3,', '', 'term'' is missing'",
    "'\"term\":3', '\"term\":3,\"colour\":1', unknown field 'colour'",
    "'\"lag\":9', '\"lag\":9,\"colour\":1', unknown field 'colour'",
    "'\"lag\":9', '\"lag\":true', must be a whole number",
    "'\"leader\":\"order-3\"', '\"leader\":3', must be a string",
    "'\"lease_valid\":true', '\"lease_valid\":1', must be true or false",
    "'[\"Tux\",\"Fox\"]', '[1]', each element of field 'products' must be a string",
    "'[\"Tux\",\"Fox\"]', '[null]', must not be null",
    "'[\"Tux\",\"Fox\"]', 1, field 'products' must be a list",
    "'\"peers\":[', '\"peers\":[1,', each element of field 'peers' must be an object",
    "'\"state\":\"ready\"', '\"state\":null', field 'state' must not be null",
    "'10.5}}}', '10.5}}} {}', unexpected content",
    "'\"log_bytes\":2,', '', 'log_bytes'' is missing'",
    "'\"uptime_s\":12.0', '\"uptime_s\":\"12\"', must be a number",
  })
  void unfitFieldIsRejected(String part, String other, String why) {
    String json = new String(Json.toJson(LEADER), UTF_8);
    assertThat(json).contains(part);
    String wrong = json.replace(part, other);

    assertThatThrownBy(() -> read(wrong)).isInstanceOf(IOException.class).hasMessageContaining(why);
  }

  @ParameterizedTest
  @DisplayName("Input that is not exactly one object is rejected")
  @ValueSource(strings = {"", "[]", "null", "17", "{", "{\"a\":}", "{\"a\":1} {}", "{\"a\":1}]"})
  void inputThatIsNotAnObjectIsRejected(String json) {
    assertThatThrownBy(() -> read(json)).isInstanceOf(IOException.class);
  }

  @Test
  @DisplayName("Fields keep their order, constants their names, and an emoji its two escapes")
  void storedTextKeepsItsBytes() {
    enum Kind {
      ADD_POOL;

      @Override
      public String toString() {
        return "add-pool";
      }
    }
    record Line(String name, Kind kind) {}

    assertThat(Json.toJson(new Line("🦒", Kind.ADD_POOL)))
        .asString(UTF_8)
        .isEqualTo("{\"name\":\"\\uD83E\\uDD92\",\"kind\":\"ADD_POOL\"}");
  }

  @Test
  @DisplayName("An int number must be in the range of int")
  void intNumberMustFitInt() throws IOException {
    record Small(int a) {}
    assertThat(Json.fromJson("{\"a\":-2147483648}".getBytes(UTF_8), Small.class).a())
        .isEqualTo(Integer.MIN_VALUE);
    assertThatThrownBy(() -> Json.fromJson("{\"a\":2147483648}".getBytes(UTF_8), Small.class))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("'a' is out of range");
  }
}
