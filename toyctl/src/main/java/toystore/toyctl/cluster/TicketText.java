package toystore.toyctl.cluster;

import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.productfile.TimeText;
import toystore.protocol.api.Ticket;

/** Tickets in words for people. */
public final class TicketText {
  private TicketText() {}

  /** The code in groups of four, which are easier to read out and to type. */
  public static String code(Ticket ticket) {
    return ticket.code().isEmpty() ? "-" : ticket.code().replaceAll(".{4}(?=.)", "$0-");
  }

  /** Names a ticket without its code. */
  public static String name(Ticket ticket) {
    return "ticket " + ticket.unit() + " of order " + ticket.orderNumber();
  }

  /** Where, when and by whom a ticket is admitted, or null if it is nowhere. */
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

  /** A time of the API in a zone, in whole seconds. */
  public static String local(String time, ZoneId zone) {
    return TimeText.format(
        Instant.parse(time).truncatedTo(ChronoUnit.SECONDS).toEpochMilli(), zone);
  }
}
