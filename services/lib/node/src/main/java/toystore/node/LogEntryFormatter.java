package toystore.node;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import toystore.internal.http.ApiException;
import toystore.runtime.logs.LogTime;

/**
 * Formats a log entry as its time, level, logger and message, for example {@code 2026-12-24
 * 10:00:00.000+01:00 INFO toystore.node.Node order-1 started}. If the entry has an exception, its
 * stack trace comes after the message.
 *
 * <p>Text in a message cannot forge another entry, because all lines of an entry except the first
 * are indented. Characters that control a terminal are replaced.
 */
public final class LogEntryFormatter extends Formatter {
  private static final String CONTINUATION = "  ";

  @Override
  public String format(LogRecord entry) {
    StringWriter text = new StringWriter();
    text.write(
        String.join(
            " ",
            LogTime.text(entry.getInstant()),
            entry.getLevel().getName(),
            entry.getLoggerName(),
            formatMessage(entry)));
    Throwable thrown = entry.getThrown();
    if (entry.getLevel().equals(Level.WARNING)
        && thrown instanceof ApiException unavailable
        && unavailable.status() == 503) {
      // A warning with status 503 means that a node is down or not ready, which is not a defect.
      // Omit the stack trace, because it would fill the terminal.
      text.write(": " + unavailable.getMessage() + "\n");
    } else {
      text.write('\n');
      if (thrown != null) {
        thrown.printStackTrace(new PrintWriter(text));
      }
    }
    return withoutForgedLines(text.toString());
  }

  private static String withoutForgedLines(String entry) {
    StringBuilder text = new StringBuilder(entry.length() + CONTINUATION.length());
    for (int i = 0; i < entry.length(); i++) {
      char c = entry.charAt(i);
      if (c == '\n') {
        text.append(c).append(i == entry.length() - 1 ? "" : CONTINUATION);
      } else {
        text.append(c == '\t' || !isControl(c) ? c : '?');
      }
    }
    return text.toString();
  }

  private static boolean isControl(char c) {
    int type = Character.getType(c);
    return type == Character.CONTROL
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }
}
