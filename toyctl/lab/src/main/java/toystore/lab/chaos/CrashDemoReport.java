package toystore.lab.chaos;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import toystore.lab.check.LatencySummary;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.ReportPage;
import toystore.lab.report.ReportPage.Section;
import toystore.toyctl.cluster.TextTable;

/**
 * The result of {@code toyctl demo crash}.
 *
 * @param target the name of the killed node, or "leader" if each crash killed the order leader
 * @param purchases the latency of purchases, from the first attempt to the acknowledgement
 * @param gaps for each crash, the longest time during which no client received an acknowledgement
 * @param slowest for each crash, the latency of the slowest purchase
 * @param returns for each crash, the longest time without an acknowledgement while the killed node
 *     restarted
 * @param errors the number of responses with status 503
 * @param disturbances the number of requests without a response
 * @param charts a chart of the whole run, followed by charts of the crashes with the longest gaps
 */
record CrashDemoReport(
    long seed,
    String target,
    int clients,
    double seconds,
    List<Crash> crashes,
    long orders,
    long reads,
    LatencySummary purchases,
    LatencySummary gaps,
    LatencySummary slowest,
    LatencySummary returns,
    long errors,
    long disturbances,
    List<Integer> acknowledgedPerSecond,
    PromiseReport proof,
    List<FaultTimeline.Event> timeline,
    @JsonIgnore List<PurchaseChart> charts)
    implements FaultReport {
  CrashDemoReport {
    crashes = List.copyOf(crashes);
    acknowledgedPerSecond = List.copyOf(acknowledgedPerSecond);
    timeline = List.copyOf(timeline);
    charts = List.copyOf(charts);
  }

  @Override
  public boolean holds() {
    return proof.holds();
  }

  @Override
  public ReportPage page() {
    List<Section> sections = new ArrayList<>();
    sections.add(Section.charts("Purchases during the run", charts.subList(0, 1)));
    if (charts.size() > 1) {
      sections.add(Section.charts("The crash with the longest gap", charts.subList(1, 2)));
    }
    if (charts.size() > 2) {
      sections.add(
          Section.charts(
                  charts.size() == 3 ? "1 more crash" : charts.size() - 2 + " more crashes",
                  charts.subList(2, charts.size()))
              .fold());
    }
    sections.add(
        Section.table(
                "Crashes",
                "A gap is a time during which no client received an acknowledgement. The slowest"
                    + " purchase is chosen from the purchases that were in progress between the"
                    + " kill and the end of the node's return.",
                table(
                    "Crash",
                    "Killed node",
                    "Last purchase before the gap (ms after the kill)",
                    "New leader elected (ms after the kill)",
                    "New leader",
                    "First purchase after the gap (ms after the kill)",
                    "Length of the gap (ms)",
                    "Latency of the slowest purchase (ms)",
                    "Killed node restarted (ms after the kill)",
                    "Killed node caught up (ms after the kill)",
                    "Longest gap after the restart (ms)"))
            .foldIfLong(crashes.size()));
    sections.add(Section.text("Measurements", figures() + proof.text()));
    sections.add(FaultTimeline.section(timeline));
    return new ReportPage(
        "Crash of "
            + targetInWords()
            + ", "
            + (crashes.size() == 1 ? "once" : crashes.size() + " times"),
        holds(),
        conclusions(),
        proof.findings(),
        sections);
  }

  @Override
  public String text() {
    return table(
                "CRASH",
                "NODE",
                "LAST ACK",
                "ELECTED",
                "LEADER",
                "FIRST ACK",
                "GAP",
                "SLOWEST",
                "RESTARTED",
                "CAUGHT UP",
                "GAP AT RESTART")
            .render()
        + "\n"
        + "(GAP is the longest time without an acknowledgement between the kill and the restart."
        + " GAP AT RESTART is the longest time without an acknowledgement after the restart."
        + " SLOWEST is the latency of the slowest purchase. The other times are times since the"
        + " kill. All times are in ms.)\n\n"
        + figures()
        + proof.text()
        + "\n\n"
        + String.join("\n", conclusions());
  }

  private TextTable table(String... header) {
    TextTable table = new TextTable(header);
    crashes.forEach(crash -> crash.row(table));
    return table;
  }

  private String figures() {
    return String.format(
        Locale.ROOT,
        """
        seed %d, %d clients, %.0f s, %d orders, %d reads
        longest time without an acknowledgement after each kill: %s
        longest time without an acknowledgement in each restart: %s
        slowest purchase in each crash: %s
        errors: %d responses with status 503, %d requests without a response
        """,
        seed,
        clients,
        seconds,
        orders,
        reads,
        gaps.inWords(),
        returns.inWords(),
        slowest.inWords(),
        errors,
        disturbances);
  }

  private String targetInWords() {
    return target.equals(CrashDemo.LEADER) ? "the leader" : target;
  }

  /**
   * Answers two questions: whether clients noticed the crashes, and whether all replicas are equal
   * at the end.
   */
  List<String> conclusions() {
    boolean noticed = errors + disturbances > 0 || !proof.ledger().clean();
    return List.of(
        String.format(
            Locale.ROOT,
            "Did a request or the final check fail? %s: in %d crashes of %s, %s, and the final"
                + " check found %s.%s"
                + " The slowest purchase in a crash took %.0f ms (median %.0f ms)."
                + " The median of all purchases is %.0f ms. At the end, of %d acknowledged orders"
                + " %d were found, %d were lost, and %d were duplicated.",
            noticed ? "Yes" : "No",
            crashes.size(),
            targetInWords(),
            errors + disturbances == 0
                ? "no request failed"
                : (errors + disturbances) + " requests failed",
            proof.ledger().clean() ? "no error" : "errors",
            crashes.stream()
                .max(Comparator.comparingDouble(Crash::longestGap))
                .map(Crash::longestGapInWords)
                .map(gap -> " The longest pause of all purchases was " + gap + ".")
                .orElse(""),
            slowest.max(),
            slowest.p50(),
            purchases.p50(),
            proof.ledger().acknowledged(),
            proof.ledger().found(),
            proof.ledger().lost(),
            proof.ledger().duplicated()),
        String.format(
            Locale.ROOT,
            "Do all replicas end with the same database? %s: all rows of all replicas were"
                + " compared, with %d orders. The stock %s.",
            proof.replicasEqual() ? "Yes" : "No",
            proof.ledger().acknowledged(),
            proof.stockExact() ? "matches the orders" : "DOES NOT match the orders"));
  }
}
