package toystore.tests.system.rescues;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import toystore.tests.system.TestStore;
import toystore.tests.system.ToyctlInTest;
import toystore.tests.system.ToyctlProcess;

/**
 * An operator who knows only {@code up} and {@code verify}, and pastes the commands that they
 * print.
 */
final class ObedientOperator {
  private static final Pattern IN_TEXT = Pattern.compile("'((?:toyctl|mv|rm) [^']+)'");
  private static final Pattern BELOW_TEXT = Pattern.compile("try: (.+)");
  private static final Pattern HALTED_MEANWHILE =
      Pattern.compile("try: toyctl status|this node has ended.*\\s+try: toyctl up ");
  private static final int ROUNDS = 5;

  private final TestStore store;
  private final StringBuilder terminal = new StringBuilder();

  ObedientOperator(TestStore store) {
    this.store = store;
  }

  /** All commands so far, and their output. */
  String terminal() {
    return terminal.toString();
  }

  /** Returns when the store runs and is verified. Fails if a recommended command does. */
  void rescue() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      ToyctlProcess.Outcome up = type("up");
      ToyctlProcess.Outcome last = up.exitCode() == 0 ? type("verify") : up;
      if (last.exitCode() == 0) {
        return;
      }
      // If a node has halted meanwhile, the next start says more. It may meet a second fault.
      if (!HALTED_MEANWHILE.matcher(last.out()).find() || IN_TEXT.matcher(last.out()).find()) {
        follow(last.out());
      }
    }
    throw new AssertionError("the hints lead to no verified store:\n" + terminal);
  }

  ToyctlProcess.Outcome type(String command) {
    return run(store.toyctl(), command);
  }

  private ToyctlProcess.Outcome run(ToyctlInTest toyctl, String command) {
    ToyctlProcess.Outcome outcome = toyctl.runAsInTerminal(command.split(" ", -1));
    terminal.append("$ toyctl ").append(command).append('\n').append(outcome.out());
    return outcome;
  }

  /** Runs the first command line that a message recommends. */
  void follow(String message) throws IOException {
    String line =
        Stream.of(IN_TEXT, BELOW_TEXT)
            .flatMap(pattern -> pattern.matcher(message).results())
            .findFirst()
            .orElseThrow(() -> new AssertionError("no hint:\n" + terminal))
            .group(1);
    for (String command : line.split(" && ", -1)) {
      assertThat(command)
          .as("a hint for this store:%n%s", terminal)
          .contains(store.data().toString());
      String[] words = command.split(" ", -1);
      switch (words[0]) {
        case "mv" -> Files.move(Path.of(words[1]), Path.of(words[2]));
        case "rm" -> Files.delete(Path.of(words[1]));
        case "toyctl" -> {
          ToyctlProcess.Outcome outcome =
              run(new ToyctlInTest(List.of("--timeout=30")), command.split(" ", 2)[1]);
          // Only a heal can find out whether the files continue the backup.
          if (outcome.out().contains("nothing that is known to continue the backup")) {
            follow(outcome.out());
          } else {
            assertThat(outcome.exitCode()).as("%s", terminal).isZero();
          }
        }
        default -> throw new AssertionError("a hint that repairs nothing:\n" + terminal);
      }
    }
  }
}
