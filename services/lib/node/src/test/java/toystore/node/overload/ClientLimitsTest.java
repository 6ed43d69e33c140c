package toystore.node.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClientLimitsTest {
  private static final InetSocketAddress FIRST = address("10.0.0.1");
  private static final InetSocketAddress SECOND = address("10.0.0.2");

  /** Long before the clock of {@link System#nanoTime} overflows, and close to the overflow. */
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5);

  private static InetSocketAddress address(String host) {
    return new InetSocketAddress(InetAddress.ofLiteral(host), 1);
  }

  private static int permitted(RequestRate rate, InetSocketAddress client, int requests) {
    int permitted = 0;
    for (int i = 0; i < requests; i++) {
      permitted += rate.permits(client) ? 1 : 0;
    }
    return permitted;
  }

  @Test
  @DisplayName("A client may send the requests of one second at once, and then at the same rate")
  void rateIsLimitedForEachClient() {
    RequestRate rate = new RequestRate(10, clock::get);

    assertThat(permitted(rate, FIRST, 50)).isEqualTo(10);
    assertThat(permitted(rate, SECOND, 50)).as("another client").isEqualTo(10);
    clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(300));
    assertThat(permitted(rate, FIRST, 50)).isEqualTo(3);
    clock.addAndGet(TimeUnit.SECONDS.toNanos(60));
    assertThat(permitted(rate, FIRST, 50)).as("after a minute of silence").isEqualTo(10);
  }

  @Test
  @DisplayName("All IPv6 addresses of one network count as one client")
  void networkIsOneClient() {
    RequestRate rate = new RequestRate(10, clock::get);

    assertThat(permitted(rate, address("2001:db8::1"), 6)).isEqualTo(6);
    assertThat(permitted(rate, address("2001:db8::ffff:2"), 6)).isEqualTo(4);
    assertThat(permitted(rate, address("2001:db8:0:1::1"), 6)).isEqualTo(6);
  }

  @Test
  @DisplayName("A client that has closed a connection may open another one")
  void connectionsAreLimitedForEachClient() {
    ClientConnections connections = new ClientConnections(2);

    assertThat(connections.tryOpen(FIRST)).isTrue();
    assertThat(connections.tryOpen(FIRST)).isTrue();
    assertThat(connections.tryOpen(FIRST)).isFalse();
    assertThat(connections.tryOpen(SECOND)).isTrue();
    connections.closed(FIRST);
    assertThat(connections.tryOpen(FIRST)).isTrue();
    assertThat(connections.tryOpen(FIRST)).isFalse();
  }
}
