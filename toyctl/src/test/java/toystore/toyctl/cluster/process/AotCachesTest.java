package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.settings.ReplicationSettings.Engine;

class AotCachesTest {
  @TempDir private Path home = Path.of("");
  private Path jar = Path.of("");

  @BeforeEach
  void aDistribution() throws IOException {
    TestDistribution.create(home);
    jar = home.resolve("toyctl/target/dist/lib/store.jar");
  }

  private Distribution distribution(String before) {
    return new Distribution(home, before + home.resolve("toyctl/target/dist/lib") + "/*", Map.of());
  }

  @Test
  @DisplayName("A cache that was made from the present jars is used")
  void cacheMadeFromTheJarsIsUsed() {
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).contains(option());
  }

  @Test
  @DisplayName("A cache is not used if a jar has changed, even if its time is the same")
  void cacheMadeFromOtherJarsIsNotUsed() throws IOException {
    FileTime time = Files.getLastModifiedTime(jar);
    Files.setLastModifiedTime(Files.writeString(jar, "changed"), time);
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A cache is not used if a jar was added")
  void cacheOlderThanANewJarIsNotUsed() throws IOException {
    Files.createFile(jar.resolveSibling("another.jar"));
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A cache is not used if the stamp of its jars is missing")
  void cacheWithoutStampIsNotUsed() throws IOException {
    Files.delete(home.resolve("toyctl/target/dist/aot/stamp"));
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("The training stores no machine code, so that a cache also runs on another CPU")
  void trainingStoresNoMachineCode() {
    assertThat(distribution("").aotCaches().training().options("order"))
        .containsSequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
  }

  @Test
  @DisplayName("A cache is not used if the class path jar is missing")
  void cacheWithoutClassPathJarIsNotUsed() throws IOException {
    Files.delete(home.resolve("toyctl/target/dist/aot/classpath.jar"));
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A process uses the class path jar only while it was made from the present jars")
  void outdatedClassPathJarIsNotUsed() throws IOException {
    Distribution distribution = distribution("");
    assertThat(distribution.classPathWith(distribution.aotCaches().ifCurrent()))
        .endsWith("/aot/classpath.jar");

    Files.writeString(jar, "changed");
    assertThat(distribution.classPathWith(distribution.aotCaches().ifCurrent())).endsWith("/lib/*");
  }

  @Test
  @DisplayName("A role that has no cache starts without a cache")
  void missingCacheIsNotUsed() {
    assertThat(distribution("").aotCaches().ifCurrent().options("catalog")).isEmpty();
  }

  @Test
  @DisplayName("An empty new cache does not replace the old cache")
  void emptyCacheIsNotAdopted() throws IOException {
    Path aot = home.resolve("toyctl/target/dist/aot");
    Path written = Files.writeString(aot.resolve("order.aot.new"), "written");
    distribution("").aotCaches().adopt("order");
    assertThat(aot.resolve("order.aot")).hasContent("written");

    Files.createFile(written);
    assertThatThrownBy(() -> distribution("").aotCaches().adopt("order"))
        .isInstanceOf(IOException.class);
    assertThat(aot.resolve("order.aot")).hasContent("written");
  }

  @Test
  @DisplayName("No cache is used if other classes precede the jars on the class path")
  void noCacheIsUsedWithAnotherClassPath() {
    assertThat(distribution("/elsewhere:").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("Ratis needs a cache of its own, unless the distribution was built without caches")
  void ratisNeedsItsOwnCache() throws IOException {
    Path lib = Files.createDirectories(home.resolve("toyctl/target/dist/ratis"));
    Files.createFile(lib.resolve("ratis.jar"));
    Distribution distribution = distribution("");
    assertThat(distribution.lacksAotCaches(Engine.BUILTIN)).isFalse();
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isTrue();

    AotCaches caches = distribution.aotCaches(Engine.RATIS);
    Files.createDirectories(caches.directory());
    caches.writeStamp(caches.stamp());
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isFalse();

    Files.writeString(lib.resolve("ratis.jar"), "changed");
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isTrue();

    Files.delete(home.resolve("toyctl/target/dist/aot/stamp"));
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isFalse();
  }

  private String option() {
    return "-XX:AOTCache=" + home.resolve("toyctl/target/dist/aot/order.aot");
  }

  @Test
  @DisplayName(
      "Caches of the short training are used, but a deployed store still lacks the long one")
  void shortTrainingHasNoProfiles() throws IOException {
    Distribution distribution = distribution("");
    AotCaches caches = distribution.aotCaches();

    caches.markProfiles(false);
    assertThat(caches.ifCurrent().options("order")).contains(option());
    assertThat(distribution.lacksAotCaches(Engine.BUILTIN)).isTrue();

    caches.markProfiles(true);
    assertThat(distribution.lacksAotCaches(Engine.BUILTIN)).isFalse();
  }
}
