package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The Java sources of the repository. */
public final class SourceTree {
  public static final Path HOME = Path.of(System.getProperty("toyctl.home"));

  private static final Set<String> TEST_ANNOTATIONS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

  /** The directories that Maven and npm fill. */
  private static final Pattern BUILT =
      Pattern.compile("(.*/)?(target|node_modules)|clients/typescript/dist");

  private SourceTree() {}

  /** All Java files, except files in build directories and hidden directories. */
  public static List<Path> files() throws IOException {
    return files(".java");
  }

  /**
   * All files whose names have this ending, except files in build directories and hidden
   * directories. Other programs can create and delete files in the excluded directories while this
   * method runs.
   */
  public static List<Path> files(String ending) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        HOME,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            String name = String.valueOf(directory.getFileName());
            boolean skipped =
                !directory.equals(HOME)
                    && (name.startsWith(".")
                        || BUILT.matcher(relative(directory).toString()).matches());
            return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (file.toString().endsWith(ending)) {
              found.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return found.stream().sorted().toList();
  }

  public static Path relative(Path file) {
    return HOME.relativize(file);
  }

  /** The simple name of each top-level class. A name can occur several times. */
  public static List<String> topLevelClasses(List<CompilationUnitTree> units) {
    List<String> names = new ArrayList<>();
    for (CompilationUnitTree unit : units) {
      for (Tree type : unit.getTypeDecls()) {
        if (type instanceof ClassTree declared) {
          names.add(declared.getSimpleName().toString());
        }
      }
    }
    return names;
  }

  /** The top-level classes of a file, and their methods and fields as {@code Class.member}. */
  public static List<String> declarations(Path file) throws IOException {
    List<String> names = new ArrayList<>();
    for (Tree type : parse(List.of(file)).getFirst().getTypeDecls()) {
      if (type instanceof ClassTree declared) {
        names.add(declared.getSimpleName().toString());
        for (Tree member : declared.getMembers()) {
          if (member instanceof MethodTree method) {
            names.add(declared.getSimpleName() + "." + method.getName());
          } else if (member instanceof VariableTree field) {
            names.add(declared.getSimpleName() + "." + field.getName());
          }
        }
      }
    }
    return names;
  }

  /**
   * A test method.
   *
   * @param file the path of the source file of the test, relative to the repository
   * @param displayed whether the method has a {@code @DisplayName}
   */
  public record TestMethod(String file, String name, boolean displayed) {}

  /** All test methods of all modules. */
  public static List<TestMethod> testMethods(List<CompilationUnitTree> units) {
    List<TestMethod> methods = new ArrayList<>();
    for (CompilationUnitTree unit : units) {
      String file = relative(Path.of(unit.getSourceFile().toUri())).toString();
      new TreeScanner<@Nullable Void, @Nullable Void>() {
        @Override
        public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
          Set<String> annotations =
              method.getModifiers().getAnnotations().stream()
                  .map(annotation -> annotation.getAnnotationType().toString())
                  .collect(Collectors.toSet());
          if (annotations.stream().anyMatch(TEST_ANNOTATIONS::contains)) {
            methods.add(
                new TestMethod(
                    file, method.getName().toString(), annotations.contains("DisplayName")));
          }
          return super.visitMethod(method, null);
        }
      }.scan(unit, null);
    }
    return methods;
  }

  /** The syntax trees of all Java files. */
  public static List<CompilationUnitTree> parse() throws IOException {
    return parse(files());
  }

  private static List<CompilationUnitTree> parse(List<Path> files) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null,
                  manager,
                  null,
                  List.of("-proc:none"),
                  null,
                  manager.getJavaFileObjectsFromPaths(files));
      List<CompilationUnitTree> units = new ArrayList<>();
      task.parse().forEach(units::add);
      return units;
    }
  }
}
