package toystore.toyctl.cli.diagnosis;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import toystore.settings.Durations;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.HostZone;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.logs.LogLine;
import toystore.toyctl.cluster.logs.MergedLog;

/**
 * The options that select lines from the log files of nodes, and the loop that prints the selected
 * lines.
 */
final class LogSelection {
  private static final Duration POLL = Duration.ofMillis(200);

  @Option(
      names = {"-f", "--follow"},
      description = "Continue to print new lines until you press Ctrl-C.")
  private boolean follow;

  @Option(
      names = "--since",
      paramLabel = "DURATION|TIME",
      converter = SinceSyntaxCheck.class,
      description =
          "Print only what happened within this time before now, such as 10m or 7d, or since a time"
              + " that this command has printed. A time without an offset is in the store's zone.")
  private @Nullable String since;

  /**
   * Checks the syntax of {@code --since} while the arguments are parsed. The value stays a string,
   * because converting it needs the store's time zone, and the settings have not been read yet.
   */
  static final class SinceSyntaxCheck implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      var _ = begin(text, () -> ZoneOffset.UTC);
      return text;
    }
  }

  private static Instant begin(String text, Supplier<ZoneId> zone) {
    OffsetDateTime time = LogLine.parseTime(text, zone);
    Duration ago = Durations.parse(text);
    if (time != null) {
      return time.toInstant();
    }
    if (ago != null) {
      return Instant.now().minus(ago);
    }
    throw new TypeConversionException(
        "'" + text + "' is not a duration such as 10m, or a time such as '2026-12-24 10:00'");
  }

  /**
   * Converts a log line to the element that the command prints, or to null if the line is skipped.
   */
  @FunctionalInterface
  interface Selector<T> {
    @Nullable T select(LogLine line);

    /**
     * Returns an additional element to print after all available log lines have been read, or null
     * if there is none.
     */
    default @Nullable T afterLogs() {
      return null;
    }
  }

  /**
   * Returns whether {@code --follow} was given, so that {@link #print} continues until the user
   * ends the command.
   */
  boolean follows() {
    return follow;
  }

  /** Returns a name, followed by spaces up to the length of the longest name. */
  static String column(String name, List<String> names) {
    int width = names.stream().mapToInt(String::length).max().orElse(0);
    return name + " ".repeat(Math.max(0, width - name.length()));
  }

  /**
   * Merges the log files of these nodes, oldest line first, and prints the element that the
   * selector returns for each line.
   *
   * @param all whether {@code --follow} also includes the log files of other nodes that start later
   */
  <T> void print(
      CommandContext context,
      List<String> nodes,
      boolean all,
      Class<T> type,
      Selector<T> selector,
      Function<T, String> text)
      throws IOException, InterruptedException {
    Supplier<ZoneId> zone = () -> HostZone.forTypedTime(context.settings().load().zone());
    Instant begin = since == null ? Instant.MIN : begin(since, zone);
    MergedLog log = new MergedLog(context.dataDirectory(), nodes, follow, begin);
    boolean first = true;
    boolean hasReader = true;
    while (hasReader) {
      LogLine line = log.next();
      T selected =
          line == null
              ? selector.afterLogs()
              : line.time().isBefore(begin) ? null : selector.select(line);
      if (selected != null) {
        hasReader = context.output().elements(List.of(selected), first, () -> text.apply(selected));
        first = false;
      } else if (line == null && follow) {
        context.output().endProgress();
        Thread.sleep(POLL);
        log.include(all ? new RunFiles(context.dataDirectory()).nodes() : List.of());
        hasReader = context.output().pollForReader();
      } else if (line == null) {
        if (first) {
          context.output().noElements(type, false);
        }
        return;
      }
    }
  }
}
