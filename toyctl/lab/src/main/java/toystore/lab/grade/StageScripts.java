package toystore.lab.grade;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static toystore.lab.grade.judge.StageEvent.Expected.ANYTHING;
import static toystore.lab.grade.judge.StageEvent.Expected.REFUSAL;
import static toystore.lab.grade.judge.StageEvent.Expected.SUCCESS;
import static toystore.lab.grade.judge.StageEvent.Expected.TRUTH;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.time.Deadline;
import toystore.lab.grade.GradedStore.StageOver;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.ShopReply;
import toystore.lab.grade.judge.ShopRequest;
import toystore.lab.grade.judge.ShopRequest.Buy;
import toystore.lab.grade.judge.ShopRequest.ReadOrder;
import toystore.lab.grade.judge.ShopRequest.ReadProduct;
import toystore.lab.grade.judge.StageChecker;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Expected;
import toystore.lab.grade.judge.StageEvent.Kill;
import toystore.lab.grade.judge.StageHistory;
import toystore.lab.grade.judge.StageHistory.Sale;
import toystore.lab.grade.nodes.StoreFile.Node;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * The steps of each test stage of {@code toyctl grade}. The steps send requests, kill nodes and
 * record what happens. {@link StageChecker} judges the recorded events afterwards.
 */
final class StageScripts {
  private static final int CLIENTS = 8;
  private static final String UNKNOWN_PRODUCT = "NoSuchToy";

  private final GradedStore store;
  private final ShopClient client;
  private final Map<String, Long> stock;
  private final StockBudget budget;
  private final Random random;
  private final List<GradeFinding> fieldFindings = new ArrayList<>();
  private boolean begun;
  private @Nullable RecordComparison comparison;

  StageScripts(GradedStore store, Map<String, Long> stock, Random random) {
    this.store = store;
    this.client = store.client();
    this.stock = stock;
    this.budget = new StockBudget(stock, random);
    this.random = random;
  }

  boolean hasStockFor(GradeStage stage) {
    return budget.units() >= stage.units;
  }

  /**
   * Returns the findings about a wrong or missing name or price in the answer to a product query.
   * {@link StageChecker#findings} does not report these faults.
   */
  List<GradeFinding> findings() {
    return fieldFindings;
  }

  /** Returns the final comparison of the replicas' orders, if the stage made one. */
  Optional<RecordComparison> comparison() {
    return Optional.ofNullable(comparison);
  }

  /**
   * Returns whether the store got through the first steps, which all stages have in common, so that
   * the steps specific to this stage have begun.
   */
  boolean hasBegun() {
    return begun;
  }

  void run(GradeStage stage) throws IOException, InterruptedException {
    store.awaitSale(budget);
    store.awaitReplicasAtStart();
    if (stage != GradeStage.CACHE) {
      buySequentially();
    }
    if (stage != GradeStage.API && !new StageChecker(client.history()).findings().isEmpty()) {
      throw new StageOver();
    }
    begun = true;
    switch (stage) {
      case API -> api();
      case CACHE -> cache();
      case FOLLOWER, LEADER -> killAndRestart(stage.victim(store.file()));
      case RACE -> race();
      case CRASH -> crash();
      case RESTART -> restart();
      case INPUT -> requireRefusals(lastProduct(), List.of(0L, -1L));
    }
  }

  /**
   * Makes a few purchases one after another and reads the orders back. This reveals the faults that
   * occur even without kills or concurrent clients.
   *
   * <p>If several products can be bought, this method does not buy the last one (see {@link
   * #lastProduct}), because the stage {@link #api} needs a product that has not been bought yet.
   */
  private void buySequentially() throws InterruptedException {
    List<String> products = budget.products();
    List<String> first = products.stream().limit(Math.max(1, products.size() - 1)).toList();
    for (Buy buy : budget.take(Math.min(3, budget.units() / 3), first)) {
      ask(buy, SUCCESS);
    }
    readOrders();
  }

  private void api() throws InterruptedException {
    for (String name : store.file().products()) {
      if (!stock.containsKey(name)) {
        ask(new ReadProduct(name), SUCCESS);
      }
    }
    String product = lastProduct();
    StageChecker.wrongProduct(ask(new ReadProduct(product), SUCCESS)).ifPresent(fieldFindings::add);
    ask(new ReadProduct(UNKNOWN_PRODUCT), REFUSAL);
    ask(new ReadOrder(client.history().sales().getLast().order().number() + 1_000_000), REFUSAL);
    ask(new Buy(UNKNOWN_PRODUCT, 1), REFUSAL);
    requireRefusals(product, List.of(left(product) + 1));
    // Check through the API whether the store has orders from before the test, because the grader
    // cannot read the files of every store. Query the order number just below that of this stage's
    // first purchase. If that order exists, it is older than the test.
    Sale first = client.history().sales().getFirst();
    if (first.order().number() > 0
        && client.history().purchases().getFirst().equals(first.call())
        && ask(new ReadOrder(first.order().number() - 1), ANYTHING).reply().succeeded()) {
      store.traits().notes.add(GradedStore.OLD_ORDERS);
    }
  }

  /**
   * Returns the last of the products that can still be bought.
   *
   * <p>{@link #buySequentially} avoids this product. Its cached stock is therefore still correct,
   * even in a store that never invalidates its cache. Such a store then fails only the stage {@code
   * cache}, and not also the stages that read this product.
   */
  private String lastProduct() {
    return (budget.units() > 0 ? budget.products() : List.copyOf(stock.keySet())).getLast();
  }

  private void requireRefusals(String product, List<Long> quantities) throws InterruptedException {
    long left = left(product);
    for (long quantity : quantities) {
      ask(new Buy(product, quantity), REFUSAL);
      ask(new ReadProduct(product), SUCCESS);
    }
    // A refused purchase may wrongly have changed the stock, while the cache still shows the old
    // value. So make a valid purchase, which should invalidate the cache, and read the stock again.
    // This read uses ANYTHING, so that the checker ignores it. If it shows the old value, the cache
    // is stale, which only the stage "cache" should report. If it shows a new value, repeat the
    // read with SUCCESS, so that the checker verifies that value.
    for (Buy buy : budget.take(1, List.of(product))) {
      ask(buy, SUCCESS);
      if (ask(new ReadProduct(product), ANYTHING).reply() instanceof ShopReply.InStock shown
          && shown.quantity() != left) {
        ask(new ReadProduct(product), SUCCESS);
      }
    }
  }

  private void cache() throws InterruptedException {
    for (String product : budget.products()) {
      for (Buy buy : budget.take(2, List.of(product))) {
        ask(new ReadProduct(product), SUCCESS);
        ask(buy, SUCCESS);
        ask(new ReadProduct(product), SUCCESS);
      }
    }
  }

  private void killAndRestart(Node replica) throws IOException, InterruptedException {
    buy(1, SUCCESS);
    client.add(new Kill(client.now(), replica.name()));
    store.nodes().crash(replica);
    buy(3, SUCCESS);
    readOrders();
    store.nodes().kill(List.of(replica));
    store.restart(List.of(replica), replica.name());
    store.awaitCatchUp();
    buy(3, SUCCESS);
    readOrders();
    // Place one more order and do not read it. No cache then contains it when the grader later
    // kills the other replicas and queries the restarted replica alone.
    buy(1, SUCCESS);
    comparison = store.compareReplicas();
  }

  private void race() throws InterruptedException {
    // Use only two products, because concurrent purchases conflict only if they are for the same
    // product.
    List<String> few = budget.products().stream().limit(2).toList();
    rush(budget.take(Math.min(80, budget.purchasesPerRound(2)), few));
    int failures = client.history().failures().size();
    if (failures > 0) {
      store
          .traits()
          .notes
          .add(
              "In the stage race, %d purchases failed although their stock was there."
                  .formatted(failures));
    }
    for (String product : List.copyOf(stock.keySet()).reversed().stream().limit(5).toList()) {
      long left = left(product);
      if (left >= 3 && isCertain(product)) {
        Buy half = new Buy(product, left / 2 + 1);
        rush(Collections.nCopies(CLIENTS, half));
        // A store is allowed to refuse all of these conflicting purchases. If it did, it must
        // accept the same purchase when a single client sends it.
        if (left(product) == left && isCertain(product)) {
          ask(half, SUCCESS);
        }
        budget.limit(product, Math.min(left(product), left - half.quantity()) - 1);
      }
    }
    store.awaitSale(budget);
    var _ = store.await(ordersAndStock());
  }

  private void rush(List<Buy> purchases) throws InterruptedException {
    long begin = client.now();
    buyTogether(purchases, _ -> {});
    requireAnswer(begin);
  }

  /**
   * Checks that the store does not hang after concurrent purchases. Those purchases are allowed to
   * time out. If one of them timed out, this method sends one more purchase on its own, and ends
   * the stage if that purchase times out too.
   *
   * @param since the time at which the concurrent purchases began; earlier timeouts are ignored
   */
  private void requireAnswer(long since) throws InterruptedException {
    for (Call call : client.history().failures()) {
      if (call.begin() >= since && call.reply().timedOut() && call.request() instanceof Buy buy) {
        Call alone = client.ask(new Buy(buy.name(), 1), ANYTHING);
        if (alone.reply().timedOut()) {
          throw new StageOver(new StageChecker(client.history()).failed(alone));
        }
        return;
      }
    }
  }

  private boolean isCertain(String product) {
    StageHistory history = client.history();
    return history.purchasesOf(product).stream().noneMatch(history::isUnknown);
  }

  /**
   * Kills and restarts one replica after another while clients are buying. The leader is killed
   * both first and last, because its crash can lose the most data.
   */
  private void crash() throws IOException, InterruptedException {
    List<Node> victims = new ArrayList<>(store.file().replicas());
    Node leader = victims.removeLast();
    Collections.shuffle(victims, random);
    victims.addFirst(leader);
    victims.add(leader);
    int perRound = Math.clamp(budget.purchasesPerRound(victims.size() + 1), 3, 60);
    for (Node victim : victims) {
      comparison = null;
      List<Buy> rush = budget.take(perRound - perRound / 4);
      int killAt = rush.size() / 3 + random.nextInt(1 + rush.size() / 3);
      long begin = client.now();
      AtomicBoolean killed = new AtomicBoolean();
      buyTogether(
          rush,
          index -> {
            if (index == killAt) {
              client.add(new Kill(client.now(), victim.name()));
              store.nodes().killWithoutWaiting(victim);
              killed.set(true);
            }
          });
      if (killed.get()) {
        store.nodes().kill(List.of(victim));
      } else {
        requireAnswer(begin);
        store.kill(List.of(victim), victim.name());
      }
      restartWhileBuying(victim, budget.take(perRound / 4));
      store.awaitCatchUp();
      store.awaitSale(budget);
      comparison = store.compareReplicas();
      if (!comparison.findings().isEmpty()) {
        // The comparison has already given the store the whole wait limit to recover. So read the
        // orders and the stock only once more, to record any further faults.
        var _ = ordersAndStock().holds();
        return;
      }
      if (!store.await(ordersAndStock())) {
        return;
      }
    }
  }

  /**
   * Restarts a replica while one client sends the given purchases. The pauses between the purchases
   * grow exponentially, so that a few purchases cover both a fast and a slow start.
   */
  private void restartWhileBuying(Node victim, List<Buy> purchases)
      throws IOException, InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    try (ExecutorService buyer = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ =
          buyer.submit(() -> {
            for (int i = 0; i < purchases.size() && started.getCount() > 0; i++) {
              ask(purchases.get(i), TRUTH);
              var _ = started.await((long) (10 * Math.pow(1.4, i)), MILLISECONDS);
            }
            return null;
          });
      try {
        store.restart(List.of(victim), victim.name());
      } catch (InterruptedException e) {
        buyer.shutdownNow();
        throw e;
      } finally {
        started.countDown();
      }
    }
  }

  private void restart() throws IOException, InterruptedException {
    buy(2, TRUTH);
    store.kill(store.file().nodes(), Kill.EVERY_NODE);
    store.restart(store.file().nodes(), Kill.EVERY_NODE);
    store.awaitCatchUp();
    boolean kept = store.await(ordersAndStock());
    store.awaitSale(budget);
    buy(3, TRUTH);
    if (kept) {
      var _ = store.await(ordersAndStock());
    }
  }

  /**
   * Returns the expected stock of a product: its initial stock minus the units of all acknowledged
   * purchases.
   */
  private long left(String product) {
    return stock.getOrDefault(product, 0L)
        - client.history().sales().stream()
            .filter(sale -> sale.order().name().equals(product))
            .mapToLong(sale -> sale.order().quantity())
            .sum();
  }

  /**
   * Sends a request, and ends the stage if the request times out. If the stage went on, each
   * further request to a hanging store would wait for the whole time limit. A timeout does not end
   * the stage if {@code expected} is {@code TRUTH}, which means that the request is allowed to
   * fail.
   */
  private Call ask(ShopRequest request, Expected expected) throws InterruptedException {
    Call call = client.ask(request, expected);
    if (call.reply().timedOut() && expected != TRUTH) {
      throw new StageOver();
    }
    return call;
  }

  private void buy(int count, Expected expected) throws InterruptedException {
    for (Buy buy : budget.take(count)) {
      ask(buy, expected);
    }
  }

  /**
   * Sends the purchases from several concurrent clients, which all start at the same time. The
   * clients stop after twice the wait limit, even if purchases remain, in case the store keeps
   * getting slower.
   *
   * @param before receives the index of each purchase just before it is sent
   */
  private void buyTogether(List<Buy> purchases, IntConsumer before) throws InterruptedException {
    CountDownLatch ready = new CountDownLatch(CLIENTS);
    AtomicInteger next = new AtomicInteger();
    Deadline end = Deadline.in(store.waitLimit().multipliedBy(2));
    ParallelTasks.forEach(
        IntStream.range(0, CLIENTS).boxed().toList(),
        number -> {
          ready.countDown();
          ready.await();
          for (int i = next.getAndIncrement(); i < purchases.size(); i = next.getAndIncrement()) {
            before.accept(i);
            if (ask(purchases.get(i), TRUTH).reply().timedOut() || end.passed()) {
              break;
            }
          }
          return number;
        });
  }

  private void readOrders() throws InterruptedException {
    for (ShopRequest read : orderReads()) {
      ask(read, SUCCESS);
    }
  }

  private Set<ShopRequest> orderReads() {
    Set<ShopRequest> reads = new LinkedHashSet<>();
    client.history().sales().forEach(sale -> reads.add(new ReadOrder(sale.order().number())));
    return reads;
  }

  /**
   * Returns a condition that reads the orders and the stock, and holds if {@link StageChecker} then
   * finds no fault. Each evaluation of the condition reads the stock of all products. It skips the
   * orders that the store has returned in an earlier evaluation.
   */
  private GradedStore.Probe ordersAndStock() {
    Set<ShopRequest> open = orderReads();
    stock.keySet().forEach(product -> open.add(new ReadProduct(product)));
    return () -> {
      for (ShopRequest read : List.copyOf(open)) {
        ShopReply reply = ask(read, TRUTH).reply();
        if (reply instanceof ShopReply.Found) {
          open.remove(read);
        } else if (reply.timedOut()) {
          return false;
        }
      }
      return new StageChecker(client.history()).findings().isEmpty();
    };
  }
}
