package toystore.toyctl.cluster;

import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.productfile.TimeText;
import toystore.protocol.api.Ticket;

/** Formats tickets and their admissions as text for people. */
public final class TicketText {
  private TicketText() {}

  /**
   * Returns the ticket's code in groups of four characters, which are easier to read aloud and to
   * type.
   */
  public static String code(Ticket ticket) {
    return ticket.code().isEmpty() ? "-" : ticket.code().replaceAll(".{4}(?=.)", "$0-");
  }

  /**
   * Returns a description that identifies a ticket without showing its code, such as "ticket 2 of
   * order 7".
   */
  public static String name(Ticket ticket) {
    return "ticket " + ticket.unit() + " of order " + ticket.orderNumber();
  }

  /**
   * Describes each admission of a ticket: the door, the time, and who let the holder in. Returns
   * null if the ticket has not been admitted anywhere.
   */
  public static @Nullable String admissions(Ticket ticket, ZoneId zone) {
    return ticket.admissions().isEmpty()
        ? null
        : ticket.admissions().stream()
            .map(made -> inWords(made, zone))
            .collect(Collectors.joining(", "));
  }

  private static String inWords(Ticket.Admission made, ZoneId zone) {
    return TextTable.printable(
        made.at()
            + " ("
            + local(made.time(), zone)
            + (made.by() == null ? "" : " by " + made.by())
            + ")");
  }

  /** Formats a timestamp from the API in the given zone, truncated to whole seconds. */
  public static String local(String time, ZoneId zone) {
    return TimeText.format(
        Instant.parse(time).truncatedTo(ChronoUnit.SECONDS).toEpochMilli(), zone);
  }
}
