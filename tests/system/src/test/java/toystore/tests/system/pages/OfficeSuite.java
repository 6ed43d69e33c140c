package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.codec.Json;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.BoxOffice;
import toystore.tests.system.PastEvents;
import toystore.tests.system.TokenApi;
import toystore.tests.system.ToyctlProcess;

/**
 * The box office in a real browser, signed in to a running store that has certificates and the
 * currency EUR. The last test archives the store's orders.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
public abstract class OfficeSuite {
  private static final String ZONE = "Europe/Berlin";
  private static final String MARKUP = "<img src=x onerror=alert(1)> &#?%+/";
  private static final String FORMULA = "=1+1,\"Zo\u00eb\"\n@x";
  private static final int SEATS = 60;

  /**
   * Hides the page, lets it believe that minutes pass, and counts its requests until it is shown.
   */
  private static final String REQUESTS_WHILE_HIDDEN =
      """
      async () => {
        const [send, uptime] = [fetch, performance.now.bind(performance)];
        let asked = [];
        window.fetch = (url, options) => {
          asked.push(new URL(url).pathname);
          return send(url, options);
        };
        const after = async (hidden) => {
          Object.defineProperty(document, 'hidden', {value: hidden, configurable: true});
          performance.now = () => uptime() + (hidden ? 100_000 : 200_000);
          asked = [];
          dispatchEvent(new Event('online'));
          await Promise.resolve();
          return [...new Set(asked)].sort().join(' ');
        };
        const hidden = await after(true);
        let shown = '';
        while (!shown.includes('/orders')) {
          shown += await after(false);
          await new Promise((resume) => setTimeout(resume, 50));
        }
        return `hidden: ${hidden}, others: ${shown.replaceAll(/\\/access|\\/lost-periods|\\/orders|\\/(products|pools)\\/[^/ ]+| /g, '')}`;
      }
      """;

  private final ToyctlProcess toyctl;
  private final CertificateFiles files;
  private final String store;
  private final String apiUrl;
  private FakeCamera camera;
  @AutoClose private TestBrowser browser;
  @AutoClose private TokenApi api;
  private String clerk;
  private String manager;

  /** The front end listens on this port of all addresses, and its certificate names this host. */
  public OfficeSuite(ToyctlProcess toyctl, CertificateFiles files, String host, int port) {
    this.toyctl = toyctl;
    this.files = files;
    this.store = "https://127.0.0.1:" + port;
    this.apiUrl = "https://" + host + ":" + port;
  }

  @BeforeAll
  void start(@TempDir Path pictures) throws Exception {
    camera = new FakeCamera(pictures);
    browser = camera.launch();
    api = new TokenApi(toyctl, files, apiUrl);
    clerk = api.token("clerk", "sell");
    manager = api.token("manager", "operate");
    List<Object> changes = new ArrayList<>();
    changes.add(Map.of("action", "add-pool", "name", "Hall", "quantity", 500, "queue", true));
    changes.add(Map.of("action", "add-pool", "name", "Stalls", "quantity", 500));
    changes.add(product("Adult", "39.50", 400, "Hall"));
    changes.add(product("Reduced", "25.10", 50, "Stalls"));
    changes.add(product(MARKUP, "1", 50, "Stalls"));
    IntStream.rangeClosed(1, SEATS)
        .forEach(seat -> changes.add(product("Seat " + seat, "2", 1, "Stalls")));
    post("/product-changes", Map.of("changes", changes));
  }

  @AfterEach
  void closePages() {
    browser.closePagesWithoutScriptErrors();
  }

  private static Map<String, Object> product(String name, String price, int quantity, String pool) {
    return Map.of(
        "action",
        "add",
        "name",
        name,
        "price",
        new BigDecimal(price),
        "quantity",
        quantity,
        "uses",
        List.of(Map.of("name", pool, "quantity", 1)));
  }

  private JsonNode get(String path) throws IOException {
    return api.get(manager, path);
  }

  private JsonNode post(String path, Object body) throws IOException {
    return api.post(manager, path, body);
  }

  private JsonNode checkout(String customer, String option, int quantity, String... names)
      throws IOException {
    List<?> lines =
        Stream.of(names).map(name -> Map.of("name", name, "quantity", quantity)).toList();
    return post(
        "/checkouts",
        Map.of(
            "lines", lines, "customer", customer, "reference", "cart " + customer, option, true));
  }

  /** Returns the number of the first order. */
  private long buy(String customer, int quantity, String... names) throws IOException {
    return checkout(customer, "confirm", quantity, names).at("/lines/0/order_number").asLong();
  }

  private int refunded(long order) throws IOException {
    return get("/orders/" + order + "?view=full").get("cancelled").asInt();
  }

  /** The sum of a column of the report, as the page shows money. */
  private String reported(String column) throws IOException {
    return euros(api.reported(manager, column));
  }

  static String euros(BigDecimal amount) {
    return String.format(Locale.ROOT, "\u20ac%,.2f", amount);
  }

  private Page open(String secret, String view) {
    return browser.signIn(store + "/office#/" + view, secret, ZONE);
  }

  private void go(Page page, String view) {
    page.navigate(store + "/office#/" + view);
  }

  static Locator button(Page page, String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
  }

  static Locator field(Page page, String label) {
    return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
  }

  static Locator link(Page page, String name) {
    return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  static Locator row(Page page, String text) {
    return page.locator("tbody tr", new Page.LocatorOptions().setHasText(text));
  }

  static Locator tile(Page page, String label) {
    return page.locator(".tiles dt:text-is('" + label + "') + dd");
  }

  private static String mistake(Page page, String field) {
    return (String)
        requireNonNull(page.locator("#" + field + ":invalid").evaluate("e => e.validationMessage"));
  }

  /** Each change is JSON with single quotes, and without its braces. */
  private void change(String... changes) throws IOException {
    String body = "{'changes':[{" + String.join("},{", changes) + "}]}";
    post("/product-changes", Json.tree(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
  }

  public static String csv(Page page) throws IOException {
    return csv(page, "Save as CSV");
  }

  private static String csv(Page page, String button) throws IOException {
    Download file = page.waitForDownload(() -> button(page, button).click());
    return Files.readString(file.path());
  }

  /**
   * Returns the requests that change something. The store executes them, but the page gets no
   * answer.
   */
  static List<String> loseAnswers(Page page) {
    return loseAnswers(page, "");
  }

  /** Does the same only for the paths with this ending. */
  static List<String> loseAnswers(Page page, String ending) {
    List<String> writes = new CopyOnWriteArrayList<>();
    page.exposeFunction("sent", request -> writes.add(request[0].toString()));
    page.evaluate(
        """
        (ending) => {
          const send = fetch;
          window.fetch = async (url, options) => {
            const answer = await send(url, options);
            if (options.method === 'POST' && url.endsWith(ending)) {
              await sent(`${options.headers['Idempotency-Key']} ${options.body}`);
              throw new TypeError('lost');
            }
            return answer;
          };
        }
        """,
        ending);
    return writes;
  }

  @Test
  @Order(1)
  @LongSuite.Browsers
  @DisplayName(
      "A seller sees live figures and a chart, and the store pages and searches the products")
  void figuresAreLive() throws IOException {
    Page page = open(clerk, "");
    assertThat(row(page, "Adult")).containsText("\u20ac39.50");
    buy("customer-1", 3, "Adult");
    checkout("customer-2", "wait", 2, "Adult");
    post(
        "/checkouts",
        Map.of(
            "lines",
            List.of(Map.of("name", "Adult", "quantity", 499)),
            "customer",
            "customer-3",
            "wait",
            true));

    assertThat(row(page, "Adult").locator("td"))
        .hasText(new String[] {"On sale", "3", "2", "395", "1", "\u20ac39.50", "\u20ac118.50"});
    assertThat(tile(page, "Net revenue")).hasText(reported("net"));
    for (String period : List.of("Hour", "24 hours", "30 days", "Year")) {
      page.getByText(period, new Page.GetByTextOptions().setExact(true)).click();
      assertThat(page.locator("figcaption")).containsText(" ordered for " + reported("revenue"));
    }

    assertThat(page.locator(".products tbody tr")).hasCount(20);
    button(page, "Next").click();
    assertThat(row(page, "Seat 20")).isVisible();
    page.getByLabel("Find a show or product").fill("SEAT 59");
    assertThat(page.locator(".products tbody th")).hasText(new String[] {"Seat 59"});

    assertThat(link(page, "Add a product")).hasCount(0);
    go(page, "change-product?name=Adult");
    assertThat(page.locator("main")).containsText("you need a sign-in with the role");

    link(page, "Orders").click();
    assertThat(row(page, "customer-1")).isVisible();
    assertThat(page.locator("[data-loading]")).hasCount(0);
    assertThat(page.evaluate(REQUESTS_WHILE_HIDDEN)).isEqualTo("hidden: , others: ");

    page.navigate(store + "/console");
    assertThat(link(page, "Box office")).isVisible();
    assertThat(link(page, "Store")).hasCount(0);
    Page shop = browser.signIn(store + "/", api.token("onlooker", "read"), ZONE);
    assertThat(shop.locator("[data-product=Adult] .price")).hasText("\u20ac39.50");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("The bare address leads a cashier to the office, where a reservation is released")
  void cashierReleasesAReservation() throws IOException {
    change(
        "'action':'add-pool','name':'Meadow','quantity':300,'queue':true",
        "'action':'add','name':'Hammock','price':1,'quantity':300,'uses':[{'name':'Meadow','quantity':1}]");
    checkout("slow-buyer", "wait", 2, "Hammock");
    String id = checkout("gone-buyer", "wait", 294, "Hammock").get("id").asString();
    Page page = browser.signIn(store + "/", clerk, ZONE);
    assertThat(page).hasURL(store + "/office");

    go(page, "pool?name=Meadow");
    link(page, "Reservations").click();
    assertThat(page.locator("tbody th")).hasText(new String[] {"294 tickets", "2 tickets"});
    button(page, "Release").first().click();
    assertThat(page.locator("dialog")).containsText("may be paying right now");
    button(page, "Release it").click();
    assertThat(page.locator("tbody th")).hasText(new String[] {"2 tickets"});
    assertThat(get("/checkouts/" + id).get("state").asString()).isEqualTo("released");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A cashier sees tonight first, past evenings after a click, and nothing of pools")
  void cashierSeesEvenings() throws IOException {
    String evening = "'action':'add-pool','name':'%s','quantity':9,'group':'Lear','starts_at':'%s'";
    change(
        evening.formatted("id-1", "2099-03-06T19:00:00Z"),
        evening.formatted("id-2", Instant.now()),
        evening.formatted("id-3", "2020-10-02T18:00:00Z"),
        "'action':'add-pool','name':'id-4','quantity':5,'part_of':'id-2','limit':2",
        "'action':'add','name':'id-5','title':'Standing','price':1,'quantity':9,'uses':[{'name':'id-2','quantity':1},{'name':'id-4','quantity':1}]");
    Page page = open(clerk, "");
    assertThat(page.locator(".evenings table")).containsText(new String[] {"Tonight", "Coming"});
    assertThat(row(page, "Lear")).containsText(new String[] {"On sale", "Fri 6 Mar 2099, 20:00"});
    assertThat(page.locator(".head a")).hasText(new String[] {"Box office"});
    for (String next : List.of("Lear", "Standing", "Report", "Overview", "Past evenings")) {
      link(page, next).first().click();
      page.waitForSelector("main:has(h1:focus):has(.card):not(:has([data-loading]))");
      assertThat(page.locator("main").innerText())
          .as(next)
          .doesNotContainPattern("(?i)unit|pool|id-");
    }
    assertThat(row(page, "Lear")).containsText("Fri 2 Oct 2020, 20:00");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A share can be changed after its evening was retired")
  void shareOutlivesItsEvening() throws IOException {
    change(
        "'action':'add-pool','name':'Gone','quantity':9,'starts_at':'2099-03-06T19:00:00Z'",
        "'action':'add-pool','name':'Gallery','quantity':5,'part_of':'Gone'");
    change("'action':'retire','name':'Gone'");
    Page page = open(manager, "pool?name=Gallery");
    link(page, "Change").click();
    page.locator("#limit").fill("3");
    button(page, "Save changes").click();

    await().until(() -> get("/pools/Gallery").get("limit").asInt() == 3);
  }

  /** Presses Tab until the control has the focus. */
  private static void tabTo(Page page, Locator control) {
    assertThat(control).isEnabled();
    for (int i = 0;
        i < 40 && !(Boolean) requireNonNull(control.evaluate("e => e === document.activeElement"));
        i++) {
      page.keyboard().press("Tab");
    }
    assertThat(control).isFocused();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "With the keyboard alone, a seller finds a checkout, reads what a refund does, and makes it")
  void keyboardFindsAndRefunds() throws IOException {
    long order = buy("customer-17", 3, "Reduced");
    Page page = open(clerk, "orders");
    tabTo(page, page.getByRole(AriaRole.SEARCHBOX));
    page.keyboard().type("customer-17\n");
    tabTo(page, link(page, "Order " + order));
    page.keyboard().press("Enter");
    assertThat(page.locator("h1:focus")).hasText("Order " + order);
    tabTo(page, page.getByLabel("Tickets to refund"));
    page.keyboard().type("2");
    tabTo(page, page.getByLabel("Back on sale"));
    page.keyboard().press("ArrowDown");
    page.keyboard().press("Enter");

    Locator question = page.getByRole(AriaRole.DIALOG);
    assertThat(question.locator("h2, li"))
        .containsText(
            new String[] {
              "Refund 2 tickets of Reduced?",
              "customer-17 will have 1 of 3 tickets left",
              "do not go back on sale",
              "\u20ac50.20 counts as refunded. The store moves no money"
            });
    assertThat(button(page, "Go back")).isFocused();
    page.keyboard().press("Escape");
    assertThat(question).hasCount(0);
    assertThat(refunded(order)).isZero();
    tabTo(page, button(page, "Review the refund"));
    page.keyboard().press("Enter");
    tabTo(page, button(page, "Refund \u20ac50.20"));
    // A busy browser reports the end of the dialog only after the store's answer.
    page.evaluate("addEventListener('close', (event) => event.stopPropagation(), true)");
    page.keyboard().press("Enter");

    assertThat(page.locator(".outcome:focus"))
        .containsText("is recorded. The shop pays back \u20ac50.20");
    assertThat(tile(page, "Left")).hasText("1");
    assertThat(row(page, "2 for \u20ac50.20")).containsText("Not back on sale");
    String id = get("/orders/" + order + "?view=full").get("checkout").asString();
    for (String text : List.of("cart%20customer-17", id, Long.toString(order))) {
      go(page, "orders?find=" + text);
      assertThat(page.getByRole(AriaRole.SEARCHBOX)).hasValue(text.replace("%20", " "));
      assertThat(row(page, "Reduced")).containsText("1 of 3");
    }
    go(page, "orders?find=nobody");
    assertThat(page.locator("main")).containsText("Nothing was found");
  }

  @Test
  @DisplayName("A refund counts once after a double click, a lost answer and a reload")
  void refundCountsOnce() throws IOException {
    long order = buy("customer-18", 9, "Reduced");
    Page page = open(clerk, "order?number=" + order);
    button(page, "Review the refund").dblclick();
    button(page, "Refund \u20ac25.10").dblclick();
    assertThat(tile(page, "Left")).hasText("8");

    List<String> writes = loseAnswers(page);
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac25.10").click();
    page.waitForCondition(() -> writes.size() > 1);
    assertThat(page.locator(".outcome")).containsText("No answer yet to the refund of 1 ticket");
    assertThat(button(page, "Review the refund")).isDisabled();
    Object saved = requireNonNull(page.evaluate("JSON.stringify(sessionStorage)"));
    page.reload();
    assertThat(page.locator(".outcome")).containsText("is recorded");
    assertThat(Set.copyOf(writes)).hasSize(1);

    // Under another name, the key would be a new one.
    Page other = open(manager, "order?number=" + order);
    other.evaluate("(saved) => Object.assign(sessionStorage, JSON.parse(saved)) && 0", saved);
    other.reload();
    assertThat(other.locator(".outcome")).containsText("sent under the sign-in \u201cclerk\u201d");
    // After a restore, another sale has the order's number.
    page.evaluate(
        "(saved) => Object.assign(sessionStorage, JSON.parse(saved)) && 0",
        saved.toString().replaceFirst("(placedAt\\W+)\\d{4}", "$11999"));
    page.reload();
    assertThat(page.locator(".outcome")).containsText("now belongs to another sale");
    // The restore can also come after the page has looked. The store then refuses the proof.
    page.evaluate(
        "(saved) => Object.assign(sessionStorage, JSON.parse(saved)) && 0",
        saved.toString().replaceFirst("(proof\\W+)[0-9a-f]{16}", "$1" + "a".repeat(16)));
    page.reload();
    assertThat(page.locator(".outcome")).containsText("no longer belongs to that sale");
    assertThat(refunded(order)).isEqualTo(2);
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  @DisplayName("Of two tickets from the counter, one gets in once, and the refunded one does not")
  void counterTicketsMeetTheDoor() throws IOException {
    assumeThat(getClass().getResource("/toystore/qr/decode.js")).as("a build with npm").isNotNull();
    change("'action':'add-pool','name':'Premiere','quantity':5");
    post("/product-changes", Map.of("changes", List.of(product("Gala", "12.50", 5, "Premiere"))));
    BigDecimal before = api.reported(manager, "net");
    Page page = open(clerk, "sell");
    field(page, "Find a show or product").fill("Gala");
    page.getByLabel("Add Gala").click();
    page.getByLabel("Number of Gala").fill("2");
    field(page, "Cash").check();
    page.locator(".basket button[type=submit]").click();
    assertThat(page.locator(".outcome")).containsText("Collect \u20ac25.00");
    assertThat(page.locator(".ticket")).hasCount(2);
    List<String> codes = page.locator(".ticket .code").allTextContents();

    go(page, "order?number=" + tile(page, "Order").textContent());
    field(page, "Ticket 2").check();
    button(page, "Review the refund").click();
    button(page, "Refund \u20ac12.50").click();
    assertThat(page.locator(".outcome")).containsText("Return \u20ac12.50 in cash");
    assertThat(api.reported(manager, "net").subtract(before)).isEqualByComparingTo("12.50");

    DoorPage door =
        DoorPage.open(browser, camera, store + "/door?at=Premiere", api.token("north", "door"));
    assertThat(door.scan(codes.getFirst().replaceAll("\\W", ""))).startsWith("Admitted");
    assertThat(door.type(codes.getLast())).startsWith("Cancelled");
    assertThat(door.type(codes.getFirst())).contains("Already in");
    door.awaitCount("1 person in");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "An operator adds a pool and a product, and an edit undoes nothing that happened meanwhile")
  void editsSendOnlyDifferences() throws IOException {
    Page page = open(manager, "add-pool");
    page.getByLabel("Name").fill("Balcony");
    page.getByLabel("Units").fill("1.000");
    button(page, "Add the pool").click();
    assertThat(mistake(page, "quantity")).contains("digits only");
    page.getByLabel("Units").fill("80");
    page.keyboard().press("ArrowUp");
    button(page, "Add the pool").dblclick();
    assertThat(page.locator(".outcome")).hasText("The pool is added.");
    assertThat(tile(page, "Free")).hasText("80");

    go(page, "add-product");
    page.getByLabel("Price in EUR").fill("19,9");
    page.getByLabel("Name").fill("Box");
    page.getByLabel("Units for sale").fill("20");
    page.locator("#pool-0").fill("Balcony");
    page.locator("#takes-0").fill("2");
    page.getByLabel("Closes").fill("2099-03-29T02:30");
    button(page, "Add the product").click();
    assertThat(mistake(page, "closes_at")).contains("does not exist");
    page.getByLabel("Closes").fill("2099-07-01T20:00");
    button(page, "Add the product").click();
    link(page, "Change").click();
    assertThat(page.getByLabel("Closes")).hasValue("2099-07-01T20:00");

    buy("customer-19", 5, "Box");
    post(
        "/product-changes",
        Map.of("changes", List.of(Map.of("action", "price", "name", "Box", "price", 21))));
    assertThat(page.locator("form")).containsText("15 free");
    assertThat(page.locator("form")).containsText("changed the price to \u20ac21.00");
    page.getByLabel("Add or remove").selectOption("remove");
    page.getByLabel("Number of units").fill("16");
    page.getByLabel("Limit for each customer").fill("6");
    button(page, "Save changes").click();
    assertThat(page.locator(".outcome"))
        .containsText("nothing has changed. 'Box' has only 15 units");

    page.getByLabel("Number of units").fill("3");
    List<String> writes = loseAnswers(page);
    button(page, "Save changes").dblclick();
    page.waitForCondition(() -> writes.size() > 1);
    page.reload();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");

    assertThat(Set.copyOf(writes))
        .singleElement()
        .asString()
        .endsWith(
            "[{\"action\":\"adjust\",\"name\":\"Box\",\"quantity\":-3},{\"action\":\"set\",\"name\":\"Box\",\"limit\":6}]}");
    JsonNode box = get("/products/Box?view=full");
    assertThat(
            Stream.of("/own_quantity", "/limit", "/closes_at", "/restock", "/uses/0/quantity")
                .map(field -> box.at(field).asString()))
        .containsExactly("12", "6", "2099-07-01T18:00:00Z", "never", "2");
    assertThat(box.get("price").decimalValue()).isEqualByComparingTo("21");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A ticket of a queue can be changed, and a change that ends the queue asks first")
  void lastingChangesAskFirst() throws IOException {
    post(
        "/product-changes",
        Map.of(
            "changes",
            List.of(
                Map.of(
                    "action",
                    "add-pool",
                    "name",
                    "Tent",
                    "quantity",
                    9,
                    "queue",
                    true,
                    "limit",
                    6,
                    "opens_at",
                    "2099-01-08T10:00:07Z"),
                product("Early", "5", 9, "Tent"))));
    checkout("customer-25", "wait", 1, "Early");
    Page page = open(manager, "change-product?name=Early");
    button(page, "Save changes").click();
    assertThat(page.locator("body")).containsText("You have changed nothing yet");
    page.getByLabel("Price in EUR").fill("42");
    button(page, "Save changes").click();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");
    assertThat(page.locator(".facts")).containsText("6 units of Tent for each customer");

    link(page, "Change").click();
    Locator effects = page.getByRole(AriaRole.DIALOG).locator("li");
    page.locator("#pool-0").fill("");
    button(page, "Save changes").click();
    assertThat(effects)
        .containsText(new String[] {"The sale opens now", "loses its position in the queue"});
    button(page, "Go back").click();

    go(page, "change-pool?name=Tent");
    page.getByLabel("Opens", new Page.GetByLabelOptions().setExact(true)).fill("2009-01-08T10:00");
    button(page, "Save changes").click();
    assertThat(effects).containsText(new String[] {"The sale opens now"});
    button(page, "Go back").click();
    page.getByLabel("Closes").fill("2009-01-09T10:00");
    button(page, "Save changes").click();
    assertThat(effects)
        .containsText(new String[] {"The sale closes now", "The queue ends, with 1 checkout"});
    assertThat(get("/pools/Tent").get("waiting").asInt()).isOne();
    button(page, "Change it now").dblclick();
    assertThat(page.locator(".facts")).containsText("Sale closed");

    link(page, "Change").click();
    page.getByLabel("Closes").fill("");
    page.getByLabel("Opens", new Page.GetByLabelOptions().setExact(true)).fill("");
    button(page, "Save changes").click();
    assertThat(effects).hasText(new String[] {"The sale opens now."});
    button(page, "Go back").click();

    go(page, "door?pool=Tant");
    assertThat(page.locator(".caution")).hasText("There is no evening with this name.");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "A form keeps a colleague's pool, warns if nobody can buy, and replaces a retired name's rules")
  void formsSaveWhatWasSeen() throws IOException {
    change(
        "'action':'add-pool','name':'Barn','quantity':30,'opens_at':'2099-03-01T09:00:00Z'",
        "'action':'add-pool','name':'Yard','quantity':12,'limit':2,'queue':true,'pace':5",
        "'action':'add','name':'Pass','price':1,'quantity':7,'opens_at':'2020-02-01T09:00:00Z',"
            + "'uses':[{'name':'Barn','quantity':1}]");
    Page page = open(manager, "product?name=Pass");
    Locator effects = page.getByRole(AriaRole.DIALOG).locator("li");
    assertThat(page.locator(".badge")).hasText("Opens 1 Mar 2099, 10:00");
    link(page, "Change").click();
    page.locator("#takes-0").fill("31");
    button(page, "Save changes").click();
    assertThat(effects).containsText(new String[] {"which has 30 units in all"});
    change(
        "'action':'set','name':'Pass','uses':[{'name':'Barn','quantity':1},{'name':'Yard','quantity':1}]");
    button(page, "Change it now").click();
    assertThat(effects).containsText(new String[] {"somebody has changed the pools", "30 units"});
    button(page, "Change it now").click();
    assertThat(page.locator(".facts")).containsText("31 of Barn, 1 of Yard");
    assertThat(page.locator(".caution")).containsText("Nobody can buy");

    go(page, "change-pool?name=Yard");
    page.getByLabel("Closes").fill("2098-01-01T10:00");
    button(page, "Save changes").click();
    assertThat(effects).containsText(new String[] {"Nobody can buy \u201cPass\u201d"});

    change("'action':'retire','name':'Pass'", "'action':'retire','name':'Yard'");
    go(page, "add-pool");
    page.getByLabel("Name").fill("Yard");
    page.getByLabel("Units").fill("50");
    page.getByLabel("Closes").fill("2037-10-25T02:30");
    button(page, "Add the pool").click();
    assertThat(mistake(page, "closes_at-which")).contains("twice");
    page.getByLabel("The clocks show this time twice").selectOption("2140047000000");
    button(page, "Add the pool").click();
    button(page, "Add it now").click();
    assertThat(page.locator(".facts")).containsText("25 Oct 2037, 02:30 UTC+01:00");
    assertThat(BoxOffice.fields(get("/pools/Yard"), "quantity limit queue pace closes_at"))
        .isEqualTo("50 0 false 0 2037-10-25T01:30:00Z");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "Days are those of the store, whatever the browser's zone; and figures that lag are not called live")
  void pageNamesItsZoneAndItsLag() throws IOException {
    buy("customer-26", 1, "Reduced");
    Page page = browser.signIn(store + "/office", clerk, "GMT+05:17");
    assertThat(tile(page, "Net revenue")).hasText(reported("net"));
    assertThat(page.locator(".title")).containsText("Days and times are in the time zone " + ZONE);

    page.evaluate(
        """
        () => {
          const uptime = performance.now.bind(performance);
          window.fetch = () => new Promise(() => {});
          performance.now = () => uptime() + 60_000;
        }
        """);
    assertThat(page.locator(".connection")).hasText("Not live");
  }

  @Test
  @DisplayName(
      "Markup and formulas stay text in pages, addresses and files, and a printed list is whole")
  void textStaysText() throws IOException {
    long order = buy(FORMULA, 3, MARKUP);
    long gone = buy("customer-20", 1, MARKUP);
    post(
        "/orders/" + order + "/cancellations",
        Map.of("quantity", 1, "restock", true, "reason", MARKUP));
    post("/orders/" + gone + "/cancellations", Map.of("quantity", 1, "restock", false));
    buy(
        "customer-21",
        1,
        IntStream.rangeClosed(1, SEATS).mapToObj(seat -> "Seat " + seat).toArray(String[]::new));

    Page page = open(clerk, "order?number=" + order);
    assertThat(row(page, "Back on sale")).containsText(MARKUP);
    page.locator(".facts a", new Page.LocatorOptions().setHasText("cart")).click();
    assertThat(page.locator(".checkout")).containsText("2 of 3");
    page.goBack();
    link(page, MARKUP).click();
    assertThat(tile(page, "Free")).hasText("47");
    page.locator("main").getByText("Door list").click();
    assertThat(page.locator("h1")).hasText("Door list: " + MARKUP);
    String safe = "=1+1,\"\"Zo\u00eb\"\"\n'@x";
    assertThat(csv(page))
        .isEqualTo(
            "\ufeff\"customer\",\"reference\",\"order\",\"product\",\"units\",\"tickets\"\r\n\"'%s\",\"cart %s\",%d,\"%s\",2,\"1 to 2\"\r\n"
                .formatted(safe, safe, order, MARKUP));
    assertThat(csv(page, "CSV with semicolons"))
        .endsWith(";\"cart %s\";%d;\"%s\";2;\"1 to 2\"\r\n".formatted(safe, order, MARKUP));
    assertThat(page.locator("img")).hasCount(0);

    go(page, "door?pool=Stalls");
    assertThat(page.locator("tbody tr")).hasCount(50);
    page.getByLabel("Find in this list").fill("ZOE cart");
    assertThat(page.locator("tbody tr")).hasCount(1);
    page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    page.evaluate("dispatchEvent(new Event('beforeprint'))");
    assertThat(row(page, "customer-21")).hasCount(SEATS);
    assertThat(row(page, "customer-20")).hasCount(0);
    assertThat(page.locator(".tabs")).isHidden();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "The report and its file are exact to the cent, also beyond the precision of floating point")
  void moneyIsExact() throws IOException {
    post(
        "/product-changes",
        Map.of(
            "changes",
            List.of(
                Map.of(
                    "action",
                    "add",
                    "name",
                    "-Gold",
                    "price",
                    new BigDecimal("9999999.99"),
                    "quantity",
                    99_000_000))));
    for (int i = 0; i < 19; i++) {
      post("/orders", Map.of("name", "-Gold", "quantity", 999_999));
    }
    Page page = open(clerk, "report?by=product");
    assertThat(row(page, "-Gold")).containsText("\u20ac189,999,809,810,000.19");
    assertThat(csv(page))
        .contains("\r\n\"'-Gold\",18999981,0,189999809810000.19,0.00,189999809810000.19\r\n");
    assertThat(csv(page, "CSV with semicolons"))
        .contains("\r\n\"'-Gold\";18999981;0;189999809810000,19;0,00;189999809810000,19\r\n");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("Each view fits a phone of 360 px and passes the checks of accessibility")
  void viewsFitAPhone() throws IOException {
    String customer = "customer-" + "2".repeat(100);
    long order = buy(customer, 2, "Reduced");
    Page page = open(manager, "door");
    page.setViewportSize(360, 740);
    assertThat(link(page, "Hall")).isVisible();
    for (String view :
        List.of(
            "",
            "orders?find=" + customer,
            "door?product=Reduced",
            "report?by=day",
            "pool?name=Hall",
            "change-product?name=Adult",
            "order?number=" + order)) {
      go(page, view);
      page.waitForSelector("main:has(h1:focus):has(.card):not(:has([data-loading]))");
      assertThat(page.evaluate("document.documentElement.scrollWidth")).as(view).isEqualTo(360);
      if (view.matches("|change.*|order\\?.*")) {
        TestBrowser.checkAccessibility(page);
      }
      TestBrowser.screenshot(page, "office-" + view.replaceAll("\\W.*", ""));
    }
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "The page says when the store does not answer, and shows nothing after a token is revoked")
  void pageNoticesLosses() throws IOException {
    Page page = open(api.token("temp", "sell"), "pool?name=Hall");
    assertThat(tile(page, "Sold")).isVisible();
    page.context().setOffline(true);
    assertThat(page.locator(".caution").first()).containsText("This is how it was at");
    assertThat(page.locator(".connection")).containsText("No connection");
    page.context().setOffline(false);
    toyctl.run("token", "revoke", "temp").succeeded();
    assertThat(page.locator("h1")).hasText("You are signed out");
    assertThat(page.locator(".tiles")).hasCount(0);
  }

  @Test
  @LongSuite.Browsers
  @Order(Integer.MAX_VALUE)
  @DisplayName(
      "After archiving, the door list, its file, the sums and the report say what they lack")
  void archivedOrdersAreNamed(@TempDir Path archive) throws IOException {
    long archived = buy("customer-23", 1, "Reduced");
    long kept = buy("customer-24", 1, "Reduced");
    PastEvents.archive(toyctl::run, "--keep=1", "--archive=" + archive);

    Page page = open(clerk, "door?product=Reduced");
    String gap = "This list may be incomplete: the orders before number " + kept;
    assertThat(page.locator(".caution")).containsText(gap);
    assertThat(csv(page)).contains("customer-24", gap).doesNotContain("customer-23");
    go(page, "report");
    assertThat(page.locator(".caution")).containsText("the sums would be too small");
    go(page, "");
    assertThat(page.locator(".takings")).containsText("because earlier orders are archived");
    assertThat(page.locator("figcaption")).containsText("are archived, and not shown");
    go(page, "order?number=" + archived);
    assertThat(page.locator(".caution")).containsText("This order is archived");
  }
}
