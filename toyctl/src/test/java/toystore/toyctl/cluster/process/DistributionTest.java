package toystore.toyctl.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.config.ReplicationSettings.Engine;

class DistributionTest {
  @Test
  @DisplayName("Only nodes that use the Ratis engine have its libraries on their class path")
  void onlyTheRatisEngineNeedsItsLibraries() {
    Distribution distribution = new Distribution(Path.of("/home"), "/home/lib/*", Map.of());
    AotCaches none = distribution.aotCaches().none();

    assertThat(distribution.classPathWith(none, Engine.BUILTIN)).isEqualTo("/home/lib/*");
    assertThat(distribution.classPathWith(none, Engine.RATIS))
        .startsWith("/home/lib/*:")
        .endsWith("/dist/ratis/*");
  }
}
