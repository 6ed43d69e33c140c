package toystore.replica;

import java.time.Duration;

/**
 * How long a start waits for other members.
 *
 * @param rebuild the maximum wait until another member provides the missing entries
 * @param rejoin the maximum wait until all other members have applied the leader's no-op entry;
 *     shorter than {@code rebuild}, because an operator waits for the result
 * @param newGroup how long new members wait for the last member of their group
 * @param restoredGroup the same for restored members; shorter, because buyers wait for the store
 */
record StartTimeouts(Duration rebuild, Duration rejoin, Duration newGroup, Duration restoredGroup) {
  static final StartTimeouts DEFAULT =
      new StartTimeouts(
          Duration.ofSeconds(60),
          Duration.ofSeconds(8),
          Duration.ofSeconds(20),
          Duration.ofSeconds(5));
}
