package toystore.lab.grade.judge;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * One fault that the grader has found in a store.
 *
 * @param sentence the description of the fault
 * @param evidence the few requests, answers and kills that demonstrate the fault, one on each line
 * @param cause the programming mistake that usually causes the fault, or empty if the evidence
 *     points to no particular mistake
 * @param lesson the file and anchor of the section in the manual that explains the cause, or empty
 *     if there is no cause
 * @param more the descriptions of further faults of the same kind
 */
public record GradeFinding(
    String sentence, List<String> evidence, String cause, String lesson, List<String> more) {
  public GradeFinding {
    evidence = List.copyOf(evidence);
    more = List.copyOf(more);
  }

  public static GradeFinding of(String sentence, UsualCause cause, List<String> evidence) {
    return new GradeFinding(sentence, evidence, cause.text, cause.lesson, List.of());
  }

  /** Returns a finding whose evidence is the given events, in chronological order. */
  public static GradeFinding of(
      String sentence, UsualCause cause, Stream<? extends StageEvent> events) {
    return of(
        sentence,
        cause,
        events
            .distinct()
            .sorted(Comparator.comparingLong(StageEvent::begin))
            .map(StageEvent::line)
            .toList());
  }

  public boolean hasCause(UsualCause usual) {
    return cause.equals(usual.text);
  }

  public GradeFinding with(List<String> lines) {
    return new GradeFinding(
        sentence, Stream.concat(evidence.stream(), lines.stream()).toList(), cause, lesson, more);
  }

  GradeFinding with(String line) {
    return with(List.of(line));
  }

  /**
   * Merges findings of the same kind into one. Returns the first finding, with the sentences of the
   * remaining findings in {@code more}, or an empty stream if there are no findings.
   */
  static Stream<GradeFinding> firstOf(Stream<GradeFinding> kind) {
    List<GradeFinding> all = kind.toList();
    List<String> more = all.stream().skip(1).map(GradeFinding::sentence).toList();
    return all.stream()
        .limit(1)
        .map(one -> new GradeFinding(one.sentence, one.evidence, one.cause, one.lesson, more));
  }
}
