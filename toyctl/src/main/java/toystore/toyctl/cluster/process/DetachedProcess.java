package toystore.toyctl.cluster.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Starts processes that continue to run when this process and its terminal end. */
public final class DetachedProcess {
  private static final Path NULL_DEVICE = Path.of("/dev/null");

  /**
   * Environment variables from which a JVM reads options. The new process does not inherit these
   * variables. Otherwise all nodes would get the same options, for example the same port for a
   * debugger. The settings {@code jvm.*} add options to nodes instead.
   */
  private static final List<String> JVM_OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private DetachedProcess() {}

  /**
   * Starts a process that appends its output to a log file.
   *
   * @param environment changes the environment variables that the new process inherits from the
   *     current process
   */
  public static Process start(
      List<String> command, Path log, Consumer<Map<String, String>> environment)
      throws IOException {
    List<String> all = new ArrayList<>(detachPrefix());
    all.addAll(command);
    return builder(all, log, environment).redirectInput(NULL_DEVICE.toFile()).start();
  }

  /**
   * Returns a builder for a process that appends its output to a log file. Unlike {@link #start},
   * the builder leaves the process attached to the current terminal, with a pipe as its standard
   * input.
   */
  static ProcessBuilder builder(
      List<String> command, Path log, Consumer<Map<String, String>> environment) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    prepare(builder.environment());
    environment.accept(builder.environment());
    return builder;
  }

  /** Makes the changes to the environment variables that every started process needs. */
  private static void prepare(Map<String, String> environment) {
    // Limit the number of malloc arenas. By default, the C library keeps several arenas for each
    // core, which costs each JVM much memory.
    environment.putIfAbsent("MALLOC_ARENA_MAX", "2");
    JVM_OPTION_VARIABLES.forEach(environment::remove);
  }

  /**
   * Returns the words that must precede the command. They run the command through {@code setsid} or
   * a shell, so that the new process survives a Ctrl-C and a hang-up of the terminal. The shell
   * achieves this by ignoring the signals INT and HUP, and the JVM inherits that setting.
   *
   * <p>Both programs replace themselves with the JVM, so the started process and the JVM have the
   * same pid. {@code setsid} would fork only if it were the leader of a process group, and a child
   * of a JVM never is such a leader.
   */
  public static List<String> detachPrefix() {
    return find("setsid", System.getenv("PATH"))
        .map(setsid -> List.of(setsid.toString()))
        .orElse(List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh"));
  }

  /**
   * Finds a program.
   *
   * @param path a list of directories, as in the variable PATH, or null for none
   */
  public static Optional<Path> find(String program, @Nullable String path) {
    return Pattern.compile(Pattern.quote(File.pathSeparator))
        .splitAsStream(path == null ? "" : path)
        .filter(directory -> !directory.isBlank())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
