package toystore.replica;

import java.nio.file.Path;
import java.util.function.Consumer;
import toystore.db.storage.Database;
import toystore.node.Node;

/**
 * Halts the node when a write to its H2 file fails or when a read finds damage in the file. The
 * handler also records damage beside the file, so that the next start treats the file as damaged.
 */
final class StorageFailureHandler implements Consumer<Throwable> {
  private final Node node;
  private final Path file;

  /**
   * Creates a handler.
   *
   * @param file the path of the H2 file without H2's suffix
   */
  StorageFailureHandler(Node node, Path file) {
    this.node = node;
    this.file = file;
  }

  @Override
  public void accept(Throwable failure) {
    if (Database.isDamage(failure)) {
      DataFile.recordDamage(file, String.valueOf(failure.getMessage()));
      node.ending().halt("the database is damaged", failure);
    } else {
      node.ending().halt("the database cannot be written", failure);
    }
  }
}
