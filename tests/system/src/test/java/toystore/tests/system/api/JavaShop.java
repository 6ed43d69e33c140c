package toystore.tests.system.api;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import toystore.client.Feed;
import toystore.client.FollowedOrders;
import toystore.client.Sales;
import toystore.client.StoreAccess;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.ApiJson;
import toystore.client.internal.Credentials;
import toystore.client.internal.TimeLimit;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Refund;

/** A program that {@link JavaShopTest} runs. It prints what it sees. */
final class JavaShop {
  private static final String NAME = "D\u00fcke";
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Pattern PUBLISHED =
      Pattern.compile("toystore/(client|client/internal|protocol/api)/[^/]+\\.class");

  private final String frontEnd;
  private final @Nullable StoreAccess access;
  private final @Nullable Credentials credentials;

  private JavaShop(String[] arguments) throws IOException {
    boolean secured = arguments.length > 1;
    this.frontEnd = arguments[0];
    this.access = secured ? new StoreAccess(Path.of(arguments[1]), arguments[2]) : null;
    this.credentials = secured ? new Credentials(Path.of(arguments[1]), arguments[2]) : null;
  }

  /** Takes the address of a front end. With certificates, ca.pem and an operator's token follow. */
  public static void main(String[] arguments) throws Exception {
    System.out.println("Jackson " + new ObjectMapper().version());
    new JavaShop(arguments).run();
  }

  private void run() throws Exception {
    ApiHttpClient http = new ApiHttpClient(credentials);
    ToyStore store = new ToyStore(List.of(frontEnd), LIMIT, access);
    try (http;
        store) {
      change(http, Map.of("action", "add", "name", NAME, "price", 12.5, "quantity", 5));
      sell(store);
      change(http, Map.of("action", "retire", "name", NAME));
      leaveSilentHost();
      readStream(http);
    }
    System.out.println("after close: " + failure(store::products));
    loadPublishedClasses();
    await(() ->
        Thread.getAllStackTraces().keySet().stream()
            .noneMatch(thread -> thread.getName().endsWith("-SelectorManager")));
    // The closed clients are still in use here, so no garbage collection has ended the threads.
    store.close();
    http.close();
  }

  private void change(ApiHttpClient http, Map<String, Object> change) throws Exception {
    byte[] body = ApiJson.write(Map.of("user", "java-shop", "changes", List.of(change)));
    String key = "java-shop " + change.get("action");
    await(() -> http.post(frontEnd + "/product-changes", body, key, LIMIT).ok());
  }

  private static void sell(ToyStore store) throws Exception {
    Sales sales = store.sales();
    String before = sales.endOfFeed();
    long order = store.buy(NAME, 2, "java-shop purchase").orderNumber();
    System.out.println("replayed: " + store.buy(NAME, 2, "java-shop purchase").replayed());
    var followed = store.follow(new FollowedOrders.Position(order - 1, 0), 1).orders().getFirst();
    System.out.println("followed: " + followed.quantity() + " " + followed.name().equals(NAME));

    Checkout checkout = sales.create(Basket.of(new Basket.Line(NAME, 1)), "java-shop cart");
    System.out.println(sales.confirm(checkout.id(), true).state() + " for " + checkout.total());
    try {
      sales.create(Basket.of(new Basket.Line(NAME, 3)), "java-shop large cart");
    } catch (StoreException e) {
      System.out.println(e.status() + " " + Objects.requireNonNull(e.refusal()).reason());
    }
    String proof = store.order(order).orElseThrow().proof();
    Refund refund = sales.cancel(order, proof, 1, true, null, "java-shop refund");
    System.out.println("refunded " + refund.amount() + ", remaining: " + refund.remaining());

    Feed feed = sales.feed(before);
    List<String> types = new ArrayList<>();
    while (!types.contains(FeedEvent.ORDER_CANCELLED)) {
      types.add(feed.take().type());
    }
    // Checkouts of other tests can end at any time.
    types.removeIf("checkout.expired"::equals);
    System.out.println("feed: " + types);
  }

  /** The first address accepts connections and never answers. */
  private void leaveSilentHost() throws IOException, InterruptedException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ToyStore store =
            new ToyStore(
                List.of(
                    URI.create(frontEnd).getScheme() + "://127.0.0.1:" + silent.getLocalPort(),
                    frontEnd),
                LIMIT,
                access)) {
      System.out.println("after a silent host: " + store.product("Tux").orElseThrow().name());
      silent.setSoTimeout((int) LIMIT.toMillis());
      try (Socket abandoned = silent.accept()) {
        abandoned.setSoTimeout((int) LIMIT.toMillis());
        abandoned.getInputStream().transferTo(OutputStream.nullOutputStream());
        System.out.println("its connection is closed");
      }
    }
  }

  /** A stream has no end, so only the time limit or the end of the client ends its request. */
  private void readStream(ApiHttpClient http) throws Exception {
    String stream = frontEnd + "/streams/products";
    System.out.println("stream: " + failure(() -> http.get(stream, Duration.ofMillis(300))));

    var ended = new FutureTask<>(() -> failure(() -> http.get(stream, Duration.ofHours(1))));
    Thread reader = new Thread(ended);
    reader.start();
    await(() -> reader.getState() == Thread.State.TIMED_WAITING);
    http.close();
    System.out.println("closed stream: " + ended.get());
  }

  /** Verifies and initializes each class, and resolves the types of its members. */
  private static void loadPublishedClasses() throws IOException, ClassNotFoundException {
    int members = 0;
    for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (path.endsWith(".jar")) {
        try (JarFile jar = new JarFile(path)) {
          for (String name :
              jar.stream().map(JarEntry::getName).filter(PUBLISHED.asMatchPredicate()).toList()) {
            Class<?> type = Class.forName(name.replace(".class", "").replace('/', '.'));
            members +=
                type.getDeclaredMethods().length
                    + type.getDeclaredConstructors().length
                    + type.getDeclaredFields().length;
          }
        }
      }
    }
    System.out.println("members loaded: " + (members > 500));
  }

  private static String failure(Callable<?> request) {
    try {
      return "no failure, but " + request.call();
    } catch (Exception e) {
      return e.getClass().getSimpleName() + ": " + e.getMessage();
    }
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    TimeLimit end = TimeLimit.of(LIMIT);
    while (!condition.call()) {
      if (end.left().isZero()) {
        throw new IllegalStateException("the condition does not hold after " + LIMIT);
      }
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
  }
}
