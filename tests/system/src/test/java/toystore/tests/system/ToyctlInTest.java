package toystore.tests.system;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import toystore.toyctl.cli.ToyctlMain;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cluster.process.Distribution;

/**
 * Runs commands of toyctl in the JVM of the test. A process of its own for each command, as {@link
 * ToyctlProcess} starts it, takes much more CPU time. The nodes are always processes of their own.
 *
 * @param globalOptions the options of each command
 */
public record ToyctlInTest(List<String> globalOptions) {
  /**
   * The resource lock of tests whose store has certificates. A command makes its certificate the
   * default of the JVM, with which a command on another store would then be refused.
   */
  public static final String CERTIFICATE = "the default certificate of the JVM";

  public ToyctlInTest {
    globalOptions = List.copyOf(globalOptions);
  }

  /**
   * Gives a command that starts nodes three minutes, unless the command has its own limit. On a
   * busy machine, a start can take longer than the default limit.
   */
  public static String[] withTimeToStart(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (!words.isEmpty()
        && List.of("up", "start", "restart", "heal").contains(words.getFirst())
        && words.stream().noneMatch(word -> word.startsWith("--wait-timeout"))) {
      words.add(1, "--wait-timeout=180");
    }
    return words.toArray(String[]::new);
  }

  /** Runs a command and waits until it ends. */
  public ToyctlProcess.Outcome run(String... arguments) {
    return run(new StringWriter(), new StringWriter(), arguments);
  }

  /** Runs a command, and fails if its exit code is not 0. */
  public ToyctlProcess.Outcome succeeds(String... arguments) {
    return run(arguments).succeeded();
  }

  /**
   * Runs a command and waits until it ends. The output of the returned outcome also contains the
   * error output, as in a terminal.
   */
  public ToyctlProcess.Outcome runAsInTerminal(String... arguments) {
    StringWriter terminal = new StringWriter();
    return run(terminal, terminal, arguments);
  }

  private ToyctlProcess.Outcome run(StringWriter out, StringWriter err, String... arguments) {
    List<String> all =
        Stream.concat(globalOptions.stream(), Stream.of(withTimeToStart(arguments))).toList();
    try (Interruption interruption = new Interruption()) {
      int exitCode =
          ToyctlMain.run(
              new Invocation(
                  new PrintWriter(out, true),
                  new PrintWriter(err, true),
                  Distribution::installed,
                  all,
                  interruption));
      return new ToyctlProcess.Outcome(all, exitCode, out.toString(), err.toString());
    }
  }
}
