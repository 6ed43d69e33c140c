package toystore.runtime.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Detects repeated warnings in a node's log output, so that they can be suppressed. For example,
 * Apache Ratis logs a warning for each message that an unreachable member does not answer.
 * Thread-safe.
 */
public final class RepeatedWarnings {
  /**
   * Matches a number that varies between repetitions of a warning, such as a counter, index, id or
   * time. Does not match the number in a node name such as order-3.
   */
  private static final Pattern NUMBER = Pattern.compile("0x\\p{XDigit}+|(?<![a-z]-)\\d+");

  /**
   * Matches the name of a node: either a default replica name such as order-3, or any name next to
   * the arrow in {@code a->b}, which is how Ratis writes the sender and the receiver of a message.
   */
  private static final Pattern NODE =
      Pattern.compile(
          "\\b(order|catalog)(-\\d+)?\\b|(?<=->)[a-z][a-z0-9-]{0,30}(?<!-)|\\b[a-z][a-z0-9-]{0,30}(?=->)");

  /**
   * The number of leading characters by which warnings are compared. The beginning of a warning
   * says which operation failed, and the rest contains only details.
   */
  private static final int COMPARED_CHARACTERS = 100;

  private static final int MAX_KINDS = 256;

  private record Seen(Instant since, long repetitions) {}

  private final Duration interval;
  private final boolean needsPause;
  private final LinkedHashMap<String, Seen> kinds = new LinkedHashMap<>();

  private RepeatedWarnings(Duration interval, boolean needsPause) {
    this.interval = interval;
    this.needsPause = needsPause;
  }

  /**
   * Returns a filter that lets each kind of warning from a library pass at most once per interval.
   * Two warnings are of the same kind if they have the same logger, mention the same nodes, and
   * begin with the same text apart from numbers. Warnings from the store's own code always pass.
   */
  public static RepeatedWarnings onceIn(Duration interval) {
    return new RepeatedWarnings(interval, false);
  }

  /**
   * Returns a filter that lets only the first warning of a series pass. A series ends when none of
   * its warnings has occurred for the duration {@code pause}.
   *
   * <p>Warnings from a library belong to one series if they have the same logger and mention the
   * same nodes. Warnings from the store's own code belong to one series if they have the same
   * logger and the same text.
   */
  public static RepeatedWarnings againAfter(Duration pause) {
    return new RepeatedWarnings(pause, true);
  }

  /**
   * Decides whether a logged message passes the filter. Only warnings are ever suppressed.
   *
   * @return empty if the message is a repetition and should be suppressed. Otherwise the number of
   *     warnings of the same kind that were suppressed since the last one that passed
   */
  public OptionalLong pass(String level, String logger, String text, Instant time) {
    boolean isOwn = logger.startsWith("toystore.");
    if (!level.equals("WARNING") || !logger.contains(".") || (isOwn && !needsPause)) {
      return OptionalLong.of(0);
    }
    if (isOwn) {
      return pass(logger + " " + text, time);
    }
    String line = text.lines().findFirst().orElse("");
    String kind = logger + NODE.matcher(line).results().map(MatchResult::group).distinct().toList();
    String words = needsPause ? "" : NUMBER.matcher(line).replaceAll("");
    return pass(kind + words.substring(0, Math.min(COMPARED_CHARACTERS, words.length())), time);
  }

  private synchronized OptionalLong pass(String kind, Instant time) {
    Seen seen = kinds.get(kind);
    // Compare the absolute difference, because the clock may have been set back.
    if (seen != null && Duration.between(seen.since(), time).abs().compareTo(interval) < 0) {
      kinds.putLast(kind, new Seen(needsPause ? time : seen.since(), seen.repetitions() + 1));
      return OptionalLong.empty();
    }
    kinds.putLast(kind, new Seen(time, 0));
    if (kinds.size() > MAX_KINDS) {
      kinds.pollFirstEntry();
    }
    return OptionalLong.of(seen == null ? 0 : seen.repetitions());
  }
}
