package toystore.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.config.StoreConfig;
import toystore.node.FreePorts;
import toystore.node.http.request.Shortcut;
import toystore.tests.http.RawHttp;

/** Which requests get a prepared response without Helidon. */
class ShortcutTest {
  private static final PreparedResponse TOY = new PreparedResponse(7, "\"Bär\"".getBytes(UTF_8));
  private static final String PLAIN = "GET /toy/Tux HTTP/1.1\r\nHost: x\r\n\r\n";
  private static final String UNPREPARED = "GET /toy/unprepared HTTP/1.1\r\nHost: x\r\n\r\n";

  private static final StoreConfig CONFIG = FreePorts.config();
  private static final int PORT = CONFIG.httpPort(CONFIG.node("frontend"));
  private static final AtomicInteger PREPARED = new AtomicInteger();
  private static final PrometheusMeterRegistry METRICS = newRegistry();
  private static final NodeServer SERVER =
      NodeServer.start(
          CONFIG, CONFIG.node("frontend"), routes(), METRICS, () -> NodeServerTest.status("ready"));

  private static PrometheusMeterRegistry newRegistry() {
    return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  }

  private static NodeRoutes routes() {
    return new NodeRoutes()
        .get("/toy/{name}", TOY::send)
        .prepared(
            "/toy/{name}",
            name -> {
              if (name.equals("unprepared")) {
                return null;
              }
              PREPARED.incrementAndGet();
              return TOY;
            });
  }

  @BeforeEach
  void resetCount() {
    PREPARED.set(0);
  }

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "User-Agent: curl\r\nACCEPT: */*\r\n",
        "Accept-Encoding: gzip\r\nAccept-Language: de\r\nConnection: keep-alive\r\n"
      })
  @DisplayName("A plain query gets the same response as from the handler")
  void sameResponseAsFromTheHandler(String fields) throws IOException {
    String rest = " HTTP/1.1\r\nHost: x\r\n" + fields + "\r\n";

    List<RawHttp.Response> responses =
        RawHttp.exchange(PORT, "GET /toy/Tux" + rest + "GET /toy/unprepared" + rest);

    assertThat(PREPARED).hasValue(1);
    for (RawHttp.Response response : responses) {
      assertThat(response.headers().remove("Date")).endsWith(" GMT");
      // In HTTP/1.1, this confirmation has no meaning.
      response.headers().remove("Connection", "keep-alive");
    }
    assertThat(responses).hasSize(2).containsOnly(responses.getLast());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /toy/Tux HTTP/1.1\r\nIf-None-Match: \"7\"",
        "GET /toy/Tux HTTP/1.1\r\nIf-Match: \"6\"",
        "GET /toy/Tux HTTP/1.1\r\nX-Request-Id: mine",
        "GET /toy/Tux HTTP/1.1\r\nAuthorization: Bearer x",
        "GET /toy/Tux HTTP/1.1\r\nConnection: close",
        "GET /toy/Tux HTTP/1.1\r\nConnection: keep-alive, close",
        "GET /toy/Tux HTTP/1.1\r\nContent-Length: 1",
        "GET /toy/Tux HTTP/1.1\r\nAccepted: unknown",
        "GET /toy/Tux HTTP/1.0",
        "HEAD /toy/Tux HTTP/1.1",
        "POST /toy/Tux HTTP/1.1",
        "GET /toy/T%75x HTTP/1.1",
        "GET /toy/Tux?a=b HTTP/1.1",
        "GET /toy/Tux/ HTTP/1.1",
        "GET /toy/ HTTP/1.1",
        "GET /toys/Tux HTTP/1.1"
      })
  @DisplayName("Helidon answers every request that is not a plain query of the route")
  void otherRequestsReachHelidon(String head) throws IOException {
    String body = head.contains("Content-Length") ? "x" : "";

    assertThat(RawHttp.exchange(PORT, head + "\r\nHost: x\r\n\r\n" + body)).hasSize(1);
    assertThat(PREPARED).hasValue(0);
  }

  @Test
  @DisplayName("Pipelined requests are answered in their order, and the metrics count all of them")
  void keepsTheOrderAndCounts() throws IOException {
    double before = successes();
    String missing = "GET /missing HTTP/1.1\r\nHost: x\r\n\r\n";
    String malformed = "GET /toy/Tux HTTP/1.1\r\n\r\n";

    List<RawHttp.Response> responses =
        RawHttp.exchange(PORT, PLAIN + missing + PLAIN + PLAIN + UNPREPARED + malformed + PLAIN);

    assertThat(responses)
        .extracting(RawHttp.Response::status)
        .containsExactly(200, 404, 200, 200, 200, 400);
    assertThat(PREPARED).hasValue(3);
    assertThat(successes() - before).isEqualTo(4);
    assertThat(METRICS.scrape())
        .containsOnlyOnce(
            "toystore_http_request_seconds_count{method=\"GET\",route=\"/toy/{name}\"}");
  }

  private static double successes() {
    return METRICS
        .get("toystore.http.responses")
        .tags("method", "GET", "route", "/toy/{name}", "status", "2xx")
        .counter()
        .count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"certificates: /certificates", "requests-per-client: 5"})
  @DisplayName("No request bypasses a check of permissions or rates")
  void noShortcutPastChecks(String setting, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("settings.yaml"), "security:\n  " + setting);

    assertThat(shortcut(routes(), StoreConfig.loadOnly(file))).isSameAs(Shortcut.NONE);
  }

  @Test
  @DisplayName("No request bypasses an observer")
  void noShortcutPastAnObserver() {
    NodeRoutes routes = routes();
    routes.observeWith((route, handler) -> handler);

    assertThat(shortcut(routes, CONFIG)).isSameAs(Shortcut.NONE);
  }

  private static Shortcut shortcut(NodeRoutes routes, StoreConfig config) {
    return routes.shortcut(config.security(), new HttpMetrics(newRegistry()));
  }
}
