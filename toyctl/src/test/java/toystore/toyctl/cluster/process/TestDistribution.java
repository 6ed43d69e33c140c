package toystore.toyctl.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Creates the files of a distribution whose jars and AOT caches are empty. */
public final class TestDistribution {
  private TestDistribution() {}

  /** Creates the real script, the jar {@code store.jar}, and a current cache {@code order.aot}. */
  public static void create(Path home) throws IOException {
    Files.copy(
        Path.of(System.getProperty("toyctl.home"), "bin/toyctl"),
        Files.createDirectories(home.resolve("bin")).resolve("toyctl"));
    Distribution distribution = new Distribution(home, "", Map.of());
    AotCaches caches = distribution.aotCaches();
    Files.createFile(Files.createDirectories(distribution.lib()).resolve("store.jar"));
    createServices(home);
    Files.createFile(Files.createDirectories(caches.directory()).resolve("order.aot"));
    distribution.writeClassPathJar();
    caches.writeStamp(caches.stamp());
  }

  /** Creates the jar of each service, unless it exists. */
  public static void createServices(Path home) throws IOException {
    Path lib = Files.createDirectories(home.resolve("toyctl/target/dist/lib"));
    for (String service : List.of("catalog", "order", "frontend")) {
      Files.writeString(lib.resolve("toystore-" + service + "-1.jar"), "");
    }
  }
}
