package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.frontend.http.CrossOriginReads;
import toystore.internal.http.ApiException;
import toystore.node.http.NodeRoutes;
import toystore.node.http.NodeServer;
import toystore.pages.stream.ReopenedStreams;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.tests.support.ports.TestPorts;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** The store's page and the console, in a real browser and with one running store. */
@Isolated("the pages have time limits of their own, so the browser needs its share of the cores")
@Tag("slow")
class WebPagesTest {
  private static final int MISSED = 25;
  private static final int TABS = 8;
  private static final int MAX_NOTICE_TICKS = 35;

  /**
   * Counts ticks of 100 ms until the page shows no connection. A browser drops the ticks that it
   * misses, so the time in which the machine stalls does not count.
   */
  private static final String TICKS_UNTIL_DISCONNECTED =
      """
      () => new Promise((done) => {
        let ticks = 0;
        setInterval(() => {
          if (document.querySelector('.connection[data-connected=false]') || ++ticks > 600) {
            done(ticks);
          }
        }, 100);
      })
      """;

  /** Does what browsers do that block all data of sites. */
  private static final String BLOCKED_STORAGE =
      """
      const refuse = () => { throw new DOMException('access is denied', 'SecurityError'); };
      for (const name of ['localStorage', 'sessionStorage']) {
        Object.defineProperty(window, name, {get: refuse});
      }
      window.SharedWorker = refuse;
      """;

  /** Offers Kill and Restart in turn to the console, as the server of a demo does. */
  private static final String DEMO =
      """
      window.done = [];
      window.fetch = async (url, {body}) => {
        body && done.push(JSON.parse(body).action);
        if (window.ended) throw new TypeError();
        const label = done.length % 2 ? 'Restart' : 'Kill';
        const condition = window.condition ?? 'running';
        return Response.json({data: {
          nodes: [{name: 'order-1', condition, actions: [{id: label, label}]}],
          message: body && `order-1 is ${condition}`,
          store: {condition: 'no load', actions: []}}});
      };
      """;

  /** Each reading of the browser's clock is another day earlier, in the year 2001. */
  private static final String WRONG_CLOCK =
      """
      let now = Date.parse('2001-12-31');
      window.Date = class extends Date {
        constructor(...given) { super(...(given.length ? given : [Date.now()])); }
        static now() { return now -= 86_400_000; }
      };
      """;

  /** Counts the requests that change something. */
  private static final String COUNTED_WRITES =
      """
      const send = fetch;
      window.writes = 0;
      window.fetch = (url, options) => {
        writes += options?.method === 'POST';
        return send(url, options);
      };
      """;

  /** Lets a test be the store and its stream, as in {@code offer(['Tux'], 1.5)}. */
  private static final String OWN_STREAM =
      COUNTED_WRITES
          + """
          const port = {};
          window.SharedWorker = class { port = port; addEventListener() {} };
          window.offer = (names, price) => {
            const products = names.map((name) => ({name, price, quantity: 5, reserved: 1, sold: 2}));
            window.asked = new Set();
            window.fetch = async (url, options) => {
              const {pathname, search, searchParams: query} = new URL(url);
              writes += options?.method === 'POST';
              asked.add(pathname + search);
              const found = products.filter(({name}) => name.includes(query.get('search') ?? ''));
              return Response.json({data: found.slice(0, query.get('limit'))});
            };
            port.onmessage({data: {type: 'products', data: JSON.stringify({all: true, products})}});
          };
          """;

  /** A phone whose time a test can skip, and which can sleep, go offline and lose answers. */
  private static final String PHONE =
      """
      const [uptime, every, request] = [performance.now.bind(performance), setInterval, fetch];
      let skipped = 0;
      Object.assign(window, {asleep: false, offline: false, losesAnswers: false});
      performance.now = () => uptime() + skipped;
      window.skip = (ms) => { skipped += ms; };
      window.wake = () => { offline = false; dispatchEvent(new Event('online')); };
      window.setInterval = (act, ms) => every(() => asleep || act(), ms);
      window.fetch = async (...given) => {
        const response = offline || await request(...given);
        return offline || losesAnswers ? Promise.reject(new Error()) : response;
      };
      window.load = (file) => import(new URL(file, document.querySelector('script[type=module]').src));
      if (location.hash === '#without-stream') {
        window.SharedWorker = class {
          port = {set onmessage(receive) { setTimeout(receive, 0, {data: {type: 'live', data: false}}); }};
          addEventListener() {}
        };
      }
      """;

  /** The seconds until a page with 0, 1,000 and 100,000 people ahead asks again, without jitter. */
  private static final String PAUSES =
      """
      async () => {
        const {isTimeToAsk} = await load('queue.js');
        const pauses = () => [0, 1000, 100_000].map((ahead) =>
          [...Array(999).keys()].find((s) => isTimeToAsk([{name: 'Adult'}], ahead, 1000 * s))).join(' ');
        const visible = pauses();
        Object.defineProperty(document, 'hidden', {value: true, configurable: true});
        const hidden = pauses();
        delete document.hidden;
        return `${visible} hidden: ${hidden}`;
      }
      """;

  /** Whether a page that wakes asks for its checkout before and after the end of a Retry-After. */
  private static final String ASKS_AFTER_RETRY_AFTER =
      """
      async () => {
        const {restMs} = await load('../common/requests.js');
        const send = fetch;
        let asked;
        window.fetch = async (url, options) => {
          asked ||= url.includes('/checkouts/');
          return url.includes('/checkouts/')
            ? new Response('', {status: 429, headers: {'Retry-After': '200'}}) : send(url, options);
        };
        while (restMs() < 100_000) {
          wake();
          await new Promise((resume) => setTimeout(resume, 20));
        }
        const asksAfter = (ms) => { asked = false; skip(ms); wake(); return asked; };
        const early = asksAfter(60_000);
        window.fetch = (url, options) => { asked ||= url.includes('/checkouts/'); return send(url, options); };
        return `${early} ${asksAfter(300_000)}`;
      }
      """;

  /** The page's sentences for the refusals that it usually avoids. */
  private static final String REFUSALS =
      """
      async () => {
        const {explain} = await load('../common/refusals.js');
        return [
          {reason: 'not_open', opens_at: '2027-01-08T11:00:00Z'},
          ...['others_waiting', 'already_waiting', 'queue_full', 'waiting'].map((reason) => ({reason})),
          {reason: 'expired', cause: 'closed'},
          {reason: 'out_of_stock', lines: [{name: 'Hall', wanted: 4, available: 3}]},
        ].map((refusal) => explain(refusal, [{name: 'Adult'}])).join();
      }
      """;

  private static TestBrowser browser;
  private static TestStore store;

  /** A shop's own site. The store lists it as 127.0.0.1, but not as localhost. */
  private static HttpServer site;

  @BeforeAll
  static void start() throws IOException {
    browser = TestBrowser.launch();
    site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    site.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, -1);
          }
        });
    site.start();
    store =
        TestStore.startWithShippedProducts("http: {cors-origins: ['" + siteAt("127.0.0.1") + "']}");
  }

  private static String siteAt(String host) {
    return "http://" + host + ":" + site.getAddress().getPort();
  }

  @AfterAll
  static void stop() {
    // All are null if the tests were skipped.
    if (site != null) {
      site.stop(0);
    }
    if (browser != null) {
      browser.close();
    }
    if (store != null) {
      store.close();
    }
  }

  @AfterEach
  void closePages() {
    browser.closePages();
  }

  private static Page open(String path) {
    return browser.open(store.frontEnd() + path, TestBrowser.View.LIGHT);
  }

  private static Locator button(Page page, String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
  }

  private static Locator product(Page page, String name) {
    return page.locator("[data-product=" + name + "]");
  }

  private static Locator quantity(Page page, String name) {
    return page.getByLabel("Quantity of " + name);
  }

  /** The answer to one of the questions at the top of the console. */
  private static Locator answer(Page page, String question) {
    return page.locator(".answers > div")
        .filter(new Locator.FilterOptions().setHasText(question))
        .locator(".answer");
  }

  private static void buy(Page page, String name, int quantity) {
    quantity(page, name).fill(Integer.toString(quantity));
    button(page, "Buy " + name).click();
  }

  private static void add(Page page, String name, int quantity) {
    quantity(page, name).fill(Integer.toString(quantity));
    button(page, "Add " + name).click();
  }

  /** Adds a product that is never restocked, with a limit of four for each customer. */
  private static void offer(String name, int quantity) {
    String body =
        """
        {"user":"test","changes":[
          {"action":"add","name":"%s","price":1.10,"quantity":%d,"restock":"never","limit":4}]}
        """
            .formatted(name, quantity);
    // A catalog refuses limits until it has compared its stock with the order log.
    poll()
        .until(
            () -> store.post("/product-changes", body, "Idempotency-Key", name).status(),
            status -> status == 200);
  }

  /** Only the thread of the test may use the browser. */
  private static ConditionFactory poll() {
    return await().pollInSameThread().pollDelay(Duration.ZERO);
  }

  /** The status lacks the process id of a node that answers late. */
  private static long pid(String node) {
    return poll().until(() -> store.status(node).path("pid"), JsonNode::isNumber).asLong();
  }

  /** The term of the order replicas, as the front end sees it. */
  private static long term() {
    return poll()
        .until(
            () ->
                store
                    .get(store.frontEnd() + "/cluster")
                    .json()
                    .at("/data/groups")
                    .valueStream()
                    .filter(group -> group.path("group").asString().equals("order"))
                    .mapToLong(group -> group.path("term").asLong())
                    .sum(),
            term -> term > 0);
  }

  /** A stall can cause a further election, after which a surviving replica has led before. */
  private static void assertKilledNodeLedBefore(Page page, long termAtKill) {
    poll()
        .untilAsserted(() ->
            assertThat(answer(page, "Leader before").textContent())
                .matches(term() > termAtKill + 1 ? "order-[123]" : TestStore.LEADER));
  }

  private static JsonNode checkoutsOf(Page page) {
    Object customer = page.evaluate("JSON.parse(localStorage['toystore.shop.customer'])");
    return store
        .get(store.frontEnd() + "/checkouts?view=full&customer=" + customer)
        .json()
        .get("data");
  }

  /** The store executes the request of a button, but no answer arrives until after a reload. */
  private static void clickAndLoseAnswers(Page page, String name, Locator progress) {
    page.evaluate(
        """
        () => {
          const send = fetch;
          window.fetch = (...request) => send(...request).then(() => Promise.reject(new Error()));
        }
        """);
    button(page, name).click();
    assertThat(progress.getByText("No answer yet")).isVisible();
    TestBrowser.screenshot(page, "shop-no-answer-" + name.replace(' ', '-'));
    page.reload();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A buyer who closes the tab or stops waiting still learns what the store has done")
  void buyerLearnsTheOutcome() {
    offer("Niche", 10);
    Page first = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, PHONE);
    assertThat(product(first, "Niche")).containsText("10 in stock");
    first.evaluate("losesAnswers = true");
    buy(first, "Niche", 1);
    assertThat(product(first, "Niche")).containsText("9 in stock");
    first.close();
    Page page = browser.openTab(first.context(), store.frontEnd() + "/");
    assertThat(page.locator(".receipts li")).containsText("You bought it once");

    page.evaluate("losesAnswers = true");
    buy(page, "Niche", 1);
    assertThat(product(page, "Niche")).containsText("8 in stock");
    button(page, "Stop waiting").press("Enter");
    page.evaluate("losesAnswers = false");
    assertThat(page.locator(".receipts li strong")).hasCount(2);

    add(page, "Niche", 1);
    page.evaluate("losesAnswers = true");
    button(page, "Reserve").press("Enter");
    assertThat(product(page, "Niche")).containsText("7 in stock");
    button(page, "Stop waiting").press("Enter");
    assertThat(page.locator(".basket")).containsText("You have stopped waiting");
    page.evaluate("losesAnswers = false");
    assertThat(product(page, "Niche")).containsText("8 in stock");

    button(page, "Reserve").click();
    assertThat(button(page, "Pay")).isEnabled();
    page.evaluate("offline = true");
    button(page, "Pay").press("Enter");
    button(page, "Stop waiting").press("Enter");
    TestBrowser.screenshot(page, "shop-payment-stopped");
    page.evaluate("wake()");
    assertThat(page.locator(".basket")).containsText("The reservation is released");
    assertThat(checkoutsOf(page).findValuesAsString("state"))
        .containsExactlyInAnyOrder("confirmed", "confirmed", "released", "released");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("After a call-off, a basket says why it has ended, and a receipt shows its refund")
  void callOffIsExplained() {
    String show =
        """
        {"user":"test","changes":[{"action":"add-pool","name":"Gala","quantity":9},
          {"action":"add","name":"Circle","price":20,"quantity":9,"uses":[{"name":"Gala","quantity":1}]}]}
        """;
    poll()
        .until(
            () -> store.post("/product-changes", show, "Idempotency-Key", "gala").status(),
            status -> status == 200);
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, PHONE);
    page.clock().install();
    page.reload();
    buy(page, "Circle", 2);
    assertThat(page.locator(".receipts li")).containsText("placed by");
    add(page, "Circle", 1);
    button(page, "Reserve").press("Enter");
    assertThat(button(page, "Pay")).isVisible();

    String choice = "{\"products\":[{\"name\":\"Circle\",\"amount\":3}]}";
    poll()
        .until(
            () -> store.post("/pools/Gala/call-off", choice).json().at("/data/done").asBoolean());
    assertThat(page.locator(".basket")).containsText("because of a call-off");
    page.clock().fastForward(60_000);
    assertThat(page.locator(".receipts li")).containsText("6.00 refunded");
    TestBrowser.screenshot(page, "shop-called-off");
  }

  @Test
  @DisplayName("On a phone, lost answers and reloads reserve, pay and buy once, and receipts stay")
  void shopSurvivesLostAnswers() {
    offer("Seat", 10);
    offer("Box", 10);
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.PHONE);
    add(page, "Seat", 1);
    add(page, "Box", 1);
    add(page, "Seat", 1);
    assertThat(page.getByText("2 in your basket")).isVisible();

    clickAndLoseAnswers(page, "Reserve", page.locator(".basket"));
    assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("9:\\d\\d"));
    TestBrowser.checkAccessibility(page);
    clickAndLoseAnswers(page, "Pay", page.locator(".basket"));
    assertThat(page.locator(".receipts .total")).containsText("3.30");
    assertThat(checkoutsOf(page).findValuesAsString("state")).containsExactly("confirmed");
    clickAndLoseAnswers(page, "Buy Box", product(page, "Box"));
    assertThat(page.getByText("You bought it once")).isVisible();

    page.reload();
    assertThat(page.locator(".receipts li")).containsText(new String[] {"1 × Box", "2 × Seat"});
    assertThat(store.quantities()).containsEntry("Seat", 8L).containsEntry("Box", 8L);
    add(page, "Seat", 3);
    button(page, "Reserve").click();
    assertThat(page.locator(".basket")).containsText("limit: it allows 2 more of 'Seat'");
    button(page, "Remove Seat").click();
    assertThat(page.locator(".basket")).containsText("empty");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A reservation blocks a product until it is abandoned, expires or is paid elsewhere")
  void shopShowsEachEndOfAReservation() {
    offer("Stall", 2);
    Page page = open("/");
    add(page, "Stall", 2);
    button(page, "Reserve").click();
    assertThat(product(page, "Stall")).containsText("All reserved");
    assertThat(button(page, "Buy Stall")).isDisabled();
    TestBrowser.screenshot(page, "shop-reserved");
    Page tab = browser.openTab(page.context(), store.frontEnd() + "/");
    button(tab, "Abandon").click();
    assertThat(page.locator(".basket")).containsText("is released");
    assertThat(product(page, "Stall")).containsText("2 in stock");
    tab.close();

    page.route(
        "**/checkouts",
        route ->
            route.resume(
                new Route.ResumeOptions()
                    .setPostData(
                        "{\"expires_in\":1,"
                            + requireNonNull(route.request().postData()).substring(1))));
    button(page, "Reserve").click();
    assertThat(page.locator(".basket")).containsText("has expired");
    assertThat(product(page, "Stall")).containsText("2 in stock");
    page.unrouteAll();

    page.route(
        "**/release",
        route -> {
          store.post(
              route.request().url().replace(store.frontEnd(), "").replace("release", "confirm"),
              "{}");
          route.resume();
        });
    button(page, "Reserve").click();
    button(page, "Abandon").click();
    assertThat(page.locator(".receipts li")).containsText("2 × Stall");
    assertThat(checkoutsOf(page).findValuesAsString("state"))
        .containsExactly("released", "expired", "confirmed");
  }

  /** Lets time pass for the page, until it shows a text. */
  private static void skipUntil(Locator part, String text) {
    poll()
        .untilAsserted(() -> {
          part.page().evaluate("skip(60_000)");
          assertThat(part.textContent()).contains(text);
        });
  }

  private static void press(Page page, String name) {
    assertThat(button(page, name)).isEnabled();
    button(page, name).press("Enter");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "On a phone that sleeps, a customer joins a queue, has a position and a turn, and pays")
  void customerWaitsInAQueue() {
    String concert =
        """
        {"user":"test","changes":[
          {"action":"add-pool","name":"Hall","quantity":1,"limit":3,"queue":true,"opens_at":"%1$s"},
          {"action":"add","name":"Adult","price":40,"quantity":9,"uses":[{"name":"Hall","quantity":1}]},
          {"action":"add","name":"Child","price":20,"quantity":9,"uses":[{"name":"Hall","quantity":1}]},
          {"action":"add","name":"Poster","price":5,"quantity":9,"opens_at":"%1$s"}]}
        """
            .formatted(Instant.now().plus(Duration.ofHours(2)));
    poll()
        .until(
            () -> store.post("/product-changes", concert, "Idempotency-Key", "concert").status(),
            status -> status == 200);
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.PHONE, WRONG_CLOCK + PHONE);
    joinBeforeTheOpening(page);
    getAPosition(page);
    sleepUntilTheTurn(page);
    leaveAndSeeTheClose(page);
    assertThat(page.evaluate(REFUSALS))
        .asString()
        .containsSubsequence(
            "It opens on 8 Jan 2027",
            "You can join the queue",
            "you already have a position",
            "the queue is full",
            "not your turn yet",
            "cannot be renewed: the sale has closed",
            "needs 4 of “Hall”, which has only 3 left");
    // The other tests have a store without pools.
    for (String name : List.of("Adult", "Child", "Poster", "Hall")) {
      change("{\"action\":\"retire\",\"name\":\"" + name + "\"}");
    }
  }

  private static void joinBeforeTheOpening(Page page) {
    Pattern twoHours = Pattern.compile("Opens in (1:5\\d|2:00):\\d\\d");
    assertThat(product(page, "Poster")).containsText(twoHours);
    page.evaluate("offline = true, skip(3 * 3600_000)");
    assertThat(product(page, "Poster")).containsText("Opening now");
    assertThat(button(page, "Buy Poster")).isDisabled();
    page.evaluate("wake()");
    assertThat(product(page, "Adult")).containsText(twoHours);

    press(page, "Add Whale");
    quantity(page, "Adult").fill("2");
    press(page, "Add Adult");
    TestBrowser.screenshot(page, "queue-countdown");
    Locator basket = page.locator(".basket");
    page.evaluate("losesAnswers = true");
    basket.getByText("Join the queue").press("Enter");
    assertThat(basket).containsText("No answer yet");
    page.reload();
    assertThat(basket).containsText("a draw gives you your position");
    assertThat(basket).containsText(twoHours);
    assertThat(basket).containsText("for afterwards: 1 × Whale");
    assertThat(checkoutsOf(page).findValuesAsString("state")).containsExactly("waiting");
    TestBrowser.screenshot(page, "queue-draw");
  }

  /** The hall has one unit, and the customer wants two. */
  private static void getAPosition(Page page) {
    change("{\"action\":\"set\",\"name\":\"Hall\",\"opens_at\":\"none\"}");
    skipUntil(page.locator(".basket"), "Your position: 1");
    assertThat(page).hasTitle("Position 1 in the queue – Toy store");
    assertThat(page.evaluate(PAUSES)).isEqualTo("3 23 45 hidden: 20 46 90");

    String rival =
        """
        {"lines":[{"name":"Child","quantity":1}],"customer":"rival","wait":true}
        """;
    String id = store.post("/checkouts", rival).json().at("/data/id").asString();
    skipUntil(product(page, "Adult"), "All reserved");
    TestBrowser.screenshot(page, "queue-place");
    assertThat(store.post("/checkouts/" + id + "/confirm", "{}").status()).isEqualTo(200);
    skipUntil(product(page, "Adult"), "Sold out");
    assertThat(page.evaluate(ASKS_AFTER_RETRY_AFTER)).isEqualTo("false true");
  }

  private static void sleepUntilTheTurn(Page page) {
    page.evaluate("asleep = offline = true");
    change("{\"action\":\"restock\",\"name\":\"Hall\",\"quantity\":2}");
    poll().until(() -> checkoutsOf(page).findValuesAsString("state").contains("reserved"));
    // The timers stay off, so only waking can make the page ask.
    poll()
        .until(
            () -> requireNonNull(page.evaluate("wake(), document.title")).toString(),
            title -> title.matches("Your turn! Pay by \\d\\d:\\d\\d – Toy store"));
    page.evaluate("asleep = false");
    assertThat(announcement(page)).containsText("It is your turn. Pay within");
    assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("10:00|\\d:\\d\\d"));
    TestBrowser.screenshot(page, "queue-turn");
    TestBrowser.checkAccessibility(page);
    assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);

    press(page, "Pay 80.00");
    assertThat(page.locator(".receipts li")).containsText("2 × Adult");
    assertThat(page.locator(".basket li")).containsText("1 × Whale");
    assertThat(page).hasTitle("Toy store");
  }

  private static void leaveAndSeeTheClose(Page page) {
    Locator basket = page.locator(".basket");
    quantity(page, "Child").fill("2");
    press(page, "Join the queue for Child");
    assertThat(basket).isFocused();
    assertThat(basket).containsText("“Hall” has a limit for each customer");
    press(page, "Remove Child");
    press(page, "Join the queue for Adult");
    assertThat(basket).containsText("You are in the queue");

    Page tab = browser.openTab(page.context(), store.frontEnd() + "/#without-stream");
    assertThat(product(tab, "Adult")).containsText("Join the queue");
    press(tab, "Leave the queue");
    press(tab, "Give up my position");
    assertThat(basket).containsText("You have left the queue");
    tab.close();

    press(page, "Join the queue for Adult");
    assertThat(basket).containsText("You are in the queue");
    change("{\"action\":\"set\",\"name\":\"Hall\",\"closes_at\":\"2020-01-01T00:00:00Z\"}");
    skipUntil(basket, "Your wait in the queue has ended");
    skipUntil(product(page, "Adult"), "Sale closed");
    assertThat(button(page, "Add Adult")).isDisabled();
    press(page, "Reserve");
    assertThat(basket).containsText("The sale has closed.");
    assertThat(checkoutsOf(page).findValuesAsString("state"))
        .containsExactly("confirmed", "released", "expired");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("Of 100,000 products without pools, the page reads only those that it shows")
  void largeStoreIsReadInPart() {
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, OWN_STREAM);
    page.evaluate("offer(Array.from({length: 100_000}, (_, i) => `p${i}`), 1)");
    assertThat(product(page, "p99")).containsText("of 8");
    page.getByLabel("Find a product").fill("p77777");
    assertThat(product(page, "p77777")).containsText("of 8");
    assertThat(page.evaluate("[...asked].join(' ')"))
        .isEqualTo("/products?view=full&limit=100 /products?view=full&limit=100&search=p77777");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("The page shows titles as text, and leaves out a product that is not listed")
  void titlesReplaceNames() {
    offer("Programme", 1);
    change(
        """
        {"action":"add-pool","name":"e1","quantity":1,"group":"Lear","starts_at":"2099-03-06T12:00:00Z"},
        {"action":"add","name":"k1","price":0,"quantity":9,"listed":false},
        {"action":"add","name":"k2","price":30,"quantity":9,"title":"<i>Pupil</i>","uses":[{"name":"e1","quantity":1}]}
        """);
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.PHONE);
    Pattern words = Pattern.compile("Lear .* Mar 2099, .* <i>Pupil</i>");
    assertThat(product(page, "k2").locator("h3")).hasText(words);
    assertThat(product(page, "k1").count()).isZero();
    press(page, "Buy Lear");
    assertThat(page.locator(".receipts li")).containsText(words);
    assertThat(product(page, "k2")).containsText("Sold out");
    TestBrowser.screenshot(page, "store-titles");
  }

  private static void change(String change) {
    assertThat(store.post("/product-changes", "{\"user\":\"test\",\"changes\":[" + change + "]}"))
        .returns(200, TestStore.Answer::status);
  }

  private static Locator announcement(Page page) {
    return page.locator("[aria-live]");
  }

  @Test
  @DisplayName("A double click or a repeated key acts once, and Enter in a field buys nothing")
  void eachGestureActsOnce() {
    offer("Pass", 10);
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, COUNTED_WRITES);
    quantity(page, "Pass").press("Enter");
    assertThat(page.evaluate("writes")).isEqualTo(0);
    button(page, "Add Pass").dblclick();
    assertThat(page.locator(".basket li")).containsText("2 × Pass");
    assertThat(button(page, "Add Pass")).isEnabled();
    // Unlike a double click, two quick taps or keys look like two single clicks.
    button(page, "Add Pass").evaluate("(button) => { button.click(); button.click(); }");
    assertThat(page.locator(".basket li")).containsText("3 × Pass");

    button(page, "Buy Pass").dblclick();
    assertThat(page.evaluate("writes")).isEqualTo(1);
    assertThat(button(page, "Buy Pass")).isEnabled();
    page.keyboard().down("Enter");
    assertThat(page.locator(".receipts li strong")).hasCount(2);
    assertThat(button(page, "Buy Pass")).isEnabled();
    // The key is still down, so this is a repetition.
    page.keyboard().down("Enter");
    assertThat(page.evaluate("writes")).isEqualTo(2);
  }

  @Test
  @DisplayName("Buy is refused if the price changes while its request is under way")
  void buysOnlyAtThePriceShown() {
    offer("Lodge", 10);
    Page page = open("/");
    page.route(
        Pattern.compile("/(orders|checkouts)$"),
        route -> {
          change("{\"action\":\"price\",\"name\":\"Lodge\",\"price\":99}");
          route.resume();
        },
        new Page.RouteOptions().setTimes(1));
    buy(page, "Lodge", 3);
    assertThat(product(page, "Lodge"))
        .containsText(Pattern.compile("You bought|nothing was bought"));
    assertThat(store.quantities()).containsEntry("Lodge", 10L);

    assertThat(product(page, "Lodge").locator(".price")).hasText("99.00");
    button(page, "Buy Lodge").click();
    assertThat(page.locator(".receipts li")).containsText("297.00");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName(
      "A click buys nothing if its row has just moved there, or its price has just changed")
  void clickAfterAChangeBuysNothing() {
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, OWN_STREAM);
    String moveAndClick =
        """
        () => {
          const {x, y} = document.querySelector('[aria-label^=Buy]').getBoundingClientRect();
          const at = {clientX: x + 9, clientY: y + 9, detail: 1, cancelable: true};
          const click = new MouseEvent('click', at);
          offer(['Second'], 1);
          document.elementFromPoint(at.clientX, at.clientY).dispatchEvent(click);
          return `${writes} writes. ${document.querySelector('.warning')?.textContent}`;
        }
        """;
    page.evaluate("offer(['First', 'Second'], 1)");
    assertThat(product(page, "First")).isVisible();
    assertThat(page.evaluate(moveAndClick)).asString().startsWith("0 writes. The page moved");

    button(page, "Buy Second").focus();
    assertThat(page.evaluate("offer(['Second'], 2), document.activeElement.click(), writes"))
        .isEqualTo(0);
    assertThat(announcement(page)).containsText("Second has changed from 1.00 to 2.00");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A click counts if its row has moved there before the person followed a link")
  void clickAfterALinkCounts() {
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, OWN_STREAM);
    String moveFollowAndClick =
        """
        () => {
          const {x, y} = document.querySelector('[aria-label^=Buy]').getBoundingClientRect();
          const at = {clientX: x + 9, clientY: y + 9, detail: 1, cancelable: true};
          const click = new MouseEvent('click', at);
          offer(['Second'], 1);
          document.body.appendChild(document.createElement('a')).click();
          document.elementFromPoint(at.clientX, at.clientY).dispatchEvent(click);
          return document.querySelector('.warning')?.textContent ?? 'no warning';
        }
        """;
    page.evaluate("offer(['First', 'Second'], 1)");
    assertThat(product(page, "First")).isVisible();

    assertThat(page.evaluate(moveFollowAndClick)).isEqualTo("no warning");
    page.waitForFunction("writes > 0");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("The search ignores accents and letter case, and says how many products match")
  void searchIgnoresAccents() {
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, OWN_STREAM);
    page.evaluate("offer(['Soirée pass', 'İzmir', 'Łódź', 'Straße', 'Cafe', ...'0123456789'], 1)");
    assertThat(product(page, "Cafe")).isVisible();
    Map.of(
            "PASS soiree",
            "Soirée pass",
            "izmir",
            "İzmir",
            "lodz",
            "Łódź",
            "strasse",
            "Straße",
            "café",
            "Cafe")
        .forEach((typed, name) -> {
          page.getByLabel("Find a product").fill(typed);
          assertThat(page.locator("[data-product] h3").allTextContents()).containsExactly(name);
        });
    Locator said = page.getByRole(AriaRole.STATUS);
    assertThat(said.allTextContents()).contains("1 product matches.");
    page.getByLabel("Find a product").fill("zebra");
    assertThat(said.allTextContents()).contains("No product matches “zebra”.");

    page.evaluate("offer([], 1)");
    page.getByLabel("Find a product").clear();
    assertThat(page.getByText("Nothing is for sale.")).isVisible();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("With only a keyboard, the focus stays in the basket, and each step is announced")
  void keyboardReservesAndPays() {
    offer("Row", 10);
    Page page = open("/");
    Locator said = page.locator(".basket [role=status]").last();
    button(page, "Add Tux").press("Space");
    button(page, "Add Row").press("Space");
    button(page, "Remove Tux").press("Enter");
    assertThat(page.evaluate("document.activeElement.className")).isEqualTo("basket");
    assertThat(announcement(page)).containsText("Removed Tux");

    button(page, "Reserve").press("Enter");
    assertThat(said).containsText("is reserved");
    assertThat(page.locator(".basket")).isFocused();
    page.keyboard().press("Tab");
    assertThat(button(page, "Pay 1.10")).isFocused();
    page.keyboard().press("Enter");
    assertThat(said).containsText("Paid");
    assertThat(page.locator(".basket")).isFocused();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A receipt and the search of orders show refunds, and a bar shows its own product")
  void refundsAndStockAreShown() {
    offer("Balcony", 4);
    Page page = open("/");
    buy(page, "Balcony", 3);
    Locator receipt = page.locator(".receipts li");
    assertThat(receipt).containsText("placed by");
    page.reload();
    Locator bar = product(page, "Balcony").locator("rect.left");
    assertThat(bar).hasAttribute("width", "25");
    assertThat(product(page, "Balcony")).containsText("1 in stock, of 4");

    String number = requireNonNull(receipt.locator("strong").textContent()).replace("Order ", "");
    String cancellations = "/orders/" + number + "/cancellations";
    store.post(cancellations, "{\"quantity\":1,\"restock\":true}");
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
    assertThat(receipt).containsText("1 of 3 cancelled or exchanged");
    // A refund can have any amount, so the receipt must not compute one.
    assertThat(receipt).not().containsText("1.10");
    assertThat(announcement(page)).containsText("1 of 3 cancelled or exchanged");
    assertThat(bar).hasAttribute("width", "50");

    store.post(cancellations, "{\"quantity\":2,\"restock\":false}");
    page.reload();
    assertThat(receipt).containsText("Cancelled or exchanged");
    page.getByLabel("Order number").fill(number);
    button(page, "Find").click();
    assertThat(page.getByLabel("Find an order"))
        .containsText("3 × Balcony. Cancelled or exchanged.");
    TestBrowser.screenshot(page, "shop-refunded");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A wrong clock in the browser changes no countdown, no receipt and no duration")
  void browsersClockDoesNotCount() {
    offer("Gallery", 10);
    Page page = browser.open(store.frontEnd() + "/", TestBrowser.View.LIGHT, WRONG_CLOCK);
    add(page, "Gallery", 1);
    button(page, "Reserve").click();
    assertThat(page.getByRole(AriaRole.TIMER).textContent()).matches("10:00|\\d:\\d\\d");
    button(page, "Pay").click();
    String number =
        requireNonNull(page.locator(".receipts strong").textContent()).replace("Order ", "");
    JsonNode order = store.get(store.frontEnd() + "/orders/" + number + "?view=full").json();
    long placed = Instant.parse(order.at("/data/placed_at").asString()).toEpochMilli();
    poll()
        .until(
            () -> Instant.parse(page.locator(".receipts time").getAttribute("datetime")),
            shown -> shown.toEpochMilli() == placed);

    page.navigate(store.frontEnd() + "/console");
    assertThat(page.getByLabel("Summary"))
        .containsText(Pattern.compile("has led since .*, for [1-9]"));
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A double click on Kill restarts nothing, and the focus stays with the node")
  void demoButtonsActOnce() {
    Page page = browser.open(store.frontEnd() + "/console#token=t", TestBrowser.View.LIGHT, DEMO);
    button(page, "Kill order-1").dblclick(new Locator.DblclickOptions().setDelay(50));
    assertThat(page.evaluate("String(done)")).isEqualTo("Kill");

    button(page, "Restart order-1").press("Enter");
    assertThat(button(page, "Kill order-1")).isVisible();
    assertThat(page.locator(".demo li").first()).isFocused();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A message of the demo ends with the state that it describes")
  void demoMessagesEnd() {
    Page page = browser.open(store.frontEnd() + "/console#token=t", TestBrowser.View.LIGHT, DEMO);
    Locator message = page.locator(".demo [role=status]");
    page.evaluate("window.condition = 'starting'");
    button(page, "Kill order-1").click();
    assertThat(message).hasText("order-1 is starting");
    page.evaluate("window.condition = 'running'");
    assertThat(message).isEmpty();

    page.evaluate("window.ended = true");
    assertThat(message).containsText("The demo does not answer");
    page.evaluate("window.ended = false");
    assertThat(message).isEmpty();
  }

  @Test
  @DisplayName("Only a listed site reads products and their stream, and it reads nothing else")
  void listedSiteReadsProducts() {
    String statuses =
        """
        (store) => Promise.all(
          ['/products', '/products/Tux', '/products/None', '/streams/products', '/orders', '/streams/orders']
            .map((path) => fetch(store + path).then(({status}) => status, () => 'no'))).then(String)
        """;
    Page page = browser.open(siteAt("127.0.0.1"), TestBrowser.View.LIGHT);
    assertThat(page.evaluate(statuses, store.frontEnd())).isEqualTo("200,200,404,200,no,no");
    String pages =
        """
        async (store) => {
          const first = await fetch(`${store}/products?limit=1`);
          const headers = {'If-None-Match': first.headers.get('ETag')};
          const next = await fetch(store + first.headers.get('Link').match(/<(.*)>/)[1]);
          const again = await fetch(`${store}/products?limit=1`, {headers});
          return `${next.status} ${(await next.json()).data.length} ${again.status}`;
        }
        """;
    // A restock can change the tag between two requests.
    await()
        .pollInSameThread()
        .untilAsserted(
            () -> assertThat(page.evaluate(pages, store.frontEnd())).isEqualTo("200 1 304"));
    page.navigate(siteAt("localhost"));
    assertThat(page.evaluate(statuses, store.frontEnd())).isEqualTo("no,no,no,no,no,no");
    assertThat(store.product("Tux").header("Vary")).isEqualTo("Origin");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("The EventSource of a listed site connects again after a failure with status 503")
  void eventSourceOutlastsAFailure() {
    StoreConfig config = StoreConfig.load(null).withPortBase(TestPorts.storeBase());
    Topology.Node node = config.node("frontend");
    NodeRoutes failing =
        new NodeRoutes()
            .filterFirst(new CrossOriginReads(List.of(siteAt("127.0.0.1"))))
            .answerErrorsWith(new ReopenedStreams())
            .get(
                "/streams/products",
                (_, _) -> {
                  throw ApiException.unavailable("full");
                });
    String givesUp =
        """
        (url) => new Promise((resolve) => {
          const source = new EventSource(url);
          source.onerror = () => resolve(source.readyState === EventSource.CLOSED);
        })
        """;
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try (NodeServer _ =
        NodeServer.start(
            config,
            node,
            failing,
            metrics,
            () -> {
              throw new IllegalStateException("nobody asks for the status");
            })) {
      Page page = browser.open(siteAt("127.0.0.1"), TestBrowser.View.LIGHT);
      String url = config.url(node) + "/streams/products";
      assertThat(page.evaluate(givesUp, url)).isEqualTo(false);

      failing.answerErrorsWith((_, _, _) -> false);
      assertThat(page.evaluate(givesUp, url)).as("with the status itself").isEqualTo(true);
    }
  }

  @Test
  @DisplayName("A customer buys, sees the receipt and the new stock, and finds the order again")
  void customerBuysAndFindsTheOrder() {
    Page page = open("/");
    assertThat(product(page, "Tux")).containsText("100 in stock");
    quantity(page, "Tux").fill("2");
    store.buy("Tux", 1);
    assertThat(product(page, "Tux")).containsText("99 in stock");
    assertThat(quantity(page, "Tux")).hasValue("2");

    button(page, "Buy Tux").click();

    Locator receipt = page.locator(".receipts li").first();
    assertThat(receipt).containsText("2 × Tux");
    assertThat(receipt).containsText("31.98");
    assertThat(receipt).containsText("placed by");
    assertThat(product(page, "Tux")).containsText("97 in stock");
    String number = requireNonNull(receipt.locator("strong").textContent()).replace("Order ", "");
    page.getByLabel("Order number").fill(number);
    button(page, "Find").click();
    assertThat(page.getByText("Order " + number + ": 2 × Tux")).isVisible();
    assertThat(browser.takeErrors()).isEmpty();

    // A receipt from before a wipe or a restore has another proof than the order with its number.
    page.evaluate(
        """
        () => {
          const name = Object.keys(localStorage).find((key) => key.includes('.receipt.'));
          localStorage[name + '2'] = localStorage[name]
            .replace(/("id":"\\w+)/, (id) => id + '2').replace(/"proof":"\\w+/, '"proof":"0');
        }
        """);
    store.post("/orders/" + number + "/cancellations", "{\"quantity\":2,\"restock\":true}");
    page.reload();
    Locator lost = page.locator(".receipts li:has-text('no longer has this order')");
    assertThat(page.locator(".receipts .refund")).hasText("Cancelled or exchanged");
    assertThat(lost).isVisible();
    assertThat(lost).not().containsText("Cancelled or exchanged");
    TestBrowser.screenshot(page, "shop-lost-order");
    button(page, "Remove this receipt").click();
    assertThat(page.locator(".receipts li")).containsText(new String[] {"Cancelled or exchanged"});
    assertThat(lost).hasCount(0);
  }

  @Test
  @DisplayName("The page says in words why a purchase was refused or an order was not found")
  void pageSaysWhatWentWrong() {
    Page page = open("/");
    quantity(page, "Lego").fill("1.000");
    button(page, "Add Lego").click();
    assertThat((String) quantity(page, "Lego").evaluate("e => e.validationMessage"))
        .contains("digits only");
    buy(page, "Lego", 1000);
    assertThat(product(page, "Lego")).containsText("Not enough stock: 100 of 'Lego' left");

    page.getByLabel("Order number").fill("#123456");
    button(page, "Find").click();
    assertThat(page.getByText("There is no order 123456.")).isVisible();
  }

  @Test
  @DisplayName("A purchase that a crash of the front end interrupts happens once, or is stopped")
  void interruptedPurchaseHappensOnce() {
    Page page = open("/");
    assertThat(product(page, "Fox")).containsText("100 in stock");
    store.kill("frontend");

    buy(page, "Fox", 1);
    assertThat(page.locator(".receipts")).containsText("The store does not answer. The page keeps");
    TestBrowser.screenshot(page, "shop-outage");
    button(page, "Stop waiting").press("Enter");
    assertThat(page.locator(".receipts")).containsText("Otherwise, nothing is bought");
    buy(page, "Fox", 2);
    assertThat(button(page, "Stop waiting")).isVisible();
    TestBrowser.screenshot(page, "shop-stopped");
    TestBrowser.checkAccessibility(page);
    store.startNode("frontend");

    assertThat(page.locator(".receipts .facts")).containsText("attempts");
    assertThat(page.locator(".receipts li")).hasCount(1);
    assertThat(product(page, "Fox")).containsText("98 in stock");
    assertThat(checkoutsOf(page).findValuesAsString("state"))
        .containsExactlyInAnyOrder("released", "confirmed");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("Eight tabs of one browser show live stock and buy without delay")
  void eightTabsBuy() {
    List<Page> tabs = new ArrayList<>(List.of(open("/")));
    while (tabs.size() < TABS) {
      tabs.add(browser.openTab(tabs.getFirst().context(), store.frontEnd() + "/"));
    }
    for (Page tab : tabs) {
      buy(tab, "Frisbee", 1);
      assertThat(tab.locator(".receipts li").first()).containsText("placed by");
    }
    for (Page tab : tabs) {
      assertThat(product(tab, "Frisbee")).containsText((100 - TABS) + " in stock");
    }
    assertThat(browser.takeErrors()).isEmpty();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("A page says within three seconds that the front end has stopped answering")
  void pageNoticesAFrozenFrontEnd() {
    Page page = open("/");
    Locator connection = page.locator(".connection");
    assertThat(connection).hasText("Live");
    long pid = pid("frontend");
    TestStore.signal(pid, "STOP");
    try {
      assertThat((int) requireNonNull(page.evaluate(TICKS_UNTIL_DISCONNECTED)))
          .isLessThan(MAX_NOTICE_TICKS);
    } finally {
      TestStore.signal(pid, "CONT");
    }
    assertThat(connection).hasText("Live");
    buy(page, "Marbles", 1);
    assertThat(product(page, "Marbles")).containsText("99 in stock");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("The pages work in a browser that blocks the storage of sites")
  void pagesWorkWithoutStorage() {
    for (String path : new String[] {"/console", "/"}) {
      Page page = browser.open(store.frontEnd() + path, TestBrowser.View.LIGHT, BLOCKED_STORAGE);
      assertThat(page.locator(".connection")).hasText("Live");
      if (path.equals("/")) {
        buy(page, "Python", 1);
        assertThat(page.locator(".receipts li").first()).containsText("placed by");
        assertThat(product(page, "Python")).containsText("99 in stock");
        add(page, "Python", 2);
        button(page, "Reserve").click();
        button(page, "Pay").click();
        assertThat(page.locator(".receipts li").first()).containsText("2 × Python");
      }
    }
    assertThat(browser.takeErrors()).isEmpty();
  }

  @Test
  @DisplayName("The console shows who led, who leads now, and what the killed leader missed")
  void consoleShowsTheCrashOfTheLeader() {
    Page page = open("/console");
    Locator leader = answer(page, "Leader now");
    Locator replica = page.locator("[data-node=" + TestStore.LEADER + "]");
    long term = term();
    assertThat(leader).hasText(TestStore.LEADER);
    // The console counts exactly only if it has seen the replica with all orders.
    assertThat(page.getByLabel("Summary")).containsText("Each replica has all");

    store.kill(TestStore.LEADER);
    assertThat(replica).containsText("its process has ended");
    assertThat(leader).hasText(Pattern.compile("order-[12]"));
    for (int i = 0; i < MISSED; i++) {
      store.buy("Whale", 1);
    }

    Locator summary = page.getByLabel("Summary");
    assertThat(page.locator("h1")).hasText("People can buy");
    assertKilledNodeLedBefore(page, term);
    assertThat(answer(page, "Missed orders"))
        .hasText(TestStore.LEADER + " has missed " + MISSED + " orders");
    assertThat(replica).containsText("no answer");
    assertThat(replica.locator(".facts"))
        .hasText(Pattern.compile("log *up to entry \\d+ at its last answer"));
    assertThat(replica.locator("rect.missing").first()).isAttached();
    assertThat(replica.locator(".missed")).hasText(Pattern.compile("lacks *orders \\d+ to \\d+"));
    TestBrowser.screenshot(page, "console-leader-killed");
    TestBrowser.checkAccessibility(page);
    checkPageOpenedAfterTheCrash(term);

    store.startNode(TestStore.LEADER);
    assertThat(summary).containsText(TestStore.LEADER + " had missed " + MISSED + " orders");
    assertThat(replica.locator("rect.late").first()).isAttached();
    assertThat(replica.locator(".missed")).containsText("received late");
    assertThat(replica.locator("rect.missing")).hasCount(0);
    assertThat(leader).hasText(TestStore.LEADER);
    TestBrowser.screenshot(page, "console-leader-back");
    assertThat(browser.takeErrors()).isEmpty();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("Without any replica, the console takes no unknown number or time for a known one")
  void consoleWithoutReplicas() {
    store.buy("Whale", 1);
    Page page = open("/console");
    Locator summary = page.getByLabel("Summary");
    assertThat(summary).containsText("Each replica has all");
    try {
      store.kill("frontend");
      store.kill("order-1");
      store.startNode("frontend");
      store.buy("Whale", 1);
      assertThat(summary).containsText(Pattern.compile("order-1 (may lack|lacks) order \\d+\\. "));

      store.kill("order-2");
      store.kill("order-3");
      page.reload();
      assertThat(answer(page, "Missed orders")).hasText("unknown");
      assertThat(page.locator(".legend")).containsText(Pattern.compile("Orders \\d+ to"));
      assertThat(page.locator(".chart strong").first()).hasText("unknown");
      TestBrowser.screenshot(page, "console-without-replicas");
    } finally {
      store.toyctl().succeeds("up");
    }
    assertThat(summary).containsText("order-1 had missed order");
    assertThat(answer(page, "Leader now")).hasText(TestStore.LEADER);
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("While the only catalog is silent, both pages say so first, and no button moves")
  void pagesSayThatNobodyCanBuy() {
    Page shop = open("/");
    Page console =
        browser.open(store.frontEnd() + "/console#token=t", TestBrowser.View.LIGHT, DEMO);
    assertThat(shop.locator(".verdict")).hasText("You can buy.");
    assertThat(shop.getByText("The stock is live.")).isVisible();
    assertThat(console.locator("h1")).hasText("People can buy");
    List<Locator> buttons = List.of(button(shop, "Buy Tux"), button(console, "Kill order-1"));
    List<Double> before =
        buttons.stream().map(button -> requireNonNull(button.boundingBox()).y).toList();
    long pid = pid("catalog");
    TestStore.signal(pid, "STOP");
    try {
      assertThat(shop.locator(".verdict")).hasText("Nobody can buy now: catalog does not answer.");
      assertThat(shop.getByText("The stock may be out of date.")).isVisible();
      assertThat(console.locator("h1")).hasText("Nobody can buy");
      assertThat(console.locator(".health")).containsText("catalog does not answer");
      assertThat(console.locator("[data-node=frontend] .role")).hasText("waiting");
      poll()
          .until(
              () -> buttons.stream().map(button -> requireNonNull(button.boundingBox()).y).toList(),
              before::equals);
      TestBrowser.screenshot(shop, "store-nobody-can-buy");
      TestBrowser.screenshot(console, "console-nobody-can-buy");
    } finally {
      TestStore.signal(pid, "CONT");
    }
    assertThat(shop.locator(".verdict")).hasText("You can buy.");
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("In a rush, the console and toyctl status say busy, and the store is healthy")
  void rushIsShownAsBusy() {
    Page console = open("/console");
    assertThat(console.locator("h1")).hasText("People can buy");
    AtomicBoolean over = new AtomicBoolean();
    try (ApiHttpClient http = new ApiHttpClient();
        ExecutorService crowd = Executors.newVirtualThreadPerTaskExecutor()) {
      Transport client = new Transport(http, List.of(store.frontEnd()), 0);
      try {
        for (int i = 0; i < 1_000; i++) {
          var _ =
              crowd.submit(() -> {
                while (!over.get()) {
                  // Nobody gets this many, so the stock remains for the other tests.
                  var _ = client.buy("Tux", 1_000_000, null, Duration.ofSeconds(10));
                }
                return null;
              });
        }
        poll().until(() -> console.locator(".news").innerText().contains("frontend is busy"));
        assertThat(console.locator("[data-node=frontend]")).containsText("Busy: ");
        poll()
            .until(
                () -> store.toyctl().run("status"),
                status -> status.exitCode() == 0 && status.out().contains("frontend is busy"));
      } finally {
        over.set(true);
      }
    }
    poll().until(() -> !console.locator(".news").innerText().contains("is busy"));
  }

  /** The front end has watched the nodes before, so a new page also knows what happened. */
  private static void checkPageOpenedAfterTheCrash(long term) {
    Page page = open("/console");
    assertKilledNodeLedBefore(page, term);
    assertThat(answer(page, "Missed orders"))
        .hasText(Pattern.compile(TestStore.LEADER + " has missed up to " + MISSED + " orders"));
    assertThat(page.getByLabel("Rate and latency")).containsText("The lines begin at");
    TestBrowser.screenshot(page, "console-opened-after-crash");
    page.context().close();
  }

  @Test
  @LongSuite.Browsers
  @DisplayName("The check of accessibility refuses a page without a title")
  void accessibilityCheckCanFail() {
    Page empty = browser.open(siteAt("127.0.0.1"), TestBrowser.View.LIGHT);

    assertThatThrownBy(() -> TestBrowser.checkAccessibility(empty)).hasMessageContaining("title");
  }

  @ParameterizedTest
  @EnumSource(TestBrowser.View.class)
  @LongSuite.Browsers
  @DisplayName("Both pages follow WCAG 2.2 AA in both colour schemes and fit on a phone")
  void pagesAreAccessible(TestBrowser.View view) {
    for (String path : new String[] {"/", "/console"}) {
      Page page = browser.open(store.frontEnd() + path, view);
      assertThat(page.locator(".connection")).hasText("Live");
      assertThat(page.locator("[data-product], [data-node]").first()).isVisible();

      String name =
          (path.equals("/") ? "store" : "console") + "-" + view.name().toLowerCase(Locale.ROOT);
      TestBrowser.screenshot(page, name);
      TestBrowser.checkAccessibility(page);
      assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .as("the page is not wider than the window")
          .isEqualTo(true);
    }
    assertThat(browser.takeErrors()).isEmpty();
  }
}
