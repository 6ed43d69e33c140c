package toystore.tests.system.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.tests.support.programs.Programs;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.SourceTree;
import toystore.tests.system.hosts.TestHosts;

/** Runs the root file system of the container image, without a container engine. */
@LongSuite.Manual
class ContainerImageTest {
  /** The limit for one script on a busy computer. */
  private static final long LIMIT_SECONDS = 600;

  /**
   * Starts the image as its configuration says, with a process id space and a network of its own.
   * Then buys, checks and saves the store, and stops the container like a container engine.
   */
  private static final String CONTAINER =
      """
      set -e
      # Java finds the free disk space only if the root directory is a mount point.
      mount --bind root root
      mount -t proc proc root/proc
      mount --rbind /dev root/dev
      ip link set lo up
      # A function would run in a shell of its own, which would get the signal instead of the store.
      inside="chroot --userspec=10001:10001 root /bin/env -i PATH=/opt/toystore/bin:/bin JAVA_HOME=/opt/java"
      $inside run-store &
      store=$!
      # An attempt during the start can buy without an answer, so all attempts have the same key.
      until $inside toyctl --data /data buy Tux 1 --key first; do [[ $(jobs -r) ]]; sleep 1; done
      $inside toyctl --data /data --timeout 60 verify
      $inside toyctl --data /data doctor | grep 'start-up caches'
      $inside toyctl --data /data --timeout 60 backup create
      $inside toyctl --data /data buy Tux 1
      $inside toyctl --data /data --timeout 60 archive create --keep 1
      $inside toyctl --data /data --timeout 60 backup follow &
      follower=$!
      until compgen -G 'root/data-backups/*/pieces/*/*'; do kill -0 $follower; sleep 1; done
      kill $follower
      wait $follower || true
      kill $store
      wait $store
      echo stopped
      """;

  @TempDir private Path temp = Path.of("");

  private String run(String... command) throws IOException, InterruptedException {
    return Programs.run(
        new ProcessBuilder(command).directory(temp.toFile()), Duration.ofSeconds(LIMIT_SECONDS));
  }

  private JsonNode json(String file) throws IOException {
    return Json.mapper().readTree(Files.readAllBytes(temp.resolve(file)));
  }

  /** The path of the content that a manifest describes. */
  private static String blob(JsonNode description) {
    return "blobs/" + description.get("digest").asString().replace(':', '/');
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  @DisplayName("The root file system of the container image runs a store")
  void imageRunsAStore() throws Exception {
    assumeTrue(TestHosts.arePossible(), "only root can run the image without a container engine");
    String image =
        run(SourceTree.HOME.resolve("bin/toyctl").toString(), "build", "--image").strip();
    var _ = run("tar", "-xf", image);
    var _ = run("sh", "-c", "cd blobs/sha256 && sha256sum * | awk '$1 != $2 { exit 1 }'");
    JsonNode manifest = json(blob(json("index.json").get("manifests").get(0)));
    assertThat(json(blob(manifest.get("config"))).at("/config/Entrypoint/0").asString())
        .isEqualTo("run-store");
    assertThat(json(blob(manifest.get("config"))).at("/config/Volumes").propertyNames().iterator())
        .toIterable()
        .containsExactly("/data", "/data-archive", "/data-backups");
    JsonNode forDocker = json("manifest.json").get(0);
    assertThat(forDocker.get("Config").asString()).isEqualTo(blob(manifest.get("config")));
    assertThat(forDocker.at("/Layers/0").asString()).isEqualTo(blob(manifest.at("/layers/0")));
    assertThat(forDocker.at("/RepoTags/0").asString()).startsWith("toystore:");
    assertThat(
            json("index.json").at("/manifests/0/annotations/io.containerd.image.name").asString())
        .isEqualTo("docker.io/library/" + forDocker.at("/RepoTags/0").asString());
    var _ = run("sh", "-c", "mkdir root && tar -xf " + blob(manifest.at("/layers/0")) + " -C root");

    String printed =
        run(
            "unshare",
            "--fork",
            "--kill-child",
            "--pid",
            "--net",
            "--mount",
            "bash",
            "-c",
            CONTAINER);

    assertThat(printed)
        .contains("order 0: 1 Tux", "equal at index", "trained under load")
        .contains("created the backup /data-backups/", "in /data-archive")
        .endsWith("stopped\n");
  }
}
