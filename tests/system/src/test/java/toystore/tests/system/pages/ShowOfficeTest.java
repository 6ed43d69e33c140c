package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static toystore.tests.system.BoxOffice.data;
import static toystore.tests.system.pages.OfficeSuite.button;
import static toystore.tests.system.pages.OfficeSuite.field;
import static toystore.tests.system.pages.OfficeSuite.link;
import static toystore.tests.system.pages.OfficeSuite.row;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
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
import tools.jackson.databind.JsonNode;
import toystore.internal.http.ApiPaths;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.BoxOffice;
import toystore.tests.system.TestStore;

/**
 * An operator makes and changes shows in a real browser, in a store that began without products.
 */
@LongSuite.Browsers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
class ShowOfficeTest {
  @AutoClose private final TestStore store = TestStore.prepare();
  private final BoxOffice shop = new BoxOffice(store);
  @AutoClose private TestBrowser browser;

  @BeforeAll
  void start() throws IOException {
    browser = TestBrowser.launch();
    Path settings =
        Files.writeString(store.directory().resolve("store.yaml"), "zone: Europe/Berlin\n");
    store.toyctl().succeeds("up", "--empty", "--skip-cache", "--config", settings.toString());
  }

  @AfterEach
  void closePages() {
    browser.closePagesWithoutScriptErrors();
  }

  private Page open(String view) {
    return browser.signIn(store.frontEnd() + "/office#/" + view, "", "Europe/Berlin");
  }

  private static void fill(Page page, Map<String, String> fields) {
    fields.forEach((name, text) -> page.locator("#" + name).fill(text));
  }

  private String free(String product) {
    return shop.show("/products/" + ApiPaths.encode(product), "quantity");
  }

  @Test
  @Order(1)
  @DisplayName(
      "A store without products stays so after a restore, and its box office says what to do")
  void storeStaysEmpty() {
    String backups = "--dir=" + store.directory().resolve("backups");
    store.assertExact();
    store.toyctl().succeeds("backup", "create", backups);
    store.toyctl().succeeds("down", "--wipe", "--yes");
    store.toyctl().succeeds("backup", "restore", backups);
    store.toyctl().succeeds("up", "--skip-cache");
    assertThat(data(shop.get("/products"))).isEmpty();
    assertThat(open("").locator("main")).containsText("Nothing is for sale");
    for (String query :
        List.of("dated=no", "starts_from=today", "dated=false&starts_before=2099-01-01T00:00Z")) {
      assertThat(shop.get("/pools?" + query).status()).as(query).isEqualTo(400);
    }
  }

  @Test
  @DisplayName(
      "A typed show outlasts Back and a reload, and is then corrected, postponed and enlarged")
  void showIsMadeAndChanged() {
    Page page = open("");
    link(page, "Add a show").click();
    button(page, "One more kind").click();
    fill(
        page,
        Map.of(
            "title",
            "Macbteh",
            "starts-0",
            "2099-03-06T20:00",
            "closes-0",
            "2099-03-06T19:00",
            "places-0",
            "6",
            "guests-0",
            "2",
            "kind-0",
            "Adult",
            "price-0",
            "30",
            "kind-1",
            "Child",
            "price-1",
            "10",
            "limit",
            "4"));
    page.goBack();
    link(page, "Add a show").click();
    page.reload();
    assertThat(field(page, "Kind 2")).hasValue("Child");
    TestBrowser.checkAccessibility(page);
    button(page, "Add the show").click();
    button(page, "Add it now").click();
    assertThat(row(page, "Macbteh")).containsText("Fri 6 Mar 2099, 20:00");
    String evening = "Macbteh, 2099-03-06 20:00";
    data(shop.order(evening + ": Adult", 3, "ada"));
    data(shop.order(evening + ": Child", 1, "ada"));
    assertThat(row(page, "Macbteh")).containsText("Sold out");
    link(page, "Add a show").click();
    assertThat(field(page, "Title")).isEmpty();

    ShowForms.correctTitle(page, evening, "<b>Macbeth");
    ShowForms.postpone(page, evening, "2099-04-03T20:00");
    ShowForms.enlarge(page, evening, 56);
    assertThat(free(evening + ": Adult")).isEqualTo("50");
    assertThat(shop.show(ApiPaths.pool(evening), "starts_at closes_at"))
        .isEqualTo("2099-04-03T18:00:00Z 2099-04-03T17:00:00Z");
    link(page, "Report").click();
    assertThat(row(page, "<b>Macbeth").locator("td").last()).hasText("100.00");
    link(page, "<b>Macbeth").click();
    assertThat(page.locator("tbody th")).containsText(new String[] {"Adult", "Child"});
  }

  @Test
  @DisplayName("A save of several requests that two tabs continue adds its seats once")
  void longSaveCountsOnce() {
    for (int day = 10; day < 30; day++) {
      shop.change(
          "add-pool R%d 'quantity':10,'group':'Ring','starts_at':'2099-05-%dT18:00:00Z'"
              .formatted(day, day));
    }
    Page page = open("");
    ShowForms.open(page, "R29").getByLabel("All seats").fill("60");
    for (int i = 0; i < 4; i++) {
      fill(page, Map.of("kind-" + i, i + "\u9f8d".repeat(190), "price-" + i, "5"));
      button(page, "One more kind").click();
    }
    List<String> writes = OfficeSuite.loseAnswers(page);
    ShowForms.submit(page);
    page.waitForCondition(() -> !writes.isEmpty());
    assertThat(shop.show("/pools/R29", "quantity")).isEqualTo("10");

    Page other = browser.openTab(page.context(), store.frontEnd() + "/office");
    button(other, "Send it again").click();
    assertThat(other.locator(".outcome")).hasText("Your changes are saved.");
    page.reload();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");
    assertThat(shop.show("/pools/R29", "quantity")).isEqualTo("60");
    assertThat(data(shop.get("/products?group=Ring"))).hasSize(80);
  }

  @Test
  @DisplayName("The forms name prices that differ, admitted tickets, and the seats of guests")
  void formsSayWhatTheyDo() {
    shop.change(
        "add-pool Owl1 'quantity':30,'group':'Owls','starts_at':'2099-07-01T18:00:00Z'",
        "add-pool Owl2 'quantity':30,'group':'Owls','starts_at':'2099-07-02T18:00:00Z'",
        "add-pool Open 'quantity':25,'title':'Public','group':'Owls','part_of':'Owl2'",
        "add Early 'title':'Adult','price':20,'quantity':99,'uses':[{'name':'Owl1','quantity':1}]",
        "add Late 'title':'Adult','price':25,'quantity':99,'allow_oversell':true,'uses':[{'name':'Owl2','quantity':1}]");
    long order = data(shop.order("Early", 1, "ada")).path("order_number").asLong();
    String proof = store.proofOption(order);
    String code = store.toyctl().succeeds("ticket", "list", "" + order, proof, "-q").out().strip();
    store.toyctl().succeeds("ticket", "admit", code, "--at", "Owl1");
    Page page = open("");
    shop.await("/admissions?at=Owl1", "tickets", "1");
    ShowForms.open(page, "Owl1").getByLabel("begins").fill("2099-06-30T20:00");
    assertThat(page.locator("#price-0")).isEmpty();
    assertThat(page.locator(".row.kind")).containsText("25.00 on Thu 2 Jul 2099");
    button(page, "Save changes").click();
    assertThat(page.locator("dialog")).containsText("has already admitted 1 ticket");
    button(page, "Change it now").click();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");

    Page form = open("add-product");
    fill(form, Map.of("name", "Season", "price", "80", "quantity", "9", "pool-0", "Owl2"));
    button(form, "Add the product").click();
    assertThat(form.locator("dialog")).containsText("holds back for guests");
    assertThat(form.locator("dialog")).not().containsText("allow_oversell");
    TestBrowser.screenshot(form, "office-risk");
    button(form, "Go back").click();
    assertThat(shop.get("/products/Season").status()).isEqualTo(404);
    button(form, "Add the product").click();
    button(form, "Accept the risk").click();
    assertThat(form.locator(".outcome")).hasText("The product is added.");

    link(form, "Overview").click();
    form.getByText("2 products can oversell").click();
    assertThat(form.locator(".risks li")).containsText(new String[] {"'Late' can", "'Season' can"});
    TestBrowser.screenshot(form, "office-stored-risks");
    TestBrowser.checkAccessibility(form);
    ShowForms.open(form, "Owl2");
    assertThat(form.locator(".risks")).containsText("'Season' can");
  }

  /** Lets something happen after the page has read the store, and before its save arrives. */
  private static void beforeNextSave(Page page, Runnable action) {
    page.route(
        "**/product-changes",
        route -> {
          action.run();
          route.resume();
        },
        new Page.RouteOptions().setTimes(1));
  }

  @Test
  @DisplayName(
      "Seats count once if a colleague adds them first, or if a sale and a lost answer come between")
  void seatsAreAddedOnce() {
    shop.change(
        "add-pool Lear 'quantity':10,'group':'Lear','starts_at':'2099-06-01T18:00:00Z'",
        BoxOffice.product("Stalls", 1000, "Lear 1"));
    Page page = open("");
    ShowForms.open(page, "Lear").getByLabel("All seats").fill("60");
    beforeNextSave(page, () -> shop.change("adjust Lear 'quantity':50"));
    ShowForms.submit(page);
    assertThat(page.locator(".outcome")).containsText("nothing has changed. A colleague");
    assertThat(free("Stalls")).isEqualTo("60");

    fill(page, Map.of("places-0", "70", "guests-0", "5"));
    ShowForms.save(page);
    ShowForms.open(page, "Lear");
    fill(page, Map.of("title", "King Lear", "places-0", "80", "guests-0", "8"));
    beforeNextSave(page, () -> data(shop.order("Stalls", 3, "ada")));
    page.evaluate(
        """
        () => {
          const send = fetch;
          window.fetch = async (url, options) => {
            const answer = await send(url, options);
            return options.method === 'POST' && answer.ok ? Promise.reject(new TypeError('lost')) : answer;
          };
        }
        """);
    ShowForms.save(page);
    assertThat(free("Stalls")).isEqualTo("69");
    assertThat(free("Lear: Guest")).isEqualTo("8");
    assertThat(shop.show("/pools/Lear", "quantity")).isEqualTo("77");
  }

  @Test
  @DisplayName(
      "A call-off of release 1.2.0 is repeated, and the pages tell its refunds from the new ones")
  void oldCallOffIsRepeated() {
    shop.change(
        "add-pool Faust 'quantity':10,'group':'Faust','starts_at':'2099-01-01T18:00:00Z'",
        BoxOffice.product("Box", 10, "Faust 1"));
    String sale =
        "{'lines':[{'name':'Box','quantity':%d}],'customer':'ada','paid_by':'cash','confirm':true}";
    var line =
        data(shop.post("/checkouts", sale.formatted(3), "Idempotency-Key", "first")).at("/lines/0");
    long order = line.get("order_number").asLong();
    data(shop.post("/checkouts", sale.formatted(1), "Idempotency-Key", "second"));
    String refund =
        "{'quantity':3,'restock':true,'pay_back':true,'once':'%s'}"
            .formatted(PoolCalledOff.label("Faust"));
    // The first test has restored the store, so the refund needs its proof.
    String[] headers = {"Idempotency-Key", "refund", "Order-Proof", line.get("proof").asString()};
    data(shop.post("/orders/" + order + "/cancellations", refund, headers));
    Page counter = open("sell");
    row(counter, "Box").locator("button").click();
    assertThat(counter.locator(".basket li")).containsText("Faust");
    shop.change("set Faust 'closes_at':'2020-12-20T10:41:07.250Z'");
    button(counter, "Sell for 10.00").click();
    assertThat(counter.locator(".outcome")).containsText("has closed. This concerns \u201cFaust");

    Page page = open("");
    page.setViewportSize(1150, 800);
    BoundingBox close =
        requireNonNull(ShowForms.open(page, "Faust").getByLabel("Sale closes").boundingBox());
    TestBrowser.screenshot(page, "office-stopped-sale");
    assertThat(close.x + close.width)
        .isLessThan(requireNonNull(field(page, "All seats").boundingBox()).x);
    link(page, "Cancel").click();
    link(page, "Call off").click();
    assertThat(page.locator(".tiles")).containsText("10.00 of it is noted as owed");
    assertThat(page.locator("main")).containsText("does not note 30.00");
    button(page, "Review the call-off").click();
    assertThat(page.locator("dialog li"))
        .containsText(
            new String[] {
              "30.00 was refunded earlier for 1 order", "10.00 is refunded for 1 more order."
            });
    TestBrowser.screenshot(page, "office-second-call-off");
    button(page, "Call it off now").click();
    assertThat(page.locator("main")).containsText("It has refunded 40.00 for 2 orders");
    assertThat(counter.locator(".offers")).not().containsText("Faust");
    assertThat(open("order?number=" + order).locator("main"))
        .containsText("no record of whether this buyer got 30.00 back");
    assertThat(row(open("order?number=" + (order + 1)), "1 for 10.00"))
        .containsText("Called off: Faust");
  }

  @Test
  @DisplayName("An event of release 1.2.0 names the pool that limits it")
  void oldEventNamesItsLimit() {
    String evening = "Gala, 6 Feb 2099";
    data(
        shop.post(
            "/product-changes",
            """
            {'user':'ada','changes':[{'action':'add-pool','name':'HALL','quantity':4},
              {'action':'add-pool','name':'Gala, all evenings','quantity':4,'limit':4},
              {'action':'add','name':'HALL: Adult','price':30,'quantity':1000000,
               'uses':[{'name':'HALL','quantity':1},{'name':'Gala, all evenings','quantity':1}]}]}
            """
                .replace("HALL", evening),
            "Idempotency-Key",
            "gala"));
    data(shop.order(evening + ": Adult", 4, "ada"));
    Page page = open("change-pool?name=" + ApiPaths.encode(evening));
    field(page, "Number of units").fill("50");
    button(page, "Save changes").click();
    assertThat(page.locator("dialog")).containsText("Gala, all evenings\u201d (0 free)");
    button(page, "Change it now").click();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");
  }

  /** Adds a show whose evenings are the pools NAME1 to NAME3, with tickets and a pass for all. */
  private void addShow(String name, String month) {
    for (int day = 1; day <= 3; day++) {
      shop.change(
          "add-pool %s%d 'quantity':10,'group':'%s','starts_at':'2099-%s-0%dT18:00:00Z'"
              .formatted(name, day, name, month, day),
          BoxOffice.product(name + "Seat" + day, 10, name + day + " 1") + ",'title':'Adult'");
    }
    shop.change(
        BoxOffice.product(name + "Pass", 10, "@1 1, @2 1, @3 1".replace("@", name))
            + ",'title':'Pass','group':'%s'".formatted(name));
  }

  private static Page search(Page page, String text) {
    link(page, "Orders").click();
    page.locator("#find").fill(text);
    button(page, "Find").click();
    return page;
  }

  /** Returns the ticket of a new order. */
  private JsonNode sell(String product) {
    return data(shop.get(shop.checkout(product + " 1", "'confirm':true", "confirmed") + "/tickets"))
        .get(0);
  }

  @Test
  @DisplayName(
      "A call-off says that it ends the sale of the pass, and the form then adds a new one")
  void callOffEndsThePass() {
    addShow("Medea", "08");
    Page page = open("call-off?pool=Medea1");
    button(page, "Review the call-off").click();
    assertThat(page.locator("dialog"))
        .containsText(Pattern.compile("also ends the sale of .*Pass"));
    button(page, "Call it off now").click();
    assertThat(page.locator("main")).containsText("The call-off is done");

    ShowForms.open(page, "Medea2");
    assertThat(field(page, "Price of a pass")).isEmpty();
    assertThat(page.locator("form")).containsText(Pattern.compile("sale of .*Pass. has ended"));
    field(page, "Price of a pass").fill("15");
    ShowForms.save(page);
    assertThat(shop.show("/products/MedeaPass?view=full", "price")).startsWith("10");
    assertThat(
            shop.show(ApiPaths.product("Medea: Pass") + "?view=full", "availability uses/0/name"))
        .isEqualTo("on_sale Medea2");

    Page form = open("change-product?name=MedeaPass");
    form.locator("#price").fill("15");
    button(form, "Save changes").click();
    form.waitForFunction(
        "() => document.querySelector('#price').validationMessage.includes('call-off')");
  }

  @Test
  @DisplayName("The search shows which evenings of a ticket that was not cancelled are called off")
  void searchShowsACallOff() {
    addShow("Tosca", "09");
    JsonNode seat = sell("ToscaSeat1");
    JsonNode pass = sell("ToscaPass");
    String keep = "{'products':[{'name':'ToscaSeat1','amount':0}],'fair_share':true}";
    await()
        .until(() -> shop.post("/pools/Tosca1/call-off", keep).json().at("/data/done").asBoolean());

    Page page = open("");
    assertThat(search(page, seat.get("code").asString()).locator("tbody .badge"))
        .hasText("Called off");
    assertThat(search(page, pass.get("code").asString()).locator("tbody"))
        .containsText(Pattern.compile("Valid.*Tue 1 Sept? 2099, 20:00 is called off"));
    assertThat(
            search(page, seat.get("order_number").asString()).getByLabel("Order with this number"))
        .containsText("(called off)");
  }

  @Test
  @DisplayName("The search finds an order as its ticket prints it")
  void searchFindsAPrintedOrder() {
    shop.change("add Programme 'price':3,'quantity':10");
    String order = "Order " + sell("Programme").get("order_number");
    for (String typed : List.of(order, order + ", item 1")) {
      assertThat(search(open(""), typed).getByLabel("Order with this number"))
          .containsText("Programme");
    }
  }

  @Test
  @DisplayName("The form removes a mistaken pass, and an evening unless somebody has just bought")
  void mistakesAreRemoved() {
    addShow("Aida", "10");
    Page page = open("");
    ShowForms.open(page, "Aida1");
    page.getByLabel("Stop selling the pass").check();
    ShowForms.save(page);
    assertThat(shop.get("/products/AidaPass").status()).isEqualTo(410);

    ShowForms.open(page, "Aida3").getByLabel("Remove this evening").check();
    TestBrowser.screenshot(page, "office-remove-evening");
    ShowForms.save(page);
    assertThat(page.locator("h1")).hasText("Overview");
    assertThat(shop.get("/pools/Aida3").status()).isEqualTo(410);
    assertThat(shop.get("/products/AidaSeat3").status()).isEqualTo(410);

    ShowForms.open(page, "Aida2").getByLabel("Remove this evening").check();
    beforeNextSave(page, () -> sell("AidaSeat2"));
    ShowForms.submit(page);
    assertThat(page.locator(".outcome")).containsText("nothing has changed");
    assertThat(free("AidaSeat2")).isEqualTo("9");
  }

  @Test
  @DisplayName("A show enters its seats once, says when it closes, and gets rules after a sale")
  void showNeedsNoConsent() {
    Page page = open("show");
    fill(
        page,
        Map.of(
            "title", "Carmen",
            "starts-0", "2099-11-06T20:00",
            "places-0", "6",
            "kind-0", "Adult",
            "price-0", "30"));
    button(page, "Add the show").click();
    assertThat(page.locator("dialog")).containsText("Its sale closes on 7 Nov 2099, 20:00");
    button(page, "Add it now").click();
    assertThat(page.locator(".outcome")).containsText("is added");
    String evening = "Carmen, 2099-11-06 20:00";
    assertThat(shop.show(ApiPaths.pool(evening), "closes_at")).isEqualTo("2099-11-07T19:00:00Z");
    data(shop.order(evening + ": Adult", 1, "ada"));

    ShowForms.open(page, evening).getByLabel("begins").fill("2099-11-13T20:00");
    fill(page, Map.of("limit", "4"));
    button(page, "Save changes").click();
    assertThat(page.locator("dialog")).containsText("closes on 14 Nov 2099, 20:00");
    button(page, "Change it now").click();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");
    assertThat(shop.show(ApiPaths.pool(evening), "closes_at")).isEqualTo("2099-11-14T19:00:00Z");
    assertThat(shop.show(ApiPaths.pool("Carmen, queue"), "quantity limit door"))
        .isEqualTo("1000000000000 4 false");

    ShowForms.open(page, evening).getByLabel("Sale closes").fill("");
    ShowForms.save(page);
    assertThat(shop.show(ApiPaths.pool(evening), "closes_at")).isEqualTo("-");
    assertThat(open("product?name=" + ApiPaths.encode(evening + ": Adult")).locator("main"))
        .containsText("Unlimited, as far as its pools allow");
  }

  @Test
  @DisplayName("The form of a pool adds an unlimited one, and the pages show that word")
  void poolIsUnlimited() {
    Page page = open("add-pool");
    fill(page, Map.of("name", "Drop", "limit", "2"));
    page.getByLabel("Unlimited").check();
    TestBrowser.screenshot(page, "office-unlimited");
    button(page, "Add the pool").click();
    assertThat(OfficeSuite.tile(page, "Free")).containsText("unlimited");
    link(page, "Change").click();
    assertThat(page.locator("form")).containsText("It is unlimited.");
    fill(page, Map.of("limit", "3"));
    button(page, "Save changes").click();
    assertThat(page.locator(".outcome")).hasText("Your changes are saved.");
  }
}
