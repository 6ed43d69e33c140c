package toystore.pages.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.frontend.FrontendFixtures;
import toystore.node.http.NodeRoutes;

class PageRoutesTest {
  private static final String BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";

  @AutoClose
  private static final FrontendFixtures.Server SERVER = new FrontendFixtures.Server(routes(false));

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    return SERVER.get(path, headers);
  }

  @Test
  @DisplayName("A browser gets the store's page and the files that the page names")
  void browserGetsThePage() throws Exception {
    HttpResponse<String> page = get("/", "Accept", BROWSER);
    Matcher script = Pattern.compile("src=\"\\.(/page/\\w+/shop/store.js)\"").matcher(page.body());

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("Content-Type")).hasValue("text/html; charset=utf-8");
    assertThat(page.headers().allValues("Vary")).containsExactly("Accept, Accept-Encoding");
    assertThat(script.find()).as(page.body()).isTrue();
    assertThat(get(script.group(1), "Accept", "*/*").headers().allValues("Content-Type"))
        .containsExactly("text/javascript; charset=utf-8");
  }

  @Test
  @DisplayName("Staff are sent to the box office, even if their browser has the store's page")
  void staffGetTheBoxOffice() throws Exception {
    String tag = get("/", "Accept", BROWSER).headers().firstValue("ETag").orElseThrow();
    try (FrontendFixtures.Server server = new FrontendFixtures.Server(routes(true))) {
      HttpResponse<String> page = server.get("/", "Accept", BROWSER, "If-None-Match", tag);

      assertThat(page.statusCode()).isEqualTo(303);
      assertThat(page.headers().allValues("Location")).containsExactly("./office");
      assertThat(page.headers().allValues("Cache-Control")).containsExactly("no-store");
      assertThat(server.get("/", "Accept", "*/*").statusCode()).isEqualTo(404);
    }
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
  @ValueSource(strings = {"/page", "/page/", "/page/x", "/page/0/shop/store.js", "/x", "/consol"})
  @DisplayName("Unknown paths have status 404, also below the folder of the page")
  void unknownPathsAreNotFound(String path) throws Exception {
    HttpResponse<String> response = get(path, "Accept", BROWSER);

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.body()).doesNotContain("\"suggestion\":\"/\"");
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 26})
  @DisplayName("Short and long codes get QR version 2 within a margin, and no cache keeps them")
  void codesAreDrawn(int length) throws Exception {
    String code = "Z".repeat(length);
    HttpResponse<String> response = get(QrRoute.PATH, QrRoute.HEADER, "A ".repeat(99) + code);

    assertThat(response.body()).contains("\"" + code + "\":{\"size\":33,\"path\":\"M4 4h");
    assertThat(response.headers().allValues("Cache-Control")).containsExactly("no-store");
  }

  @Test
  @DisplayName("Other texts than codes, and more than 100 codes, are not drawn")
  void otherTextsAreNotDrawn() throws Exception {
    for (String text : new String[] {"", "abcd", "AB-CD", "A".repeat(27), "A ".repeat(100) + "A"}) {
      assertThat(get(QrRoute.PATH, QrRoute.HEADER, text).body())
          .contains("\"code\":400", "1 to 100 codes");
    }
  }

  private static NodeRoutes routes(boolean isStaff) {
    PageRoutes pages = new PageRoutes("", "", () -> isStaff);
    return new NodeRoutes()
        .get("/", pages::store)
        .get("/console", pages::file)
        .get(QrRoute.PATH, new QrRoute())
        .get("/page/*", pages::file);
  }
}
