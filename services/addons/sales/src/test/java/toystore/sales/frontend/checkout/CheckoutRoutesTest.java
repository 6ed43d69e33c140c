package toystore.sales.frontend.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.frontend.FrontendFixtures.message;
import static toystore.frontend.FrontendFixtures.orderLeader;
import static toystore.frontend.FrontendFixtures.patient;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.frontend.FrontendFixtures;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.node.http.NodeRoutes;
import toystore.node.overload.LongBodies;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Refusal;

/** The routes over a real connection, with a leader that refuses everything. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CheckoutRoutesTest {
  private static final String[] KEY = {"Idempotency-Key", "k"};
  private static final String BASKET = "{\"lines\":[{\"name\":\"Tux\",\"quantity\":1}]}";

  private final List<CheckoutRequest> received = new CopyOnWriteArrayList<>();
  private volatile CheckoutAnswer answer = new CheckoutAnswer.PriceChanged(1_250, null);
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final CheckoutSender sender =
      new CheckoutSender(
          orderLeader(
              CheckoutRequest.Batch.class,
              batch -> {
                received.addAll(batch.requests());
                return message(new CheckoutAnswer.Batch(List.of(answer)));
              }),
          patient());
  private final CheckoutRefusals refusals =
      new CheckoutRefusals(
          name -> ApiException.notFound("product not found", name, "Tux"), metrics);
  private final CheckoutRoutes routes =
      new CheckoutRoutes(
          sender, refusals, new LongBodies(Duration.ofMinutes(1)), 1_000, () -> false);
  private final FrontendFixtures.Server server =
      new FrontendFixtures.Server(
          new NodeRoutes()
              .post("/checkouts", routes::create)
              .post("/checkouts/{id}/extend", routes::extend)
              .post("/orders/{number}/cancellations", routes::cancel));

  @AfterAll
  void stop() {
    server.close();
    sender.close();
  }

  private CheckoutRequest sent(String path, String body, String... headers) throws Exception {
    assertThat(server.post(path, body, headers).statusCode()).isIn(404, 409);
    return received.getLast();
  }

  private UUID id(String path, String body, String... headers) throws Exception {
    return ((CheckoutRequest.Keyed) sent(path, body, headers)).keyId();
  }

  @Test
  @DisplayName("The lines of one product are added up, in the order of their first mention")
  void linesAreAddedUp() throws Exception {
    String body =
        """
        {"lines":[{"name":"Tux","quantity":1},{"name":"Fox","quantity":2},
                  {"name":"Tux","quantity":3}],"customer":"ada","expected_total":12.5}
        """;

    CheckoutRequest.Create create = (CheckoutRequest.Create) sent("/checkouts", body);

    List<Basket.Line> lines = List.of(new Basket.Line("Tux", 4), new Basket.Line("Fox", 2));
    assertThat(create)
        .isEqualTo(
            new CheckoutRequest.Create(
                create.keyId(), lines, "ada", null, Basket.DEFAULT_SECONDS, 1_250L, false));
  }

  @Test
  @DisplayName("A key gives the same id only on the same path, and a request without one is new")
  void keyBelongsToOnePath() throws Exception {
    String cancel = "{\"quantity\":1,\"restock\":true}";
    UUID first = id("/checkouts", BASKET, KEY);

    assertThat(id("/checkouts", BASKET, KEY)).isEqualTo(first);
    assertThat(
            List.of(
                first,
                id("/checkouts", BASKET),
                id("/checkouts", BASKET),
                id("/orders/1/cancellations", cancel, KEY),
                id("/orders/2/cancellations", cancel, KEY)))
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("A refusal has status 409 and its reason, and is counted")
  void refusalHasItsReason() throws Exception {
    answer = new CheckoutAnswer.PriceChanged(1_250, null);
    Counter count = metrics.counter("toystore.checkout.refusals", "reason", "price_changed");
    double before = count.count();

    HttpResponse<String> response = server.post("/checkouts", BASKET);

    assertThat(response.statusCode()).isEqualTo(409);
    assertThat(response.body()).contains("\"reason\":\"price_changed\"", "\"total\":12.50");
    assertThat(count.count()).isEqualTo(before + 1);
  }

  @Test
  @DisplayName("An extension beyond the cap gets the leader's message, with the reason too_many")
  void extensionBeyondTheCap() throws Exception {
    answer = new CheckoutAnswer.Failed(new ApiProblem(409, "no more"));
    String path = "/checkouts/" + UUID.randomUUID() + "/extend";
    assertThat(server.post(path, "{\"expires_in\":9}").body())
        .contains("\"code\":409", "no more", "\"reason\":\"too_many\"", "\"remaining\":0");
    answer = new CheckoutAnswer.PriceChanged(1_250, null);
  }

  @Test
  @DisplayName("A purchase with a customer keeps its order id, and gets the errors of a basket")
  void purchaseGoesToTheJournal() {
    answer = new CheckoutAnswer.NoProduct("Tix");
    PurchaseRequest purchase = new PurchaseRequest(Uuids.fresh(), "Tix", 2, "shop");

    assertThatThrownBy(() -> new JournalPurchases(sender, refusals).buy(purchase, "ada"))
        .hasMessage("product not found: 'Tix'");
    assertThat(received.getLast())
        .isEqualTo(
            new CheckoutRequest.Purchase(
                purchase.orderId(), new Basket.Line("Tix", 2), "ada", "shop"));
  }

  @Test
  @DisplayName("The client's basket waits only if it says so, and wait false is the same as none")
  void waitIsOptional() throws Exception {
    String[] key = {"Idempotency-Key", "w"};
    Basket basket = Basket.of(new Basket.Line("Tux", 1)).forCustomer("ada");
    String plain = new String(Json.toJson(basket), StandardCharsets.UTF_8);
    String waiting =
        new String(Json.toJson(basket.waiting().expiringIn(600)), StandardCharsets.UTF_8);

    assertThat(plain).doesNotContain("wait");
    assertThat(((CheckoutRequest.Create) sent("/checkouts", waiting)).waits()).isTrue();
    assertThat(sent("/checkouts", "{\"wait\":false," + plain.substring(1), key))
        .isEqualTo(sent("/checkouts", plain, key));
  }

  @Test
  @DisplayName("Each refusal of a sale time or a queue has its reason, and is counted")
  void barredHasItsReason() throws Exception {
    for (Refusal.Reason reason : EnumSet.range(Refusal.Reason.NOT_OPEN, Refusal.Reason.WAITING)) {
      boolean early = reason == Refusal.Reason.NOT_OPEN;
      answer = new CheckoutAnswer.Barred(reason, "Hall", early ? 1_000L : null);

      String body = server.post("/checkouts", BASKET).body();

      assertThat(body).contains("\"code\":409", "\"reason\":\"" + reason + "\"", "'Hall'");
      assertThat(body.contains("\"opens_at\":\"1970-01-01T00:00:01Z\"")).isEqualTo(early);
      assertThat(metrics.counter("toystore.checkout.refusals", "reason", reason.toString()).count())
          .isEqualTo(1);
    }
  }

  @Test
  @DisplayName(
      "A cancellation has refund details only if it has a new field, and money alone returns no units")
  void cancellationHasTerms() throws Exception {
    String path = "/orders/7/cancellations";
    String all =
        "{\"quantity\":2,\"restock\":true,\"units\":[3,1],\"if_unused\":true,\"amount\":1.5,\"pay_back\":false,\"once\":\"x\"}";

    assertThat(
            (CheckoutRequest.Cancel)
                sent(path, "{\"quantity\":1,\"restock\":true,\"amount\":null}", KEY))
        .returns(null, CheckoutRequest.Cancel::terms);
    assertThat((CheckoutRequest.Cancel) sent(path, all, KEY))
        .returns(
            new RefundDetails(List.of(1, 3), true, 150L, false, "x"),
            CheckoutRequest.Cancel::terms);
    assertThat(
            (CheckoutRequest.Cancel)
                sent(path, "{\"quantity\":0,\"restock\":true,\"amount\":2}", KEY))
        .returns(false, CheckoutRequest.Cancel::restock);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "amount":1           |          | true
          "pay_back":true      |          | false
          "paid_by":" Cash "   | cash     | false
          "paid_by":"FREE"     | free     | false
          "paid_by":"Gift Aid" | Gift Aid | false
          """)
  @DisplayName(
      "The store divides a refund unless it names a payer, whose label works as it is typed")
  void payerOfRefund(String fields, @Nullable String label, boolean divides) throws Exception {
    var cancel =
        (CheckoutRequest.Cancel)
            sent(
                "/orders/7/cancellations", "{\"quantity\":1,\"restock\":true," + fields + "}", KEY);

    assertThat(cancel.terms())
        .returns(label, RefundDetails::paidBy)
        .returns(divides, RefundDetails::divides);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "quantity":0                        | quantity must be a whole number from 1
          "quantity":1,"paid_by":"Owed "      | paid_by cannot be owed
          "quantity":1,"paid_by":"  "         | paid_by
          "quantity":0,"amount":0             | amount must be above 0
          "quantity":1,"amount":-1            | amount must be from 0
          "quantity":1,"amount":0.001         | two decimal places
          "quantity":1,"amount":1e999999999   | amount must be from 0
          "quantity":1,"amount":"1"           | amount must be a number
          "quantity":1,"units":1              | units must be a list
          "quantity":1,"units":[0]            | from 1
          "quantity":1,"units":[1.5]          | from 1
          "quantity":2,"units":[1,1]          | ticket 1 twice
          "quantity":2,"units":[1]            | as many tickets as quantity
          "quantity":1,"once":""              | once must have 1 to 64
          "quantity":1,"pay_back":"no"        | pay_back must be true or false
          """)
  @DisplayName("A wrong field of a cancellation gets status 400, and the leader hears nothing")
  void wrongCancellation(String fields, String message) throws Exception {
    int before = received.size();

    assertThat(
            server.post("/orders/7/cancellations", "{\"restock\":true," + fields + "}", KEY).body())
        .contains("\"code\":400", message);
    assertThat(received).hasSize(before);
  }

  @Test
  @DisplayName("An amount that is too high gets what the order has left")
  void tooMuchHasTheRest() throws Exception {
    answer = new CheckoutAnswer.NotRefunded(Refusal.Reason.TOO_MUCH, 0, 1_050);

    assertThat(server.post("/orders/7/cancellations", "{\"quantity\":0,\"amount\":11}", KEY).body())
        .contains("\"reason\":\"too_much\"", "\"remaining_amount\":10.50");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /checkouts              | "lines":[{"name":"Tux","quantity":1}],"paid_by":"cash"     | role sell
          /orders/1/cancellations | "quantity":0,"amount":1,"paid_by":"cash","pay_back":true   | cannot be true
          /orders/1/cancellations | "quantity":0,"amount":1,"paid_by":"owed"                   | cannot be owed
          /orders/1/cancellations | "quantity":0,"amount":2,"by_card":1                        | needs paid_by
          /orders/1/cancellations | "quantity":0,"amount":1,"paid_by":""                       | 1 to 32
          """)
  @DisplayName("A label that the request may not have never reaches the leader")
  void wrongLabels(String path, String fields, String why) throws Exception {
    int before = received.size();

    assertThat(server.post(path, "{" + fields + "}", KEY).body()).contains(why);
    assertThat(received).hasSize(before);
  }

  @Test
  @DisplayName("A cancellation without a key gets status 400, and the leader hears nothing")
  void cancellationNeedsAKey() throws Exception {
    int before = received.size();

    assertThat(server.post("/orders/7/cancellations", "{\"quantity\":1,\"restock\":true}").body())
        .contains("\"code\":400", "needs the header Idempotency-Key");
    assertThat(received).hasSize(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "quantity":1                              | false
          "quantity":1,"amount":1                   | false
          "quantity":1,"if_unused":true             | false
          "quantity":1,"if_unused":false            | true
          "quantity":1,"if_unused":true,"amount":1  | false
          "quantity":0,"if_unused":false,"amount":1 | true
          """)
  @DisplayName("Whether a cancellation takes used tickets is no part of its key")
  void defaultsStayOutOfTheKey(String fields, boolean takesUsed) throws Exception {
    var cancel =
        (CheckoutRequest.Cancel)
            sent("/orders/7/cancellations", "{\"restock\":false," + fields + "}", KEY);

    RefundDetails terms = cancel.terms();
    var releasedTerms =
        terms == null
            ? null
            : new RefundDetails(
                terms.units(), terms.ifUnused(), terms.cents(), terms.payBack(), terms.once());
    var released =
        new CheckoutRequest.Cancel(
            cancel.keyId(), 7, cancel.quantity(), false, null, releasedTerms, null, null);
    assertThat(cancel.takesUsed()).isEqualTo(takesUsed);
    assertThat(cancel.key().digest()).isEqualTo(CheckoutIds.digest(released));
  }
}
