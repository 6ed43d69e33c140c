package toystore.tests.system.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import toystore.tests.support.files.FileTrees;
import toystore.tests.system.SourceTree;

/** Compiles and runs programs with only the jars that the client brings. */
final class ClientPrograms {
  /** The oldest Jackson that the client supports. The build copies these jars. */
  static final Path OLDEST_JACKSON = Path.of("target/oldest-jackson").toAbsolutePath();

  private static final Pattern NEEDED_BY_CLIENT =
      Pattern.compile(
          "/(toystore-(client|protocol)|jackson-(core|databind|annotations)|jspecify)-\\d");

  private ClientPrograms() {}

  /** A test with the JUnit extension is compiled with the class path of this JVM instead. */
  static void compile(Path source, Path classes) throws IOException {
    boolean isTest = Files.readString(source).contains("import toystore.junit.");
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                messages,
                messages,
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                isTest ? System.getProperty("java.class.path") : classPath(List.of()),
                source.toString());
    assertThat(code).as(messages.toString(UTF_8)).isZero();
  }

  /**
   * Returns what a program prints. It must succeed, and its JVM must end by itself.
   *
   * @param first the directory of its classes, and any jars that replace those of the client
   */
  static String run(List<Path> first, String mainClass, String... arguments)
      throws IOException, InterruptedException {
    Path out = first.getFirst().resolve("out.txt");
    Path err = first.getFirst().resolve("err.txt");
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // With the locale C, the default charset is then ASCII.
                "-Dfile.encoding=COMPAT",
                "-cp",
                classPath(first),
                mainClass)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("LC_ALL", "C");
    Process program = builder.start();
    try {
      boolean succeeded = program.waitFor(3, TimeUnit.MINUTES) && program.exitValue() == 0;
      String printed = Files.readString(out);
      assertThat(succeeded)
          .as("%s ends well: %s%s", mainClass, printed, Files.readString(err))
          .isTrue();
      return printed;
    } finally {
      program.destroyForcibly();
    }
  }

  private static String classPath(List<Path> first) throws IOException {
    List<Path> jars =
        FileTrees.children(SourceTree.HOME.resolve("toyctl/target/dist/lib")).stream()
            .filter(jar -> NEEDED_BY_CLIENT.matcher(jar.toString()).find())
            .toList();
    assertThat(jars).hasSize(6);
    List<String> replaced = first.stream().map(ClientPrograms::library).toList();
    return Stream.concat(
            first.stream(), jars.stream().filter(jar -> !replaced.contains(library(jar))))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** The name of a jar without its version. */
  private static String library(Path jar) {
    return String.valueOf(jar.getFileName()).replaceFirst("-[0-9].*", "");
  }
}
