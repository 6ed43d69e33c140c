package toystore.db.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import org.h2.store.fs.FilePath;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.files.FileTrees;

/** An open H2 file named {@code db} on a {@link SimulatedDisk}. */
final class SimulatedDatabase implements AutoCloseable {
  private final FilePath root;
  private final WriterThread writer;

  SimulatedDatabase(SimulatedDisk disk, Migrations migrations, Consumer<Throwable> onFatal) {
    String scheme = "disk" + UUID.randomUUID();
    root = SimulatedH2Path.register(scheme, disk);
    H2File file = new H2File(disk.root().resolve("db"), scheme + ":/db", 1_024);
    writer = WriterThread.open(file, migrations, new FirstFailure(onFatal));
  }

  <T> T write(DatabaseWork<T> transaction) {
    return writer.submit(transaction).join();
  }

  @Override
  public void close() {
    writer.close();
    FilePath.unregister(root);
  }

  /** Returns a new disk with what a killed process leaves: all that it has written. */
  static SimulatedDisk afterKill(SimulatedDisk disk) {
    SimulatedDisk left = new SimulatedDisk();
    try {
      for (Path path : FileTrees.children(disk.root())) {
        Files.write(left.root().resolve(path.toString()), Files.readAllBytes(path));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return left;
  }
}
