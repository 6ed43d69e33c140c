package toystore.node.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.common.socket.SocketOptions;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacedAcceptsTest {
  @ParameterizedTest
  @CsvSource({"0, 0", "64, 0", "65, 1", "5000, 1"})
  @DisplayName("A new connection gets its options, after one pause if many threads wait for a core")
  void pausesOnlyWhileManyThreadsWait(long waiting, int expectedPauses) throws IOException {
    List<Long> pauses = new ArrayList<>();
    SocketOptions options = SocketOptions.builder().tcpNoDelay(true).build();
    try (SocketChannel accepted = SocketChannel.open()) {
      new AcceptHook(options, new PacedAccepts(() -> waiting, pauses::add))
          .configureSocket(accepted);

      assertThat(accepted.getOption(StandardSocketOptions.TCP_NODELAY)).isTrue();
      assertThat(pauses).hasSize(expectedPauses);
    }
  }
}
