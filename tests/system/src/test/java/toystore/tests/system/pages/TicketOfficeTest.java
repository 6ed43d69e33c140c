package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.pages.OfficeSuite.button;
import static toystore.tests.system.pages.OfficeSuite.csv;
import static toystore.tests.system.pages.OfficeSuite.euros;
import static toystore.tests.system.pages.OfficeSuite.field;
import static toystore.tests.system.pages.OfficeSuite.link;
import static toystore.tests.system.pages.OfficeSuite.loseAnswers;
import static toystore.tests.system.pages.OfficeSuite.row;
import static toystore.tests.system.pages.OfficeSuite.tile;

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
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import tools.jackson.databind.JsonNode;
import toystore.db.log.tls.CertificateFiles;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;
import toystore.tests.system.TokenApi;
import toystore.tests.system.ToyctlProcess;

/**
 * The daily work of a box office, in a real browser and a new store with certificates. After each
 * test, the takings must have grown by what the pages told the sellers to collect and to pay back.
 */
@LongSuite.Browsers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
class TicketOfficeTest {
  private static final String SETTINGS =
      """
      currency: EUR
      zone: ZONE
      frontends: 2
      security: {certificates: 'DIRECTORY'}
      nodes:
        - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  /** The tests after the first one sell these. */
  private static final String PRODUCTS =
      """
      name,is_pool,price,quantity,uses
      Tour,yes,,500,
      Short tour,no,10.00,500,Tour
      Long tour,no,25.00,500,Tour
      """;

  private static final Pattern INSTRUCTION =
      Pattern.compile(
          "(Collect|Return|(?<=card )and) \u20ac([0-9,]+\\.[0-9]{2})(?: (?:in|by) (cash|card))?(?=\\.| and)");
  private static final Pattern JARGON =
      Pattern.compile("(?i)\\b(units?|pools?)\\b|[0-9a-f]{12}|counter:|show-\\d");
  private static final DateTimeFormatter BEGINNING =
      DateTimeFormatter.ofPattern("EEE d MMM yyyy, HH:mm", Locale.UK);

  /** The seller's day must not end during the tests. */
  private final ZoneId zone =
      Stream.of("Europe/Berlin", "America/New_York", "Asia/Tokyo")
          .map(ZoneId::of)
          .filter(one -> Math.abs(LocalTime.now(one).getHour() - 12) <= 6)
          .findFirst()
          .orElseThrow();

  private final LocalDateTime tonight = LocalDate.now(zone).atTime(19, 30);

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

  /** The takings of the staff according to the pages, by label. */
  private final Map<String, BigDecimal> shown = new HashMap<>();

  @BeforeAll
  void start() throws Exception {
    camera = new FakeCamera(place.directory());
    browser = camera.launch();
    Path directory = place.directory().toAbsolutePath();
    CertificateFiles files = new CertificateFiles(directory.resolve("certificates"));
    Path settings = directory.resolve("settings.yaml");
    Files.writeString(
        settings,
        SETTINGS.replace("ZONE", zone.getId()).replace("DIRECTORY", files.directory().toString()));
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

  private Map<String, BigDecimal> takings() throws IOException {
    Map<String, BigDecimal> net = new HashMap<>();
    Stream.of("cash", "card", "counter", "free")
        .forEach(label -> net.put(label, new BigDecimal("0.00")));
    for (JsonNode row :
        api.get(clerk, "/reports/takings?day=" + tonight.toLocalDate() + "&zone=" + zone)) {
      net.replace(row.path("paid_by").asString(), row.get("net").decimalValue().setScale(2));
    }
    return net;
  }

  @BeforeEach
  void readTakings() throws IOException {
    shown.putAll(takings());
  }

  @AfterEach
  void takingsAgree() throws IOException {
    browser.closePagesWithoutScriptErrors();
    assertThat(takings()).isEqualTo(shown);
  }

  private Page open(String secret, String view) {
    return browser.signIn(store + "/office#/" + view, secret, "Pacific/Honolulu");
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
    while (instruction.find()) {
      BigDecimal amount = new BigDecimal(instruction.group(2).replace(",", ""));
      String label = instruction.group(3) == null ? "counter" : instruction.group(3);
      shown.merge(
          label,
          instruction.group(1).equals("Collect") ? amount : amount.negate(),
          BigDecimal::add);
    }
  }

  private static void fillBasket(Page page, String product, int quantity) {
    field(page, "Find a show or product").fill(product.split(" \u00b7 ", 2)[0]);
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

  /** Admits through the camera. A copy fails at the other front end. */
  private void admit(String path, String code) throws IOException {
    assertThat(DoorPage.open(browser, camera, store + path, doorkeeper).scan(code))
        .startsWith("Admitted");
    String second = place.frontEnd(2).replace("http:", "https:");
    assertThat(DoorPage.open(browser, camera, second + path, doorkeeper).type(code))
        .contains("Already in", "door-north");
  }

  private void beginExchange(Page page, long order, int unit, String product) {
    go(page, "order?number=" + order);
    field(page, "Ticket " + unit).check();
    button(page, "Exchange ticked tickets").click();
    fillBasket(page, product, 1);
  }

  private static void exchange(Page page) {
    button(page, "Review the exchange").click();
    button(page, "Exchange now").click();
  }

  private void callOff(Page page, String evening, String outcome) {
    go(page, "call-off?pool=" + evening);
    // The page ignores a click where the previous view had another button a moment before.
    page.reload();
    page.waitForSelector("main:has(.call-off):not(:has([data-loading]))");
    button(page, "Review the call-off").click();
    button(page, "Call it off now").click();
    obey(page, "The call-off is done. It has refunded " + outcome);
  }

  /**
   * The store gets no write with this ending. A route could not stop them: when a tab closes, the
   * browser sends the requests that wait for their route.
   */
  private static void loseWrites(Page page, String ending) {
    page.evaluate(
        """
        (ending) => {
          const send = fetch;
          window.fetch = async (url, options) => {
            if (options.method === 'POST' && url.endsWith(ending)) {
              throw new TypeError('lost');
            }
            return send(url, options);
          };
        }
        """,
        ending);
  }

  /** The store gets no write with this ending, and then the seller closes the browser. */
  private static void interrupt(Page page, String ending, Runnable action) {
    loseWrites(page, ending);
    action.run();
    assertThat(page.locator(".outcome")).containsText("No answer yet");
    page.context().close();
  }

  private static void check(Page page, String name) {
    // A link under the pointer changes its colours, and has too little contrast halfway.
    page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
    page.waitForSelector("main:has(.card):not(:has([data-loading]))");
    assertThat(page.locator("main").innerText()).as(name).doesNotContainPattern(JARGON);
    TestBrowser.screenshot(page, "office-" + name);
    page.setViewportSize(360, 740);
    assertThat(page.evaluate("document.documentElement.scrollWidth")).as(name).isEqualTo(360);
    TestBrowser.checkAccessibility(page);
    TestBrowser.screenshot(page, "office-" + name + "-phone");
    page.setViewportSize(1280, 720);
  }

  private static Map<String, Object> ticket(
      String name, String show, String kind, String price, List<String> evenings) {
    List<?> uses = evenings.stream().map(pool -> Map.of("name", pool, "quantity", 1)).toList();
    var product = new HashMap<String, Object>(Map.of("action", "add", "name", name, "uses", uses));
    product.putAll(
        Map.of("group", show, "title", kind, "price", new BigDecimal(price), "quantity", 1000));
    return product;
  }

  /** Adds three evenings of six seats from this day on, such as show-7-0, and the pass show-7. */
  private void addShow(int day, String show) throws IOException {
    List<String> evenings = Stream.of(0, 1, 2).map(i -> "show-" + day + "-" + i).toList();
    List<Object> changes = new ArrayList<>();
    for (int i = 0; i < evenings.size(); i++) {
      String name = evenings.get(i);
      String start = tonight.plusDays(day + i).atZone(zone).toInstant().toString();
      changes.add(
          Map.of(
              "action",
              "add-pool",
              "name",
              name,
              "quantity",
              6,
              "group",
              show,
              "starts_at",
              start));
      changes.add(ticket(name + "a", show, "Adult", "40", List.of(name)));
      changes.add(ticket(name + "c", show, "Child", "18.50", List.of(name)));
    }
    changes.add(ticket("show-" + day, show, "Pass", "100", evenings));
    api.post(manager, "/product-changes", Map.of("changes", changes));
  }

  private String macbeth(int day, String kind) {
    return String.join(" \u00b7 ", "Macbeth", BEGINNING.format(tonight.plusDays(day)), kind);
  }

  private long buyInShop(String product, int quantity) throws IOException {
    List<?> lines = List.of(Map.of("name", product, "quantity", quantity));
    String customer = UUID.randomUUID().toString();
    return api.post(
            clerk, "/checkouts", Map.of("lines", lines, "customer", customer, "confirm", true))
        .at("/lines/0/order_number")
        .asLong();
  }

  @Test
  @Order(1)
  @DisplayName(
      "With 40 shows and no terminal, a venue corrects, postpones, enlarges, exchanges, calls off, and closes the till")
  void dayInASeason() throws IOException {
    for (int show = 29; show >= -10; show--) {
      addShow(4 * show, show == 0 ? "Macbteh" : "Concert no. " + (show + 11));
    }
    Page boss = open(manager, "");
    ShowForms.correctTitle(boss, "show-0-0", "Macbeth");
    ShowForms.postpone(boss, "show-0-2", tonight.plusDays(3).toString());
    ShowForms.enlarge(boss, "show-0-0", 9);

    Page page = open(clerk, "");
    check(page, "season");
    row(page, BEGINNING.format(tonight.plusDays(1))).getByText("Sell").click();
    assertThat(page.locator("[aria-label=Tickets] tbody tr")).hasCount(3);
    go(page, "sell");
    assertThat(page.locator(".offers tbody th").first())
        .hasText("Macbeth \u00b7 Adult" + BEGINNING.format(tonight));
    check(page, "offers");
    long family = sellOut(page);
    exchangeInFullHouse(page, family);
    payBackCalledOffEvening(boss, page);

    link(page, "Takings").click();
    assertThat(tile(page, "Cash")).hasText(euros(shown.getOrDefault("cash", BigDecimal.ZERO)));
    assertThat(tile(page, "Card")).hasText(euros(shown.getOrDefault("card", BigDecimal.ZERO)));
    assertThat(page.locator(".tiles .number"))
        .hasText(new String[] {"\u20ac74.00", "\u20ac221.50", "\u20ac66.67", "\u20ac40.00"});
    assertThat(page.locator(".sum strong")).hasText(euros(api.reported(manager, "net")));
    check(page, "takings");
  }

  /** Sells tonight's nine seats, and returns an order of four children, of whom one is inside. */
  private long sellOut(Page page) throws IOException {
    buyInShop("show-0", 1);
    sell(page, macbeth(0, "Adult"), 4, "Card");
    long family = sell(page, macbeth(0, "Child"), 4, "Cash");
    assertThat(page.locator(".ticket").last().locator("h3, p:not(.code)"))
        .hasText(
            new String[] {
              "Macbeth",
              BEGINNING.format(tonight),
              "Child \u00b7 \u20ac18.50",
              "Order " + family + ", ticket 4"
            });
    check(page, "sale");
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    assertThat(page.locator(".ticket svg:visible")).hasCount(4);
    assertThat(page.locator(".tiles")).isHidden();
    TestBrowser.screenshot(page, "office-paper");
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));

    String code = requireNonNull(page.locator(".ticket .code").first().textContent());
    admit("/door?at=show-0-0", code);
    go(page, "orders?find=" + code);
    link(page, "Order " + family).click();
    assertThat(row(page, "Ticket 1")).containsText(Pattern.compile("Macbeth .* by door-north"));
    beginSale(page, macbeth(0, "Adult"), 1, "Cash");
    pressSell(page);
    assertThat(page.locator(".outcome"))
        .containsText(
            Pattern.compile("1 needed, and 0 available. This concerns .Macbeth .* Adult"));
    page.reload();
    button(page, "Start afresh").click();
    return family;
  }

  private void exchangeInFullHouse(Page page, long family) {
    beginExchange(page, family, 1, macbeth(0, "Adult"));
    assertThat(row(page, "Adult" + BEGINNING.format(tonight))).containsText("Sold out");
    field(page, "Card").check();
    check(page, "new-exchange");
    exchange(page);
    assertThat(page.locator(".outcome")).containsText("has been used");
    page.getByLabel("Also if a ticket was used").check();
    button(page, "Review the exchange").click();
    assertThat(effects(page)).containsText(new String[] {"A new ticket gets in again"});
    TestBrowser.screenshot(page, "office-exchange-question");
    button(page, "Exchange now").click();
    obey(page, "The exchange is recorded. Collect \u20ac21.50 by card");
    assertThat(page.locator(".ticket")).containsText("Adult \u00b7 \u20ac40.00");
    assertThat(tile(page, "Difference")).hasText("\u20ac21.50");
    check(page, "exchange");
    go(page, "door?pool=show-0-0");
    assertThat(row(page, "Child").locator(".unit")).hasText(new String[] {"2", "3", "4"});
  }

  /** Of the buyers for the postponed evening, only the one who paid cash comes back today. */
  private void payBackCalledOffEvening(Page boss, Page page) throws IOException {
    long cash = sell(page, macbeth(3, "Adult"), 2, "Cash");
    sell(page, macbeth(3, "Adult"), 1, "Card");
    sell(page, macbeth(3, "Child"), 1, "Free");
    assertThat(page.locator(".ticket")).containsText("Child \u00b7 Free");
    go(page, "call-off?pool=show-0-2");
    assertThat(page.locator(".caution")).containsText("needs a sign-in with the role");

    go(boss, "pool?name=show-0-2");
    link(boss, "Call off").click();
    assertThat(tile(boss, "At the counter")).hasText("\u20ac120.00");
    check(boss, "call-off");
    callOff(boss, "show-0-2", "\u20ac153.33");
    check(boss, "called-off");
    assertThat(csv(boss)).contains(",2,80.00,\"owed\"", ",0,33.33,");

    go(page, "takings");
    link(page, "Still owed").click();
    assertThat(row(page, "Order " + cash)).containsText("\u20ac80.00");
    check(page, "still-owed");
    link(page, "Order " + cash).click();
    assertThat(page.locator(".owed")).containsText("The counter owes this buyer \u20ac80.00");
    assertThat(row(page, "2 for \u20ac80.00")).containsText("At the counter");
    check(page, "owed");
    button(page, "Pay back \u20ac80.00").click();
    button(page, "Record the payment").click();
    obey(page, "Return \u20ac80.00 in cash");
    assertThat(page.locator(".payout")).containsText(Pattern.compile("80.00 was paid .* by clerk"));
    assertThat(page.locator(".owed")).hasCount(0);
    assertThat(csv(boss)).contains(",2,80.00,\"cash\"", ",1,40.00,\"owed\"");
    go(page, "owed");
    assertThat(row(page, "Order " + (cash + 1))).containsText("\u20ac40.00");
    assertThat(link(page, "Order " + cash)).hasCount(0);
    go(page, "orders");
    check(page, "orders");
  }

  @Test
  @DisplayName(
      "A pass gets a share of what was paid for it, and its last evening returns the last cent")
  void passGetsItsPriceBack() throws IOException {
    addShow(200, "Ring");
    long pass = buyInShop("show-200", 1);
    api.post(
        manager,
        "/product-changes",
        Map.of("changes", List.of(Map.of("action", "price", "name", "show-200", "price", 150))));
    Page page = open(manager, "orders");
    callOff(page, "show-200-0", "\u20ac33.33");
    go(page, "order?number=" + pass);
    assertThat(row(page, "Ticket 1"))
        .containsText(Pattern.compile("Valid.* is called off.\u20ac66.67"));
    button(page, "Review the refund").click();
    assertThat(button(page, "Refund \u20ac66.67")).isVisible();
    go(page, "tickets?number=" + pass);
    assertThat(page.locator(".ticket .beginning")).containsText("2 evenings from");
    callOff(page, "show-200-1", "\u20ac33.33");
    callOff(page, "show-200-2", "\u20ac33.34");
  }

  @Test
  @DisplayName("Enter in a field of the basket sells nothing")
  void enterSellsNothing() {
    Page page = open(clerk, "sell");
    beginSale(page, "Short tour", 2, "Cash");
    for (String name : List.of("Number of Short tour", "Cash")) {
      assertThat(button(page, "Sell for \u20ac20.00")).isEnabled();
      field(page, name).press("Enter");
    }
    field(page, "Card").check();
    button(page, "Sell for \u20ac20.00").press("Enter");
    obey(page, "Collect \u20ac20.00 by card");
  }

  @Test
  @DisplayName("The sale and the refund of goods speak of items")
  void goodsAreNoTickets() throws IOException {
    var mug = Map.of("action", "add", "name", "Mug", "price", 6, "quantity", 9);
    api.post(manager, "/product-changes", Map.of("changes", List.of(mug)));
    Page page = open(clerk, "sell");
    long order = sell(page, "Mug", 2, "Cash");
    assertThat(page.locator(".outcome").textContent()).contains("The sale of 2 items");
    assertThat(page.locator("main").innerText()).doesNotContainIgnoringCase("ticket");
    go(page, "order?number=" + order);
    assertThat(row(page, "Item 2")).isVisible();
    assertThat(page.locator("main").innerText()).doesNotContainIgnoringCase("ticket");
    field(page, "Item 1").check();
    button(page, "Exchange ticked items").click();
    assertThat(page.locator("h1")).hasText("Exchange item 1 of order " + order);
    assertThat(page.locator(".basket")).containsText("New items");
    assertThat(page.locator(".basket").innerText()).doesNotContainIgnoringCase("ticket");
    go(page, "order?number=" + order);
    page.reload();
    field(page, "Item 1").uncheck();
    field(page, "Items to refund").fill("2");
    assertThat(page.locator(".refund")).containsText("Where do the items go?");
    button(page, "Review the refund").click();
    assertThat(page.locator("dialog")).containsText("Refund 2 items of Mug?");
    assertThat(page.locator("dialog")).containsText("The refunded items go back on sale");
  }

  @Test
  @DisplayName("Money that was paid in cash and by card goes back in both ways")
  void mixedPaymentIsShown() throws IOException {
    addShow(240, "Macbeth");
    Page page = open(manager, "sell");
    beginExchange(page, sell(page, macbeth(240, "Child"), 1, "Cash"), 1, macbeth(240, "Adult"));
    field(page, "Card").check();
    exchange(page);
    obey(page, "Collect \u20ac21.50 by card");
    String order = "order?number=" + tile(page, "Order").textContent();
    String both = "\u20ac18.50 in cash, then \u20ac21.50 by card";
    go(page, order);
    assertThat(page.locator(".refund")).containsText(both);
    field(page, "Tickets to refund").fill("0");
    field(page, "Amount (optional)").fill("1.50");
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac1.50").click();
    obey(page, "Return \u20ac1.50 by card");
    page.reload();
    String split = "Return \u20ac20.00 by card and \u20ac18.50 in cash";
    button(page, "Review the refund").click();
    assertThat(page.locator("dialog")).containsText(split);

    callOff(page, "show-240-0", "\u20ac38.50");
    go(page, order);
    assertThat(page.locator(".owed")).containsText(both);
    assertThat(field(page, "Card first, then cash")).isChecked();
    TestBrowser.screenshot(page, "office-owed-both-ways");
    button(page, "Pay back \u20ac38.50").click();
    assertThat(page.locator("dialog")).containsText(split);
    button(page, "Record the payment").click();
    obey(page, split);
    assertThat(page.locator(".payout"))
        .containsText(new String[] {"18.50 was paid back (cash)", "20.00 was paid back (card)"});
  }

  @Test
  @DisplayName(
      "After an exchange and a refund in both ways, Takings shows what the cashier was told")
  void tillCloses() throws IOException {
    addShow(270, "Lear");
    String lear = "Lear \u00b7 " + BEGINNING.format(tonight.plusDays(270)) + " \u00b7 ";
    Page page = open(manager, "sell");
    long order = sell(page, lear + "Child", 1, "Cash");
    beginExchange(page, order, 1, lear + "Adult");
    field(page, "Card").check();
    exchange(page);
    obey(page, "Collect \u20ac21.50 by card");

    beginExchange(page, Long.parseLong(tile(page, "Order").textContent()), 1, "Short tour");
    exchange(page);
    obey(page, "Return \u20ac21.50 by card and \u20ac8.50 in cash");
    assertThat(tile(page, "Difference")).hasText("-\u20ac30.00");

    beginExchange(page, Long.parseLong(tile(page, "Order").textContent()), 1, "Long tour");
    field(page, "Card").check();
    exchange(page);
    obey(page, "Collect \u20ac15.00 by card");
    go(page, "order?number=" + tile(page, "Order").textContent());
    assertThat(field(page, "Card first, then cash")).isChecked();
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac25.00").click();
    obey(page, "Return \u20ac15.00 by card and \u20ac10.00 in cash");

    go(page, "takings");
    for (String way : List.of("Cash", "Card")) {
      BigDecimal told = shown.get(way.toLowerCase(Locale.ROOT));
      assertThat(tile(page, way))
          .hasText(NumberFormat.getCurrencyInstance(Locale.of("en", "IE")).format(told));
    }
  }

  @Test
  @DisplayName("After a refund has used up the card's payment, the same page proposes cash")
  void proposalFollowsEarlierRefunds() throws IOException {
    addShow(247, "Macbeth");
    Page page = open(manager, "sell");
    beginExchange(page, sell(page, macbeth(247, "Child"), 1, "Cash"), 1, macbeth(247, "Adult"));
    field(page, "Card").check();
    exchange(page);
    obey(page, "Collect \u20ac21.50 by card");
    go(page, "order?number=" + tile(page, "Order").textContent());
    field(page, "Tickets to refund").fill("0");
    field(page, "Amount (optional)").fill("21.50");
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac21.50").click();
    obey(page, "Return \u20ac21.50 by card");

    assertThat(field(page, "Cash")).isChecked();
  }

  @Test
  @DisplayName("A call-off counts the tickets that it leaves as they are, and names them")
  void keptTicketsAreCounted() throws IOException {
    addShow(250, "Macbeth");
    buyInShop("show-250-0a", 1);
    buyInShop("show-250-0c", 2);
    Page page = open(manager, "call-off?pool=show-250-0");
    field(page, "Choice for Child").selectOption("keep");
    assertThat(tile(page, "All refunds")).hasText("\u20ac40.00");
    assertThat(row(page, "Child").locator("[data-label=Tickets]").textContent()).isEqualTo("2");
    button(page, "Review the call-off").click();
    assertThat(page.locator("dialog"))
        .containsText("The buyers of 2 \u00d7 \u201c" + macbeth(250, "Child") + "\u201d get no");
  }

  @Test
  @DisplayName("Files, warnings and searches have the title and the date that the screen shows")
  void filesHaveTitleAndDate() throws IOException {
    addShow(260, "Macbeth");
    buyInShop("show-260-0a", 1);
    String label = '"' + macbeth(260, "Adult") + '"';
    Page page = open(manager, "report?by=product");
    assertThat(csv(page)).contains(label);
    go(page, "door?pool=show-260-0");
    page.reload();
    assertThat(csv(page)).contains(label);

    go(page, "");
    String day = DateTimeFormatter.ofPattern("d MMM", Locale.UK).format(tonight.plusDays(260));
    field(page, "Find a show or product").fill(day);
    assertThat(page.locator(".evenings [data-label=Begins]"))
        .hasText(new String[] {BEGINNING.format(tonight.plusDays(260))});

    go(page, "change-product?name=show-260-0a");
    assertThat(page.locator("h1")).hasText("Change " + macbeth(260, "Adult"));

    go(page, "call-off?pool=show-260-0");
    field(page, "Choice for Adult").selectOption("refund");
    field(page, "Amount for each ticket of Adult").fill("50");
    assertThat(page.locator(".caution")).containsText("paid for \u201c" + macbeth(260, "Adult"));
    callOff(page, "show-260-0", "\u20ac40.00");
    assertThat(csv(page)).contains(label);
  }

  @Test
  @DisplayName("After a call-off, an order leads to what is owed for the other lines of its sale")
  void wholeSaleIsPaidBack() throws IOException {
    addShow(230, "Trio");
    List<?> lines =
        Stream.of("a", "c")
            .map(kind -> Map.of("name", "show-230-0" + kind, "quantity", 1))
            .toList();
    long first =
        api.post(clerk, "/checkouts", Map.of("lines", lines, "paid_by", "cash", "confirm", true))
            .at("/lines/0/order_number")
            .asLong();
    shown.merge("cash", new BigDecimal("58.50"), BigDecimal::add);
    Page page = open(manager, "orders");
    callOff(page, "show-230-0", "\u20ac58.50");

    go(page, "order?number=" + first);
    button(page, "Pay back \u20ac40.00").click();
    button(page, "Record the payment").click();
    obey(page, "Return \u20ac40.00 in cash");
    assertThat(page.locator(".beside")).containsText("also owes this buyer \u20ac18.50");
    page.locator(".beside a").click();
    assertThat(page.locator(".owed")).containsText("owes this buyer \u20ac18.50");
    page.waitForSelector("main:has(.card):not(:has([data-loading]))");
    assertThat(page.locator(".beside")).hasCount(0);
  }

  @Test
  @DisplayName("The scan of a cancelled or a replaced code prepares no refund of another ticket")
  void deadCodeRefundsNothing() throws IOException {
    addShow(220, "Duet");
    long order = buyInShop("show-220", 3);
    Page page = open(clerk, "order?number=" + order);
    assertThat(page.locator("#units")).hasValue("1");
    assertThat(page.locator(".code")).hasCount(3);
    List<String> codes = page.locator(".code").allTextContents();
    api.post(
        clerk,
        "/orders/" + order + "/cancellations",
        Map.of("quantity", 1, "units", List.of(1), "restock", true));
    api.post(clerk, "/orders/" + order + "/tickets/2/replace", Map.of());

    for (int unit : List.of(1, 2)) {
      go(page, "orders?find=" + codes.get(unit - 1));
      link(page, "Order " + order).click();
      assertThat(page.locator(".refund .caution"))
          .containsText("ticket " + unit + (unit == 1 ? " is cancelled" : " was replaced"));
      assertThat(page.locator("#units")).isEmpty();
    }
  }

  @Test
  @DisplayName(
      "A payout after a lost answer names all that was owed, and a colleague cannot pay it again")
  void payoutCountsOnce() throws IOException {
    addShow(210, "Trilogy");
    Page page = open(clerk, "sell");
    String evenings = "3 evenings from " + BEGINNING.format(tonight.plusDays(210));
    long pass = sell(page, "Trilogy \u00b7 " + evenings + " \u00b7 Pass", 1, "Cash");
    Page other = open(manager, "orders");
    callOff(other, "show-210-0", "\u20ac33.33");
    go(page, "order?number=" + pass);
    button(page, "Pay back \u20ac33.33").click();
    callOff(other, "show-210-1", "\u20ac33.33");
    go(other, "order?number=" + pass);
    button(other, "Pay back \u20ac66.66").click();

    reloadBeforeTheAnswer(page, () -> button(page, "Record the payment").click());
    obey(page, "Return \u20ac66.66 in cash");
    button(other, "Record the payment").click();
    assertThat(other.locator(".outcome")).containsText("Another refund of this order came first");
  }

  private static void reloadBeforeTheAnswer(Page page, Runnable action) {
    List<String> writes = loseAnswers(page);
    action.run();
    page.waitForCondition(() -> !writes.isEmpty());
    page.reload();
  }

  @Test
  @DisplayName(
      "An exchange is refused if its difference has changed, and counts once after a lost answer")
  void exchangeKeepsItsDifference() throws IOException {
    long order = buyInShop("Long tour", 2);
    Page page = open(clerk, "orders");
    beginExchange(page, order, 1, "Short tour");
    // Staff took none of this money, so the page proposes no way to return it.
    assertThat(page.locator(".payments input:not(:checked)")).hasCount(2);
    field(page, "Cash").check();
    button(page, "Review the exchange").click();
    api.post(clerk, "/orders/" + order + "/cancellations", Map.of("quantity", 0, "amount", 30));
    button(page, "Exchange now").click();
    assertThat(page.locator(".outcome")).containsText("A price or a value has changed");
    assertThat(page.locator(".sum").last()).containsText("\u20ac0.00");
    exchange(page);
    obey(page, "nothing to collect or to return");
    assertThat(tile(page, "Payment")).hasText("Shop");

    beginExchange(page, buyInShop("Long tour", 1), 1, "Short tour");
    field(page, "Cash").check();
    reloadBeforeTheAnswer(page, () -> exchange(page));
    obey(page, "Return \u20ac15.00 in cash");
    assertThat(page.locator(".ticket")).containsText("Short tour");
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
    obey(page, "Return \u20ac20.00");
    assertThat(row(page, "1 for \u20ac20.00")).containsText("Cashcomplaint");
    assertThat(field(page, "Shop")).hasCount(0);
    check(page, "order");

    // Both colleagues refund the same complaint, and the second one's page is too slow to notice.
    Page other = open(manager, "order?number=" + order);
    for (Page each : List.of(page, other)) {
      each.getByLabel("Tickets to refund").fill("0");
      each.getByLabel("Amount").fill("5");
      button(each, "Review the refund").click();
    }
    other.route(url -> url.contains("/cancellations?"), Route::abort);
    button(page, "Refund \u20ac5.00").click();
    obey(page, "Return \u20ac5.00");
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
    button(other, "Finish it now").click();
    obey(other, "no longer counts as net revenue");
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
    button(closed, "Review the call-off").click();
    assertThat(closed.locator(".warning")).containsText("Please choose what happens");
    field(closed, "Choice for Fan").selectOption("refund");
    field(closed, "Amount for each ticket of Fan").fill("2,5");
    assertThat(tile(closed, "All refunds")).hasText("\u20ac30.00");
    button(closed, "Review the call-off").click();
    List<String> writes = loseAnswers(closed);
    button(closed, "Call it off now").click();
    closed.waitForCondition(() -> writes.size() > 1);
    closed.close();

    // So few orders take one request. The next page is told that the call-off still runs.
    Page page = open(manager, "orders");
    String running = "{\"data\":{\"name\":\"Gig\",\"called_off\":\"running\"}}";
    page.route("**/pools/Gig", route -> route.fulfill(new Route.FulfillOptions().setBody(running)));
    go(page, "call-off?pool=Gig");
    assertThat(row(page, "Fan")).containsText("Refund \u20ac2.50 for each");
    button(page, "Continue the call-off").click();
    button(page, "Call it off now").click();
    obey(page, "It has refunded \u20ac30.00 for 12 orders");
  }
}
