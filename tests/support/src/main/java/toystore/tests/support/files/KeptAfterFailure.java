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
 * Deletes a directory only if its test has passed, as JUnit does with its own. A test closes its
 * store before JUnit knows the result. JUnit finds this class as a service.
 */
public final class KeptAfterFailure implements TestExecutionListener {
  /** The directories that the test, class or run of this thread no longer needs. */
  private static final ThreadLocal<List<Path>> UNUSED = new ThreadLocal<>();

  /** The failed tests, and all that contain one. */
  private final Set<UniqueId> failed = ConcurrentHashMap.newKeySet();

  /** Deletes the directory at the end of the test, or of the class that closes its store last. */
  public static void delete(Path directory) {
    List<Path> unused = UNUSED.get();
    if (unused == null) {
      deleteNow(directory);
    } else {
      unused.add(directory);
    }
  }

  /** Returns a resource that saves the logs of a store which deletes its own directory. */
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
    if (UNUSED.get() == null) {
      UNUSED.set(new ArrayList<>());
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
    List<Path> unused = UNUSED.get();
    while (unused != null && !unused.isEmpty()) {
      Path directory = unused.removeLast();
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
