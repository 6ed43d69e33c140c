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
 * What toyctl has noted in the data directory about backups that have more than the store.
 *
 * @param place the directory or the bucket
 * @param moments the names of the moments that the store does not continue
 * @param sentence what is lost, where it is listed, and both ways out
 * @param weighed true once it is decided whether this loss stops sales
 */
public record LossNote(
    String place, List<String> moments, String sentence, @Added boolean weighed) {
  public static Path file(Path data) {
    return data.resolve("missing-sales.json");
  }

  /** While this file exists, a comparison is about to run, and the first sales wait for it. */
  public static Path pendingFile(Path data) {
    return data.resolve("missing-sales.pending");
  }

  /** Null if no loss is known. */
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
