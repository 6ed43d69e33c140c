package toystore.lab.grade;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Expected;
import toystore.lab.grade.judge.StageEvent.Kill;

/**
 * The results of all test stages of one run of {@code toyctl grade}. The report also answers two
 * overall questions: whether clients noticed the crashes, and whether all replicas have the same
 * orders.
 *
 * @param notes remarks about the whole run, such as tolerated deviations in the store's answers and
 *     checks that could not be made
 */
public record GradeReport(long seed, List<StageResult> results, List<String> notes) {
  /** The result of one stage in the JSON output. */
  public record Row(String name, String result, List<GradeFinding> findings, String remark) {}

  /** The result of the whole run in the JSON output. */
  public record Data(List<Row> stages, List<String> conclusions, long seed) {}

  public boolean holds() {
    return results.stream().allMatch(result -> result.findings().isEmpty());
  }

  /**
   * Returns this store's row for the CSV file of {@code --table}, in which a teacher collects the
   * results of many stores. The map keys are the column names.
   */
  public Map<String, String> tableRow(String store) {
    Map<String, String> row = new LinkedHashMap<>(Map.of("store", store));
    Stream.of(GradeStage.values()).forEach(stage -> row.put(stage.label(), ""));
    results.forEach(result -> row.put(result.stage().label(), result.result()));
    row.put(
        "first_finding",
        results.stream()
            .sorted(Comparator.comparing(StageResult::skipped))
            .flatMap(result -> result.headline().stream())
            .findFirst()
            .orElse(""));
    Stream<String> remarks =
        results.stream()
            .map(StageResult::remark)
            .filter(remark -> !remark.isEmpty())
            .distinct()
            .map(remark -> stages(result -> result.remark().equals(remark)) + ": " + remark);
    row.put("remarks", Stream.concat(remarks, notes.stream()).collect(Collectors.joining(" | ")));
    return row;
  }

  public Data data() {
    return new Data(
        results.stream()
            .map(each ->
                new Row(each.stage().label(), each.result(), each.findings(), each.remark()))
            .toList(),
        conclusions(),
        seed);
  }

  /** Returns the summary lines that are printed below the results of the stages. */
  public List<String> conclusions() {
    List<String> lines = new ArrayList<>();
    lines.add("Did clients notice the crashes? " + noticed());
    lines.add("Do all replicas have the same orders? " + agreed());
    results.stream()
        .flatMap(result -> result.history().all(Call.class))
        .filter(call -> call.expected() != Expected.ANYTHING)
        .mapToLong(call -> call.end() - call.begin())
        .max()
        .ifPresent(nanos ->
            lines.add(
                String.format(
                    Locale.ROOT, "The longest delay of a client was %.2f s.", nanos / 1e9)));
    notes.forEach(note -> lines.add("Note: " + note));
    lines.add("The seed was " + seed + ".");
    return lines;
  }

  private String noticed() {
    Predicate<StageResult> crashed =
        result -> result.history().all(Kill.class).findAny().isPresent();
    String wrong = stages(crashed.and(StageResult::hurtClients));
    String errors = stages(crashed.and(each -> !each.history().failures().isEmpty()));
    if (!wrong.isEmpty()) {
      return "Yes, in: " + wrong + ".";
    }
    if (!errors.isEmpty()) {
      return "Yes, but only by errors that are allowed, in: " + errors + ".";
    }
    return stages(crashed).isEmpty() ? "Not tested, because no node was killed." : "No.";
  }

  private String agreed() {
    String differing =
        stages(result -> result.comparison().filter(RecordComparison::differ).isPresent());
    List<RecordComparison> all =
        results.stream().flatMap(result -> result.comparison().stream()).toList();
    if (!differing.isEmpty()) {
      return "No, in: " + differing + ".";
    }
    String cutShort =
        stages(result ->
            result.stage().replicas > 0
                && !result.findings().isEmpty()
                && result.comparison().isEmpty());
    if (!cutShort.isEmpty()) {
      return "Not known, because these stages ended before the comparison: " + cutShort + ".";
    }
    String wrong =
        stages(result -> result.comparison().filter(c -> !c.findings().isEmpty()).isPresent());
    String yes = wrong.isEmpty() ? "Yes." : "Yes, but not those that were sold, in: " + wrong + ".";
    return all.stream()
        .flatMap(comparison -> comparison.unread().stream())
        .findFirst()
        .map(why -> "Their files were not compared: " + why + ".")
        .orElse(all.isEmpty() ? "They were not compared in these stages." : yes);
  }

  private String stages(Predicate<StageResult> test) {
    return results.stream()
        .filter(test)
        .map(result -> result.stage().label())
        .collect(Collectors.joining(", "));
  }
}
