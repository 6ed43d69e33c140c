package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Creates the files of a distribution whose jars and AOT caches are empty. */
public final class TestDistribution {
  private TestDistribution() {}

  /** Creates the real script, the jar {@code store.jar}, and a current cache {@code order.aot}. */
  public static void create(Path home) throws IOException {
    Files.copy(
        Path.of("../bin/toyctl"), Files.createDirectories(home.resolve("bin")).resolve("toyctl"));
    Distribution distribution = new Distribution(home, "", Map.of());
    AotCaches caches = distribution.aotCaches();
    Files.createFile(Files.createDirectories(distribution.lib()).resolve("store.jar"));
    Files.createFile(Files.createDirectories(caches.directory()).resolve("order.aot"));
    distribution.writeClassPathJar();
    caches.writeStamp(caches.stamp());
  }
}
