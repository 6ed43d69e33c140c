package toystore.lab.grade.nodes;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Manages the temporary copies of a graded store's folder. The store is built and run in these
 * copies, so that the student's files never change. The copy for the build and the copy for each
 * test stage are all made at the same path, because a build can embed that path in its output.
 */
public final class FolderCopies implements AutoCloseable {
  /**
   * The largest folder that is copied (2 GiB). A larger folder probably contains more than a store,
   * and may be a whole home directory.
   */
  private static final long MOST_BYTES = 2L << 30;

  private final StoreFile file;
  private final Path root;
  private final Path built;
  private final Path current;
  private final Path original;
  private final Consumer<String> notes;

  /**
   * The size and modification time of each file in the original folder, or null until the folder
   * has been copied. {@link #close} uses them to detect changes.
   */
  private @Nullable Map<Path, String> stamps;

  /**
   * Creates a temporary directory for the copies, in {@code TMPDIR} if that is set.
   *
   * @param notes receives messages for the student about the copies and the original folder
   */
  public FolderCopies(StoreFile file, Consumer<String> notes) throws IOException {
    String named = System.getenv().getOrDefault("TMPDIR", "");
    Path temporaryDirectory =
        Path.of(named.isEmpty() ? System.getProperty("java.io.tmpdir") : named);
    if (!Files.isDirectory(temporaryDirectory) || !Files.isWritable(temporaryDirectory)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "TMPDIR",
          temporaryDirectory + " is no directory in which you may write",
          null);
    }
    this.file = file;
    this.notes = notes;
    original = file.folder().toRealPath();
    root = Files.createTempDirectory(temporaryDirectory, "toyctl-grade-").toRealPath();
    built = root.resolve("built");
    current = root.resolve("store");
    Path program = Files.createFile(root.resolve("program"));
    if (!program.toFile().setExecutable(true) || !Files.isExecutable(program)) {
      notes.accept(
          temporaryDirectory
              + " forbids programs (noexec), so none in the store's folder can start. Set TMPDIR to another directory.");
    }
  }

  /** Copies the store's folder, and runs the store's build command in the copy, if it has one. */
  public void build(Duration limit) throws IOException, InterruptedException {
    copy(original, current);
    stamps = stamps(original);
    CopiedScripts scripts =
        new CopiedScripts(List.of(original, file.folder().normalize()), current, notes);
    for (Path each : stamps(current).keySet()) {
      scripts.adapt(current.resolve(each));
    }
    String command = file.build();
    if (command != null) {
      try (ShellProcess build =
          ShellProcess.start(command, current, Map.of(), ShellProcess.NO_INPUT, null)) {
        if (!build.succeedsWithin(limit)) {
          throw new ToyctlException(ExitCode.FAILED, "the build", build.describeEnd(), null);
        }
      }
    }
    Files.move(current, built);
  }

  /**
   * Replaces the copy that the previous stage used with a new copy of the built folder, and returns
   * its path.
   */
  Path fresh() throws IOException {
    DurableFiles.deleteTree(current);
    copy(built, current);
    return current;
  }

  private void copy(Path from, Path to) throws IOException {
    Files.walkFileTree(
        from,
        new SimpleFileVisitor<>() {
          private long bytes;

          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            if (directory.equals(root)) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectory(to.resolve(from.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (Thread.currentThread().isInterrupted()) {
              throw new InterruptedIOException();
            }
            bytes += attributes.size();
            if (bytes > MOST_BYTES) {
              throw new ToyctlException(
                  ExitCode.USAGE,
                  from.toString(),
                  "each stage copies this folder, and it has over 2 GiB; put the file into a"
                      + " folder that has only the store",
                  null);
            }
            Path copy = to.resolve(from.relativize(file));
            if (attributes.isSymbolicLink()) {
              Files.createSymbolicLink(copy, linkTarget(file, from, to));
            } else if (attributes.isRegularFile()) {
              // Make the copy writable, because the files that students submit are often read-only.
              var _ = Files.copy(file, copy, COPY_ATTRIBUTES).toFile().setWritable(true);
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }

  /**
   * Returns the target for the copy of a symbolic link. A link that points into the source folder
   * is redirected to the same file in the copy. Any other link keeps its target.
   */
  private static Path linkTarget(Path link, Path from, Path to) throws IOException {
    Path target = link.resolveSibling(Files.readSymbolicLink(link)).normalize();
    Path real = Files.exists(link) ? link.toRealPath() : target;
    return real.startsWith(from) ? to.resolve(from.relativize(real)) : target;
  }

  /**
   * Returns the size and modification time of each regular file, by its path relative to the
   * folder.
   */
  private Map<Path, String> stamps(Path folder) throws IOException {
    Map<Path, String> found = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      all.filter(each -> Files.isRegularFile(each, NOFOLLOW_LINKS))
          .filter(each -> each.startsWith(root) == folder.startsWith(root))
          .forEach(each ->
              found.put(
                  folder.relativize(each),
                  each.toFile().length() + " " + each.toFile().lastModified()));
    }
    return found;
  }

  /**
   * Deletes the copies. Also adds a note if the original folder has changed, which suggests that
   * the store wrote to it instead of to the copy.
   */
  @Override
  public void close() throws IOException {
    DurableFiles.deleteTree(root);
    Map<Path, String> before = stamps;
    if (before != null) {
      Map<Path, String> after = stamps(original);
      Set<Path> changed = new TreeSet<>(before.keySet());
      changed.addAll(after.keySet());
      changed.removeIf(each -> Objects.equals(before.get(each), after.get(each)));
      if (!changed.isEmpty()) {
        String files =
            changed.stream().limit(5).map(Path::toString).collect(Collectors.joining(", "));
        notes.accept(
            "The original folder has changed, perhaps because the store has its path. Look at: "
                + TextTable.printable(files)
                + ".");
      }
    }
  }
}
