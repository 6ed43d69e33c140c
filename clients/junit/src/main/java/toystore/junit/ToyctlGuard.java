package toystore.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs toyctl commands for a store in a temporary directory, into which it unpacks the store's
 * distribution. A child process, the <em>guard</em> ({@code guard.bash}), runs the commands one
 * after the other. The guard stops the store and deletes the directory when this object is closed
 * or this JVM ends, even if the JVM is killed with {@code kill -9}.
 */
final class ToyctlGuard implements AutoCloseable {
  private static final String ARCHIVE = "toystore-distribution.tar.gz";
  private static final Duration STOP_TIME = Duration.ofMinutes(1);

  /** The result of a command. Its output is JSON. */
  record Answer(int exitCode, String output, String errors) {
    void requireSuccess() {
      if (exitCode != 0) {
        throw failure();
      }
    }

    /**
     * Returns a string field of the JSON output, and throws if the field is missing. Ignores the
     * exit code, because toyctl can exit with a nonzero code even if it only has a warning.
     */
    String text(String field) {
      JsonNode value = JsonMapper.shared().readTree(output).path(field);
      if (!value.isString()) {
        throw failure();
      }
      return value.asString();
    }

    private IllegalStateException failure() {
      return new IllegalStateException(
          "a command for the test store has failed: " + errors + output);
    }
  }

  private final Path directory;
  private final Process guard;

  private ToyctlGuard(Path directory, Process guard) {
    this.directory = directory;
    this.guard = guard;
  }

  /**
   * Unpacks the distribution into a new temporary directory, and starts the guard. Starts no node
   * yet.
   *
   * @param settings the store's settings as environment variables
   */
  static ToyctlGuard unpack(Map<String, String> settings) {
    try (InputStream archive = resource("/" + ARCHIVE);
        InputStream script = resource("guard.bash")) {
      Path directory = Files.createTempDirectory("toystore-junit").toAbsolutePath();
      Files.copy(archive, directory.resolve(ARCHIVE));
      String text = new String(script.readAllBytes(), UTF_8);
      ProcessBuilder builder =
          new ProcessBuilder("bash", "-pc", text, "toystore-junit", directory.toString())
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      // Remove the variables of the application under test, such as TOYSTORE_URL. The store would
      // read every variable with this prefix as one of its settings.
      builder.environment().keySet().removeIf(name -> name.startsWith("TOYSTORE_"));
      builder.environment().putAll(settings);
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      ToyctlGuard toyctl = new ToyctlGuard(directory, builder.start());
      try {
        toyctl.nextAnswer().requireSuccess();
        return toyctl;
      } catch (IOException | RuntimeException e) {
        toyctl.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the test store cannot be unpacked", e);
    }
  }

  private static InputStream resource(String name) {
    InputStream content = ToyctlGuard.class.getResourceAsStream(name);
    if (content == null) {
      throw new IllegalStateException(
          name + " is not on the class path; depend on toystore-junit without exclusions");
    }
    return content;
  }

  /**
   * Runs a toyctl command and waits for its result. This method needs no timeout, because each
   * command has its own time limit.
   *
   * @param arguments the arguments of toyctl, separated by spaces
   */
  Answer run(String arguments) {
    try {
      Writer input = guard.outputWriter(UTF_8);
      input.write(arguments + "\n");
      input.flush();
      return nextAnswer();
    } catch (IOException e) {
      throw new UncheckedIOException("the test store cannot run \"" + arguments + "\"", e);
    }
  }

  private Answer nextAnswer() throws IOException {
    String exitCode = guard.inputReader(UTF_8).readLine();
    if (exitCode == null) {
      throw new IOException("the process that runs its commands has ended");
    }
    return new Answer(
        Integer.parseInt(exitCode),
        Files.readString(directory.resolve("out")),
        Files.readString(directory.resolve("err")));
  }

  /** Stops the store, and waits until it has stopped and its directory is deleted. */
  @Override
  public void close() {
    try {
      guard.getOutputStream().close();
      if (!guard.waitFor(STOP_TIME)) {
        throw new IOException("it still runs after " + STOP_TIME.toSeconds() + " s");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the test store in " + directory + " has not stopped", e);
    } catch (InterruptedException _) {
      // The guard process finishes stopping the store even if nobody waits for it.
      Thread.currentThread().interrupt();
    }
  }
}
