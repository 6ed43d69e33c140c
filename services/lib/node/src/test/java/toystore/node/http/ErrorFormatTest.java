package toystore.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.node.FreePorts;
import toystore.node.failure.ErrorResponses;
import toystore.settings.StoreConfig;
import toystore.tests.support.http.RawHttp;

/** The format of errors, and the ids of requests. */
@Execution(ExecutionMode.SAME_THREAD)
class ErrorFormatTest {
  private static final String ID = "X-Request-Id";
  private static final StoreConfig CONFIG = FreePorts.config();
  private static final int PORT = CONFIG.httpPort(CONFIG.node("frontend"));

  @AutoClose
  static final NodeServer SERVER =
      TestServers.start(
          CONFIG,
          "frontend",
          new NodeRoutes()
              .get("/found", (request, response) -> ApiResponses.sendData(request, response, "x"))
              .get(
                  "/missing",
                  (request, response) -> {
                    throw ApiException.notFound("product not found", "Txu", "Tux");
                  })
              .get(
                  "/broken/{name}",
                  (request, response) -> {
                    throw new IllegalStateException("a defect");
                  }));

  private static RawHttp.Response get(String path, String... fields) throws IOException {
    return RawHttp.exchange(
            PORT,
            "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n" + String.join("", fields) + "\r\n")
        .getFirst();
  }

  @ParameterizedTest
  @DisplayName("A client gets application/problem+json only if it names this type")
  @CsvSource({
    "application/problem+json, true",
    "'text/html, Application/Problem+JSON;q=0.1', true",
    "'application/problem+json;q=0, application/json', false",
    "application/problem+json; q=0.0, false",
    "*/*, false",
    "application/json, false",
  })
  void problemJsonOnlyByName(String accept, boolean named) throws IOException {
    RawHttp.Response response = get("/missing", "Accept: " + accept + "\r\n");

    assertThat(response.headers())
        .containsEntry("Content-Type", named ? "application/problem+json" : "application/json")
        .containsEntry("Vary", "Accept");
    String id = response.headers().get(ID);
    String context = "\"requested\":\"Txu\",\"suggestion\":\"Tux\",\"request_id\":\"" + id + "\"";
    String error = "\"error\":{\"code\":404,\"message\":\"product not found\"," + context + "}}";
    assertThat(response.body())
        .isEqualTo(
            named
                ? "{\"type\":\"about:blank\",\"title\":\"Not Found\",\"status\":404,"
                    + "\"detail\":\"product not found\","
                    + context
                    + ","
                    + error
                : "{" + error);
  }

  @Test
  @DisplayName("A response repeats the id of its request, and only errors have an id otherwise")
  void responseRepeatsTheId() throws IOException {
    String field = ID + ": a.B/c=1:+~@_-\r\n";

    assertThat(get("/found", field).headers()).containsEntry(ID, "a.B/c=1:+~@_-");
    assertThat(get("/missing", field).headers()).containsEntry(ID, "a.B/c=1:+~@_-");
    assertThat(get("/found").headers()).doesNotContainKey(ID);
    assertThat(get("/missing").headers().get(ID)).isNotEqualTo(get("/missing").headers().get(ID));
    assertThat(RawHttp.exchange(PORT, "nonsense\r\n\r\n").getFirst().headers()).containsKey(ID);
  }

  @ParameterizedTest
  @DisplayName("An id that is not valid is replaced, in the response and in the log")
  @ValueSource(
      strings = {
        "",
        "a b",
        "a\tb",
        "\u00e4",
        "a\r\nX-Request-Id: b",
        "2026-01-01 00:00:00.000 ERROR",
        "<x>",
        "\"",
        "TOO LONG"
      })
  void invalidIdIsReplaced(String id) throws IOException {
    String sent = id.replace("TOO LONG", "x".repeat(129));
    List<String> lines = new CopyOnWriteArrayList<>();
    Handler recorder =
        new Handler() {
          @Override
          public void publish(LogRecord line) {
            lines.add(line.getMessage());
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    // The id of a checkout is a secret.
    String secret = "01A216E7-597e-7001-8203-040506070809";
    Logger logger = Logger.getLogger(ErrorResponses.class.getName());
    logger.addHandler(recorder);
    logger.setUseParentHandlers(false);
    try {
      RawHttp.Response response = get("/broken/%0A%1B" + secret, ID + ": " + sent + "\r\n");

      JsonNode error = Json.mapper().readTree(response.body()).get("error");
      String made = response.headers().get(ID);
      assertThat(made).matches("[0-9a-f-]{36}").isEqualTo(error.get("request_id").asString());
      assertThat(Map.copyOf(response.headers())).doesNotContainValue(sent);
      assertThat(lines)
          .singleElement()
          .asString()
          .contains("GET /broken/%0A%1B{id} with the id " + made);
      assertThat(lines.getFirst().replace("/broken/%0A%1B", ""))
          .doesNotContain(sent.isEmpty() ? "\n" : sent);
    } finally {
      logger.removeHandler(recorder);
      logger.setUseParentHandlers(true);
    }
  }
}
