package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.BoxOffice.data;
import static toystore.tests.system.pages.OfficeSuite.button;
import static toystore.tests.system.pages.OfficeSuite.field;
import static toystore.tests.system.pages.OfficeSuite.link;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ForcedColors;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import toystore.runtime.authority.AccessToken;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.BoxOffice;
import toystore.tests.system.TestStore;

/** The pages stay true while a browser goes back, duplicates, translates, fills in and zooms. */
@LongSuite.Browsers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class BrowserHabitsTest {
  /** Replaces present and later texts as Chrome's translator does. Its language is capitals. */
  private static final String TRANSLATE =
      """
      () => setInterval(() => {
        document.body.normalize();
        for (const element of document.querySelectorAll('#page :not(font)')) {
          for (const node of element.translate ? [...element.childNodes] : []) {
            if (node.data?.trim()) {
              const font = document.createElement('font');
              font.textContent = node.data.toUpperCase();
              node.replaceWith(font);
            }
          }
        }
      }, 100)
      """;

  /** At each drawing, a button seems to leave the position of the dialog's second one. */
  private static final String MOVING_BEHIND_DIALOG =
      """
      () => {
        const {x, y, width, height} = document.querySelector('dialog .danger').getBoundingClientRect();
        let calls = 0;
        document.querySelector('button').getBoundingClientRect = () => new DOMRect(x + calls++ % 2, y, width, height);
        addEventListener('mouseup', () => dispatchEvent(new Event('hashchange')));
      }
      """;

  @AutoClose private final TestStore store = TestStore.prepare();
  private final BoxOffice shop = new BoxOffice(store);
  @AutoClose private TestBrowser browser;

  @BeforeAll
  void start() {
    browser = TestBrowser.launch();
    store.toyctl().succeeds("up", "--empty", "--skip-cache");
  }

  @AfterEach
  void closePages() {
    shop.close();
    browser.closePagesWithoutScriptErrors();
  }

  private Page open(String path) {
    return browser.open(store.frontEnd() + path, TestBrowser.View.LIGHT);
  }

  private void add(String product) {
    shop.change("add " + product + " 'price':10,'quantity':50");
  }

  /** Uses the keyboard, because a page ignores a click on a button that has just moved. */
  private static void press(Page page, String name) {
    assertThat(button(page, name)).isEnabled();
    button(page, name).press("Enter");
  }

  private static void leave(Page page) {
    link(page, "Orders").click();
    assertThat(page.locator("form[role=search]")).isVisible();
  }

  @Test
  @DisplayName("A kept form removes its units once, and leaves a colleague's later price")
  void formIsKept() {
    add("Kite");
    Page page = open("/office#/change-product?name=Kite");
    field(page, "Add or remove").selectOption("remove");
    field(page, "Number of units").fill("5");
    leave(page);
    shop.change("price Kite 'price':12");
    page.goBack();
    assertThat(field(page, "Number of units")).hasValue("5");
    page.reload();
    assertThat(page.locator("form")).containsText("somebody has changed the price to 12.00");
    press(page, "Save changes");
    link(page, "Change").click();
    assertThat(field(page, "Number of units")).isEmpty();
    assertThat(field(page, "Price")).hasValue("12.00");
    assertThat(shop.show("/products/Kite", "quantity")).isEqualTo("45");
  }

  @Test
  @DisplayName("The kept form of a show says that it would replace a colleague's later change")
  void laterChangeIsNamed() {
    shop.change("add-pool Gala 'quantity':10,'group':'Gala','starts_at':'2099-05-01T18:00:00Z'");
    Page page = open("/office#/show?evening=Gala");
    field(page, "All seats").fill("20");
    leave(page);
    shop.change("adjust Gala 'quantity':30");
    page.goBack();
    press(page, "Save changes");
    assertThat(page.locator("dialog")).containsText("somebody has changed the seats of evening 1");
    press(page, "Go back");
    press(page, "Start afresh");
    assertThat(field(page, "All seats")).hasValue("40");
  }

  @Test
  @DisplayName(
      "A basket outlasts a refusal and a reload, and a copy of it sells only after a warning")
  void basketIsSoldOnce() {
    add("Drum");
    Page page = open("/office#/sell");
    press(page, "Add Drum");
    field(page, "Card").check();
    field(page, "Number of Drum").fill("51");
    press(page, "Sell for 510.00");
    assertThat(page.locator(".outcome")).containsText("Not enough is left");
    page.reload();
    assertThat(field(page, "Number of Drum")).hasValue("51");
    field(page, "Number of Drum").fill("2");
    // Like a duplicated tab, this one begins with a copy of the tab's storage.
    Page copy = page.waitForPopup(() -> page.evaluate("void open(location.href)"));
    // A tab that opens during the sale would first ask about that unanswered sale.
    assertThat(field(copy, "Number of Drum")).hasValue("2");
    press(page, "Sell for 20.00");
    assertThat(page.locator(".outcome")).containsText("Collect 20.00 by card");
    link(page, "Next sale").click();
    assertThat(page.locator(".basket")).containsText("Add something from the list");

    press(copy, "Sell for 20.00");
    assertThat(copy.locator(".draft")).isFocused();
    assertThat(copy.locator(".draft")).containsText("sent before");
    assertThat(shop.show("/products/Drum", "quantity")).isEqualTo("48");
    press(copy, "Use them again");
    List<String> writes = OfficeSuite.loseAnswers(copy);
    press(copy, "Sell for 20.00");
    copy.waitForCondition(() -> !writes.isEmpty());
    // Playwright switches the back-forward cache off, so this is only its event.
    copy.evaluate("dispatchEvent(new PageTransitionEvent('pageshow', {persisted: true}))");
    link(copy, "Next sale").click();
    assertThat(copy.locator(".basket")).containsText("Add something from the list");
    assertThat(shop.show("/products/Drum", "quantity")).isEqualTo("46");
  }

  @Test
  @DisplayName("A page that wakes up does not bring back a basket that its tab has ended since")
  void wokenPageStoresNothing() {
    add("Harp");
    Page page = open("/office#/sell");
    press(page, "Add Harp");
    page.evaluate("sessionStorage.clear(); dispatchEvent(new Event('hashchange'))");
    page.reload();
    assertThat(page.locator(".basket")).containsText("Add something from the list");
  }

  @Test
  @DisplayName("A typed refund returns, unless the order has got another refund since")
  void refundIsNotRepeated() {
    add("Ball");
    String order = data(shop.order("Ball", 3, "ada")).get("order_number").asString();
    Page page = open("/office#/order?number=" + order);
    page.locator(".tickets input").first().check();
    field(page, "Amount (optional)").fill("4");
    page.reload();
    assertThat(field(page, "Amount (optional)")).hasValue("4");
    leave(page);
    String refund = "{'quantity':0,'amount':4}";
    data(shop.post("/orders/" + order + "/cancellations", refund, "Idempotency-Key", "Ball"));
    page.goBack();
    assertThat(field(page, "Amount (optional)")).isEmpty();
    assertThat(page.locator(".tickets input").first()).not().isChecked();
  }

  @Test
  @DisplayName(
      "A refund after a scan takes the scanned ticket, also while the page behind it moves")
  void scannedTicketIsRefunded() {
    add("Tuba");
    String order = data(shop.order("Tuba", 3, "ada")).get("order_number").asString();
    Page page = open("/office#/order?number=" + order);
    press(page, "Review the refund");
    assertThat(page.locator("dialog")).containsText("This cancels item 3.");
    page.keyboard()
        .type(requireNonNull(page.locator(".code").nth(1).textContent()).replace("-", "") + "\n");
    link(page, "Order " + order).click();
    press(page, "Review the refund");
    page.evaluate(MOVING_BEHIND_DIALOG);
    button(page, "Refund 10.00").click();
    assertThat(page.locator(".tickets .badge"))
        .hasText(new String[] {"Valid", "Cancelled", "Valid"});
  }

  @Test
  @DisplayName("Typed units do not return after a colleague has added some")
  void unitsAreNotAddedTwice() {
    add("Sled");
    Page page = open("/office#/change-product?name=Sled");
    field(page, "Number of units").fill("5");
    leave(page);
    shop.change("adjust Sled 'quantity':5");
    page.goBack();
    assertThat(page.locator("form")).containsText("You had typed 5");
    assertThat(field(page, "Number of units")).isEmpty();
  }

  @Test
  @DisplayName("The counter has one basket, and a late answer leads back to its sale")
  void saleIsNotMixedUpWithTheNextGuest() {
    add("Flute");
    Page page = open("/office#/sell?from=overview");
    press(page, "Add Flute");
    leave(page);
    link(page, "Sell").click();
    List<Route> held = new ArrayList<>();
    page.route("**/checkouts", held::add);
    press(page, "Sell for 10.00");
    page.waitForCondition(() -> !held.isEmpty());
    leave(page);
    held.getFirst().resume();
    link(page, "an earlier page").click();
    assertThat(page.locator(".ticket h3")).hasText("Flute");
  }

  @Test
  @DisplayName("A translated page shows the present total and answer, and keeps names as they are")
  void translationStaysTrue() {
    add("Yoyo");
    Page page = open("/office#/sell");
    press(page, "Add Yoyo");
    page.evaluate(TRANSLATE);
    assertThat(page.locator(".sum")).hasText("TOTAL10.00");
    field(page, "Number of Yoyo").fill("3");
    assertThat(page.locator(".sum")).hasText("TOTAL30.00");
    press(page, "SELL FOR 30.00");
    assertThat(page.locator(".outcome")).containsText("COLLECT 30.00");
    assertThat(page.locator(".ticket h3").first()).hasText("Yoyo");
    assertThat(page.locator(".code font")).hasCount(0);
    String code = requireNonNull(page.locator(".code").first().textContent());

    page.navigate(store.frontEnd() + "/door?at=Yoyo");
    page.evaluate(TRANSLATE);
    assertThat(page.locator(".count")).containsText("0 PEOPLE IN");
    page.keyboard().type(code + "\n");
    assertThat(page.locator(".count")).containsText("1 PERSON IN");
    assertThat(page.locator(".answer[data-tone]")).hasCount(0);
    field(page, "Code").fill(code);
    field(page, "Code").press("Enter");
    assertThat(page.locator(".said h2")).hasText("ALREADY IN");

    page.navigate(store.frontEnd() + "/");
    press(page, "Add Yoyo");
    page.evaluate(TRANSLATE);
    assertThat(page.locator(".total")).hasText("TOTAL10.00");
    shop.change("price Yoyo 'price':12");
    assertThat(page.locator(".total")).hasText("TOTAL12.00");
    assertThat(page.locator(".basket li")).containsText("Yoyo");
  }

  @Test
  @DisplayName("A filled-in field never differs from what is sent, and a token is taken out again")
  void filledFieldsAreNoticed() {
    add("Doll");
    Page page = open("/office#/sell");
    press(page, "Add Doll");
    Locator number = field(page, "Number of Doll");
    number.click();
    page.mouse().wheel(0, -120);
    assertThat(button(page, "Sell for 10.00")).isEnabled();
    number.evaluate("e => { e.value = 5; e.form.querySelector('[type=submit]').click(); }");
    assertThat(page.locator(".warning")).containsText("nothing was done");
    assertThat(number).hasValue("1");
    number.evaluate("e => { e.value = 4; e.dispatchEvent(new Event('change', {bubbles: true})); }");
    assertThat(page.locator(".sum")).hasText("Total40.00");
    assertThat(shop.show("/products/Doll", "quantity")).isEqualTo("50");

    page.navigate(store.frontEnd() + "/office#/add-product");
    field(page, "Name").fill(AccessToken.newSecret());
    assertThat(field(page, "Name")).isEmpty();
    assertThat((String) page.evaluate("JSON.stringify(sessionStorage)"))
        .doesNotContain("toystore_");
  }

  @Test
  @DisplayName("No page scrolls sideways with large text, and forced colours keep the gauges")
  void pagesFitAndKeepTheirMeaning() {
    add("Sled");
    Page page = open("/office#/product?name=Sled");
    page.emulateMedia(new Page.EmulateMediaOptions().setForcedColors(ForcedColors.ACTIVE));
    assertThat(page.locator(".gauge .sold")).hasCSS("background-color", "rgb(0, 0, 0)");
    page.setViewportSize(390, 700);
    // On a phone, twice the usual size of text leaves less room than a zoom of 400 % on a desktop.
    page.context()
        .newCDPSession(page)
        .send(
            "Page.setFontSizes",
            JsonParser.parseString("{fontSizes: {standard: 32}}").getAsJsonObject());
    for (String path : List.of("/office#/sell", "/", "/office", "/door?at=Sled")) {
      page.navigate(store.frontEnd() + path);
      assertThat(page.locator("main")).containsText("Sled");
      assertThat(page.evaluate("document.documentElement.scrollWidth")).as(path).isEqualTo(390);
    }
  }
}
