package toystore.tests.system;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The last step of {@code mvn verify}: says which tests did not run, and why. */
final class SkippedTests {
  /** AssertJ puts the description of an assumption in brackets, before the values. */
  private static final Pattern DESCRIPTION = Pattern.compile("not met due to: \\[(.+?)]");

  /** The depth of a report below the repository, as in db/raft/target/surefire-reports/FILE. */
  private static final int DEPTH = 5;

  private SkippedTests() {}

  /**
   * Prints the summary.
   *
   * @param arguments the repository, the start of the build, whether the start-up caches were left
   *     out, and a text that contains the excluded tags
   */
  public static void main(String[] arguments) throws IOException {
    describe(Path.of(arguments[0]), Instant.parse(arguments[1]), arguments[3])
        .forEach(System.out::println);
    System.out.println("Error Prone and NullAway did not run. To run them: mvn -Plint");
    if (Boolean.parseBoolean(arguments[2])) {
      System.out.println(
          "This build did not create the start-up caches. Before you measure: bin/toyctl train");
    }
  }

  /** Ignores the reports that are older than the build. */
  static List<String> describe(Path home, Instant start, String excludedTags) throws IOException {
    Map<String, Set<String>> testsByReason = new TreeMap<>();
    try (Stream<Path> reports =
        Files.find(
            home,
            DEPTH,
            (file, attributes) ->
                file.toString().matches(".*/target/surefire-reports/TEST-[^/]*\\.xml")
                    && !attributes.lastModifiedTime().toInstant().isBefore(start))) {
      for (Path report : reports.toList()) {
        collect(report, testsByReason);
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(testsByReason.isEmpty() ? "No test was skipped." : "Skipped tests, by reason:");
    testsByReason.forEach(
        (reason, tests) -> {
          lines.add("  " + reason);
          tests.forEach(test -> lines.add("    " + test));
        });
    for (String tag : List.of("slow", "long")) {
      if (excludedTags.contains(tag)) {
        lines.add("The " + tag + " tests did not run. To run them: mvn verify -P" + tag);
      }
    }
    return lines;
  }

  private static void collect(Path report, Map<String, Set<String>> testsByReason)
      throws IOException {
    NodeList skips;
    try {
      skips =
          DocumentBuilderFactory.newDefaultInstance()
              .newDocumentBuilder()
              .parse(report.toFile())
              .getElementsByTagName("skipped");
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(report + " is not a report of tests", e);
    }
    for (int i = 0; i < skips.getLength(); i++) {
      Element skip = (Element) skips.item(i);
      testsByReason
          .computeIfAbsent(reason(skip), _ -> new TreeSet<>())
          .add(name((Element) skip.getParentNode()));
    }
  }

  /** A condition gives its reason as an attribute, and an assumption gives a stack trace. */
  private static String reason(Element skip) {
    String text =
        skip.hasAttribute("message") ? skip.getAttribute("message") : skip.getTextContent();
    Matcher description = DESCRIPTION.matcher(text);
    return description.find()
        ? description.group(1)
        : text.lines()
            .findFirst()
            .orElse("no reason was given")
            .replaceFirst("^(\\S+Exception: )?(Assumption failed: )?", "");
  }

  private static String name(Element test) {
    String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
    String method = test.getAttribute("name").replaceFirst("\\(.*", "");
    return method.isEmpty() ? type : type + "." + method;
  }
}
