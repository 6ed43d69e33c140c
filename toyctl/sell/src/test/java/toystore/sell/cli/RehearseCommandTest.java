package toystore.sell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.internal.message.RehearsalState;
import toystore.internal.message.RehearsalState.Phase;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.clock.TestClock;
import toystore.toyctl.cluster.ExitCode;

@ExtendWith(TestClock.class)
class RehearseCommandTest {
  private static final Reply RUNNING = Reply.ok(RehearsalState.of("frontend", Phase.RUNNING, null));
  private static final Reply FINISHED =
      Reply.ok(new RehearsalState("frontend", Phase.FINISHED, null, 500, 30));

  private final List<String> posts = new CopyOnWriteArrayList<>();
  private CliHarness cli = new CliHarness(Path.of(""), 1);

  @BeforeEach
  void prepare(@TempDir Path directory) {
    cli = CliHarness.onFreePorts(directory);
  }

  private CliHarness.Result run(Reply first, Reply later, String... words) throws IOException {
    try (FakeServer _ =
        new FakeServer(
            cli.config().observePort(cli.config().node("frontend")),
            request -> {
              if (!request.method().equals("POST")) {
                return later;
              }
              posts.add(request.path() + "?" + request.query());
              return first;
            })) {
      return cli.run(words);
    }
  }

  @Test
  @DisplayName("The command starts a rehearsal, and waits for its end")
  void waitsForTheEnd() throws IOException {
    assertThat(run(RUNNING, FINISHED, "rehearse", "--duration", "30s").succeeded().out())
        .endsWith("frontend has rehearsed a sale: 500 requests in 30 s\n");
    assertThat(posts).containsExactly("/rehearsal?seconds=30");
  }

  @Test
  @DisplayName("A rehearsal that was given up is a failure with its reason, but not after --stop")
  void givenUp() throws IOException {
    Reply end = Reply.ok(RehearsalState.of("frontend", Phase.GIVEN_UP, "the machine is slow"));
    CliHarness.Result result =
        run(RUNNING, end, "rehearse", "-o", "json").exitedWith(ExitCode.FAILED);
    assertThat(result.err()).contains("given up its rehearsal, because the machine is slow");
    assertThat(result.json().get(0).get("phase").asString()).isEqualTo("given-up");

    assertThat(run(RUNNING, end, "rehearse", "--stop").exitCode()).isZero();
    assertThat(posts).containsExactly("/rehearsal?seconds=90", "/rehearsal?seconds=0");
  }

  @Test
  @DisplayName("A stopped front end is named, and so is one that never ends")
  void frontEndCannot() throws IOException {
    assertThat(cli.run("rehearse").exitedWith(ExitCode.NOT_RUNNING).err())
        .contains("frontend does not answer");
    assertThat(run(RUNNING, RUNNING, "rehearse").exitCode()).isEqualTo(ExitCode.TIMED_OUT);
  }

  @ParameterizedTest
  @CsvSource({
    "--duration=91s, from 10s to 90s",
    "--duration=9s, from 10s to 90s",
    "--stop --duration=20s, takes no --duration",
    "frontend order-1, order-1 is no front end",
    "frontent, did you mean frontend"
  })
  @DisplayName("Invalid arguments start nothing")
  void invalidArguments(String words, String message) throws IOException {
    CliHarness.Result result =
        run(RUNNING, FINISHED, ("rehearse " + words).split(" ")).exitedWith(ExitCode.USAGE);
    assertThat(result.err()).contains(message);
    assertThat(posts).isEmpty();
  }
}
