package toystore.tests.support.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs programs that must succeed, and builds the command lines of other JVMs. */
public final class Programs {
  private Programs() {}

  /**
   * Returns the command line that runs a main class in a new JVM with the class path of this JVM.
   * The caller may append arguments to the list.
   */
  public static List<String> java(Class<?> main, String... options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1");
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    return command;
  }

  /** Does the same as {@link #run(ProcessBuilder, Duration)}, with a limit of one minute. */
  public static String run(String... command) throws IOException, InterruptedException {
    return run(new ProcessBuilder(command), Duration.ofMinutes(1));
  }

  /**
   * Runs a program with empty input. Fails unless the program ends in time with exit code 0.
   *
   * @return the program's standard output and standard error, interleaved as in a terminal
   */
  public static String run(ProcessBuilder program, Duration limit)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("program", ".out");
    Process process = program.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(limit) || process.exitValue() != 0) {
        throw new AssertionError(
            program.command() + " has failed: " + process + "\n" + Files.readString(output));
      }
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
      Files.delete(output);
    }
  }
}
