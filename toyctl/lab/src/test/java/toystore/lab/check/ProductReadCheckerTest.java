package toystore.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ProductReadCheckerTest {
  private final Violations violations = new Violations();
  private final ProductReadChecker reads = new ProductReadChecker(violations);

  @Test
  @DisplayName("Reads whose versions never decrease are no violation")
  void increasingVersionsAreNoViolation() {
    reads.read("Tux", reads.newestVersion("Tux"), 1, 100);
    reads.read("Tux", reads.newestVersion("Tux"), 1, 100);
    reads.sold("Tux", reads.newestVersion("Tux"), 2);
    reads.read("Tux", reads.newestVersion("Tux"), 2, 90);
    reads.read("Fox", reads.newestVersion("Fox"), 1, 7);

    assertThat(violations.first()).isEmpty();
  }

  @Test
  @DisplayName("A read is stale if it returns an older version than an earlier read")
  void olderVersionThanAReadIsStale() {
    reads.read("Tux", reads.newestVersion("Tux"), 5, 100);

    reads.read("Tux", reads.newestVersion("Tux"), 4, 110);

    assertThat(violations.first())
        .containsExactly("stale read of Tux: version 4 after a client had observed version 5");
  }

  @Test
  @DisplayName("A read is stale if it returns an older version than an earlier purchase created")
  void olderVersionThanAPurchaseIsStale() {
    reads.sold("Tux", reads.newestVersion("Tux"), 5);

    reads.read("Tux", reads.newestVersion("Tux"), 4, 110);

    assertThat(violations.count()).isEqualTo(1);
  }

  @Test
  @DisplayName("Of two concurrent reads, either may return the older version")
  void concurrentReadMayReturnTheOlderVersion() {
    long early = reads.newestVersion("Tux");
    reads.read("Tux", reads.newestVersion("Tux"), 5, 100);

    reads.read("Tux", early, 4, 110);

    assertThat(violations.first()).isEmpty();
  }

  @Test
  @DisplayName("A read must not return an older version than clients had observed when it began")
  void floorIsThatOfTheBeginningOfTheRead() {
    reads.read("Tux", reads.newestVersion("Tux"), 5, 100);
    long floor = reads.newestVersion("Tux");
    reads.read("Tux", reads.newestVersion("Tux"), 9, 60);

    reads.read("Tux", floor, 4, 110);

    assertThat(violations.count()).isEqualTo(1);
  }

  @Test
  @DisplayName("It is a violation if clients observe different quantities of the same version")
  void versionWithTwoQuantitiesIsAViolation() {
    reads.read("Tux", reads.newestVersion("Tux"), 5, 100);

    reads.read("Tux", reads.newestVersion("Tux"), 5, 99);

    assertThat(violations.first())
        .containsExactly("version 5 of Tux was observed with quantity 100 and with 99");
  }

  @Test
  @DisplayName("A purchase that creates no new version is a violation")
  void purchaseWithoutNewVersionIsAViolation() {
    reads.read("Tux", reads.newestVersion("Tux"), 5, 100);

    reads.sold("Tux", reads.newestVersion("Tux"), 5);

    assertThat(violations.count()).isEqualTo(1);
  }
}
