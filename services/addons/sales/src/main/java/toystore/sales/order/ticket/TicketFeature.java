package toystore.sales.order.ticket;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.TicketSecret;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLogCommand;

/**
 * Applies the log entries for tickets in one order replica. It keeps only the secret for the ticket
 * codes in memory, and all other state is in the journal.
 */
public final class TicketFeature implements OrderFeature {
  private final JournalBook journal;
  private volatile @Nullable TicketSecret secret;

  public TicketFeature(Journal journal) {
    this.journal = journal.forLog();
    long stored = this.journal.value(TicketIndex.SECRET);
    this.secret = stored == 0 ? null : (TicketSecret) this.journal.entry(stored);
  }

  /** Returns whether the store has the secret that it needs to compute ticket codes. */
  public boolean hasSecret() {
    return secret != null;
  }

  /**
   * Returns a new generator of ticket codes, for use by one thread. {@link #hasSecret} must be
   * true.
   */
  public TicketCodes codes() {
    return new TicketCodes(requireNonNull(secret));
  }

  @Override
  public List<TicketRules.Outcome> apply(OrderLogCommand.ToJournal command, JournalWriter writer) {
    if (command instanceof OrderLogCommand.SetSecret set && secret == null) {
      writer.append(set.secret());
    }
    return command instanceof OrderLogCommand.ChangeTickets change
        ? change.steps().stream().map(new TicketRules(journal, writer)::decide).toList()
        : List.of();
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    new TicketIndex(journal).index(record, values, lists);
  }

  @Override
  public void add(JournalRecord record) {
    if (record.entry() instanceof TicketSecret made) {
      secret = made;
    }
  }
}
