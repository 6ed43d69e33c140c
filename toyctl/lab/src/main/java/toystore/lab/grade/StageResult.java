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
 * The outcome of one test stage of {@code toyctl grade}.
 *
 * @param skipped whether the stage has neither passed nor failed
 * @param remark the reason why the stage was skipped, or additional information about its result;
 *     may be empty
 * @param findings the faults found in the store, including differences between its replicas
 * @param hurtClients whether any finding is about an answer that an ordinary client would have
 *     received
 * @param comparison the comparison of the replicas' orders, if the stage made one
 * @param outputs the last part of each node's output, by node name
 */
public record StageResult(
    GradeStage stage,
    boolean skipped,
    String remark,
    List<GradeFinding> findings,
    boolean hurtClients,
    Optional<RecordComparison> comparison,
    StageHistory history,
    Map<String, String> outputs) {
  static StageResult skip(GradeStage stage, String why) {
    return new StageResult(
        stage,
        true,
        why,
        List.of(),
        false,
        Optional.empty(),
        new StageHistory(List.of()),
        Map.of());
  }

  String result() {
    return skipped ? "skipped" : findings.isEmpty() ? "passed" : "failed";
  }

  /**
   * Returns the sentence of the first finding or, if the stage was skipped, the reason. Returns
   * empty if the stage passed.
   */
  Optional<String> headline() {
    return findings.stream()
        .findFirst()
        .map(finding -> TextTable.printable(finding.sentence()))
        .or(() -> skipped ? Optional.of(remark) : Optional.empty());
  }

  /**
   * Formats the result as text. The remark of a failed stage gets a separate line, so that it is
   * not mistaken for the reason of the failure.
   *
   * @param whole whether to list the further findings of the same kind below each finding, instead
   *     of only counting them
   */
  public String text(boolean whole) {
    StringJoiner lines = new StringJoiner("\n");
    boolean inline = findings.isEmpty() && !remark.isEmpty();
    lines.add("%-9s %s%s".formatted(stage.label(), result(), inline ? ": " + remark : ""));
    for (GradeFinding finding : findings) {
      lines.add("  " + TextTable.printable(finding.sentence()));
      finding.evidence().forEach(line -> lines.add("    " + line));
      if (!finding.more().isEmpty()) {
        lines.add("    and " + finding.more().size() + " more like this" + (whole ? ":" : ""));
      }
      if (whole) {
        finding.more().forEach(more -> lines.add("      " + TextTable.printable(more)));
      }
      if (!finding.cause().isEmpty()) {
        lines.add("    Usual cause: %s. See %s".formatted(finding.cause(), finding.lesson()));
      }
    }
    if (!inline && !remark.isEmpty()) {
      lines.add("  Remark: " + remark);
    }
    return lines.toString();
  }
}
