package toystore.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helidon.http.Method;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.settings.Role;

class RealRequestsTest {
  private static final long AFTERMATH = RealRequests.ACTIVE_AFTER_REQUEST.toNanos();

  private final AtomicLong now = new AtomicLong(-5);
  private final RealRequests frontEnd = new RealRequests(Role.FRONTEND, now::get);

  @ParameterizedTest
  @CsvSource({
    "FRONTEND, POST, /checkouts, true",
    "FRONTEND, GET, /products/Tux, true",
    "FRONTEND, GET, /streams/products, true",
    "FRONTEND, GET, /status, false",
    "FRONTEND, GET, /cluster, false",
    "ORDER, GET, /journal, true",
    "ORDER, POST, /fence, true",
    "ORDER, GET, /status, false",
    "ORDER, GET, /head, false",
    "ORDER, GET, /hashes, false",
    "CATALOG, GET, /edits, false",
    "CATALOG, GET, /next-opening, false"
  })
  @DisplayName("Requests of buyers and operators count for a moment, and those of watchers never")
  void whatCounts(Role role, String method, String path, boolean counts) {
    RealRequests requests = new RealRequests(role, now::get);
    requests.serve(Method.create(method), path, () -> {});
    now.addAndGet(AFTERMATH - 1);
    assertThat(requests.arePresent()).isEqualTo(counts);
    now.incrementAndGet();
    assertThat(requests.arePresent()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"/reports/sales, true", "/streams, false"})
  @DisplayName("A long request counts until it ends, unless it is a stream")
  void longRequests(String path, boolean counts) {
    frontEnd.serve(
        Method.GET,
        path,
        () -> {
          now.addAndGet(100 * AFTERMATH);
          assertThat(frontEnd.arePresent()).isEqualTo(counts);
        });
    assertThat(frontEnd.arePresent()).isEqualTo(counts);
  }

  @Test
  @DisplayName("A request that fails ends too")
  void failedRequestEnds() {
    Runnable failing =
        () -> {
          throw new IllegalStateException("closed");
        };
    assertThatThrownBy(() -> frontEnd.serve(Method.GET, "/", failing)).hasMessage("closed");
    now.addAndGet(AFTERMATH);
    assertThat(frontEnd.arePresent()).isFalse();
  }
}
