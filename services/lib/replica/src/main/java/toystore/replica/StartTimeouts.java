package toystore.replica;

import java.time.Duration;

/**
 * How long a start waits for other members.
 *
 * @param rebuild the maximum wait until another member provides the missing entries
 * @param rejoin the maximum wait until all other members have applied the no-op entry that the
 *     leader commits for a rejoining member; shorter than {@code rebuild}, because an operator
 *     waits for the result
 * @param newGroup how long a majority of new members waits for the last member before it founds the
 *     group without that member
 * @param restoredGroup the same wait for restored members; shorter, because buyers are waiting for
 *     the store
 */
record StartTimeouts(Duration rebuild, Duration rejoin, Duration newGroup, Duration restoredGroup) {
  static final StartTimeouts DEFAULT =
      new StartTimeouts(
          Duration.ofSeconds(60),
          Duration.ofSeconds(8),
          Duration.ofSeconds(20),
          Duration.ofSeconds(5));
}
