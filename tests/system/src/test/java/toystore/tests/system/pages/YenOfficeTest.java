package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.pages.OfficeSuite.button;
import static toystore.tests.system.pages.OfficeSuite.field;
import static toystore.tests.system.pages.OfficeSuite.tile;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** The box office of a store whose currency has no cents, in a real browser. */
@LongSuite.Browsers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class YenOfficeTest {
  private static final String SETTINGS =
      """
      currency: JPY
      nodes:
        - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
        - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
        - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
      """;

  @AutoClose private TestBrowser browser;
  @AutoClose private TestStore store;

  @BeforeAll
  void start() {
    browser = TestBrowser.launch();
    store = TestStore.startWithSettings(SETTINGS);
    post(
        "/product-changes",
        """
        {'user':'test','changes':[
          {'action':'add-pool','name':'Fri','quantity':9,'starts_at':'2999-03-01T10:00:00Z'},
          {'action':'add-pool','name':'Sat','quantity':9,'starts_at':'2999-03-02T10:00:00Z'},
          {'action':'add-pool','name':'Sun','quantity':9,'starts_at':'2999-03-03T10:00:00Z'},
          {'action':'add','name':'Pass','price':10000,'quantity':9,'uses':[
            {'name':'Fri','quantity':1},{'name':'Sat','quantity':1},{'name':'Sun','quantity':1}]},
          {'action':'add','name':'Old','price':9.99,'quantity':9},
          {'action':'add','name':'Mug','price':2000,'quantity':9}]}
        """);
  }

  @AfterEach
  void closePages() {
    browser.closePagesWithoutScriptErrors();
  }

  private JsonNode post(String path, String body) {
    TestStore.Answer answer = store.post(path, body.replace('\'', '"'));
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return answer.json().get("data");
  }

  private Page open(String view) {
    return browser.open(store.frontEnd() + "/office#/" + view, TestBrowser.View.LIGHT);
  }

  private static void assertRefusesMarks(Locator amount) {
    for (String typed : List.of("1.200", "1,200", "12,00", "19.90")) {
      amount.fill(typed);
      assertThat(amount.evaluate("(input) => input.checkValidity()")).as(typed).isEqualTo(false);
    }
  }

  @Test
  @DisplayName("A refund in two parts leaves whole values, and its form takes only whole yen")
  void refundIsWhole() {
    long order = store.buy("Mug", 3);
    post(
        "/orders/" + order + "/cancellations",
        "{'quantity':0,'amount':1000,'paid_by':'cash','by_card':400}");
    Page page = open("order?number=" + order);

    assertRefusesMarks(field(page, "Amount (optional)"));
    field(page, "Amount (optional)").clear();
    button(page, "Review the refund").click();
    button(page, "Refund \u00a51,667").click();

    assertThat(page.locator(".outcome")).containsText("The shop pays back \u00a51,667.");
  }

  @Test
  @DisplayName("The fair share of a pass is whole, and a typed amount with a mark starts nothing")
  void fairShareIsWhole() {
    var _ = store.buy("Pass", 1);
    Page page = open("call-off?pool=Fri");
    assertThat(tile(page, "All refunds")).hasText("\u00a53,333");

    field(page, "Choice for Pass").selectOption("refund");
    assertRefusesMarks(field(page, "Amount for each ticket of Pass"));
    button(page, "Review the call-off").click();

    assertThat(field(page, "Amount for each ticket of Pass")).isFocused();
    assertThat(button(page, "Call it off now")).hasCount(0);
  }

  @Test
  @DisplayName("A price is typed in whole yen, but a stored fraction can stay")
  void priceIsWhole() {
    Locator whole = field(open("change-product?name=Mug"), "Price in JPY");
    assertThat(whole).hasValue("2000");
    assertRefusesMarks(whole);

    Locator stored = field(open("change-product?name=Old"), "Price in JPY");
    assertThat(stored).hasValue("9.99");
    assertThat(stored.evaluate("(input) => input.checkValidity()")).isEqualTo(true);
  }
}
