package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.BoxOffice;
import toystore.tests.system.TestStore;

/** Each message of the store's page ends when its cause does. One test wipes the store. */
@LongSuite.Browsers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class ShopMessagesTest {
  /**
   * Gives the page a stream of its own. While {@code held} is a list, that stream keeps back what
   * the front end says of the other nodes, as if a front end that starts had not heard them yet.
   */
  private static final String SLOW_VERDICT =
      """
      window.SharedWorker = undefined;
      window.signsOfLife = 0;
      window.EventSource = class extends EventSource {
        addEventListener(type, listener) {
          super.addEventListener(type, (event) => {
            signsOfLife += type === 'alive';
            return window.held && ['verdict', 'cluster'].includes(type) ? held.push(() => listener(event)) : listener(event);
          });
        }
      };
      """;

  @AutoClose private final TestStore store = TestStore.prepare();
  private final BoxOffice shop = new BoxOffice(store);
  @AutoClose private TestBrowser browser;

  @BeforeAll
  void start() {
    browser = TestBrowser.launch();
    store.toyctl().succeeds("up", "--skip-cache");
  }

  @AfterEach
  void closePages() {
    browser.closePages();
  }

  private Page open(String path, String script) {
    return browser.open(store.frontEnd() + path, TestBrowser.View.LIGHT, script);
  }

  private static void press(Page page, String name) {
    Locator button = page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    assertThat(button).isEnabled();
    button.press("Enter");
  }

  @Test
  @DisplayName("A refusal for lack of stock outlasts a sale, and ends with a restock")
  void refusalEndsWithItsCause() {
    shop.change("add Kite 'price':5,'quantity':3");
    Page page = open("/", "");
    Locator kite = page.locator("[data-product=Kite]");
    page.getByLabel("Quantity of Kite").fill("5");
    press(page, "Add Kite");
    press(page, "Reserve");
    assertThat(page.locator(".basket")).containsText("Not enough stock");
    press(page, "Buy Kite");
    assertThat(kite).containsText("Not enough stock");

    store.buy("Kite", 1);
    assertThat(kite).containsText("2 in stock");
    assertThat(kite).containsText("Not enough stock");
    assertThat(page.locator(".basket")).containsText("Not enough stock");

    shop.change("adjust Kite 'quantity':10");
    assertThat(kite).containsText("12 in stock");
    assertThat(page.locator("main").innerText()).doesNotContain("Not enough stock");
  }

  @Test
  @DisplayName("After a wipe, the page no longer says that the customer has bought or paid")
  void purchaseEndsWithAWipe() {
    Page page = open("/", "");
    press(page, "Buy Tux");
    assertThat(page.locator("[data-product=Tux]")).containsText("You bought 1");
    press(page, "Add Fox");
    press(page, "Reserve");
    press(page, "Pay");
    assertThat(page.locator(".basket")).containsText("Paid.");

    store.toyctl().succeeds("down", "--wipe", "--yes");
    store.toyctl().succeeds("up", "--skip-cache");
    assertThat(page.locator(".receipts li:has-text('no longer has this order')")).hasCount(2);
    assertThat(page.locator("main").innerText()).doesNotContain("You bought", "Paid.");
  }

  @Test
  @DisplayName("During a start, no page repeats from before that people can buy")
  void verdictEndsWithItsFrontEnd() {
    Page page = open("/", SLOW_VERDICT);
    Page console = open("/console", SLOW_VERDICT);
    assertThat(page.locator(".verdict")).hasText("You can buy.");
    assertThat(console.locator("h1")).hasText("People can buy");
    store.kill("frontend");
    for (Page each : new Page[] {page, console}) {
      assertThat(each.locator(".connection")).hasAttribute("data-connected", "false");
      each.evaluate("held = []; signsOfLife = 0");
    }

    store.startNode("frontend");
    for (Page each : new Page[] {page, console}) {
      each.waitForFunction("() => signsOfLife > 0");
      assertThat(each.locator("main").innerText()).doesNotContain("ou can buy", "People can buy");
      each.evaluate("held.splice(0).forEach((deliver) => deliver()); held = null");
    }
    assertThat(page.locator(".verdict")).hasText("You can buy.");
    assertThat(console.locator("h1")).hasText("People can buy");
  }
}
