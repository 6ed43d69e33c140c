package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.JacksonCalls;
import toystore.internal.codec.Json;

/** Runs {@code bin/toyctl} as a process, like a user or a script. */
public final class ToyctlProcess {
  private static final Path HOME = Path.of(System.getProperty("toyctl.home"));
  private static final long TIMEOUT_SECONDS = 240;
  private static final long BUILD_TIMEOUT_SECONDS = 600;

  private List<String> program = List.of(HOME.resolve("bin/toyctl").toString());
  private long timeoutSeconds = TIMEOUT_SECONDS;
  private final List<String> globalOptions;
  private final Map<String, String> environment;

  public ToyctlProcess(String... globalOptions) {
    this(Map.of(), globalOptions);
  }

  /**
   * Runs {@code toyctl} with additional environment variables.
   *
   * @param environment the additional variables
   */
  public ToyctlProcess(Map<String, String> environment, String... globalOptions) {
    this.environment = Map.copyOf(environment);
    this.globalOptions = List.of(globalOptions);
  }

  /** Uses the program of this checkout, and gives each command enough time for a build. */
  public ToyctlProcess ofCheckout(Path checkout) {
    return through(List.of(), checkout.resolve("bin/toyctl"));
  }

  /** The same for any program, behind a command such as {@code nsenter}. */
  public ToyctlProcess through(List<String> entry, Path toyctl) {
    program = Stream.concat(entry.stream(), Stream.of(toyctl.toString())).toList();
    timeoutSeconds = BUILD_TIMEOUT_SECONDS;
    return this;
  }

  /** The exit code and the output of a command. */
  public record Outcome(List<String> command, int exitCode, String out, String err) {
    /** The standard output as JSON. */
    public JsonNode json() {
      try {
        return JacksonCalls.get(() -> Json.mapper().readTree(out));
      } catch (IOException e) {
        throw new UncheckedIOException("the output is not JSON: " + this, e);
      }
    }

    /** Returns this outcome, or fails if the exit code is not 0. */
    public Outcome succeeded() {
      return exitedWith(0);
    }

    /** Returns this outcome, or fails if it has another exit code. */
    public Outcome exitedWith(int expected) {
      assertThat(exitCode).as("%s", this).isEqualTo(expected);
      return this;
    }
  }

  /** Starts a command that runs until it is ended, and appends its output to a file. */
  public Process start(Path log, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Stream.of(program, globalOptions, List.of(arguments))
                    .flatMap(List::stream)
                    .toList())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Runs a command and waits until it ends. */
  public Outcome run(String... arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(globalOptions);
    command.addAll(List.of(arguments));
    Path out = null;
    Path err = null;
    try {
      out = Files.createTempFile("toyctl", ".out");
      err = Files.createTempFile("toyctl", ".err");
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile());
      builder.environment().putAll(environment);
      Process process = builder.start();
      if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError(
            command + " does not end; its error output is: " + Files.readString(err, UTF_8));
      }
      return new Outcome(
          command, process.exitValue(), Files.readString(out, UTF_8), Files.readString(err, UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + command, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running " + command, e);
    } finally {
      delete(out);
      delete(err);
    }
  }

  private static void delete(@Nullable Path file) {
    if (file != null && !file.toFile().delete()) {
      file.toFile().deleteOnExit();
    }
  }
}
