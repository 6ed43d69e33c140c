package toystore.node;

import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;
import toystore.settings.Founding;

/** The Raft log in the directory of a node. Both engines keep it under the id of its group. */
public final class LogDirectory {
  public static final String NAME = "raft";

  private LogDirectory() {}

  /** The id of the group whose log is in the directory of a node, or null if there is no log. */
  public static @Nullable UUID groupIn(Path node) {
    return StoredFiles.list(node.resolve(NAME)).stream()
        .map(path -> String.valueOf(path.getFileName()))
        .filter(name -> name.matches(Founding.ID))
        .map(UUID::fromString)
        .findFirst()
        .orElse(null);
  }
}
