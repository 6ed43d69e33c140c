package toystore.toyctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import toystore.tests.support.programs.Programs;

/**
 * A process that runs one command of toyctl with the real output streams and signals. The nodes
 * that it starts are fake nodes.
 */
public final class ToyctlChild implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 120;

  private final Process process;
  private final Path out;
  private final Path err;

  private ToyctlChild(Process process, Path out, Path err) {
    this.process = process;
    this.out = out;
    this.err = err;
  }

  public static void main(String[] args) {
    System.exit(ToyctlMain.RUNNER.run(CliHarness::fakeNodes, args));
  }

  /** The command line that runs a toyctl command in a separate process. */
  public static List<String> command(String... args) {
    List<String> command = java(ToyctlChild.class);
    command.addAll(List.of(args));
    return command;
  }

  /** The command line of a process with this main class, without arguments. */
  static List<String> java(Class<?> main) {
    return Programs.java(
        main, "-D" + CliHarness.HOST_PORT + "=" + FakeNodeHost.PORT, "-XX:+UseSerialGC");
  }

  /**
   * Starts a process.
   *
   * @param directory the directory for the files with the output of the process
   */
  public static ToyctlChild start(Path directory, List<String> command) throws IOException {
    Path out = Files.createTempFile(directory, "child", ".out");
    Path err = Files.createTempFile(directory, "child", ".err");
    Process process =
        new ProcessBuilder(command)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    return new ToyctlChild(process, out, err);
  }

  public static CliHarness.Result run(Path directory, List<String> command)
      throws IOException, InterruptedException {
    return start(directory, command).result();
  }

  /** Sends the signal TERM. */
  public void interrupt() {
    process.destroy();
  }

  public Process process() {
    return process;
  }

  /** Everything that the process has printed so far. */
  public String output() throws IOException {
    return Files.readString(out, UTF_8) + Files.readString(err, UTF_8);
  }

  /** Waits until the process ends. */
  public CliHarness.Result result() throws IOException, InterruptedException {
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new AssertionError("toyctl does not end; it printed: " + output());
    }
    return new CliHarness.Result(
        process.exitValue(), Files.readString(out, UTF_8), Files.readString(err, UTF_8));
  }

  /** Kills the process if it still runs. */
  @Override
  public void close() {
    process.destroyForcibly();
  }
}
