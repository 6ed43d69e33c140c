package toystore.db.raft.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lets TLC check whether the specification in {@code db/raft/spec} explains traces. */
public final class TraceChecker {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Pattern EXPLAINED = Pattern.compile("<<\"explained\", (\\d+)>>");

  private final ModelChecker checker;

  /**
   * Creates a checker for one call.
   *
   * @param directory an empty directory
   */
  public TraceChecker(Path directory) {
    this.checker = new ModelChecker(directory, ModelChecker.Length.SHORT, LIMIT, 512);
  }

  /**
   * Returns which traces the specification explains, as numbers from 1.
   *
   * @param traces the texts of {@link ProtocolTrace}s of the members m1, m2 and m3
   */
  public Set<Integer> findExplained(Collection<String> traces)
      throws IOException, InterruptedException {
    return findExplained(traces, "", "");
  }

  /** Like {@link #findExplained(Collection)}, but with a wrong version of one rule. */
  public Set<Integer> findExplainedWithMistake(
      Collection<String> traces, String rule, String wrongVersion)
      throws IOException, InterruptedException {
    return findExplained(traces, "Wrong" + wrongVersion + "\n", "  " + rule + " <- Wrong\n");
  }

  private Set<Integer> findExplained(
      Collection<String> traces, String definition, String replacement)
      throws IOException, InterruptedException {
    checker.addModule(
        "Observations",
        "---- MODULE Observations ----\nEXTENDS RaftTrace\nObserved == <<\n"
            + String.join(",\n", traces)
            + ">>\n"
            + definition
            + "====\n");
    ModelChecker.Result result =
        checker.check(
            "Observations",
            """
            INIT TraceInit
            NEXT TraceNext
            CONSTANTS
              m1 = m1
              m2 = m2
              m3 = m3
              Nobody = Nobody
              Member = {m1, m2, m3}
              SlowDisks = TRUE
              Traces <- Observed
            """
                + replacement);
    assertThat(result.isComplete()).as(result.output()).isTrue();
    return EXPLAINED
        .matcher(result.output())
        .results()
        .map(explained -> Integer.valueOf(explained.group(1)))
        .collect(Collectors.toSet());
  }
}
