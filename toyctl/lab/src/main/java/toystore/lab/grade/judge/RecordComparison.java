package toystore.lab.grade.judge;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.lab.grade.judge.StageHistory.Sale;

/**
 * Whether the replicas have the same orders, and each acknowledged one once.
 *
 * @param findings the differences among the replicas that could be read
 * @param unread why each of the other replicas was not compared
 */
public record RecordComparison(List<GradeFinding> findings, List<String> unread) {
  public boolean agrees() {
    return findings.isEmpty() && unread.isEmpty();
  }

  /**
   * Compares the replicas' records with each other, and with the acknowledged sales.
   *
   * @param texts the content of {@code orders} for each replica that has one
   * @param missing why the other replicas have none
   */
  public static RecordComparison of(
      Map<String, String> texts, List<String> missing, StageHistory history) {
    Map<ShopOrder, Sale> sales = new LinkedHashMap<>();
    history.sales().forEach(sale -> sales.putIfAbsent(sale.order().comparable(), sale));
    Map<String, List<Map<String, String>>> rows = new LinkedHashMap<>();
    texts.forEach((replica, text) -> rows.put(replica, RecordLayout.rows(text)));
    Optional<RecordLayout> layout = RecordLayout.learn(rows.values(), sales.keySet());

    Map<String, Map<ShopOrder, Integer>> counts = new LinkedHashMap<>();
    rows.forEach(
        (replica, own) ->
            layout
                .flatMap(known -> countIfReadable(known, own, sales))
                .ifPresent(count -> counts.put(replica, count)));
    Stream<String> unreadable =
        texts.keySet().stream()
            .filter(replica -> !counts.containsKey(replica))
            .map(replica -> "no records of number, name and quantity are readable for " + replica);
    Stream<GradeFinding> differences =
        Stream.concat(
                sales.keySet().stream(),
                counts.values().stream().flatMap(count -> count.keySet().stream()))
            .distinct()
            .sorted(
                Comparator.comparing((ShopOrder order) -> !sales.containsKey(order))
                    .thenComparingLong(ShopOrder::number))
            .flatMap(
                order ->
                    difference(order, Optional.ofNullable(sales.get(order)), counts, history)
                        .stream());
    return new RecordComparison(
        GradeFinding.firstOf(differences).toList(),
        Stream.concat(missing.stream(), unreadable).toList());
  }

  /** An order that seems to be missing may stand in a row that the layout does not fit. */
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
      StageHistory history) {
    Map<Integer, String> replicas = new LinkedHashMap<>();
    counts.forEach(
        (replica, count) ->
            replicas.merge(count.getOrDefault(order, 0), replica, (a, b) -> a + " and " + b));
    if (replicas.isEmpty()
        || (replicas.size() == 1 && (sale.isEmpty() || replicas.containsKey(1)))) {
      return Optional.empty();
    }
    String where =
        replicas.entrySet().stream()
            .map(each -> times(each.getKey()) + " on " + each.getValue())
            .collect(Collectors.joining(", and "));
    return Optional.of(
        GradeFinding.of(
            "%s %s, and is %s."
                .formatted(
                    asBought(order, history).inWords(),
                    sale.isPresent() ? "was acknowledged" : "was not acknowledged in this stage",
                    where),
            UsualCause.NO_CATCH_UP,
            history.withKill(Long.MAX_VALUE, sale.map(Sale::call).stream())));
  }

  /** The order with its product's name in the case that the clients have used. */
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
