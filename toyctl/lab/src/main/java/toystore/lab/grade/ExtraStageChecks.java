package toystore.lab.grade;

import static toystore.lab.grade.judge.StageEvent.Expected.ANYTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import toystore.internal.time.Deadline;
import toystore.lab.grade.judge.AnswerField;
import toystore.lab.grade.judge.Dialects;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.ShopReply;
import toystore.lab.grade.judge.ShopRequest;
import toystore.lab.grade.judge.ShopRequest.Buy;
import toystore.lab.grade.judge.ShopRequest.ReadOrder;
import toystore.lab.grade.judge.ShopRequest.ReadProduct;
import toystore.lab.grade.judge.StageHistory.Sale;
import toystore.lab.grade.judge.SurvivorReads;
import toystore.lab.grade.nodes.StoreFile.Node;
import toystore.toyctl.cluster.TextTable;

/**
 * Extra checks at the end of a grading stage, which demand more of a store than the students'
 * assignment does. They run after the stage's regular requests have been judged. So the store is
 * not blamed if these checks make a request fail or a node exit.
 */
record ExtraStageChecks(GradedStore store) {
  private static final Duration CATALOG_PAUSE = Duration.ofMillis(450);
  private static final Duration POLL = Duration.ofMillis(500);

  /**
   * The result of querying the orders from the surviving replicas after the other replicas were
   * killed.
   *
   * @param findings the wrong or missing orders
   * @param allOrdersReturned whether the store returned every order that was queried
   */
  record Survivors(List<GradeFinding> findings, boolean allOrdersReturned) {}

  /**
   * Sends a product query, a purchase and an order query, and guesses the JSON Pointer of each
   * field that is not where the grader expects it. Returns the lines that would declare these
   * pointers in the store's YAML file, or an empty list if there is nothing new to declare.
   */
  List<String> suggestFields() throws InterruptedException {
    Map<AnswerField, String> fields = new EnumMap<>(AnswerField.class);
    fields.putAll(store.file().fields());
    ShopClient client =
        new ShopClient(
            store.file(),
            store.traits(),
            new Dialects(fields, _ -> {}, fields::put),
            store.shortWait());
    for (String name : store.products()) {
      if (askAndFit(client, new ReadProduct(name)) instanceof ShopReply.InStock in
          && in.quantity() > 0) {
        if (askAndFit(client, new Buy(name, 1)) instanceof ShopReply.Placed(long number)) {
          var _ = askAndFit(client, new ReadOrder(number));
        }
        break;
      }
    }
    if (fields.equals(store.file().fields())) {
      return List.of();
    }
    List<String> lines =
        new ArrayList<>(
            List.of("These lines in the store's file would fit its answers:", "fields:"));
    fields.forEach((field, pointer) ->
        lines.add("  " + field.key() + ": " + TextTable.printable(ShopClient.json(pointer))));
    return Collections.unmodifiableList(lines);
  }

  private static ShopReply askAndFit(ShopClient client, ShopRequest request)
      throws InterruptedException {
    ShopReply reply = client.ask(request, ANYTHING).reply();
    return reply instanceof ShopReply.Unreadable ? client.ask(request, ANYTHING).reply() : reply;
  }

  /**
   * Tests whether the front end has a cache, by repeating a product query while the catalog is
   * paused. Returns the result as a remark for the report.
   */
  String lookForCache(String product) throws IOException, InterruptedException {
    List<Node> catalogs = store.file().nodes().stream().filter(Node::isCatalog).toList();
    if (catalogs.isEmpty()
        || catalogs.stream().anyMatch(node -> node.port() == store.file().port())) {
      return "no cache was looked for, because no catalog runs apart from the front end";
    }
    ShopClient client = store.client();
    ShopRequest query = new ReadProduct(product);
    var _ = client.ask(query, ANYTHING);
    for (Node catalog : catalogs) {
      store.nodes().setPaused(catalog, true);
    }
    boolean answered = client.ask(query, ANYTHING, CATALOG_PAUSE).reply().succeeded();
    for (Node catalog : catalogs) {
      store.nodes().setPaused(catalog, false);
    }
    return answered ? "a cache was seen" : "no cache was seen";
  }

  /**
   * Checks that a restarted replica has all acknowledged orders. Kills the other replicas one by
   * one, from the highest id down, and then queries the orders through the front end. Only the
   * restarted replica is left to answer.
   *
   * <p>After each kill, the remaining replica with the highest id is expected to lead. This method
   * also queries the orders while each of these interim leaders is in charge, unless that replica
   * is in {@code compared}.
   *
   * @param restarted the replica that the stage has killed and restarted
   * @param compared the replicas whose stored orders the grader has already read and found complete
   */
  Survivors askAlone(Node restarted, Set<String> compared) throws InterruptedException {
    List<String> left = new ArrayList<>(store.file().replicas().stream().map(Node::name).toList());
    List<Sale> sales = store.client().history().sales();
    for (Node victim : store.file().replicas().reversed()) {
      if (!victim.equals(restarted)) {
        store.kill(List.of(victim), victim.name());
        left.remove(victim.name());
        if (!left.getLast().equals(restarted.name()) && !compared.contains(left.getLast())) {
          // Leave out the last order, so that it stays out of the store's caches. The final query
          // for that order must then be answered by the restarted replica.
          Survivors others = readOrders(sales.subList(0, sales.size() - 1), left, false);
          if (!others.findings.isEmpty()) {
            return others;
          }
        }
      }
    }
    return readOrders(sales, left, compared.contains(restarted.name()));
  }

  /**
   * Queries the orders of the given sales repeatedly, until the store has returned all of them or
   * has returned a wrong order. If the store has returned only some of the orders when the time is
   * up, this method queries them one last time.
   *
   * @param left the replicas that are still running
   * @param known whether the grader has already found these orders in the stored data of the
   *     replica that must answer. If so, this method gives up after a sixth of the wait limit,
   *     unless the store has returned at least one order by then. This saves time with a store that
   *     needs a majority of its replicas, because that store returns no order however long the
   *     grader waits
   */
  private Survivors readOrders(List<Sale> sales, List<String> left, boolean known)
      throws InterruptedException {
    ShopClient client = store.client();
    Deadline whole = Deadline.in(store.waitLimit());
    Deadline deadline = known ? Deadline.in(store.shortWait()) : whole;
    while (true) {
      boolean last = deadline.passed();
      for (Sale sale : sales) {
        Duration limit = last ? store.shortWait() : deadline.timeLimit();
        ShopReply reply = client.ask(new ReadOrder(sale.order().number()), ANYTHING, limit).reply();
        if (reply.succeeded()) {
          deadline = whole;
        } else if (reply.timedOut()) {
          break;
        }
      }
      SurvivorReads reads = new SurvivorReads(client.history(), sales, left);
      if (reads.allOrdersReturned() || !reads.wrongOrders().isEmpty()) {
        return new Survivors(reads.wrongOrders(), reads.allOrdersReturned());
      }
      if (deadline.passed() && (last || !reads.anyOrderReturned())) {
        return new Survivors(reads.missingOrders(), false);
      }
      if (reads.anyOrderReturned()) {
        // Some orders are still missing. They count as lost only if the store is evidently
        // available, so send a purchase to test that. Use a quantity that no earlier order has. If
        // the store reuses the number of a lost order, the new order then cannot be mistaken for
        // the lost one.
        Buy buy = new Buy(sales.getFirst().order().name(), StockBudget.MOST_UNITS + 1);
        var _ = client.ask(buy, ANYTHING, store.shortWait());
      }
      deadline.pause(reads.anyOrderReturned() ? store.shortWait().dividedBy(2) : POLL);
    }
  }
}
