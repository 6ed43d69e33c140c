package toystore.runtime.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Json;

/**
 * What toyctl has noted in the data directory about backups that have more than the store.
 *
 * @param place the directory or the bucket
 * @param moments the names of the moments that the store does not continue
 * @param sentence what is lost, where it is listed, and both ways out
 */
public record LossNote(String place, List<String> moments, String sentence) {
  public static Path file(Path data) {
    return data.resolve("missing-sales.json");
  }

  /** Null if no loss is known. */
  public static @Nullable LossNote read(Path data) {
    try {
      return Json.fromJson(Files.readAllBytes(file(data)), LossNote.class);
    } catch (IOException _) {
      return Files.exists(file(data))
          ? new LossNote("", List.of(), file(data) + " cannot be read; run 'toyctl backup compare'")
          : null;
    }
  }
}
