package toystore.toyctl.cluster.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import toystore.toyctl.cluster.datadir.NodeLog;

/** Finds the zone of the times without an offset, which earlier releases logged. */
final class LogZone {
  private static final int TAIL = 1 << 16;

  /** All offsets in use are multiples of this. */
  private static final int STEP_SECONDS = 15 * 60;

  private static final int TOLERANCE_SECONDS = 2;

  private LogZone() {}

  /**
   * The last time in a log is also the time of the file's last change, and their difference is the
   * offset. If the two do not fit, for example in a copy, the result is the zone of this process.
   */
  static ZoneId of(Path log) {
    ZoneId own = ZoneId.systemDefault();
    try {
      Instant changed = Files.getLastModifiedTime(log).toInstant();
      return NodeLog.tail(log, 0, TAIL).lines().toList().reversed().stream()
          .map(line -> LogLine.ownTime(line, own))
          .filter(Objects::nonNull)
          .findFirst()
          .map(last -> of(last, changed, own))
          .orElse(own);
    } catch (IOException _) {
      return own;
    }
  }

  private static ZoneId of(OffsetDateTime last, Instant changed, ZoneId own) {
    long ahead = last.toLocalDateTime().toEpochSecond(ZoneOffset.UTC) - changed.getEpochSecond();
    long seconds = Math.round(ahead / (double) STEP_SECONDS) * STEP_SECONDS;
    boolean fits =
        Math.abs(ahead - seconds) <= TOLERANCE_SECONDS
            && Math.abs(seconds) <= ZoneOffset.MAX.getTotalSeconds();
    ZoneOffset offset = fits ? ZoneOffset.ofTotalSeconds((int) seconds) : last.getOffset();
    // A zone, unlike an offset, also knows when summer time began.
    return own.getRules().isValidOffset(last.toLocalDateTime(), offset) ? own : offset;
  }
}
