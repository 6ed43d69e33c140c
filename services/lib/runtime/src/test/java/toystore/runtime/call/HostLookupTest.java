package toystore.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class HostLookupTest {
  @ParameterizedTest
  @DisplayName("Addresses and names of this host are found")
  @ValueSource(strings = {"127.0.0.1", "::1", "[::1]", "localhost"})
  void findsAddressesAndNames(String host) throws IOException {
    assertThat(new HostLookup(host).address(10_000)).matches(InetAddress::isLoopbackAddress);
  }

  @Test
  @DisplayName("An unknown host is reported as such")
  void unknownHostIsReported() {
    assertThatThrownBy(() -> new HostLookup("no-such-host.invalid").address(20_000))
        .isInstanceOf(UnknownHostException.class)
        .hasMessage("no-such-host.invalid");
  }

  @Test
  @DisplayName("A look-up ends at its time limit, and concurrent callers share one look-up")
  void slowLookUpEndsAtItsLimit() {
    HostLookup slow = new HostLookup(TestNames.SLOW);

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> slow.address(20))
          .isInstanceOf(SocketTimeoutException.class)
          .hasMessageContaining(TestNames.SLOW);
    }

    assertThat(TestNames.SLOW_LOOK_UPS).hasValueLessThanOrEqualTo(1);
    assertThatThrownBy(
            () -> new HttpConnection(NodeAddress.of("http://" + TestNames.SLOW + ":80"), 20))
        .isInstanceOf(SocketTimeoutException.class);
  }
}
