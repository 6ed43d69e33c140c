package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the bugs of {@link PlantedBugsTest} can still be planted in the sources. {@link
 * PlantedBugsTest} runs rarely, so it would detect a conflicting change of the sources late.
 */
@Tag("conventions")
class PlantedBugSourcesTest {
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @EnumSource
  @DisplayName(
      "Each planted bug can be applied to the current sources, and the changed sources compile")
  void changesApplyToTheSourcesAndCompile(PlantedBug bug) throws IOException {
    assertThat(bug.plant(directory)).isNotEmptyDirectory();
  }
}
