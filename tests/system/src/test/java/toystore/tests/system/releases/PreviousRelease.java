package toystore.tests.system.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.tests.system.SourceTree;

/** The releases from which tests upgrade a store, newest first, built from git's history. */
enum PreviousRelease {
  /** After each release, move this commit to {@link #BEFORE_LAST}, and name the released one. */
  LAST("9b42bc227522", "toyctl/distribution"),

  /** The newest release that is too old for a rolling upgrade. Only long tests build it. */
  BEFORE_LAST("af5e747b45af", "toyctl/distribution"),

  /** Its stores have level 4. Only long tests build it. */
  WITHOUT_SEASONS("e30670a1bdb8", "toyctl/distribution"),

  /** Its upgrade begins the journal, and moves the tokens from files to the order log. */
  WITHOUT_JOURNAL("c94a95a439c5", "toyctl/cli");

  /** Only the jars: no tests, checks, manual pages or start-up caches. */
  private static final String BUILD =
      """
      git archive "$1" | tar -x -C "$0" && cd "$0" &&
      MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC $MAVEN_OPTS" \
      mvn -B -q -T 2 -Dquick -P-lint -Denforcer.skip -Dexec.skip -pl "$2" -am package
      """;

  private final String commit;
  private final String module;

  PreviousRelease(String commit, String module) {
    this.commit = commit;
    this.module = module;
  }

  Path home() {
    return SourceTree.HOME.resolve("tests/system/target/previous-" + commit);
  }

  Path toyctl() {
    return home().resolve("bin/toyctl");
  }

  /** Builds the release unless an earlier run has. Skips the test if git lacks the commit. */
  synchronized void build() throws IOException, InterruptedException {
    Path built = home().resolve("built");
    if (Files.exists(built)) {
      return;
    }
    assumeHistory();
    Files.createDirectories(home());
    Process build = shell(BUILD);
    String output = new String(build.getInputStream().readAllBytes(), UTF_8);
    assertThat(build.waitFor()).as("the build of the release: %s", output).isZero();
    Files.createFile(built);
  }

  /** Returns a directory with the README and {@code docs} of the release. Builds nothing. */
  synchronized Path documents() throws IOException, InterruptedException {
    // Another test may be reading them.
    if (!Files.exists(home().resolve("docs"))) {
      assumeHistory();
      Files.createDirectories(home());
      assertThat(shell("git archive \"$1\" README.md docs | tar -x -C \"$0\"").waitFor()).isZero();
    }
    return home();
  }

  private void assumeHistory() throws IOException, InterruptedException {
    assumeTrue(
        shell("git cat-file -e \"$1\"").waitFor() == 0,
        "needs git and the project's history, for the release " + commit);
  }

  private Process shell(String script) throws IOException {
    return new ProcessBuilder("sh", "-c", script, home().toString(), commit, module)
        .directory(SourceTree.HOME.toFile())
        .redirectErrorStream(true)
        .start();
  }
}
