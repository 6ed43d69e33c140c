package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.BoundingBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Credentials;
import toystore.internal.codec.Json;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;

/**
 * The door in a real browser, at two front ends with certificates. Each test admits at an evening
 * of its own.
 */
@LongSuite.Browsers
@ResourceLock(ToyctlInTest.CERTIFICATE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class DoorPageTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** Five evenings begin as the tests do, so that their doors open without a warning. */
  private static final String CATALOG =
      """
      name,is_pool,price,quantity,uses,starts_at,part_of,door,group,title
      Run,yes,,1000,,,,no,,
      Friday,yes,,200,,NOW,,,Hamlet,
      Friday public,yes,,180,,,Friday,,,
      Saturday,yes,,200,,NOW,,,Macbeth,Premiere
      Sun & Moon,yes,,200,,NOW,,,<b>Lear</b>,
      Tempest,yes,,200,,NOW,,,The Tempest,
      Yard,yes,,200,,NOW,,,Othello,
      Balcony,yes,,20,,,,,,
      Autumn,yes,,200,,2020-10-02T10:30Z,,,Faust,
      Spring,yes,,200,,2099-03-06T10:30Z,,,Medea,
      Friday family,no,90,40,Friday=4 + Friday public=4 + Run=4,,,,,Family
      Saturday ticket,no,35,200,Saturday + Run,,,,,Adult
      Sunday ticket,no,30,200,Sun & Moon + Run,,,,,Adult
      Tempest ticket,no,30,200,Tempest,,,,,Adult
      Balcony seat,no,30,20,Yard + Balcony,,,,,Upstairs
      Pass,no,75,50,Friday + Friday public + Saturday + Sun & Moon + Run,,,,,
      Poster,no,5,100,,,,,,
      """;

  /** The phone sleeps for a day, and wakes without a network. */
  private static final String NEXT_DAY =
      """
      async () => {
        await new Promise((asked) => {
          window.fetch = (url) => {
            url.includes('/admissions?') && asked();
            return Promise.reject(new TypeError('offline'));
          };
        });
        const now = Date.now;
        Date.now = () => now() + 26 * 3_600_000;
      }
      """;

  /**
   * Lists the keys that the page sends, and counts its notes and the pictures that it reads. While
   * {@code losing} is set, the store executes each scan, but the page gets no answer.
   */
  private static final String WATCH =
      """
      () => {
        Object.assign(window, {sentKeys: [], losing: false, notes: 0, pictures: 0});
        const send = fetch;
        window.fetch = async (url, options) => {
          const isScan = options.method === 'POST';
          if (isScan) {
            sentKeys.push(options.headers['Idempotency-Key']);
          }
          const answer = await send(url, options);
          if (isScan && losing) {
            window.counted ||= answer.ok;
            throw new TypeError('lost');
          }
          return answer;
        };
        for (const [type, method, counter] of [[OscillatorNode, 'start', 'notes'], [CanvasRenderingContext2D, 'getImageData', 'pictures']]) {
          const original = type.prototype[method];
          type.prototype[method] = function (...given) {
            window[counter]++;
            return original.apply(this, given);
          };
        }
      }
      """;

  /** Presses Next before the green screen can leave by itself. */
  private static final String NEXT_ON_GREEN =
      """
      () => new MutationObserver(() => document.querySelector('[data-tone=yes] button')?.click())
          .observe(document.querySelector('.answer'), {attributes: true})
      """;

  /** All at once, because a busy machine could pause for longer than any scanner. */
  private static final String SCANNER =
      """
      (text) => [...text, 'Enter'].forEach((key) =>
          document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true})))
      """;

  /** A scanner with US keys at a German computer. It types into a field as a browser would. */
  private static final String GERMAN_SCANNER =
      """
      (text) => [...text, 'Enter']
        .map((us) => new KeyboardEvent('keydown', {key: {Y: 'Z', Z: 'Y'}[us] ?? us, code: `Key${us}`, cancelable: true}))
        .forEach((event) => document.activeElement.dispatchEvent(event) && document.execCommand('insertText', false, event.key))
      """;

  /** Two lenses, which send pictures until {@code frozen} is set. */
  private static final String LENSES =
      """
      navigator.mediaDevices.enumerateDevices = async () => ['wide', 'main'].map((deviceId) => ({kind: 'videoinput', deviceId}));
      navigator.mediaDevices.getUserMedia = async ({video}) => {
        const canvas = document.createElement('canvas');
        setInterval(() => window.frozen || canvas.getContext('2d').fillRect(0, 0, 9, 9), 200);
        const stream = canvas.captureStream();
        window.track = Object.assign(stream.getVideoTracks()[0], {getSettings: () => ({deviceId: video.deviceId?.exact ?? 'wide'})});
        return stream;
      };
      """;

  @AutoClose private final TestStore store = TestStore.prepare();
  private FakeCamera camera;
  @AutoClose private TestBrowser browser;
  @AutoClose private ApiHttpClient seller;
  private String boss;
  private String north;
  private String south;

  @BeforeAll
  void start() throws IOException {
    camera = new FakeCamera(store.directory());
    browser = camera.launch();
    Path certificates = store.directory().resolve("certificates");
    Files.writeString(
        store.directory().resolve("store.yaml"),
        "frontends: 2\nzone: Asia/Tokyo\nsecurity: {certificates: '" + certificates + "'}");
    String now = Instant.now().truncatedTo(ChronoUnit.MINUTES).toString();
    Path catalog =
        Files.writeString(store.directory().resolve("catalog.csv"), CATALOG.replace("NOW", now));
    toyctl("certs init");
    toyctl("up --skip-cache --catalog " + catalog);
    boss = toyctl("token create boss --role operate");
    seller = new ApiHttpClient(new Credentials(certificates.resolve("ca.pem"), boss));
    north = toyctl("token create door-north --role door");
    south = toyctl("token create door-south --role door");
    try (var door = new ApiHttpClient(new Credentials(certificates.resolve("ca.pem"), south))) {
      await()
          .until(
              () -> door.get(url(1, "/door"), LIMIT).ok() && door.get(url(2, "/door"), LIMIT).ok());
    }
  }

  @AfterEach
  void closePages() throws IOException {
    camera.clear();
    browser.closePagesWithoutScriptErrors();
  }

  private String toyctl(String command) {
    String options = " --config " + store.directory().resolve("store.yaml");
    return store.toyctl().succeeds((command + options).split(" ", -1)).out().strip();
  }

  private String url(int frontEnd, String path) {
    return store.frontEnd(frontEnd).replace("http:", "https:") + path;
  }

  /** Sends JSON with single quotes, or a GET for an empty body, until the status is not 503. */
  private JsonNode data(String path, String body) throws IOException {
    byte[] json = body.replace('\'', '"').getBytes(UTF_8);
    String key = UUID.randomUUID().toString();
    ApiHttpClient.Response answer =
        await()
            .until(
                () ->
                    body.isEmpty()
                        ? seller.get(url(1, path), LIMIT)
                        : seller.post(url(1, path), json, key, LIMIT),
                sent -> sent.status() != 503);
    assertThat(answer.status()).as(new String(answer.body(), UTF_8)).isEqualTo(200);
    return Json.tree(answer.body()).get("data");
  }

  /** Returns the code of a new ticket. */
  private String sell(String name) throws IOException {
    String basket = "{'lines':[{'name':'" + name + "','quantity':1}],'confirm':true}";
    String id = data("/checkouts", basket).get("id").asString();
    return data("/checkouts/" + id + "/tickets", "").at("/0/code").asString();
  }

  private static void look(Page page, String name) {
    TestBrowser.screenshot(page, "door-" + name);
    TestBrowser.checkAccessibility(page);
  }

  @Test
  @DisplayName(
      "The camera admits a ticket once, another front end refuses its copy, and an undo frees it")
  void ticketGetsInOnce() throws IOException {
    String family = sell("Friday family");
    DoorPage first = DoorPage.open(browser, camera, url(1, "/door?at=Friday"), north);
    Page page = first.page();
    page.evaluate(WATCH);
    first.startCamera();
    camera.hold(family);
    assertThat(first.answer()).startsWith("Admitted | 4 people | Family Order ");
    TestBrowser.screenshot(page, "door-admitted");
    assertThat(page.locator(".answer[data-tone]")).hasCount(0);
    // More pictures than the page needs to forget a code, or to take the camera for frozen.
    page.evaluate("pictures = 0");
    page.waitForFunction("() => pictures > 55");
    assertThat(page.evaluate("[new Set(sentKeys).size, notes > 0]")).isEqualTo(List.of(1, true));
    first.awaitCount("4 people in, with 1 ticket");
    look(page, "camera");
    camera.clear();
    first.press("Stop the camera");
    page.locator("#code").fill("half a code");

    DoorPage second = DoorPage.open(browser, camera, url(2, "/door?at=Friday"), south);
    assertThat(second.scan(family))
        .containsPattern("^Already in \\| Admitted .*\\d\\d:\\d\\d at door-north");
    assertThat(second.scan(sell("Pass"))).startsWith("Admitted | 1 person | Pass");
    first.awaitCount("5 people in, with 2 tickets");
    assertThat(page.locator("#code")).hasValue("half a code");

    assertThat(first.undo()).startsWith("Undone | This ticket can get in again | Family");
    second.awaitCount("1 person in");
    assertThat(second.type(family)).startsWith("Admitted | 4 people");

    first.enter(family);
    assertThat(first.answer()).contains(" at door-south");
    look(page, "copy");
    first.press("Undo that admission");
    look(page, "undo");
    first.press("Yes, undo");
    assertThat(first.answer()).startsWith("Undone");
    second.awaitCount("1 person in");
  }

  @Test
  @DisplayName("A phone that is held sideways has a picture to aim with")
  void pictureFitsSideways() {
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Friday"), north);
    Page page = door.page();
    page.setViewportSize(667, 331);
    door.startCamera();
    look(page, "sideways");
    assertThat(requireNonNull(page.locator(".picture").boundingBox()).height).isGreaterThan(250);
    assertThat(page.locator(".switches")).isInViewport(new IsInViewportOptions().setRatio(1));
  }

  @Test
  @DisplayName("A narrow phone, or one with a strong zoom, has a picture to aim with")
  void pictureFitsNarrowScreens() {
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Friday"), north);
    Page page = door.page();
    door.startCamera();
    for (int[] size : new int[][] {{337, 600}, {336, 600}, {320, 568}, {240, 320}, {400, 320}}) {
      page.setViewportSize(size[0], size[1]);
      TestBrowser.screenshot(page, "door-narrow-" + size[0]);
      BoundingBox picture = requireNonNull(page.locator("video").boundingBox());
      assertThat(picture.height).as("at a width of %d", size[0]).isGreaterThan(140);
      assertThat(requireNonNull(page.locator(".last").boundingBox()).y)
          .isGreaterThanOrEqualTo(picture.y + picture.height);
    }
  }

  @Test
  @DisplayName("After Next, the camera sends a ticket again only once it has left the picture")
  void nextLeavesTheTicketInViewAlone() throws IOException {
    String code = sell("Poster");
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Poster"), north);
    Page page = door.page();
    page.evaluate(WATCH);
    page.evaluate(NEXT_ON_GREEN);
    door.startCamera();
    camera.hold(code);
    assertThat(door.answer()).startsWith("Admitted");
    door.awaitPictures();
    assertThat(page.evaluate("new Set(sentKeys).size")).isEqualTo(1);

    assertThat(door.undo()).startsWith("Undone");
    door.awaitPictures();
    assertThat(page.evaluate("new Set(sentKeys).size")).isEqualTo(2);
    assertThat(data("/tickets/" + code, "").get("admissions")).isEmpty();

    door.takeTicketAway();
    camera.hold(code);
    assertThat(door.answer()).startsWith("Admitted");
  }

  @Test
  @DisplayName("An old Undo leaves the admission that another door has made since")
  void oldUndoLeavesANewerAdmission() throws IOException {
    String code = sell("Poster");
    DoorPage first = DoorPage.open(browser, camera, url(1, "/door?at=Poster"), north);
    DoorPage second = DoorPage.open(browser, camera, url(2, "/door?at=Poster"), south);
    assertThat(first.type(code)).startsWith("Admitted");
    data("/admissions", "{'code':'" + code + "','at':'Poster','undo':true}");
    assertThat(second.type(code)).startsWith("Admitted");

    assertThat(first.undo()).containsPattern("^Not undone \\| Admitted .* at door-south");
    assertThat(data("/tickets/" + code, "").findValuesAsString("by")).containsExactly("door-south");
    assertThat(second.undo()).startsWith("Undone");
  }

  @Test
  @DisplayName("Staff without a valid token read how to sign in")
  void missingTokenIsExplained() {
    for (String path : List.of("/door?at=Friday", "/office")) {
      Page page = browser.signIn(url(1, path), "mistyped");
      assertThat(page.locator("body").innerText())
          .contains("Please sign in", "token as the password")
          .doesNotContain("{");
      look(page, "wrong-token");
    }
  }

  @Test
  @DisplayName("Next stays on the screen of a small phone")
  void nextStaysOnTheScreen() throws IOException {
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Sun%20%26%20Moon"), north);
    Page page = door.page();
    String code = sell("Sunday ticket");
    assertThat(door.type(code)).startsWith("Admitted");
    door.enter(code);
    assertThat(door.answer()).startsWith("Already in");
    for (int[] size : new int[][] {{320, 568}, {568, 320}}) {
      page.setViewportSize(size[0], size[1]);
      TestBrowser.screenshot(page, "door-small-" + size[0]);
      BoundingBox next = requireNonNull(page.locator(".answer button").last().boundingBox());
      assertThat(next.y + next.height).isLessThanOrEqualTo(size[1]);
    }
  }

  @Test
  @DisplayName("Staff who open a page without its role read what they need")
  void missingRoleIsExplained() {
    Page page = browser.signIn(url(1, "/office"), north);
    assertThat(page.locator("body").innerText())
        .contains("needs the role sell")
        .doesNotContain("{");
    look(page, "wrong-role");
    // The browser reports the status 403 as an error.
    assertThat(browser.takeErrors()).allMatch(error -> error.contains("403"));
  }

  @Test
  @DisplayName("The door and the box office tell of a restore until staff acknowledge it")
  void restoreIsTold() throws IOException {
    assertThat(data("/lost-periods", "")).isEmpty();
    String periods =
        "{\"data\": [{\"from_ms\": %d, \"until_ms\": %d}]}"
            .formatted(
                Instant.parse("2026-01-01T05:04:59Z").toEpochMilli(), System.currentTimeMillis());
    for (String path : List.of("/door?at=Friday", "/office")) {
      Page page = DoorPage.open(browser, camera, url(1, "/door?at=Friday"), boss).page();
      page.route(
          "**/lost-periods", route -> route.fulfill(new Route.FulfillOptions().setBody(periods)));
      page.navigate(url(1, path));
      assertThat(page.locator(".lost-work"))
          .containsText(Pattern.compile("restored.* from .*:04:59.* to .* may be lost"));
      look(page, "restored-" + path.length());
      page.locator(".lost-work button").click();
      assertThat(page.locator(".lost-work")).hasCount(0);
    }
  }

  @Test
  @DisplayName("Without an answer, the door says that it does not know, and repeats the same key")
  void lostAnswerIsRepeated() throws IOException {
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Saturday"), north);
    Page page = door.page();
    page.evaluate(WATCH);
    page.evaluate("losing = true");
    door.enter(sell("Saturday ticket"));
    page.waitForFunction("() => window.counted && sentKeys.length > 1");
    assertThat(page.locator(".said")).containsText("does not know whether the ticket is good");
    look(page, "unknown");
    page.evaluate("losing = false");
    assertThat(door.answer()).startsWith("Admitted | 1 person");
    assertThat(page.evaluate("new Set(sentKeys).size")).isEqualTo(1);
    door.next();

    String pass = sell("Pass");
    page.evaluate("losing = true; counted = false");
    door.enter(pass);
    page.waitForFunction("() => counted");
    door.press("Set it aside");
    page.reload();
    door = new DoorPage(page, camera);
    assertThat(door.type(pass)).startsWith("Counted earlier");
    door.awaitCount("2 people in");
  }

  @Test
  @DisplayName("Staff choose among the evenings once, and a scanner may type any text")
  void staffChooseTheDoor() throws IOException {
    Page page = browser.signIn(url(1, "/door?at=Friday%20public"), north);
    page.setViewportSize(390, 664);
    assertThat(page.locator(".caution")).containsText("has no door");
    assertThat(page.locator("li strong")).hasText(new String[] {"Hamlet"});
    look(page, "doubtful");
    page.navigate(url(1, "/door?at=Monday"));
    assertThat(page.locator(".caution")).containsText("there is no such door");
    page.navigate(url(1, "/door"));
    assertThat(page.locator("h2, li strong"))
        .containsText(
            "Tonight,Hamlet,Coming,Medea,Without a date,Poster,Past,Faust".split(",", -1));
    assertThat(page.locator(".past")).containsText("Fri 2 Oct 2020, 19:30");
    assertThat(page.locator("li strong").allTextContents()).doesNotContain("Run");
    look(page, "chooser");
    page.getByText("<b>Lear</b>").click();
    assertThat(page).hasTitle(Pattern.compile("^Door: <b>Lear"));
    page.navigate(url(1, "/door"));
    DoorPage door = new DoorPage(page, camera);
    assertThat(page.locator("h1")).containsText("<b>Lear</b>");
    look(page, "start");

    page.evaluate(SCANNER, "https://example.org/<b>\u00fc?" + "x".repeat(3000));
    assertThat(door.answer()).startsWith("Unknown code");
    look(page, "no-ticket");
    page.evaluate(SCANNER, sell("Saturday ticket"));
    assertThat(door.answer()).startsWith("Wrong door | Not valid at this door | Macbeth");
    door.next();
    String typed = sell("Sunday ticket").toLowerCase(Locale.ROOT).replaceAll("....", "$0-");
    assertThat(door.type(typed + "x")).startsWith("Unknown code");
    assertThat(door.type(typed)).startsWith("Admitted");
  }

  @Test
  @DisplayName("The list on paper is chosen by its show, and names the kinds of tickets")
  void doorListShowsTitles() throws IOException {
    sell("Friday family");
    Page page = browser.signIn(url(1, "/office#/door"), boss);
    assertThat(page.locator(".choices a").first()).containsText("Hamlet");
    look(page, "list-chooser");
    page.locator(".choices a").first().click();
    assertThat(page.locator("h1")).containsText("Door list: Hamlet");
    assertThat(page.locator("tbody")).containsText("Family");
    look(page, "list");
  }

  /** Returns the code of a new ticket that a German layout spoils. */
  private String sellWithYOrZ(String name) {
    return await().until(() -> sell(name), code -> code.matches(".*[YZ].*"));
  }

  @Test
  @DisplayName("The door reads another layout, and inserted text after a refusal and after a tap")
  void doorReadsEveryScanner() throws IOException {
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Poster"), north);
    Page page = door.page();
    String code = sellWithYOrZ("Poster");
    page.locator("#code").focus();
    page.evaluate(GERMAN_SCANNER, code);
    assertThat(door.answer()).startsWith("Admitted");
    door.next();

    assertThat(page.getByLabel("Scanner")).isFocused();
    page.keyboard().insertText(code);
    assertThat(door.answer()).startsWith("Already in");
    page.keyboard().insertText(sell("Poster"));
    page.keyboard().press("Enter");
    assertThat(door.answer()).startsWith("Admitted");
    door.next();

    page.getByText("Start the camera").click();
    assertThat(page.getByLabel("Scanner")).isFocused();
    page.keyboard().insertText(sell("Poster"));
    assertThat(door.answer()).startsWith("Admitted");
  }

  @Test
  @DisplayName("In the box office, each scan shows its ticket, also in the middle of a refund")
  void officeShowsEachScan() throws IOException {
    Page page = browser.signIn(url(1, "/office#/orders"), boss);
    page.locator("#find").focus();
    for (String name : List.of("Pass", "Poster")) {
      page.evaluate(GERMAN_SCANNER, sellWithYOrZ(name));
      String noun = name.equals("Pass") ? "Ticket" : "Item";
      assertThat(page.getByLabel(noun + " with this code")).containsText(name);
    }
    page.getByLabel("Item with this code").locator("a").first().click();
    page.locator("#amount").fill("2");
    var amount = page.locator("#amount").elementHandle();
    // A click ends the seller's typing, as a pause would.
    amount.click();
    page.keyboard().insertText(sell("Pass"));
    assertThat(page.getByLabel("Ticket with this code")).containsText("Pass");
    assertThat(amount.evaluate("field => field.value")).isEqualTo("2");
  }

  @Test
  @DisplayName("The door remembers its lens, and says when the picture has frozen or ended")
  void cameraIsChosenAndWatched() {
    DoorPage door = DoorPage.open(browser, camera, url(1, "/door?at=Poster"), north);
    Page page = door.page();
    page.addInitScript(LENSES);
    page.reload();
    door.startCamera();
    door.press("Lens 1 of 2");
    assertThat(page.locator(".switches")).containsText("Lens 2 of 2");
    page.reload();
    door.startCamera();
    assertThat(page.locator(".switches")).containsText("Lens 2 of 2");
    look(page, "lens");

    page.evaluate("track.dispatchEvent(new Event('ended'))");
    assertThat(page.locator(".finder")).containsText("The camera has stopped");
    door.startCamera();
    page.waitForFunction("() => document.querySelector('video').readyState > 1");
    page.evaluate("frozen = true");
    assertThat(page.locator(".finder")).containsText("The picture has frozen");
  }

  @Test
  @DisplayName("Each page says that a browser is too old, and nothing else")
  void oldBrowserIsNamed() {
    Page page = browser.signIn(url(1, "/door"), boss);
    page.addInitScript("delete AbortSignal.timeout");
    for (String path : List.of("/", "/console", "/office", "/door?at=Poster")) {
      page.navigate(url(1, path));
      assertThat(page.locator("body").innerText().strip())
          .startsWith("This browser is too old")
          .endsWith("iOS 16.");
    }
    // The scripts of such a page end with an error.
    browser.closePages();
  }

  private void set(String pool, String fields) throws IOException {
    data("/product-changes", "{'changes':[{'action':'set','name':'" + pool + "'," + fields + "}]}");
  }

  @Test
  @DisplayName("An open door stops and warns after a night, a postponement and a call-off")
  void openDoorWarns() throws IOException {
    String code = sell("Tempest ticket");
    Page page = DoorPage.open(browser, camera, url(1, "/door?at=Tempest"), north).page();
    page.evaluate(NEXT_DAY);
    assertThat(page.locator(".said")).containsText("Past evening");
    page.reload();
    DoorPage door = new DoorPage(page, camera);
    page.evaluate(WATCH);

    set("Tempest", "'starts_at':'2099-03-07T11:00:00Z'");
    assertThat(page.locator(".said")).containsText("begins on Sat 7 Mar 2099, 20:00");
    look(page, "postponed");
    page.evaluate(SCANNER, code);
    assertThat(page.evaluate("sentKeys.length")).isEqualTo(0);
    assertThat(door.admitAnyway().type(code)).startsWith("Admitted | 1 person | Adult");

    toyctl("pool call-off Tempest --cancel-others --yes");
    assertThat(page.locator(".said")).containsText("Called off");

    page.navigate(url(1, "/door?at=Autumn"));
    assertThat(page.locator(".said")).containsText("Past evening");
    door.press("Choose another evening");
    assertThat(page.locator("h1")).hasText("Where do you admit?");
    assertThat(page.locator("li strong").last()).hasText("The Tempest");
  }

  @Test
  @DisplayName("A ticket for a closed balcony gets in once, also while the catalog is down")
  void closedBalconyIsNoSecondDoor() throws IOException {
    String code = sell("Balcony seat");
    Page upstairs = DoorPage.open(browser, camera, url(2, "/door?at=Balcony"), south).page();
    assertThat(upstairs.locator(".said")).containsText("Choose “Othello");
    look(upstairs, "several");
    set("Balcony", "'part_of':'Yard','closes_at':'2020-01-01T00:00:00Z'");
    assertThat(upstairs.locator(".said")).containsText("No door here");
    upstairs.close();

    Page page = DoorPage.open(browser, camera, url(1, "/door?at=Yard"), north).page();
    toyctl("stop catalog");
    try {
      page.reload();
      assertThat(new DoorPage(page, camera).type(code))
          .startsWith("Admitted | 1 person | Upstairs");
      assertThat(page.locator("h1")).containsText("Othello");

      Page newPhone = browser.signIn(url(2, "/door?at=Yard"), south);
      newPhone.getByText("Use “Yard” anyway").press("Enter");
      assertThat(new DoorPage(newPhone, camera).type(code)).startsWith("Already in");
    } finally {
      toyctl("start catalog");
    }
  }
}
