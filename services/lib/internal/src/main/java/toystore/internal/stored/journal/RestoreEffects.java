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
 * What a store closes and brings back if it continues from a journal that may lack its end.
 *
 * @param closed the checkouts that were reserved, oldest first
 * @param tokens the names of the valid tokens, or null if the log has not taken them over
 * @param tokenChanges the ids of all changes of tokens in the journal
 * @param waiting the number of checkouts that lose their place in a queue
 * @param keepsCodes whether the journal has the secret of the tickets
 */
public record RestoreEffects(
    List<Reservation> closed,
    @Nullable List<String> tokens,
    List<UUID> tokenChanges,
    long waiting,
    @Added boolean keepsCodes) {

  /** What a shop needs to find the payment of a checkout. */
  public record Reservation(
      UUID id, BigDecimal total, @Nullable String customer, @Nullable String reference) {}

  /** The effects if the tokens with these names stay revoked. */
  public RestoreEffects without(List<String> revoked) {
    List<String> valid =
        tokens == null ? null : tokens.stream().filter(name -> !revoked.contains(name)).toList();
    return new RestoreEffects(closed, valid, tokenChanges, waiting, keepsCodes);
  }

  /** Reads a journal from its beginning. The records of the restore may end it, or be missing. */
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
        // The store has run since the restore that closed these.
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

    /** The effects at a time of the wall clock, at which replaced secrets may have ended. */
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
