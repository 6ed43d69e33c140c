package toystore.lab.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import toystore.lab.store.ThrowawayStore;
import toystore.settings.Role;

/** Draws the random nodes, durations and numbers of one fault. */
final class RandomChoices {
  private static final Duration SHORT = Duration.ofSeconds(3);

  private final ThrowawayStore store;
  private final Random random;
  private final Duration longest;
  private final String leader;

  /**
   * Creates the source of choices for one fault.
   *
   * @param longest the longest duration of a fault
   * @param leader the current order leader
   */
  RandomChoices(ThrowawayStore store, Random random, Duration longest, String leader) {
    this.store = store;
    this.random = random;
    this.longest = longest;
    this.leader = leader;
  }

  String leader() {
    return leader;
  }

  String anyOf(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }

  String anyNode() {
    return anyOf(store.names());
  }

  String any(Role role) {
    return anyOf(store.names(role));
  }

  String follower() {
    return anyOf(store.names(Role.ORDER).stream().filter(name -> !name.equals(leader)).toList());
  }

  /** Returns a random number from 0 up to, but not including, the bound. */
  int number(int bound) {
    return random.nextInt(bound);
  }

  /** Returns a random number from 0 up to, but not including, 1. */
  double fraction() {
    return random.nextDouble();
  }

  /** Returns a random duration between 0.1 s and the limit plus 0.1 s. */
  Duration upTo(Duration limit) {
    return Duration.ofMillis(100 + (long) (random.nextDouble() * limit.toMillis()));
  }

  /**
   * Returns a random duration for the fault. Most durations are at most about 3 s. One in eight is
   * drawn from the whole range up to {@code longest}.
   */
  Duration faultDuration() {
    boolean shortFault = random.nextInt(8) != 0 && SHORT.compareTo(longest) < 0;
    return upTo(shortFault ? SHORT : longest);
  }
}
