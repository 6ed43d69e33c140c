package toystore.toyctl.cli.order;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.PaidBy;
import toystore.protocol.api.Refund;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.TicketText;

/** Formats cancellations, with their tickets and refunded amounts, as text for people. */
public final class RefundText {
  /**
   * The maximum number of ticket numbers shown for one cancellation, because more would not fit on
   * a line. The machine-readable formats contain all numbers.
   */
  private static final int MAX_SHOWN = 10;

  private RefundText() {}

  public static String inWords(Refund made) {
    String units = units(made);
    return (made.quantity() == 0
            ? ""
            : "cancelled "
                + made.quantity()
                + (units == null
                    ? ""
                    : (made.quantity() == 1 ? " (unit " : " (units ") + units + ")")
                + (made.restock() ? ", back in stock; " : ", not restocked; "))
        + "refunded "
        + made.amount().toPlainString()
        + payer(made)
        + "; "
        + made.remaining()
        + " left";
  }

  private static String payer(Refund made) {
    if (made.payBack()) {
      BigDecimal owed = made.owed();
      return owed == null || owed.signum() == 0
          ? ""
          : " through the shop, and " + owed + " that staff owe";
    }
    return PaidBy.OWED.equals(made.paidBy())
        ? ", which staff owe"
        : PaidBy.isFree(made.paidBy())
            ? " as free, so nobody pays anything"
            : ", which the shop does not pay";
  }

  static String table(List<Refund> all, ZoneId zone) {
    TextTable table =
        new TextTable(
            "NUMBER",
            "TIME",
            "QUANTITY",
            "UNITS",
            "RESTOCK",
            "AMOUNT",
            "PAY BACK",
            "LEFT",
            "BY",
            "REASON",
            "ONCE",
            "PAID BY",
            "EXCHANGED FOR");
    for (Refund made : all) {
      table.row(
          made.number(),
          TicketText.local(made.time(), zone),
          made.quantity(),
          units(made),
          made.restock() ? "yes" : "no",
          made.amount(),
          made.payBack() ? "yes" : "no",
          made.remaining(),
          made.by(),
          made.reason(),
          made.once(),
          made.paidBy(),
          made.exchangedFor());
    }
    return table.render();
  }

  private static @Nullable String units(Refund made) {
    List<Integer> units = made.units();
    return units == null || units.isEmpty()
        ? null
        : units.stream().limit(MAX_SHOWN).map(String::valueOf).collect(Collectors.joining(","))
            + (units.size() > MAX_SHOWN ? ",..." : "");
  }
}
