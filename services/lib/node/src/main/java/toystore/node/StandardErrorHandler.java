package toystore.node;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.logging.ErrorManager;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import toystore.runtime.logs.RepeatedWarnings;

/**
 * Writes the log messages of a node to its {@link NodeOutput}. {@code config/logging.properties}
 * selects this handler. The handlers of the JDK would delay each start, because they load the data
 * of the locale.
 */
public final class StandardErrorHandler extends Handler {
  private final LogEntryFormatter formatter = new LogEntryFormatter();
  private final RepeatedWarnings repeated = RepeatedWarnings.onceIn(Duration.ofMinutes(1));

  @Override
  public void publish(LogRecord entry) {
    if (!isLoggable(entry) || RehearsalCopy.ownsCurrentThread()) {
      return;
    }
    try {
      OptionalLong leftOut =
          repeated.pass(
              entry.getLevel().getName(),
              String.valueOf(entry.getLoggerName()),
              String.valueOf(entry.getMessage()),
              entry.getInstant());
      if (leftOut.isEmpty()) {
        return;
      }
      String text = formatter.format(entry);
      if (leftOut.getAsLong() > 0) {
        String count = " (" + leftOut.getAsLong() + " similar warnings before it were left out)";
        text = text.replaceFirst("\n", count + "\n");
      }
      NodeOutput.current().write(text);
    } catch (RuntimeException e) {
      // A failure of logging must not reach the caller as an exception. Formatting can fail, for
      // example, if getMessage() of the logged exception throws.
      reportError(null, e, ErrorManager.FORMAT_FAILURE);
    }
  }

  @Override
  public void flush() {
    System.err.flush();
  }

  /** Leaves standard error open, because the JVM also writes to it. */
  @Override
  public void close() {
    flush();
  }
}
