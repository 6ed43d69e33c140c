package toystore.frontend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.frontend.FrontendFixtures;
import toystore.frontend.http.CrossOriginReads;
import toystore.node.access.Access;
import toystore.node.http.NodeRoutes;
import toystore.protocol.api.ApiException;

class PageRoutesTest {
  private static final String BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";
  private static final String SHOP = "https://shop.example";
  private static final FrontendFixtures.Server SERVER =
      new FrontendFixtures.Server(
          routes()
              .get(
                  Access.READ,
                  "/stock/{kind}",
                  new CrossOriginReads(List.of(SHOP)).allow(PageRoutesTest::stock)));

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    return SERVER.get(path, headers);
  }

  private static void stock(ServerRequest request, ServerResponse response) throws IOException {
    switch (request.path().pathParameters().get("kind")) {
      case "body" -> response.send("1");
      case "stream" -> {
        try (OutputStream out = response.outputStream()) {
          out.write(new byte[] {'1'});
          out.flush();
        }
      }
      default -> throw new ApiException(404, "no such product");
    }
  }

  @ParameterizedTest
  @CsvSource({"body, Origin", "stream, Origin", "error, 'Accept, Origin'"})
  @DisplayName("Only the page of a listed site may read a response, be it a stream or an error")
  void listedSiteMayRead(String kind, String vary) throws Exception {
    for (String origin : List.of(SHOP, SHOP + ":8443", "null")) {
      var headers = get("/stock/" + kind, "Origin", origin).headers();

      assertThat(headers.allValues("Access-Control-Allow-Origin"))
          .isEqualTo(origin.equals(SHOP) ? List.of(SHOP) : List.of());
      assertThat(headers.allValues("Vary")).containsExactly(vary);
    }
  }

  @Test
  @DisplayName("A browser gets the store's page and the files that the page names")
  void browserGetsThePage() throws Exception {
    HttpResponse<String> page = get("/", "Accept", BROWSER);
    Matcher script = Pattern.compile("src=\"\\.(/page/\\w+/store.js)\"").matcher(page.body());

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("Content-Type")).hasValue("text/html; charset=utf-8");
    assertThat(page.headers().allValues("Vary")).containsExactly("Accept, Accept-Encoding");
    assertThat(script.find()).as(page.body()).isTrue();
    assertThat(get(script.group(1), "Accept", "*/*").headers().allValues("Content-Type"))
        .containsExactly("text/javascript; charset=utf-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*/*", "application/json"})
  @DisplayName("Clients of the API get status 404 in JSON at the path /")
  void clientsOfTheApiGetJson(String accepted) throws Exception {
    HttpResponse<String> response = get("/", "Accept", accepted);

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).contains("\"there is nothing at this path\"");
  }

  @Test
  @DisplayName("A browser that already has the current page does not get it again")
  void unchangedPageIsNotSentAgain() throws Exception {
    String tag = get("/console", "Accept", BROWSER).headers().firstValue("ETag").orElseThrow();

    assertThat(get("/console", "Accept", BROWSER, "If-None-Match", tag).statusCode())
        .isEqualTo(304);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/page", "/page/", "/page/x", "/page/0/store.js", "/x", "/consol"})
  @DisplayName("Unknown paths have status 404, also below the folder of the page")
  void unknownPathsAreNotFound(String path) throws Exception {
    HttpResponse<String> response = get(path, "Accept", BROWSER);

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).doesNotContain("\"suggestion\":\"/\"");
  }

  private static NodeRoutes routes() {
    PageRoutes pages = new PageRoutes();
    return new NodeRoutes()
        .get("/", pages::store)
        .get("/console", pages::file)
        .get("/page/*", pages::file);
  }
}
