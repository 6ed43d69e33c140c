package toystore.runtime.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.internal.codec.Json;

/**
 * The progress of the continuous backup ({@code toyctl backup follow}) to one target. That process
 * works in rounds, each of which copies the store's new data to the target. It saves this note in
 * the data directory.
 *
 * @param place the target: the directory or bucket that receives the backup
 * @param everyMs the interval between two rounds, in milliseconds
 * @param currentMs the time up to which the backup is complete, in milliseconds since 1970, or null
 *     before the first round
 * @param orders the number of orders in the backup
 * @param failure why the last round has failed, or null
 */
public record CopyNote(
    String place, long everyMs, @Nullable Long currentMs, long orders, @Nullable String failure) {
  /**
   * The allowed lag beyond the interval between rounds. The backup is overdue if it lags by more
   * than that interval plus this time. The alert {@code BackupBehind} uses the same value.
   */
  private static final long GRACE_MS = 60_000;

  /**
   * Returns the name of the note's file. Each target has its own file, so that a success at one
   * target cannot overwrite a failure at another.
   */
  public String fileName() {
    return "following-"
        + UUID.nameUUIDFromBytes(place.getBytes(UTF_8)).toString().substring(0, 8)
        + ".json";
  }

  private static List<Path> files(Path data) {
    try (Stream<Path> all = Files.list(data)) {
      return all.filter(
              file -> String.valueOf(file.getFileName()).matches("following-\\p{XDigit}{8}\\.json"))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }

  static List<CopyNote> read(Path data) {
    List<CopyNote> notes = new ArrayList<>();
    for (Path file : files(data)) {
      try {
        notes.add(Json.fromJson(BoundedInput.NOTE.bytes(file), CopyNote.class));
      } catch (IOException _) {
        // A power loss can leave the file empty. Report it as a failure instead of skipping it, so
        // that its target is still monitored.
        notes.add(new CopyNote("an unknown target", 1_000, null, 0, file + " cannot be read"));
      }
    }
    return notes;
  }

  /**
   * Returns how many seconds the backup lags behind, or infinity before the first round. The lag is
   * an absolute difference, so it is positive even if a wrong clock has put {@code currentMs} in
   * the future.
   */
  public double behindSeconds(long nowMs) {
    return currentMs == null ? Double.POSITIVE_INFINITY : Math.abs(nowMs - currentMs) / 1e3;
  }

  public boolean isOverdue(long nowMs) {
    return behindSeconds(nowMs) * 1e3 > everyMs + GRACE_MS;
  }

  /**
   * Returns a text for the operator of an overdue backup: the recorded failure, or advice on what
   * to do if no failure is recorded.
   */
  public String advice() {
    return failure != null
        ? failure
        : "make sure that the continuous backup runs, or give the copy up by deleting "
            + fileName()
            + " in the data directory";
  }
}
