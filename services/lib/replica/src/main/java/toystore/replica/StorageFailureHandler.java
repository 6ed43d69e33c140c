package toystore.replica;

import java.nio.file.Path;
import java.util.function.Consumer;
import toystore.db.storage.Database;
import toystore.node.Node;

/**
 * Halts the node when a write to its H2 file fails or when a read finds damage in the file. The
 * handler also records damage beside the file, so that the next start treats the file as damaged.
 *
 * @param file the path of the H2 file without H2's suffix
 */
record StorageFailureHandler(Node node, Path file) implements Consumer<Throwable> {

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
