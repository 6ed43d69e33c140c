package toystore.db.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Plants each {@link MendedFault} again, and runs the test that must find it. This takes some
 * minutes, so it happens only with the system property {@code mended.faults}. Each build checks
 * that the faults can still be planted in the current sources.
 */
class MendedFaultsTest {
  private static final String STORE = "toystore.";
  private static final String ENGINE = "toystore.db.raft.";

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @EnumSource
  @DisplayName("The sources contain the line in which a mended fault can be planted again")
  void sourcesContainTheLine(MendedFault fault) throws IOException {
    assertThat(Files.readString(source(fault), UTF_8)).containsOnlyOnce(fault.right);
  }

  @ParameterizedTest
  @EnumSource
  @EnabledIfSystemProperty(named = "mended.faults", matches = "true")
  @DisplayName("A test finds each mended fault that is planted again")
  void testFindsPlantedFault(MendedFault fault) throws IOException {
    plant(fault, fault.right);
    assertThat(run(fault).getTotalFailureCount()).as("failures without the fault").isZero();
    plant(fault, fault.wrong);
    TestExecutionSummary summary = run(fault);
    assertThat(summary.getTotalFailureCount()).as("failures of " + fault.test).isPositive();
    summary
        .getFailures()
        .forEach(f -> System.out.println(fault + ": " + f.getTestIdentifier().getDisplayName()));
  }

  private static Path source(MendedFault fault) throws IOException {
    Path modules = Path.of(System.getProperty("toyctl.home"), "db");
    try (Stream<Path> found = Files.list(modules)) {
      return found
          .map(module -> module.resolve("src/main/java/toystore").resolve(fault.file))
          .filter(Files::exists)
          .findFirst()
          .orElseThrow(() -> new AssertionError("no module contains " + fault.file));
    }
  }

  /** Compiles the source with this line instead of the right one. */
  private void plant(MendedFault fault, String line) throws IOException {
    Path original = source(fault);
    Path changed = directory.resolve(Objects.requireNonNull(original.getFileName()));
    Files.writeString(changed, Files.readString(original, UTF_8).replace(fault.right, line), UTF_8);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter out = new StringWriter();
    List<String> options =
        List.of(
            "-d",
            directory.toString(),
            "-cp",
            System.getProperty("java.class.path"),
            "-proc:none",
            "-implicit:none");
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
      boolean done =
          compiler
              .getTask(out, files, null, options, null, files.getJavaFileObjects(changed))
              .call();
      assertThat(done).as(out.toString()).isTrue();
    }
  }

  private TestExecutionSummary run(MendedFault fault) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherDiscoveryRequest request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(load(ENGINE + fault.test)))
            .build();
    LauncherFactory.create().execute(request, listener);
    TestExecutionSummary summary = listener.getSummary();
    assertThat(summary.getTestsStartedCount()).as("tests in " + fault.test).isPositive();
    return summary;
  }

  private Class<?> load(String name) {
    try {
      return new PlantedClasses(directory).loadClass(name);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  /** Loads all classes of the store again, and prefers those in a directory. */
  private static final class PlantedClasses extends ClassLoader {
    private final Path directory;

    private PlantedClasses(Path directory) {
      super(MendedFaultsTest.class.getClassLoader());
      this.directory = directory;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(STORE)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> found = findLoadedClass(name);
        return found == null ? findClass(name) : found;
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }

    /** Finds class files. The class loader of a simulation reads them through this method too. */
    @Override
    public @Nullable URL getResource(String file) {
      Path planted = directory.resolve(file);
      try {
        return Files.exists(planted) ? planted.toUri().toURL() : super.getResource(file);
      } catch (MalformedURLException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
