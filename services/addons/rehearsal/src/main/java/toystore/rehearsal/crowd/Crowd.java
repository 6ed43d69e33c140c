package toystore.rehearsal.crowd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiPaths;
import toystore.internal.id.Uuids;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.runtime.call.HttpConnection;
import toystore.runtime.call.NodeAddress;
import toystore.runtime.call.SilentNodePolicy;

/**
 * Simulates the buyers at the opening of a sale. It sends their requests to a temporary copy of the
 * store, so that the JVMs profile and compile the code for sales. It uses the same blocking sockets
 * as the nodes, because another HTTP client would give the JIT compilers additional code to
 * compile.
 */
public final class Crowd {
  private static final int CONNECT_MS = 5_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
  private static final int VISITS_PER_CONNECTION = 200;
  private static final String ID = "\"id\":\"";

  /**
   * The request that creates the products and pools of the simulated sale. The pool "Club" has a
   * queue and sells out quickly, so that its first buyers get reservations and later buyers wait in
   * the queue.
   */
  private static final String STOCK =
      """
      {"user":"rehearsal","changes":[
      {"action":"add","name":"Ticket","price":25,"quantity":1000000000,"restock":"never"},
      {"action":"add","name":"Gone","price":25,"quantity":0,"restock":"never"},
      {"action":"add-pool","name":"Hall","quantity":1000000000,"limit":6},
      {"action":"add","name":"Seat","price":25,"quantity":1000000000,"uses":[{"name":"Hall","quantity":1}]},
      {"action":"add-pool","name":"Club","quantity":2000,"limit":6,"queue":true},
      {"action":"add","name":"Place","price":25,"quantity":1000000000,"uses":[{"name":"Club","quantity":1}]}]}
      """;

  /** Pauses and stops the simulated buyers. */
  @FunctionalInterface
  public interface Pacer {
    /**
     * Blocks until the buyer with this zero-based index may continue, and returns true. Returns
     * false if the buyer must stop.
     */
    boolean await(int buyer) throws InterruptedException;
  }

  private final NodeAddress address;
  private final String headers;
  private final LongAdder answers = new LongAdder();

  /**
   * Lets only one buyer connect at a time. A handshake is slow in a cold JVM, and many handshakes
   * at once would occupy all cores.
   */
  private final Semaphore connecting = new Semaphore(1);

  /**
   * Creates buyers for the front end with the given URL.
   *
   * @param token the access token. Null if the store needs no token, or if the certificate of this
   *     process already has the permission to operate the store
   */
  public Crowd(String frontEnd, @Nullable String token) {
    this.address = NodeAddress.of(frontEnd);
    this.headers =
        " HTTP/1.1\r\nHost: localhost\r\n"
            + (token == null ? "" : "Authorization: Bearer " + token + "\r\n");
  }

  /**
   * Adds the products of the sale, and retries until the store is ready. Returns true on success,
   * and false if {@link Pacer#await} tells the buyers to stop first.
   */
  public boolean addProducts(Pacer pacer) throws InterruptedException {
    while (pacer.await(0)) {
      try (HttpConnection connection = new HttpConnection(address, CONNECT_MS)) {
        if (post(connection, ApiPaths.PRODUCT_CHANGES, STOCK, "stock").ok()) {
          return true;
        }
      } catch (IOException _) {
        // The front end does not listen yet.
      }
      Thread.sleep(RETRY_PAUSE);
    }
    return false;
  }

  /**
   * Runs the buyers concurrently until {@link Pacer#await} tells them to stop.
   *
   * @param pause the average pause between two simulated visits on one connection
   */
  public void buy(int buyers, Duration pause, Pacer pacer) throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ =
          threads.invokeAll(
              IntStream.range(0, buyers)
                  .<Callable<Boolean>>mapToObj(buyer -> () -> visit(buyer, pause, pacer))
                  .toList());
    }
  }

  /** Returns the number of successful requests so far. */
  public long successes() {
    return answers.sum();
  }

  private boolean visit(int buyer, Duration pause, Pacer pacer) throws InterruptedException {
    while (pacer.await(buyer)) {
      try (HttpConnection connection = connect()) {
        for (int i = 0; i < VISITS_PER_CONNECTION && pacer.await(buyer); i++) {
          act(connection);
          Thread.sleep(ThreadLocalRandom.current().nextLong(2 * pause.toMillis() + 1));
        }
      } catch (IOException _) {
        // Failures do not matter, because the only goal is to warm up the code. Reconnect after a
        // pause.
        Thread.sleep(RETRY_PAUSE);
      }
    }
    return true;
  }

  private HttpConnection connect() throws IOException, InterruptedException {
    connecting.acquire();
    try {
      return new HttpConnection(address, CONNECT_MS);
    } finally {
      connecting.release();
    }
  }

  private void act(HttpConnection connection) throws IOException {
    String buyer = Uuids.fresh().toString();
    switch (ThreadLocalRandom.current().nextInt(20)) {
      case 0 -> get(connection, ApiPaths.PRODUCTS + "/Ticket");
      case 1 -> get(connection, ApiPaths.PRODUCTS + "/Seat");
      case 2 -> post(connection, ApiPaths.ORDERS, line("Ticket"), buyer);
      case 3, 4 -> checkOut(connection, "Gone", buyer, "");
      case 5, 6 -> checkOut(connection, "Place", buyer, ",\"wait\":true");
      case 7, 8, 9 -> checkOut(connection, "Seat", buyer, ",\"reference\":\"" + buyer + "\"");
      default -> checkOut(connection, "Ticket", buyer, "");
    }
  }

  private void checkOut(HttpConnection connection, String product, String buyer, String more)
      throws IOException {
    String basket =
        "{\"lines\":[" + line(product) + "],\"customer\":\"" + buyer + "\"" + more + "}";
    NodeReply reply = post(connection, ApiPaths.CHECKOUTS, basket, buyer);
    if (!reply.ok()) {
      return;
    }
    String body = new String(reply.body(), ISO_8859_1);
    int id = body.indexOf(ID) + ID.length();
    String checkout = ApiPaths.CHECKOUTS + "/" + body.substring(id, body.indexOf('"', id));
    switch (ThreadLocalRandom.current().nextInt(10)) {
      case 0 -> get(connection, checkout);
      case 1 -> post(connection, checkout + "/release", "{}", buyer);
      case 2, 3 -> post(connection, checkout + "/confirm", "{}", buyer);
      default -> {}
    }
  }

  private static String line(String product) {
    return "{\"name\":\"" + product + "\",\"quantity\":2}";
  }

  private void get(HttpConnection connection, String path) throws IOException {
    var _ = exchange(connection, "GET " + path + headers + "\r\n");
  }

  private NodeReply post(HttpConnection connection, String path, String body, String key)
      throws IOException {
    return exchange(
        connection,
        "POST "
            + path
            + headers
            + "Content-Type: application/json\r\nIdempotency-Key: "
            + key
            + "\r\nContent-Length: "
            + body.length()
            + "\r\n\r\n"
            + body);
  }

  private NodeReply exchange(HttpConnection connection, String request) throws IOException {
    NodeReply reply =
        connection.exchange(
            request.getBytes(ISO_8859_1), Deadline.in(TIMEOUT), SilentNodePolicy.NONE);
    answers.add(reply.ok() ? 1 : 0);
    return reply;
  }
}
