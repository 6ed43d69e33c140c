package toystore.lab.recorded;

import static toystore.lab.recorded.CaseFailedException.expect;
import static toystore.lab.recorded.CaseFailedException.expectThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import toystore.internal.call.OrderCalls;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.time.Deadline;
import toystore.settings.Topology.Node;

/** The {@link RecordedCase}s that test the order replicas. */
final class OrderReplicaCases {
  private static final String PART = "order replicas";
  private static final Duration POLL = Duration.ofMillis(20);

  private OrderReplicaCases() {}

  static List<RecordedCase> all() {
    return List.of(
        new RecordedCase(PART, "the leader places an order", OrderReplicaCases::place),
        new RecordedCase(PART, "every replica returns an order", OrderReplicaCases::read),
        new RecordedCase(PART, "no replica finds an unknown number", OrderReplicaCases::unknown),
        new RecordedCase(
            PART, "a purchase of more than the stock is refused", OrderReplicaCases::tooManyUnits),
        new RecordedCase(
            PART, "a purchase of an unknown product is refused", OrderReplicaCases::noSuchProduct),
        new RecordedCase(PART, "an order reaches the followers", OrderReplicaCases::followers));
  }

  private static void place(CaseClient store) throws IOException, InterruptedException {
    expect("the answer", buy(store, "Barbie", 1).getClass(), PurchaseRequest.Placed.class);
  }

  private static void read(CaseClient store) throws IOException, InterruptedException {
    long number = store.buy("Marbles", 1);
    for (Node replica : store.orderReplicas()) {
      // There is no need to poll. A follower that does not have the order yet catches up with the
      // leader (a linearizable read) before it answers.
      CaseClient.Answer answer = store.get(replica, ApiPaths.ORDERS + "/" + number);
      expect("the status of " + replica.name(), answer.status(), 200);
      expect("the name", answer.text("/data/name"), "Marbles");
    }
  }

  private static void unknown(CaseClient store) throws IOException, InterruptedException {
    for (Node replica : store.orderReplicas()) {
      String path = ApiPaths.ORDERS + "/" + FrontEndCases.UNKNOWN_NUMBER;
      expect("the status of " + replica.name(), store.get(replica, path).status(), 404);
    }
  }

  private static void tooManyUnits(CaseClient store) throws IOException, InterruptedException {
    expect(
        "the answer",
        buy(store, "Monopoly", FrontEndCases.TOO_MANY).getClass(),
        PurchaseRequest.OutOfStock.class);
  }

  private static void noSuchProduct(CaseClient store) throws IOException, InterruptedException {
    expect("the answer", buy(store, "Yo-yo", 1).getClass(), PurchaseRequest.UnknownProduct.class);
  }

  private static void followers(CaseClient store) throws IOException, InterruptedException {
    long number = store.buy("Fox", 1);
    Deadline deadline = Deadline.in(CaseClient.TIMEOUT);
    String row = OrderCalls.LOG.with(new OrderCalls.Rows(number - 1, 1)).address();
    for (Node replica : store.orderReplicas()) {
      while (store.get(replica, row).json().at("/orders/0/number").asLong(-1) != number) {
        expectThat(
            "order "
                + number
                + " did not reach "
                + replica.name()
                + " within "
                + deadline.inWords(),
            !deadline.passed());
        deadline.pause(POLL);
      }
    }
  }

  private static PurchaseRequest.Answer buy(CaseClient store, String name, int quantity)
      throws IOException, InterruptedException {
    PurchaseRequest purchase = new PurchaseRequest(UUID.randomUUID(), name, quantity);
    return store
        .call(
            store.preferredLeader(),
            OrderCalls.PURCHASES.with(new PurchaseRequest.Batch(5_000, List.of(purchase))))
        .answers()
        .getFirst();
  }
}
