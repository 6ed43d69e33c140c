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
 * The destination of a node's log messages. It is usually standard error. If several nodes run in
 * one process ({@link SharedProcess}), only the first node writes to standard error, and each other
 * node appends to its own log file.
 */
final class NodeOutput {
  /**
   * The name of the environment variable that contains the path of the end file. The end file is
   * the file from which toyctl reads why a process has ended. The first or only node of a process
   * writes the reason there as well as to its log file.
   */
  private static final String END_FILE = "TOYCTL_END_FILE";

  private static final NodeOutput STANDARD_ERROR = new NodeOutput(null);

  /**
   * The output of the current thread's node. All threads of a node descend from the thread that
   * starts the node, so they inherit this value.
   */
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

  /**
   * Returns the output for a node that is not the first node of its process: a log file beside that
   * of the first node. If toyctl did not start the process, there are no log files, and the output
   * is standard error.
   */
  static NodeOutput ofAdditionalNode(String node) {
    String first = System.getenv(OutputRotation.LOG_FILE);
    return first == null
        ? STANDARD_ERROR
        : new NodeOutput(Path.of(first).resolveSibling(node + ".log"));
  }

  /** Makes this the output of the current thread, and of the threads that it starts. */
  void makeCurrent() {
    CURRENT.set(this);
  }

  /**
   * Turns on rotation: whenever the log file reaches its size limit, the output continues in a new
   * file.
   */
  void limit(LogFileSettings settings) {
    limits = settings;
    if (file == null) {
      OutputRotation.start(settings);
    }
  }

  /**
   * Returns the file to which this node writes the reason if it ends the process, or null if toyctl
   * has not prepared such a file.
   */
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
      // Use a stream, because a FileChannel would refuse to write if the current thread is
      // interrupted.
      try (OutputStream out = new FileOutputStream(log.toFile(), true)) {
        out.write(bytes);
      }
      return true;
    } catch (IOException _) {
      // The caller falls back to standard error. That stream is already open, so it works even if
      // the process has no free file descriptor.
      return false;
    }
  }
}
