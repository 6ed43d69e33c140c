package toystore.tests.support.skips;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records each skipped test for {@link SkipSummary}. Surefire's reports are not enough, because
 * they omit a test class if an assumption fails before its first test. JUnit loads this class
 * through {@code ServiceLoader}.
 */
public final class SkipRecorder implements TestExecutionListener {
  /**
   * Extracts the description from the message of a failed AssertJ assumption. AssertJ puts the
   * description in square brackets, before the compared values.
   */
  private static final Pattern DESCRIPTION = Pattern.compile("not met due to: \\[(.+?)]");

  private final Path file;

  /**
   * Creates a recorder for the module in the working directory. Maven runs tests in the directory
   * of their module.
   */
  public SkipRecorder() {
    this(Path.of(""));
  }

  SkipRecorder(Path module) {
    this.file = module.resolve(SkipSummary.FILE);
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    record(test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      String message = result.getThrowable().map(Throwable::getMessage).orElse("");
      Matcher description = DESCRIPTION.matcher(message);
      record(
          test,
          description.find() ? description.group(1) : message.replace("Assumption failed: ", ""));
    }
  }

  private synchronized void record(TestIdentifier test, String reason) {
    String words = reason.strip().replaceAll("\\s+", " ");
    try {
      Files.writeString(
          file, Instant.now() + "\t" + name(test) + "\t" + words + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(TestIdentifier test) {
    return switch (test.getSource().orElse(null)) {
      case MethodSource method ->
          method.getJavaClass().getSimpleName() + "." + method.getMethodName();
      case ClassSource type -> type.getJavaClass().getSimpleName();
      case null, default -> test.getDisplayName();
    };
  }
}
