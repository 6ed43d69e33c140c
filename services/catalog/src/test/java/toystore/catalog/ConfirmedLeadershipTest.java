package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.NotLeaderException;
import toystore.settings.CacheSettings;

class ConfirmedLeadershipTest {
  private static final CacheSettings LEASE = lease(400);

  private long now;
  private int confirmations;
  private final ConfirmedLeadership confirmed = new ConfirmedLeadership(() -> now * 1_000_000);

  private static CacheSettings lease(long ms) {
    return new CacheSettings(true, 8, Duration.ofMillis(ms), Duration.ofMillis(50), false);
  }

  @Test
  @DisplayName("A shortened lease lasts beyond its renewal, also with the shortest setting")
  void shortLeaseOutlastsItsRenewal() throws Exception {
    for (long leaseMs : new long[] {100, 150, 300, 1_000}) {
      CacheSettings cache = lease(leaseMs);
      for (long end = now + leaseMs; now < end; now++) {
        Duration deduction = confirmed.leaseDeduction(cache, () -> true);
        assertThat(cache.lease().minus(cache.driftAllowance()).minus(deduction))
            .isGreaterThan(cache.lease().dividedBy(3));
      }
    }
  }

  private long deduction() throws Exception {
    return confirmed.leaseDeduction(LEASE, () -> ++confirmations).toMillis();
  }

  @Test
  @DisplayName(
      "A lease counts from the beginning of a recent confirmation, and an old one is repeated")
  void recentConfirmationShortensTheLease() throws Exception {
    assertThat(deduction()).isZero();
    assertThat(confirmations).isOne();

    now = 1_000;
    var _ = confirmed.confirmBy(() -> now += 60);
    assertThat(deduction()).isEqualTo(60);
    assertThat(confirmations).isOne();

    now = 1_100;
    assertThat(deduction()).isZero();
    assertThat(confirmations).isEqualTo(2);
  }

  @Test
  @DisplayName("A failed action proves nothing")
  void failureConfirmsNothing() {
    Callable<Object> deposed =
        () -> {
          throw new NotLeaderException("catalog-2");
        };
    assertThatThrownBy(() -> confirmed.confirmBy(deposed)).isInstanceOf(NotLeaderException.class);
    assertThatThrownBy(() -> confirmed.leaseDeduction(LEASE, deposed))
        .isInstanceOf(NotLeaderException.class);
  }
}
