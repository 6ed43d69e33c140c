package toystore.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import toystore.runtime.logs.OutputRotation;
import toystore.runtime.logs.RotatedLog;
import toystore.settings.LogFileSettings;

/**
 * Where a node writes its log. That is standard error, except for the further nodes of a {@link
 * SharedProcess}, which append to their log files themselves.
 */
final class NodeOutput {
  /**
   * The environment variable with the path of a file to which the first node also writes why the
   * process ends.
   */
  private static final String END_FILE = "TOYCTL_END_FILE";

  private static final NodeOutput STANDARD_ERROR = new NodeOutput(null);

  /** The threads of a node descend from the one that starts it. */
  private static final ThreadLocal<NodeOutput> CURRENT = new InheritableThreadLocal<>();

  private final @Nullable Path file;
  private volatile @Nullable LogFileSettings limits;

  private NodeOutput(@Nullable Path file) {
    this.file = file;
  }

  /** The output of the node to which the current thread belongs. */
  static NodeOutput current() {
    return requireNonNullElse(CURRENT.get(), STANDARD_ERROR);
  }

  /** The output of a further node. Without toyctl, there are no log files. */
  static NodeOutput besideFirst(String node) {
    String first = System.getenv(OutputRotation.LOG_FILE);
    return first == null
        ? STANDARD_ERROR
        : new NodeOutput(Path.of(first).resolveSibling(node + ".log"));
  }

  /** Makes this the output of the current thread, and of the threads that it starts. */
  void adopt() {
    CURRENT.set(this);
  }

  /** From now on, continues the log in a new file whenever it is full. */
  void limit(LogFileSettings settings) {
    limits = settings;
    if (file == null) {
      OutputRotation.start(settings);
    }
  }

  /** The file that toyctl has prepared for the reason why this node ends the process, if any. */
  @Nullable Path endFile() {
    String first = System.getenv(END_FILE);
    return first == null ? null : Path.of(file == null ? first : file + ".end");
  }

  void write(String text) {
    // toyctl reads logs as UTF-8, whatever the locale of the node is.
    byte[] bytes = text.getBytes(UTF_8);
    if (file == null || !append(file, bytes)) {
      System.err.writeBytes(bytes);
      System.err.flush();
    }
  }

  private synchronized boolean append(Path log, byte[] bytes) {
    try {
      LogFileSettings settings = limits;
      if (settings != null) {
        new RotatedLog(log).rotateBeforeStart(settings);
      }
      // A channel would refuse to write for an interrupted thread.
      try (OutputStream out = new FileOutputStream(log.toFile(), true)) {
        out.write(bytes);
      }
      return true;
    } catch (IOException _) {
      // Standard error is open already, so it also works without a free file descriptor.
      return false;
    }
  }
}
