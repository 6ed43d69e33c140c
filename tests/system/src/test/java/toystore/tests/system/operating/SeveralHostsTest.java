package toystore.tests.system.operating;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.SourceTree;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.hosts.TestHosts;

/**
 * Follows {@code docs/operating/three-hosts.md} on three hosts, with the archive of the
 * distribution.
 */
@LongSuite.Manual
@Isolated("nine nodes need both cores")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SeveralHostsTest {
  /** A command after the name of its host, and the output that the following lines show. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(one|two|three|four)\\$ (.*)\n((?:(?!\\w+\\$ |```).*\n)*)");

  /** A command whose output goes to a command on another host. */
  private static final Pattern COPY = Pattern.compile("(.*) \\| ssh root@10\\.0\\.0\\.(\\d) (.*)");

  @TempDir private Path temp = Path.of("");

  @Test
  @DisplayName("The commands of the walkthrough create a store on three hosts")
  void walkthroughCreatesAStore() throws Exception {
    assumeTrue(TestHosts.arePossible(), "only root can create network namespaces");
    String archive = new ToyctlProcess().run("build", "--archive").succeeded().out().strip();
    Path empty = Files.createFile(temp.resolve("empty"));
    Matcher command =
        COMMAND.matcher(
            Files.readString(SourceTree.HOME.resolve("docs/operating/three-hosts.md"), UTF_8));
    int commands = 0;
    try (TestHosts hosts = new TestHosts(temp);
        ExecutorService starts = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ = hosts.run("one", "ln -s " + archive, empty);
      List<Future<String>> starting = new ArrayList<>();
      while (command.find()) {
        String host = command.group(1);
        String line = shorter(command.group(2));
        commands++;
        if (line.contains("toyctl") && line.contains(" up")) {
          starting.add(starts.submit(() -> hosts.run(host, line, empty)));
          continue;
        }
        if (!line.startsWith("cd ")) {
          for (Future<String> start : starting) {
            var _ = start.get();
          }
          starting.clear();
        }
        assertThat(run(hosts, host, line, empty)).as(line).contains(command.group(3).strip());
      }
    }
    assertThat(commands).isGreaterThan(15);
  }

  private String run(TestHosts hosts, String host, String line, Path empty) {
    Matcher copy = COPY.matcher(line);
    if (!copy.matches()) {
      return hosts.run(host, line, empty);
    }
    Path copied = temp.resolve("copied");
    String target = TestHosts.name(Integer.parseInt(copy.group(2)));
    return hosts.run(host, copy.group(1) + " >'" + copied + "'", empty)
        + hosts.run(target, copy.group(3), copied);
  }

  /**
   * Uses the start-up caches of the checkout, because creating new ones takes minutes. The commands
   * wait longer than usual, because the processes of three hosts share this computer. For the same
   * reason, a replica can lag for a moment, and the command status then fails.
   */
  private static String shorter(String line) {
    if (line.endsWith(" status")) {
      return "until " + line + "; do sleep 1; done";
    }
    return line.endsWith(" train")
        ? "ln -s '" + SourceTree.HOME.resolve("toyctl/target/dist/aot") + "' aot"
        : line.replaceFirst("^bin/toyctl ", "bin/toyctl --timeout 60 ")
            .replaceFirst(" up$", " up --skip-cache --wait-timeout 300");
  }
}
