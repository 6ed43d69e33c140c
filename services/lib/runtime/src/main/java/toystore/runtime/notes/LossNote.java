package toystore.runtime.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.internal.codec.Json;
import toystore.protocol.api.Added;

/**
 * A warning that the store has lost sales: a backup contains sales that the store lacks. toyctl
 * writes this note to the data directory when it compares the store with its backups.
 *
 * @param place the target: the directory or bucket that contains the backups
 * @param moments the names of the restore points that contain data that the store lacks
 * @param sentence the warning for the operator. It says which sales are lost, where they are
 *     listed, and how to restore the backup or accept the loss
 * @param weighed whether toyctl has already decided if the store must stop selling because of this
 *     loss
 */
public record LossNote(
    String place, List<String> moments, String sentence, @Added boolean weighed) {
  public static Path file(Path data) {
    return data.resolve("missing-sales.json");
  }

  /**
   * Returns the path of a marker file that exists while a comparison of the store with its backups
   * is pending. An order replica that has just started delays its first sales while the file
   * exists.
   */
  public static Path pendingFile(Path data) {
    return data.resolve("missing-sales.pending");
  }

  /**
   * Reads the note, or returns null if there is none. If the file is unreadable, returns a note
   * that says so.
   */
  public static @Nullable LossNote read(Path data) {
    try {
      return Json.fromJson(BoundedInput.NOTE.bytes(file(data)), LossNote.class);
    } catch (IOException _) {
      return Files.exists(file(data))
          ? new LossNote(
              "", List.of(), file(data) + " cannot be read; run 'toyctl backup compare'", false)
          : null;
    }
  }
}
