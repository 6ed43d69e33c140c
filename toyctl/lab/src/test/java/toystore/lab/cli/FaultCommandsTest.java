package toystore.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cluster.ExitCode;

/** Tests invalid options, which commands reject before they start a store. */
class FaultCommandsTest {
  @ParameterizedTest
  @DisplayName("If the value of an option is invalid, the command explains why")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          demo crash --times 0         | --times
          demo crash --clients 0       | --clients
          demo crash --target order-9  | leader or one of catalog, order-1
          demo crash --seed x          | --seed
          chaos --clients 0            | --clients
          chaos --frontends 0          | --frontends
          chaos --duration soon        | 30s
          chaos --duration 0s          | --duration
          chaos --neighbours 0         | from 1 to 1000
          chaos --only ,kill           | --only
          chaos --report none/page     | mkdir -p
          demo crash --report none/page | the directory
          demo crash --report /dev/null/x.html | does not exist
          chaos --report /tmp          | /tmp is a directory
          chaos --report x.json        | .json
          demo --port 99999            | --port
          demo --rate=-1               | --rate
          demo crsh                    | did you mean crash
          evaluate --clients 0         | --clients
          evaluate --duration 10ms     | --duration
          evaluate --probabilities 0,2 | must be numbers from 0 to 1, not '2'
          evaluate --probabilities x   | not 'x'
          evaluate --report none/page  | the directory
          simulate --seed x            | --seed
          simulate --steps 0           | --steps
          simulate --members 6         | must be from 1 to 5
          simulate --report none/page  | the directory
          simulate --report /tmp       | /tmp is a directory
          check --clients 0            | --clients
          check --duration 1           | 30s
          """)
  void invalidOptionIsAUsageError(String command, String words) {
    CliHarness.Result result =
        CliHarness.plain(command.strip().split(" +")).exitedWith(ExitCode.USAGE);

    assertThat(result.err()).contains(words).contains("try:");
    assertThat(result.out()).isEmpty();
  }
}
