package toystore.tests.support.files;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * A JUnit listener that deletes a test's directory if the test passes, and keeps the directory for
 * debugging if the test fails. JUnit offers the same only for its own temporary directories.
 *
 * <p>A test closes its store, and asks for the deletion of the store's directory, before JUnit
 * knows the test's result. So this listener postpones the deletion until the test has finished.
 * JUnit loads this class through {@code ServiceLoader}.
 */
public final class KeptAfterFailure implements TestExecutionListener {
  /**
   * The directories that the current thread has passed to {@link #delete} and that are not deleted
   * yet. They are deleted or kept when JUnit next reports a result on this thread, for a test, a
   * test class or the whole run. The value is null on a thread that runs no tests.
   */
  private static final ThreadLocal<List<Path>> PENDING_DELETIONS = new ThreadLocal<>();

  /** The ids of the failed tests, and of all their containers, such as test classes. */
  private final Set<UniqueId> failed = ConcurrentHashMap.newKeySet();

  /**
   * Deletes a directory when the running test ends, unless the test fails. If a test class calls
   * this method after its last test, the directory is kept if any test of the class has failed. On
   * a thread that runs no tests, deletes the directory at once.
   */
  public static void delete(Path directory) {
    List<Path> pending = PENDING_DELETIONS.get();
    if (pending == null) {
      deleteNow(directory);
    } else {
      pending.add(directory);
    }
  }

  /**
   * Returns a resource whose {@code close} method copies the nodes' log files to a temporary
   * directory. The copies are kept only if the test fails.
   *
   * <p>Use this method for a store that deletes its own directory when it is closed. Close the
   * returned resource before you close the store.
   *
   * @param data the store's data directory
   */
  public static Closeable logs(Path data) {
    return () -> {
      Path copy = Files.createTempDirectory("toystore-logs");
      for (Path log : FileTrees.children(data.resolve("logs"))) {
        Files.copy(log, copy.resolve(log.getFileName()));
      }
      delete(copy);
    };
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (PENDING_DELETIONS.get() == null) {
      PENDING_DELETIONS.set(new ArrayList<>());
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    UniqueId id = test.getUniqueIdObject();
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      UniqueId part = id;
      while (failed.add(part) && part.getSegments().size() > 1) {
        part = part.removeLastSegment();
      }
    }
    List<Path> pending = PENDING_DELETIONS.get();
    while (pending != null && !pending.isEmpty()) {
      Path directory = pending.removeLast();
      if (failed.contains(id)) {
        System.err.println(test.getDisplayName() + " has failed; its logs stay in " + directory);
      } else {
        deleteNow(directory);
      }
    }
  }

  private static void deleteNow(Path directory) {
    try {
      FileTrees.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
