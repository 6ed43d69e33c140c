package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.config.ReplicationSettings.Engine;

class AotCachesTest {
  private static final Instant BUILT = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path home = Path.of("");
  private Path jar = Path.of("");

  @BeforeEach
  void aDistribution() throws IOException {
    Path lib = Files.createDirectories(home.resolve("toyctl/target/dist/lib"));
    Path aot = Files.createDirectories(home.resolve("toyctl/target/dist/aot"));
    jar = Files.createFile(lib.resolve("store.jar"));
    changed(jar, 0);
    Files.createFile(aot.resolve("order.aot"));
    Files.createFile(aot.resolve("merged.jar"));
    distribution("").aotCaches().writeStamp(AotCaches.stamp(lib));
  }

  private static void changed(Path file, int secondsAfterBuild) throws IOException {
    Files.setLastModifiedTime(file, FileTime.from(BUILT.plusSeconds(secondsAfterBuild)));
  }

  private Distribution distribution(String before) {
    return new Distribution(
        home, before + home.resolve("toyctl/target/dist/lib") + "/*", Map.of());
  }

  @Test
  @DisplayName("A cache that was made from the present jars is used")
  void cacheMadeFromTheJarsIsUsed() {
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).contains(option());
  }

  @ParameterizedTest
  @DisplayName("A cache is not used if the modification time of a jar has changed")
  @ValueSource(ints = {-1, 1})
  void cacheMadeFromOtherJarsIsNotUsed(int seconds) throws IOException {
    changed(jar, seconds);
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A cache is not used if a jar was added")
  void cacheOlderThanANewJarIsNotUsed() throws IOException {
    changed(Files.createFile(jar.resolveSibling("another.jar")), 0);
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A cache is not used if the stamp of its jars is missing")
  void cacheWithoutStampIsNotUsed() throws IOException {
    Files.delete(home.resolve("toyctl/target/dist/aot/jars"));
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A cache is not used if another JDK has made it")
  void cacheOfAnotherJdkIsNotUsed() throws IOException {
    Files.writeString(home.resolve("toyctl/target/dist/aot/release"), "JAVA_VERSION=24");
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("The checksums of earlier jars are deleted together with their stamp")
  void checksumsAreDeletedWithTheStamp() throws IOException {
    Path checksums = Files.createFile(home.resolve("toyctl/target/dist/aot/checksums"));

    distribution("").aotCaches().deleteStamp();

    assertThat(checksums).doesNotExist();
    assertThat(distribution("").aotCaches().areCurrent()).isFalse();
  }

  @Test
  @DisplayName("A cache is not used if the merged jar is missing")
  void cacheWithoutMergedJarIsNotUsed() throws IOException {
    Files.delete(home.resolve("toyctl/target/dist/aot/merged.jar"));
    assertThat(distribution("").aotCaches().ifCurrent().options("order")).isEmpty();
  }

  @Test
  @DisplayName("A process uses the merged jar only while it was made from the present jars")
  void outdatedMergedJarIsNotUsed() throws IOException {
    Distribution distribution = distribution("");
    assertThat(distribution.classPathWith(distribution.aotCaches().ifCurrent()))
        .endsWith("/aot/merged.jar");

    changed(jar, 1);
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
    changed(Files.createFile(lib.resolve("ratis.jar")), 0);
    Distribution distribution = distribution("");
    assertThat(distribution.lacksAotCaches(Engine.BUILTIN)).isFalse();
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isTrue();

    AotCaches caches = distribution.aotCaches(Engine.RATIS);
    Files.createDirectories(caches.directory());
    caches.writeStamp(caches.stamp());
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isFalse();

    changed(lib.resolve("ratis.jar"), 1);
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isTrue();

    Files.delete(home.resolve("toyctl/target/dist/aot/jars"));
    assertThat(distribution.lacksAotCaches(Engine.RATIS)).isFalse();
  }

  private String option() {
    return "-XX:AOTCache=" + home.resolve("toyctl/target/dist/aot/order.aot");
  }
}
