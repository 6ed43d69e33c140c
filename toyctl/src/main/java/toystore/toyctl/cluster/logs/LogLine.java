package toystore.toyctl.cluster.logs;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.util.StdConverter;

/**
 * A line in the log file of a node.
 *
 * @param time when the line was logged. A line without its own timestamp, such as a line of a stack
 *     trace, has the time of the line before it
 * @param text the whole line
 */
@JsonPropertyOrder({"time", "node", "text"})
public record LogLine(
    String node, @JsonSerialize(converter = WithOffset.class) Instant time, String text) {
  /**
   * Matches the timestamp at the beginning of a line. A timestamp without a UTC offset is in this
   * host's time zone.
   */
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d [\\d:.]{12}([-+]\\d\\d:\\d\\d)? ");

  static LogLine of(String node, String text, Instant before) {
    OffsetDateTime own = ownTime(text);
    return new LogLine(node, own == null ? before : own.toInstant(), text);
  }

  /** Returns the timestamp at the beginning of a line, or null if the line has none. */
  static @Nullable OffsetDateTime ownTime(String text) {
    Matcher time = TIME.matcher(text);
    return time.lookingAt() ? parseTime(time.group().strip(), ZoneId::systemDefault) : null;
  }

  /**
   * Parses a time in the format of the log files or in ISO 8601. Returns null if the text has
   * neither format.
   */
  public static @Nullable OffsetDateTime parseTime(String text, Supplier<ZoneId> zone) {
    String iso = text.replace(' ', 'T');
    try {
      return iso.endsWith("Z") || iso.contains("+") || iso.lastIndexOf('-') > iso.indexOf('T')
          ? OffsetDateTime.parse(iso)
          : LocalDateTime.parse(iso).atZone(zone.get()).toOffsetDateTime();
    } catch (DateTimeParseException _) {
      return null;
    }
  }

  /**
   * Formats a time for JSON, with this host's UTC offset. The result is null for {@link
   * Instant#MIN}, which means that neither the line nor an earlier line had a timestamp.
   */
  static final class WithOffset extends StdConverter<Instant, @Nullable String> {
    @Override
    public @Nullable String convert(Instant time) {
      return time.equals(Instant.MIN)
          ? null
          : time.atZone(ZoneId.systemDefault()).toOffsetDateTime().toString();
    }
  }

  /** Returns the name of the logger. Call this only for a line that reports an {@link #event}. */
  public String source() {
    return text.strip().split(" ", 5)[3];
  }

  /** The event that this line reports, or null if the line reports no event. */
  public @Nullable StoreEvent event() {
    String[] words = text.strip().split(" ", 5);
    return words.length == 5 && !time.equals(Instant.MIN) && TIME.matcher(text).lookingAt()
        ? StoreEvent.of(this, words[2], words[3], words[4])
        : null;
  }
}
