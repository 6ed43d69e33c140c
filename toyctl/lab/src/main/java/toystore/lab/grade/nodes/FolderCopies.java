package toystore.lab.grade.nodes;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;
import toystore.db.log.files.DurableFiles;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The copies in which a graded store is built and run, so that the student's files never change.
 * The build and all stages see the same path, because a build can write that path into its results.
 */
public final class FolderCopies implements AutoCloseable {
  /** A larger folder is more than a store, for example a home directory. */
  private static final long MOST_BYTES = 2L << 30;

  private final Path root;
  private final Path built;
  private final Path current;

  public FolderCopies() throws IOException {
    root = Files.createTempDirectory("toyctl-grade-").toRealPath();
    built = root.resolve("built");
    current = root.resolve("store");
  }

  /** Copies the folder of the file, and runs the file's build in the copy. */
  public void build(StoreFile file, Duration limit) throws IOException, InterruptedException {
    copy(file.folder().toRealPath(), current);
    String command = file.build();
    if (command != null) {
      try (ShellProcess build = ShellProcess.start(command, current, Map.of(), null)) {
        if (!build.succeedsWithin(limit)) {
          throw new ToyctlException(ExitCode.FAILED, "the build", build.describeEnd(), null);
        }
      }
    }
    Files.move(current, built);
  }

  /** Replaces the copy of the last stage by a new copy of the built folder. */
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
              // Submissions are often read-only.
              var _ = Files.copy(file, copy, COPY_ATTRIBUTES).toFile().setWritable(true);
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }

  /** A link into the folder must lead into the copy, and any other link to where it led before. */
  private static Path linkTarget(Path link, Path from, Path to) throws IOException {
    Path target = link.resolveSibling(Files.readSymbolicLink(link)).normalize();
    Path real = Files.exists(link) ? link.toRealPath() : target;
    return real.startsWith(from) ? to.resolve(from.relativize(real)) : target;
  }

  @Override
  public void close() throws IOException {
    DurableFiles.deleteTree(root);
  }
}
