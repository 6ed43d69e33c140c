package toystore.internal.stored.journal;

import java.util.UUID;
import toystore.internal.codec.CborTag;

/**
 * A journal entry with the 256 random bits from which the codes of all tickets are derived. A store
 * has only one such secret.
 */
@CborTag(9)
public record TicketSecret(UUID first, UUID second) implements JournalEntry {
  @Override
  public String toString() {
    return "TicketSecret";
  }
}
