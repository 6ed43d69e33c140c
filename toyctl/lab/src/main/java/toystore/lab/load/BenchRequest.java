package toystore.lab.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import toystore.client.internal.Transport;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.NodeReply;
import toystore.protocol.api.Basket;

/** The kind of request that a benchmark sends. */
public enum BenchRequest {
  /** A purchase with a new idempotency key. */
  PURCHASE,
  READ,
  /**
   * A checkout, which takes two requests. The first reserves a basket of three lines, with an
   * idempotency key, a customer and a reference. The second confirms the checkout.
   */
  CHECKOUT;

  /** Sends the bytes of an HTTP request, and returns the response. */
  @FunctionalInterface
  interface Wire {
    NodeReply exchange(byte[] request) throws IOException;
  }

  /**
   * One iteration of a client's loop, which sends one request, or two for a checkout. It returns
   * the status of the last response.
   */
  @FunctionalInterface
  interface Iteration {
    int take(Wire wire) throws IOException;
  }

  /**
   * Returns an iteration that reads or buys the product at {@code index}. A checkout also buys the
   * next two products of the list.
   */
  Iteration iteration(URI frontEnd, List<String> products, int index) {
    if (this == CHECKOUT) {
      Basket basket =
          Basket.of(
              IntStream.range(index, index + 3)
                  .mapToObj(i -> new Basket.Line(products.get(i % products.size()), 1))
                  .toArray(Basket.Line[]::new));
      return wire -> checkOut(wire, frontEnd, basket);
    }
    if (this == PURCHASE) {
      byte[] body = Transport.purchaseBody(products.get(index), 1);
      return wire ->
          wire.exchange(post(frontEnd, ApiPaths.ORDERS, keyHeader(newKey()), body)).status();
    }
    byte[] request = head("GET", frontEnd, ApiPaths.product(products.get(index)), "");
    return wire -> wire.exchange(request).status();
  }

  private static String newKey() {
    return Long.toHexString(ThreadLocalRandom.current().nextLong());
  }

  private static String keyHeader(String key) {
    return ApiPaths.IDEMPOTENCY_KEY + ": " + key + "\r\n";
  }

  private static int checkOut(Wire wire, URI frontEnd, Basket basket) throws IOException {
    String key = newKey();
    NodeReply reserved =
        wire.exchange(
            post(
                frontEnd,
                ApiPaths.CHECKOUTS,
                keyHeader(key),
                Json.toJson(basket.forCustomer(key).withReference(key))));
    if (!reserved.ok()) {
      return reserved.status();
    }
    String id = Json.tree(reserved.body()).at("/data/id").asString();
    return wire.exchange(
            post(frontEnd, ApiPaths.CHECKOUTS + "/" + id + "/confirm", "", new byte[0]))
        .status();
  }

  private static byte[] post(URI frontEnd, String path, String headers, byte[] body) {
    byte[] head =
        head(
            "POST",
            frontEnd,
            path,
            headers + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n");
    return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
  }

  private static byte[] head(String method, URI frontEnd, String path, String headers) {
    return (method
            + " "
            + path
            + " HTTP/1.1\r\n"
            + headers
            + "Host: "
            + frontEnd.getAuthority()
            + "\r\n\r\n")
        .getBytes(UTF_8);
  }
}
