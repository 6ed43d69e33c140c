package toystore.db.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.tests.support.suites.LongSuite;

/**
 * Plants each {@link MendedFault} again, and runs the test that must find it. This takes some
 * minutes, so it is a long test. Each build checks that the faults can still be planted in the
 * current sources.
 */
class MendedFaultsTest {
  private static final String ENGINE = "toystore.db.raft.";

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @EnumSource
  @DisplayName("The sources contain the line in which a mended fault can be planted again")
  void sourcesContainTheLine(MendedFault fault) throws IOException {
    assertThat(fault.change.changedSources()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  @LongSuite.Models
  @DisplayName("A test finds each mended fault that is planted again")
  void testFindsPlantedFault(MendedFault fault) throws Exception {
    fault.change.assertFoundBy(ENGINE + fault.test, directory);
  }
}
