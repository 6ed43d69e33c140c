package toystore.lab.grade;

import java.util.Locale;
import toystore.lab.grade.nodes.StoreFile;

/**
 * The test stages of {@code toyctl grade}, in the order in which they run. {@link StageScripts}
 * implements their steps.
 */
public enum GradeStage {
  API(0, 2),
  CACHE(0, 2),
  FOLLOWER(2, 12),
  LEADER(2, 12),
  RACE(0, 12),
  CRASH(1, 24),
  RESTART(0, 12),
  INPUT(0, 2);

  /**
   * The number of order replicas that the stage needs. The stage is skipped if the store has fewer.
   */
  final int replicas;

  /**
   * The number of units that the stage must be able to buy without selling out a product. The stage
   * is skipped if the store has less stock.
   */
  final int units;

  GradeStage(int replicas, int units) {
    this.replicas = replicas;
    this.units = units;
  }

  public boolean isBasic() {
    return compareTo(LEADER) <= 0;
  }

  /**
   * Returns the replica that the stage {@link #FOLLOWER} or {@link #LEADER} kills and restarts. The
   * replica with the highest id is expected to be the leader, and the one with the lowest id a
   * follower.
   */
  StoreFile.Node victim(StoreFile file) {
    return this == FOLLOWER ? file.replicas().getFirst() : file.replicas().getLast();
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
