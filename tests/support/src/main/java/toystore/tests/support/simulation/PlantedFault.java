package toystore.tests.support.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import toystore.tests.support.files.FileTrees;

/**
 * A deliberate bug that a test inserts ("plants") into the store, to show that a check detects the
 * bug. The bug is made by replacing text in a copy of the store's source files, so the production
 * code needs no switches that turn on bugs.
 */
public final class PlantedFault {
  private record Change(String file, String right, String wrong) {}

  private final List<Change> changes;

  private PlantedFault(List<Change> changes) {
    this.changes = changes;
  }

  /**
   * Returns a fault that consists of one text replacement.
   *
   * @param file the path of a source file or resource, relative to the directory of the package
   *     {@code toystore}
   * @param right the correct text, which must occur exactly once in the file
   * @param wrong the faulty text that replaces it
   */
  public static PlantedFault in(String file, String right, String wrong) {
    return new PlantedFault(List.of(new Change(file, right, wrong)));
  }

  /** Returns a copy of this fault with one more text replacement. */
  public PlantedFault and(String file, String right, String wrong) {
    return new PlantedFault(
        Stream.concat(changes.stream(), Stream.of(new Change(file, right, wrong))).toList());
  }

  /**
   * Returns the new text of each changed file, by path. Compiles nothing.
   *
   * @throws IllegalStateException if a file is missing, or if the text to replace does not occur
   *     exactly once in the file. An {@link AssertionError} would be wrong here, because a test
   *     that plants a fault takes an {@code AssertionError} as the sign that the fault was detected
   */
  public Map<String, String> changedSources() throws IOException {
    Map<String, String> texts = new LinkedHashMap<>();
    for (Change change : changes) {
      String text = texts.getOrDefault(change.file, Files.readString(find(change.file)));
      int first = text.indexOf(change.right);
      if (first < 0 || first != text.lastIndexOf(change.right)) {
        throw new IllegalStateException(change.file + " must contain once: " + change.right);
      }
      texts.put(change.file, text.replace(change.right, change.wrong));
    }
    return texts;
  }

  private static Path find(String file) throws IOException {
    for (String group : List.of("db", "services", "services/addons", "services/lib")) {
      for (Path module : FileTrees.children(Path.of(System.getProperty("toyctl.home"), group))) {
        Path path =
            module.resolve(
                "src/main", file.endsWith(".java") ? "java" : "resources", "toystore", file);
        if (Files.exists(path)) {
          return path;
        }
      }
    }
    throw new IllegalStateException("no module contains " + file);
  }

  /**
   * Writes the changed files into a directory, compiles them there, and returns the directory. A
   * process has the fault if the directory comes first on its class path.
   */
  public Path plant(Path directory) throws IOException {
    List<String> sources = new ArrayList<>();
    for (var changed : changedSources().entrySet()) {
      Path copy = directory.resolve("toystore", changed.getKey());
      Files.createDirectories(Objects.requireNonNull(copy.getParent()));
      Files.writeString(copy, changed.getValue());
      if (changed.getKey().endsWith(".java")) {
        sources.add(copy.toString());
      }
    }
    Stream<String> options =
        Stream.of("-proc:none", "-implicit:none", "-cp", System.getProperty("java.class.path"));
    String[] arguments = Stream.concat(options, sources.stream()).toArray(String[]::new);
    var out = new ByteArrayOutputStream();
    if (!sources.isEmpty()
        && ToolProvider.getSystemJavaCompiler().run(null, out, out, arguments) != 0) {
      throw new IllegalStateException(out.toString(UTF_8));
    }
    return directory;
  }

  /**
   * Compiles the changed files into a directory, and returns a class loader that provides the
   * faulty class files instead of the original ones. Pass it to a {@link ReplacingLoader} to run
   * the faulty code in this process.
   */
  public ClassLoader classFiles(Path directory) throws IOException {
    return new URLClassLoader(
        new URL[] {plant(directory).toUri().toURL()}, ReplacingLoader.UNCHANGED) {
      @Override
      public @Nullable URL getResource(String name) {
        URL planted = findResource(name);
        return planted == null ? super.getResource(name) : planted;
      }
    };
  }

  /** Asserts that the test class of this name passes without the fault, and fails with it. */
  public void assertFoundBy(String test, Path directory)
      throws IOException, ClassNotFoundException {
    List<String> without = failures(test, ReplacingLoader.UNCHANGED);
    List<String> with = failures(test, classFiles(directory));
    String result = test + " fails in " + with + " with the fault, and in " + without + " without";
    if (with.isEmpty() || !without.isEmpty()) {
      throw new AssertionError(result);
    }
    System.out.println(result);
  }

  private static List<String> failures(String test, ClassLoader classFiles)
      throws ClassNotFoundException {
    Class<?> type = new ReplacingLoader(classFiles, List.of("toystore."), Map.of()).loadClass(test);
    var request =
        LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(type));
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create().execute(request.build(), listener);
    if (listener.getSummary().getTestsStartedCount() == 0) {
      throw new IllegalStateException(test + " has started no test");
    }
    return listener.getSummary().getFailures().stream()
        .map(failure ->
            failure.getTestIdentifier().getDisplayName()
                + " ("
                + failure.getException().toString().strip().lines().findFirst().orElse("")
                + ")")
        .toList();
  }

  @Override
  public String toString() {
    return changes.getFirst().file + ": " + changes.getFirst().right;
  }
}
