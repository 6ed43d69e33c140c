package toystore.internal.stored.ticket;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.TicketEntry;

/**
 * The changes of one ticket that a restore has dropped: the backups contain them, but the restore
 * point does not. The restore writes them into a file in the data directory, and the order leader
 * then repeats them (docs/internals/design/tickets.md#after-a-restore).
 *
 * <p>The first line of the file is the {@code OrderHead} of the restore point. Each further line is
 * one {@code DroppedTicket} in JSON.
 *
 * @param changes the admissions and their undos, followed by the replacements of the code
 */
public record DroppedTicket(List<Change> changes) {
  /** The name of the file in the data directory. */
  public static final String FILE = "dropped-tickets.jsonl";

  /**
   * One change to repeat.
   *
   * @param original the record that first made the change. From it, the repeated change gets the
   *     same time, and a repeated replacement gives the ticket the same code as before. It is null
   *     if the backups disagree about the ticket's replacements. The repeated replacement must then
   *     give the ticket an entirely new code
   */
  public record Change(TicketEntry entry, TicketEntry.@Nullable Original original) {}
}
