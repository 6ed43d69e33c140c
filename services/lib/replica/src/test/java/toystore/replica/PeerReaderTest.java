package toystore.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.StoreConfig;

class PeerReaderTest {
  /** Another exception would halt a replica that installs a state. */
  @Test
  @DisplayName("A member that the settings do not name yet is like one that does not respond")
  void unknownMemberIsUnreachable() {
    StoreConfig config = StoreConfig.load(null);
    try (SocketNodeCaller caller = new SocketNodeCaller(Duration.ofMillis(500))) {
      PeerReader reader = new PeerReader(caller, () -> config);

      assertThatThrownBy(() -> reader.ask("order-4", NodeCalls.STATUS.with(NOTHING)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("order-4");
    }
  }
}
