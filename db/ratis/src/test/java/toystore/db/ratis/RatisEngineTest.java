package toystore.db.ratis;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import toystore.tests.support.conformance.DamagedLogSuite;
import toystore.tests.support.conformance.GroupSuite;
import toystore.tests.support.conformance.LeaderLossSuite;
import toystore.tests.support.conformance.LogSizeSuite;
import toystore.tests.support.conformance.MemberRejoinSuite;
import toystore.tests.support.conformance.MembershipSuite;
import toystore.tests.support.conformance.MissedEntriesSuite;
import toystore.tests.support.conformance.NetworkSuite;
import toystore.tests.support.conformance.SteadyGroupSuite;
import toystore.tests.support.suites.LongSuite;

/** Runs the tests that every engine must pass with Apache Ratis. */
@Tag("slow")
class RatisEngineTest {
  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class Groups extends GroupSuite {
    Groups() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  class LogSize extends LogSizeSuite {
    LogSize() {
      super(new RatisLogEngine());
    }
  }

  /** These tests share a group, so they run one after the other. */
  @Nested
  class SteadyGroup extends SteadyGroupSuite {
    SteadyGroup() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class LeaderLoss extends LeaderLossSuite {
    LeaderLoss() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @LongSuite.Faults
  class Network extends NetworkSuite {
    Network() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @LongSuite.Faults
  class MissedEntries extends MissedEntriesSuite {
    MissedEntries() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  class DamagedLog extends DamagedLogSuite {
    DamagedLog() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @LongSuite.Faults
  class Membership extends MembershipSuite {
    Membership() {
      super(new RatisLogEngine());
    }
  }

  @Nested
  @Execution(ExecutionMode.CONCURRENT)
  @LongSuite.Faults
  class MemberRejoin extends MemberRejoinSuite {
    MemberRejoin() {
      super(new RatisLogEngine());
    }
  }
}
