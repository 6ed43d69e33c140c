package toystore.node;

import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;
import toystore.settings.Founding;

/**
 * Locates the Raft log in the directory of a node. Both engines keep the Raft log in a subdirectory
 * whose name is the id of the group.
 */
public final class LogDirectory {
  public static final String NAME = "raft";

  private LogDirectory() {}

  /**
   * Returns the id of the group whose Raft log is in the directory of a node, or null if the
   * directory contains no Raft log.
   */
  public static @Nullable UUID groupIn(Path node) {
    return StoredFiles.list(node.resolve(NAME)).stream()
        .map(path -> String.valueOf(path.getFileName()))
        .filter(name -> name.matches(Founding.ID))
        .map(UUID::fromString)
        .findFirst()
        .orElse(null);
  }
}
