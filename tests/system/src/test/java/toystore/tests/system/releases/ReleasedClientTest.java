package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import toystore.tests.support.files.FileTrees;
import toystore.tests.system.SourceTree;

/** Compares the published classes with those of each release; see {@link ReleaseFiles}. */
class ReleasedClientTest {
  private static final String JARS = "client-*.jar";
  private static final Pattern PUBLISHED =
      Pattern.compile("toystore/(client|protocol/api)/[^/]+\\.class");

  @BeforeAll
  static void recordIfRequested() throws IOException {
    if (ReleaseFiles.isRecording()) {
      packPublishedClasses(ReleaseFiles.newFile(JARS));
    }
  }

  static List<Path> releases() throws IOException {
    return ReleaseFiles.matching(JARS);
  }

  @ParameterizedTest
  @MethodSource("releases")
  @DisplayName("A program that uses the client of a release still compiles and links")
  void publishedClassesAreCompatible(Path released, @TempDir Path temp) throws IOException {
    Path today = temp.resolve("today.jar");
    packPublishedClasses(today);
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(classPath(released));
    options.setNewClassPath(classPath(today));

    List<JApiClass> classes =
        new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(released.toFile(), "1"),
                new JApiCmpArchive(today.toFile(), "2"));

    assertThat(classes).anyMatch(type -> type.getOldClass().isPresent());
    List<JApiClass> broken =
        classes.stream()
            .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
            .toList();
    Options report = Options.newDefault();
    report.setOutputOnlyModifications(true);
    assertThat(broken)
        .withFailMessage(
            () -> new StdoutOutputGenerator(report, new ArrayList<>(broken)).generate())
        .isEmpty();
  }

  /** Takes the classes from the published jars, so a class that moves elsewhere counts as lost. */
  private static void packPublishedClasses(Path target) throws IOException {
    for (Path jar : libraries()) {
      if (jar.toString().matches(".*/toystore-(client|protocol)-\\d[^/]*")) {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
          ZipFiles.add(target, files.getPath("/"), PUBLISHED.asMatchPredicate());
        }
      }
    }
  }

  private static List<String> classPath(Path first) throws IOException {
    return Stream.concat(Stream.of(first), libraries().stream()).map(Path::toString).toList();
  }

  private static List<Path> libraries() throws IOException {
    return FileTrees.children(SourceTree.HOME.resolve("toyctl/target/dist/lib"));
  }
}
