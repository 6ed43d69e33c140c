package toystore.backup;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.ticket.DroppedTicket;
import toystore.internal.stored.ticket.DroppedTicket.Change;

/**
 * Finds the changes of tickets that a restore must apply again: admissions, undone admissions and
 * replacements of codes (docs/internals/design/tickets.md#after-a-restore).
 *
 * <p>The <i>restored backup</i> is the state to which the store is being restored. Other backups
 * may contain later changes of the tickets that it has, and this class calls each of these backups
 * an <i>other history</i>. It reads them, and keeps in memory only the changes that the restored
 * backup lacks.
 */
final class TicketHistory implements Closeable {
  /**
   * Identifies one sequence of changes of a ticket. The admissions and undone admissions at one
   * door form a sequence, and the replacements of the ticket's code form another.
   *
   * @param at the door of the admissions, or null for the replacements of the code
   */
  private record Subject(long order, int unit, @Nullable String at) {
    static final Comparator<Subject> CODE_LAST =
        Comparator.comparingLong(Subject::order)
            .thenComparingInt(Subject::unit)
            .thenComparing(Subject::at, Comparator.nullsLast(Comparator.naturalOrder()));

    static Subject of(TicketEntry entry) {
      return new Subject(entry.order(), entry.unit(), entry.at());
    }
  }

  /**
   * Another history in the backups. It has its first {@code sharedOrders} orders and its first
   * {@code sharedRecords} journal records in common with the restored backup.
   */
  private static final class Other {
    private final Map<Subject, List<Change>> dropped = new HashMap<>();
    private long sharedOrders;
    private long sharedRecords;

    /**
     * Returns the changes that this history has in the sequence {@code subject} after the change
     * {@code last}. The result is empty if the ticket's order number belongs to a different order
     * in this history, or if this history does not contain the change {@code last}.
     *
     * @param last the restored backup's last journal record in the sequence {@code subject}, or
     *     null if there is none
     */
    List<Change> after(Subject subject, @Nullable JournalRecord last) {
      List<Change> changes = dropped.getOrDefault(subject, List.of());
      if (subject.order() >= sharedOrders) {
        return List.of();
      }
      if (last == null || last.number() < sharedRecords) {
        return changes;
      }
      int repeated = originals(changes).indexOf(TicketEntry.Original.of(last));
      return repeated < 0 ? List.of() : changes.subList(repeated + 1, changes.size());
    }
  }

  private final BackupFiles restored;
  private final KeptRows kept;
  private final List<Other> others = new ArrayList<>();

  TicketHistory(BackupFiles restored) {
    this.restored = restored;
    this.kept = KeptRows.of(restored);
  }

  void beginHistory() {
    others.add(new Other());
  }

  void add(JournalRecord record) {
    Other other = others.getLast();
    if (kept.hasRecord(record.number(), record.hash())) {
      other.sharedRecords = record.number() + 1;
      // If both histories have this journal record, they also share all orders that were placed up
      // to this record. A record that a restore has added is an exception, because it can be
      // identical in histories with different orders.
      other.sharedOrders = record.entry().fromRestore() ? other.sharedOrders : record.ordersAfter();
    } else if (record.entry() instanceof TicketEntry entry
        && entry.order() < restored.manifest().orders().count()) {
      other
          .dropped
          .computeIfAbsent(Subject.of(entry), _ -> new ArrayList<>(1))
          .add(new Change(entry, TicketEntry.Original.of(record)));
    }
  }

  /**
   * Returns whether the restored backup has this order of the other history. If so, records that
   * the two share this order and all earlier orders.
   */
  boolean compare(LoggedOrder order) {
    Other other = others.getLast();
    boolean shared = kept.hasOrder(order.number(), order.hash());
    other.sharedOrders = Math.max(other.sharedOrders, shared ? order.number() + 1 : 0);
    return shared;
  }

  /**
   * Finds out how many orders the other history shares with the restored backup, by comparing the
   * orders of its full backup {@code base} one by one. It does so only if a collected change
   * belongs to an order that is not yet known to be shared. Comparing the journals is not always
   * enough, because a purchase can create an order without a journal record.
   */
  void compareOrders(BackupFiles base) {
    Other other = others.getLast();
    if (other.dropped.keySet().stream()
        .anyMatch(subject -> subject.order() >= other.sharedOrders)) {
      try (OrderFileReader orders = base.ordersFrom(other.sharedOrders)) {
        LoggedOrder order = orders.next();
        while (order != null && compare(order)) {
          order = orders.next();
        }
      } catch (IOException _) {
        // The backup is damaged. The changes for the orders that were compared before the damage
        // are still applied.
      }
    }
  }

  /**
   * Writes the changes to a file in the data directory, from which the order leader of the restored
   * store applies them.
   *
   * @param data the data directory, which the caller must fsync
   * @return the number of tickets that have changes
   */
  int save(Path data) throws IOException {
    Set<Subject> subjects = new TreeSet<>(Subject.CODE_LAST);
    others.forEach(other -> subjects.addAll(other.dropped.keySet()));
    Map<Subject, JournalRecord> lastKept = new HashMap<>();
    if (!subjects.isEmpty()) {
      var _ =
          restored.restoreEffects(record -> {
            if (record.entry() instanceof TicketEntry made && subjects.contains(Subject.of(made))) {
              lastKept.put(Subject.of(made), record);
            }
          });
    }
    Map<Subject, List<Change>> byTicket = new LinkedHashMap<>();
    for (Subject subject : subjects) {
      Subject ticket = new Subject(subject.order(), subject.unit(), null);
      for (Change change : due(subject, lastKept.get(subject))) {
        byTicket.computeIfAbsent(ticket, _ -> new ArrayList<>(1)).add(change);
      }
    }
    if (!byTicket.isEmpty()) {
      Path file = data.resolve(DroppedTicket.FILE);
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
        out.write(Json.toJson(restored.manifest().head()));
        for (List<Change> changes : byTicket.values()) {
          out.write('\n');
          out.write(Json.toJson(new DroppedTicket(changes)));
        }
      }
    }
    return byTicket.size();
  }

  /**
   * Returns the changes in the sequence {@code subject} that the restored store must apply. They
   * come from the history that has the most changes in this sequence.
   *
   * <p>If two histories contradict each other, the result is the cautious choice. If they disagree
   * about admissions, the ticket ends up as admitted, so that it cannot be used again at that door.
   * If they disagree about replacements, the ticket gets a new code, so that no code of either
   * history is valid.
   */
  private List<Change> due(Subject subject, @Nullable JournalRecord lastKept) {
    List<List<Change>> known =
        others.stream()
            .map(other -> other.after(subject, lastKept))
            .sorted(Comparator.comparingInt(List::size))
            .toList();
    List<Change> longest = known.getLast();
    if (known.stream()
        .allMatch(one -> originals(one).equals(originals(longest.subList(0, one.size()))))) {
      return longest;
    }
    return switch (longest.getFirst().entry()) {
      case TicketEntry.TicketAdmitted _ -> List.of(longest.getFirst());
      case TicketEntry.TicketUndone _ -> List.of();
      case TicketEntry.TicketReplaced replaced -> List.of(new Change(replaced, null));
    };
  }

  private static List<TicketEntry.Original> originals(List<Change> changes) {
    return changes.stream().map(Change::original).toList();
  }

  @Override
  public void close() throws IOException {
    kept.close();
  }
}
