package toystore.db.raft.core;

import java.util.List;

/** Wrong versions of methods of this package, which tests of whole members must find. */
public final class PlantedCoreFaults {
  private PlantedCoreFaults() {}

  /** A leader answers a read without a proof that it still leads. */
  public static <R> List<R> start(ReadRounds<R> rounds, R read) {
    rounds.start();
    return List.of(read);
  }

  /** The right version of a method with the same name. */
  public static void start(ReadRounds<?> rounds) {
    rounds.start();
  }

  /** A leader commits entries that no other member has. */
  static long majorityIndex(FollowerProgress followers, long durableIndex) {
    return durableIndex;
  }
}
