package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import toystore.client.Sales;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.protocol.api.FeedEvent;

/**
 * A sale of the product Ticket in the pool Hall, for tests of an operator's tasks. The hall has a
 * queue, a limit of two, and at first no places.
 *
 * @param toyctl runs a command whose words are separated by spaces, and fails if the command does
 */
public record Concert(Sales sales, Consumer<String> toyctl) {
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  public void addTicket() {
    toyctl.accept("product add Ticket --price=20 --quantity=100 --restock=never");
  }

  public void addHall() {
    toyctl.accept("pool add Hall --quantity=0 --limit=2 --queue --opens-at=9000-01-01T00:00:00Z");
  }

  public void joinHall() {
    toyctl.accept("product set Ticket --uses=Hall --allow-oversell");
  }

  public void open() {
    toyctl.accept("pool set Hall --opens-at=none");
  }

  public static Basket tickets(String customer, int count) {
    return Basket.of(new Basket.Line("Ticket", count)).forCustomer(customer).waiting();
  }

  /** Lets customers enter, opens the hall, and returns their checkouts in the order of the draw. */
  public List<String> draw(int customers) throws InterruptedException {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < customers; i++) {
      ids.add(sales.create(tickets("fan-" + i, 1), "fan-" + i).id());
    }
    open();
    Draw draw =
        await("the draw").atMost(PATIENCE).until(this::draws, all -> !all.isEmpty()).getFirst();
    ids.sort(Comparator.comparing(draw::lot, Arrays::compareUnsigned));
    assertQueue(ids);
    return ids;
  }

  /**
   * Adds a place for each of these checkouts, which are the first in the queue, and pays for them.
   */
  public List<Checkout> sell(List<String> first) throws InterruptedException {
    toyctl.accept("pool restock Hall " + first.size());
    List<Checkout> paid = new ArrayList<>();
    for (String id : first) {
      assertThat(sales.awaitTurn(id, PATIENCE).state()).isEqualTo(Checkout.State.RESERVED);
      paid.add(sales.confirm(id, false));
    }
    return paid;
  }

  public List<Draw> draws() throws InterruptedException {
    return sales.feed(null).poll(1_000).stream()
        .map(FeedEvent::data)
        .filter(Draw.class::isInstance)
        .map(Draw.class::cast)
        .toList();
  }

  /** Fails unless exactly these checkouts wait, in this order. */
  public void assertQueue(List<String> ids) throws InterruptedException {
    assertThat(sales.checkouts(null, null, Checkout.State.WAITING, null, 100).items())
        .map(Checkout::id)
        .containsExactlyInAnyOrderElementsOf(ids);
    for (String id : ids) {
      assertThat(sales.checkout(id).ahead()).isEqualTo(ids.indexOf(id));
    }
  }

  /**
   * Fails unless a report of {@code verify} has the hall as an exact pool, and not as a product.
   */
  public static void assertVerified(JsonNode report, long onHand, long sold) {
    assertThat(report.get("stock").findValuesAsString("name"))
        .contains("Ticket")
        .doesNotContain("Hall");
    assertThat(report.get("pools"))
        .singleElement()
        .satisfies(pool ->
            assertThat(
                    Stream.of("name", "exact", "on_hand", "sold")
                        .map(field -> pool.get(field).asString()))
                .containsExactly("Hall", "true", "" + onHand, "" + sold));
  }
}
