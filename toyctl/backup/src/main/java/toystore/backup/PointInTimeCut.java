package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.db.log.files.BoundedInput;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Reconstructs the state of the store at a time between two restore points, for example while the
 * continuous backup was not running. It takes the later restore point, and cuts off the changes
 * after that time. It never splits the orders and journal records of one Raft log entry, so an
 * exchange of tickets is either complete or absent.
 *
 * <p>The backups contain each product only in two states: at the earlier and at the later restore
 * point. If people have edited a product both before and after the requested time, neither state is
 * right. The cut then moves back to just before the first of these edits.
 */
final class PointInTimeCut {
  private record Stamp(long logIndex, long timeMs) {}

  private final BackupFiles before;
  private final BackupFiles after;
  private final List<Stamp> orders = new ArrayList<>();
  private final List<Stamp> records = new ArrayList<>();
  private final List<ProductChangeLine> changes = new ArrayList<>();

  /**
   * For each product and pool, the times between the two restore points at which people edited it
   * or called it off. Automatic refills are not included.
   */
  private final Map<String, TreeSet<Long>> edits = new HashMap<>();

  /**
   * Reads the orders, records and changes of products between two restore points. {@code after}
   * must contain all the data of {@code before}.
   */
  PointInTimeCut(BackupFiles before, BackupFiles after) throws IOException {
    this.before = before;
    this.after = after;
    BackupManifest from = before.manifest();
    try (OrderFileReader rows = after.ordersFrom(from.orders().count())) {
      for (LoggedOrder row = rows.next(); row != null; row = rows.next()) {
        if (row.number() >= from.orders().count()) {
          orders.add(new Stamp(row.logIndex(), row.placedAtMs()));
        }
      }
    }
    try (var rows = new JournalFileReader(after.directory(), after.manifest().journalFiles())) {
      for (JournalRecord row = rows.next(); row != null; row = rows.next()) {
        // The records that a restore has added have no time of their own. They get the time and the
        // log index of the next ordinary record.
        if (row.number() >= from.records() && !row.entry().fromRestore()) {
          while (from.records() + records.size() <= row.number()) {
            records.add(new Stamp(row.stamp().logIndex(), row.stamp().wallMs()));
          }
          if (row.entry() instanceof PoolCalledOff step) {
            edit(step.pool(), row.stamp().wallMs());
          }
        }
      }
    }
    try (ChangesFile rows = after.changes()) {
      for (var page = rows.nextPage(); !page.isEmpty(); page = rows.nextPage()) {
        page.stream().filter(row -> row.number() >= from.changes().count()).forEach(changes::add);
      }
    }
    changes.stream().filter(row -> !isRefill(row)).forEach(row -> edit(row.name(), row.timeMs()));
  }

  private void edit(String name, long timeMs) {
    edits.computeIfAbsent(name, _ -> new TreeSet<>()).add(timeMs);
  }

  private static boolean isRefill(ProductChangeLine change) {
    return ProductChanges.AUTOMATIC.equals(change.changeId());
  }

  /**
   * Writes the state of the store at {@code untilMs} as a temporary backup with this name, and
   * returns it. Returns the earlier restore point instead if nothing changed between it and that
   * time.
   */
  BackupFiles at(long untilMs, BackupDirectory directory, String name)
      throws IOException, InterruptedException {
    long cutMs = latestUnambiguousTime(untilMs);
    long index =
        Stream.concat(orders.stream(), records.stream())
            .filter(row -> row.timeMs() > cutMs)
            .mapToLong(row -> row.logIndex() - 1)
            .min()
            .orElse(after.manifest().orders().logIndex());
    long moreOrders = orders.stream().takeWhile(row -> row.logIndex() <= index).count();
    long moreRecords = records.stream().takeWhile(row -> row.logIndex() <= index).count();
    int moreChanges = (int) changes.stream().takeWhile(row -> row.timeMs() <= cutMs).count();
    if (moreOrders + moreRecords + moreChanges == 0) {
      return before;
    }
    OrderHead from = before.manifest().head();
    var end =
        new RestorePoint.State(
            cutMs,
            new OrderHead(
                Math.max(index, from.index()),
                from.orders() + moreOrders,
                "",
                from.records() + moreRecords,
                ""),
            before.manifest().changes().count() + moreChanges,
            "");
    Path settings = before.settings();
    return new PartialBackup(
            new RowSources(_ -> {}).ordersOf(List.of(after)).recordsOf(List.of(after)),
            after,
            products(cutMs, moreChanges),
            settings == null ? null : BoundedInput.NOTE.text(settings))
        .write(directory, name, end);
  }

  /**
   * Returns the latest time, at or before {@code timeMs}, that does not lie between two edits of
   * the same product. At that time, the state of each product is known from one of the two restore
   * points.
   */
  private long latestUnambiguousTime(long timeMs) {
    return edits.values().stream()
        .filter(times -> times.first() <= timeMs && timeMs < times.last())
        .findFirst()
        .map(times -> latestUnambiguousTime(times.first() - 1))
        .orElse(timeMs);
  }

  /**
   * Returns the products as they were at {@code cutMs}. A product that was edited after the cut
   * comes from the earlier restore point, and every other product from the later one. Its stocked
   * quantity is then corrected, so that it includes exactly the automatic refills before the cut.
   *
   * @param kept how many of the changes of products lie before the cut
   */
  private List<Stock> products(long cutMs, int kept) throws IOException {
    Map<String, Stock> old = new HashMap<>();
    before.products().forEach(row -> old.put(row.name(), row));
    Map<String, Long> early = refills(changes.subList(0, kept));
    Map<String, Long> late = refills(changes.subList(kept, changes.size()));
    List<Stock> products = new ArrayList<>();
    for (Stock row : after.products()) {
      TreeSet<Long> times = edits.get(row.name());
      if (times == null || times.last() <= cutMs) {
        products.add(stocked(row, -late.getOrDefault(row.name(), 0L)));
      } else if (old.containsKey(row.name())) {
        products.add(stocked(old.get(row.name()), early.getOrDefault(row.name(), 0L)));
      }
    }
    return products;
  }

  private static Map<String, Long> refills(List<ProductChangeLine> lines) {
    return lines.stream()
        .filter(PointInTimeCut::isRefill)
        .collect(Collectors.toMap(ProductChangeLine::name, ProductChangeLine::quantity, Long::sum));
  }

  private static Stock stocked(Stock row, long more) {
    return new Stock(
        row.name(),
        row.priceCents(),
        row.stocked() + more,
        row.onHand(),
        row.held(),
        row.sold(),
        row.version(),
        row.retired(),
        row.reserved(),
        row.shortfall(),
        row.restock(),
        row.limit(),
        row.terms());
  }
}
