package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.BackupManifest.OrderFile;
import toystore.internal.stored.backup.JournalFile;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Determines whether backups belong to the same history, and which of them contains more. It
 * compares running hashes: the hash of each order or journal record also covers all earlier ones.
 * Names of directories and of stores are not reliable for this, and clocks can be wrong.
 *
 * <p>Backup A contains backup B if A has the last order and the last journal record of B. The id of
 * a store is derived from the hash of its first record or order.
 */
public final class BackupHistory {
  private static final int ID_DIGITS = 8;

  private BackupHistory() {}

  /**
   * Returns the id of the backup's store. The id is the beginning of the hash of the store's first
   * order or journal record, so it survives upgrades and restores. Returns null if the backup has
   * neither orders nor records, or if it is damaged.
   */
  public static @Nullable String storeId(BackupFiles backup) {
    BackupManifest stated = backup.manifest();
    BackupManifest.Taken taken = stated.taken();
    return taken != null
        ? taken.storeId()
        : storeId(backup.directory(), stated.orders().files(), stated.journalFiles());
  }

  static @Nullable String storeId(
      Path backup, List<OrderFile> orderFiles, List<OrderFile> journal) {
    try (var orders = new OrderFileReader(backup, orderFiles);
        var records = new JournalFileReader(backup, journal)) {
      JournalRecord record = records.next();
      if (record != null && record.orders() == 0) {
        return id(record.hash());
      }
      LoggedOrder order = orders.next();
      return order == null ? null : id(order.hash());
    } catch (IOException _) {
      return null;
    }
  }

  private static String id(String hash) {
    return hash.substring(0, Math.min(ID_DIGITS, hash.length()));
  }

  /**
   * Returns those of the given restore points that have orders, journal records or changes of
   * products which {@code backup} lacks.
   *
   * @throws IOException if {@code backup} is damaged
   */
  static List<RestorePoint> notContainedIn(BackupFiles backup, List<RestorePoint> others)
      throws IOException {
    List<OrderHead> heads = others.stream().map(RestorePoint::head).toList();
    Set<String> orders = orderHashes(backup, heads);
    Set<String> records = recordHashes(backup, heads);
    return others.stream()
        .filter(other ->
            !orders.contains(other.head().orderHash())
                || !records.contains(other.head().recordHash())
                || hasOnlyMoreChanges(other, backup.manifest()))
        .toList();
  }

  /**
   * Returns whether the restore point has the same orders and records as the backup, but more
   * changes of products. Changes of products have no running hash, so only their counts can be
   * compared. The counts are meaningful only within one history, so the method requires equal
   * orders and records.
   */
  private static boolean hasOnlyMoreChanges(RestorePoint one, BackupManifest other) {
    return one.head().hasSameRows(other.head()) && one.state().changes() > other.changes().count();
  }

  /**
   * Returns a set of running hashes that shows which of the other restore points have no order that
   * the backup lacks.
   *
   * <p>Each element of {@code others} gives the number of a restore point's orders, and the hash of
   * its last order. If that last order has the number n, this method adds the hash of the backup's
   * own order n to the set. So the set contains the restore point's last hash only if the backup
   * has all orders of that restore point.
   */
  private static Set<String> orderHashes(BackupFiles backup, List<OrderHead> others)
      throws IOException {
    BackupManifest.Orders own = backup.manifest().orders();
    Set<String> hashes = new HashSet<>(List.of(RunningHash.START, own.hash()));
    TreeSet<Long> numbers = new TreeSet<>();
    others.forEach(other -> numbers.add(other.orders() - 1));
    numbers.remove(own.count() - 1);
    for (BackupManifest.OrderFile file : own.files()) {
      Long last = numbers.lower(file.first() + file.count());
      if (last != null && last >= file.first()) {
        try (OrderFileReader rows = backup.ordersFrom(file.first())) {
          for (LoggedOrder row = rows.next();
              row != null && row.number() <= last;
              row = rows.next()) {
            if (numbers.contains(row.number())) {
              hashes.add(row.hash());
            }
          }
        }
      }
    }
    return hashes;
  }

  /** Like {@link #orderHashes}, for the journal. */
  private static Set<String> recordHashes(BackupFiles backup, List<OrderHead> others)
      throws IOException {
    Set<String> hashes = new HashSet<>(List.of(RunningHash.START));
    Set<Long> counts = new HashSet<>(others.stream().map(OrderHead::records).toList());
    BackupManifest.Journal own = backup.manifest().journal();
    if (own != null && !others.isEmpty()) {
      try (JournalFile file = new JournalFile(backup.directory(), own)) {
        for (List<JournalRecord> page = file.nextPage(); !page.isEmpty(); page = file.nextPage()) {
          page.stream()
              .filter(record -> counts.contains(record.number() + 1))
              .forEach(record -> hashes.add(record.hash()));
        }
      }
    }
    return hashes;
  }

  /**
   * Returns whether the backup's store had stopped its sales because of a rollback, and had not
   * resumed them when the backup was made.
   */
  static boolean isStopped(BackupFiles backup) throws IOException {
    boolean stopped = false;
    try (var rows = new JournalFileReader(backup.directory(), backup.manifest().journalFiles())) {
      for (JournalRecord row = rows.next(); row != null; row = rows.next()) {
        stopped =
            row.entry() instanceof WentBack loss
                ? !loss.accepted()
                : stopped && !(row.entry() instanceof JournalEntry.Restored);
      }
    }
    return stopped;
  }

  /** Returns the time of the backup's last order, or null if it has no orders. */
  public static @Nullable Instant lastSale(BackupFiles backup) throws IOException {
    LoggedOrder last = null;
    try (OrderFileReader rows = backup.ordersFrom(backup.manifest().orders().count() - 1)) {
      for (LoggedOrder row = rows.next(); row != null; row = rows.next()) {
        last = row;
      }
    }
    return last == null ? null : Instant.ofEpochMilli(last.placedAtMs());
  }

  /**
   * Describes a restore point for a message: its name, the name and id of its store, and its time.
   */
  public static String describe(RestorePoint restorePoint) {
    String id = storeId(restorePoint.backup());
    return restorePoint.name()
        + " (store "
        + restorePoint.backup().manifest().store()
        + (id == null ? "" : " " + id)
        + ", "
        + restorePoint.time()
        + ")";
  }

  public static String describe(BackupFiles backup) {
    return describe(RestorePoint.of(backup));
  }
}
