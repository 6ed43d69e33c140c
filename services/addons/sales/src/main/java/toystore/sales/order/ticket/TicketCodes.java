package toystore.sales.order.ticket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import toystore.internal.stored.journal.TicketSecret;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.journal.JournalBook;
import toystore.sales.message.TicketCode;

/**
 * Derives the codes of tickets from the store's secret, so that a sale need not store them. Tickets
 * that are already printed depend on the formula. Not thread-safe.
 *
 * <p>A code depends on the running hash of its order or, if the code was replaced, on the running
 * hash of the replacement's journal record. An order or replacement that is made after a restore
 * has a different hash, so the code of a lost ticket is never given to another ticket.
 */
public final class TicketCodes {
  private static final String ALGORITHM = "HmacSHA256";

  private final Mac mac;

  public TicketCodes(TicketSecret secret) {
    ByteBuffer key = ByteBuffer.allocate(4 * Long.BYTES);
    for (UUID half : List.of(secret.first(), secret.second())) {
      key.putLong(half.getMostSignificantBits()).putLong(half.getLeastSignificantBits());
    }
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key.array(), ALGORITHM));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
    }
  }

  /** Returns the current code of a ticket. */
  public TicketCode current(LoggedOrder order, int unit, TicketState ticket) {
    List<String> replacements = ticket.replacements();
    return code(
        order.number(), unit, replacements.isEmpty() ? order.hash() : replacements.getLast());
  }

  private TicketCode code(long order, int unit, String hash) {
    return TicketCode.of(
        mac.doFinal((order + " " + unit + " " + hash).getBytes(UTF_8)), order, unit);
  }

  /**
   * Verifies a code for a ticket of this order, and returns how often the ticket's code had been
   * replaced when this code was issued. The result is 0 for the original code.
   *
   * @throws ApiException with status 404 if the store has never issued the code
   */
  public int replacementsBefore(TicketCode shown, LoggedOrder order, JournalBook journal) {
    int unit = shown.unit();
    if (unit <= order.quantity()) {
      if (code(order.number(), unit, order.hash()).matches(shown)) {
        return 0;
      }
      List<String> replacements =
          new OrderTickets(journal, order.number(), order.quantity()).ticket(unit).replacements();
      for (int count = replacements.size(); count > 0; count--) {
        if (code(order.number(), unit, replacements.get(count - 1)).matches(shown)) {
          return count;
        }
      }
    }
    throw TicketCode.unknown();
  }
}
