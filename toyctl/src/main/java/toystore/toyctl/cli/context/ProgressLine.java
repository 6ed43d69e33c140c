package toystore.toyctl.cli.context;

import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows on a terminal how long a command has been running, and what it has done so far. The line
 * appears after two seconds and disappears when the command prints something else or ends.
 */
final class ProgressLine {
  private static final Duration DELAY = Duration.ofSeconds(2);
  private static final Duration REFRESH = Duration.ofMillis(500);

  /**
   * The escape sequence that moves the cursor to the beginning of the line and clears the line
   * (ECMA-48, "erase in line").
   */
  private static final String ERASE = "\r\u001b[K";

  private final PrintWriter err;
  private final long begin = System.nanoTime();
  private @Nullable Thread thread;
  private @Nullable String command;
  private Supplier<String> detail = () -> "";
  private boolean visible;

  ProgressLine(PrintWriter err) {
    this.err = err;
  }

  synchronized void start(String name) {
    command = name;
    thread = Thread.ofPlatform().daemon().name("progress").start(this::run);
  }

  synchronized void describe(Supplier<String> done) {
    detail = done;
  }

  private void run() {
    try {
      Thread.sleep(DELAY);
      if (terminal() != null) {
        while (show()) {
          Thread.sleep(REFRESH);
        }
      }
    } catch (InterruptedException _) {
      // The command has ended.
    }
  }

  /** The terminal on which this process runs, or null if its input or output is not a terminal. */
  // System.console() can return null if a system property selects another console provider.
  @SuppressWarnings("SystemConsoleNull")
  static @Nullable Console terminal() {
    Console console = System.console();
    return console != null && console.isTerminal() ? console : null;
  }

  private synchronized boolean show() {
    if (command == null) {
      return false;
    }
    String done = detail.get();
    long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
    err.print(ERASE + command + ": " + seconds + " s" + (done.isEmpty() ? "" : ", " + done));
    err.flush();
    visible = true;
    return true;
  }

  /** Removes the progress line from the terminal. Call this before printing other output. */
  synchronized void erase() {
    if (visible) {
      err.print(ERASE);
      err.flush();
      visible = false;
    }
  }

  synchronized void end() {
    erase();
    command = null;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
