package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.tests.support.files.FileTrees;
import toystore.tests.system.SourceTree;

/** The user's manual of the last release, whose examples must work with today's store. */
public final class LastManual {
  /**
   * A change that an example needs.
   *
   * @param words what the changelog says about it
   * @param regex the part of the example that changes
   * @param replacement empty if the whole command is gone
   */
  private record Step(String words, String regex, String replacement) {}

  /** Empty after each release. */
  private static final List<Step> STEPS = List.of();

  private LastManual() {}

  /** The directory with its README and {@code docs}. Skips the test if git lacks them. */
  public static Path home() throws IOException, InterruptedException {
    return PreviousRelease.LAST.documents();
  }

  /** The pages of the user's manual in a checkout. */
  public static List<Path> pages(Path home) throws IOException {
    return Stream.concat(
            Stream.of(home.resolve("README.md")), FileTrees.paths(home.resolve("docs")).stream())
        .filter(file ->
            home.relativize(file).toString().matches("(?!docs/(internals|changelog)).*\\.md"))
        .sorted()
        .toList();
  }

  /** Returns an example as somebody has it who has followed the changelog. */
  public static String upgraded(String example) throws IOException {
    String changelog = upgradeSteps();
    String changed = example;
    for (Step step : STEPS) {
      assertThat(changelog).contains(step.words());
      changed = changed.replaceAll(step.regex(), step.replacement());
    }
    return changed;
  }

  /** The changelog's section on the upgrade from the last release. Empty until there is one. */
  static String upgradeSteps() throws IOException {
    return Stream.of(Files.readString(SourceTree.HOME.resolve("docs/changelog.md")).split("\n## "))
        .filter(section -> section.startsWith("From " + ReleaseCheck.RELEASE_BEFORE + " to "))
        .findFirst()
        .orElse("");
  }
}
