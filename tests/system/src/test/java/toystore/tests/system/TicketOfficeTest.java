package toystore.tests.system;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.OfficeSuite.button;
import static toystore.tests.system.OfficeSuite.csv;
import static toystore.tests.system.OfficeSuite.euros;
import static toystore.tests.system.OfficeSuite.field;
import static toystore.tests.system.OfficeSuite.link;
import static toystore.tests.system.OfficeSuite.loseAnswers;
import static toystore.tests.system.OfficeSuite.row;
import static toystore.tests.system.OfficeSuite.tile;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import toystore.tests.suites.LongSuite;
import toystore.tls.CertificateFiles;

/**
 * The daily work of a box office, in a real browser and a new store with certificates. After each
 * test, the report must have grown by what the pages told the sellers to collect and to pay back.
 */
@LongSuite.Browsers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
class TicketOfficeTest {
  private static final String SETTINGS =
      """
      currency: EUR
      frontends: 2
      security: {certificates: 'DIRECTORY'}
      nodes:
        - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  /** A store does not start without a product. The tests after the first one sell these. */
  private static final String PRODUCTS =
      """
      name,is_pool,price,quantity,uses
      Tour,yes,,500,
      Short tour,no,10.00,500,Tour
      Long tour,no,25.00,500,Tour
      """;

  private static final Pattern INSTRUCTION =
      Pattern.compile("(Collect|Return|Hand over|Pay back) \u20ac([0-9,]+\\.[0-9]{2})");

  private final TestStore place = TestStore.prepare();
  private final ToyctlProcess toyctl =
      new ToyctlProcess(Map.of(), "--data", place.data().toString(), "--timeout", "30");
  private final String store = "https://127.0.0.1:" + (place.portBase() + 3);
  private FakeCamera camera;
  private TestBrowser browser;
  private TokenApi api;
  private String manager;
  private String clerk;
  private String doorkeeper;

  /** The net revenue according to the pages. */
  private BigDecimal shown = BigDecimal.ZERO;

  @BeforeAll
  void start() throws Exception {
    camera = new FakeCamera(place.directory());
    browser = camera.launch();
    Path directory = place.directory().toAbsolutePath();
    CertificateFiles files = new CertificateFiles(directory.resolve("certificates"));
    Path settings = directory.resolve("settings.yaml");
    Files.writeString(settings, SETTINGS.replace("DIRECTORY", files.directory().toString()));
    Path products = Files.writeString(directory.resolve("products.csv"), PRODUCTS);
    toyctl.run("certs", "init", "--config=" + settings).succeeded();
    toyctl
        .run(
            "up",
            "--config=" + settings,
            "--catalog=" + products,
            "--port-base=" + place.portBase(),
            "--skip-cache",
            "--wait-timeout=180")
        .succeeded();
    api = new TokenApi(toyctl, files, store);
    manager = api.token("manager", "operate");
    clerk = api.token("clerk", "sell");
    doorkeeper = api.token("door-north", "door");
  }

  @AfterAll
  void stop() {
    // Both are null if the tests were skipped.
    try (place;
        var _ = browser;
        var _ = api) {
      toyctl.run("down");
    }
  }

  @BeforeEach
  void readReport() throws IOException {
    shown = api.reported(manager, "net");
  }

  @AfterEach
  void reportAgrees() throws IOException {
    List<String> errors = browser.takeErrors();
    browser.closePages();
    assertThat(errors).allMatch(error -> error.startsWith("Failed to load resource"));
    assertThat(api.reported(manager, "net")).isEqualByComparingTo(shown);
  }

  private Page open(String secret, String view) {
    return browser.signIn(store + "/office#/" + view, secret, "Europe/Berlin");
  }

  private void go(Page page, String view) {
    page.navigate(store + "/office#/" + view);
  }

  private static Locator effects(Page page) {
    return page.getByRole(AriaRole.DIALOG).locator("li");
  }

  /** Waits for this outcome, and counts the money that it tells the seller to take or to give. */
  private void obey(Page page, String outcome) {
    Locator told = page.locator(".outcome[data-kind=done]");
    assertThat(told).containsText(outcome);
    Matcher instruction = INSTRUCTION.matcher(told.textContent());
    if (instruction.find()) {
      BigDecimal amount = new BigDecimal(instruction.group(2).replace(",", ""));
      shown = instruction.group(1).equals("Collect") ? shown.add(amount) : shown.subtract(amount);
    }
  }

  private static void fillBasket(Page page, String product, int quantity) {
    field(page, "Add " + product).click();
    field(page, "Number of " + product).fill(Integer.toString(quantity));
  }

  private void beginSale(Page page, String product, int quantity, String payment) {
    go(page, "sell");
    fillBasket(page, product, quantity);
    field(page, payment).check();
  }

  private static void pressSell(Page page) {
    page.locator(".basket button[type=submit]").click();
  }

  /** Returns the number of the order. */
  private long sell(Page page, String product, int quantity, String payment) {
    beginSale(page, product, quantity, payment);
    pressSell(page);
    obey(page, "is recorded");
    assertThat(page.locator(".ticket")).hasCount(quantity);
    return Long.parseLong(tile(page, "Order").textContent());
  }

  /** Admits through the camera at a link of the box office. A copy fails at the other front end. */
  private void admit(String doorLink, String code) throws IOException {
    String path = doorLink.substring(doorLink.indexOf("/door?at="));
    assertThat(DoorPage.open(browser, camera, store + path, doorkeeper).scan(code))
        .startsWith("Admitted");
    String second = place.frontEnd(2).replace("http:", "https:");
    assertThat(DoorPage.open(browser, camera, second + path, doorkeeper).type(code))
        .contains("Already in", "door-north");
  }

  private void reviewExchange(Page page, long order, int unit, String product) {
    go(page, "order?number=" + order);
    field(page, "Ticket " + unit).check();
    button(page, "Exchange ticked tickets").click();
    fillBasket(page, product, 1);
    button(page, "Review the exchange").click();
  }

  /**
   * The store gets only the first {@code passing} writes with this ending. A route could not stop
   * the others: when a tab closes, the browser sends the requests that wait for their route.
   */
  private static void loseWrites(Page page, String ending, int passing) {
    page.evaluate(
        """
        ([ending, passing]) => {
          const send = fetch;
          window.fetch = async (url, options) => {
            if (options.method === 'POST' && url.endsWith(ending) && passing-- <= 0) {
              throw new TypeError('lost');
            }
            return send(url, options);
          };
        }
        """,
        List.of(ending, passing));
  }

  /** The store gets no write with this ending, and then the seller closes the browser. */
  private static void interrupt(Page page, String ending, Runnable action) {
    loseWrites(page, ending, 0);
    action.run();
    assertThat(page.locator(".outcome")).containsText("No answer yet");
    page.context().close();
  }

  private JsonNode refunds(long order) throws IOException {
    return api.get(clerk, "/orders/" + order + "/cancellations?view=all");
  }

  private static void check(Page page, String name) {
    // A link under the pointer changes its colours, and has too little contrast halfway.
    page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
    page.waitForSelector("main:has(.card):not(:has([data-loading]))");
    TestBrowser.screenshot(page, "office-" + name);
    page.setViewportSize(360, 740);
    assertThat(page.evaluate("document.documentElement.scrollWidth")).as(name).isEqualTo(360);
    TestBrowser.checkAccessibility(page);
    TestBrowser.screenshot(page, "office-" + name + "-phone");
    page.setViewportSize(1280, 720);
  }

  private void addEvent(Page page) {
    link(page, "Add an event").click();
    field(page, "Name").fill("Hamlet");
    List<String> evenings = List.of("Fri", "Sat", "Sun");
    for (int i = 0; i < evenings.size(); i++) {
      page.locator("#evening-" + i).fill(evenings.get(i));
      page.locator("#closes-" + i).fill("2099-03-0" + (6 + i) + "T20:00");
      page.locator("#places-" + i).fill("20");
      page.locator("#guests-" + i).fill("2");
      button(page, "One more evening").click();
    }
    page.locator("#kind-0").fill("Adult");
    page.locator("#price-0").fill("30");
    button(page, "One more kind").click();
    page.locator("#kind-1").fill("Reduced");
    page.locator("#price-1").fill("18,50");
    field(page, "Price of a pass").fill("75");
    field(page, "Limit for each customer").fill("4");
    page.getByLabel("Buyers can wait in a queue").check();
    assertThat(row(page, "The places that are not held back").first()).containsText("18");
    check(page, "add-event");
    button(page, "Add the event").click();
    assertThat(effects(page)).containsText(new String[] {"7 pools and 10 products", "opens now"});
    button(page, "Add it now").click();
    obey(page, "The event \u201cHamlet\u201d is added");
  }

  @Test
  @Order(1)
  @DisplayName(
      "Without a terminal, a venue adds an event, sells, admits, exchanges, and calls an evening off")
  void runOfEvenings() throws IOException {
    Page boss = open(manager, "");
    addEvent(boss);
    link(boss, "Hamlet, Fri").click();
    String door = link(boss, "Open the door").getAttribute("href");

    Page page = open(clerk, "sell");
    long friday = sell(page, "Hamlet, Fri: Adult", 4, "Cash");
    String code = page.locator(".ticket .code").first().textContent();
    assertThat(page.locator(".ticket").last()).containsText("Order " + friday + ", ticket 4");
    check(page, "sale");
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    assertThat(page.locator(".ticket svg:visible")).hasCount(4);
    assertThat(page.locator(".tiles")).isHidden();
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
    // The limit of four holds for each sale alone.
    long saturday = sell(page, "Hamlet, Sat: Adult", 3, "Card");
    long pass = sell(page, "Hamlet: Pass", 2, "Card");
    long free = sell(page, "Hamlet, Sat: Reduced", 1, "Free");
    sell(page, "Hamlet, Sat: Guest", 2, "Free");

    admit(door, code);
    go(page, "orders?find=" + code);
    link(page, "Order " + friday).click();
    assertThat(row(page, "Ticket 1")).containsText(Pattern.compile("Hamlet, Fri .* by door-north"));

    reviewExchange(page, friday, 2, "Hamlet, Sat: Reduced");
    assertThat(effects(page)).containsText(new String[] {"Return \u20ac11.50"});
    button(page, "Exchange now").click();
    obey(page, "The exchange is finished. Return \u20ac11.50");
    assertThat(page.locator(".ticket")).containsText("Hamlet, Sat: Reduced");
    check(page, "exchange");
    reviewExchange(page, friday, 1, "Hamlet, Sun: Adult");
    button(page, "Exchange now").click();
    assertThat(page.locator(".outcome")).containsText("has been used");
    assertThat(page.locator(".task")).containsText("new tickets was given up");
    go(page, "door?pool=Hamlet,%20Fri");
    assertThat(row(page, "Fri: Adult").locator(".unit")).hasText(new String[] {"1", "3", "4"});

    List<?> lines = List.of(Map.of("name", "Hamlet, Sat: Adult", "quantity", 1));
    JsonNode unpaid = api.post(clerk, "/checkouts", Map.of("lines", lines, "customer", "c-1"));
    go(page, "call-off?pool=Hamlet,%20Sat");
    assertThat(button(page, "Review the call-off")).isDisabled();
    go(boss, "pool?name=Hamlet,%20Sat");
    link(boss, "Call off").click();
    assertThat(field(boss, "Amount for each ticket of Hamlet: Pass")).hasValue("25.00");
    field(boss, "Amount for each ticket of Hamlet: Pass").fill("26");
    assertThat(tile(boss, "Still to refund")).hasText("\u20ac160.50");
    check(boss, "call-off");
    button(boss, "Review the call-off").click();
    button(boss, "Call it off now").click();
    obey(boss, "nothing is left to do");
    String refunded = tile(boss, "Refunded so far").textContent();
    assertThat(refunded).isEqualTo("\u20ac160.50");
    shown = shown.subtract(new BigDecimal(refunded.substring(1)));

    assertThat(csv(boss)).contains("\"counter:card\",3,90.00", "\"counter:card\",0,52.00");

    button(page, "Update").click();
    assertThat(field(page, "Amount for each ticket of Hamlet: Pass")).hasValue("26.00");
    button(page, "Repeat the call-off").click();
    page.waitForResponse("**/cancellations*", () -> button(page, "Call it off now").click());
    obey(page, "The call-off has refunded " + refunded);

    assertThat(api.get(clerk, "/checkouts/" + unpaid.get("id").asText()).get("state").asText())
        .isEqualTo("released");
    assertThat(List.of(refunds(saturday), refunds(pass), refunds(free)))
        .map(all -> all.valueStream().map(one -> BoxOffice.fields(one, "quantity pay_back")))
        .map(all -> String.join(", ", all.toList()))
        .containsExactly("3 true", "0 true", "0 false, 1 true");
    go(page, "order?number=" + pass);
    assertThat(page.locator(".tiles")).containsText("Left2\u20ac98.00");
    go(page, "report");
    assertThat(tile(page, "Net revenue")).hasText(euros(shown));
    assertThat(shown).isEqualByComparingTo("188.00");
  }

  @Test
  @DisplayName(
      "An order's page replaces a code, keeps a used ticket, and refunds chosen tickets or an amount once")
  void ticketsOfAnOrder() throws IOException {
    Page page = open(clerk, "sell");
    long order = sell(page, "Long tour", 3, "Cash");
    List<String> codes = page.locator(".ticket .code").allTextContents();
    api.post(doorkeeper, "/admissions", Map.of("code", codes.getFirst(), "at", "Tour"));
    go(page, "order?number=" + order);
    button(page, "New code for ticket 2").click();
    button(page, "Replace the code").click();
    obey(page, "has a new code");
    assertThat(page.locator(".ticket")).containsText("Order " + order + ", ticket 2");
    assertThat(page.locator(".ticket")).not().containsText(codes.get(1));
    go(page, "orders?find=" + codes.get(1));
    assertThat(row(page, "Long tour")).containsText("This code was replaced");

    link(page, "Order " + order).click();
    field(page, "Ticket 1").check();
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac25.00").click();
    assertThat(page.locator(".outcome")).containsText("Ticket 1 of the order has been used");
    page.getByLabel("Also if a ticket was used").check();
    page.getByLabel("Amount").fill("20");
    field(page, "Reason").selectOption("complaint");
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac20.00").click();
    obey(page, "Hand over \u20ac20.00");
    assertThat(row(page, "1 for \u20ac20.00")).containsText("At the countercomplaint");
    check(page, "order");

    // Both colleagues refund the same complaint, and the second one's page is too slow to notice.
    Page other = open(manager, "order?number=" + order);
    for (Page each : List.of(page, other)) {
      each.getByLabel("Units to refund").fill("0");
      each.getByLabel("Amount").fill("5");
      button(each, "Review the refund").click();
    }
    other.route(url -> url.contains("view=all"), Route::abort);
    button(page, "Refund \u20ac5.00").click();
    obey(page, "Hand over \u20ac5.00");
    button(other, "Refund \u20ac5.00").click();
    assertThat(other.locator(".outcome")).containsText("Another refund of this order came first");
    assertThat(page.locator(".tiles")).containsText("Refunded1\u20ac25.00Left2\u20ac50.00");
  }

  @Test
  @DisplayName(
      "A sale counts once after its tab is closed, and a colleague finishes a free one from the overview")
  void salesSurviveAClosedTab() throws IOException {
    Page closed = open(clerk, "sell");
    beginSale(closed, "Short tour", 2, "Card");
    check(closed, "sell");
    List<String> writes = loseAnswers(closed);
    pressSell(closed);
    closed.waitForCondition(() -> !writes.isEmpty());
    closed.close();
    Page page = browser.openTab(closed.context(), store + "/office#/sell");
    assertThat(page.locator(".outcome")).containsText("got no answer to the sale of 2 tickets");
    button(page, "Send it again").click();
    obey(page, "Collect \u20ac20.00 by card");

    beginSale(page, "Long tour", 1, "Free");
    interrupt(page, "/cancellations", () -> pressSell(page));
    Page other = open(manager, "");
    row(other, "\u20ac25.00 still counts as net revenue").getByRole(AriaRole.LINK).click();
    button(other, "Finish it").click();
    obey(other, "no longer count as net revenue");
  }

  @Test
  @DisplayName(
      "A colleague finishes an interrupted exchange, and refunds what is owed for one that has ended")
  void exchangesSurviveAClosedTab() throws IOException {
    Page other = open(manager, "sell");
    long order = sell(other, "Short tour", 2, "Cash");
    for (int unit = 1; unit <= 2; unit++) {
      Page page = open(clerk, "orders");
      reviewExchange(page, order, unit, "Long tour");
      interrupt(page, "/confirm", () -> button(page, "Exchange now").click());
    }
    String ended = refunds(order).at("/1/once").asText().replace("exchange:", "");
    api.post(clerk, "/checkouts/" + ended + "/release", Map.of());

    go(other, "");
    assertThat(row(other, "Exchange of ticket 2")).containsText("\u20ac10.00 owed");
    TestBrowser.screenshot(other, "office-unfinished");
    link(other, "Exchange of ticket 1 of order " + order).click();
    button(other, "Finish the exchange").click();
    button(other, "Finish it now").click();
    obey(other, "Collect \u20ac15.00");
    go(other, "");
    link(other, "Exchange of ticket 2 of order " + order).click();
    check(other, "owed");
    button(other, "Refund at the counter").click();
    button(other, "Refund \u20ac10.00").click();
    obey(other, "Hand over \u20ac10.00");
    assertThat(other.locator(".task")).containsText("\u20ac10.00 was refunded on");
    assertThat(refunds(order).findValuesAsText("pay_back")).hasSize(4).containsOnly("false");
  }

  @Test
  @DisplayName("A call-off survives lost answers and a closed tab, and refunds no order twice")
  void callOffSurvivesAClosedTab() throws IOException {
    List<?> uses = List.of(Map.of("name", "Gig", "quantity", 1));
    List<?> changes =
        List.of(
            Map.of("action", "add-pool", "name", "Gig", "quantity", 50),
            Map.of("action", "add", "name", "Fan", "price", 7, "quantity", 50, "uses", uses));
    api.post(manager, "/product-changes", Map.of("changes", changes));
    for (int i = 0; i < 12; i++) {
      api.post(clerk, "/orders", Map.of("name", "Fan", "quantity", 1));
    }
    Page closed = open(manager, "call-off?pool=Gig");
    loseWrites(closed, "/cancellations", 5);
    loseAnswers(closed, "/cancellations");
    button(closed, "Review the call-off").click();
    button(closed, "Call it off now").click();
    assertThat(closed.locator("main")).containsText("Refunding orders: 5 of 12");
    closed.close();

    Page page = browser.openTab(closed.context(), store + "/office");
    link(page, "Call-off of Gig").click();
    assertThat(tile(page, "Still to refund")).hasText("\u20ac49.00");
    button(page, "Review the call-off").click();
    button(page, "Call it off now").click();
    obey(page, "The call-off has refunded \u20ac84.00 for 12 tickets in 12 orders");
  }

  @Test
  @DisplayName("Where the store allows no amounts, the pages offer none, and say why")
  void amountsCanBeOff() throws IOException {
    Page page = open(manager, "orders");
    page.route(
        "**/refund-options",
        route ->
            route.fulfill(new Route.FulfillOptions().setBody("{\"data\":{\"amounts\":false}}")));
    Locator why = page.locator(".no-amounts");
    go(page, "sell");
    assertThat(why).containsText("office.amounts: true");
    assertThat(field(page, "Free")).isDisabled();
    long order = sell(page, "Short tour", 2, "Cash");
    go(page, "order?number=" + order);
    assertThat(why).containsText("Amounts, refunds at the counter and exchanges are off");
    assertThat(page.locator("#amount, [name=payer], button:has-text('Exchange')")).hasCount(0);
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac10.00").click();
    obey(page, "Pay back \u20ac10.00");
    go(page, "new-exchange?number=" + order + "&units=1");
    assertThat(why).containsText("Exchanges are off");
    go(page, "call-off?pool=Tour");
    assertThat(field(page, "Choice for Short tour").locator("option"))
        .hasText(new String[] {"Cancel the tickets", "Leave as they are"});
  }
}
