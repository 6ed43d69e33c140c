package toystore.internal.stored.ticket;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.TicketEntry;

/**
 * The changes of one ticket that the backups know and a restored moment lacks. A restore writes
 * them into the data directory, and the order leader repeats them
 * (docs/internals/design/tickets.md#after-a-restore).
 *
 * <p>The first line of the file is the {@code OrderHead} of the restored moment. Each further line
 * is one of these records in JSON.
 *
 * @param changes the admissions and their undos, and then the replacements
 */
public record DroppedTicket(List<Change> changes) {
  /** The name of the file in the data directory. */
  public static final String FILE = "dropped-tickets.jsonl";

  /**
   * One change to repeat.
   *
   * @param original null for a replacement that must give the ticket a code which nobody has yet
   */
  public record Change(TicketEntry entry, TicketEntry.@Nullable Original original) {}
}
