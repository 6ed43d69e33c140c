package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.tests.support.files.FileTrees;
import toystore.toyctl.cluster.process.Distribution;
import toystore.toyctl.cluster.process.TestDistribution;

/** Keeps what macOS is known to lack out of the scripts that users run. */
class PortableScriptsTest {
  /** Ends a line that runs only after the script has found the GNU version of the program. */
  private static final Pattern GUARDED = Pattern.compile(" # only with GNU \\w+$");

  /** Stands for the other arguments of the same command. */
  private static final String OTHERS = "\\b[^|;&]* ";

  private static final List<Pattern> NOT_ON_MACOS =
      Stream.of(
              // Programs and files.
              "\\b(flock|getent|ldd|md5sum|nproc|realpath|setsid|sha\\d+sum|shuf|tac|timeout) ",
              "/(proc|sys)/",
              // Options of GNU programs.
              "\\b(basename|cat|chmod|cp|cut|date|du|head|ln|ls|mkdir|mktemp|mv|readlink|rm|sed"
                  + "|sort|stat|tail|tee|touch|wc|xargs)…--[a-z]",
              "--(owner|group|sort|mtime|transform|wildcards)\\b",
              "\\b(cp|ln|mv)…-[a-zA-Z]*[tTu]\\b",
              "\\b(date|touch)…-d\\b",
              "\\bfind(_sources)?…-(f?printf|readable|writable|executable|regextype|xtype)\\b",
              "\\bgrep…-[a-zA-Z]*P",
              "\\bhead…-[nc] ?-\\d",
              "\\bln…-[a-z]*r",
              "\\breadlink…-[fem]",
              "\\bsed…-[a-zA-Z]*[irz]\\b",
              "\\bsed….*\\\\[sSwWb+?|]",
              "\\bstat…-c",
              "\\bxargs…-[ad]",
              // Bash 3.2 expands these braces before it sees the array.
              "\\b(declare|local|readonly) .*=\\(.*(?<!\\$)\\{[^{}]*,",
              // Bash 4 and later.
              "\\b(coproc|mapfile|readarray|globstar|lastpipe|inherit_errexit|wait -n)\\b",
              "\\b(declare|local|readonly) -[a-z]*[Aglnu]",
              "\\$\\{\\w+(\\[.])?(,|\\^|@[A-Za-z]|\\[-\\d)",
              "\\$\\{?(BASHPID|EPOCHSECONDS|EPOCHREALTIME)",
              "\\[\\[ (! )?-v |&>>|\\|&|;&")
          .map(pattern -> Pattern.compile(pattern.replace("…", OTHERS)))
          .toList();

  private static boolean failsOnMacOs(String line) {
    return !line.strip().startsWith("#")
        && !GUARDED.matcher(line).find()
        && NOT_ON_MACOS.stream().anyMatch(pattern -> pattern.matcher(line).find());
  }

  @Test
  @DisplayName("The scripts that users run use no known GNU-only option, and nothing of bash 4")
  void scriptsArePortable() throws IOException {
    Path home = Path.of(System.getProperty("toyctl.home"));
    assertThat(
            Stream.concat(
                FileTrees.children(home.resolve("bin")).stream(),
                Stream.of(
                    home.resolve("toyctl/distribution/build"),
                    home.resolve("clients/junit/src/main/resources/toystore/junit/guard.bash"))))
        .allSatisfy(script ->
            assertThat(Files.readAllLines(script))
                .filteredOn(PortableScriptsTest::failsOnMacOs)
                .isEmpty());
  }

  @Test
  @DisplayName("If the java on PATH only starts another one, as on macOS, the caches still fit")
  void javaThatStartsAnotherOneIsFollowed(@TempDir Path home) throws Exception {
    TestDistribution.create(home);
    Path programs = Files.createDirectories(home.resolve("usr/bin"));
    Path java = programs.resolve("java");
    Files.writeString(
        java, "#!/bin/sh\nexec '%s/bin/java' \"$@\"\n".formatted(System.getProperty("java.home")));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    ProcessBuilder script =
        new ProcessBuilder(home.resolve("bin/toyctl").toString(), "cache-stamp", "lib");
    script.environment().remove("JAVA_HOME");
    script.environment().put("PATH", programs + ":" + System.getenv("PATH"));

    assertThat(script.redirectErrorStream(true).start().getInputStream())
        .hasContent(new Distribution(home, "", Map.of()).aotCaches().stamp());
  }

  @ParameterizedTest
  @DisplayName("The check finds commands that fail on macOS")
  @ValueSource(
      strings = {
        "tar -C \"$target\" --owner=0 -czf a.tar.gz a",
        "self=$(readlink -f \"$0\")",
        "sed -i s/a/b/ file",
        "sed 's/\\s*//' file",
        "stat -c %s file",
        "cp -L --parents a b",
        "find . -type f -printf %p",
        "cat a | sha256sum >b",
        "mapfile -t lines <file",
        "local -A seen",
        "local jars=(\"$dist\"/{aot,lib}/*.jar)",
        "echo \"${name,,}\""
      })
  void knownCasesAreFound(String line) {
    assertThat(failsOnMacOs(line)).isTrue();
  }
}
