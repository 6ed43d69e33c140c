package toystore.lab.grade;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.StageHistory;
import toystore.toyctl.cluster.TextTable;

/**
 * The outcome of one stage.
 *
 * @param skipped why the stage could not run on this store
 * @param findings what the store has done wrong, including the differences of its replicas
 * @param comparison the comparison of the replicas, if the stage has one
 * @param outputs the end of each node's output
 */
public record StageResult(
    GradeStage stage,
    Optional<String> skipped,
    List<GradeFinding> findings,
    Optional<RecordComparison> comparison,
    StageHistory history,
    Map<String, String> outputs) {
  static StageResult skip(GradeStage stage, String why) {
    return new StageResult(
        stage,
        Optional.of(why),
        List.of(),
        Optional.empty(),
        new StageHistory(List.of()),
        Map.of());
  }

  String result() {
    return skipped.isPresent() ? "skipped" : findings.isEmpty() ? "passed" : "failed";
  }

  /** What the result does not cover, or an empty text. */
  String remark() {
    boolean blind = comparison.filter(replicas -> !replicas.unread().isEmpty()).isPresent();
    return skipped.orElse(blind ? "not all replicas were compared" : "");
  }

  public String text() {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(
        "%-9s %s%s".formatted(stage.label(), result(), remark().isEmpty() ? "" : ": " + remark()));
    for (GradeFinding finding : findings) {
      lines.add("  " + TextTable.printable(finding.sentence()));
      finding.evidence().forEach(line -> lines.add("    " + line));
      lines.add("    Usual cause: %s. See %s".formatted(finding.cause(), finding.lesson()));
    }
    return lines.toString();
  }
}
