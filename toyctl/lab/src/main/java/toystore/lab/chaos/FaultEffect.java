package toystore.lab.chaos;

import static toystore.lab.check.RequestProblems.Kind;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.RequestProblems.Problem;

/**
 * The numbers of failed and slow requests that are attributed to one injected fault.
 *
 * @param fault the fault, or null for the time before the first fault
 * @param unavailable the number of responses with status 503
 * @param unanswered the number of requests without a response
 * @param longWaits the number of requests for whose outcome a client waited longer than 1 s
 * @param longestWaitMs the longest of these waits in milliseconds, or 0 if there was none
 */
record FaultEffect(
    @Nullable InjectedFault fault,
    int unavailable,
    int unanswered,
    int longWaits,
    long longestWaitMs) {
  /**
   * Attributes each failed or slow request to one fault. This is the fault that was active when the
   * request began. If no fault was active, it is the first fault that was injected during the
   * request, or else the last fault before the request.
   *
   * @param faults the faults in the order of their injection; at most one is active at any time
   * @return an effect for each fault, in the same order; if there are problems before the first
   *     fault, an additional effect for these problems comes first
   */
  static List<FaultEffect> of(
      List<InjectedFault> faults, List<Problem> problems, FaultTimeline timeline) {
    List<List<Problem>> problemsOfFault = new ArrayList<>();
    for (int i = 0; i <= faults.size(); i++) {
      problemsOfFault.add(new ArrayList<>());
    }
    for (Problem problem : problems) {
      int fault =
          indexOfCause(
              faults, timeline.msOf(problem.beginNanos()), timeline.msOf(problem.endNanos()));
      problemsOfFault.get(fault + 1).add(problem);
    }
    List<FaultEffect> effects = new ArrayList<>();
    if (!problemsOfFault.getFirst().isEmpty()) {
      effects.add(of(null, problemsOfFault.getFirst()));
    }
    for (int i = 0; i < faults.size(); i++) {
      effects.add(of(faults.get(i), problemsOfFault.get(i + 1)));
    }
    return effects;
  }

  /**
   * Returns the index of the fault to which a request is attributed, or -1 if the request ended
   * before the first fault.
   */
  private static int indexOfCause(List<InjectedFault> faults, long beginMs, long endMs) {
    int last = -1;
    for (int i = 0; i < faults.size() && faults.get(i).injectedMs() <= endMs; i++) {
      if (faults.get(i).healedMs() >= beginMs) {
        return i;
      }
      last = i;
    }
    return last;
  }

  private static FaultEffect of(@Nullable InjectedFault fault, List<Problem> problems) {
    return new FaultEffect(
        fault,
        count(problems, Kind.UNAVAILABLE),
        count(problems, Kind.UNANSWERED),
        count(problems, Kind.LONG_WAIT),
        problems.stream()
            .filter(problem -> problem.kind() == Kind.LONG_WAIT)
            .mapToLong(problem -> (problem.endNanos() - problem.beginNanos()) / 1_000_000)
            .max()
            .orElse(0));
  }

  private static int count(List<Problem> problems, Kind kind) {
    return (int) problems.stream().filter(problem -> problem.kind() == kind).count();
  }

  /** Combines the effects of two faults of the same kind. */
  FaultEffect plus(FaultEffect other) {
    return new FaultEffect(
        fault,
        unavailable + other.unavailable,
        unanswered + other.unanswered,
        longWaits + other.longWaits,
        Math.max(longestWaitMs, other.longestWaitMs));
  }

  /** Returns the name of the kind of fault, for tables. */
  String name() {
    return fault == null ? "(before the first fault)" : fault.name();
  }
}
