package toystore.lab.grade.judge;

import static toystore.lab.grade.judge.UsualCause.NEVER_COPIED;
import static toystore.lab.grade.judge.UsualCause.NOT_COPIED;
import static toystore.lab.grade.judge.UsualCause.NO_CATCH_UP;
import static toystore.lab.grade.judge.UsualCause.UNKNOWN;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.lab.grade.judge.StageHistory.Sale;

/**
 * The result of comparing the orders that the replicas of a graded store have stored. All replicas
 * must have the same orders, and each acknowledged order exactly once.
 *
 * @param findings the violations of these rules among the replicas whose orders could be read
 * @param compared the replicas whose orders could be read
 * @param unread for each remaining replica, the reason why its orders could not be read
 * @param differ whether the replicas differ from each other, and not only from the acknowledged
 *     orders
 * @param mostOrders the largest number of orders on any replica
 * @param hasOldDifferences whether the replicas differed in orders that existed before the test
 *     stage
 */
public record RecordComparison(
    List<GradeFinding> findings,
    Set<String> compared,
    List<String> unread,
    boolean differ,
    int mostOrders,
    boolean hasOldDifferences) {
  /**
   * A snapshot of the stored orders of the replicas, as unparsed text.
   *
   * @param texts by replica name, the content of the replica's order file or the output of the
   *     command that prints its orders. A missing file gives an empty text
   * @param problems by replica name, the reason why the orders could not be read or the message
   *     that the file is missing
   */
  public record Records(Map<String, String> texts, Map<String, String> problems) {}

  public boolean agrees() {
    return findings.isEmpty() && unread.isEmpty();
  }

  /**
   * Removes a suspected cause that this comparison disproves. If the finding blames faulty
   * replication although all replicas have all orders, returns the finding without a cause. Returns
   * any other finding unchanged.
   */
  public GradeFinding review(GradeFinding finding) {
    return agrees() && Stream.of(NOT_COPIED, NEVER_COPIED, NO_CATCH_UP).anyMatch(finding::hasCause)
        ? new GradeFinding(finding.sentence(), finding.evidence(), "", "", finding.more())
        : finding;
  }

  /**
   * Compares the stored orders of the replicas with each other and with the acknowledged sales.
   *
   * @param before snapshots taken before any node was killed. If the replicas already differ about
   *     an order in these snapshots, no kill is blamed for that difference. The difference is
   *     reported only if a client placed the order in this stage
   */
  public static RecordComparison of(Records now, List<Records> before, StageHistory history) {
    Map<ShopOrder, Sale> sales = new LinkedHashMap<>();
    history.sales().forEach(sale -> sales.putIfAbsent(sale.order().comparable(), sale));
    Map<String, List<Map<String, String>>> rows = new LinkedHashMap<>();
    now.texts.forEach((replica, text) -> rows.put(replica, RecordLayout.rows(text)));
    Optional<RecordLayout> layout = RecordLayout.learn(rows.values(), sales.keySet());

    Map<String, Map<ShopOrder, Integer>> counts = new LinkedHashMap<>();
    Map<String, String> unread = new LinkedHashMap<>(now.problems);
    List<String> absent = new ArrayList<>();
    rows.forEach((replica, own) -> {
      layout
          .flatMap(known -> countIfReadable(known, own, sales))
          .ifPresent(count -> counts.put(replica, count));
      if (counts.containsKey(replica)) {
        Optional.ofNullable(unread.remove(replica)).ifPresent(absent::add);
      } else {
        unread.putIfAbsent(
            replica,
            layout.isPresent()
                ? "some records of " + replica + " are not readable"
                : replica + " lacks most acknowledged orders, or has them in an unreadable form");
      }
    });
    Set<ShopOrder> old =
        layout.stream()
            .flatMap(known -> before.stream().flatMap(each -> differing(known, each)))
            .collect(Collectors.toSet());
    List<ShopOrder> judged =
        Stream.concat(
                sales.keySet().stream(),
                counts.values().stream().flatMap(count -> count.keySet().stream()))
            .distinct()
            .filter(order -> sales.containsKey(order) || !old.contains(order))
            .sorted(
                Comparator.comparing((ShopOrder order) -> !sales.containsKey(order))
                    .thenComparingLong(ShopOrder::number))
            .toList();
    Stream<GradeFinding> differences =
        judged.stream()
            .flatMap(order ->
                difference(
                    order,
                    Optional.ofNullable(sales.get(order)),
                    counts,
                    old.contains(order),
                    history)
                    .stream());
    return new RecordComparison(
        GradeFinding.firstOf(differences.map(finding -> finding.with(absent))).toList(),
        counts.keySet(),
        List.copyOf(unread.values()),
        judged.stream().anyMatch(order -> differs(counts.values(), order)),
        counts.values().stream().mapToInt(Map::size).max().orElse(0),
        !sales.keySet().containsAll(old));
  }

  /** Returns the orders that occur more often on one replica than on another. */
  private static Stream<ShopOrder> differing(RecordLayout layout, Records records) {
    List<Map<ShopOrder, Integer>> counts =
        records.texts.values().stream().map(text -> layout.count(RecordLayout.rows(text))).toList();
    return counts.stream()
        .flatMap(count -> count.keySet().stream())
        .filter(order -> differs(counts, order));
  }

  private static boolean differs(Collection<Map<ShopOrder, Integer>> counts, ShopOrder order) {
    return counts.stream().map(count -> count.get(order)).distinct().count() > 1;
  }

  /**
   * Counts how often each order occurs in the rows of one replica's file, or returns empty if the
   * count is unreliable. It is unreliable if an acknowledged order seems to be missing, but the
   * order's product name appears in a row that cannot be parsed. That row may contain the order.
   */
  private static Optional<Map<ShopOrder, Integer>> countIfReadable(
      RecordLayout layout, List<Map<String, String>> rows, Map<ShopOrder, Sale> sales) {
    Map<ShopOrder, Integer> count = layout.count(rows);
    String rest =
        rows.stream()
            .filter(row -> layout.read(row) == null)
            .flatMap(row -> row.values().stream())
            .collect(Collectors.joining(" "))
            .toLowerCase(Locale.ROOT);
    return sales.keySet().stream()
            .anyMatch(order -> !count.containsKey(order) && rest.contains(order.name()))
        ? Optional.empty()
        : Optional.of(count);
  }

  private static Optional<GradeFinding> difference(
      ShopOrder order,
      Optional<Sale> sale,
      Map<String, Map<ShopOrder, Integer>> counts,
      boolean beforeKills,
      StageHistory history) {
    Map<Integer, String> replicas = new LinkedHashMap<>();
    counts.forEach((replica, count) ->
        replicas.merge(count.getOrDefault(order, 0), replica, (a, b) -> a + " and " + b));
    if (replicas.isEmpty()
        || (replicas.size() == 1 && (sale.isEmpty() || replicas.containsKey(1)))) {
      return Optional.empty();
    }
    String where =
        replicas.entrySet().stream()
            .map(each -> times(each.getKey()) + " on " + each.getValue())
            .collect(Collectors.joining(", and "));
    UsualCause cause = UNKNOWN;
    for (var each : counts.entrySet()) {
      if (sale.isPresent() && replicas.size() > 1 && !each.getValue().containsKey(order)) {
        cause = beforeKills ? NEVER_COPIED : history.whyMissing(sale.get().call(), each.getKey());
      }
    }
    boolean equallyMany = counts.values().stream().map(Map::size).distinct().count() == 1;
    return Optional.of(
        GradeFinding.of(
            "%s %s, and is %s."
                .formatted(
                    asBought(order, history).inWords(),
                    sale.isPresent() ? "was acknowledged" : "was not acknowledged in this stage",
                    where),
            // If all replicas have equally many orders, the replica that seems to lack this order
            // may have stored it under a different order number. So do not claim that the order was
            // never copied.
            cause == NEVER_COPIED && equallyMany ? UNKNOWN : cause,
            history.withKill(beforeKills ? 0 : Long.MAX_VALUE, sale.map(Sale::call).stream())));
  }

  /**
   * Returns the order with its product name in the capitalization that the clients used when they
   * bought it.
   */
  private static ShopOrder asBought(ShopOrder order, StageHistory history) {
    return history.sales().stream()
        .map(sale -> new ShopOrder(order.number(), sale.order().name(), order.quantity()))
        .filter(named -> named.comparable().equals(order))
        .findFirst()
        .orElse(order);
  }

  private static String times(int count) {
    return count == 0 ? "missing" : count == 1 ? "stored" : "stored " + count + " times";
  }
}
