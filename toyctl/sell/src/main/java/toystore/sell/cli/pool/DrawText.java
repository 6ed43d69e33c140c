package toystore.sell.cli.pool;

import java.util.ArrayList;
import java.util.List;
import toystore.protocol.api.Draw;
import toystore.sell.draw.DrawCheck;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cluster.TextTable;

/**
 * Formats the result of {@code toyctl pool draw} as text for people. The text claims only what the
 * check has verified, and lists what was not checked.
 */
final class DrawText {
  private static final String LIMITS =
      """
      checked: the positions in the queue, and that nobody passed a basket that certainly fitted
      not checked: who the buyers are, products that have left the pool, and the choice of the seed
      (whoever controls the store's disks can draw again)
      a missing draw is found only for the pool's present opens_at\
      """;

  private static final String HOW_TO_CHECK =
      """
      A lot is the SHA-256 of SEED:ID, with the seed of its draw; without a draw, SEED is empty.
      To find yours, put your checkout's id into: printf %s 'SEED:ID' | sha256sum
      Within a draw, the lots ascend.\
      """;

  private DrawText() {}

  static String ofPositions(List<DrawCheck.Place> positions, DrawCheck.Report report) {
    TextTable table = new TextTable("POSITION", "CHECKOUT", "DRAW", "OUTCOME");
    positions.forEach(p -> table.row(p.place(), p.checkout(), p.draw(), p.outcome()));
    return table.render() + "\n\n" + of(report);
  }

  static String ofLots(List<DrawCheck.Lot> lots, DrawCheck.Report report) {
    TextTable table = new TextTable("POSITION", "LOT", "DRAW", "OUTCOME");
    lots.forEach(lot -> table.row(lot.place(), lot.lot(), lot.draw(), lot.outcome()));
    return String.join("\n\n", table.render(), HOW_TO_CHECK, of(report));
  }

  static String of(DrawCheck.Report report) {
    List<String> lines = new ArrayList<>();
    for (Draw draw : report.draws()) {
      lines.add(
          "draw " + (lines.size() + 1) + ": " + entries(draw.entries()) + ", seed " + draw.seed());
    }
    lines.add(
        report.draws().isEmpty()
            ? "the feed has no draw: a pool draws only when it opens while it has a queue"
            : LIMITS);
    if (report.feedIsCut()) {
      lines.add("archiving has cut the feed: earlier draws, entries and sales are not checked");
    }
    if (report.servedBeforeDraw() > 0) {
      lines.add(
          Plural.of(report.servedBeforeDraw(), "basket", "baskets")
              + " took units before the first draw");
    }
    lines.add(
        (entries(report.entries()) + ", ")
            + Plural.of(report.turns(), "turn, ", "turns, ")
            + (report.waiting() + " still waiting, ")
            + (report.skipped() + " skipped because they may not have fitted"));
    lines.add(conclusion(report));
    report.findings().forEach(finding -> lines.add("  " + TextTable.printable(finding)));
    return String.join("\n", lines);
  }

  private static String entries(int count) {
    return Plural.of(count, "entry", "entries");
  }

  private static String conclusion(DrawCheck.Report report) {
    return switch (report.verdict()) {
      case FOLLOWED -> followed(report.drawnTurns(), report.turns() - report.drawnTurns());
      case NO_DRAW -> "there was no draw; " + followed(0, report.turns());
      case PRECEDED ->
          "the draw did NOT decide alone: " + entries(report.aheadOfDraw()) + " stood before it:";
      case VIOLATED ->
          "the turns did NOT follow "
              + (report.draws().isEmpty() ? "the sequence of entry" : "the draw")
              + " in "
              + Plural.of(report.violations(), "case:", "cases:");
      case UNKNOWN -> "the turns cannot be checked:";
    };
  }

  private static String followed(int drawn, int others) {
    if (others == 0) {
      return drawn == 0 ? "nobody has had a turn" : "the turns followed the draw";
    }
    return drawn == 0
        ? "the turns followed the sequence of entry"
        : Plural.of(drawn, "turn", "turns")
            + " followed the draw; "
            + others
            + " without a draw followed the sequence of entry";
  }
}
