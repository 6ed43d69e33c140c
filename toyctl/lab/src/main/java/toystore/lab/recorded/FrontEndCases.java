package toystore.lab.recorded;

import static toystore.lab.recorded.CaseFailedException.expect;
import static toystore.lab.recorded.CaseFailedException.expectThat;

import java.io.IOException;
import java.util.List;
import toystore.internal.http.ApiPaths;
import toystore.settings.Topology.Node;

/**
 * The {@link RecordedCase}s that test the front end. They come from the reference system, an
 * earlier toy store whose answers this store must reproduce.
 */
final class FrontEndCases {
  private static final String PART = "front end";

  /** A quantity that exceeds the stock of every product. */
  static final int TOO_MANY = 900_000;

  static final long UNKNOWN_NUMBER = 987_654_321;

  private FrontEndCases() {}

  static List<RecordedCase> all() {
    return List.of(
        new RecordedCase(PART, "a product has a price and a quantity", FrontEndCases::product),
        new RecordedCase(PART, "an unknown product is not found", FrontEndCases::unknownProduct),
        new RecordedCase(PART, "an order reduces the quantity", FrontEndCases::order),
        new RecordedCase(
            PART, "an order for more than the stock is refused", FrontEndCases::tooManyUnits),
        new RecordedCase(
            PART, "an order for an unknown product is not found", FrontEndCases::orderOfUnknown),
        new RecordedCase(PART, "an order is found by its number", FrontEndCases::orderByNumber),
        new RecordedCase(
            PART, "an unknown order number is not found", FrontEndCases::unknownNumber),
        new RecordedCase(
            PART, "the health check reports UP", store -> store.eventually(FrontEndCases::health)),
        new RecordedCase(
            PART,
            "all nodes know the order leader",
            store -> store.eventually(FrontEndCases::leader)));
  }

  private static void product(CaseClient store) throws IOException, InterruptedException {
    CaseClient.Answer answer = store.product("Lego");
    expect("the status", answer.status(), 200);
    expect("the name", answer.text("/data/name"), "Lego");
    expect("the price", answer.text("/data/price"), "45.99");
    expectThat("the quantity should be a number", answer.json().at("/data/quantity").isInt());
  }

  private static void unknownProduct(CaseClient store) throws IOException, InterruptedException {
    CaseClient.Answer answer = store.product("Yo-yo");
    expect("the status", answer.status(), 404);
    expect("the code", answer.text("/error/code"), "404");
    expect("the message", answer.text("/error/message"), "product not found");
  }

  private static void order(CaseClient store) throws IOException, InterruptedException {
    long before = store.quantity("Frisbee");
    store.buy("Frisbee", 2);
    expect("the quantity", store.quantity("Frisbee"), before - 2);
    // The reference system uses this path with a trailing slash, so that form must work too.
    expect("the status", store.buy(ApiPaths.ORDERS + "/", "Frisbee", 1).status(), 200);
  }

  private static void tooManyUnits(CaseClient store) throws IOException, InterruptedException {
    long before = store.quantity("Whale");
    CaseClient.Answer answer = store.buy(ApiPaths.ORDERS, "Whale", TOO_MANY);
    expect("the status", answer.status(), 409);
    expect("the code", answer.text("/error/code"), "409");
    expectThat(
        "the message should say how many are left: " + answer.text("/error/message"),
        answer.text("/error/message").contains(before + " of 'Whale' left"));
    expect("the quantity", store.quantity("Whale"), before);
  }

  private static void orderOfUnknown(CaseClient store) throws IOException, InterruptedException {
    expect("the status", store.buy(ApiPaths.ORDERS, "Yo-yo", 1).status(), 404);
  }

  private static void orderByNumber(CaseClient store) throws IOException, InterruptedException {
    long number = store.buy("Fox", 3);
    CaseClient.Answer answer = store.get(store.frontEnd(), ApiPaths.ORDERS + "/" + number);
    expect("the status", answer.status(), 200);
    expect(
        "the body",
        answer.json().toString(),
        "{\"data\":{\"number\":" + number + ",\"name\":\"Fox\",\"quantity\":3}}");
  }

  private static void unknownNumber(CaseClient store) throws IOException, InterruptedException {
    CaseClient.Answer answer = store.get(store.frontEnd(), ApiPaths.ORDERS + "/" + UNKNOWN_NUMBER);
    expect("the status", answer.status(), 404);
    expect("the message", answer.text("/error/message"), "order not found");
  }

  private static void health(CaseClient store) throws IOException, InterruptedException {
    CaseClient.Answer answer = store.health(store.frontEnd());
    expect("the status", answer.status(), 200);
    expect("the state", answer.text("/status"), "UP");
  }

  private static void leader(CaseClient store) throws IOException, InterruptedException {
    String leader = store.preferredLeader().name();
    for (Node replica : store.orderReplicas()) {
      expect(
          "the leader that " + replica.name() + " knows",
          store.get(replica, ApiPaths.STATUS).text("/leader"),
          leader);
    }
    expect(
        "the leader that the front end knows",
        store.get(store.frontEnd(), ApiPaths.STATUS).text("/leader"),
        leader);
  }
}
