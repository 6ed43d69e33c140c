package toystore.runtime.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;
import toystore.settings.LogFileSettings;

/**
 * Rotates the log file of this process when it is full. The process redirects its own standard
 * output and standard error to the new file. So no line is lost, and no separate process is needed.
 * The output of the JVM itself, such as a thread dump, also goes to the new file.
 */
public final class OutputRotation {
  /** The environment variable with the path of the file that receives the output of a process. */
  public static final String LOG_FILE = "TOYCTL_LOG_FILE";

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Path file;
  private final RotatedLog log;
  private final LogFileSettings settings;

  /**
   * The file key (inode) of the file to which this process writes. It stays the same when the file
   * is renamed.
   */
  private @Nullable Object currentFileKey;

  private OutputRotation(Path file, LogFileSettings settings) {
    this.file = file;
    this.log = new RotatedLog(file);
    this.settings = settings;
    this.currentFileKey = identity(file);
  }

  /**
   * Checks the size of the log file every second, until the process ends. Does nothing if this
   * process was not started by toyctl, because the program that started it then manages its output.
   */
  public static void start(LogFileSettings settings) {
    start(settings, INTERVAL);
  }

  static void start(LogFileSettings settings, Duration interval) {
    String file = System.getenv(LOG_FILE);
    if (file != null) {
      OutputRotation rotation = new OutputRotation(Path.of(file), settings);
      PeriodicTask.named("log-rotation").start(Thread.ofPlatform(), interval, rotation::check);
    }
  }

  private void check() throws IOException {
    if (!Files.exists(file) || log.isFull(settings)) {
      continueIn(log.createNext());
    } else if (!Objects.equals(identity(file), currentFileKey)) {
      // An external tool such as logrotate has renamed the log file and created a new one under the
      // old name.
      continueIn(file);
    }
  }

  /**
   * Redirects the output to the file {@code next}, and makes that file the current log file. All
   * steps that can fail for lack of disk space or file descriptors run before any file is renamed.
   * Output that the process writes between the renaming and the redirection is not lost: it goes to
   * the old log file, which has already been renamed.
   */
  private void continueIn(Path next) throws IOException {
    Object opened = identity(next);
    int descriptor = CLibrary.open(next);
    try {
      if (!next.equals(file)) {
        log.replaceNewest();
      }
      CLibrary.redirect(descriptor, 1);
      CLibrary.redirect(descriptor, 2);
      currentFileKey = opened;
    } finally {
      CLibrary.close(descriptor);
    }
    log.deleteOldest(settings);
  }

  private static @Nullable Object identity(Path file) {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    } catch (IOException _) {
      return null;
    }
  }
}
