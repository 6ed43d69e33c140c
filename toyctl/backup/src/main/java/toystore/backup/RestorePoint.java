package toystore.backup;

import java.time.DateTimeException;
import java.time.Instant;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;

/**
 * A restore point: a state of the store that can be restored. It consists of a full backup and its
 * first increments.
 *
 * @param increment the number of the last of these increments, or 0 for the full backup alone
 * @param mark the catalog's count of product edits at this restore point. To write the next
 *     increment, the continuous backup asks the catalog for the edits after this count
 */
public record RestorePoint(
    BackupFiles backup, long increment, State state, CatalogEdits.Mark mark) {
  /**
   * How far the store's data reach at a restore point.
   *
   * @param timeMs a wall-clock time that is not before any change in the restore point
   * @param head where the orders and the journal end
   * @param changes the number of changes of products
   * @param lastChange identifies the last change of a product, or is empty if there is none or it
   *     is unknown
   */
  public record State(long timeMs, OrderHead head, long changes, String lastChange) {}

  /** Returns the restore point of a full backup without its increments. */
  public static RestorePoint of(BackupFiles backup) {
    BackupManifest stated = backup.manifest();
    BackupManifest.Taken taken = stated.taken();
    return new RestorePoint(
        backup,
        0,
        new State(
            taken == null ? endOfSecond(stated.created()) : taken.timeMs(),
            stated.head(),
            stated.changes().count(),
            taken == null ? "" : taken.lastChange()),
        CatalogEdits.Mark.NONE);
  }

  private static long endOfSecond(String time) {
    try {
      return Instant.parse(time).toEpochMilli() + 999;
    } catch (DateTimeException _) {
      return 0;
    }
  }

  public OrderHead head() {
    return state.head();
  }

  /** Returns the name by which a user selects this restore point, such as {@code BACKUP+812}. */
  public String name() {
    return BackupDirectory.name(backup) + (increment == 0 ? "" : "+" + increment);
  }

  /** Returns the time of this restore point as text, in UTC. */
  public String time() {
    return backup.manifest().taken() == null
        ? backup.manifest().created()
        : Instant.ofEpochMilli(state.timeMs()).toString();
  }

  /**
   * Returns the total number of orders, journal records and changes of products. This number grows
   * with each change of a store, so it can sort restore points even if clocks are wrong.
   */
  long rows() {
    return head().orders() + head().records() + state.changes();
  }
}
