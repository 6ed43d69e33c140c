package toystore.lab.recorded;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ShortOrder;
import toystore.toyctl.cluster.TextTable;

/**
 * The result of {@link RecordedExperiment}, which repeats an experiment that was recorded with the
 * reference system. The reference system is an earlier toy store whose answers this store must
 * reproduce.
 *
 * @param recorded the orders that the reference system had at the end of the recorded experiment
 * @param logs the orders that each order replica had at the end of the repeated experiment, by
 *     replica name
 * @param findings the differences between the repeated and the recorded experiment
 */
public record RecordedReport(
    List<ShortOrder> recorded,
    Map<String, List<ShortOrder>> logs,
    List<CaseResult> cases,
    List<String> findings) {

  /**
   * The result of one test case.
   *
   * @param problem how the store behaved differently from the reference system, or null if the case
   *     passed
   */
  public record CaseResult(String part, String name, @Nullable String problem) {
    String text() {
      return (problem == null ? "passed  " : "FAILED  ")
          + part
          + ": "
          + name
          + (problem == null ? "" : ": " + problem);
    }
  }

  public RecordedReport {
    recorded = List.copyOf(recorded);
    cases = List.copyOf(cases);
    findings = List.copyOf(findings);
  }

  /** Returns whether the store behaved like the reference system. */
  public boolean holds() {
    return findings.isEmpty() && cases.stream().allMatch(result -> result.problem() == null);
  }

  /**
   * Returns the report as text. A table shows the orders of all replicas side by side. Below it,
   * the text says how many test cases passed, whether clients could notice the crashes, and whether
   * all replicas ended with the same orders.
   */
  public String text() {
    Map<String, List<ShortOrder>> sorted = new TreeMap<>(logs);
    List<String> header = new ArrayList<>(List.of("ORDER", "RECORDED"));
    header.addAll(sorted.keySet());
    TextTable table = new TextTable(header.toArray(String[]::new));
    for (int row = 0; row < recorded.size(); row++) {
      List<@Nullable Object> cells = new ArrayList<>();
      cells.add(recorded.get(row).number());
      cells.add(inWords(recorded.get(row)));
      for (List<ShortOrder> log : sorted.values()) {
        cells.add(row < log.size() ? inWords(log.get(row)) : null);
      }
      table.row(cells.toArray());
    }
    long passed = cases.stream().filter(result -> result.problem() == null).count();
    return table.render()
        + "\n\n"
        + passed
        + " of "
        + cases.size()
        + " recorded test cases passed.\n"
        + "Can clients notice the failures, in purchases or in the final check? "
        + (holds() ? "No." : "See the differences below.")
        + "\nDo all replicas end with the same database? "
        + (sorted.values().stream().distinct().count() == 1 ? "Yes." : "No.");
  }

  private static String inWords(ShortOrder order) {
    return order.quantity() + " " + order.name();
  }
}
