package toystore.runtime.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds repeated warnings in a log. Apache Ratis warns of each message that a silent member does
 * not answer. Thread-safe.
 */
public final class RepeatedWarnings {
  /** A counter, index, id or time, but not the number in a name such as order-3. */
  private static final Pattern NUMBER = Pattern.compile("0x\\p{XDigit}+|(?<![a-z]-)\\d+");

  /** A usual name of a replica, or any name beside the arrow with which Ratis joins two members. */
  private static final Pattern NODE =
      Pattern.compile(
          "\\b(order|catalog)(-\\d+)?\\b|(?<=->)[a-z][a-z0-9-]{0,30}(?<!-)|\\b[a-z][a-z0-9-]{0,30}(?=->)");

  /** The beginning of a warning says who failed at what. Details follow. */
  private static final int COMPARED = 100;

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
   * Lets each kind of a library's warnings pass once in each interval, and all of the store's own.
   */
  public static RepeatedWarnings onceIn(Duration interval) {
    return new RepeatedWarnings(interval, false);
  }

  /**
   * Lets the first warning of a series pass. A series comes from one logger of a library and names
   * the same nodes, or repeats one text of the store, until there is such a pause.
   */
  public static RepeatedWarnings againAfter(Duration pause) {
    return new RepeatedWarnings(pause, true);
  }

  /**
   * Decides about an entry of a log.
   *
   * @return empty if it is a repetition, or else how many of its kind were left out before it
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
    return pass(kind + words.substring(0, Math.min(COMPARED, words.length())), time);
  }

  private synchronized OptionalLong pass(String kind, Instant time) {
    Seen seen = kinds.get(kind);
    // The clock may have been set back.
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
