package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import toystore.tests.support.random.Seeds;

/** Clients that buy random products at the same time, until a test ends them. */
public final class Buyers implements AutoCloseable {
  private static final Duration SOON = Duration.ofSeconds(90);
  private static final int MAX_QUANTITY = 3;

  /** Makes one purchase, and returns the order number. */
  public interface Shop {
    long buy(String name, int quantity) throws InterruptedException;

    /** Sends another request before each purchase. Its time is measured separately. */
    default void prepare(String name) throws InterruptedException {}
  }

  private final Shop store;
  private final AtomicLong slowestNanos = new AtomicLong();
  private final List<String> products;
  private final Duration pause;
  private final AtomicBoolean stop = new AtomicBoolean();
  private final Map<Long, String> acknowledged = new ConcurrentSkipListMap<>();
  private final List<String> repeated = new CopyOnWriteArrayList<>();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final List<Thread> clients = new ArrayList<>();
  private Duration longestWait = Duration.ZERO;

  /**
   * Starts the clients.
   *
   * @param pause the pause of each client between two purchases. Without a pause, the clients would
   *     use the cores that the nodes under test need.
   */
  public Buyers(TestStore store, List<String> products, int count, Duration pause) {
    this(store::buy, products, count, pause);
  }

  public Buyers(Shop store, List<String> products, int count, Duration pause) {
    this.store = store;
    this.products = products;
    this.pause = pause;
    long seed = Seeds.printed();
    for (int i = 0; i < count; i++) {
      Random random = new Random(seed + i);
      clients.add(Thread.ofVirtual().start(() -> buy(random)));
    }
  }

  private void buy(Random random) {
    while (!stop.get()) {
      String name = products.get(random.nextInt(products.size()));
      int quantity = 1 + random.nextInt(MAX_QUANTITY);
      try {
        long begun = System.nanoTime();
        store.prepare(name);
        long prepared = System.nanoTime();
        long number = store.buy(name, quantity);
        long slower = Math.max(prepared - begun, System.nanoTime() - prepared);
        slowestNanos.accumulateAndGet(slower, Math::max);
        String order = number + " " + name + " " + quantity;
        String earlier = acknowledged.put(number, order);
        if (earlier != null) {
          repeated.add(earlier + " and " + order);
        }
      } catch (InterruptedException | RuntimeException | AssertionError e) {
        errors.add(e);
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  /**
   * Waits until the clients have received this many further order numbers.
   *
   * @param when the state of the store, for the error message
   */
  public void awaitMore(int purchases, String when) {
    int before = acknowledged.size();
    long start = System.nanoTime();
    await(when)
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> acknowledged.size() >= before + purchases);
    Duration waited = Duration.ofNanos(System.nanoTime() - start);
    longestWait = waited.compareTo(longestWait) > 0 ? waited : longestWait;
  }

  /** Kills a node, waits for further purchases, and starts the node again. */
  public void buyWithout(TestStore nodes, String node) {
    nodes.kill(node);
    // The first of these purchases may have been decided before the kill.
    awaitMore(clients.size() + 1, "after the kill of " + node);
    nodes.startNode(node);
  }

  /**
   * Ends the purchases. Fails if any purchase has failed, or if two purchases got the same number.
   *
   * @return the acknowledged orders by number, each as number, product and quantity
   */
  public Map<Long, String> finish() throws InterruptedException {
    close();
    for (Thread client : clients) {
      assertThat(client.join(SOON)).as("a client ends").isTrue();
    }
    System.out.println(
        acknowledged.size()
            + " purchases; the longest wait for new purchases was "
            + longestWait.toMillis()
            + " ms");
    assertThat(errors).isEmpty();
    assertThat(repeated).isEmpty();
    return acknowledged;
  }

  /** The time of the slowest request since the last call. */
  public Duration takeSlowest() {
    return Duration.ofNanos(slowestNanos.getAndSet(0));
  }

  @Override
  public void close() {
    stop.set(true);
  }
}
