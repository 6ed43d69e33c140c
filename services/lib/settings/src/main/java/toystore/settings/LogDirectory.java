package toystore.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;

/** The Raft log in the directory of a node. Both engines keep it under the id of its group. */
public final class LogDirectory {
  public static final String NAME = "raft";

  private LogDirectory() {}

  /** The id of the group whose log is in the directory of a node, or null if there is no log. */
  public static @Nullable UUID groupIn(Path node) {
    return groupsIn(node).stream().findFirst().orElse(null);
  }

  /** There are several ids only if somebody has copied the files of another history here. */
  public static List<UUID> groupsIn(Path node) {
    return StoredFiles.list(node.resolve(NAME)).stream()
        .map(path -> String.valueOf(path.getFileName()))
        .filter(name -> name.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
        .map(UUID::fromString)
        .sorted()
        .toList();
  }
}
