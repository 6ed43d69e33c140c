package toystore.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;

/**
 * The exit codes of a node's process, and the last line on standard error, which states why the
 * process ends. {@code toyctl} reads the exit code and this line.
 */
final class ProcessExit {
  // docs/reference/toyctl.md explains these exit codes.
  static final int FAILED = 1;
  static final int USAGE = 2;
  static final int IN_USE = 6;

  private static final String PREFIX = "toystore: ";

  private static final AtomicBoolean ENDING = new AtomicBoolean();

  private static final System.Logger LOG = System.getLogger(ProcessExit.class.getName());

  private ProcessExit() {}

  /**
   * Writes the reason why the process ends to the log file of the current node. If toyctl has
   * prepared a separate file to receive the reason (the end file), writes it there too.
   */
  static void print(String reason) {
    NodeOutput output = NodeOutput.current();
    output.write(PREFIX + reason + "\n");
    Path file = output.endFile();
    if (file != null) {
      writeEndFile(file, PREFIX + reason);
    }
  }

  /**
   * Blocks if another failure is already ending the process, so that only the first failure is
   * reported. This matters when several nodes run in one process, where the failure of one node can
   * make another node fail.
   *
   * <p>The first caller returns at once, and then reports its failure and ends the process. Each
   * later caller blocks for the given time. It then returns, so that it can end the process itself
   * if the first caller hangs.
   */
  static void yieldToEarlierFailure(Duration limit) {
    if (SharedProcess.isActive() && ENDING.getAndSet(true)) {
      Deadline deadline = Deadline.in(limit);
      while (!deadline.passed()) {
        var _ = Thread.interrupted();
        LockSupport.parkNanos(deadline.left().toNanos());
      }
    }
  }

  /**
   * Writes the line to the beginning of a file that toyctl has filled with blanks. This needs no
   * free space, so it works even if the disk is full and the node's log file cannot grow.
   */
  private static void writeEndFile(Path file, String line) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
      int _ = channel.write(bytes.limit((int) Math.min(bytes.limit(), channel.size())));
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot write the reason for the exit to " + file, e);
    }
  }

  /**
   * Runs a task that reports a failure on another thread, and returns when the task is complete or
   * the time limit has passed. Ignores interrupts, because the process ends afterwards.
   */
  static void runWithin(Duration limit, Runnable report) {
    Thread reporter = Thread.ofPlatform().daemon().name("halt").unstarted(report);
    try {
      reporter.start();
    } catch (OutOfMemoryError e) {
      // No thread can be started, so run the task on this thread, without a time limit.
      report.run();
      return;
    }
    long deadline = System.nanoTime() + limit.toNanos();
    boolean done = false;
    while (!done && deadline - System.nanoTime() > 0) {
      try {
        done = reporter.join(Duration.ofNanos(deadline - System.nanoTime()));
      } catch (InterruptedException _) {
        // Keep waiting. This thread has no other work, because it ends the process next.
      }
    }
  }

  /**
   * Describes a failure in one line: what failed, then the messages of the exception and its
   * causes.
   */
  static String describe(String what, @Nullable Throwable cause) {
    return cause == null ? what : what + ": " + describe(cause);
  }

  /**
   * Joins the messages of an exception and its causes, but only the first line of each. Leaves out
   * a message that is part of the message before it.
   */
  static String describe(Throwable failure) {
    StringBuilder text = new StringBuilder();
    String last = "";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      // The message of an exception about a file often contains only the path, so add the reason.
      String message =
          cause.getMessage() == null || cause instanceof FileSystemException
              ? FailureText.reasonWithPath(cause)
              : cause.getMessage();
      if (!last.contains(message)) {
        text.append(text.isEmpty() ? "" : ": ").append(message.lines().findFirst().orElse(""));
        last = message;
      }
    }
    return text.toString();
  }
}
