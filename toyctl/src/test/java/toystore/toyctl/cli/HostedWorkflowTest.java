package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Runs the commands of the hosted workflow, with stand-ins for sudo and for the CI script. */
class HostedWorkflowTest {
  @Test
  @DisplayName(
      "Although root builds, Maven uses the runner's repository, which the workflow caches")
  void buildUsesTheCachedRepository(@TempDir Path runner) throws Exception {
    Path workflow = Path.of(System.getProperty("toyctl.home"), ".github/workflows/ci.yml");
    List<String> steps =
        new YAMLMapper().readTree(workflow.toFile()).at("/jobs/ci").findValuesAsString("run");
    Files.createDirectories(runner.resolve(".m2"));
    Files.writeString(
        Files.createDirectory(runner.resolve(".ci")).resolve("run"), "echo \"$MAVEN_OPTS\"");
    String sudo = "sudo() { [[ $1 != --* ]] || shift; env -i HOME=/nowhere \"$@\"; }\n";
    ProcessBuilder shell = new ProcessBuilder("bash", "-ec", sudo + String.join("\n", steps));
    shell.environment().put("HOME", runner.toString());

    Process process = shell.directory(runner.toFile()).redirectErrorStream(true).start();

    assertThat(process.getInputStream())
        .hasContent("-Dmaven.repo.local=" + runner.resolve(".m2/repository"));
    assertThat(process.waitFor()).isZero();
  }
}
