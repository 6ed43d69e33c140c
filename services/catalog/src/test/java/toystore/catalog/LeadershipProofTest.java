package toystore.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.NotLeaderException;

class LeadershipProofTest {
  private static final Duration LEASE = Duration.ofNanos(400);

  private long now;
  private int proofs;
  private final LeadershipProof proof = new LeadershipProof(() -> now);

  private long deduction() throws Exception {
    return proof.leaseDeduction(LEASE, () -> ++proofs).toNanos();
  }

  @Test
  @DisplayName("A lease counts from the beginning of a recent proof, and an old proof is repeated")
  void recentProofShortensTheLease() throws Exception {
    assertThat(deduction()).isZero();
    assertThat(proofs).isOne();

    now = 1_000;
    var _ = proof.by(() -> now += 60);
    assertThat(deduction()).isEqualTo(60);
    assertThat(proofs).isOne();

    now = 1_100;
    assertThat(deduction()).isZero();
    assertThat(proofs).isEqualTo(2);
  }

  @Test
  @DisplayName("A failed action proves nothing")
  void failureIsNoProof() {
    Callable<Object> deposed =
        () -> {
          throw new NotLeaderException("catalog-2");
        };
    assertThatThrownBy(() -> proof.by(deposed)).isInstanceOf(NotLeaderException.class);
    assertThatThrownBy(() -> proof.leaseDeduction(LEASE, deposed))
        .isInstanceOf(NotLeaderException.class);
  }
}
