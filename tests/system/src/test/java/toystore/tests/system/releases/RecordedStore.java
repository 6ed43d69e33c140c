package toystore.tests.system.releases;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import toystore.tests.support.files.FileTrees;
import toystore.tests.system.TestStore;

/** Steps that the tests of all recorded stores share. */
public final class RecordedStore {
  private RecordedStore() {}

  /** Changes the recorded port base, because the original ports might be in use. */
  public static void adoptPorts(TestStore store) throws IOException {
    Path cluster = store.data().resolve("cluster.json");
    Files.writeString(
        cluster,
        Files.readString(cluster).replaceFirst("(?<=\"port.base\":)\\d+", "" + store.portBase()));
  }

  static boolean isForOneServer(TestStore store) {
    return Files.exists(store.directory().resolve(StoredDataRecorder.ONE_SERVER_SETTINGS));
  }

  /** Like {@link TestStore#awaitHealthy}, also for a store that has only one order replica. */
  static void awaitHealthy(TestStore store) {
    if (isForOneServer(store)) {
      await().until(() -> store.status().get("health").asString(), "healthy"::equals);
    } else {
      store.awaitHealthy();
    }
  }

  /** Checks the archive, and returns the number of its orders. */
  static long checkArchive(TestStore store) {
    return store
        .toyctl()
        .succeeds("archive", "check", "-o", "json")
        .json()
        .get("archived")
        .asLong();
  }

  /** The files that nodes have found damaged. */
  static List<Path> setAside(TestStore store) throws IOException {
    return FileTrees.paths(store.data()).stream()
        .filter(file -> file.toString().contains(".quarantine-"))
        .toList();
  }

  /** The backup with the highest name in a directory of backups. */
  static Path newestBackup(Path backups) throws IOException {
    return FileTrees.children(backups).stream()
        .filter(Files::isDirectory)
        .max(Path::compareTo)
        .orElseThrow();
  }
}
