package toystore.toyctl.cluster.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;
import toystore.toyctl.cluster.TextTable;

/**
 * Compares one page of orders across several replicas.
 *
 * @param numbers the numbers of the orders to show
 */
public record SideBySide(List<ReplicaOrders> replicas, List<Long> numbers) {
  /**
   * One order as one replica stores it.
   *
   * @param state "present", "missing", "archived", or "differs" if the replicas store different
   *     orders under this number
   */
  public record Cell(
      long number,
      String replica,
      String state,
      @Nullable String name,
      @Nullable Integer quantity) {
    private String text() {
      return name == null
          ? state
          : quantity + " " + name + (state.equals(DIFFERS) ? " (differs)" : "");
    }
  }

  private static final String DIFFERS = "differs";

  /**
   * Creates a comparison of the lowest {@code limit} order numbers that occur in the page of any
   * replica.
   *
   * @param limit the size of the pages that were read
   */
  public static SideBySide of(List<ReplicaOrders> replicas, int limit) {
    return new SideBySide(
        replicas,
        replicas.stream()
            .flatMap(replica -> replica.orders().page().stream())
            .map(LoggedOrder::number)
            .distinct()
            .sorted()
            .limit(limit)
            .toList());
  }

  /** Returns the largest number of orders that any of the replicas has. */
  public long count() {
    return replicas.stream().mapToLong(replica -> replica.orders().count()).max().orElse(0);
  }

  public List<Cell> cells() {
    return numbers.stream().flatMap(number -> row(number).stream()).toList();
  }

  private List<Cell> row(long number) {
    String state = differs(number) ? DIFFERS : "present";
    List<Cell> cells = new ArrayList<>();
    for (ReplicaOrders replica : replicas) {
      LoggedOrder order = replica.order(number);
      String lack = number < replica.orders().archived() ? "archived" : "missing";
      cells.add(
          order == null
              ? new Cell(number, replica.replica(), lack, null, null)
              : new Cell(number, replica.replica(), state, order.name(), order.quantity()));
    }
    return cells;
  }

  private boolean differs(long number) {
    return replicas.stream()
            .map(replica -> replica.order(number))
            .filter(Objects::nonNull)
            .distinct()
            .count()
        > 1;
  }

  /** Whether two replicas have different orders under one of the shown numbers. */
  public boolean hasDifference() {
    return numbers.stream().anyMatch(this::differs);
  }

  /**
   * Returns a table with a column for each replica. Below the table, one sentence for each replica
   * gives its total number of orders and the orders that it lacks.
   */
  public String text() {
    TextTable table =
        new TextTable(
            Stream.concat(Stream.of("NUMBER"), replicas.stream().map(ReplicaOrders::replica))
                .toArray(String[]::new));
    for (long number : numbers) {
      table.row(Stream.concat(Stream.of(number), row(number).stream().map(Cell::text)).toArray());
    }
    return table.render()
        + replicas.stream().map(this::summary).collect(Collectors.joining("\n", "\n\n", ""));
  }

  private String summary(ReplicaOrders replica) {
    long first = replica.orders().count();
    long last = count() - 1;
    return replica.summary()
        + (first > last
            ? ""
            : first == last
                ? "; it lacks order " + first
                : "; it lacks orders " + first + " to " + last);
  }
}
