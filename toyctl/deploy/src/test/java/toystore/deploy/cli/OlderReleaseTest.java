package toystore.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cluster.ExitCode;

class OlderReleaseTest {
  @ParameterizedTest
  @ValueSource(strings = {"restart --rolling", "restart order-1"})
  @DisplayName("A restart beside a node from before the last release refuses, and names the steps")
  void restartRefuses(String command, @TempDir Path directory) throws IOException {
    CliHarness cli = CliHarness.onFreePorts(directory);
    StoreConfig config = cli.config();
    Reply status = Reply.ok(Map.of("node", "order-2", "cluster", config.cluster()));
    try (FakeServer _ =
        new FakeServer(
            config.httpPort(config.node("order-2")),
            request -> request.path().equals("/status") ? status : Reply.problem(404, "no path"))) {
      assertThat(cli.run(command.split(" ")).exitedWith(ExitCode.FAILED).err())
          .contains("no node was stopped", "order-2 runs a release before 2.0.0")
          .contains("to release 2.0.0 first", "toyctl down");
    }
  }
}
