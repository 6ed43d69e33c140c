package toystore.toyctl.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the helper commands that the shell script {@code bin/toyctl} implements itself, without a
 * JVM.
 */
final class LauncherScript {
  private static final int SECONDS = 30;

  private LauncherScript() {}

  /**
   * Runs a command of the script and returns its output.
   *
   * @param task what the command does, worded to follow "cannot" in an error message, such as
   *     "compute the stamp of the jars"
   */
  static String ask(Path script, String command, List<String> arguments, String task)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(script.toString(), command).redirectErrorStream(true);
    builder.command().addAll(arguments);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    try {
      if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
        throw new IOException(script + " took too long to " + task);
      }
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.exitValue() != 0) {
        throw new IOException(script + " cannot " + task + ": " + output.strip());
      }
      return output;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }
}
