package toystore.lab.grade.judge;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import toystore.lab.grade.judge.ShopRequest.ReadOrder;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Kill;
import toystore.lab.grade.judge.StageEvent.Return;
import toystore.lab.grade.judge.StageHistory.Sale;

/**
 * Checks the order queries that the grader has sent since its last kill of a node, while only some
 * replicas are still running. The store is allowed to be unavailable in this situation, and its
 * errors for "not found" and "unavailable" can look alike.
 *
 * <p>So an order is reported as missing only with evidence that the store was available both before
 * and after the failed query. The evidence is a successful purchase, or a successful query of an
 * older order.
 *
 * @param sales the acknowledged sales whose orders the grader has queried
 * @param left the replicas that are still running. The last one is expected to be the leader
 */
public record SurvivorReads(StageHistory history, List<Sale> sales, List<String> left) {
  public boolean allOrdersReturned() {
    return sales.stream().allMatch(this::isShown);
  }

  public boolean anyOrderReturned() {
    return sales.stream().anyMatch(this::isShown);
  }

  public List<GradeFinding> wrongOrders() {
    return GradeFinding.firstOf(sales.stream().flatMap(this::wrong)).toList();
  }

  private Stream<GradeFinding> wrong(Sale sale) {
    List<Call> sameNumber =
        newSales()
            .filter(other -> other.order().number() == sale.order().number())
            .map(Sale::call)
            .toList();
    return reads(sale)
        .filter(read -> read.reply().succeeded() && StageChecker.contradicts(read, sale, true))
        .limit(1)
        .map(read -> finding(sale, read, sameNumber.stream()));
  }

  public List<GradeFinding> missingOrders() {
    return GradeFinding.firstOf(
            sales.stream().filter(sale -> !isShown(sale)).flatMap(sale -> missing(sale).stream()))
        .toList();
  }

  /**
   * Returns a finding if a query of this sale's order failed although the replicas were available.
   * One successful request before the query and one after it must show that they were available.
   *
   * <p>A successful purchase always shows this, because a cache cannot answer a purchase. A
   * successful query of an older order could have been answered by a cache in the front end, so it
   * counts only if a cache can be ruled out.
   *
   * <p>A cache is ruled out if the grader has read this sale's order before the kill, which would
   * have put that order into the cache too. The grader assumes that a cache drops older orders
   * first. So a cache that still had the older order would also have answered the query for this
   * sale's order, but that query failed.
   */
  private Optional<GradeFinding> missing(Sale sale) {
    Stream<Call> earlier =
        sales.stream()
            .filter(other -> other.call().end() < sale.call().end() && mayBeCached(sale))
            .flatMap(this::reads)
            .filter(read -> read.reply().succeeded());
    List<Call> witnesses = Stream.concat(earlier, newSales().map(Sale::call)).toList();
    long first = witnesses.stream().mapToLong(Call::end).min().orElse(Long.MAX_VALUE);
    return reads(sale).toList().reversed().stream()
        .filter(read -> read.begin() >= first)
        .flatMap(read ->
            witnesses.stream()
                .filter(witness -> witness.begin() >= read.end())
                .limit(1)
                .map(witness -> finding(sale, read, Stream.of(witness))))
        .findFirst();
  }

  private GradeFinding finding(Sale sale, Call read, Stream<Call> witness) {
    Stream<StageEvent> steps =
        history.events().stream().filter(each -> each instanceof Kill || each instanceof Return);
    return GradeFinding.of(
        "%s when only %s %s left."
            .formatted(
                StageChecker.loss(sale, read),
                String.join(" and ", left),
                left.size() == 1 ? "was" : "were"),
        history.whyMissing(sale.call(), left.getLast()),
        Stream.concat(steps, Stream.concat(Stream.of(sale.call(), read), witness)));
  }

  private Stream<Sale> newSales() {
    long since = since();
    return history.sales().stream().filter(sale -> sale.call().begin() >= since);
  }

  private boolean isShown(Sale sale) {
    return reads(sale).anyMatch(read -> read.reply().succeeded());
  }

  private boolean mayBeCached(Sale sale) {
    return queries(sale).anyMatch(read -> read.begin() < since() && read.reply().succeeded());
  }

  private Stream<Call> reads(Sale sale) {
    long since = since();
    return queries(sale).filter(read -> read.begin() >= since);
  }

  private Stream<Call> queries(Sale sale) {
    ShopRequest query = new ReadOrder(sale.order().number());
    return history.all(Call.class).filter(call -> call.request().equals(query));
  }

  private long since() {
    return history.lastKill(Long.MAX_VALUE).orElseThrow().begin();
  }
}
