package toystore.tests.support.skips;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Prints which tests and checks did not run, and why. This is the last step of {@code mvn verify}.
 */
final class SkipSummary {
  /**
   * The file, relative to each module, in which {@link SkipRecorder} lists the skipped tests. Each
   * line has the time, the name of the test and the reason, separated by tabs.
   */
  static final String FILE = "target/skipped-tests.tsv";

  /**
   * The maximum depth of the search for {@link #FILE}, counted from the root of the repository.
   * This depth is enough for a nested module such as {@code services/lib/node}.
   */
  private static final int DEPTH = 5;

  private SkipSummary() {}

  /**
   * Prints the summary.
   *
   * @param arguments the root directory of the repository, the time at which the build started,
   *     whether the build skipped creating the JVM's start-up (AOT) caches, and a text that
   *     contains the excluded JUnit tags
   */
  public static void main(String[] arguments) throws IOException {
    describe(Path.of(arguments[0]), Instant.parse(arguments[1]), arguments[3])
        .forEach(System.out::println);
    System.out.println("Error Prone and NullAway are not a part of this run: mvn -Plint");
    if (Boolean.parseBoolean(arguments[2])) {
      System.out.println(
          "This build did not create the start-up caches. Before you measure: bin/toyctl train");
    }
  }

  /**
   * Returns the lines of the summary. Ignores tests that were skipped before {@code start}, because
   * those records come from earlier builds.
   */
  static List<String> describe(Path home, Instant start, String excludedTags) throws IOException {
    Map<String, Set<String>> testsByReason = new TreeMap<>();
    try (Stream<Path> files = Files.find(home, DEPTH, (file, _) -> file.endsWith(FILE))) {
      for (Path file : files.toList()) {
        for (String line : Files.readAllLines(file)) {
          String[] fields = line.split("\t", -1);
          if (!Instant.parse(fields[0]).isBefore(start)) {
            testsByReason.computeIfAbsent(fields[2], _ -> new TreeSet<>()).add(fields[1]);
          }
        }
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(testsByReason.isEmpty() ? "No test was skipped." : "Skipped tests, by reason:");
    testsByReason.forEach((reason, tests) -> {
      lines.add("  " + reason);
      tests.forEach(test -> lines.add("    " + test));
    });
    if (excludedTags.contains("conventions")) {
      lines.add(
          "The format, the architecture and the documents are unchecked: mvn verify -Pconventions");
    }
    if (excludedTags.contains("slow")) {
      lines.add("The slow tests did not run: mvn verify -Pslow");
    }
    if (excludedTags.contains("long")) {
      lines.add("The long tests did not run: .ci/run long SUITE");
    }
    return lines;
  }
}
