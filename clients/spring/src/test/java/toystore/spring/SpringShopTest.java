package toystore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.HttpClientErrorException.Conflict;
import org.springframework.web.client.HttpServerErrorException.ServiceUnavailable;
import org.springframework.web.client.RestClient;
import toystore.junit.ToyStoreExtension;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Price;
import toystore.protocol.api.ProductChange;
import toystore.protocol.api.Refund;
import toystore.protocol.api.SalesQuery;
import toystore.spring.DropController.Drop;
import toystore.spring.DropController.Entry;
import toystore.spring.DropController.Return;
import toystore.spring.ShopBooks.Total;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class SpringShopTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @RegisterExtension static final ToyStoreExtension STORE = ToyStoreExtension.shared();

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) {
    properties.add("store.front-ends", STORE::url);
  }

  private final RestClient shop;

  SpringShopTest(@LocalServerPort int port) {
    shop = RestClient.create("http://127.0.0.1:" + port);
  }

  @Test
  @DisplayName("A returned shirt goes to the next buyer, and the books agree without the leader")
  void drop() throws InterruptedException {
    post("/drops", new Drop("Shirt", Price.of("45"), 2, Instant.now())).toBodilessEntity();
    Checkout ann = enter("Ann", "Shirt", 2);
    STORE.client().sales().awaitTurn(ann.id(), PATIENCE);
    Checkout bob = enter("Bob", "Shirt", 1);
    assertThat(bob.state()).isEqualTo(Checkout.State.WAITING);
    assertThatThrownBy(() -> pay(bob)).isInstanceOf(Conflict.class).hasMessageContaining("waiting");

    STORE.killOrderLeader();

    Checkout.Line bought = pay(ann);
    Return oneShirt =
        new Return(
            Objects.requireNonNull(bought.orderNumber()),
            Objects.requireNonNull(bought.proof()),
            1);
    assertThat(post("/returns", oneShirt).body(Refund.class))
        .extracting(Refund::amount)
        .isEqualTo(new BigDecimal("45.00"));
    await().atMost(PATIENCE).until(() -> look(bob).state() == Checkout.State.RESERVED);
    pay(bob);

    Total expected = new Total("Shirt", 2, new BigDecimal("90.00"));
    await().atMost(PATIENCE).until(() -> List.of(get("/books", Total[].class)).contains(expected));
    assertThat(STORE.client().sales().report(SalesQuery.By.PRODUCT, null, null))
        .anyMatch(row -> row.name().equals("Shirt") && row.net().compareTo(expected.amount()) == 0);
  }

  @Test
  @DisplayName("The shop reports an unavailable store, and sells and books again afterwards")
  void outage() throws InterruptedException {
    STORE.client().change(ProductChange.add("Cap", Price.of("20"), 5));

    STORE.makeUnavailable();
    assertThatThrownBy(() -> get("/actuator/health", String.class))
        .isInstanceOf(ServiceUnavailable.class);

    STORE.makeAvailable();
    assertThat(get("/actuator/health", String.class)).contains("UP");
    STORE.client().buy("Cap", 1);
    Total expected = new Total("Cap", 1, new BigDecimal("20.00"));
    await().atMost(PATIENCE).until(() -> List.of(get("/books", Total[].class)).contains(expected));
  }

  private Checkout enter(String customer, String product, int quantity) {
    Entry entry = new Entry(customer, List.of(new Basket.Line(product, quantity)));
    return Objects.requireNonNull(post("/checkouts", entry).body(Checkout.class));
  }

  private Checkout look(Checkout checkout) {
    return get("/checkouts/" + checkout.id(), Checkout.class);
  }

  private Checkout.Line pay(Checkout checkout) {
    Checkout paid = post("/checkouts/" + checkout.id() + "/paid", "").body(Checkout.class);
    return Objects.requireNonNull(paid).lines().getFirst();
  }

  private RestClient.ResponseSpec post(String path, Object body) {
    String key = UUID.randomUUID().toString();
    return shop.post().uri(path).header("Idempotency-Key", key).body(body).retrieve();
  }

  private <T> T get(String path, Class<T> type) {
    return Objects.requireNonNull(shop.get().uri(path).retrieve().body(type));
  }
}
