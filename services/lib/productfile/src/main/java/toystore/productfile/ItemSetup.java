package toystore.productfile;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.RestockPolicy;

/**
 * Combines and checks the sale setups in the rows of a product file. A <em>sale setup</em> has the
 * pools, sale times, queue and description of a product or pool. In a {@link SetupChange}, a null
 * field means that the field keeps its value.
 */
public final class ItemSetup {
  /**
   * The default setup: no pools, no sale times and no queue. These fields are set explicitly,
   * instead of being null.
   */
  public static final SetupChange PLAIN =
      new SetupChange(List.of(), SetupChange.NO_TIME, SetupChange.NO_TIME, false, 0);

  private ItemSetup() {}

  /**
   * Returns the setup that results if the setups of these rows are applied to {@link #PLAIN} in
   * sequence. The pools, times, queue and pace of the result are never null.
   *
   * @param rows a null element stands for a row that does not exist, and is skipped
   */
  public static SetupChange after(@Nullable Item... rows) {
    SetupChange all = PLAIN;
    for (Item row : rows) {
      SetupChange next = row == null || row.setup() == null ? SetupChange.NONE : row.setup();
      all =
          new SetupChange(
              requireNonNullElse(next.uses(), all.uses()),
              requireNonNullElse(next.opensAtMs(), all.opensAtMs()),
              requireNonNullElse(next.closesAtMs(), all.closesAtMs()),
              requireNonNullElse(next.queue(), all.queue()),
              requireNonNullElse(next.pace(), all.pace()),
              all.described().after(next.described()));
    }
    return all;
  }

  /**
   * Returns the change that turns the setup {@code from} into {@code to}. Fields that are equal in
   * both are null. The order of the pools is ignored.
   */
  public static SetupChange changed(SetupChange from, SetupChange to) {
    // If an evening gets a new start time, include its closing time in the change, even if that
    // time is unchanged. If the change set only the start time, the store could replace the closing
    // time with the default one.
    Long startsAtMs = to.described().startsAtMs();
    boolean movesEvening = startsAtMs != null && !startsAtMs.equals(from.described().startsAtMs());
    return new SetupChange(
        Set.copyOf(uses(from)).equals(Set.copyOf(uses(to))) ? null : to.uses(),
        Objects.equals(from.opensAtMs(), to.opensAtMs()) ? null : to.opensAtMs(),
        Objects.equals(from.closesAtMs(), to.closesAtMs()) && !movesEvening
            ? null
            : to.closesAtMs(),
        Objects.equals(from.queue(), to.queue()) ? null : to.queue(),
        Objects.equals(from.pace(), to.pace()) ? null : to.pace(),
        from.described().changeTo(to.described()));
  }

  /**
   * Returns the row with the default closing time that the store would give its evening, or the
   * unchanged row if no default applies ({@link SetupChange#withDefaultClose}).
   *
   * @param stored the store's current row with this name, or null if the row is new
   */
  public static Item withDefaultClose(Item row, @Nullable Item stored) {
    SetupChange now = after(stored);
    Long closes = Objects.equals(now.closesAtMs(), SetupChange.NO_TIME) ? null : now.closesAtMs();
    SetupChange given = row.setup();
    if (given == null) {
      return row;
    }
    // A seller often edits a file that was exported from the store, and that file contains the
    // stored closing time. If the cell still has that time, the seller has not chosen it. So treat
    // it as not given. If the evening then gets a new start time, its default closing time moves
    // along with it.
    boolean repeatsClose = closes != null && closes.equals(given.closesAtMs());
    SetupChange chosen =
        repeatsClose
            ? SetupField.read(field -> field == SetupField.CLOSES_AT ? null : field.in(given))
            : given;
    Long close = chosen.withDefaultClose(now.described().startsAtMs(), closes).closesAtMs();
    return close == null ? row : row.withSetup(given.withClose(close));
  }

  public static List<PoolUse> uses(SetupChange setup) {
    return requireNonNullElse(setup.uses(), List.of());
  }

  /**
   * Checks the products and pools as they would be after the import of a file.
   *
   * @param lines maps the name of each row to the number of its line
   * @param stored the products and pools that the store has now, by name
   * @param retired the names of the stored products and pools that are retired
   * @throws ConfigException that lists the rows that the store would refuse
   */
  public static void check(
      String file,
      List<Item> rows,
      Map<String, Integer> lines,
      Map<String, Item> stored,
      Set<String> retired) {
    Map<String, Item> result = new LinkedHashMap<>();
    rows.forEach(row -> result.put(row.name(), row.withSetup(after(stored.get(row.name()), row))));
    stored.values().stream()
        .filter(item -> !retired.contains(item.name()))
        .forEach(item -> result.putIfAbsent(item.name(), item));
    BadRows bad = new BadRows(file);
    for (Item item : result.values()) {
      List<String> queues =
          uses(after(item)).stream()
              .map(PoolUse::name)
              .filter(pool -> Boolean.TRUE.equals(after(result.get(pool)).queue()))
              .toList();
      Integer line = lines.get(item.name());
      if (queues.size() > 1) {
        bad.add(
            line != null
                ? line
                : queues.stream().mapToInt(pool -> lines.getOrDefault(pool, 1)).max().orElseThrow(),
            "'%s' would use the queues of '%s' and '%s', but a product can use only one"
                .formatted(item.name(), queues.get(0), queues.get(1)));
      }
      if (line != null) {
        problems(item, stored.get(item.name()), result, retired).forEach(why -> bad.add(line, why));
      }
    }
    bad.requireNone();
  }

  private static List<String> problems(
      Item row, @Nullable Item stored, Map<String, Item> result, Set<String> retired) {
    List<String> problems = new ArrayList<>();
    if (stored != null && stored.pool() != row.pool()) {
      problems.add(
          "the store has a %s '%s', and pools and products share their names; correct is_pool or the name"
              .formatted(stored.pool() ? "pool" : "product", row.name()));
    }
    SetupChange setup = after(row);
    long opens = requireNonNull(setup.opensAtMs());
    long closes = requireNonNull(setup.closesAtMs());
    if (closes != SetupChange.NO_TIME && closes <= opens) {
      problems.add(
          "'%s' would close at %s, which is not after its opening at %s"
              .formatted(row.name(), SaleTimes.format(closes), SaleTimes.format(opens)));
    }
    if (row.restock() == RestockPolicy.AUTO && !uses(setup).isEmpty()) {
      problems.add("'" + row.name() + "' uses a pool, so its restock must be never or empty");
    }
    String ofShare =
        setup
            .described()
            .shareProblem(
                changed(after(stored), setup).described(),
                name -> after(result.get(name)).described().startsAtMs() != null);
    if (ofShare != null) {
      problems.add("'" + row.name() + "' " + ofShare);
    }
    for (PoolUse use : uses(setup)) {
      Item pool = result.get(use.name());
      if (pool == null || !pool.pool()) {
        problems.add(
            "'%s' uses '%s', which is %s; a pool needs a row with is_pool yes, and a retired one also --reopen"
                .formatted(
                    row.name(),
                    use.name(),
                    pool != null
                        ? "a product"
                        : retired.contains(use.name()) ? "retired" : "unknown"));
      }
    }
    return problems;
  }
}
