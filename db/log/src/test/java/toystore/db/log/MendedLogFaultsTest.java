package toystore.db.log;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.tests.support.simulation.PlantedFault;

/** Plants the faults that this module had once again, and runs the tests that must find them. */
@Tag("slow")
class MendedLogFaultsTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    // A member rejoins while the others lack the list of members.
    "MemberRejoin, while (members.isEmpty()), while (false && members.isEmpty()), RejoinConditions",
    // A member rejoins without asking one of the others.
    "MemberRejoin, 'Member.named(name, group.members()) == null', false, RejoinConditions",
    // Nobody notices a stalled leader.
    "watch/CommitStallDetector, noProgress =, noProgress = false &&, watch.CommitStallDetector"
  })
  @DisplayName("A mended fault can be planted again, and a test finds it")
  void faultIsPlantedAgain(
      String type, String right, String wrong, String test, @TempDir Path directory)
      throws Exception {
    PlantedFault fault = PlantedFault.in("db/log/" + type + ".java", right, wrong);
    fault.assertFoundBy("toystore.db.log." + test + "Test", directory);
  }
}
