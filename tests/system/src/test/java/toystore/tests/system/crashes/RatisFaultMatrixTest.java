package toystore.tests.system.crashes;

import java.io.IOException;
import toystore.tests.support.suites.LongSuite;

/** Injects the faults of {@link FaultMatrixTest} into a store that uses Apache Ratis. */
@LongSuite.Faults
class RatisFaultMatrixTest extends FaultMatrixTest {
  RatisFaultMatrixTest() throws IOException, InterruptedException {}

  @Override
  String engine() {
    return "ratis";
  }
}
