package toystore.internal.stored.journal;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenTable;
import toystore.protocol.api.Added;

/**
 * Describes what a restore from a backup does to checkouts, access tokens and ticket codes. The
 * backup's journal may lack the store's newest records. A restore closes the checkouts that are
 * reserved or waiting in that journal, and makes the access tokens of that journal valid again.
 *
 * @param closed the reserved checkouts that the restore closes, oldest first
 * @param tokens the names of the valid tokens, or null if the store still kept its tokens in files
 *     and not in the journal
 * @param tokenChanges the ids of all changes of tokens in the journal
 * @param waiting the number of checkouts that lose their position in a queue
 * @param keepsCodes whether the journal contains the secret from which the codes of tickets are
 *     derived, so that the codes stay valid
 */
public record RestoreEffects(
    List<Reservation> closed,
    @Nullable List<String> tokens,
    List<UUID> tokenChanges,
    long waiting,
    @Added boolean keepsCodes) {

  /** A reserved checkout, with the fields that a shop needs to find its payment. */
  public record Reservation(
      UUID id, BigDecimal total, @Nullable String customer, @Nullable String reference) {}

  /** Returns these effects without the named tokens, which stay revoked after the restore. */
  public RestoreEffects without(List<String> revoked) {
    List<String> valid =
        tokens == null ? null : tokens.stream().filter(name -> !revoked.contains(name)).toList();
    return new RestoreEffects(closed, valid, tokenChanges, waiting, keepsCodes);
  }

  /**
   * Computes the effects from the records of a journal, which must be added from the first record
   * on. The result is the same whether or not the restore has already appended its own records to
   * the journal.
   */
  public static final class Reader {
    private final Map<UUID, Reservation> open = new LinkedHashMap<>();
    private final List<UUID> justClosed = new ArrayList<>();
    private final List<UUID> tokenChanges = new ArrayList<>();
    private TokenTable tokens = TokenTable.NONE;
    private long waiting;
    private long justLeft;
    private boolean hasSecret;

    public void add(JournalRecord record) {
      JournalEntry entry = record.entry();
      if (!entry.fromRestore()) {
        // justClosed and justLeft remember the checkouts that a restore's records have ended. These
        // checkouts count as effects only if those records are the last in the journal. This record
        // is an ordinary one, so the store has run again after that restore. Remove the checkouts
        // from the effects, because they belong to an earlier restore.
        justClosed.forEach(open::remove);
        justClosed.clear();
        waiting -= justLeft;
        justLeft = 0;
      }
      if (entry instanceof TokensChanged changed) {
        tokenChanges.add(changed.change().id());
        tokens = TokensChanged.after(tokens, record);
      } else if (entry instanceof TicketSecret) {
        hasSecret = true;
      } else if (entry instanceof CheckoutEntry.Waiting) {
        waiting++;
      } else if (entry instanceof CheckoutEntry.Left && entry.fromRestore()) {
        justLeft++;
      } else if (entry instanceof CheckoutEntry change) {
        if (entry instanceof CheckoutEntry.Turn || entry instanceof CheckoutEntry.Left) {
          waiting--;
        }
        CheckoutRow row = change.checkout();
        if (entry.fromRestore()) {
          justClosed.add(row.id());
        } else if (change.way().reserved() > 0) {
          BigDecimal total = BigDecimal.valueOf(row.totalCents(), 2);
          open.put(row.id(), new Reservation(row.id(), total, row.customer(), row.reference()));
        } else if (change.way().reserved() < 0) {
          open.remove(row.id());
        }
      }
    }

    /**
     * Returns the effects at a wall-clock time. The time matters because a replaced token stays
     * valid only for a limited period.
     */
    public RestoreEffects effects(long wallMs) {
      return new RestoreEffects(
          List.copyOf(open.values()),
          tokens.takenOver()
              ? tokens.at(wallMs).tokens().stream().map(StoredToken::name).distinct().toList()
              : null,
          List.copyOf(tokenChanges),
          waiting,
          hasSecret);
    }
  }
}
