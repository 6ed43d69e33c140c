package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import toystore.tests.support.conformance.TestGroup;
import toystore.tests.support.conformance.TestNetwork;

@Tag("slow")
@Timeout(180)
class LeaderCallsTest {
  /** On a busy machine, a handshake of TLS can take this long. */
  @Test
  @DisplayName("A follower passes a barrier although a connection takes longer than a request may")
  void slowConnectionIsNotGivenUp(@TempDir Path directory) throws IOException {
    try (TestNetwork network = new TestNetwork();
        TestGroup group = TestGroup.of(new RatisLogEngine(), directory, 3).on(network)) {
      network.delayConnectionsOf(1, RatisProperties.REQUEST_TIMEOUT.plusMillis(200));
      group.startAll().awaitLeader(3);
      group.submit(1);

      group.awaitBarrier(1);

      assertThat(group.member(1).ledger().ids()).containsExactly(1L);
    }
  }
}
