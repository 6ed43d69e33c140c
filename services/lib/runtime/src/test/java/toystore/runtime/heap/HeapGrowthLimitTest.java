package toystore.runtime.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HeapGrowthLimitTest {
  private static final long MB = 1 << 20;

  private final AtomicLong used = new AtomicLong();
  private final AtomicInteger collections = new AtomicInteger();

  private int collectionsAt(HeapGrowthLimit limit, long megabytes) {
    used.set(megabytes * MB);
    limit.enforce();
    return collections.get();
  }

  @Test
  @DisplayName("A collection starts when the old generation has doubled, but not below 20 MB")
  void garbageIsCollectedWhenTheHeapHasDoubled() {
    AtomicLong live = new AtomicLong(8 * MB);
    HeapGrowthLimit limit =
        new HeapGrowthLimit(
            used::get,
            () -> 0,
            () -> {
              collections.incrementAndGet();
              used.set(live.get());
            });

    assertThat(collectionsAt(limit, 19)).isZero();
    assertThat(collectionsAt(limit, 21)).isEqualTo(1);
    assertThat(collectionsAt(limit, 19)).isEqualTo(1);
    live.set(80 * MB);
    assertThat(collectionsAt(limit, 21)).isEqualTo(2);
    assertThat(collectionsAt(limit, 159)).isEqualTo(2);
    assertThat(collectionsAt(limit, 161)).isEqualTo(3);
    assertThat(collectionsAt(limit, 8)).as("after a collection by the JVM").isEqualTo(3);
    assertThat(collectionsAt(limit, 21)).isEqualTo(4);
  }

  @Test
  @DisplayName("A busy replica collects when it has come to rest, or at twice the usual size")
  void busyReplicaCollectsLater() {
    AtomicLong young = new AtomicLong(1);
    HeapGrowthLimit limit =
        new HeapGrowthLimit(
            used::get,
            young::get,
            () -> {
              collections.incrementAndGet();
              used.set(0);
            });
    for (int i = 0; i < HeapGrowthLimit.BUSY_CHECKS; i++) {
      assertThat(collectionsAt(limit, 39)).isZero();
    }
    assertThat(collectionsAt(limit, 39)).isEqualTo(1);
    young.incrementAndGet();
    assertThat(collectionsAt(limit, 39)).isEqualTo(1);
    assertThat(collectionsAt(limit, 41)).isEqualTo(2);
  }

  @Test
  @DisplayName("The limit sees the objects that have survived a collection in this JVM")
  void limitSeesTheOldGeneration() {
    byte[] survivor = new byte[(int) (30 * MB)];

    try {
      System.gc();

      assertThat(HeapGrowthLimit.oldGenerationBytes()).isGreaterThan(survivor.length);
    } finally {
      Reference.reachabilityFence(survivor);
    }
  }
}
