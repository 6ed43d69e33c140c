package toystore.lab.grade;

import static java.util.Objects.requireNonNull;
import static toystore.lab.grade.judge.StageEvent.Expected.ANYTHING;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import toystore.internal.time.Deadline;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.RecordComparison.Records;
import toystore.lab.grade.judge.ShopReply;
import toystore.lab.grade.judge.ShopRequest.ReadOrder;
import toystore.lab.grade.judge.ShopRequest.ReadProduct;
import toystore.lab.grade.judge.StageChecker;
import toystore.lab.grade.judge.StageEvent;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.UsualCause;
import toystore.lab.grade.nodes.GradedNodes;
import toystore.lab.grade.nodes.GradedNodes.Trouble;
import toystore.lab.grade.nodes.StoreFile;
import toystore.lab.grade.nodes.StoreFile.Node;
import toystore.toyctl.cluster.ParallelTasks;

/**
 * The store under test during one stage of {@code toyctl grade}. This class starts, kills and
 * restarts the store's nodes, and waits for the store to become ready. Slowness alone must not make
 * a store fail a stage, so the grader repeats a failed check until the wait limit has passed.
 *
 * @param waitLimit the wait limit (option {@code --wait}): the longest time to wait for one answer,
 *     or for the store to become ready
 * @param atStart a list to which this class adds two snapshots of the replicas' stored orders. The
 *     first is taken before the nodes start, and the second after the first successful purchase
 */
record GradedStore(
    StoreFile file,
    GradedNodes nodes,
    ShopClient client,
    GradedStoreTraits traits,
    Duration waitLimit,
    List<Records> atStart) {
  static final String OLD_ORDERS = "The store began with old orders.";

  private static final List<String> TEN_TOYS =
      List.of("Tux Whale Fox Python Barbie Lego Monopoly Frisbee Marbles Giraffe".split(" "));
  private static final Duration POLL = Duration.ofMillis(200);

  /**
   * The pauses before the retries in {@link #awaitSale}, as divisors of the wait limit. For
   * example, 32 means a pause of 1/32 of the limit. The pauses add up to the whole limit.
   */
  private static final List<Integer> RETRY_PAUSE_DIVISORS = List.of(32, 32, 16, 8, 4, 2);

  /** Thrown to end a stage early when its remaining steps could reveal nothing more. */
  static final class StageOver extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * The faults that ended the stage. Empty if {@link StageChecker} will find them in the recorded
     * requests anyway.
     */
    final transient List<GradeFinding> findings;

    StageOver(GradeFinding... findings) {
      this.findings = List.of(findings);
    }
  }

  /** A condition that is checked by sending requests to the store. */
  interface Probe {
    boolean holds() throws InterruptedException;
  }

  /**
   * Checks the condition repeatedly and returns true as soon as it holds. After the wait limit has
   * passed or a node has exited, checks it one last time and returns that result.
   */
  boolean await(Probe condition) throws InterruptedException {
    return await(Deadline.in(waitLimit), condition);
  }

  private boolean await(Deadline deadline, Probe condition) throws InterruptedException {
    for (int tries = 1; ; tries++) {
      boolean last = deadline.passed() || nodes.ended().isPresent();
      if (condition.holds()) {
        return true;
      }
      if (last) {
        return false;
      }
      deadline.pause(POLL.multipliedBy(Math.min(tries, 10)));
    }
  }

  /**
   * Starts all nodes, waits until the store answers a product query, and returns the stock of each
   * product that could be read.
   */
  Map<String, Long> open() throws IOException, InterruptedException {
    nodes.requireFreePorts();
    atStart.add(records(file.replicas().stream().filter(node -> node.orders() != null).toList()));
    for (Node node : file.nodes()) {
      Optional<Trouble> trouble = nodes.start(node);
      if (trouble.isPresent()) {
        throw trouble.get().error();
      }
    }
    List<String> names = products();
    Map<String, Call> reads = new LinkedHashMap<>();
    if (!await(() -> readAny(names, reads))) {
      Call read =
          reads.values().stream()
              .filter(each -> each.reply().timedOut())
              .findFirst()
              .orElse(reads.values().iterator().next());
      String problem =
          read.reply().timedOut()
              ? "takes the query of a product, but does not answer it: "
              : "serves no product, so check 'url', 'routes' and 'products': ";
      throw nodes.ended().orElseGet(() -> nodes.atFrontEnd(problem + read.what())).error();
    }
    Map<String, Long> stock = new LinkedHashMap<>();
    Call unreadable = null;
    for (String name : names) {
      // Read every product again, because the earlier reads may have failed only because the store
      // was not ready yet.
      Call read = client.ask(new ReadProduct(name), ANYTHING);
      if (read.reply() instanceof ShopReply.InStock found) {
        stock.put(name, found.quantity());
      } else if (unreadable == null || read.reply() instanceof ShopReply.Unreadable) {
        unreadable = read;
      }
      if (read.reply().timedOut()) {
        break;
      }
    }
    if (unreadable != null) {
      if (stock.isEmpty()) {
        throw new StageOver(new StageChecker(client.history()).failed(unreadable));
      }
      traits.notes.add("Only these products are used: " + String.join(", ", stock.keySet()) + ".");
    }
    return stock;
  }

  List<String> products() {
    return file.products().isEmpty() ? TEN_TOYS : file.products();
  }

  /**
   * Returns whether the store answers product queries. If the store refuses the query for one
   * product, this method tries the next product. An answer that the grader cannot parse is accepted
   * too, because waiting longer would not change its format.
   */
  private boolean readAny(List<String> names, Map<String, Call> reads) throws InterruptedException {
    for (String name : names) {
      Call read = client.ask(new ReadProduct(name), ANYTHING);
      reads.put(name, read);
      if (!(read.reply() instanceof ShopReply.Refused)) {
        return !(read.reply() instanceof ShopReply.Unanswered);
      }
    }
    return false;
  }

  /**
   * Tries to buy until a purchase succeeds, because only a successful purchase shows that the store
   * is ready. Each attempt is a new purchase. If all attempts fail and the store has never accepted
   * a purchase, makes one last attempt with a URL-encoded form instead of JSON.
   */
  void awaitSale(StockBudget budget) throws InterruptedException {
    Call last = null;
    for (int tries = 0; tries <= RETRY_PAUSE_DIVISORS.size(); tries++) {
      if (tries > 0) {
        Thread.sleep(waitLimit.dividedBy(RETRY_PAUSE_DIVISORS.get(tries - 1)));
      }
      if (budget.units() == 0) {
        return;
      }
      last = client.ask(budget.takeOne(), ANYTHING);
      if (last.reply().succeeded()) {
        traits.hasSold = true;
        return;
      }
      if (last.reply().timedOut()
          || last.reply() instanceof ShopReply.Unreadable
          || nodes.ended().isPresent()) {
        throw new StageOver(new StageChecker(client.history()).failed(last));
      }
    }
    if (!traits.hasSold && budget.units() > 0) {
      traits.takesForms = true;
      traits.hasSold = client.ask(budget.takeOne(), ANYTHING).reply().succeeded();
      traits.takesForms = traits.hasSold;
      if (traits.hasSold) {
        traits.notes.add("A purchase as JSON fails, so purchases are sent as forms.");
        return;
      }
    }
    throw new StageOver(new StageChecker(client.history()).failed(requireNonNull(last)));
  }

  /**
   * Waits until a newly started store has replicated its first order to all replicas. Adds a note
   * to the report if the replicas contain orders from before the stage.
   */
  void awaitReplicasAtStart() throws InterruptedException {
    RecordComparison start = awaitAgreement(traits.differsAtStart ? shortWait() : waitLimit, true);
    traits.differsAtStart = !start.findings().isEmpty();
    if (start.mostOrders() > client.history().purchases().size()) {
      traits.notes.add(OLD_ORDERS);
    }
  }

  /** Gives a restarted replica time to catch up before the next purchase. */
  void awaitCatchUp() throws InterruptedException {
    awaitReads();
    var _ = awaitAgreement(shortWait(), false);
  }

  /**
   * Compares the orders of the replicas repeatedly until they agree or the wait limit has passed,
   * and returns the last comparison.
   */
  RecordComparison compareReplicas() throws InterruptedException {
    RecordComparison result = awaitAgreement(waitLimit, false);
    if (result.hasOldDifferences()) {
      traits.notes.add(
          "The replicas' files differ in orders of earlier tests, which are not judged. They can still confuse the store.");
    }
    return result;
  }

  void kill(List<Node> victims, String name) {
    client.add(new StageEvent.Kill(client.now(), name));
    nodes.kill(victims);
  }

  /** Restarts killed nodes. Ends the stage with a finding if a node fails to start. */
  void restart(List<Node> killed, String name) throws IOException, InterruptedException {
    for (Node node : killed) {
      Optional<Trouble> trouble = nodes.start(node);
      if (trouble.isPresent()) {
        throw new StageOver(finding(trouble.get(), " when it is started again"));
      }
    }
    client.add(new StageEvent.Return(client.now(), name));
  }

  static GradeFinding finding(Trouble trouble, String when) {
    return GradeFinding.of(
        trouble.node() + " " + trouble.problem() + when + ".",
        UsualCause.NODE_ENDED,
        trouble.lastLines());
  }

  /**
   * Waits until the store answers queries again. Repeats the most recent successful product query
   * until it succeeds again, and then does the same for the most recent successful order query.
   */
  private void awaitReads() throws InterruptedException {
    for (Class<?> route : List.of(ReadProduct.class, ReadOrder.class)) {
      Optional<Call> read =
          client
              .history()
              .all(Call.class)
              .filter(call -> route.isInstance(call.request()) && call.reply().succeeded())
              .reduce((_, later) -> later);
      if (read.isPresent()) {
        var _ = await(() -> client.ask(read.get().request(), ANYTHING).reply().succeeded());
      }
    }
  }

  /**
   * Compares the orders of the replicas repeatedly until they agree or the limit has passed, and
   * returns the last comparison. If the orders of some replica cannot be read, the grader cannot
   * see when that replica has caught up. This method then sleeps for a fixed time first, and waits
   * only for the readable replicas to agree.
   */
  private RecordComparison awaitAgreement(Duration limit, boolean isStart)
      throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    boolean ordersUnreadable =
        traits.ordersUnreadable || !file.replicas().stream().allMatch(Node::showsOrders);
    if (ordersUnreadable) {
      Thread.sleep(shortWait());
    }
    List<RecordComparison> seen = new ArrayList<>();
    var _ =
        await(
            deadline,
            () -> {
              Records now = records(file.replicas());
              if (isStart) {
                atStart.subList(1, atStart.size()).clear();
                atStart.add(now);
              }
              seen.add(RecordComparison.of(now, atStart, client.history()));
              return ordersUnreadable
                  ? seen.getLast().findings().isEmpty()
                  : seen.getLast().agrees();
            });
    if (limit.equals(waitLimit)) {
      traits.ordersUnreadable = !seen.getLast().unread().isEmpty();
    }
    return seen.getLast();
  }

  /**
   * Returns a sixth of the wait limit. The grader uses this shorter limit when it waits for
   * something that may not happen even in a correct store. For example, it waits for a restarted
   * replica to catch up, but a correct replica may catch up only when it gets its next order.
   */
  Duration shortWait() {
    return waitLimit.dividedBy(6);
  }

  private Records records(List<Node> replicas) throws InterruptedException {
    Map<String, String> texts = new LinkedHashMap<>();
    Map<String, String> problems = new LinkedHashMap<>();
    ParallelTasks.<Node, Object>forEach(
            replicas,
            node -> {
              try {
                return nodes.orders(node, waitLimit);
              } catch (IOException e) {
                return e;
              }
            })
        .forEach((node, result) -> {
          if (result instanceof IOException e) {
            problems.put(node.name(), String.valueOf(e.getMessage()));
            if (e instanceof FileNotFoundException) {
              texts.put(node.name(), "");
            }
          } else {
            texts.put(node.name(), result.toString());
          }
        });
    return new Records(texts, problems);
  }
}
