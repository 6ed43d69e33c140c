package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.internal.http.ApiProblem;
import toystore.internal.http.ShortOrder;
import toystore.internal.stored.journal.WentBack;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

/** Tests {@code buy} and {@code order} on a front end that is a {@link FakeStore}. */
class StoreCommandsTest extends FakeStoreFixture {

  @Test
  @DisplayName(
      "If a front end cannot decide a purchase, buy tries the next front end with the same key")
  void undecidedPurchaseContinuesAtNextFrontEnd() throws IOException {
    CliHarness two = twoFrontEnds(request -> Reply.problem(503, "not decided yet"));

    CliHarness.Result result = two.run("buy", "Tux", "2", "--key", "mine");

    assertThat(result.out()).contains("order 0: 2 Tux");
    assertThat(store.keys).containsExactly("mine");
  }

  @Test
  @DisplayName("A purchase prints its order number and its key")
  void purchasePrintsNumberAndKey() {
    CliHarness.Result bought = cli.succeeds("buy", "Tux", "10", "--key", "k1", "-o", "json");

    assertThat(bought.json().get("order_number").asLong()).isZero();
    assertThat(bought.json().get("product_version").asLong()).isEqualTo(18);
    assertThat(bought.json().get("key").asString()).isEqualTo("k1");
    assertThat(cli.run("buy", "Tux", "10", "-q").out()).isEqualTo("1\n");
    assertThat(cli.run("buy", "Tux", "10", "--key", "k1").out())
        .isEqualTo("order 0: 10 Tux (already bought with this key)\n");
  }

  @Test
  @DisplayName("A purchase whose outcome is unknown is retried with the same key")
  void undecidedPurchaseIsRetriedWithSameKey() {
    store.undecided = 2;

    CliHarness.Result bought = cli.run("buy", "Tux", "10", "-q");

    assertThat(bought.out()).isEqualTo("0\n");
    assertThat(store.orders).containsExactly(new ShortOrder(0, "Tux", 10));
    assertThat(store.keys).hasSize(3);
    assertThat(List.copyOf(new java.util.HashSet<>(store.keys))).hasSize(1);
  }

  @Test
  @DisplayName("If a purchase stays undecided, toyctl buy prints the key for a retry")
  void undecidedPurchasePrintsKeyForRetry() {
    store.undecided = Integer.MAX_VALUE;

    assertThat(cli.run("buy", "Tux", "10", "--timeout", "3").exitedWith(ExitCode.TIMED_OUT).err())
        .contains("may still happen")
        .contains("--key " + store.keys.getFirst());
    assertThat(store.orders).hasSize(1);
  }

  @Test
  @DisplayName("A purchase in a store that has stopped its sales fails with that reason alone")
  void stoppedStoreSaysWhy() {
    store.undecided = Integer.MAX_VALUE;
    store.whyUndecided = new ApiProblem(503, "in any words", WentBack.REFUSAL.requested(), null);

    assertThat(cli.run("buy", "Tux", "1", "--timeout", "1").exitedWith(ExitCode.NO_QUORUM).err())
        .containsOnlyOnce("rolled back")
        .doesNotContain("no answer", "may still happen");
  }

  @Test
  @DisplayName("A purchase that exceeds the stock fails with the message of the store")
  void tooLargePurchaseFails() {
    assertThat(cli.run("buy", "Tux", "101").exitedWith(ExitCode.FAILED).err())
        .contains("not enough in stock: 100 left");
  }

  @Test
  @DisplayName("After a server error the state of the purchase is unknown")
  void serverErrorMeansUnknownState() throws IOException {
    serve(_ -> Reply.problem(500, "internal error"));

    assertThat(cli.run("buy", "Tux", "1").exitedWith(ExitCode.STATE_UNKNOWN).err())
        .contains("internal error");
  }

  @Test
  @DisplayName("order list reads as many pages as it needs")
  void ordersAreListedAcrossPages() {
    for (int i = 0; i < 2_500; i++) {
      store.orders.add(new ShortOrder(i, "Tux", 1));
    }

    CliHarness.Result first = cli.run("order", "list", "-o", "json");
    assertThat(first.json()).hasSize(100);
    assertThat(first.err())
        .contains("the list stops after 100 orders, and more orders follow")
        .contains("toyctl order list --after 99 --limit 100");
    CliHarness.Result most =
        cli.run("order", "list", "--after", "9", "--limit", "2400", "-o", "json");
    assertThat(most.json()).hasSize(2_400);
    assertThat(most.json().at("/0/number").asLong()).isEqualTo(10);
    CliHarness.Result all = cli.run("order", "list", "--limit", "2500", "-o", "json");
    assertThat(all.json()).hasSize(2_500);
    assertThat(all.err()).isEmpty();
    assertThat(cli.run("order", "get", "7", "-o", "json").out())
        .isEqualTo(
            "{\"number\":7,\"name\":\"Tux\",\"quantity\":1,\"cancelled\":0,\"refunded\":0.00}\n");
  }
}
