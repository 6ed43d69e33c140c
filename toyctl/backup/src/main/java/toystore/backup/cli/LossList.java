package toystore.backup.cli;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import toystore.backup.BackupNotes;
import toystore.backup.DroppedSales;
import toystore.backup.MoneyRows;
import toystore.backup.RestorePoint;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.DataText;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.nodes.WaitReason;

/**
 * Formats and saves, for the operator, the list of sales that a store has lost or that a restore
 * drops.
 */
public record LossList(CommandContext context, DroppedSales sales) {
  private static final int SHOWN = 20;

  /**
   * Returns a summary such as "3 sales for 90.00 and 0 refunds for 0.00". The sums include only
   * money that has really changed hands.
   */
  public String summary() {
    List<String> parts = new ArrayList<>();
    if (has(MoneyRows.HANDED_IN)) {
      BigDecimal net = moved(MoneyRows.EXCHANGE);
      parts.add(
          count(MoneyRows.HANDED_IN, "exchange")
              + (net.signum() < 0 ? " in which buyers got " : " in which buyers paid ")
              + net.abs());
    }
    if (has(MoneyRows.PAYOUT)) {
      parts.add(count(MoneyRows.PAYOUT, "payout") + " for " + moved(MoneyRows.PAYOUT).negate());
    }
    if (has(MoneyRows.OWED)) {
      parts.add(count(MoneyRows.OWED, "refund") + " noted only as owed");
    }
    if (sales.others() > 0) {
      parts.add(
          Plural.of(sales.others(), "admission or other change", "admissions or other changes")
              + " of tickets or tokens");
    }
    return count(MoneyRows.SALE, "sale")
        + " for "
        + moved(MoneyRows.SALE)
        + " and "
        + count(MoneyRows.REFUND, "refund")
        + " for "
        + moved(MoneyRows.REFUND).negate()
        + (parts.isEmpty() ? "" : ", and also " + WaitReason.enumerate(parts));
  }

  private Stream<MoneyRows.Row> of(String kind) {
    return sales.rows().stream().filter(row -> row.kind().equals(kind));
  }

  private boolean has(String kind) {
    return of(kind).findAny().isPresent();
  }

  private String count(String kind, String word) {
    return Plural.of(of(kind).count(), word, word + "s");
  }

  private BigDecimal moved(String kind) {
    return of(kind).map(MoneyRows.Row::buyerPaid).reduce(BigDecimal.valueOf(0, 2), BigDecimal::add);
  }

  /**
   * Writes the whole list to a CSV file. Returns a clause for the end of a message, "; FILE lists
   * them all", or an empty string if no file was written.
   */
  public String save(Path file) {
    return !sales.rows().isEmpty()
            && BackupNotes.ofCreate(context.dataDirectory(), context.output()::warn)
                .savePrivately(
                    file, DataText.csv(sales.rows(), true, context.output().csvForm()) + "\n")
        ? "; " + file + " lists them all"
        : "";
  }

  /**
   * Returns the warnings that go with the list: about lost payouts, about lost call-offs, and about
   * why the list may be incomplete.
   */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (has(MoneyRows.PAYOUT)) {
      warnings.add(
          "record each payout again with 'toyctl order payout', or the counter pays twice");
    }
    for (String pool : sales.callOffs()) {
      warnings.add(
          "all or part of the call-off of "
              + pool
              + " is lost; repeat it, but pay no listed refund twice");
    }
    sales.doubts().forEach(why -> warnings.add("more may be lost than is listed, because " + why));
    return warnings;
  }

  /** Returns the first {@link #SHOWN} lines of the list as a table. */
  public String table() {
    return table(SHOWN);
  }

  public String table(int limit) {
    TextTable table =
        new TextTable(
            "DROPPED",
            "ORDER",
            "TIME",
            "PRODUCT",
            "QUANTITY",
            "AMOUNT",
            "BUYER PAID",
            "PAID BY",
            "CUSTOMER");
    sales.rows().stream()
        .limit(limit)
        .forEach(row ->
            table.row(
                row.kind(),
                row.order(),
                row.time(),
                row.name(),
                row.quantity(),
                row.amount(),
                row.buyerPaid(),
                row.paidBy(),
                row.customer()));
    return table.render();
  }

  /** Returns the latest of these restore points. The list cannot contain sales after its time. */
  public static RestorePoint last(List<RestorePoint> ends) {
    return Collections.max(ends, Comparator.comparingLong(end -> end.state().timeMs()));
  }
}
