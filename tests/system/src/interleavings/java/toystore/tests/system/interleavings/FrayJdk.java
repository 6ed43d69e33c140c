package toystore.tests.system.interleavings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A copy of the running JDK in which Fray has instrumented threads, locks and atomic classes. The
 * Maven plugin of Fray would download another JDK with the directory {@code jmods}. This class
 * calls jlink itself, which needs no such directory (JEP 493), and copies only a few modules.
 */
final class FrayJdk {
  /** The exit code and the output of a process. */
  record Outcome(int exitCode, String output) {}

  private static final String MODULES = "java.instrument,java.rmi,jdk.net,jdk.unsupported";

  /** The jars that only the plugin for jlink needs. The agent contains its own copies. */
  private static final Predicate<String> ONLY_FOR_JLINK =
      named("asm|fray-instrumentation-(base|jdk)|fray-runtime");

  private final Path directory;
  private final long limitSeconds;

  private FrayJdk(Path directory, long limitSeconds) {
    this.directory = directory;
    this.limitSeconds = limitSeconds;
  }

  /**
   * Creates the JDK in an empty directory.
   *
   * @param limitSeconds how long each process may run
   */
  static FrayJdk create(Path directory, long limitSeconds)
      throws IOException, InterruptedException {
    try (InputStream agent = FrayJdk.class.getResourceAsStream("/libjvmti.so")) {
      Files.copy(Objects.requireNonNull(agent), directory.resolve("libjvmti.so"));
    }
    ThreadRegistryPatch.write(directory.resolve("patch"));
    FrayJdk jdk = new FrayJdk(directory, limitSeconds);
    Outcome linked =
        jdk.run(
            Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-J-javaagent:" + classPath(named("fray-instrumentation-jdk")),
            "-J--module-path=" + classPath(ONLY_FOR_JLINK.or(named("kotlin-(stdlib|reflect)"))),
            "-J--add-modules=org.pastalab.fray.instrumentation.jdk",
            "--add-modules=" + MODULES,
            "--output=" + directory.resolve("jdk"),
            "--fray-instrumentation");
    assertThat(linked.exitCode()).as(linked.output()).isZero();
    return jdk;
  }

  /**
   * Runs {@link FrayMain} in a new process.
   *
   * @param changedClasses a directory with classes that replace those of the store
   */
  Outcome search(String scenario, int interleavings, long seed, Path changedClasses)
      throws IOException, InterruptedException {
    return run(
        directory.resolve("jdk/bin/java").toString(),
        "-Xmx512m",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "--patch-module=java.base=" + directory.resolve("patch"),
        "-agentpath:" + directory.resolve("libjvmti.so"),
        "-javaagent:" + classPath(named("fray-instrumentation-agent")),
        "-cp",
        changedClasses + File.pathSeparator + classPath(ONLY_FOR_JLINK.negate()),
        FrayMain.class.getName(),
        scenario,
        String.valueOf(interleavings),
        String.valueOf(seed),
        directory.resolve("reports").toString());
  }

  /** Whether the file name of a path begins with this regular expression. */
  private static Predicate<String> named(String start) {
    return Pattern.compile("/(" + start + ")[^/]*\\.jar$").asPredicate();
  }

  private static String classPath(Predicate<String> wanted) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.isEmpty() && wanted.test(entry))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private Outcome run(String... command) throws IOException, InterruptedException {
    Path output = directory.resolve("output.txt");
    Process process =
        new ProcessBuilder(List.of(command))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean ended = process.waitFor(limitSeconds, TimeUnit.SECONDS);
      String text = Files.readString(output, UTF_8);
      assertThat(ended).as("the process has ended; its output is: %s", text).isTrue();
      return new Outcome(process.exitValue(), text);
    } finally {
      process.destroyForcibly();
    }
  }
}
