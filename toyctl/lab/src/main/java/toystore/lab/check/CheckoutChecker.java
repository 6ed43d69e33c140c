package toystore.lab.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import toystore.client.Sales;
import toystore.client.ToyStore;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Product;
import toystore.toyctl.cluster.ErrorText;

/**
 * Runs simulated shoppers while nodes fail. Meanwhile it reads the feed, and passes the events to a
 * {@link CheckoutLedger}, which compares them with the answers that the shoppers received.
 *
 * <p>At the end, it reads the feed again from every front end. Each front end must return the same
 * sequence of events that was read during the run (promise P11 in docs/internals/correctness.md).
 */
public final class CheckoutChecker implements AutoCloseable {
  /**
   * The time limit for a call to the store, including its retries. It is longer than any injected
   * fault lasts.
   */
  static final Duration TIME_LIMIT = Duration.ofMinutes(3);

  private static final int CUSTOMERS_AT_ONCE = 4;
  private static final int BASKETS_PER_CUSTOMER = 6;

  private final ApiHttpClient http = new ApiHttpClient();
  private final List<String> frontEnds;
  private final Violations violations;
  private final CheckoutLedger ledger;

  private final Consumer<FeedEvent> reader;
  private final Lock reading = new ReentrantLock(true);
  private final String start;
  private final List<Integer> sequence = new ArrayList<>();
  private final List<Thread> shoppers = new ArrayList<>();
  private final Thread feedThread;
  private String lastRead;
  private volatile boolean shopping = true;
  private volatile boolean readingFeed = true;

  /** The work that the thread of one shopper does. */
  @FunctionalInterface
  public interface ShopperTask {
    void run(Shopper shopper) throws InterruptedException;
  }

  /** Starts a thread that reads the new events of the store's feed. */
  public CheckoutChecker(List<String> frontEnds, Violations violations)
      throws InterruptedException {
    this(frontEnds, violations, _ -> {});
  }

  /**
   * Starts a thread that reads the new events of the store's feed, and also passes each event to
   * {@code reader}.
   */
  public CheckoutChecker(List<String> frontEnds, Violations violations, Consumer<FeedEvent> reader)
      throws InterruptedException {
    this.reader = reader;
    this.frontEnds = List.copyOf(frontEnds);
    this.violations = violations;
    this.ledger =
        new CheckoutLedger(
            violations,
            store(0).products().stream()
                .filter(product -> product.limit() > 0)
                .collect(Collectors.toMap(Product::name, Product::limit)));
    this.start = sales(0).endOfFeed();
    this.lastRead = start;
    this.feedThread = thread(0, _ -> readFeed());
  }

  /** Returns the sales API of the client that {@link #store(int)} returns. */
  public Sales sales(int number) {
    return store(number).sales();
  }

  /**
   * Returns a client that prefers the front end with the index {@code number}, modulo the number of
   * front ends.
   */
  public ToyStore store(int number) {
    return store(number, TIME_LIMIT);
  }

  ToyStore store(int number, Duration timeLimit) {
    return new ToyStore(transport(number), timeLimit, true);
  }

  /**
   * Returns a low-level transport, with which the caller can send single attempts. It prefers the
   * same front end as {@link #store(int)}.
   */
  Transport transport(int number) {
    return new Transport(http, frontEnds, number % frontEnds.size());
  }

  public CheckoutLedger.Totals totals() {
    return ledger.totals();
  }

  private Thread thread(int number, ShopperTask task) {
    return Thread.ofVirtual()
        .name("shopper " + number)
        .start(() -> {
          try {
            task.run(new Shopper(sales(number), ledger));
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } catch (RuntimeException e) {
            violations.add("a client of checkouts failed: " + ErrorText.reason(e));
          }
        });
  }

  /** Starts a shopper. Only one thread may call this method. */
  public void start(ShopperTask task) {
    shoppers.add(thread(shoppers.size(), task));
  }

  /**
   * Starts shoppers that check out random baskets until {@link #finish} is called. Several shoppers
   * use the same customer names at the same time.
   *
   * <p>A shopper reads each checkout back after creating it and again after ending it, to detect
   * stale reads. Successive checkouts are read at different front ends, in rotation.
   */
  public void startRandom(int count, List<String> products, long seed) {
    String run = UUID.randomUUID().toString().substring(0, 8);
    AtomicLong baskets = new AtomicLong();
    for (int i = 0; i < count; i++) {
      Random random = new Random(seed - i - 1);
      start(shopper -> {
        while (shopping) {
          long number = baskets.getAndIncrement();
          Basket basket =
              Basket.of(
                      random
                          .ints(3, 0, products.size())
                          .distinct()
                          .mapToObj(at -> new Basket.Line(products.get(at), 1 + random.nextInt(3)))
                          .toArray(Basket.Line[]::new))
                  .forCustomer(
                      run
                          + "-"
                          + (number / BASKETS_PER_CUSTOMER + random.nextInt(CUSTOMERS_AT_ONCE)))
                  .withReference(run + "-" + number)
                  .expiringIn(1);
          Shopper.Fate fate = Shopper.Fate.any(random);
          Duration think = Duration.ofMillis(random.nextInt(100));
          Checkout checkout = shopper.reserve(basket, _ -> {});
          if (checkout != null) {
            ToyStore frontEnd = store((int) (number % frontEnds.size()));
            ledger.readChecker(checkout).readAt(frontEnd);
            shopper.finish(checkout, fate, think);
            ledger.readChecker(checkout).readAt(frontEnd);
          } else {
            Thread.sleep(think);
          }
        }
      });
    }
  }

  private void readFeed() throws InterruptedException {
    for (int frontEndNumber = 0; readingFeed; frontEndNumber++) {
      Thread.sleep(readPage(frontEndNumber) > 100 ? 0 : 100);
    }
    catchUp();
  }

  /** Reads and checks events until the end of the feed is reached. */
  public void catchUp() throws InterruptedException {
    int frontEndNumber = 0;
    while (readPage(frontEndNumber) > 0) {
      frontEndNumber++;
    }
  }

  /** Reads and checks the next page of the feed, and returns the number of its events. */
  private int readPage(int frontEndNumber) throws InterruptedException {
    reading.lockInterruptibly();
    try {
      List<FeedEvent> events = sales(frontEndNumber).feed(lastRead).poll(FeedEvent.MAX_PAGE);
      for (FeedEvent event : events) {
        ledger.saw(event);
        reader.accept(event);
        sequence.add(event.hashCode());
        lastRead = event.id();
      }
      return events.size();
    } finally {
      reading.unlock();
    }
  }

  /** Waits until all shoppers that have been started have ended. */
  public void awaitShoppers() throws InterruptedException {
    for (Thread shopper : shoppers) {
      shopper.join();
    }
  }

  /** Tells the shoppers to stop, waits for them, and makes the final checks. */
  public CheckoutLedger.Totals finish() throws InterruptedException {
    shopping = false;
    awaitShoppers();
    readingFeed = false;
    feedThread.join();
    ledger.finish();
    for (int i = 0; i < frontEnds.size(); i++) {
      String frontEnd = frontEnds.get(i);
      thread(i, shopper -> readAgain(shopper.sales(), frontEnd)).join();
    }
    return totals();
  }

  private void readAgain(Sales sales, String frontEnd) throws InterruptedException {
    String cursor = start;
    for (int read = 0; read < sequence.size(); ) {
      List<FeedEvent> events =
          sales.feed(cursor).poll(Math.min(FeedEvent.MAX_PAGE, sequence.size() - read));
      if (events.isEmpty()
          || !events.stream()
              .map(FeedEvent::hashCode)
              .toList()
              .equals(sequence.subList(read, read + events.size()))) {
        violations.add(
            "after the event "
                + cursor
                + ", the feed of "
                + frontEnd
                + " is not the one that was read before");
        return;
      }
      read += events.size();
      cursor = events.getLast().id();
    }
  }

  @Override
  public void close() {
    shoppers.forEach(Thread::interrupt);
    feedThread.interrupt();
    http.close();
  }
}
