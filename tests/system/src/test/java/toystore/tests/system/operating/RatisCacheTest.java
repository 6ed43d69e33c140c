package toystore.tests.system.operating;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import toystore.db.log.files.DurableFiles;
import toystore.tests.support.files.FileTrees;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.TestStore;

/** Creates the start-up cache of the engine ratis, which takes a minute. */
@LongSuite.Manual
@Isolated("the training needs both cores, and other stores use the cache that this test deletes")
class RatisCacheTest {
  private static final Path CACHE =
      Path.of(System.getProperty("toyctl.home"), "toyctl/target/dist/aot/ratis");

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  @DisplayName("The first start with Ratis creates its start-up cache, and later starts use it")
  void firstStartCreatesTheCache() throws IOException {
    try (TestStore store = TestStore.startOnEngine("ratis")) {
      store.down();
      DurableFiles.deleteTree(CACHE);
      store.toyctl().succeeds("up");
      Map<Path, FileTime> created = filesOfTheCache();
      assertThat(created)
          .containsKeys(
              CACHE.resolve("catalog.aot"),
              CACHE.resolve("order.aot"),
              CACHE.resolve("frontend.aot"));
      store.down();
      store.toyctl().succeeds("up");
      assertThat(filesOfTheCache()).isEqualTo(created);
      assertThat(store.buy("Tux", 1)).isZero();
    }
  }

  private static Map<Path, FileTime> filesOfTheCache() throws IOException {
    Map<Path, FileTime> times = new TreeMap<>();
    for (Path file : FileTrees.children(CACHE)) {
      times.put(file, Files.getLastModifiedTime(file));
    }
    return times;
  }
}
