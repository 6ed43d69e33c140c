package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.Role;

class DistributionTest {
  @Test
  @DisplayName("A node has the jar of its service, and the libraries of Ratis only if it uses them")
  void nodeHasOnlyWhatItNeeds(@TempDir Path home) throws IOException {
    TestDistribution.createServices(home);
    Path lib = home.resolve("toyctl/target/dist/lib");
    Distribution distribution = new Distribution(home, lib + "/*", Map.of());

    assertThat(distribution.classPath(Role.ORDER, Engine.BUILTIN))
        .isEqualTo(lib + "/toystore-order-1.jar");
    assertThat(distribution.classPath(Role.CATALOG, Engine.RATIS))
        .isEqualTo(lib + "/toystore-catalog-1.jar:" + lib.resolveSibling("ratis") + "/*");
    assertThat(distribution.classPath(Role.FRONTEND, Engine.RATIS))
        .isEqualTo(lib + "/toystore-frontend-1.jar");
  }

  @Test
  @DisplayName("Only a JDK after 25 ignores the options that it does not know")
  void laterJdkIgnoresDroppedOptions(@TempDir Path home) {
    Distribution distribution = new Distribution(home, "", Map.of());

    assertThat(distribution.java(Runtime.Version.parse("25.0.3"))).hasSize(1);
    assertThat(distribution.java(Runtime.Version.parse("26")))
        .endsWith("-XX:+IgnoreUnrecognizedVMOptions");
  }

  @Test
  @DisplayName("A distribution without the jar of a service says so")
  void missingServiceIsNamed(@TempDir Path home) {
    Distribution distribution =
        new Distribution(home, home.resolve("toyctl/target/dist/lib") + "/*", Map.of());

    assertThatThrownBy(() -> distribution.classPath(Role.ORDER, Engine.BUILTIN))
        .hasMessageContaining("toystore-order-*.jar is missing");
  }
}
