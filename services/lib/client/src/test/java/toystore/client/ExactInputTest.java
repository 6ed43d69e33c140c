package toystore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.client.internal.TestFrontEnds.answer;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiJson;
import toystore.client.internal.Credentials;
import toystore.client.internal.TestFrontEnds;
import toystore.protocol.api.Basket;

/** The client sends what it was given, or refuses it before it sends anything. */
class ExactInputTest {
  private static final Basket BASKET = Basket.of(new Basket.Line("Tux", 1));

  @AutoClose private final TestFrontEnds frontEnds = new TestFrontEnds();
  private final List<URI> addresses = new CopyOnWriteArrayList<>();
  private final List<JsonNode> bodies = new CopyOnWriteArrayList<>();
  private final String address;
  @AutoClose private final ToyStore store;
  private final Sales sales;

  ExactInputTest() throws IOException {
    address =
        frontEnds.start(exchange -> {
          addresses.add(exchange.getRequestURI());
          bodies.add(ApiJson.tree(exchange.getRequestBody().readAllBytes()));
          answer(400, "{}").send(exchange);
        });
    store = new ToyStore(List.of(address), Duration.ofMinutes(1));
    sales = store.sales();
  }

  private List<ThrowingCallable> writesWith(String key) {
    return List.of(
        () -> store.buy("Tux", 1, key),
        () -> store.buyFor("ada", "Tux", 1, key),
        () -> sales.create(BASKET, key),
        () -> sales.extend("id", 1, key),
        () -> sales.cancel(1, null, 1, true, null, key));
  }

  private List<ThrowingCallable> requestsAbout(String segment) {
    return List.of(
        () -> store.product(segment),
        () -> sales.pool(segment),
        () -> sales.checkout(segment),
        () -> sales.confirm(segment, false),
        () -> sales.release(segment));
  }

  private static void send(ThrowingCallable request) {
    assertThatThrownBy(request).isInstanceOf(StoreException.class);
  }

  private void assertRefused(List<ThrowingCallable> requests, String reason) {
    for (ThrowingCallable request : requests) {
      assertThatIllegalArgumentException().isThrownBy(request).withMessageContaining(reason);
    }
    assertThat(addresses).isEmpty();
  }

  @Test
  @DisplayName("No write sends a key that would arrive as another key")
  void refusesKeysThatHttpChanges() {
    for (String key : List.of("bär-1", "k\u00a0", "€", "k\t", "k\r\nA: b", "\ud83e")) {
      assertRefused(writesWith(key), "printable ASCII");
    }
    for (String key : List.of(" k", "k ")) {
      assertRefused(writesWith(key), "begin or end with a space");
    }
  }

  @Test
  @DisplayName("A write that is repeated needs its key, and a checkout its basket")
  @SuppressWarnings("NullAway") // what a program without such a checker can pass
  void refusesNulls() {
    assertRefused(writesWith(null), "must not be null");
    assertRefused(List.of(() -> sales.create(null, "k")), "must not be null");
  }

  @Test
  @DisplayName("All other keys are sent as they are, so they match the orders of earlier releases")
  void sendsOtherKeysExactly() {
    for (String key : List.of("b?r-1", "b%C3%A4r", "a  b", "\"k\"", "a,b;c=\\~")) {
      frontEnds.keys.clear();
      writesWith(key).forEach(ExactInputTest::send);
      assertThat(frontEnds.keys).hasSize(5).containsOnly(key);
    }
  }

  @Test
  @DisplayName("No address gets half of a surrogate pair, or an empty name or id")
  void refusesWhatAnAddressCannotHold() {
    String half = "ada\ud83e";
    assertRefused(requestsAbout(half), "surrogate");
    assertRefused(
        List.of(
            () -> sales.checkouts(half, null, null, null, 1),
            () -> sales.checkouts(null, half, null, null, 1),
            () -> sales.checkouts("ada", null, null, half, 1),
            () -> sales.feed(half).poll(1)),
        "surrogate");
    assertRefused(requestsAbout(""), "must not be empty");
  }

  @Test
  @DisplayName("Texts arrive exactly in paths, queries and bodies")
  void sendsTextsExactly() {
    for (String text : List.of(".", "..", " a+b ", "S/M?x=1&y#z;%2F", "Ba\u0308r🧸")) {
      send(() -> store.product(text));
      assertThat(addresses.getLast().getRawPath().split("/", -1)).hasSize(3);
      assertThat(addresses.getLast().getPath()).isEqualTo("/products/" + text);
      send(() -> sales.checkouts(text, null, null, null, 1));
      assertThat(addresses.getLast().getRawQuery().split("[&+]", -1)).hasSize(2);
      assertThat(addresses.getLast().getQuery()).isEqualTo("customer=" + text + "&limit=1");
      send(() -> sales.create(BASKET.forCustomer(text + "\ud83e"), "k"));
      assertThat(bodies.getLast().path("customer").asString()).isEqualTo(text + "\ud83e");
    }
    BigDecimal total = new BigDecimal("0.1000000000000000000001");
    send(() -> sales.create(BASKET.expectingTotal(total), "k"));
    assertThat(bodies.getLast().path("expected_total").decimalValue()).isEqualTo(total);
  }

  @Test
  @DisplayName("A token that would arrive changed is refused, and the error does not reveal it")
  void refusesTokensThatHttpChanges() {
    for (String token : List.of("s3crét", "s3cr\net")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> new StoreAccess(Path.of("ca.pem"), token))
          .withMessageContaining("access token")
          .withMessageNotContaining("s3cr");
    }
  }

  @Test
  @DisplayName("A token is sent without the white space at its ends")
  void stripsTokens(@TempDir Path directory) throws IOException, GeneralSecurityException {
    // Any certificate will do, such as one that the JDK trusts.
    var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init((KeyStore) null);
    var any = ((X509TrustManager) trusted.getTrustManagers()[0]).getAcceptedIssuers()[0];
    Path authority = Files.write(directory.resolve("ca.pem"), any.getEncoded());

    for (String token : List.of(" s3cr ", "s3cr\t", "s3cr\r\n")) {
      assertThat(new Credentials(authority, token).authorization()).isEqualTo("Bearer s3cr");
    }
  }

  @Test
  @DisplayName("The user, query and fragment of an address are ignored")
  void ignoresUnusedPartsOfAddresses() {
    for (String given :
        List.of(address + "/?shop=2", address + "#shop", address.replace("//", "//ada:pw@"))) {
      addresses.clear();
      try (ToyStore other = ToyStore.connect(given)) {
        send(() -> other.product("Tux"));
      }
      assertThat(addresses).containsExactly(URI.create("/products/Tux?view=full"));
    }
  }
}
