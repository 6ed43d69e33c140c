package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a store whose processes are {@link FakeNode}s, and kills them afterwards. */
public abstract class FakeNodesFixture {
  @TempDir public Path directory = Path.of("");

  public CliHarness cli = new CliHarness(directory, 1);

  @BeforeEach
  void chooseFreePorts() {
    cli = CliHarness.onFreePorts(directory);
  }

  @AfterEach
  void killNodes() throws IOException {
    for (String node : cli.runs().nodes()) {
      cli.runs().process(node).ifPresent(process -> assertThat(process.destroyForcibly()).isTrue());
    }
  }

  public Path config(String text) throws IOException {
    return Files.writeString(directory.resolve("mine.yaml"), text);
  }

  public void kill(String node) throws Exception {
    ProcessHandle process = cli.runs().process(node).orElseThrow();
    assertThat(process.destroyForcibly()).isTrue();
    assertThat(process.onExit().get(Duration.ofSeconds(60).toMillis(), TimeUnit.MILLISECONDS))
        .isNotNull();
  }

  public Map<String, Long> pids() throws IOException {
    return cli.runs().nodes().stream()
        .collect(Collectors.toMap(node -> node, node -> cli.runs().read(node).orElseThrow().pid()));
  }

  public static Map<String, String> states(CliHarness.Result status) {
    return StreamSupport.stream(status.json().get("nodes").spliterator(), false)
        .collect(
            Collectors.toMap(
                node -> node.get("node").asString(), node -> node.get("state").asString()));
  }
}
