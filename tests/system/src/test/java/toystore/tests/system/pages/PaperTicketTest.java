package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import toystore.internal.codec.Json;
import toystore.pages.page.PageFiles;
import toystore.pages.page.QrRoute;

/** Prints the box office's tickets. The test answers the page's requests in place of a store. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaperTicketTest {
  private static final String LONGEST_TITLE =
      "The Most Lamentable Comedy of Pyramus and Thisbe, ".repeat(4);

  /**
   * Gives each code to the door's reader, as a camera sees it at a tilt of 15 degrees from 2.5
   * times its side. With a higher effort, the result would depend on the computer's speed.
   */
  private static final String READ_TILTED =
      """
      async (codes) => {
        const reader = await import(new URL('../qr/decode.js', document.scripts[0].src));
        const [frame, side, angle] = [400, 210, Math.PI / 12];
        return Promise.all(codes.map(async (svg) => {
          const picture = new Image();
          picture.src = `data:image/svg+xml;base64,${btoa(new XMLSerializer().serializeToString(svg))}`;
          await picture.decode();
          const flat = new OffscreenCanvas(frame, frame);
          flat.getContext('2d').drawImage(picture, 0, 0, frame, frame);
          const camera = new OffscreenCanvas(frame, frame).getContext('2d');
          for (let row = 0; row < frame; row++) {
            const y = (row - frame / 2) / side;
            const depth = 1 - y * Math.tan(angle) / 2.5;
            const from = (y / depth / Math.cos(angle) + 0.5) * frame;
            camera.drawImage(flat, 0, from, frame, 1, (frame - side * depth) / 2, row, side * depth, 1);
          }
          return reader.default(camera.getImageData(0, 0, frame, frame), {effort: 1});
        }));
      }
      """;

  private static final String PROOF = "0123456789abcdef";

  private final List<String> sentProofs = new CopyOnWriteArrayList<>();
  private final PageFiles files = new PageFiles("EUR", "Europe/Berlin");
  @AutoClose private final TestBrowser browser = TestBrowser.launch();

  @Test
  @DisplayName("The door's reader reads the shortest codes of the box office when they are tilted")
  void tiltedCodesAreRead() {
    assumeThat(getClass().getResource("/toystore/qr/decode.js")).as("a build with npm").isNotNull();
    List<String> codes = codes(20, 16);
    Page page = open("Hamlet", "Adult", codes);

    assertThat(page.locator(".ticket svg").evaluateAll(READ_TILTED)).isEqualTo(codes);
  }

  @Test
  @DisplayName("A4 takes four tickets, and smaller paper one, also with the longest titles")
  void eachTicketIsOnOnePage() {
    Page usual = open("Hamlet", "Adult", codes(4, 16));
    Page longest = open(LONGEST_TITLE, LONGEST_TITLE.replace('e', 'a'), codes(2, 26));

    assertThat(pages(usual, 210, 297)).isEqualTo(1);
    assertThat(pages(usual, 80, 297)).isEqualTo(4);
    assertThat(pages(longest, 80, 150)).isEqualTo(2);
    assertThat(pages(longest, 105, 148)).isEqualTo(2);
    assertThat(pages(longest, 148, 105)).isEqualTo(2);
  }

  @Test
  @DisplayName("A print sends the proof of the order whose page has led to it, or else the order's")
  void printSendsProof() {
    String earlier = "f".repeat(16);
    Page page = open("Hamlet", "Adult", codes(1, 16));
    assertThat(sentProofs).containsOnly(PROOF);

    page.navigate("http://localhost/office#/tickets?number=7&proof=" + earlier);
    page.waitForCondition(() -> sentProofs.contains(earlier));
  }

  private static List<String> codes(int count, int length) {
    return IntStream.range(10, 10 + count)
        .mapToObj(i -> (i + "3YFFQCHJEHK7BYFDP1HQ5TRE").substring(0, length))
        .toList();
  }

  private static long pages(Page page, int widthMm, int heightMm) {
    byte[] pdf =
        page.pdf(new Page.PdfOptions().setWidth(widthMm + "mm").setHeight(heightMm + "mm"));
    return Pattern.compile("/Type /Page\\b").matcher(new String(pdf, ISO_8859_1)).results().count();
  }

  private Page open(String show, String kind, List<String> codes) {
    Page page = browser.open("about:blank", TestBrowser.View.DARK);
    page.route(
        "**",
        route -> {
          String path = URI.create(route.request().url()).getPath();
          if (path.equals("/orders/7/tickets")) {
            sentProofs.add(String.valueOf(route.request().headerValue("Order-Proof")));
          }
          PageFiles.Response file = files.find(path, null);
          Route.FulfillOptions answer = new Route.FulfillOptions();
          route.fulfill(
              file != null
                  ? answer.setHeaders(file.headers()).setBodyBytes(file.body())
                  : answer.setBody(
                      ("{'data':" + data(route.request(), show, kind, codes) + "}")
                          .replace('\'', '"')));
        });
    page.navigate("http://localhost/office#/tickets?number=7");
    assertThat(page.locator(".ticket svg")).hasCount(codes.size());
    assertThat(page.locator(".ticket h3").first()).hasText(show);
    return page;
  }

  private static String data(Request request, String show, String kind, List<String> codes) {
    return switch (URI.create(request.url()).getPath()) {
      case QrRoute.PATH ->
          Json.mapper()
              .valueToTree(QrRoute.draw(requireNonNull(request.headerValue(QrRoute.HEADER))))
              .toString();
      case "/lost-periods" -> "[]";
      case "/access" -> "{'role':'sell'}";
      case "/orders/7" -> "{'number':7,'name':'seat','unit_price':'39.50','proof':'" + PROOF + "'}";
      case "/orders/7/tickets" ->
          codes.stream()
              .map(
                  "{'code':'%s','name':'seat','order_number':7,'unit':1,'state':'valid'}"
                      ::formatted)
              .collect(joining(",", "[", "]"));
      case "/products/seat" ->
          "{'name':'seat','title':'" + kind + "','uses':[{'name':'hall','quantity':1}]}";
      case "/pools/hall" ->
          "{'name':'hall','title':'" + show + "','starts_at':'2027-09-22T17:30:00Z'}";
      default -> "{}";
    };
  }
}
