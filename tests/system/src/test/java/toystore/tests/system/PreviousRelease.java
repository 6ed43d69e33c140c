package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A checkout of the last release, built from the history of the project. */
final class PreviousRelease {
  /** After each release, replace this commit by the released one. */
  private static final String COMMIT = "c94a95a439c5";

  static final Path HOME = SourceTree.HOME.resolve("tests/system/target/previous-" + COMMIT);

  private PreviousRelease() {}

  /** Builds the release without start-up caches, which cost a test more time than they save. */
  static synchronized void build() throws IOException, InterruptedException {
    Path built = HOME.resolve("built");
    if (Files.exists(built)) {
      return;
    }
    assumeTrue(
        shell("git cat-file -e " + COMMIT).waitFor() == 0,
        "this clone lacks the history of the project");
    Files.createDirectories(HOME);
    Process build =
        shell(
            "git archive "
                + COMMIT
                + " | tar -x -C \"$0\" && cd \"$0\" && mvn -B -q -Dquick -pl toyctl/cli -am package");
    String output = new String(build.getInputStream().readAllBytes(), UTF_8);
    assertThat(build.waitFor()).as("the build of the release: %s", output).isZero();
    Files.createFile(built);
  }

  private static Process shell(String script) throws IOException {
    return new ProcessBuilder("sh", "-c", script, HOME.toString())
        .directory(SourceTree.HOME.toFile())
        .redirectErrorStream(true)
        .start();
  }
}
