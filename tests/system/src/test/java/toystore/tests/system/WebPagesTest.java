package toystore.tests.system;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The store's page and the console, in a real browser and with one running store. */
@Order(4)
@Tag("slow")
class WebPagesTest {
  private static final double TIMEOUT_MS = 30_000;
  private static final int MISSED = 25;
  private static final int TABS = 8;
  private static final double MAX_NOTICE_MS = 3_500;

  /** Does what browsers do that block all data of sites. */
  private static final String BLOCKED_STORAGE =
      """
      const refuse = () => { throw new DOMException('access is denied', 'SecurityError'); };
      for (const name of ['localStorage', 'sessionStorage']) {
        Object.defineProperty(window, name, {get: refuse});
      }
      window.SharedWorker = refuse;
      """;

  private static TestBrowser browser;
  private static TestStore store;

  @BeforeAll
  static void start() {
    PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MS);
    browser = TestBrowser.launch();
    store = TestStore.start();
  }

  @AfterAll
  static void stop() {
    // Both are null if the tests were skipped.
    if (browser != null) {
      browser.close();
    }
    if (store != null) {
      store.close();
    }
  }

  @AfterEach
  void forgetErrors() {
    browser.takeErrors();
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
    String number = receipt.locator("strong").textContent().replace("Order ", "");
    page.getByLabel("Order number").fill(number);
    button(page, "Find").click();
    assertThat(page.getByText("Order " + number + ": 2 × Tux")).isVisible();
    assertThat(browser.takeErrors()).isEmpty();
  }

  @Test
  @DisplayName("The page says in words why a purchase was refused or an order was not found")
  void pageSaysWhatWentWrong() {
    Page page = open("/");
    buy(page, "Lego", 1000);
    assertThat(product(page, "Lego")).containsText("Not enough stock: 100 of 'Lego' left");

    page.getByLabel("Order number").fill("123456");
    button(page, "Find").click();
    assertThat(page.getByText("There is no order 123456.")).isVisible();
  }

  @Test
  @DisplayName("A purchase that a crash of the front end interrupts happens exactly once")
  void interruptedPurchaseHappensOnce() {
    Page page = open("/");
    assertThat(product(page, "Fox")).containsText("100 in stock");
    store.kill("frontend");

    buy(page, "Fox", 1);
    assertThat(page.getByText("with the same key")).isVisible();
    store.startNode("frontend");

    assertThat(page.locator(".receipts li").first()).containsText("attempts");
    assertThat(product(page, "Fox")).containsText("99 in stock");
  }

  @Test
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
    tabs.getFirst().context().close();
  }

  @Test
  @DisplayName("A page says within three seconds that the front end has stopped answering")
  void pageNoticesAFrozenFrontEnd() {
    Page page = open("/");
    Locator connection = page.locator(".connection");
    assertThat(connection).hasText("Live");
    long pid = store.status("frontend").get("pid").asLong();
    TestStore.signal(pid, "STOP");
    try {
      assertThat(connection)
          .hasAttribute(
              "data-connected",
              "false",
              new LocatorAssertions.HasAttributeOptions().setTimeout(MAX_NOTICE_MS));
    } finally {
      TestStore.signal(pid, "CONT");
    }
    assertThat(connection).hasText("Live");
    buy(page, "Marbles", 1);
    assertThat(product(page, "Marbles")).containsText("99 in stock");
  }

  @Test
  @DisplayName("The pages work in a browser that blocks the storage of sites")
  void pagesWorkWithoutStorage() {
    for (String path : new String[] {"/console", "/"}) {
      Page page = browser.open(store.frontEnd() + path, TestBrowser.View.LIGHT, BLOCKED_STORAGE);
      assertThat(page.locator(".connection")).hasText("Live");
      if (path.equals("/")) {
        buy(page, "Python", 1);
        assertThat(page.locator(".receipts li").first()).containsText("placed by");
        assertThat(product(page, "Python")).containsText("99 in stock");
      }
    }
    assertThat(browser.takeErrors()).isEmpty();
  }

  @Test
  @DisplayName("The console shows who led, who leads now, and what the killed leader missed")
  void consoleShowsTheCrashOfTheLeader() {
    Page page = open("/console");
    Locator headline = page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setLevel(1));
    Locator replica = page.locator("[data-node=" + TestStore.LEADER + "]");
    assertThat(headline).hasText(TestStore.LEADER + " leads");

    store.kill(TestStore.LEADER);
    assertThat(headline).hasText(Pattern.compile("order-[12] leads"));
    for (int i = 0; i < MISSED; i++) {
      store.buy("Whale", 1);
    }

    Locator summary = page.getByLabel("Summary");
    assertThat(answer(page, "Leader now")).hasText(Pattern.compile("order-[12]"));
    assertThat(answer(page, "Leader before")).hasText(TestStore.LEADER);
    assertThat(answer(page, "Missed orders"))
        .hasText(TestStore.LEADER + " has missed " + MISSED + " orders");
    assertThat(replica).containsText("no answer");
    assertThat(replica).containsText("its process has ended");
    assertThat(replica.locator(".facts"))
        .hasText(Pattern.compile("log *up to entry \\d+ at its last answer"));
    assertThat(replica.locator("rect.missing").first()).isAttached();
    TestBrowser.screenshot(page, "console-leader-killed");
    TestBrowser.checkAccessibility(page);
    checkPageOpenedAfterTheCrash();

    store.startNode(TestStore.LEADER);
    assertThat(summary).containsText(TestStore.LEADER + " had missed " + MISSED + " orders");
    assertThat(replica.locator("rect.late").first()).isAttached();
    assertThat(replica.locator("rect.missing")).hasCount(0);
    assertThat(headline).hasText(TestStore.LEADER + " leads");
    TestBrowser.screenshot(page, "console-leader-back");
    assertThat(browser.takeErrors()).isEmpty();
  }

  /** The front end has watched the nodes before, so a new page also knows what happened. */
  private static void checkPageOpenedAfterTheCrash() {
    Page page = open("/console");
    assertThat(answer(page, "Leader before")).hasText(TestStore.LEADER);
    assertThat(answer(page, "Missed orders"))
        .hasText(Pattern.compile(TestStore.LEADER + " has missed up to " + MISSED + " orders"));
    assertThat(page.getByLabel("Rate and latency")).containsText("The lines begin at");
    TestBrowser.screenshot(page, "console-opened-after-crash");
    page.context().close();
  }

  @ParameterizedTest
  @EnumSource(TestBrowser.View.class)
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
