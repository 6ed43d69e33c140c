package toystore.toyctl.cluster.logs;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A line in the log of a node.
 *
 * @param time when the line was logged, in the local time of the host. A line without its own time,
 *     such as a line of a stack trace, has the time of the line before it
 * @param text the whole line
 */
@JsonPropertyOrder({"time", "node", "text"})
public record LogLine(
    String node, @JsonSerialize(converter = WithOffset.class) LocalDateTime time, String text) {
  /** The time at the beginning of a line, as nodes write it. */
  public static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  private static final int TIME_LENGTH = 23;

  static LogLine of(String node, String text, LocalDateTime before) {
    LocalDateTime own = ownTime(text);
    return new LogLine(node, own == null ? before : own, text);
  }

  /** The time at the beginning of a line, or null if it has none. */
  static @Nullable LocalDateTime ownTime(String text) {
    if (text.length() <= TIME_LENGTH || text.charAt(0) < '0' || text.charAt(0) > '9') {
      return null;
    }
    try {
      return LocalDateTime.parse(text.substring(0, TIME_LENGTH), TIME);
    } catch (DateTimeParseException _) {
      // The line begins with a digit, but not with a time.
      return null;
    }
  }

  /** Gives a time its offset from UTC. The result is null if no earlier line had a time. */
  static final class WithOffset extends StdConverter<LocalDateTime, @Nullable String> {
    @Override
    public @Nullable String convert(LocalDateTime time) {
      return time.equals(LocalDateTime.MIN)
          ? null
          : time.atZone(ZoneId.systemDefault()).toOffsetDateTime().toString();
    }
  }

  /** The event that this line reports, or null if the line reports no event. */
  public @Nullable StoreEvent event() {
    String[] words = text.substring(Math.min(text.length(), TIME_LENGTH)).strip().split(" ", 3);
    return words.length == 3 && ownTime(text) != null
        ? StoreEvent.of(this, words[0], words[1], words[2])
        : null;
  }
}
